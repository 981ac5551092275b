"""Defines `Messages`, the domain with which a model declares its network, and how messages are laid out in a state.

A state is a fixed number of small integers, called cells. So each kind of message is a table with one slot for each
combination of its key fields. A slot holds the number of copies and the other fields, called the payload. For example,
`vote=Record(sender=Node, payload=Record(term=Term))` is stored as `Map(Node, Record(copies=…, term=Term))`. Searches
and provers therefore see only ordinary cells. `message_values` has the operations, such as `send`.

A model may declare the same with classes: `class Vote(Struct, payload=["term"])` for the kind, and a subclass of
`Messages` for the network. Either class keeps the domain that it declares in `__record__`, and `is_struct` only asks
whether a class has that attribute.
"""

from __future__ import annotations

import inspect
import operator
import sys
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property, partial, reduce
from itertools import product
from typing import TYPE_CHECKING, Any, ClassVar, Final, NamedTuple, Self, cast, get_args, get_origin

from tidegauge.model.errors import ModelError, SourceLocation, nearest
from tidegauge.model.language.calls.roles import Call
from tidegauge.model.language.domains import Domain, Map, Range, Record, Scalar, Sequence, Set, leaves, slot_domain
from tidegauge.model.language.staging.source_location import here
from tidegauge.model.language.syntax.sites import drops_result
from tidegauge.model.language.values.typed import MessageSet, Struct, domain_of, is_struct

COPIES = "copies"
PAYLOAD = "payload"
SENDER = "sender"
RECEIVER = "receiver"
#: The last key of a `per_pair` kind: how many older messages the pair has.
OVERTAKES: Final = "overtakes"
_EXAMPLE: Final = "Write Messages(vote=Record(sender=Node, payload=Record(term=Term)))"


class SlotContents(NamedTuple):
    """One slot in a concrete state. `cells` are its cells' numbers, and `codes` encode a value of `Kind.record`."""

    cells: range
    codes: tuple[int, ...]
    copies: int
    key: tuple[int, ...]


@dataclass(frozen=True, eq=False)
class Kind:
    """One kind of message, such as `vote`, with the layout of its table."""

    name: str
    keys: Mapping[str, Scalar]
    payload: Mapping[str, Domain]
    # The fixed name of the sender or the receiver, if it is the same for all messages.
    ends: Mapping[str, str]
    # How many equal messages a bag may hold, or 0 if the messages form a set.
    bound: int = 0
    is_lossy: bool = False
    is_duplicating: bool = False
    # A token that identifies the kind across the changed copies that the methods of `Messages` make.
    origin: object = field(default_factory=object)
    # If not 0, how many messages each sender and receiver may have. The keys are then those two, any
    # `choice_keys`, and `OVERTAKES`.
    per_pair: int = 0
    call: Call | None = None  # if it stands for an `await`

    @property
    def noun(self) -> str:
        return self.call.noun if self.call else self.name

    @property
    def is_derived(self) -> bool:
        return self.call is not None

    @property
    def most(self) -> int:
        """The largest number of copies in one slot."""
        return self.bound or 1 + self.is_duplicating

    @cached_property
    def address(self) -> Mapping[str, Scalar]:
        """The keys that are fields of a message."""
        return {name: domain for name, domain in self.keys.items() if not (self.per_pair and name == OVERTAKES)}

    @property
    def choice_keys(self) -> list[str]:
        """If it stands for an `await`, the keys besides its ends. They have the parameters of the waiting action."""
        return [name for name in self.address if self.is_derived and name not in (SENDER, RECEIVER)]

    @property
    def lacking_ends(self) -> list[str]:
        """The roles, of sender and receiver, for which it has neither a fixed name nor a scalar field."""
        fields = self.record.fields
        return [
            role for role in (SENDER, RECEIVER) if role not in self.ends and not isinstance(fields.get(role), Scalar)
        ]

    @property
    def faults(self) -> list[str]:
        faults = []
        if self.is_lossy:
            faults.append("lose")
        if self.is_duplicating:
            faults.append("duplicate")
        return faults

    @cached_property
    def slot(self) -> Record:
        """The domain of one slot.

        An empty slot has the lowest value in each field, so that equal contents are equal states. For a field that
        names a node, `slot_domain` adds none as that value. Otherwise renaming the nodes would change empty slots.
        """
        return Record(
            copies=Range(0, self.most), **{name: slot_domain(domain) for name, domain in self.payload.items()}
        )

    @cached_property
    def table(self) -> Domain:
        slot: Domain = self.slot
        return reduce(lambda inner, key: Map(key, inner), reversed(list(self.keys.values())), slot)

    @cached_property
    def record(self) -> Record:
        """The domain of one message, with its key fields and its payload."""
        return Record(**self.address, **{name: self.slot.fields[name] for name in self.payload})

    @cached_property
    def empty(self) -> tuple[int, ...]:
        """The codes of an empty slot."""
        return tuple(leaf.domain.low for leaf in leaves(self.slot))

    def every_key(self) -> Iterator[tuple[int, ...]]:
        return product(*(domain.codes() for domain in self.keys.values()))

    def slots(self, codes: Iterator[int], start: int = 0) -> Iterator[SlotContents]:
        """Decode the slots of a table from its codes. `start` is the number of the table's first cell."""
        slot_width = len(self.empty)
        for index, key in enumerate(self.every_key()):
            copies, *payload = (next(codes) for _ in range(slot_width))
            cells = range(start + index * slot_width, start + (index + 1) * slot_width)
            yield SlotContents(cells, (*key[: len(self.address)], *payload), copies, key)

    def unpacked(self, codes: Iterator[int]) -> list[tuple[int, ...]]:
        """List the messages of a table, each as often as it has copies."""
        return [slot.codes for slot in self.slots(codes) for _ in range(slot.copies)]

    def packed(self, messages: list[tuple[int, ...]], name: str) -> Iterator[int]:
        """Encode messages as a table, the inverse of `unpacked`. Raise `ValueError` if they do not fit."""
        for key in self.every_key():
            address = key[: len(self.address)]
            payloads = [message[len(address) :] for message in messages if message[: len(address)] == address]
            if self.per_pair and len(payloads) > self.per_pair:
                raise ValueError(f"{name} has too many messages for one pair")
            if self.per_pair:
                # The last key is the position in the pair's list, so this slot gets at most the message at that
                # position.
                payloads = payloads[key[-1] :][:1]
            if len(set(payloads)) > 1 or len(payloads) > self.most:
                raise ValueError(f"{name} has too many messages with the same key")
            yield from (len(payloads), *payloads[0]) if payloads else self.empty


