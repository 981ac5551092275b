"""Implements `state.net.vote.send(...)` and the other operations on messages in a user's model.

A state has a fixed size, so each kind of message is a table with one slot for each combination of its key fields. A
slot holds the number of copies (0 if it is empty) and the remaining fields, called the payload. If `vote` has the key
`sender`, then `vote.send(sender=A, term=2)` sets slot A to one copy with term 2.

A model's function runs once for all states, so every operation builds a formula: `vote.any(term=2)` becomes "slot A has
a copy and its term is 2, or slot B has …". A mistake that depends on the state, such as sending to an occupied slot,
cannot be raised here. `_fail_if` records its condition, and it is reported if a run gets there.

`MessagesValue` is `state.net`, `KindValue` or `PairsValue` is `state.net.vote`, and `MessageValue` is one message. At
the lowest level, a slot is a run of cells that begins at `_base` in the storage `_source`, and `load` returns their
formulas. `symbolic/messages` overrides the methods at that level, for tables of unknown size.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import nullcontext
from copy import copy
from dataclasses import replace
from functools import reduce
from itertools import chain, product
from typing import Any

from tidegauge.model.errors import ModelError, nearest
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import INT, Domain, Map, Record, Scalar, Scalarset
from tidegauge.model.language.formula import Binding
from tidegauge.model.language.margins import ACTIONS, recorded
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.language.messages import pairs
from tidegauge.model.language.messages.messages import (
    COPIES,
    RECEIVER,
    SENDER,
    Kind,
    Messages,
    find_network_variable,
    networks,
)
from tidegauge.model.language.missing_values import lowest
from tidegauge.model.language.plain.files import name_branch_statements
from tidegauge.model.language.quantifiers import all_of, any_of, count, implies, maximum
from tidegauge.model.language.scalars import Number, Truth, as_truth, lift_key, none, number
from tidegauge.model.language.shapes import leaves_of
from tidegauge.model.language.staging.clashes import NO_CELL, Clash, Effect, Misuse, Raised
from tidegauge.model.language.staging.conditional import only_if
from tidegauge.model.language.staging.draft import Reliance, draft_of, require
from tidegauge.model.language.staging.source_location import here
from tidegauge.model.language.unsupported import lacks
from tidegauge.model.language.values.composites import Composite, Value, load
from tidegauge.model.language.values.containers import RECORD_VALUE_CLASSES, RecordValue, copy_of
from tidegauge.model.language.values.methods import StrictMethods

Fields = Mapping[str, Value]
Keys = tuple[Value, ...]
MessagePredicate = Callable[["MessageValue"], Any]


class MessageValue:
    """One message, read only. It keeps its fields when it is discarded. It was read from the slot at `_keys`."""

    _kind: Kind
    _fields: Fields
    _keys: Keys
    _as_read: Value  # a copy of that slot, under `per_pair`
    __hash__ = None  # type: ignore[assignment]  # equality is symbolic
    __setattr__ = lacks("assignment to a message", "Discard it, and send another")
    __bool__ = lacks("truth of a message", "Compare one of its fields")

    def __init__(self, kind: Kind, fields: Fields, keys: Keys, as_read: Value) -> None:
        vars(self).update(_kind=kind, _fields=fields, _keys=keys, _as_read=as_read)

    def __getattr__(self, name: str) -> Value:
        if name.startswith("_"):
            raise AttributeError(name)
        _require_known_fields(self._kind, [name])
        return self._fields[name]

    def __eq__(self, other: object) -> Truth:  # type: ignore[override]  # symbolic
        return all_of([self._fields[name] == value for name, value in _fields_of(other, self._kind).items()])

    def __ne__(self, other: object) -> Truth:  # type: ignore[override]
        return ~(self == other)


# A `Kind` describes the table. Its `keys` index the slots. Its `address` is the same, apart from the position in a
# `per_pair` list. The messages form a set or, if the kind has a `bound`, a bag of up to that many equal messages.
class KindValue(StrictMethods):
    """The messages of one kind: `state.net.vote`. Keywords select those with these values of fields."""

    __hash__ = None  # type: ignore[assignment]  # equality is symbolic
    __iter__ = __len__ = __bool__ = lacks("list of messages", "Use any(), all() or count(), or a parameter")
    size = length = property(lacks("size of messages", "Write count()"))

    def __init__(self, kind: Kind, net: Any) -> None:
        self._kind = kind
        self._net = net

    def send(self, message: Any = ..., /, **fields: Value) -> None:
        """Add a message. A set that has it is unchanged. It is a model error if its key has another payload, or if a
        bag is full. Under `per_pair` it is always added, and a full pair loses its oldest."""
        kind = self._kind
        if message is not ...:
            if fields:
                raise ModelError("send() got both a message and fields", where=here(), instead="Give only one of them")
            fields = _unpack_message(message, kind)
        _require_known_fields(kind, fields)
        if missing := [name for name in kind.record.fields if name not in fields]:
            raise ModelError(f"{kind.name} lacks {', '.join(missing)}", where=here(), instead="Give each field a value")
        keys = tuple(fields[name] for name in kind.address)
        payload = {name: fields[name] for name in kind.payload}
        draft = draft_of("a message")
        if SENDER in kind.ends and not draft.is_symbolic:
            draft.sender_names.add(kind.ends[SENDER])
        # A key outside its domain, such as a receiver that is none, has no slot. Usually the action's guard rules that
        # out, so the first run only has `_put` ask for a proof. If that proof fails, the action is run again with
        # `checks_sent_keys`. With unknown bounds (`is_symbolic`), the overriding `_put` always tests the keys itself.
        if draft.is_symbolic or not draft.checks_sent_keys:
            self._add(keys, payload)
            return
        # This is the second run. Make an invalid key an error in the states that have it, and write in the others.
        keys_are_valid = all_of([self._check_key(name, fields[name]) for name in kind.address])
        if keys_are_valid.expr is not ex.FALSE:
            with only_if(keys_are_valid):
                self._add(keys, payload)

    def broadcast(self, receivers: Value = None, /, **fields: Value) -> None:
        """Send to each member of a set: by default to every `receiver`, even the sender."""
        if RECEIVER not in self._kind.keys or RECEIVER in fields:
            instead = f"Declare receiver in the key of {self._kind.name}, and leave it out here"
            raise ModelError("broadcast() fills in the key field receiver", where=here(), instead=instead)
        if receivers is not None and not hasattr(receivers, "has"):
            instead = "Write full_set(Node).without(me), or another set of the language"
            raise ModelError("the receivers are not a set", where=here(), instead=instead)
        for receiver in list(self._kind.keys[RECEIVER]):
            with nullcontext() if receivers is None else only_if(receivers.has(receiver)):
                self.send(receiver=receiver, **fields)

    def discard(self, message: Any = ..., /, **fields: Value) -> None:
        """Remove one copy of the message, or of each message that the keywords select."""
        _require_known_fields(self._kind, fields)
        self._remove({**({} if message is ... else _fields_of(message, self._kind)), **fields})

    def any(self, holds: MessagePredicate = lambda _: True, /, **fields: Value) -> Truth:
        """Whether some message satisfies `holds`."""
        return self._quantify(False, fields, lambda keys: self._has_passing_message(keys, fields, holds))

    def all(self, holds: MessagePredicate, /, **fields: Value) -> Truth:
        """Whether every message satisfies `holds`."""
        return self._quantify(
            True, fields, lambda keys: implies(self._has_message(keys, fields), self._apply_predicate(keys, holds))
        )

    def count(self, holds: MessagePredicate = lambda _: True, /, **fields: Value) -> Number:
        """How many messages satisfy `holds`. In a bag, each copy counts."""

        def has_copies(min_copies: int) -> Callable[[Keys], Any]:
            return lambda keys: (
                self._has_passing_message(keys, fields, holds)
                & (min_copies == 1 or self._slot(keys).copies >= min_copies)
            )

        # A slot with k copies is counted k times: for having at least 1, at least 2, and so on.
        return reduce(
            lambda a, b: a + b, (self._count(fields, has_copies(n + 1)) for n in range(self._kind.bound or 1))
        )

    def __eq__(self, other: object) -> Truth:  # type: ignore[override]  # symbolic
        return as_truth(self._slot(()) == (other._slot(()) if isinstance(other, KindValue) else other))

    def __ne__(self, other: object) -> Truth:  # type: ignore[override]
        return ~(self == other)

    def _add(self, keys: Keys, payload: Fields) -> None:
        """Write a message to its slot. It is an error if that overwrites another payload or exceeds a bag's bound."""
        kind = self._kind
        old_slot = copy_of(self._slot(keys))
        self._put(keys, payload)
        new_slot = self._slot(keys)
        for name in kind.payload:
            self._forbid_none_field(keys, new_slot, name)
            instead = f"Move {name} from the payload of {kind.name} into its key, or discard the old message first"
            has_sender_and_receiver = not kind.lacking_ends
            if has_sender_and_receiver:
                instead = f'To keep both, write .per_pair(2, "{kind.name}") after Messages(…) or Net()'
            advice = Misuse(f"sends a message with another {name} under the occupied key", instead)
            self._fail_if(
                keys, is_occupied(kind, old_slot) & (getattr(old_slot, name) != getattr(new_slot, name)), advice
            )
        if kind.bound:
            branch = name_branch_statements(here())
            instead = f"Raise the bound in bag(...), or send under {branch} while count(...) is less"
            self._fail_if(keys, old_slot.copies >= kind.bound, Misuse(f"sends copy {kind.bound + 1} of", instead))

    def _forbid_none_field(self, keys: Keys, new_slot: Value, name: str) -> None:
        """Report none in a field that must name a node or the like. Empty slots hold none, so no range check would."""
        advice = Misuse(f"sends none as the {name} of", "Require that it is not none, or declare an Option")
        self._fail_if(keys, ~_has_no_missing_name(getattr(new_slot, name), self._kind.payload[name]), advice)

    def _copy_of(self) -> KindValue:
        return type(self)(self._kind, copy(self._net))

    def _slot(self, keys: Keys) -> Value:
        """Return the part of the table at these keys, which is the whole table for no keys."""
        return reduce(lambda table, key: table[key], keys, self._net._table(self._kind.name))

    def _read_message(self, keys: Keys) -> MessageValue:
        slot = self._slot(keys)
        kind = self._kind
        payload = {name: copy_of(getattr(slot, name)) for name in kind.payload}
        slot_copy = copy_of(slot) if kind.per_pair else None
        return MessageValue(kind, dict(zip(kind.address, keys, strict=False)) | payload, keys, slot_copy)

    def _has_message(self, keys: Keys, fields: Fields) -> Truth:
        return is_occupied(self._kind, self._slot(keys)) & self._payload_matches(keys, fields)

    def _payload_matches(self, keys: Keys, fields: Fields) -> Truth:
        return all_of(
            [getattr(self._slot(keys), name) == fields[name] for name in self._kind.payload if name in fields]
        )

    def _has_passing_message(self, keys: Keys, fields: Fields, holds: MessagePredicate) -> Truth:
        return self._has_message(keys, fields) & self._apply_predicate(keys, holds)

    def _apply_predicate(self, keys: Keys, holds: MessagePredicate) -> Truth:
        """Run a user's predicate on a slot's message. It runs for empty slots too, so it must not assign or require."""
        draft = draft_of("a test of messages")

        def effects() -> object:
            # With unknown bounds (`is_symbolic`), nothing is compared: the run with known bounds makes this test.
            return draft.is_symbolic or (*draft.cells, len(draft.guard), draft.is_ruled_out)

        effects_before = effects()
        try:
            return as_truth(holds(self._read_message(keys)))
        except ModelError:
            effects_before = effects()  # an unfinished branch leaves effects, which must not hide this error
            raise
        finally:
            if effects() != effects_before:
                instead = "Take the message as a parameter, or test ….any(field=…) for each key, in a condition"
                raise ModelError("a test of messages cannot assign, send or require", where=here(), instead=instead)

    # The methods that work on single cells

    def _check_key(self, name: str, value: Value) -> Value:
        """Return the condition that a key field is in its domain, and make the step a model error elsewhere."""
        domain = self._kind.keys[name]
        key = lift_key(value, domain)
        # No test is needed if every value that the key can take is in the domain.
        if domain.covers(key.low, key.high):
            return True
        is_valid = (number(key) >= domain.low) & (number(key) <= domain.high) if key.sort == INT else value != none
        instead = "Widen the field's domain. For a value x that may be None, write require(x is not None) first"
        problem = Raised(f"sends {self._kind.name} with its field {name} outside {domain}", instead)
        draft_of("a message").forbid(NO_CELL, Clash((~is_valid).expr, 1, problem, _effect=Effect.STOPS))
        return is_valid

    def _select_keys(self, fields: Fields, domains: Mapping[str, Scalar]) -> Iterator[tuple[Keys, Truth]]:
        """Yield each combination of keys that may match the fields, with the condition that it does."""
        _require_known_fields(self._kind, fields)
        choices = []
        for name, domain in domains.items():
            cases = [(key, as_truth(name not in fields or key == fields[name])) for key in domain]
            choices.append([(key, keys_match) for key, keys_match in cases if keys_match.expr is not ex.FALSE])
        for combination in product(*choices):
            yield tuple(key for key, _ in combination), all_of([keys_match for _, keys_match in combination])

    def _quantify(self, is_all: bool, fields: Fields, body: Callable[[Keys], Any]) -> Truth:
        """Return the condition that `body` holds for all the slots that the fields select, or else for any of them."""
        parts = []
        for keys, keys_match in self._select_keys(fields, self._kind.keys):
            formula = (implies(keys_match, body(keys)) if is_all else keys_match & body(keys)).formula
            # The bindings let a report say for which keys the condition fails.
            parts.append(Truth(replace(formula, bindings=tuple(map(Binding, self._kind.address, map(repr, keys))))))
        return all_of(parts) if is_all else any_of(parts)

    def _count(self, fields: Fields, body: Callable[[Keys], Any]) -> Number:
        return count([keys_match & body(keys) for keys, keys_match in self._select_keys(fields, self._kind.keys)])

    def _put(self, keys: Keys, payload: Fields, copies: int | None = None) -> None:
        """Write a message to its slot. Each `Reliance` asks for a later check that a key is within its domain."""
        for (name, domain), key in zip(self._kind.keys.items(), keys, strict=True):
            description = f"the field {name} of {self._kind.name}"
            instead = "Rule that out above this line. For a value x that may be None, write require(x is not None)"
            draft_of("a message").reliances.append(
                Reliance(lift_key(key, domain), domain, description, here(), instead, is_sent_key=True)
            )
        slot = self._slot(keys)
        # Overwriting a value that nothing has read is refused as a likely mistake. A send may follow a discard or
        # another send on purpose, so read the slot first.
        load(slot)
        slot._assign(slot._domain, 0, {COPIES: copies or count_copies_after_send(self._kind, slot), **payload})

    def _remove(self, fields: Fields) -> None:
        """Remove one copy from each matching slot, whose first cell counts them. The last copy clears the slot."""
        for keys, keys_match in self._select_keys(fields, self._kind.keys):
            slot = self._slot(keys)
            is_selected = (keys_match & self._payload_matches(keys, fields)).expr
            old_cells = load(slot)
            is_last_copy = ex.less(old_cells[0], ex.constant(2))
            for offset, (old_cell, empty_code) in enumerate(zip(old_cells, self._kind.empty, strict=True)):
                new_cell = ex.choose(
                    is_last_copy,
                    ex.constant(empty_code, old_cell.sort),
                    old_cell if offset else ex.add(old_cell, ex.constant(-1)),
                )
                slot._source.store(slot._base + offset, ex.choose(is_selected, new_cell, old_cell))

    def _fail_if(self, keys: Keys, condition: Truth, what: Misuse) -> None:
        """Make the step a model error in the states where the condition holds."""
        slot = self._slot(keys)
        # The error occurs where the condition is true (1), and `STOPS` keeps a later `require` from hiding it.
        slot._source.forbid(slot._base, Clash(condition.expr, 1, what, _effect=Effect.STOPS))


