"""Finds designs that recover from faults only because the model never loses their messages.

A user who adds a kind of message to a machine should either make it lossy, or list it under `reliable` in the spec. If
the user does neither, `Recoverability` is also checked as if that kind could be lost. For example, a follower that
sends a request once and then waits for the answer is stuck if the request is lost.

These checks run once the design is known to recover without losses. A stuck state that needs a lost message is
reported as an undeclared assumption, and not as a violation.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from typing import Final

from tidegauge.checker.base.text import listed
from tidegauge.checker.checks.command import Command
from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.recovery_check import RECOVERY_ERRORS, RecoveryCheck
from tidegauge.checker.checks.rows import Plan, Row
from tidegauge.checker.core.prove.answers import RecoveryNotProved
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, Requirement
from tidegauge.checker.core.result.meaning import declaration_advice, is_for_all_sizes, line_in_own_file
from tidegauge.checker.core.result.outcome import InvariantOutcome
from tidegauge.checker.core.trace import Trace, compact
from tidegauge.checker.kafka.copies import find_edits, get_edits
from tidegauge.checker.methods.plans.conditions import unless
from tidegauge.checker.methods.plans.recovery_plans import RECOVERY, STUCK_STATE_SEARCH
from tidegauge.checker.options import QUICK
from tidegauge.checker.review.conditions import has_open_bounds, recovery_holds
from tidegauge.checker.review.thresholds.longer_logs import find_stuck_at_larger_bounds
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.keys import RELIABLE
from tidegauge.model.errors import ModelFault, TraceError
from tidegauge.model.language.recovery import recovery_of

#: The lossy protocol has extra actions that drop a message, and their names begin with this.
_LOSS_ACTION_PREFIX: Final = "lose "
_NETWORK: Final = (Requirement.NETWORK,)


def make_lossy_check(check: RecoveryCheck) -> RecoveryCheck | None:
    """Return a check in which the undeclared reliable messages can be lost, or None if no such check is needed."""
    edits = find_edits(check.spec)
    if edits and check.command.tests_vacuity and (kinds := list_undeclared_kinds(check.spec)):
        lossy_spec = replace(check.spec, protocol_source=edits.with_lossy_messages(kinds))
        return RecoveryCheck(lossy_spec, check.options, check.clock, Command())
    return None


def list_undeclared_kinds(spec: Spec) -> list[str]:
    """Return the kinds of message that always arrive, although the spec does not list them as reliable."""
    edits = get_edits(spec)
    return [name for name in edits.fault_model().lossless_kinds() if name not in spec.document.data.get(RELIABLE, [])]


def lossy_check_of(conclusion: Conclusion) -> RecoveryCheck:
    """Return the check that `make_lossy_check` has made."""
    assert conclusion.recovery is not None
    assert conclusion.recovery.lossy_check is not None
    return conclusion.recovery.lossy_check


def check_at_base_bounds(conclusion: Conclusion, plan: Plan) -> Iterator[Finding]:
    """Run the plan's searches and proofs with lossy messages at the spec's bounds, and report any problem."""
    kind_names = listed(list_undeclared_kinds(conclusion.spec))
    try:
        yield from _report_stuck_state(conclusion, lossy_check_of(conclusion).decide_once(plan))
    except RecoveryNotProved as failure:
        message = f"Recovery is neither proved nor refuted if {kind_names} can be lost: {failure}."
        message += f" If they always arrive, list them under {RELIABLE}."
        yield Finding(FindingKind.LOSSES_OPEN, message, RELIABLE, requirements=_NETWORK)
    except RECOVERY_ERRORS as error:
        yield _describe_unfinished_search(conclusion.spec, error)


def search_longer_logs(conclusion: Conclusion, plan: Plan) -> Iterator[Finding]:
    """Run the plan with lossy messages and longer logs, and report a stuck state if it finds one."""
    lossy_spec = lossy_check_of(conclusion).spec
    try:
        verdict = find_stuck_at_larger_bounds(lossy_spec, conclusion.options, conclusion.clock, plan)
    except ModelFault as error:
        yield _describe_unfinished_search(conclusion.spec, error)
    else:
        yield from _report_stuck_state(conclusion, verdict)


def _describe_unfinished_search(spec: Spec, error: Exception) -> Finding:
    """The error is not raised, since its run may need a loss that the user's own protocol lacks."""
    kind_names = listed(list_undeclared_kinds(spec))
    message = f"No search was made for a stall after a lost {kind_names} ({error}). Make them lossy."
    return Finding(FindingKind.UNDECLARED, message, RELIABLE, requirements=_NETWORK)


