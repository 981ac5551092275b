"""Runs `tidegauge gate`, the CI check that compares each spec's results with the expectations written in it.

If a spec expects `Durability` to hold and the check finds a counterexample, the gate reports that as a finding, and
fails. Whatever else goes wrong with one spec (a broken file, a model error, a process that dies) also becomes a finding
about that spec, and hides no other.

The command calls `load_all` and then `run_gate`. Each spec passes through three forms:

    Loaded        the parsed file, from `load_all`
    CheckResult   its verdicts and traces, from a cache or from `check_one` in a worker process
    SpecResult    how those compare with the expectations (findings), and any warnings (notices)

There are two caches. `recalled` and `keep` spare an unchanged spec its worker. Within a worker, `_load_or_check` looks
up the built model, so that editing a comment causes no new search. `side_by_side` is the process pool, which calls
`receive_result` in this process with a task's index and what its worker sent.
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
from tidegauge.checker._base.cgroup import has_room_for_workers
from tidegauge.checker._base.changes import touches
from tidegauge.checker._base.files import readable
from tidegauge.checker._base.limits import LimitReached, describe_phase
from tidegauge.checker._base.notes import TO_PARENT, Note, report_interim_result, send_note, tell_plan
from tidegauge.checker._base.observer import SILENT, Clock, Observer, Stoppable
from tidegauge.checker._base.processes import MOST_PROCESSES, WorkResult, processes_for, side_by_side
from tidegauge.checker._base.shipped_files import shipped_specs
from tidegauge.checker._base.stopping import Interruption
from tidegauge.checker._base.text import describe_work_done
from tidegauge.checker._base.verdict import InconclusiveReason, ReasonKind, Stopped, Verdict
from tidegauge.checker._commands.suite import result_cache
from tidegauge.checker._commands.suite.judgement import (
    Gate,
    Kind,
    SpecResult,
    counted,
    faulty,
    require_expectations,
    undecided,
    unless_saved,
)
from tidegauge.checker._commands.suite.proofs import judge_proof, unproved
from tidegauge.checker._commands.suite.result_cache import Result
from tidegauge.checker._commands.suite.row import Row
from tidegauge.checker._commands.suite.unchanged import keep, recalled, result_of
from tidegauge.checker._commands.suite.unused import without_used
from tidegauge.checker._commands.suite.verdict import decide_design, give_verdict, list_findings
from tidegauge.checker._core.restrictions.design import collect_findings
from tidegauge.checker._core.results.outcome import InvariantOutcome, Outcome, ScenarioResult
from tidegauge.checker._core.trace.trace_file import render, reread
from tidegauge.checker._decide.analyses.scenarios import run_scenarios, scenario_failure_outcome
from tidegauge.checker._decide.check import decided
from tidegauge.checker._decide.command import GATE
from tidegauge.checker._decide.methods.findings.stuck_states import omits_recovery
from tidegauge.checker._decide.outcome.thresholds import out_of_reach
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.run import options_for
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import SIZELESS
from tidegauge.checker.spec.search import Candidate
from tidegauge.model._internal.seen import snapshot
from tidegauge.model.errors import ExitCode, InternalError, SourceLocation, TidegaugeError
from tidegauge.model.language._internal.recovery import RECOVERABILITY

SHARE_OF_ONE: Final = 0.25
"""Of the time that is left, for reading one spec: an endless one must not take it all."""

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

    result: Result | None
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
    return [_load_candidate(candidate, invariants, clock, open_too) for candidate in candidates]


def _load_candidate(candidate: Candidate, invariants: Sequence[str], clock: Clock, open_too: bool) -> Loaded:
    try:
        # A phase has a grace period, in which every further spec would still be loaded.
        if clock.deadline is not None and time.monotonic() >= clock.deadline:
            raise LimitReached(Stopped.TIME_LIMIT)
        with clock.phase("the spec was read", share=SHARE_OF_ONE):
            spec = candidate.load()
            spec = spec.changed(invariants=invariants) if invariants else spec
            scenarios = run_scenarios(spec)
        if not open_too:
            require_expectations(spec)
        return Loaded(candidate, spec, scenarios=scenarios)
    except KeyboardInterrupt as interruption:
        limit = interruption if isinstance(interruption, LimitReached) else LimitReached(Stopped.INTERRUPTED)
        return Loaded(candidate, failure=Failure(str(limit), place=limit.where))
    except TidegaugeError as error:
        return Loaded(candidate, failure=_failure_from_error(error, SourceLocation(str(candidate.path), 0)))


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
    spec_results = [
        _judge_check_result(loaded, check_result) for loaded, check_result in zip(specs, check_results, strict=True)
    ]
    # Drop a warning about unused code if another spec uses that code.
    checked_specs = (spec_result.spec for spec_result in spec_results if spec_result.outcome)
    results = without_used(spec_results, (*checked_specs, *other_specs))
    results = _add_proof_findings(results, options, observer, stopped)
    # `unless_saved` withdraws the result of a spec whose files were edited during the run.
    return Gate(tuple(unless_saved(give_verdict(spec_result)) for spec_result in results))


def _add_proof_findings(
    spec_results: Sequence[SpecResult], options: Options, observer: Observer, stopped: Callable[[], bool]
) -> tuple[SpecResult, ...]:
    """Add a finding for each spec that asks for an inductive proof."""
    results = list(spec_results)
    specs_to_prove = [
        (index, spec_result.spec)
        for index, spec_result in enumerate(spec_results)
        if spec_result.spec and spec_result.spec.proof and not spec_result.code
    ]

    def receive_result(position: int, result: WorkResult) -> None:
        index, spec = specs_to_prove[position]
        # A worker that returned nothing was either stopped by this process, or died with an exit code.
        stop_reason = options.why_stopped if result.exit is None else Stopped.DIED
        finding, code = result.value or unproved(spec, stop_reason.text)
        results[index] = replace(spec_results[index], findings=(*spec_results[index].findings, finding), code=code)

    if specs_to_prove:
        observer.phase("proving")
        tasks = [(spec, options) for _, spec in specs_to_prove]
        side_by_side(judge_proof, tasks, stopped, receive_result, options.deadline or inf, options.processes)
    return tuple(results)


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
            results[number] = CheckResult(result_of(loaded.spec, failed))
        elif (result := recalled(loaded.spec, options)) is not None:
            results[number] = CheckResult(result, cached=True)
    unchecked = [number for number in range(len(specs)) if number not in results]
    progress_texts: dict[int, str] = {}
    partial_results: dict[int, Result] = {}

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
    spec: Spec | None, checked: CheckResult, partial: Result | None, stopped: Stopped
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
    unchecked = InvariantOutcome("", Verdict.INCONCLUSIVE, is_about_runs=True, remark="not checked")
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
    if len(specs) == 1 and specs[0]._edits and processes_for(options.processes or 1) > 1:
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


def _judge_check_result(loaded: Loaded, checked: CheckResult) -> SpecResult:
    spec_result = SpecResult(loaded.candidate.name, loaded.file, (), seconds=checked.seconds, cached=checked.cached)
    failure = checked.failure
    spec = loaded.spec
    # A spec that did not load, or whose check raised an error, gets a single finding that says so.
    if spec is None or (failure is not None and failure.code):
        cause = failure or Failure("there is no result", ExitCode.INTERNAL_ERROR)
        kind = Kind.ERROR if cause.code else Kind.INCONCLUSIVE
        return replace(spec_result, spec=spec, findings=(faulty(cause.text, cause.place, kind),), code=cause.code)
    spec_result = replace(spec_result, spec=spec, predicates=spec.vocabulary().predicates)
    # A check that was stopped leaves the expectations undecided.
    if checked.result is None:
        return replace(spec_result, findings=undecided(spec, failure.text if failure else Stopped.INTERRUPTED.text))
    outcome = replace(checked.result.outcome, _scenarios=loaded.scenarios)  # no cache has them
    return _compare_with_expectations(spec_result, spec, replace(checked.result, outcome=outcome))


def _compare_with_expectations(spec_result: SpecResult, spec: Spec, result: Result) -> SpecResult:
    judged = list_findings(spec, result.outcome, result.unreduced)
    # Replay the counterexamples that were not expected, or that have an unexpected length, for the report.
    unexpected = [finding.name for finding in judged.findings if finding.kind in (Kind.VIOLATED, Kind.LENGTH)]
    traces = {name: reread(result.traces[name], spec).trace for name in unexpected}
    return replace(
        spec_result,
        findings=judged.findings,
        notices=judged.notices,
        outcome=judged.outcome,
        # A result of an earlier run may refer to lines that have since moved.
        traces={**result.traces, **{name: render(trace, spec) for name, trace in traces.items()}},
        counterexamples=traces,
        counted=counted(result.outcome, result.unreduced),
    )


def rows(gate: Gate) -> list[Row]:
    """The specs whose check finished, for pages."""
    finished = (
        (spec_result.spec, spec_result.outcome, spec_result.traces)
        for spec_result in gate.specs
        if spec_result.spec and spec_result.outcome
    )
    return [Row(outcome._spec or spec, outcome, traces) for spec, outcome, traces in finished]


# In the process of a spec


class _Relay(Stoppable):
    """Sends the phase, the plan and what is decided so far to the process that shows them."""

    _phase = "starting"
    _plan = ""

    def __init__(self, spec: Spec) -> None:
        super().__init__()
        self._spec = spec

    def _decided(self, outcome: Outcome) -> None:
        send_note("", result_of(self._spec, outcome))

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
        result, cached = _load_or_check(spec, options)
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


def _load_or_check(spec: Spec, options: Options) -> tuple[Result, bool]:
    """Return the result, and whether it is that of an earlier run on the same protocol."""
    # Staging translates the model's Python into a protocol. Its hash survives edits that change no behaviour.
    with options.clock(Stoppable()).phase("staging"):
        content = result_cache.content_of(spec.protocol())
        # A comparison in the user's code that these bounds never make true, such as `offset > 5`, leaves no mark on the
        # hash. So add those to the key, unless the check is for all sizes.
        if spec.code and spec.method != SIZELESS:
            content += repr(out_of_reach(spec))
        # The search for a stuck state also reads which steps are fair.
        if omits_recovery(spec):
            content += result_cache.content_of(replace(spec, invariants=(RECOVERABILITY,)).protocol())
    cache_key = result_cache.exact_key(spec, _describe_search_mode(spec, options), content)
    if (cached_result := result_cache.load(cache_key, options.kept())) is not None:
        return cached_result, True
    result = _run_check(spec, options)
    result_cache.keep(cache_key, result, options.kept())
    return result, False


def _describe_search_mode(spec: Spec, options: Options) -> str:
    """The options that the counts of a cached result depend on."""
    return f"{options.symmetry}, reduced" if options_for(spec, options).reductions else options.symmetry


def _run_check(spec: Spec, options: Options) -> Result:
    """Check the spec, and search again without symmetry if it asks for exact state counts."""
    outcome = decide_design(spec, options, _Relay(spec), replace(GATE, announces=True))
    unreduced = None
    if spec.exact_counts and outcome.symmetry.order > 1 and outcome.explored.complete:
        unreduced = decided(spec, replace(options, symmetry="off"), Stoppable(), GATE).explored
    return replace(result_of(spec, outcome), unreduced=unreduced)