class PairsValue(KindValue):
    """The messages of a `per_pair` kind, which has a list of slots for each sender and receiver, oldest message first.

    A `pair` argument has the keys of one such list.
    """

    def discard(self, message: Any = ..., /, **fields: Value) -> None:
        """Remove the message, or every message that the keywords select."""
        if message is ... or fields:
            super().discard(message, **fields)
        else:
            # These comparisons are the queue's, and no thresholds of the user's, so their record is thrown away.
            with recorded({}, ACTIONS, ()):
                self._drop(_fields_of(message, self._kind), lambda pair: self._locate_message(message, pair))

    def _locate_message(self, message: MessageValue, pair: Keys) -> list[Truth]:
        """Return, for each slot, the condition that it has the message.

        If the step has moved the message since it was read, the oldest equal message stands for it.
        """
        has_stayed = self._slot(message._keys) == message._as_read
        is_equal = [self._slot(keys) == message._as_read for keys in self._list_slot_keys(pair)]
        conditions = []
        for index, slot_is_equal in enumerate(is_equal):
            is_oldest = slot_is_equal & ~any_of(is_equal[:index])
            # The last key is the message's position in the list.
            conditions.append((has_stayed & (message._keys[-1] == index)) | (~has_stayed & is_oldest))
        return conditions

    def _add(self, keys: Keys, payload: Fields) -> None:
        new_slot = self._append(keys, payload)
        for name in payload:
            self._forbid_none_field(self._list_slot_keys(keys)[-1], new_slot, name)

    def _remove(self, fields: Fields) -> None:
        self._drop(fields, lambda pair: [self._payload_matches(keys, fields) for keys in self._list_slot_keys(pair)])

    def _list_slot_keys(self, pair: Keys) -> list[Keys]:
        return [(*pair, index) for index in range(self._kind.per_pair)]

    # The methods that work on single cells

    def _append(self, pair: Keys, payload: Fields) -> Value:
        """Add a message, and return a slot that has it."""
        old_slots = self._load_slots(pair)
        # The last slot serves as scratch space. `_store` then rewrites the whole list from the old slots.
        last_keys = self._list_slot_keys(pair)[-1]
        self._put(last_keys, payload)  # an assignment converts and checks the fields
        new_slot = copy_of(self._slot(last_keys))
        self._store(
            pair,
            pairs.append_message(old_slots, [*map(pairs.has_message, old_slots)], load(new_slot), pairs.choose_cells),
        )
        return new_slot

    def _drop(self, fields: Fields, chosen: Callable[[Keys], list[Truth]]) -> None:
        """Remove the chosen messages of each pair that the fields select."""
        empty = [lowest(leaf.domain) for leaf in leaves_of(self._kind.slot)]
        for pair, keys_match in self._select_keys(fields, self._kind.address):
            tests = [(keys_match & is_chosen).expr for is_chosen in chosen(pair)]
            self._store(pair, pairs.remove_messages(self._load_slots(pair), tests, empty, pairs.choose_cells))

    def _load_slots(self, pair: Keys) -> list[Sequence[ex.Expr]]:
        return [load(self._slot(keys)) for keys in self._list_slot_keys(pair)]

    def _store(self, pair: Keys, slots: Sequence[Sequence[ex.Expr]]) -> None:
        row = self._slot(pair)
        for index, value in enumerate(chain(*slots)):
            row._source.store(row._base + index, value)