def _report_stuck_state(conclusion: Conclusion, verdict: InvariantOutcome | None) -> Iterator[Finding]:
    """Report a stuck state as a violation if it needs no lost message, and otherwise as an undeclared assumption."""
    if verdict is None or verdict.trace is None:
        return
    if violation := _replay_without_losses(conclusion, verdict.trace):
        conclusion.record_recovery(violation)
    else:
        yield _describe_assumption(conclusion.spec, verdict.trace)


def _replay_without_losses(conclusion: Conclusion, trace: Trace) -> InvariantOutcome | None:
    """Return the violation, if the trace still ends in a stuck state when every message arrives."""
    reliable_check = RecoveryCheck(conclusion.spec._resized(dict(trace.bounds)), conclusion.options, conclusion.clock)
    steps = [step for step in compact.run_of(trace) if not step.startswith(_LOSS_ACTION_PREFIX)]
    run = {"start": trace.protocol.initial.index(trace.states[0]), "steps": steps}
    base_check = reliable_check.base_check
    # The replay raises `TraceError` if a step is now disabled, or if the last state can recover.
    with suppress(TraceError), conclusion.clock.phase("replaying"):
        reliable_check.add_evidence(
            base_check.confirm_trace(
                compact.replayed(run, base_check.protocol, recovery_of(base_check.protocol)), QUICK
            )
        )
        return reliable_check.verdict_or_raise()
    return None


def _describe_assumption(spec: Spec, trace: Trace) -> Finding:
    """Make the caveat that names the kinds of message that the trace loses, and says how to fix or declare that."""
    kinds = list_undeclared_kinds(spec)
    loss_actions = [step.action for step in trace.steps if step.action.startswith(_LOSS_ACTION_PREFIX)]
    # A loss action's name ends with the kind of its message. If no kind matches, name them all.
    lost_kinds = [name for name in kinds if any(action.endswith(f".{name}") for action in loss_actions)] or kinds
    how_to_declare = declaration_advice(
        RELIABLE, [*spec.document.data.get(RELIABLE, []), *lost_kinds], line_in_own_file(spec, RELIABLE)
    )
    problem = f"If {listed(lost_kinds)} can be lost, the partition is stuck after: {'; '.join(compact.run_of(trace))}."
    advice = f"Send it again, and write .lossy() after Messages(…) or Net(). Or {how_to_declare}."
    return Finding(FindingKind.UNDECLARED, f"{problem} {trace.ending} {advice}", RELIABLE, requirements=_NETWORK)


def assumes_reliable_messages(conclusion: Conclusion) -> bool:
    """The model never loses some kind of message, although the spec does not list that kind under `reliable`.

    Only in that case has the driver prepared a `lossy_check`, in which those messages can be lost.
    """
    return conclusion.recovery is not None and conclusion.recovery.lossy_check is not None


def is_settled_with_lost_messages(conclusion: Conclusion) -> bool:
    check = lossy_check_of(conclusion)
    return check.is_refuted or bool(check.proof and is_for_all_sizes(check.proof._bounds))


AFTER_LOSSES: Final = Row(
    "after losses", check_at_base_bounds, when=[recovery_holds, assumes_reliable_messages], plan=RECOVERY
)
LONGER_LOGS_WITH_LOSSES: Final = Row(
    "longer logs with losses",
    search_longer_logs,
    when=[recovery_holds, assumes_reliable_messages, has_open_bounds, unless(is_settled_with_lost_messages)],
    plan=STUCK_STATE_SEARCH,
)