class Messages(Record):
    """A set of messages of named kinds: `Messages(vote=Record(sender=Node, payload=Record(term=Term)))`.

    The fields of a kind are its key, except for those in `payload`; messages with the same key must be equal. Pictures
    use the fields `sender` and `receiver`, either of which may be a fixed name. `Net.vote` annotates a parameter.

    A subclass declares the same domain in a form that type checkers understand:

        class Net(Messages):
            vote: MessageSet[Vote]

        class State(Struct):
            net: Net = Net().lossy()
    """

    _kinds: Mapping[str, Kind]
    _place: SourceLocation | None

    __record__: ClassVar[Messages]  # the domain that a subclass declares, under the same name as in a `Struct`

    def __init_subclass__(cls) -> None:
        if "__init__" in vars(cls):  # such a subclass passes its kinds to the constructor itself
            return
        # Evaluate the annotations in the scope of the user's `class` statement.
        caller = sys._getframe(1)
        hints: dict[str, object] = inspect.get_annotations(
            cls, globals=caller.f_globals, locals=caller.f_locals, eval_str=True
        )
        if hasattr(cls, "__record__"):
            raise ModelError(f"{cls.__name__} extends another network", instead="List all kinds in one class")
        for name, hint in hints.items():
            if get_origin(hint) is not MessageSet or name in vars(cls):
                instead = f"Write {name}: MessageSet[X], where X is a Struct, and assign nothing"
                raise ModelError(f"{cls.__name__}.{name} is not a kind of message", instead=instead)
        if hints:
            cls.__record__ = Messages(**{name: get_args(hint)[0] for name, hint in hints.items()})
            for name, kind in cls.__record__._kinds.items():  # `Net.vote` annotates a parameter in this form too
                setattr(cls, name, kind)

    if not TYPE_CHECKING:

        def __new__(cls, /, *arguments, **kinds):
            """Make `Net()` return the domain that the class declares, so that no later code meets the subclass."""
            declares_kinds = is_struct(cls)
            if not declares_kinds:
                return super().__new__(cls)
            if arguments or kinds:
                raise ModelError(f"{cls.__name__}() takes no arguments", instead="Declare each kind in its class")
            return cls.__record__

    def __init__(self, /, **kinds: Record | type[Struct]) -> None:
        # Each kind becomes an attribute, as in `Net.vote`, and must not hide an existing attribute.
        taken_names = {*dir(Messages), *Record.__dataclass_fields__}
        for name in kinds:
            if name in taken_names:
                raise ModelError(f"a kind of message cannot be named {name!r}", where=here(), instead="Rename it")
        self._set_kinds({name: _parse_kind(name, declaration) for name, declaration in kinds.items()}, here())

    def _set_kinds(self, kinds: Mapping[str, Kind], location: SourceLocation | None) -> Messages:
        Record.__init__(self, **{name: kind.table for name, kind in kinds.items()})
        vars(self).update(kinds, _kinds=kinds, _place=location)
        return self

    def __getstate__(self) -> dict[str, object]:
        # `Record` caches its hash in `_hash`. That must not be pickled, since strings hash differently in each process.
        return {name: value for name, value in vars(self).items() if name != "_hash"}

    def bag(self, copies: Any, *kinds: str) -> Self:
        """The same domain, in which these kinds, by default all, count up to `copies` equal messages."""
        if not hasattr(copies, "__index__") or operator.index(copies) < 1:
            raise ModelError(f"a bag cannot hold {copies!r} copies", where=here(), instead='Write bag(2, "kind", …)')
        return self._copy_with_change(kinds, partial(replace, bound=operator.index(copies)))

    def per_pair(self, most: Any, *kinds: str) -> Self:
        """The same domain, in which these kinds, by default all, keep up to `most` messages for each sender and
        receiver, whatever their fields. They are lossy, and a send to a full pair loses its oldest message."""
        if not hasattr(most, "__index__") or operator.index(most) < 1:
            instead = 'Write per_pair(2), or per_pair(2, "kind", …)'
            raise ModelError(f"a pair cannot hold {most!r} messages", where=here(), instead=instead)
        return self._copy_with_change(kinds, partial(_make_per_pair, most=operator.index(most)))

    def lossy(self, *kinds: str) -> Self:
        """The same domain, with an action `lose_KIND` for these kinds, by default all."""
        return self._copy_with_change(kinds, partial(replace, is_lossy=True))

    def duplicating(self, *kinds: str) -> Self:
        """The same domain, with an action `duplicate_KIND`, which doubles the only copy of a message."""
        return self._copy_with_change(kinds, partial(replace, is_duplicating=True))

    def _copy_with_change(self, names: Iterable[object], change: Callable[[Kind], Kind]) -> Self:
        """Return a copy in which the named kinds are changed. Refuse a user's call that throws the copy away."""
        user_frame = sys._getframe(2)
        if drops_result(user_frame):
            method_name = sys._getframe(1).f_code.co_name  # such as "lossy"
            instead = f"Write Net = Net.{method_name}(...) before Net is given to a variable"
            raise ModelError("this returns a new domain, which is not used", where=here(), instead=instead)
        kinds = dict(self._kinds)
        for name in names or self._kinds:
            if not isinstance(name, str) or name not in kinds:
                raise ModelError(f"there is no kind {name!r}", where=here(), instead=nearest(str(name), kinds))
            kinds[name] = change(kinds[name])
            _require_consistent(kinds[name])
        return cast(Self, Messages()._set_kinds(kinds, self._place))