class MessagesValue(RecordValue):
    """A variable of messages, such as `state.net`, with an attribute for each kind."""

    __slots__ = ()
    _domain: Messages

    def __getattr__(self, name: str) -> Value:
        # This raises an error if there is no such kind.
        self._table(name)
        kind = self._domain._kinds[name]
        return PairsValue(kind, self) if kind.per_pair else KindValue(kind, self)

    def __setattr__(self, name: str, value: object) -> None:
        # Only a raw table, such as `_table` returns, can be stored. What `state.net.vote` gives a model is not one.
        if not isinstance(value, Composite):
            raise ModelError("messages cannot be assigned", where=here(), instead="Use send(...) and discard(...)")
        super().__setattr__(name, value)

    def _table(self, name: str) -> Value:
        return super().__getattr__(name)


# Make the state use this class for each variable that is declared as `Messages`.
RECORD_VALUE_CLASSES[Messages] = MessagesValue


def is_occupied(kind: Kind, slot: Value) -> Truth:
    """Return the condition that a slot has a message.

    In an occupied slot, a field that names a node is never none. The condition says so too, so that the analysis of
    ranges accepts such a field as a key.
    """
    return all_of(
        [slot.copies > 0, *(_has_no_missing_name(getattr(slot, name), domain) for name, domain in kind.payload.items())]
    )


