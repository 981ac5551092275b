"""Runs `tidegauge gate`, the CI check that compares each spec's results with the expectations written in it.

If a spec expects `Durability` to hold and the check finds a counterexample, the gate reports that as a finding, and
fails. Whatever else goes wrong with one spec (a broken file, a model error, a process that dies) also becomes a finding
about that spec, and hides no other.

The command calls `load_all` and then `run_gate`. Each spec passes through three forms:

    Loaded        the parsed file, from `load_all`
    CheckResult   its verdicts and traces, from a cache or from `check_one` in a worker process
    GatedSpec     the `Result`, which compares those with the expectations

`recalled` spares an unchanged spec its worker. `side_by_side` is the process pool, which calls `receive_result` in this
process with a task's index and what its worker sent.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from math import inf
from multiprocessing import current_process
from pathlib import Path
from typing import Final

from tidegauge import model
from tidegauge.checker.base.cgroup import has_room_for_workers
from tidegauge.checker.base.changes import touches
from tidegauge.checker.base.files import readable
from tidegauge.checker.base.limits import LimitReached, describe_phase
from tidegauge.checker.base.notes import TO_PARENT, Note, report_interim_result, send_note, tell_plan
from tidegauge.checker.base.observer import SILENT, Clock, Observer, Stoppable
from tidegauge.checker.base.processes import MOST_PROCESSES, WorkResult, processes_for, side_by_side
from tidegauge.checker.base.shipped_files import shipped_specs
from tidegauge.checker.base.stopping import Interruption
from tidegauge.checker.base.text import describe_work_done
from tidegauge.checker.base.verdict import InconclusiveReason, ReasonKind, Stopped, Verdict
from tidegauge.checker.checks.command import GATE
from tidegauge.checker.commands.suite.gated import Gate, GatedSpec
from tidegauge.checker.commands.suite.interim_outcome import InterimOutcome
from tidegauge.checker.commands.suite.proofs import judge_proof, unproved
from tidegauge.checker.commands.suite.result_cache import (
    StoredOutcome,
    keep,
    prepare_to_store,
    recall_or_search,
    recalled,
)
from tidegauge.checker.commands.suite.verdict import decide_design
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind
from tidegauge.checker.core.result.outcome import SKIPPED, InvariantOutcome, Outcome, ScenarioResult
from tidegauge.checker.core.trace.trace_file import render, reread
from tidegauge.checker.decide.analyses.scenarios import run_scenarios, scenario_failure_outcome
from tidegauge.checker.decide.check import decided
from tidegauge.checker.decide.finish import judge_outcome
from tidegauge.checker.decide.judgement import counted, leave_undecided, require_expectations
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.review.code.inspection import inspect_outcome
from tidegauge.checker.review.code.unused import without_used
from tidegauge.checker.review.comparison.design import collect_findings
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.search import Candidate
from tidegauge.model.errors import ExitCode, InternalError, SourceLocation, TidegaugeError
from tidegauge.model.internal.seen import saved_meanwhile, snapshot

SHARE_OF_ONE: Final = 0.25
"""Of the time that is left, for reading one of several specs: an endless one must not take it all."""

NO_MEMORY: Final = "there was not enough memory"
# the default for `stopped`, which never asks to stop
NEVER: Final = Interruption()


@dataclass(frozen=True, slots=True)
class Failure:
    """Why a check has no result: an error with its exit code, or, without one, the reason that it is inconclusive."""

    text: str
    code: ExitCode = ExitCode.PASSED
    place: SourceLocation | None = None


@dataclass(frozen=True, slots=True)
class CheckResult:
    """What the process of a spec hands over: a result (`cached` if it is that of an earlier run), or a failure."""

    result: StoredOutcome | None
    failure: Failure | None = None
    cached: bool = False
    seconds: float = 0.0


@dataclass(frozen=True, slots=True)
class Loaded:
    """A file that may be a spec, with the spec and the results of its scripted scenarios, or with why it did not
    load.
    """

    candidate: Candidate
    spec: Spec | None = None
    failure: Failure | None = None
    scenarios: tuple[ScenarioResult, ...] = field(default=(), kw_only=True, compare=False)

    @property
    def file(self) -> str:
        return str(self.spec.path) if self.spec and self.spec.path else str(self.candidate.path)


def load_all(
    candidates: Sequence[Candidate],
    invariants: Sequence[str] = (),
    options: Options = DEFAULTS,
    stopped: Callable[[], bool] = NEVER,
    *,
    open_too: bool = False,
) -> list[Loaded]:
    """Load every spec, restricted to `invariants` if any are given. A spec must state its expectations, unless
    `open_too` says that they are about to be written. Loading runs users' code, until the time limit or `stopped`.
    """
    clock = options.clock(Stoppable(stopped))
    share = SHARE_OF_ONE if len(candidates) > 1 else 1.0
    return [_load_candidate(candidate, invariants, clock, share, open_too) for candidate in candidates]


def _load_candidate(
    candidate: Candidate, invariants: Sequence[str], clock: Clock, share: float, open_too: bool
) -> Loaded:
    try:
        # A phase has a grace period, in which every further spec would still be loaded.
        if clock.deadline is not None and time.monotonic() >= clock.deadline:
            raise LimitReached(Stopped.TIME_LIMIT)
        with clock.phase("the spec was read", share=share):
            spec = candidate.load()
            spec = spec.changed(invariants=invariants) if invariants else spec
            scenarios = run_scenarios(spec)
        if not open_too:
            require_expectations(spec)
        return Loaded(candidate, spec, scenarios=scenarios)
    except KeyboardInterrupt as interruption:
        limit = interruption if isinstance(interruption, LimitReached) else LimitReached(Stopped.INTERRUPTED)
        return Loaded(candidate, failure=Failure(_describe_limit(limit, clock), place=limit.where))
    except TidegaugeError as error:
        return Loaded(candidate, failure=_failure_from_error(error, SourceLocation(str(candidate.path), 0)))


def _describe_limit(limit: LimitReached, clock: Clock) -> str:
    if limit.stopped is Stopped.TIME_LIMIT and time.monotonic() < (clock.deadline or 0):
        return f"this spec's share of the time limit, {SHARE_OF_ONE:.0%} of what was left, ran out{limit.circumstances}"
    return str(limit)


def _failure_from_error(error: TidegaugeError, place: SourceLocation | None = None) -> Failure:
    return Failure(readable(error.message), error.exit_code, error.where or place)


def differs(loaded: Loaded, changed: frozenset[str]) -> bool:
    """Whether a file of the spec is among the changed ones: its own, those it extends, its own code, the model's. A
    spec that could not be loaded counts as changed."""
    if loaded.spec is None:
        return True
    return touches([*loaded.spec.files, Path(model.__file__).resolve().parent], changed)


# Judging


# `snapshot` reads each of the user's files only once, so that a save does not mix two versions.
@snapshot()
def run_gate(
    specs: Sequence[Loaded],
    options: Options = DEFAULTS,
    observer: Observer = SILENT,
    stopped: Callable[[], bool] = NEVER,
    other_specs: Sequence[Spec | None] = (),
) -> Gate:
    """Judge every spec. Once `stopped` says so, whatever is not finished is inconclusive.

    The `other_specs` are not checked, but code that they use is not unused.
    """
    check_results = _check_specs(specs, options, observer, stopped)
    proofs = _run_proofs(specs, check_results, options, observer, stopped)
    gated_specs = [*map(_judge_check_result, specs, check_results, proofs)]
    # Drop a warning about unused code if another spec uses that code.
    results = Gate(tuple(gated_specs)).results
    pruned_results = iter(without_used(results, (*(result.spec for result in results), *other_specs)))
    gated_specs = [replace(gated, result=gated.result and next(pruned_results)) for gated in gated_specs]
    return Gate(tuple(map(_withdraw_if_saved, gated_specs)))


def _withdraw_if_saved(gated: GatedSpec) -> GatedSpec:
    """Withdraw the result if one of the spec's files was saved during the check."""
    if not (gated.spec and (saved := saved_meanwhile(gated.spec.files))):
        return gated
    failures = leave_undecided(gated.spec, f"{saved}; check again")
    return GatedSpec(gated.name, gated.file, gated.spec, failures=failures, predicates=gated.predicates)