def _require_consistent(kind: Kind) -> None:
    if kind.per_pair and (kind.bound or kind.is_duplicating):
        problem = f"{kind.name} is per_pair, and so can be neither a bag nor duplicating"
        raise ModelError(problem, where=here(), instead="For a second copy, send it again or do not discard it")
    if kind.is_duplicating and kind.most < 2:
        raise ModelError(f"a bag of one {kind.name} has no room for a duplicate", where=here(), instead="Allow 2")


def _make_per_pair(kind: Kind, most: int) -> Kind:
    """Return the kind keyed by sender, receiver and position in their list, with all other fields as its payload."""
    if kind.lacking_ends:
        role = kind.lacking_ends[0]
        instead = f'Give it a field such as {role}: Replica, or a fixed name such as {role}: Literal["Controller"]'
        raise ModelError(f"per_pair needs the {role} of {kind.name}", where=here(), instead=instead)
    fields: dict[str, Any] = {**kind.address, **kind.payload}
    if OVERTAKES in fields:
        raise ModelError(
            f"per_pair takes the name {OVERTAKES!r} in {kind.name}", where=here(), instead="Rename the field"
        )
    keys = {name: domain for name, domain in fields.items() if name in (SENDER, RECEIVER, *kind.choice_keys)}
    payload = {name: domain for name, domain in fields.items() if name not in keys}
    is_lossy = kind.is_lossy or not kind.is_derived  # a pause is never lost
    return replace(
        kind, keys={**keys, OVERTAKES: Range(0, most - 1)}, payload=payload, is_lossy=is_lossy, per_pair=most
    )


def with_more_per_pair(domain: Messages, extra_slots: int) -> Messages:
    """Raise the limit of each `per_pair` kind."""
    larger_kinds = {
        name: _make_per_pair(kind, kind.per_pair + extra_slots) for name, kind in domain._kinds.items() if kind.per_pair
    }
    return Messages()._set_kinds({**domain._kinds, **larger_kinds}, domain._place)