def count_copies_after_send(kind: Kind, slot: Value) -> Value:
    """Return a slot's new number of copies. A bag counts every send, and a set keeps a duplicate of the network's."""
    if kind.bound:
        return slot.copies + 1
    return maximum(slot.copies, 1) if kind.is_duplicating else 1


def _has_no_missing_name(value: Value, domain: Domain) -> Truth:
    """Return the condition that no part that must name a node or the like (a `Scalarset` member) is none."""
    match domain:
        case Record(fields=fields):
            return all_of([_has_no_missing_name(getattr(value, name), part) for name, part in fields.items()])
        case Map(value=part):
            return all_of(_has_no_missing_name(value[key], part) for key in value)
        case Scalarset():
            return all_of([value != none])
    return all_of([])


def _require_known_fields(kind: Kind, names: Any) -> None:
    for name in (name for name in names if name not in kind.record.fields):
        instead = nearest(name, kind.record.fields)
        # `ends` has a sender or receiver that is declared as a fixed name, such as "Controller".
        if name in kind.ends:
            instead = f"It is always {kind.ends[name]}, so leave it out"
        raise ModelError(f"{kind.name} has no field {name!r}", where=here(), instead=instead)


def _fields_of(message: object, kind: Kind) -> Fields:
    # Options such as `lossy()` make changed copies of a kind, and all those copies share one `origin`.
    if not isinstance(message, MessageValue) or message._kind.origin is not kind.origin:
        raise ModelError(f"this is not a message of the kind {kind.name}", where=here(), instead="Give fields by name")
    return message._fields


