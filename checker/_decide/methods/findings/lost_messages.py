"""Finds designs that recover from faults only because the model never loses their messages.

A user who adds a kind of message to a machine (a copy of a shipped state machine) should either make it lossy, or list
it under `reliable` in the spec. If the user does neither, `Recoverability` is also checked as if that kind could be
lost. For example, a follower that sends a request once and then waits for the answer is stuck if the request is lost.

`plans/conclusion.py` runs these checks once the design is known to recover without losses. A stuck state that needs a
lost message is reported as an undeclared assumption, and not as a violation.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from typing import Final

from tidegauge.checker._base.text import listed
from tidegauge.checker._core.prove.answers import Unproved
from tidegauge.checker._core.results.outcome import InvariantOutcome
from tidegauge.checker._core.trace import Trace, compact
from tidegauge.checker._decide.command import Command
from tidegauge.checker._decide.groups.conclusion import Conclusion
from tidegauge.checker._decide.groups.recovery import FAILURES, RecoveryCheck
from tidegauge.checker._decide.groups.rows import Plan
from tidegauge.checker._decide.methods.findings.stalls import stall_above_the_edit
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import Caveat, CaveatKind
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.keys import RELIABLE
from tidegauge.checker.spec._internal.meaning import declaring, own_line
from tidegauge.model.errors import TraceError
from tidegauge.model.language._internal.recovery import recovery_of

#: The lossy protocol has extra actions that drop a message, and their names begin with this.
_LOSES: Final = "lose "


def with_losses(check: RecoveryCheck) -> RecoveryCheck | None:
    """Return a check in which the undeclared reliable messages can be lost, or None if no such check is needed."""
    edits = traits_of(check.spec.protocol_source).edits()
    if edits and check.command.tests_vacuity and (kinds := _unlisted(check.spec)):
        lossy_spec = replace(check.spec, protocol_source=edits.losing(kinds))
        return RecoveryCheck(lossy_spec, check.options, check.clock, Command())
    return None


def _unlisted(spec: Spec) -> list[str]:
    """Return the kinds of message that always arrive, although the spec does not list them as reliable."""
    edits = traits_of(spec.protocol_source).edits()
    assert edits is not None
    return [name for name in edits.world().lossless() if name not in spec.document.data.get(RELIABLE, [])]


def lossy_check(check: Conclusion) -> RecoveryCheck:
    """Return the check that `make_lossy_check` has made."""
    assert check.recovery is not None
    assert check.recovery.with_losses is not None
    return check.recovery.with_losses


def at_first_bounds(check: Conclusion, plan: Plan) -> None:
    """Run the plan's searches and proofs with lossy messages at the spec's bounds, and record any problem."""
    kind_names = listed(_unlisted(check.spec))
    try:
        _note_stall(check, lossy_check(check).settled(plan))
    except Unproved as failure:
        message = f"Recovery is neither proved nor refuted if {kind_names} can be lost: {failure}."
        check.notes.append(Caveat(CaveatKind.LOSSES_OPEN, message, RELIABLE))
    except FAILURES as error:
        message = f"No search was made for a stall after a lost {kind_names} ({error}). Make them lossy."
        check.notes.append(Caveat(CaveatKind.UNDECLARED, message, RELIABLE))


def in_longer_logs(check: Conclusion, plan: Plan) -> None:
    """Run the plan with lossy messages and longer logs, and record a stuck state if it finds one."""
    _note_stall(check, stall_above_the_edit(lossy_check(check).spec, check.options, check.clock, plan))


def _note_stall(check: Conclusion, verdict: InvariantOutcome | None) -> None:
    """Record a stuck state as a violation if it needs no lost message, and otherwise as an undeclared assumption."""
    if verdict is None or verdict.trace is None:
        return
    if violation := _without_losses(check, verdict.trace):
        check.on_recovery = violation
    else:
        check.notes.append(_undeclared(check.spec, verdict.trace))


def _without_losses(check: Conclusion, trace: Trace) -> InvariantOutcome | None:
    """Return the violation, if the trace still ends in a stuck state when every message arrives."""
    reliable_check = RecoveryCheck(check.spec._resized(dict(trace.bounds)), check.options, check.clock)
    steps = [step for step in compact.run_of(trace) if not step.startswith(_LOSES)]
    run = {"start": trace.protocol.initial.index(trace.states[0]), "steps": steps}
    base_check = reliable_check.own
    with suppress(TraceError), check.clock.phase("replaying"):
        reliable_check.add(
            base_check.reached(compact.replayed(run, base_check.protocol, recovery_of(base_check.protocol)), QUICK)
        )
        return reliable_check.result()
    return None


def _undeclared(spec: Spec, trace: Trace) -> Caveat:
    """Make the caveat that names the kinds of message that the trace loses, and says how to fix or declare that."""
    kinds = _unlisted(spec)
    loss_actions = [step.action for step in trace.steps if step.action.startswith(_LOSES)]
    lost_kinds = [name for name in kinds if any(action.endswith(f".{name}") for action in loss_actions)] or kinds
    how_to_declare = declaring(RELIABLE, [*spec.document.data.get(RELIABLE, []), *lost_kinds], own_line(spec, RELIABLE))
    problem = f"If {listed(lost_kinds)} can be lost, the partition is stuck after: {'; '.join(compact.run_of(trace))}."
    advice = f"Send it again, and write .lossy() after Messages(…). Or {how_to_declare}."
    return Caveat(CaveatKind.UNDECLARED, f"{problem} {trace.ending} {advice}", RELIABLE)
