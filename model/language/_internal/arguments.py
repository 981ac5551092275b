"""Decodes the arguments of a step (one call of a model's action), which are stored as integers.

Each parameter has a domain, which is a finite type whose values are numbered by codes. The step `replicate` with the
codes (1, 0) is, for a reader, `{"follower": "B", "leader": "A"}`. `arguments_of` gives that form to reports.

Diagrams also need to know who takes part, here B and A, which `list_named_participants` says. A participant, or node,
is a member of a scalarset (a type of interchangeable individuals, such as replicas), or any value that sends or
receives messages.

The model's own code needs decoding when an argument is a whole set, such as a quorum. That code runs on formulas in
place of values (staging), where a set is one condition for each possible member. `_decode_subset` makes such a set from
a code.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.composites import Value
from tidegauge.model.language._internal.messages import RECEIVER, SENDER, networks
from tidegauge.model.language._internal.sets import SetValue
from tidegauge.model.language._internal.sources import Computed
from tidegauge.model.language._internal.subsets import Subsets
from tidegauge.model.language.domains import Option, Range, Scalar, Scalarset, Set
from tidegauge.model.language.protocol import Action, Protocol, Step
from tidegauge.model.language.scalars import as_truth, lift, member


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


# `Subsets` cannot import symbolic values, so it makes its members through this hook.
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
    """Leave out the arguments that only identify a message, such as `m_sender` for a message parameter `m`."""
    keys = {f"{name}_{key}" for name, kind in action._messages.items() for key in kind.keys}
    return {name: value for name, value in given.items() if name not in keys}


def list_named_participants(protocol: Protocol, step: Step) -> list[str]:
    """List the participants that a step's arguments name, apart from those in its messages."""
    action = protocol.action_named[step.action]
    participants = []
    arguments = {
        parameter.name: (parameter, code) for parameter, code in zip(action.parameters, step.arguments, strict=True)
    }
    for parameter, code in without_keys(action, arguments).values():
        domain = parameter.domain
        codes = [code]
        if isinstance(domain, Subsets):
            codes = domain.members_of(code)
            domain = domain.element
        # Skip arguments that name nobody, such as an offset.
        if (nodes := node_domain(protocol, domain)) is not None:
            participants += [name for node_code, name in node_names(protocol, nodes).items() if node_code in codes]
    return list(dict.fromkeys(participants))


def numbered_nodes(protocol: Protocol) -> list[Scalar]:
    """List the domains of senders and receivers that are not scalarsets, such as a range of node ids."""
    kinds = (kind for network in networks(protocol.variables).values() for kind in network._kinds.values())
    endpoint_domains = (kind.record.fields.get(role) for kind in kinds for role in (SENDER, RECEIVER))
    domains = (domain.without_none for domain in endpoint_domains if isinstance(domain, Scalar))
    return [domain for domain in domains if not isinstance(domain, Scalarset)]


def node_domain(protocol: Protocol, domain: Scalar) -> Scalar | None:
    """Return the domain of the participants that values of `domain` name, or None if they name no participants.

    Ballots may have the same range as nodes. So a range that is merely equal to that of the senders or receivers counts
    only if no parameter is annotated with the very object that the messages use.
    """
    base_domain = domain.without_none
    node_domains = numbered_nodes(protocol)
    if base_domain not in node_domains:
        return base_domain if isinstance(base_domain, Scalarset) else None
    node_domain_ids = {id(candidate) for candidate in node_domains if candidate == base_domain}
    # Actions that take messages are skipped, since their key fields always have the messages' own domains.
    parameter_domain_ids = (
        id(parameter.domain) for action in protocol.actions if not action._messages for parameter in action.parameters
    )
    # Accept the very object that the messages use. Accept an equal range only if no parameter uses that object.
    return (
        base_domain if id(base_domain) in node_domain_ids or node_domain_ids.isdisjoint(parameter_domain_ids) else None
    )


def node_names(protocol: Protocol, domain: Scalar) -> dict[int, str]:
    names = individuals(protocol, domain) if isinstance(domain, Scalarset) else map(domain.show, domain.codes())
    return dict(zip(domain.codes(), names, strict=True))


def individuals(protocol: Protocol, scalarset: Scalarset) -> tuple[str, ...]:
    """Return the display names of a scalarset's members: `A`, or `Client A` if there are several scalarsets."""
    is_only_scalarset = len(protocol.scalarsets) == 1
    return tuple(member if is_only_scalarset else f"{scalarset.name} {member}" for member in scalarset.members)