def _unpack_message(message: object, kind: Kind) -> dict[str, Value]:
    """Return the fields to send for a received message, or for `Vote(…)`, which evaluates to a dict.

    A type checker demands a fixed sender or receiver in `Vote(…)` too, although the state does not store it.
    """
    fields = dict(message if isinstance(message, dict) else _fields_of(message, kind))
    for role, fixed_name in kind.ends.items():
        if isinstance(fields.get(role), str) and fields[role] == fixed_name:
            del fields[role]
    return fields


def read_message_argument(state: Value, kind: Kind, keys: Keys, is_required: bool) -> MessageValue:
    """Return the message that an action's parameter stands for. If it `is_required`, guard the step by its presence."""
    messages: KindValue = getattr(getattr(state, find_network_variable(kind, state._domain.fields)), kind.name)
    _require_implicitly(messages._has_message(keys, {}) | (not is_required))
    return messages._read_message(keys)


def _require_implicitly(condition: Truth) -> None:
    """Add a guard that has no line in the user's file."""
    draft = draft_of("a message")
    guard_count = len(draft.guard)
    require(condition)
    if not draft.is_symbolic:
        draft._hide_guard_lines(first_index=guard_count)


def network_actions(variables: Mapping[str, Domain]) -> Iterator[ActionFunction]:
    """Yield the actions `lose_KIND` and `duplicate_KIND` for the kinds that are lossy or duplicating."""
    for variable, domain in networks(variables).items():
        yield from (
            _make_network_action(variable, kind, verb) for kind in domain._kinds.values() for verb in kind.faults
        )


def _make_network_action(variable: str, kind: Kind, verb: str) -> ActionFunction:
    def act(state: Value, m: MessageValue) -> None:
        messages = getattr(getattr(state, variable), kind.name)
        if verb == "lose":
            messages.discard(m)
        else:  # two copies are enough for any number of deliveries, and leave the rest of a bag to senders
            _require_implicitly(messages._slot(m._keys).copies == 1)
            messages._put(m._keys, {name: m._fields[name] for name in kind.payload}, copies=2)

    act.__name__ = f"{verb}_{kind.name}"
    act.__annotations__ = {"m": kind}
    act.__doc__ = f"The network {verb}s a message."
    return ActionFunction(act)
