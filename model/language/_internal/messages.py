"""The domain of messages. It is a record of tables, one for each kind, so back ends see only ordinary cells."""

from __future__ import annotations

import operator
import sys
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property, partial, reduce
from itertools import product
from typing import Any, Final, NamedTuple

from tidegauge.model.errors import ModelError, SourceLocation, nearest
from tidegauge.model.language._internal.source_location import here
from tidegauge.model.language._internal.typed import Struct, is_struct
from tidegauge.model.language._syntax.sites import drops_result
from tidegauge.model.language.domains import Domain, Map, Range, Record, Scalar, Sequence, Set, leaves, slot_domain

COPIES = "copies"
PAYLOAD = "payload"
SENDER = "sender"
RECEIVER = "receiver"
#: The last key of a `per_pair` kind: how many older messages the pair has.
OVERTAKES: Final = "overtakes"
_EXAMPLE: Final = "Write Messages(vote=Record(sender=Node, payload=Record(term=Term)))"


class Held(NamedTuple):
    """One slot of a state. `cells` are its cells, the number of copies first; `codes` are a value of `Kind.record`."""

    cells: range
    codes: tuple[int, ...]
    copies: int
    key: tuple[int, ...]


@dataclass(frozen=True, eq=False)
class Kind:
    """`ends` names a sender or receiver that is the same for all messages. `bound` is 0 for a set. `origin` stays the
    same when a method of `Messages` changes the kind. With `per_pair`, the keys are the ends and `OVERTAKES`."""

    name: str
    keys: Mapping[str, Scalar]
    payload: Mapping[str, Domain]
    ends: Mapping[str, str]
    bound: int = 0
    is_lossy: bool = False
    is_duplicating: bool = False
    origin: object = field(default_factory=object)
    per_pair: int = 0

    @property
    def most(self) -> int:
        return self.bound or 1 + self.is_duplicating

    @cached_property
    def address(self) -> Mapping[str, Scalar]:
        """The keys that are fields of a message."""
        return {name: each for name, each in self.keys.items() if not (self.per_pair and name == OVERTAKES)}

    @property
    def lacking_ends(self) -> list[str]:
        """The roles, of sender and receiver, for which it has neither a fixed name nor a scalar field."""
        fields = self.record.fields
        return [
            each for each in (SENDER, RECEIVER) if each not in self.ends and not isinstance(fields.get(each), Scalar)
        ]

    @property
    def faults(self) -> list[str]:
        faults = ["lose"] if self.is_lossy else []
        if self.is_duplicating:
            faults.append("duplicate")
        return faults

    @cached_property
    def slot(self) -> Record:
        """Without copies it has the lowest payload, which names no individual, so equal contents are equal states."""
        return Record(copies=Range(0, self.most), **{name: slot_domain(each) for name, each in self.payload.items()})

    @cached_property
    def table(self) -> Domain:
        slot: Domain = self.slot
        return reduce(lambda inner, key: Map(key, inner), reversed(list(self.keys.values())), slot)

    @cached_property
    def record(self) -> Record:
        """One message."""
        return Record(**self.address, **{name: self.slot.fields[name] for name in self.payload})

    @cached_property
    def empty(self) -> tuple[int, ...]:
        return tuple(leaf.domain.low for leaf in leaves(self.slot))

    def every_key(self) -> Iterator[tuple[int, ...]]:
        return product(*(each.codes() for each in self.keys.values()))

    def slots(self, codes: Iterator[int], start: int = 0) -> Iterator[Held]:
        """Reads a table whose first cell has this number."""
        size = len(self.empty)
        for at, key in enumerate(self.every_key()):
            copies, *payload = (next(codes) for _ in range(size))
            cells = range(start + at * size, start + (at + 1) * size)
            yield Held(cells, (*key[: len(self.address)], *payload), copies, key)

    def unpacked(self, codes: Iterator[int]) -> list[tuple[int, ...]]:
        """The messages of a table, each as often as it has copies."""
        return [each.codes for each in self.slots(codes) for _ in range(each.copies)]

    def packed(self, messages: list[tuple[int, ...]], name: str) -> Iterator[int]:
        """The inverse of `unpacked`. Raises `ValueError` for messages that no table holds."""
        for key in self.every_key():
            address = key[: len(self.address)]
            found = [each[len(address) :] for each in messages if each[: len(address)] == address]
            if self.per_pair and len(found) > self.per_pair:
                raise ValueError(f"{name} has too many messages for one pair")
            if self.per_pair:
                found = found[key[-1] :][:1]
            if len(set(found)) > 1 or len(found) > self.most:
                raise ValueError(f"{name} has too many messages with the same key")
            yield from (len(found), *found[0]) if found else self.empty