def _parse_kind(name: str, declaration: Any) -> Kind:
    return _parse_struct_kind(name, declaration) if is_struct(declaration) else _parse_record_kind(name, declaration)


def _parse_struct_kind(name: str, declaration: type[Struct]) -> Kind:
    """Parse `class Vote(Struct, payload=["term"])`, by rewriting it as a `Record`."""
    fields: dict[str, Any] = dict(domain_of(declaration).fields)
    # The class remembers its kind, so that `m: Vote` can annotate a parameter. It can therefore have only one.
    if declaration.__kinds__ or PAYLOAD in fields:
        instead = 'Give each kind a class of its own, such as class Vote(Struct, payload=["term"])'
        raise ModelError(f"{declaration.__name__} cannot be the kind {name}", where=here(), instead=instead)
    # A key must be a scalar, so containers join the fields that the class lists as its payload. A field whose domain is
    # a string is a fixed sender or receiver.
    composite_fields = [field_name for field_name, domain in fields.items() if not isinstance(domain, Scalar | str)]
    payload_names = dict.fromkeys((*declaration.__payload__, *composite_fields))
    payload_record = Record(**{field_name: fields.pop(field_name) for field_name in payload_names})
    kind = _parse_record_kind(name, Record(**fields, payload=payload_record))
    declaration.__kinds__.append(kind)
    return kind


def _parse_record_kind(name: str, declaration: Any) -> Kind:
    """Parse `Record(sender=Node, payload=Record(term=Term))`."""
    # Anything but a `Record` gets an invalid payload, so that one test refuses both mistakes.
    keys: dict[str, Any] = dict(declaration.fields) if isinstance(declaration, Record) else {PAYLOAD: None}
    payload = keys.pop(PAYLOAD, Record())
    if not isinstance(payload, Record):
        raise ModelError(f"the kind {name}, or its payload, is not a Record", where=here(), instead=_EXAMPLE)
    for field_name in (*keys, *payload.fields):
        if field_name == COPIES or (field_name in keys and field_name in payload.fields):
            raise ModelError(
                f"the name {field_name!r} is taken in the kind {name}", where=here(), instead="Rename the field"
            )
    fixed_ends = {
        field_name: keys.pop(field_name) for field_name in (SENDER, RECEIVER) if isinstance(keys.get(field_name), str)
    }
    for field_name, domain in keys.items():
        if not isinstance(domain, Scalar):
            instead = f"Write payload=Record({field_name}=…), or use Bool(), Range, Enum or Scalarset"
            problem = f"the key field {field_name} of {name} is not a scalar domain"
            raise ModelError(problem, where=here(), instead=instead)
    return Kind(name, keys, payload.fields, fixed_ends)


def networks(variables: Mapping[str, Domain]) -> dict[str, Messages]:
    return {name: domain for name, domain in variables.items() if isinstance(domain, Messages)}


def find_network_variable(kind: Kind, variables: Mapping[str, Domain]) -> str:
    """Return the name of the variable that holds this kind of message."""
    candidates = networks(variables).items()
    names = [name for name, network in candidates if kind.origin in [other.origin for other in network._kinds.values()]]
    if len(names) != 1:
        problem = f"{len(names)} variables hold this parameter's kind of message, {kind.name}"
        raise ModelError(problem, instead="Give each Messages(...) to exactly one variable")
    return names[0]


def find_current_kind(kind: Kind, variables: Mapping[str, Domain]) -> Kind:
    """Find a kind in the variables. An annotation may name it as it was before `per_pair` changed its keys."""
    kinds = (other for network in networks(variables).values() for other in network._kinds.values())
    return next((other for other in kinds if other.origin is kind.origin), kind)


def omit_default_arguments(arguments: dict[str, str], messages: Mapping[str, Kind]) -> dict[str, str]:
    """Leave `m_overtakes=0` out of a step's arguments, so that a sender and receiver name their oldest message."""
    defaults = [(f"{name}_{OVERTAKES}", "0") for name, kind in messages.items() if kind.per_pair]
    return {name: text for name, text in arguments.items() if (name, text) not in defaults}


def want_outermost(domain: Domain, is_variable: bool = True) -> None:
    """Raise `ModelError` if `Messages` is nested inside a variable's domain."""
    match domain:
        case Messages() if not is_variable:
            instead = "Make it a variable of its own, with a key field such as receiver"
            raise ModelError("Messages cannot be part of another domain", where=domain._place, instead=instead)
        case Record(fields=fields):
            for part in fields.values():
                want_outermost(part, is_variable=False)
        case Map(value=part) | Sequence(element=part) | Set(element=part):
            want_outermost(part, is_variable=False)
