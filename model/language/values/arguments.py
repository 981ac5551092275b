"""Decodes the arguments of a step (one call of a model's action), which are stored as integers.

Each parameter has a domain, which is a finite type whose values are numbered by codes. Take the step `elect(leader=B,
voters={A, B})`, which is stored as one code for the replica and one for the set. It is decoded for three readers:

1. The action itself needs `voters` as a set of the modelling language, which `_decode_subset` makes.
2. Reports need plain values, and get `{"leader": "B", "voters": ["A", "B"]}` from `arguments_of`.
3. Diagrams need to know who acts, and get B from `name_declared_actor` if the action has `by=Broker`. A participant, or
   node, is a member of a scalarset (a type of interchangeable names, such as replicas), or a number that sends or gets
   messages.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import Map, Option, Range, Scalar, Scalarset, Set
from tidegauge.model.language.messages.messages import RECEIVER, SENDER, networks
from tidegauge.model.language.protocol import Action, Protocol, Step
from tidegauge.model.language.scalars import as_truth, lift, member
from tidegauge.model.language.values.composites import Value
from tidegauge.model.language.values.sets import SetValue
from tidegauge.model.language.values.sources import Computed
from tidegauge.model.language.values.subsets import Subsets


class _FixedSet(SetValue):
    """A set whose members are known while staging, so that `for`, `in`, `len` and `if` work on it."""

    __slots__ = ()

    def __iter__(self) -> Iterator[Value]:
        # The inherited `_flags()` pairs the code of each possible member with the condition that it is there.
        return (member(self._domain.element, code) for code, flag in self._flags() if flag is ex.TRUE)

    def __contains__(self, item: object) -> bool:
        is_member = self.has(item)
        # If the item depends on the state, the base class raises an error that recommends `has`.
        return bool(is_member) if is_member.expr.is_constant else super().__contains__(item)

    def __bool__(self) -> bool:
        return len(self) > 0

    def __len__(self) -> int:
        return sum(flag is ex.TRUE for _, flag in self._flags())


def _decode_subset(domain: Subsets, code: int) -> SetValue:
    members = domain.members_of(code)
    flags = tuple(ex.truth(member_code in members) for member_code in domain.element.codes())
    # The set reads these flags from position 0 on, and is no part of the state.
    return _FixedSet(Set(domain.element), Computed(flags), 0)


# `Subsets` is the domain of such an argument. It cannot import `SetValue`, so it makes its values through this hook.
Subsets._member = _decode_subset


def is_argument(value: object, domain: Scalar, code: int) -> ex.Expr:
    """Return the condition that a symbolic value equals the argument with this code."""
    if isinstance(domain, Subsets):
        return as_truth(_decode_subset(domain, code) == value).expr
    return ex.equal(lift(value, domain), ex.constant(code, domain.sort))


def plain_value(domain: Scalar, code: int) -> Any:
    """Decode a scalar into None, a bool, a number, a name or, for a subset, a list."""
    if isinstance(domain, Option) and code == domain.none:
        return None
    if isinstance(domain, Subsets):
        return [plain_value(domain.element, member_code) for member_code in domain.members_of(code)]
    inner = domain.without_none
    # A range with a label, such as "m{}", gives the name that traces show.
    return inner.show(code) if isinstance(inner, Range) and inner.label != "{}" else inner.to_json(code)


def arguments_of(protocol: Protocol, step: Step) -> dict[str, Any]:
    parameters = protocol.action_named[step.action].parameters
    return {
        parameter.name: plain_value(parameter.domain, code)
        for parameter, code in zip(parameters, step.arguments, strict=True)
    }


def without_keys(action: Action, given: dict[str, Any]) -> dict[str, Any]:
    """Leave out the arguments that only identify a message.

    A step stores a message parameter `m` as one argument for each of the message's key fields, such as `m_sender`.
    """
    message_parameters = action._messages
    key_arguments = {f"{name}_{field}" for name, kind in message_parameters.items() for field in kind.keys}
    return {name: value for name, value in given.items() if name not in key_arguments}


def name_declared_actor(protocol: Protocol, step: Step) -> str:
    """Name the actor that `by=` declares, or else return "". The first argument says which of several it is."""
    action = protocol.action_named[step.action]
    if action._by is None:
        return ""
    variables = protocol.variables.values()
    owners = [domain.key for domain in variables if isinstance(domain, Map) and domain.value is action._by]
    if not owners:
        return action._by._class_name or ""
    for parameter in action.parameters[:1]:
        if parameter.domain in owners and without_keys(action, {parameter.name: parameter}):
            return node_names(protocol, parameter.domain)[step.arguments[0]]
    return ""


def name_first_node(protocol: Protocol, step: Step) -> str:
    """Name the first participant among a step's arguments, or else return ""."""
    for parameter, code in zip(protocol.action_named[step.action].parameters, step.arguments, strict=True):
        nodes = node_domain(protocol, parameter.domain)
        if nodes is not None:
            return node_names(protocol, nodes).get(code, "")
    return ""


def numbered_nodes(protocol: Protocol) -> list[Scalar]:
    """List the domains of senders and receivers that are not scalarsets, such as a range of node ids."""
    kinds = (kind for network in networks(protocol.variables).values() for kind in network._kinds.values())
    endpoint_domains = (kind.record.fields.get(role) for kind in kinds for role in (SENDER, RECEIVER))
    domains = (domain.without_none for domain in endpoint_domains if isinstance(domain, Scalar))
    return [domain for domain in domains if not isinstance(domain, Scalarset)]


def node_domain(protocol: Protocol, domain: Scalar) -> Scalar | None:
    """Return the domain of the participants that values of `domain` name, or None if they name no participants.

    Suppose that `Node = Range(0, 2)` is the type of senders, and that `Round = Range(0, 2)` too. The two are equal, so
    only their identity tells that `n: Node` names a participant and `r: Round` does not. But a model may also write
    `Range(0, 2)` afresh each time. So if no parameter is annotated with `Node` itself, every equal range is accepted.
    """
    base_domain = domain.without_none
    node_domains = numbered_nodes(protocol)
    if base_domain not in node_domains:
        return base_domain if isinstance(base_domain, Scalarset) else None
    node_domain_ids = {id(candidate) for candidate in node_domains if candidate == base_domain}
    if id(base_domain) in node_domain_ids:
        return base_domain
    # Actions that take messages are skipped, since their key fields always have the messages' own domains.
    parameter_domain_ids = (
        id(parameter.domain) for action in protocol.actions if not action._messages for parameter in action.parameters
    )
    is_range_written_afresh = node_domain_ids.isdisjoint(parameter_domain_ids)
    return base_domain if is_range_written_afresh else None


def node_names(protocol: Protocol, domain: Scalar) -> dict[int, str]:
    names = individuals(protocol, domain) if isinstance(domain, Scalarset) else map(domain.show, domain.codes())
    return dict(zip(domain.codes(), protocol._presentation.participant_names.get(domain, names), strict=True))


def individuals(protocol: Protocol, scalarset: Scalarset) -> tuple[str, ...]:
    """Return the display names of a scalarset's members: `A`, or `Client A` if there are several scalarsets."""
    is_only_scalarset = len(protocol.scalarsets) == 1
    return tuple(member if is_only_scalarset else f"{scalarset.name} {member}" for member in scalarset.members)