def _run_proofs(
    specs: Sequence[Loaded],
    check_results: Sequence[CheckResult],
    options: Options,
    observer: Observer,
    stopped: Callable[[], bool],
) -> list[Finding | None]:
    """Return a finding for each spec that asks for an inductive proof and has no error, and None for the others."""
    findings: list[Finding | None] = [None] * len(specs)
    specs_to_prove = [
        (index, loaded.spec)
        for index, (loaded, checked) in enumerate(zip(specs, check_results, strict=True))
        if loaded.spec and loaded.spec.proof and not (checked.failure and checked.failure.code)
    ]

    def receive_result(position: int, result: WorkResult) -> None:
        index, spec = specs_to_prove[position]
        # A worker that returned nothing was either stopped by this process, or died with an exit code.
        stop_reason = options.why_stopped if result.exit is None else Stopped.DIED
        findings[index] = result.value or unproved(spec, stop_reason.text)

    if specs_to_prove:
        observer.phase("proving")
        tasks = [(spec, options) for _, spec in specs_to_prove]
        side_by_side(judge_proof, tasks, stopped, receive_result, options.deadline or inf, options.processes)
    return findings


def _check_specs(
    specs: Sequence[Loaded], options: Options, observer: Observer, stopped: Callable[[], bool]
) -> list[CheckResult]:
    results: dict[int, CheckResult] = {}
    # No worker is needed if the spec did not load, if one of its scripted runs (scenarios) fails, or if its result is
    # cached.
    for number, loaded in enumerate(specs):
        if loaded.spec is None:
            results[number] = CheckResult(None, loaded.failure)
        elif failed := scenario_failure_outcome(loaded.spec, loaded.scenarios):
            results[number] = CheckResult(prepare_to_store(loaded.spec, failed))
        elif (result := recalled(loaded.spec, options)) is not None:
            results[number] = CheckResult(result, cached=True)
    unchecked = [number for number in range(len(specs)) if number not in results]
    progress_texts: dict[int, str] = {}
    partial_results: dict[int, StoredOutcome] = {}

    def receive_result(position: int, result: WorkResult) -> None:
        number = unchecked[position]
        # Before its result, a worker sends notes with its progress or with the verdicts that it has so far.
        if isinstance(result.value, Note) and result.value.partial:
            partial_results[number] = result.value.partial
        elif isinstance(result.value, Note) and result.value.is_lasting:
            text = result.value.text
            if len(specs) > 1:
                text = f"[{specs[number].candidate.name}] {text}"
            report_interim_result(observer, text)
        elif isinstance(result.value, Note):
            progress_texts[number] = f"{specs[number].candidate.name}: {result.value.text}"
        else:
            results[number] = _interpret_worker_result(result, options.why_stopped)
            observer.spec(f"{len(results)} of {len(specs)} specs")
        tell_plan(observer, "\n".join(text for index, text in progress_texts.items() if index not in results))

    observer.spec(f"{len(results)} of {len(specs)} specs")
    observer.phase("checking")
    unchecked_specs = (specs[number].spec for number in unchecked)
    tasks = _assign_workers([spec for spec in unchecked_specs if spec], options)
    side_by_side(check_one, tasks, stopped, receive_result, options.deadline or inf, options.processes)
    return [
        _salvage_partial_result(loaded.spec, results[index], partial_results.get(index), options.why_stopped)
        for index, loaded in enumerate(specs)
    ]


