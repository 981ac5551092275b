"""The arguments of a step: a set as staging sees it, and all of them as plain values."""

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
        return (member(self._domain.element, code) for code, flag in self._flags() if flag is ex.TRUE)

    def __contains__(self, item: object) -> bool:
        found = self.has(item)
        return bool(found) if found.expr.is_constant else super().__contains__(item)

    def __bool__(self) -> bool:
        return len(self) > 0

    def __len__(self) -> int:
        return sum(flag is ex.TRUE for _, flag in self._flags())


def _subset(domain: Subsets, code: int) -> SetValue:
    members = domain.members_of(code)
    flags = tuple(ex.truth(each in members) for each in domain.element.codes())
    return _FixedSet(Set(domain.element), Computed(flags), 0)


Subsets._member = _subset  # domains are defined before symbolic values, and make theirs through this


def is_argument(value: object, domain: Scalar, code: int) -> ex.Expr:
    """That a symbolic value equals one value of a parameter."""
    if isinstance(domain, Subsets):
        return as_truth(_subset(domain, code) == value).expr
    return ex.equal(lift(value, domain), ex.constant(code, domain.sort))


def plain_value(domain: Scalar, code: int) -> Any:
    if isinstance(domain, Option) and code == domain.none:
        return None
    if isinstance(domain, Subsets):
        return [plain_value(domain.element, each) for each in domain.members_of(code)]
    inner = domain.without_none
    return inner.show(code) if isinstance(inner, Range) and inner.label != "{}" else inner.to_json(code)


def arguments_of(protocol: Protocol, step: Step) -> dict[str, Any]:
    parameters = protocol.action_named[step.action].parameters
    return {p.name: plain_value(p.domain, code) for p, code in zip(parameters, step.arguments, strict=True)}


def without_keys(action: Action, given: dict[str, Any]) -> dict[str, Any]:
    keys = {f"{name}_{key}" for name, kind in action._messages.items() for key in kind.keys}
    return {name: each for name, each in given.items() if name not in keys}


def individuals_of(protocol: Protocol, step: Step) -> list[str]:
    """Those that a step's parameters name, apart from messages."""
    action = protocol.action_named[step.action]
    found = []
    pairs = {each.name: (each, code) for each, code in zip(action.parameters, step.arguments, strict=True)}
    for parameter, code in without_keys(action, pairs).values():
        domain = parameter.domain
        codes = [code]
        if isinstance(domain, Subsets):
            codes = domain.members_of(code)
            domain = domain.element
        if (named := node_domain(protocol, domain)) is not None:
            found += [name for each, name in node_names(protocol, named).items() if each in codes]
    return list(dict.fromkeys(found))


def numbered_nodes(protocol: Protocol) -> list[Scalar]:
    """The domains of senders and receivers that are no scalarsets."""
    kinds = (kind for each in networks(protocol.variables).values() for kind in each._kinds.values())
    ends = (kind.record.fields.get(role) for kind in kinds for role in (SENDER, RECEIVER))
    domains = (each.without_none for each in ends if isinstance(each, Scalar))
    return [each for each in domains if not isinstance(each, Scalarset)]


def node_domain(protocol: Protocol, domain: Scalar) -> Scalar | None:
    """The participants that a value names. Ballots may have the same range as nodes, so an equal range counts only
    if no parameter has the very object that the messages have."""
    named = domain.without_none
    nodes = numbered_nodes(protocol)
    if named not in nodes:
        return named if isinstance(named, Scalarset) else None
    same = {id(each) for each in nodes if each == named}
    used = (id(each.domain) for action in protocol.actions if not action._messages for each in action.parameters)
    return named if id(named) in same or same.isdisjoint(used) else None


def node_names(protocol: Protocol, domain: Scalar) -> dict[int, str]:
    names = individuals(protocol, domain) if isinstance(domain, Scalarset) else map(domain.show, domain.codes())
    return dict(zip(domain.codes(), names, strict=True))


def individuals(protocol: Protocol, scalarset: Scalarset) -> tuple[str, ...]:
    """The members of a scalarset as participants: `A`, or `Client A` where several scalarsets have an A."""
    alone = len(protocol.scalarsets) == 1
    return tuple(member if alone else f"{scalarset.name} {member}" for member in scalarset.members)
