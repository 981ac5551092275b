"""Methods that decide `Recoverability` after the other properties, and further searches for a stuck state.

A state is *stuck* if no run without faults recovers from it, and a *stall* is a violation of `Recoverability` that ends
in one. `check` is the `Conclusion`: `first` has the outcome of the other properties, and `on_recovery` gets this
verdict.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from typing import Final

from tidegauge.checker._base.limits import reason_of
from tidegauge.checker._base.notes import tell_decided
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.text import listed, steps_text
from tidegauge.checker._base.verdict import InconclusiveReason, ReasonKind, Stopped, Verdict
from tidegauge.checker._core.prove.answers import Unproved
from tidegauge.checker._core.prove.circuit import TooWide
from tidegauge.checker._core.results.outcome import InvariantOutcome
from tidegauge.checker._decide.command import Stalls
from tidegauge.checker._decide.groups.checklist import announce_last
from tidegauge.checker._decide.groups.conclusion import Conclusion
from tidegauge.checker._decide.groups.other_bounds import table_of
from tidegauge.checker._decide.groups.recovery import FAILURES, RecoveryCheck
from tidegauge.checker._decide.groups.rows import Plan
from tidegauge.checker._decide.outcome.thresholds import out_of_reach
from tidegauge.checker.options import AUTO, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import Caveat, CaveatKind
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.meaning import is_for_all_sizes
from tidegauge.checker.spec._internal.symbolic import kept_counts
from tidegauge.checker.spec.proof import SIZELESS
from tidegauge.model.errors import ModelFault
from tidegauge.model.language._internal.recovery import RECOVERABILITY

NOT_CHECKED: Final = InvariantOutcome(RECOVERABILITY, Verdict.INCONCLUSIVE, is_about_runs=True, remark="not checked")


def decide_recovery(check: Conclusion, plan: Plan) -> None:
    """Run the plan in the group of `Recoverability`, and note its verdict or why it has none."""
    assert check.recovery is not None
    _announce(check)
    try:
        check.on_recovery = check.recovery.settled(plan)
    except ModelFault as fault:
        check.fault = check.spec.rephrase(fault)
        check.outcome().or_fault()  # raises the model error, unless there is a counterexample too
    except KeyboardInterrupt as interruption:
        stopped = reason_of(interruption)
        _leave_open(check, stopped.text, stopped)
        raise
    except TooWide as error:
        _leave_open(check, error.what)
    except Unproved as error:
        _leave_open(check, str(error))


def _announce(check: Conclusion) -> None:
    """Tell the user, and a waiting gate, the verdicts on the other properties."""
    assert check.first is not None
    observer = check.clock.observer
    check.announce()
    announce_last(RECOVERABILITY, check.first, observer)
    tell_decided(observer, check.first)


def _leave_open(check: Conclusion, why: str, stopped: Stopped | None = None) -> None:
    """Note that `Recoverability` is inconclusive, and why."""
    check.on_recovery = replace(NOT_CHECKED, remark="neither proved nor refuted")
    check.reasons.append(InconclusiveReason(ReasonKind.REQUEST, f"{RECOVERABILITY} is not decided: {why}.", stopped))


def thresholds(check: Conclusion) -> None:
    """Note the thresholds that the bounds of the proof do not reach.

    If the invariants are proved for all sizes, those only qualify the verdict. Otherwise it is not exercised."""
    assert check.recovery is not None
    assert check.first is not None
    assert check.on_recovery is not None
    with check.clock.phase("staging"):
        not_crossed = out_of_reach(check.recovery.own.spec or check.spec)
    others = check.first.invariants
    if not_crossed and others and all(is_for_all_sizes(each._bounds) for each in others):
        places = listed([*dict.fromkeys(each._threshold for each in not_crossed.values())])
        provisos = (*check.on_recovery._provisos, f"These bounds do not reach the threshold at {places}.")
        check.on_recovery = replace(check.on_recovery, _provisos=provisos)
    else:
        check.thresholds = not_crossed


def above_the_edit(spec: Spec) -> Spec | None:
    """Return a machine's spec with longer logs and more crashes, if a number in its edit calls for them."""
    edits = traits_of(spec.protocol_source).edits()
    if not edits or spec.method != SIZELESS:
        return None
    bounds = table_of(spec).for_stalls(edits.largest_number())
    # The crashes and losses that the user has stated stay as they are.
    grown = {name: size for name, size in bounds.items() if name not in kept_counts(spec)}
    return replace(spec._resized(grown), method=AUTO) if grown else None


def in_longer_logs(check: Conclusion, plan: Plan) -> None:
    """Run the plan with longer logs and more crashes. A stuck state replaces the verdict on recovery.

    Recovery needs no write to a full log, so the first bounds hide a machine that stops writing at just their log size.
    They also hide a counter that runs out at the next crash."""
    check.on_recovery = stall_above_the_edit(check.spec, check.options, check.clock, plan) or check.on_recovery


def stall_above_the_edit(spec: Spec, options: Options, clock: Clock, plan: Plan) -> InvariantOutcome | None:
    """Run the plan at the bounds of `above_the_edit`, and return its verdict if that has a stuck state."""
    with suppress(*FAILURES):
        if longer := above_the_edit(spec):
            found = RecoveryCheck(longer, options, clock).run_plan(plan).result()
            return found if found.trace else None
    return None


def unasked(check: Conclusion, plan: Plan) -> None:
    """Run the plan although `Recoverability` is not selected. A stuck state is a violation, or else a warning."""
    announce_last("No stuck state", check.outcome(), check.clock.observer)
    found = stall_in(check.spec, check.options, check.clock, plan)
    if found and check.command.stalls is Stalls.FAIL:
        check.on_recovery = found
    elif found:
        check.notes.append(Caveat(CaveatKind.STALL, f"{stall_text(found)} --invariant {RECOVERABILITY} shows how."))


def stall_in(spec: Spec, options: Options, clock: Clock, plan: Plan) -> InvariantOutcome | None:
    """Run the plan for a spec that may not select `Recoverability`, and return its verdict if that is a stall.

    An error or a limit gives None."""
    with suppress(*FAILURES):
        if RECOVERABILITY in spec.vocabulary()._on_request:
            check = RecoveryCheck(spec.window(), options, clock).run_plan(plan)
            return check.result() if check.is_refuted else None
    return None


def stall_text(found: InvariantOutcome) -> str:
    assert found.trace is not None
    return f"The partition can be stuck after {steps_text(len(found.trace.steps))}. {found.trace.ending}"