def _salvage_partial_result(
    spec: Spec | None, checked: CheckResult, partial: StoredOutcome | None, stopped: Stopped
) -> CheckResult:
    """Keep the verdicts of a check that was stopped or died. The added reason keeps the spec from passing."""
    # Only a check that sent some verdicts and then ended without an error code has anything to keep.
    if not (spec and partial and checked.failure) or checked.failure.code:
        return checked
    partial_outcome = partial.outcome
    # If the check chose its own bounds, `_spec` is the spec at those bounds.
    checked_spec = partial_outcome._spec or spec
    names = {invariant.name for invariant in partial_outcome.invariants}
    # List the properties without a verdict as inconclusive liveness properties, since those are checked last.
    unchecked = InvariantOutcome("", Verdict.INCONCLUSIVE, is_about_runs=True, remark=SKIPPED)
    remaining_properties = [replace(unchecked, name=name) for name in spec.invariants if name not in names]
    explored = (
        replace(partial_outcome.explored, stopped=stopped)
        if partial_outcome.explored.was_interrupted
        else partial_outcome.explored
    )
    # Gather the caveats that qualify the verdicts.
    findings = collect_findings(checked_spec, stopped)  # runs no solver, since the check has stopped
    outcome = replace(
        partial_outcome,
        explored=explored,
        invariants=(*partial_outcome.invariants, *remaining_properties),
        _code_findings=findings,
    )
    reason = InconclusiveReason(ReasonKind.REQUEST, f"The check did not finish: {checked.failure.text}.")
    return CheckResult(replace(partial, outcome=outcome.with_reason(reason)))