class Messages(Record):
    """A set of messages of named kinds: `Messages(vote=Record(sender=Node, payload=Record(term=Term)))`.

    The fields of a kind are its key, except for those in `payload`; messages with the same key must be equal. Pictures
    use the fields `sender` and `receiver`, either of which may be a fixed name. `Net.vote` annotates a parameter.
    """

    _kinds: Mapping[str, Kind]
    _place: SourceLocation | None

    def __init__(self, /, **kinds: Record | type[Struct]) -> None:
        for name in filter({*dir(Messages), *Record.__dataclass_fields__}.__contains__, kinds):
            raise ModelError(f"a kind of message cannot be named {name!r}", where=here(), instead="Rename it")
        self._hold({name: _kind(name, each) for name, each in kinds.items()}, here())

    def _hold(self, kinds: Mapping[str, Kind], place: SourceLocation | None) -> Messages:
        Record.__init__(self, **{name: each.table for name, each in kinds.items()})
        vars(self).update(kinds, _kinds=kinds, _place=place)
        return self

    def __getstate__(self) -> dict[str, object]:
        return {name: each for name, each in vars(self).items() if name != "_hash"}

    def bag(self, copies: Any, *kinds: str) -> Messages:
        """The same domain, in which these kinds, by default all, count up to `copies` equal messages."""
        if isinstance(copies, str) or operator.index(copies) < 1:
            raise ModelError(f"a bag cannot hold {copies!r} copies", where=here(), instead='Write bag(2, "kind", …)')
        return self._changed(kinds, partial(replace, bound=operator.index(copies)))

    def per_pair(self, most: Any, *kinds: str) -> Messages:
        """The same domain, in which these kinds, by default all, keep up to `most` messages for each sender and
        receiver, whatever their fields. They are lossy, and a send to a full pair loses its oldest message."""
        if isinstance(most, str) or operator.index(most) < 1:
            instead = 'Write per_pair(2), or per_pair(2, "kind", …)'
            raise ModelError(f"a pair cannot hold {most!r} messages", where=here(), instead=instead)
        return self._changed(kinds, partial(_in_pairs, most=operator.index(most)))

    def lossy(self, *kinds: str) -> Messages:
        """The same domain, with an action `lose_KIND` for these kinds, by default all."""
        return self._changed(kinds, partial(replace, is_lossy=True))

    def duplicating(self, *kinds: str) -> Messages:
        """The same domain, with an action `duplicate_KIND`, which doubles the only copy of a message."""
        return self._changed(kinds, partial(replace, is_duplicating=True))

    def _changed(self, names: Iterable[object], change: Callable[[Kind], Kind]) -> Messages:
        if drops_result(sys._getframe(2)):
            instead = f"Write Net = Net.{sys._getframe(1).f_code.co_name}(...) before Net is given to a variable"
            raise ModelError("this returns a new domain, which is not used", where=here(), instead=instead)
        kinds = dict(self._kinds)
        for name in names or self._kinds:
            if not isinstance(name, str) or name not in kinds:
                raise ModelError(f"there is no kind {name!r}", where=here(), instead=nearest(str(name), kinds))
            kinds[name] = change(kinds[name])
            _want_consistent(kinds[name])
        return Messages()._hold(kinds, self._place)


def _want_consistent(kind: Kind) -> None:
    if kind.per_pair and (kind.bound or kind.is_duplicating):
        what = f"{kind.name} is per_pair, and so can be neither a bag nor duplicating"
        raise ModelError(what, where=here(), instead="For a second copy, send it again or do not discard it")
    if kind.is_duplicating and kind.most < 2:
        raise ModelError(f"a bag of one {kind.name} has no room for a duplicate", where=here(), instead="Allow 2")


