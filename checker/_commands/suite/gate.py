"""The gate: checks every spec against its expectations, in several processes at a time.

A result of an earlier run is reused if nothing has changed (`unchanged.py`). Whatever goes wrong with one
spec (a broken file, a model error, a process that dies) is a finding about that spec and hides no other.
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
from tidegauge.checker._base.limits import LimitReached
from tidegauge.checker._base.notes import TO_PARENT, Note, send_note, tell_plan
from tidegauge.checker._base.observer import SILENT, Clock, Observer, Stoppable
from tidegauge.checker._base.processes import MOST_PROCESSES, WorkResult, processes_for, side_by_side
from tidegauge.checker._base.stopping import Interruption
from tidegauge.checker._base.verdict import InconclusiveReason, ReasonKind, Stopped, Verdict
from tidegauge.checker._commands.suite import result_cache
from tidegauge.checker._commands.suite.earlier_rules import excused, on_earlier_rules
from tidegauge.checker._commands.suite.judgement import (
    Gate,
    Kind,
    SpecResult,
    counted,
    faulty,
    judge,
    notices_of,
    require_expectations,
    undecided,
    unless_saved,
)
from tidegauge.checker._commands.suite.proofs import judge_proof, unproved
from tidegauge.checker._commands.suite.result_cache import Result
from tidegauge.checker._commands.suite.row import Row
from tidegauge.checker._commands.suite.unchanged import keep, recalled, result_of
from tidegauge.checker._commands.suite.unused import inspected, unused_by, without_used
from tidegauge.checker._core.restrictions.design import findings_of
from tidegauge.checker._core.results.outcome import InvariantOutcome, Outcome, ScenarioResult
from tidegauge.checker._core.trace.trace_file import render, reread
from tidegauge.checker._decide.analyses.scenarios import failed_outcome, scenario_results
from tidegauge.checker._decide.check import decided
from tidegauge.checker._decide.command import GATE
from tidegauge.checker._decide.outcome.thresholds import out_of_reach
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.run import options_for
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import SIZELESS
from tidegauge.checker.spec.search import Candidate
from tidegauge.model._internal.seen import snapshot
from tidegauge.model.errors import ExitCode, InternalError, SourceLocation, TidegaugeError

SHARE_OF_ONE: Final = 0.25
"""Of the time that is left, for reading one spec: an endless one must not take it all."""

NO_MEMORY: Final = "there was not enough memory"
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
    """A candidate with its spec, or with why there is none."""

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
    """Load every spec, and make sure that each says what it expects; with `invariants`, of these alone. `open_too`: a
    spec may leave that open, since it is about to be written. Code of the user's own is run for that, until the time
    limit or `stopped` ends it."""
    clock = options.clock(Stoppable(stopped))
    return [_loaded(candidate, invariants, clock, open_too) for candidate in candidates]


def _loaded(candidate: Candidate, invariants: Sequence[str], clock: Clock, open_too: bool) -> Loaded:
    try:
        with clock.phase("the spec was read", share=SHARE_OF_ONE):
            spec = candidate.load()
            spec = spec.changed(invariants=invariants) if invariants else spec
            scenarios = scenario_results(spec)
        if not open_too:
            require_expectations(spec)
        return Loaded(candidate, spec, scenarios=scenarios)
    except KeyboardInterrupt as interruption:
        limit = interruption if isinstance(interruption, LimitReached) else LimitReached(Stopped.INTERRUPTED)
        return Loaded(candidate, failure=Failure(str(limit), place=limit.where))
    except TidegaugeError as error:
        return Loaded(candidate, failure=_failure(error, SourceLocation(str(candidate.path), 0)))


def _failure(error: TidegaugeError, place: SourceLocation | None = None) -> Failure:
    return Failure(readable(error.message), error.exit_code, error.where or place)


def differs(loaded: Loaded, changed: frozenset[str]) -> bool:
    """Whether a file of the spec is among the changed ones: its own, those it extends, its own code, the model's. A
    spec that could not be loaded counts as changed."""
    if loaded.spec is None:
        return True
    return touches([*loaded.spec.files, Path(model.__file__).resolve().parent], changed)


# Judging


@snapshot()
def run_gate(
    specs: Sequence[Loaded],
    options: Options = DEFAULTS,
    observer: Observer = SILENT,
    stopped: Callable[[], bool] = NEVER,
) -> Gate:
    """Judge every spec. Once `stopped` says so, whatever is not finished is inconclusive."""
    checked = _checked(specs, options, observer, stopped)
    judged = [_judged(loaded, found) for loaded, found in zip(specs, checked, strict=True)]
    # Expected counts from an earlier release are excused if they match that release's rules.
    earlier = {}
    for at, each in enumerate(judged):
        if spec := on_earlier_rules(each):
            earlier[at] = replace(specs[at], spec=spec)
    if earlier:
        again = _checked([*earlier.values()], options, observer, stopped)
        for (at, loaded), found in zip(earlier.items(), again, strict=True):
            if found.result:
                judged[at] = excused(judged[at], _judged(loaded, found))
    results = without_used(judged, (each.spec for each in judged if each.outcome))
    return Gate(tuple(map(unless_saved, _with_proofs(results, options, observer, stopped))))


def _with_proofs(
    judged: Sequence[SpecResult], options: Options, observer: Observer, stopped: Callable[[], bool]
) -> tuple[SpecResult, ...]:
    """With one more finding for each spec that asks for an inductive proof."""
    results = list(judged)
    asking = [(at, each.spec) for at, each in enumerate(judged) if each.spec and each.spec.proof and not each.code]

    def done(position: int, result: WorkResult) -> None:
        at, spec = asking[position]
        why = options.why_stopped if result.exit is None else Stopped.DIED
        finding, code = result.value or unproved(spec, why.text)
        results[at] = replace(judged[at], findings=(*judged[at].findings, finding), code=code)

    if asking:
        observer.phase("proving")
        pieces = [(spec, options) for _, spec in asking]
        side_by_side(judge_proof, pieces, stopped, done, options.deadline or inf, options.processes)
    return tuple(results)


def _checked(
    specs: Sequence[Loaded], options: Options, observer: Observer, stopped: Callable[[], bool]
) -> list[CheckResult]:
    results: dict[int, CheckResult] = {}
    for number, loaded in enumerate(specs):
        if loaded.spec is None:
            results[number] = CheckResult(None, loaded.failure)
        elif failed := failed_outcome(loaded.spec, loaded.scenarios):
            results[number] = CheckResult(result_of(loaded.spec, failed))
        elif (result := recalled(loaded.spec, options)) is not None:
            results[number] = CheckResult(result, cached=True)
    unchecked = [number for number in range(len(specs)) if number not in results]
    plans: dict[int, str] = {}
    partial: dict[int, Result] = {}

    def done(position: int, result: WorkResult) -> None:
        number = unchecked[position]
        if isinstance(result.value, Note) and result.value.partial:
            partial[number] = result.value.partial
        elif isinstance(result.value, Note):
            plans[number] = f"{specs[number].candidate.name}: {result.value.text}"
        else:
            results[number] = _checked_of(result, options.why_stopped)
            observer.spec(f"{len(results)} of {len(specs)} specs")
        tell_plan(observer, "\n".join(text for at, text in plans.items() if at not in results))

    observer.spec(f"{len(results)} of {len(specs)} specs")
    observer.phase("checking")
    unchecked_specs = (specs[number].spec for number in unchecked)
    pieces = _with_workers([spec for spec in unchecked_specs if spec], options)
    side_by_side(check_one, pieces, stopped, done, options.deadline or inf, options.processes)
    return [_salvaged(each.spec, results[at], partial.get(at), options.why_stopped) for at, each in enumerate(specs)]


def _salvaged(spec: Spec | None, checked: CheckResult, partial: Result | None, stopped: Stopped) -> CheckResult:
    """A check that ended without a result or an error keeps what it had decided. A reason leaves it inconclusive."""
    if not (spec and partial and checked.failure) or checked.failure.code:
        return checked
    so_far = partial.outcome
    shown = so_far._spec or spec
    names = {each.name for each in so_far.invariants}
    unchecked = InvariantOutcome("", Verdict.INCONCLUSIVE, is_about_runs=True, remark="not checked")  # they come last
    left = [replace(unchecked, name=name) for name in spec.invariants if name not in names]
    explored = replace(so_far.explored, stopped=stopped) if so_far.explored.was_interrupted else so_far.explored
    found = findings_of(shown, stopped)  # which then solves nothing
    outcome = replace(so_far, explored=explored, invariants=(*so_far.invariants, *left), _found=found)
    reason = InconclusiveReason(ReasonKind.REQUEST, f"The check did not finish: {checked.failure.text}.")
    return CheckResult(replace(partial, outcome=outcome.with_reason(reason)))


def _with_workers(specs: Sequence[Spec], options: Options) -> list[tuple[Spec, Options]]:
    """One that expects a violation soon ends. So the others share the cores, unless those or memory are limited."""
    is_free = not (options.processes or options.memory_limit) and has_room_for_workers()
    cores = processes_for(MOST_PROCESSES) if is_free else 1
    share = max(options.workers, cores // max(1, sum(each._is_hopeful for each in specs)))
    return [(each, replace(options, workers=share) if each._is_hopeful else options) for each in specs]


def _checked_of(result: WorkResult, why_stopped: Stopped) -> CheckResult:
    if isinstance(result.value, CheckResult):
        return result.value
    if result.exit is None:
        return CheckResult(None, Failure(why_stopped.text))
    death = f"signal {-result.exit}" if result.exit < 0 else f"exit code {result.exit}"
    return CheckResult(None, Failure(f"{Stopped.DIED.text} ({death})"))


def _judged(loaded: Loaded, checked: CheckResult) -> SpecResult:
    judged = SpecResult(loaded.candidate.name, loaded.file, (), seconds=checked.seconds, cached=checked.cached)
    failure = checked.failure
    spec = loaded.spec
    if spec is None or (failure is not None and failure.code):
        why = failure or Failure("there is no result", ExitCode.INTERNAL_ERROR)
        kind = Kind.ERROR if why.code else Kind.INCONCLUSIVE
        return replace(judged, spec=spec, findings=(faulty(why.text, why.place, kind),), code=why.code)
    judged = replace(judged, spec=spec, predicates=spec.vocabulary().predicates)
    if checked.result is None:
        return replace(judged, findings=undecided(spec, failure.text if failure else Stopped.INTERRUPTED.text))
    outcome = replace(checked.result.outcome, _scenarios=loaded.scenarios)  # no cache has them
    return _compared(judged, spec, replace(checked.result, outcome=outcome))


def _compared(judged: SpecResult, spec: Spec, result: Result) -> SpecResult:
    outcome = replace(result.outcome, _found=result.outcome._about(spec))
    findings = judge(spec, outcome, result.unreduced)
    idle = tuple(name for name in outcome.never_enabled if name not in spec.never_enabled)
    unexpected = [found.name for found in findings if found.kind in (Kind.VIOLATED, Kind.LENGTH)]
    traces = {name: reread(result.traces[name], spec).trace for name in unexpected}
    return replace(
        judged,
        findings=findings,
        notices=(*notices_of(spec, inspected(spec, outcome)), *unused_by(spec)),
        outcome=replace(outcome, never_enabled=idle),
        # A result of an earlier run may refer to lines that have since moved.
        traces={**result.traces, **{name: render(trace, spec) for name, trace in traces.items()}},
        counterexamples=traces,
        counted=counted(outcome, result.unreduced),
    )


def rows(gate: Gate) -> list[Row]:
    """The specs whose check finished, for pages."""
    finished = ((each.spec, each.outcome, each.traces) for each in gate.specs if each.spec and each.outcome)
    return [Row(outcome._spec or spec, outcome, traces) for spec, outcome, traces in finished]


# In the process of a spec


class _Relay(Stoppable):
    """Sends the phase, the plan and what is decided so far to the process that shows them."""

    _phase = _plan = ""

    def __init__(self, spec: Spec) -> None:
        super().__init__()
        self._spec = spec

    def _decided(self, outcome: Outcome) -> None:
        send_note("", result_of(self._spec, outcome))

    def phase(self, name: str) -> None:
        super().phase(name)
        self._phase = name
        send_note(f"{name}{self._plan}")

    def done(self, count: int, wanted: int, what: str) -> None:
        send_note(f"{self._phase}, {count:,} of {wanted:,} {what}{self._plan}")

    def _planned(self, checklist: str) -> None:
        self._plan = "".join(f"\n  {each}" for each in checklist.splitlines())


@snapshot()
def check_one(spec: Spec, options: Options) -> CheckResult:
    """In a process: check one spec; gives plain data."""
    if TO_PARENT and options.processes is None:
        current_process().daemon = False  # so that it may start workers, which end when it does
    started = time.perf_counter()
    try:
        result, cached = _result(spec, options)
        keep(spec, options, result.outcome, result)
        return CheckResult(result, cached=cached, seconds=time.perf_counter() - started)
    except LimitReached as limit:
        return CheckResult(None, Failure(str(limit)))
    except TidegaugeError as error:
        return CheckResult(None, _failure(error))
    except MemoryError:
        return CheckResult(None, Failure(NO_MEMORY))
    except Exception as error:  # noqa: BLE001  # it must not look like the death of a process
        fault = InternalError(f"internal error: {type(error).__name__}: {error}")
        return CheckResult(None, _failure(fault))


def _result(spec: Spec, options: Options) -> tuple[Result, bool]:
    """The result of an earlier run on the same protocol, or of a check."""
    with options.clock(Stoppable()).phase("staging"):
        content = result_cache.content_of(spec.protocol())
        if spec.code and spec.method != SIZELESS:  # a threshold out of reach leaves no mark on the protocol
            content += repr(out_of_reach(spec))
    exact = result_cache.exact_key(spec, _mode(spec, options), content)
    if (kept := result_cache.load(exact, options.kept())) is not None:
        return kept, True
    result = _searched(spec, options)
    result_cache.keep(exact, result, options.kept())
    return result, False


def _mode(spec: Spec, options: Options) -> str:
    """The options that the counts of a cached result depend on."""
    return f"{options.symmetry}, reduced" if options_for(spec, options).reductions else options.symmetry


def _searched(spec: Spec, options: Options) -> Result:
    """A check that names declared idle actions too: those are judged later."""
    outcome = decided(spec, options, _Relay(spec), GATE)
    unreduced = None
    if spec.exact_counts and outcome.symmetry.order > 1 and outcome.explored.complete:
        unreduced = decided(spec, replace(options, symmetry="off"), Stoppable(), GATE).explored
    return replace(result_of(spec, outcome), unreduced=unreduced)
