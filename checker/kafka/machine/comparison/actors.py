"""Works out who takes each step of a Kafka state machine, and who owns each variable.

`locality.py` needs both to check that a step uses only what its participants can know, so verdicts rely on this file.
Throughout, `copy` is the user's edited machine, and `original` the shipped machine that it began as.

An action names its actor, as in `@action(by=Broker)`. Some shipped actions merge a request with its response, and so
have a partner too: a fetch's actor is the follower, and its partner the leader. Both are the step's participants. The
variable `quorum` is the controller's state. A design may declare further actors, and let time pass in a step of `Time`.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from tidegauge.checker.kafka.machine.comparison.declared_actors import DeclaredActor
from tidegauge.checker.kafka.machine.originals.description import (
    CONTROLLER,
    ActionRole,
)
from tidegauge.model.errors import ModelError
from tidegauge.model.language.calls.roles import StepRole
from tidegauge.model.language.domains import Scalar
from tidegauge.model.language.messages.messages import RECEIVER
from tidegauge.model.language.protocol import Action, Protocol, Step
from tidegauge.model.language.values.typed import Time

_BROKER: Final = "Broker"
#: What takes a step of `by=Time`. It is no party, and owns nothing.
TIME: Final = "Time"


def is_time(action: Action) -> bool:
    return action._by is Time.__record__


def _actor_type(protocol: Protocol, action: Action) -> str | None:
    """Return `Broker` or `Controller`, if the action's `by=` is the record of one of them."""
    # `replicas` maps each broker to a record, so the map's `value` is the type `Broker`. `_by` is what `by=` named.
    records = {
        _BROKER: getattr(protocol.variables["replicas"], "value", None),
        CONTROLLER: protocol.variables["quorum"],
    }
    return next((name for name, record in records.items() if record is action._by), None)


def get_broker_names(protocol: Protocol) -> Scalar:
    names: Scalar = protocol.variables["replicas"].key  # type: ignore[union-attr]  # every copy keeps this map
    return names


def find_acting_parameter(action: Action, names: Scalar) -> str | None:
    """Return the name of the parameter that says which of these brokers or actors acts, or None if there is none.

    That is the first one, as `leader` is in `write(leader)`. If the first is a message `m`, staging has split it into
    one parameter for each key field, such as `m_sender` and `m_receiver`. Then the receiver acts.
    """
    first_parameter = next((parameter.name for parameter in action.parameters), "")
    name = first_parameter
    # `_messages` has the kind of each parameter that was written as a message.
    for message, kind in action._messages.items():
        if first_parameter in (f"{message}_{key}" for key in kind.keys):
            name = f"{message}_{RECEIVER}"
    for parameter in action.parameters:
        if parameter.name == name and parameter.domain == names:
            return name
    return None


def find_declared_actor(action: Action, actors: Mapping[str, DeclaredActor]) -> DeclaredActor | None:
    return next((actor for actor in actors.values() if actor.record is action._by), None)


def name_declared_party(copy: Protocol, actor: DeclaredActor, step: Step) -> str:
    """Return which of the declared actors of this class takes the step."""
    parameter = actor.key and find_acting_parameter(copy.action_named[step.action], actor.key)
    return actor.name_party(copy.arguments(step)[parameter] if parameter else "")


def require_actors(copy: Protocol, original: Protocol, actors: Mapping[str, DeclaredActor]) -> None:
    """Raise `ModelError` unless each action is a fault or names its actor. Kafka's actions must keep theirs."""
    for action in copy.actions:
        if not action._is_new:  # the language has added it, as it does to lose a message
            continue
        actor = _actor_type(copy, action)
        if original_action := original.action_named.get(action.name):
            original_actor = _actor_type(original, original_action)
            is_same_actor = actor == original_actor and (actor or not action._by)
            if not is_same_actor or action._is_fault != original_action._is_fault:
                marker = f"by={original_actor}" if original_actor else "fault=True"
                raise ModelError(
                    f"{action.name} differs from the original in by= or fault=",
                    where=action.place,
                    instead=f"Write @action({marker}), or give the action another name",
                )
        declared_actor = find_declared_actor(action, actors)
        is_named = actor or declared_actor or is_time(action)
        if not is_named and (action._by or not action._is_fault):  # only a fault may leave out `by=`
            raise ModelError(
                f"{action.name} names no actor",
                where=action.place,
                instead="Write @action(by=Broker), @action(by=Controller) or @action(fault=True). "
                "For a client or a store, by= names a subclass of Actor that is a field of State",
            )
        if actor == _BROKER:
            _require_acting_parameter(action, get_broker_names(copy), "broker", "a Replica")
        elif declared_actor and declared_actor.key:
            _require_acting_parameter(action, declared_actor.key, declared_actor.record._class_name, "its key")


def _require_acting_parameter(action: Action, names: Scalar, noun: str, type_text: str) -> None:
    if not find_acting_parameter(action, names):
        raise ModelError(
            f"{action.name} does not say which {noun} acts",
            where=action.place,
            instead=f"Make the first parameter after state {type_text}, or a message with the key field {RECEIVER}",
        )


def find_participants(copy: Protocol, shipped_roles: Mapping[str, ActionRole], step: Step) -> dict[str, str]:
    """Return the step's actor and then any partner, each with what a report calls it. A fault may have none.

    For `fetch_record(follower=B, leader=A)`, that is `{"B": "follower", "A": "leader"}`.
    """
    arguments = copy.arguments(step)
    roles = list_roles(copy, shipped_roles, step.action)
    is_handler = copy.action_named[step.action]._role is StepRole.HANDLE
    nouns = {role: "the broker that it calls" if is_handler else role for role in roles} | {
        CONTROLLER: "the controller"
    }
    return {arguments.get(role, role): nouns[role] for role in roles}


def list_roles(copy: Protocol, shipped_roles: Mapping[str, ActionRole], action_name: str) -> list[str]:
    """Return the role of an action's actor and then that of any partner, or [] for a declared actor or for time."""
    action = copy.action_named[action_name]
    actor = _actor_type(copy, action)
    if action._by and not actor:
        return []
    # A role is the controller, or the name of a parameter. It is None for a fault that has no broker.
    roles = [CONTROLLER if actor == CONTROLLER else find_acting_parameter(action, get_broker_names(copy))]
    if shipped_role := shipped_roles.get(action_name):
        roles = [shipped_role.actor or roles[0], shipped_role.partner]
    return [role for role in roles if role]