def _in_pairs(kind: Kind, most: int) -> Kind:
    """Make the ends its keys, and all other fields its payload."""
    for role in kind.lacking_ends:
        instead = f'Give it a field such as {role}: Replica, or a fixed name such as {role}: Literal["Controller"]'
        raise ModelError(f"per_pair needs the {role} of {kind.name}", where=here(), instead=instead)
    fields: dict[str, Any] = {**kind.address, **kind.payload}
    if OVERTAKES in fields:
        raise ModelError(
            f"per_pair takes the name {OVERTAKES!r} in {kind.name}", where=here(), instead="Rename the field"
        )
    keys = {name: each for name, each in fields.items() if name in (SENDER, RECEIVER)}
    payload = {name: each for name, each in fields.items() if name not in keys}
    return replace(kind, keys={**keys, OVERTAKES: Range(0, most - 1)}, payload=payload, is_lossy=True, per_pair=most)


def with_more_per_pair(domain: Messages, more: int) -> Messages:
    """Raise the limit of each `per_pair` kind."""
    raised = {name: _in_pairs(kind, kind.per_pair + more) for name, kind in domain._kinds.items() if kind.per_pair}
    return Messages()._hold({**domain._kinds, **raised}, domain._place)


def _kind(name: str, declared: Any) -> Kind:
    if is_struct(declared):  # it annotates a parameter too, so it stands for one kind
        fields = dict(declared.__record__.fields)
        if declared.__kinds__ or PAYLOAD in fields:
            instead = 'Give each kind a class of its own, such as class Vote(Struct, payload=["term"])'
            raise ModelError(f"{declared.__name__} cannot be the kind {name}", where=here(), instead=instead)
        no_keys = [each for each, domain in fields.items() if not isinstance(domain, Scalar | str)]
        carried = Record(**{each: fields.pop(each) for each in dict.fromkeys((*declared.__payload__, *no_keys))})
        kind = _kind(name, Record(**fields, payload=carried))
        declared.__kinds__.append(kind)
        return kind
    keys: dict[str, Any] = dict(declared.fields) if isinstance(declared, Record) else {PAYLOAD: None}
    payload = keys.pop(PAYLOAD, Record())
    if not isinstance(payload, Record):
        raise ModelError(f"the kind {name}, or its payload, is not a Record", where=here(), instead=_EXAMPLE)
    for each in (*keys, *payload.fields):
        if each == COPIES or (each in keys and each in payload.fields):
            raise ModelError(f"the name {each!r} is taken in the kind {name}", where=here(), instead="Rename the field")
    ends = {each: keys.pop(each) for each in (SENDER, RECEIVER) if isinstance(keys.get(each), str)}
    for each in (each for each, domain in keys.items() if not isinstance(domain, Scalar)):
        instead = f"Write payload=Record({each}=…), or use Bool(), Range, Enum or Scalarset"
        raise ModelError(f"the key field {each} of {name} is not a scalar domain", where=here(), instead=instead)
    return Kind(name, keys, payload.fields, ends)


def networks(variables: Mapping[str, Domain]) -> dict[str, Messages]:
    return {name: each for name, each in variables.items() if isinstance(each, Messages)}


def holder_of(kind: Kind, variables: Mapping[str, Domain]) -> str:
    """The variable that has the messages of a parameter."""
    holders = networks(variables).items()
    found = [name for name, each in holders if kind.origin in [other.origin for other in each._kinds.values()]]
    if len(found) != 1:
        what = f"{len(found)} variables hold this parameter's kind of message, {kind.name}"
        raise ModelError(what, instead="Give each Messages(...) to exactly one variable")
    return found[0]


def as_held(kind: Kind, variables: Mapping[str, Domain]) -> Kind:
    """Find a kind in the variables. An annotation may name it as it was before `per_pair` changed its keys."""
    kinds = (other for each in networks(variables).values() for other in each._kinds.values())
    return next((other for other in kinds if other.origin is kind.origin), kind)


def without_defaults(arguments: dict[str, str], messages: Mapping[str, Kind]) -> dict[str, str]:
    """Leave out that a message parameter overtakes nothing, so that a pair alone names its oldest message."""
    defaults = [(f"{name}_{OVERTAKES}", "0") for name, kind in messages.items() if kind.per_pair]
    return {name: text for name, text in arguments.items() if (name, text) not in defaults}


def want_outermost(domain: Domain, is_variable: bool = True) -> None:
    match domain:
        case Messages() if not is_variable:
            instead = "Make it a variable of its own, with a key field such as receiver"
            raise ModelError("Messages cannot be part of another domain", where=domain._place, instead=instead)
        case Record(fields=fields):
            for part in fields.values():
                want_outermost(part, False)
        case Map(value=part) | Sequence(element=part) | Set(element=part):
            want_outermost(part, False)