def _assign_workers(specs: Sequence[Spec], options: Options) -> list[tuple[Spec, Options]]:
    """Share the cores among the specs that expect everything to hold, since a check that finds a violation soon
    ends.
    """
    if len(specs) == 1 and specs[0]._is_machine and processes_for(options.processes or 1) > 1:
        return [(specs[0], replace(options, _processes_for_parts=options.processes or 1))]
    is_unlimited = not (options.processes or options.memory_limit) and has_room_for_workers()
    cores = processes_for(MOST_PROCESSES) if is_unlimited else 1
    share = max(options.workers, cores // max(1, sum(spec._expects_all_to_hold for spec in specs)))
    return [(spec, replace(options, workers=share) if spec._expects_all_to_hold else options) for spec in specs]


def _interpret_worker_result(result: WorkResult, why_stopped: Stopped) -> CheckResult:
    if isinstance(result.value, CheckResult):
        return result.value
    if result.exit is None:
        return CheckResult(None, Failure(why_stopped.text))
    death = f"signal {-result.exit}" if result.exit < 0 else f"exit code {result.exit}"
    return CheckResult(None, Failure(f"{Stopped.DIED.text} ({death})"))


def _judge_check_result(loaded: Loaded, checked: CheckResult, proof: Finding | None) -> GatedSpec:
    failure = checked.failure
    spec = loaded.spec
    gated = GatedSpec(loaded.candidate.name, loaded.file, spec, seconds=checked.seconds)
    # A spec that did not load, or whose check raised an error, gets a single finding that says so.
    if spec is None or (failure is not None and failure.code):
        cause = failure or Failure("there is no result", ExitCode.INTERNAL_ERROR)
        kind = FindingKind.ERROR if cause.code else FindingKind.INCONCLUSIVE
        return replace(gated, failures=(Finding(kind, cause.text, "spec", cause.place, error_code=cause.code),))
    gated = replace(gated, predicates=spec.vocabulary().predicates)
    # A check that was stopped leaves the expectations undecided.
    if (stored := checked.result) is None:
        failures = leave_undecided(spec, failure.text if failure else Stopped.INTERRUPTED.text)
        return replace(gated, failures=(*failures, proof) if proof else failures)
    outcome = replace(stored.outcome, _scenarios=loaded.scenarios)  # no cache has them
    result = judge_outcome(spec, inspect_outcome(spec, outcome), stored.unreduced, proof)
    # Replay the counterexamples that were not expected, or that have an unexpected length, for the report.
    unexpected = (
        finding for finding in result.judgements if finding.kind in (FindingKind.VIOLATED, FindingKind.LENGTH)
    )
    traces = {finding.name: reread(stored.traces[finding.name], spec).trace for finding in unexpected}
    # A result of an earlier run may refer to lines that have since moved.
    texts = {**stored.traces, **{name: render(trace, spec) for name, trace in traces.items()}}
    result = replace(result, traces=texts, is_cached=checked.cached)
    return replace(gated, result=result, counterexamples=traces, counted=counted(outcome, stored.unreduced))


# In the process of a spec


class _Relay(Stoppable):
    """Sends the phase, the plan and what is decided so far to the process that shows them."""

    _phase = "starting"
    _plan = ""

    def __init__(self, spec: Spec) -> None:
        super().__init__()
        self._spec = spec
        self._interim = InterimOutcome(spec.invariants)

    def _decided(self, outcome: Outcome) -> None:
        self._interim.record_outcome(outcome)
        self._send_interim_outcome()

    def _announced(self, verdict: InvariantOutcome) -> None:
        if self._interim.record_announcement(verdict):
            self._send_interim_outcome()

    def _send_interim_outcome(self) -> None:
        send_note("", prepare_to_store(self._spec, self._interim.build_outcome()))

    def phase(self, name: str) -> None:
        super().phase(name)
        self._show_phase(name)

    def _show_phase(self, name: str) -> None:
        self._phase = describe_phase(name)
        send_note(f"{self._phase}{self._plan}")

    def done(self, count: int, wanted: int, what: str) -> None:
        send_note(f"{self._phase}, {describe_work_done(count, wanted, what)}{self._plan}")

    def _so_far(self, message: str) -> None:
        if self._spec.name not in shipped_specs():  # the shipped specs would flood the log
            send_note(message, is_lasting=True)

    def _planned(self, checklist: str) -> None:
        self._plan = "".join(f"\n  {line}" for line in checklist.splitlines())
        send_note(f"{self._phase}{self._plan}")


@snapshot()
def check_one(spec: Spec, options: Options) -> CheckResult:
    """Check one spec in a worker process, and return plain data that can be sent to the parent."""
    # `TO_PARENT` is set only in a worker process.
    if TO_PARENT and (options.processes is None or options._processes_for_parts > 1):
        current_process().daemon = False  # so that it may start workers, which end when it does
    started = time.perf_counter()
    try:
        result, cached = recall_or_search(spec, options, lambda: _run_check(spec, options))
        keep(spec, options, result.outcome, result)
        return CheckResult(result, cached=cached, seconds=time.perf_counter() - started)
    except LimitReached as limit:
        return CheckResult(None, Failure(str(limit)))
    except TidegaugeError as error:
        return CheckResult(None, _failure_from_error(error))
    except MemoryError:
        return CheckResult(None, Failure(NO_MEMORY))
    except Exception as error:  # noqa: BLE001  # it must not look like the death of a process
        fault = InternalError(f"internal error: {type(error).__name__}: {error}")
        return CheckResult(None, _failure_from_error(fault))


def _run_check(spec: Spec, options: Options) -> StoredOutcome:
    """Check the spec, and search again without symmetry if it asks for exact state counts."""
    outcome = decide_design(spec, options, _Relay(spec), replace(GATE, announces=True))
    unreduced = None
    if spec.exact_counts and outcome.symmetry.order > 1 and outcome.explored.complete:
        unreduced = decided(spec, replace(options, symmetry="off"), Stoppable(), GATE).explored
    return replace(prepare_to_store(spec, outcome), unreduced=unreduced)
