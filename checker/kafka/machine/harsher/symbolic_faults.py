"""Lists the faults with which a proof for all sizes covers a design without its original's shortcuts."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from functools import partial
from typing import Any, Final

from tidegauge.checker.kafka.machine.comparison.actors import list_roles
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair
from tidegauge.checker.kafka.machine.comparison.party_roles import PartyRoles
from tidegauge.checker.kafka.machine.harsher.added_faults import DesignParts, derive_fault, list_added_faults
from tidegauge.checker.kafka.machine.harsher.symbolic_cuts import list_cuts
from tidegauge.checker.kafka.machine.harsher.undoing import REFUSED
from tidegauge.checker.kafka.machine.originals.description import CONTROLLER, ActionKind, Treatment
from tidegauge.model.language import require, reset
from tidegauge.model.language.marks import ActionFunction, Function
from tidegauge.model.language.staging.draft import symbolic_draft
from tidegauge.model.language.symbolic import terms as t
from tidegauge.model.language.symbolic.scalars import wrap

#: The variables of the controller that a leader does not know, and so takes to be empty.
_UNKNOWN_SETS: Final = ("fenced", "shutting_down")


def list_symbolic_faults(
    pair: MachinePair, design: DesignParts, undone: Collection[str], unedited_actions: Collection[str]
) -> Iterator[ActionFunction]:
    """Yield the faults for the shortcuts that are `undone`. An unedited action asks only the original's partner."""
    parties = PartyRoles(pair)
    for shortcut in pair.base.shortcuts:
        if shortcut.treatment in undone:
            yield from list_added_faults(design, shortcut)
    for name, action in design.actions.items():
        if Treatment.LOSE_MESSAGES in undone:
            yield from list_cuts(parties, action, name in unedited_actions)
        if Treatment.SEND_OUTDATED in undone:
            is_retry = name in pair.base.list_actions(ActionKind.RETRY)
            for number, sender in enumerate(_list_senders(pair, name), start=1):
                ending = f"{REFUSED}{number if number > 1 else ''}"
                yield derive_fault(action, ending, partial(_send_outdated, sender, is_retry))


def _list_senders(pair: MachinePair, name: str) -> list[str]:
    """Return the parameters with the brokers that take the action, unless the controller takes part too."""
    roles = list_roles(pair.copy, pair.action_roles, name)
    return [] if CONTROLLER in roles else roles


def _send_outdated(parameter: str, is_retry: bool, run_action: Function, state: Any, *_arguments: Any) -> None:
    """Let a leader send an ISR request wherever it would if its view of the partition were true. That never stands."""
    draft = symbolic_draft()
    sender = wrap(draft.arguments[parameter])
    stands = state.replicas[sender].proposal.stands
    restore = draft._saved()
    run_action()
    draft.checks.clear()  # they are about the action's own guard
    new_value = state.replicas[sender].proposal.stands._term
    require(is_retry or new_value not in (stands._term, t.FALSE))
    state.replicas[sender].proposal.stands = stands
    is_enabled = t.both(*draft.guard)
    restore_effect = draft._saved()

    restore()
    _assume_own_view(state, state.replicas[sender])
    run_action()
    guard_in_view = draft.guard
    restore_effect()
    draft.guard = [*guard_in_view, t.negate(is_enabled)]


def _assume_own_view(state: Any, broker: Any) -> None:
    """The broker has its own copy of the leader, the epoch and the ISR. It knows of no fencing or unread record."""
    for field in state.quorum._domain.fields:
        if field in ("leader", "leader_epoch", "isr"):
            setattr(state.quorum, field, getattr(broker, field))
        elif field in _UNKNOWN_SETS:
            reset(state.quorum, field)
    if "unread" in state._domain.fields:
        reset(state, "unread")
    broker.proposal.stands |= ~broker.proposal.isr.is_empty
