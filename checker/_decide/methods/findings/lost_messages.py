"""`Recoverability` of a machine whose messages always arrive, although its spec does not list them as reliable.

It is decided as if those kinds were lossy. A stall that needs a loss is an undeclared assumption, and no violation.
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

#: The actions that `Edits.losing` adds begin with this.
_LOSES: Final = "lose "


def with_losses(check: RecoveryCheck) -> RecoveryCheck | None:
    """Make the check in which the unlisted kinds are lossy. None if there are none."""
    edits = traits_of(check.spec.protocol_source).edits()
    if edits and check.command.tests_vacuity and (kinds := _unlisted(check.spec)):
        lossy = replace(check.spec, protocol_source=edits.losing(kinds))
        return RecoveryCheck(lossy, check.options, check.clock, Command())
    return None


def _unlisted(spec: Spec) -> list[str]:
    """Return the kinds of message that always arrive, although the spec does not list them as reliable."""
    edits = traits_of(spec.protocol_source).edits()
    assert edits is not None
    return [name for name in edits.world().lossless() if name not in spec.document.data.get(RELIABLE, [])]


def lossy_check(check: Conclusion) -> RecoveryCheck:
    """Return the check that `with_losses` has made."""
    assert check.recovery is not None
    assert check.recovery.with_losses is not None
    return check.recovery.with_losses


def at_first_bounds(check: Conclusion, plan: Plan) -> None:
    """Run the plan with lossy messages, and note what it finds. The design recovers if every message arrives."""
    names = listed(_unlisted(check.spec))
    try:
        _note_stall(check, lossy_check(check).settled(plan))
    except Unproved as failure:
        what = f"Recovery is neither proved nor refuted if {names} can be lost: {failure}."
        check.notes.append(Caveat(CaveatKind.LOSSES_OPEN, what, RELIABLE))
    except FAILURES as error:
        what = f"No search was made for a stall after a lost {names} ({error}). Make them lossy."
        check.notes.append(Caveat(CaveatKind.UNDECLARED, what, RELIABLE))


def in_longer_logs(check: Conclusion, plan: Plan) -> None:
    """Run the plan with lossy messages and longer logs, and note a stall."""
    _note_stall(check, stall_above_the_edit(lossy_check(check).spec, check.options, check.clock, plan))


def _note_stall(check: Conclusion, found: InvariantOutcome | None) -> None:
    """Note a stall: as a violation if it needs no lost message, and otherwise as an undeclared assumption."""
    if found is None or found.trace is None:
        return
    if violation := _without_losses(check, found.trace):
        check.on_recovery = violation
    else:
        check.notes.append(_undeclared(check.spec, found.trace))


def _without_losses(check: Conclusion, trace: Trace) -> InvariantOutcome | None:
    """Give the violation, if the trace still ends in a stuck state when every message arrives."""
    reliable = RecoveryCheck(check.spec._resized(dict(trace.bounds)), check.options, check.clock)
    steps = [step for step in compact.run_of(trace) if not step.startswith(_LOSES)]
    run = {"start": trace.protocol.initial.index(trace.states[0]), "steps": steps}
    own = reliable.own
    with suppress(TraceError), check.clock.phase("replaying"):
        reliable.add(own.reached(compact.replayed(run, own.protocol, recovery_of(own.protocol)), QUICK))
        return reliable.result()
    return None


def _undeclared(spec: Spec, trace: Trace) -> Caveat:
    """Make the caveat that names the kinds of message that the trace loses, and says how to fix or declare that."""
    kinds = _unlisted(spec)
    losses = [step.action for step in trace.steps if step.action.startswith(_LOSES)]
    lost = [name for name in kinds if any(each.endswith(f".{name}") for each in losses)] or kinds
    how_to_declare = declaring(RELIABLE, [*spec.document.data.get(RELIABLE, []), *lost], own_line(spec, RELIABLE))
    what = f"If {listed(lost)} can be lost, the partition is stuck after: {'; '.join(compact.run_of(trace))}."
    advice = f"Send it again, and write .lossy() after Messages(…). Or {how_to_declare}."
    return Caveat(CaveatKind.UNDECLARED, f"{what} {trace.ending} {advice}", RELIABLE)
