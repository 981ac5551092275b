"""Who takes a step of a typed machine, and whose its variables are. This is trusted code."""

from __future__ import annotations

import re
from typing import Final

from tidegauge.model.errors import ModelError
from tidegauge.model.language._internal.messages import RECEIVER
from tidegauge.model.language.domains import Scalarset
from tidegauge.model.language.protocol import Action, Cell, Protocol, Step

CONTROLLER: Final = "Controller"
_BROKER: Final = "Broker"
#: For actions of the originals that merge a request with its response: the parameter that is the other party.
_PARTNERS: Final = {"fetch_.*|ask_and_truncate": "leader", "unfence.*": "replica", "register.*": CONTROLLER}


def _kind(protocol: Protocol, action: Action) -> str | None:
    own = {_BROKER: getattr(protocol.variables["replicas"], "value", None), CONTROLLER: protocol.variables["quorum"]}
    return next((name for name, record in own.items() if record is action._by), None)


def _first_broker(action: Action) -> str | None:
    """The first parameter if it is a broker, or the receiver if it is a message."""
    first = next((each.name for each in action.parameters), "")
    first = {f"{at}_{key}": f"{at}_{RECEIVER}" for at, kind in action._messages.items() for key in kind.keys}.get(
        first, first
    )
    brokers = (
        each for each in action.parameters if isinstance(each.domain, Scalarset) and each.domain.name == "Replica"
    )
    return first if any(each.name == first for each in brokers) else None


def want_actors(copy: Protocol, original: Protocol) -> None:
    """Raise `ModelError` unless each action is a fault or names its actor, which for Kafka's is the original's."""
    for action in (each for each in copy.actions if each._is_new):
        kind, usual = _kind(copy, action), original.action_named.get(action.name)
        if usual and (kind, action._is_fault) != (by := _kind(original, usual), usual._is_fault):
            instead = f"Write @action({f'by={by}' if by else 'fault=True'}), or give the action another name"
            raise ModelError(
                f"{action.name} differs from the original in by= or fault=", where=action.place, instead=instead
            )
        if not kind and (action._by or not action._is_fault):
            instead = "Write @action(by=Broker), @action(by=Controller) or @action(fault=True)"
            raise ModelError(f"{action.name} names no actor", where=action.place, instead=instead)
        if kind == _BROKER and not _first_broker(action):
            instead = f"Make the first parameter after state a Replica, or a message with the key field {RECEIVER}"
            raise ModelError(f"{action.name} does not say which broker acts", where=action.place, instead=instead)


def parties(copy: Protocol, original: Protocol, step: Step) -> dict[str, str]:
    """The actor, and then any partner, each with what a report calls it. A fault may have none."""
    action = copy.action_named[step.action]
    roles = [CONTROLLER if _kind(copy, action) == CONTROLLER else _first_broker(action)]
    if action.name in original.action_named:
        roles += (role for names, role in _PARTNERS.items() if re.fullmatch(names, action.name))
        if action.name == "leader_replays_partition" and "unread" not in original.variables:
            roles.append(CONTROLLER)
        roles = ["leader"] if action.name == "late_fetch_arrives" else roles
    return {copy.arguments(step).get(e, e): "the controller" if e == CONTROLLER else e for e in roles if e}


def owner(cell: Cell) -> str | None:
    """Of a cell that is no message."""
    variable, *rest = cell.path.names
    return rest[0] if variable == "replicas" else CONTROLLER if variable in ("quorum", "next_epoch") else None
