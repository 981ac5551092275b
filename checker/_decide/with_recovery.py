"""`Recoverability` beside a spec's other properties. It has an inquiry of its own, after theirs or meanwhile."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, redirect_stderr, suppress
from dataclasses import replace
from io import StringIO
from math import inf
from pathlib import Path
from typing import Final

from tidegauge.checker._decide.bounded import needing_search
from tidegauge.checker._decide.checklist import announce_last
from tidegauge.checker._decide.inquiry import Inquiry, Method
from tidegauge.checker._decide.known_runs import listed_runs
from tidegauge.checker._decide.plans import CHECK, Command
from tidegauge.checker._decide.recovery import RECOVERY, Roomy, look
from tidegauge.checker._decide.sizes.proof import SMALL, attempt_at
from tidegauge.checker._decide.sizes.question import Question
from tidegauge.checker._decide.thresholds import out_of_reach
from tidegauge.checker._internal.cgroup import has_room_for_workers
from tidegauge.checker._internal.notes import tell_so_far
from tidegauge.checker._recovery.certificate import Unproved
from tidegauge.checker.exercise import with_thresholds
from tidegauge.checker.limits import reason_of, want_time
from tidegauge.checker.observer import Clock, Stoppable
from tidegauge.checker.options import AUTO, Options
from tidegauge.checker.outcome import InvariantOutcome, Outcome
from tidegauge.checker.processes import Team, processes_for
from tidegauge.checker.prove._all_sizes.solver import Context
from tidegauge.checker.prove.circuit import TooWide
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import SIZELESS
from tidegauge.checker.text import listed, steps_text
from tidegauge.checker.verdict import InconclusiveReason, ReasonKind, Stopped, Verdict
from tidegauge.model._internal.seen import READ, files_read, warn
from tidegauge.model.errors import ModelError, ModelFault, SpecError, TidegaugeError, UsageError
from tidegauge.model.language._internal.recovery import RECOVERABILITY

#: For a spec that leaves its bounds to the checker. Fewer records or crashes hide known stalls.
_BOUNDS: Final = {"log_size": 3, "records": 3, "epochs": 4, "crashes": 2, "losses": 2}
_MOST_RECORDS: Final = 6
_ENDS_ALL: Final = (Stopped.INTERRUPTED, Stopped.TIME_LIMIT, Stopped.FAULT)
_AT_FIRST_TRACE: Final = (Stopped.FIRST_FOUND, Stopped.FAIL_FAST, Stopped.REFUTED)
_OPEN: Final = InvariantOutcome(RECOVERABILITY, Verdict.INCONCLUSIVE, is_about_runs=True, remark="not checked")


def without_recovery(spec: Spec, options: Options, clock: Clock) -> tuple[Spec, Options]:
    """The rest of the check. If that is only witnesses and actions, they need no complete search."""
    if spec.unbounded:
        what = f"{RECOVERABILITY} is decided within bounds, not for unbounded {listed(spec.unbounded)}"
        raise UsageError(what, instead="Give a number, or check invariants alone with --invariant")
    others = tuple(name for name in spec.invariants if name != RECOVERABILITY)
    rest = replace(spec, invariants=others, expect={name: spec.expect[name] for name in others if name in spec.expect})
    if others or spec.queries or spec.counts or needing_search(options):
        return rest, options
    return _bounded(rest, options, clock), replace(options, method=AUTO)


@contextmanager
def meanwhile(work: Callable[[Spec, Options], object], spec: Spec, options: Options, helps: bool) -> Iterator[Team]:
    """A second worker starts on what comes last, unless it would have to share scarce memory."""
    team, helps = Team(work, inf), helps and spec._is_hopeful and not options.memory_limit
    try:
        if helps and processes_for(options.workers) > 1 and has_room_for_workers():
            team.begin(0, (spec, replace(options, workers=1)))
        yield team
    finally:
        team.kill()


def rehearse(spec: Spec, options: Options) -> None:
    """Only fills the cache, with the audit and the look for a stuck state. The first process reports any error."""
    question = Question(spec, spec.invariants, (), options, clock := options.clock(Stoppable()), CHECK)
    with suppress(Exception), redirect_stderr(StringIO()):
        attempt_at(question.at(SMALL), question.lifted, options, clock, Context())
        stall_in(spec, options, clock)


def proved_alone(spec: Spec, options: Options) -> tuple[InvariantOutcome | Unproved | None, set[tuple[Path, bytes]]]:
    """With the files that it read. A trace, an error or a warning is left for the first process to find again."""
    with suppress(TidegaugeError), files_read() as files, redirect_stderr(StringIO()):
        try:
            found = _decided(_alone(spec, options, clock := options.clock(Stoppable())), RECOVERY, options, clock)
        except Unproved as failure:
            return failure, files
        return (found if found.verdict is Verdict.HOLDS else None), files
    return None, set()


def with_recovery(
    spec: Spec, outcome: Outcome, options: Options, clock: Clock, command: Command, team: Team
) -> Outcome:
    """`outcome` is that of the rest."""
    ends = {each.stopped for each in outcome.reasons}
    if ends.intersection(_ENDS_ALL) or (command.may_stop_early and ends.intersection(_AT_FIRST_TRACE)):
        return _joined(spec, outcome, _OPEN)
    if so_far := [f"{each.name}: {each.verdict.value}." for each in outcome.invariants]:
        tell_so_far(clock.observer, " ".join((*so_far, f"Checking {RECOVERABILITY}.")))
    announce_last(RECOVERABILITY, outcome, clock.observer)
    is_listed = RECOVERABILITY in spec.expect and spec.expect[RECOVERABILITY]._run and not options.method
    try:
        own, proved, files = _alone(spec, options, clock), None, ()
        with clock.phase("proving recovery"):
            warn(Inquiry.of(own, options, clock).shared(Roomy).protocol._cautions if team.busy else ())  # the worker's
            if team.busy and command.tests_vacuity:
                out_of_reach(own)  # its staging is kept, and the wait is idle
            while team.busy:
                want_time()
                proved, files = next((result.value for _, result in team.finished()), None) or (None, ())
        READ.get(set()).update(files)  # a gate keeps its result only while these are unchanged
        if isinstance(proved, Unproved):
            raise proved
        found = proved or _decided(own, [listed_runs] if is_listed else RECOVERY, options, clock)
        with clock.phase("staging", to_the_end=found.trace is not None):
            missing = out_of_reach(own) if command.tests_vacuity and not found.trace else {}
        return with_thresholds(_joined(spec, replace(outcome, phases=clock.seconds), found), missing)
    except ModelFault as fault:
        return replace(_joined(spec, outcome, _OPEN), fault=spec.rephrase(fault)).or_fault()
    except KeyboardInterrupt as interruption:
        stopped, why = reason_of(interruption), reason_of(interruption).text
    except (Unproved, TooWide) as error:
        stopped, why = None, error.what if isinstance(error, TooWide) else str(error)
    reason = InconclusiveReason(ReasonKind.REQUEST, f"{RECOVERABILITY} is not decided: {why}.", stopped)
    return _joined(spec, outcome, replace(_OPEN, remark="neither proved nor refuted")).with_reason(reason)


def stall_in(spec: Spec, options: Options, clock: Clock) -> InvariantOutcome | None:
    """A look for a stuck state in a spec that has not asked for one. Whatever cuts it short is no finding."""
    with suppress(KeyboardInterrupt, Unproved, TooWide, ModelError, ModelFault, SpecError, UsageError):
        if RECOVERABILITY in spec.vocabulary()._on_request:
            found = _decided(_alone(spec.window(), options, clock), [look], options, clock)
            return found if found.trace else None
    return None


def stall_text(found: InvariantOutcome) -> str:
    assert found.trace is not None
    return f"The partition can be stuck after {steps_text(len(found.trace.steps))}. {found.trace.ending}"


def with_look(spec: Spec, outcome: Outcome, options: Options, clock: Clock, fails: bool) -> Outcome:
    """With a stuck state as a violation, or else as a warning."""
    is_over = outcome.verdict is Verdict.VIOLATED or any(each.stopped in _ENDS_ALL for each in outcome.reasons)
    announce_last("No stuck state", outcome, clock.observer)
    if is_over or (found := stall_in(spec, options, clock)) is None:
        return outcome
    if fails:
        return _joined(replace(spec, invariants=(*spec.invariants, RECOVERABILITY)), outcome, found)
    warning = f"{stall_text(found)} --invariant {RECOVERABILITY} shows how."
    return replace(outcome, _account=replace(outcome._account, warnings=(warning,)))


def _bounded(spec: Spec, options: Options, clock: Clock) -> Spec:
    """Chosen logs are longer than any number in the user's code, if that is affordable."""
    if spec.method != SIZELESS and not spec._is_unsized:
        return spec
    question = Question(spec, (), (), options, clock, CHECK)
    size = min(max(_BOUNDS["records"], question.largest_number + 2), _MOST_RECORDS)
    bounds = _BOUNDS | {"log_size": size, "records": size}
    return replace(spec._resized({name: bounds[name] for name in question.lifted}), method=AUTO, _is_unsized=False)


def _alone(spec: Spec, options: Options, clock: Clock) -> Spec:
    return replace(
        _bounded(replace(spec, invariants=(), queries=()), options, clock), invariants=(RECOVERABILITY,), reachable=()
    )


def _decided(spec: Spec, plan: Sequence[Method], options: Options, clock: Clock) -> InvariantOutcome:
    inquiry = Inquiry.of(spec, options, clock).pursue(plan)
    if inquiry.limit and inquiry.shared(Roomy).is_open:
        raise inquiry.limit
    return inquiry.shared(Roomy).verdict()


def _joined(spec: Spec, outcome: Outcome, found: InvariantOutcome) -> Outcome:
    """Where the checker has chosen the bounds, a report shows those of its counterexample."""
    shown = outcome._spec and replace(outcome._spec, invariants=spec.invariants, expect=spec.expect)
    if shown and found.trace and not any(each.trace for each in outcome.invariants):
        shown = shown._resized(dict(found.trace.bounds))
    return replace(outcome, invariants=(*outcome.invariants, found), _spec=shown)
