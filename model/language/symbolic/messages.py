"""Sends, discards and queries messages when a model runs with unknown bounds, for proofs for all sizes and for TLA+.

The network has a table for each kind of message. If a kind has the key fields `sender` and `epoch`, then
`table[sender][epoch]` is a slot, with the number of copies in flight and the other fields (the payload). A `per_pair`
kind instead has a short list of slots for each sender and receiver.

With known bounds, the base classes visit A's slot for every epoch. (Their module is imported as `cells`, since they
work on the state's single integers.) With an unknown number of epochs, these subclasses build a formula instead:

    any message from A?     `_quantify`          for some e: table[A][e].copies > 0
    how many from A?        `_count`             the size of {e: table[A][e].copies > 0}
    discard those from A    `_change_selected`   {s: {e: table[s][e] less one copy} if s == A else table[s]}

Such a formula is a `Term`, a tree made by `t.node(operator, type, *operands)`. `t.choose` is if-then-else, and
`t.lowest(kind.slot)` is an empty slot. `wrap` gives a term Python's operators and attributes, and `term_of` unwraps it.

Each `table_after_…` function maps a whole table to a new one, so that the export to TLA+ can give the operation a name.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from itertools import product
from typing import Any

from tidegauge.model.language.domains import Range, Scalar
from tidegauge.model.language.messages import message_values as cells
from tidegauge.model.language.messages import pairs
from tidegauge.model.language.messages.message_values import Fields, Keys, count_copies_after_send
from tidegauge.model.language.messages.messages import Kind, Messages
from tidegauge.model.language.staging.clashes import Misuse
from tidegauge.model.language.staging.draft import symbolic_draft
from tidegauge.model.language.symbolic import loops
from tidegauge.model.language.symbolic import terms as t
from tidegauge.model.language.symbolic.containers import RecordValue
from tidegauge.model.language.symbolic.scalars import CONTAINERS, every, term_of, wrap
from tidegauge.model.language.symbolic.terms import Op, Term


def table_after_send(
    kind: Kind, table: Term, keys: Sequence[Term], payload: Sequence[Term], copies: int | None = None
) -> Term:
    """Write a message to its slot. `copies` overrides the usual count, for a duplicate that the network makes."""

    def fill_slot(slot: Term) -> Term:
        return t.node(Op.RECORD, kind.slot, term_of(copies or count_copies_after_send(kind, wrap(slot))), *payload)

    return _update_nested(table, keys, fill_slot)


def table_after_discard(kind: Kind, table: Term, keys: Sequence[Term]) -> Term:
    """Remove one copy of the message at these keys. Removing the last copy also clears the payload."""

    def remove_copy(slot: Term) -> Term:
        copies = wrap(slot).copies
        empty = t.lowest(kind.slot)
        # `most` is how many copies a slot can hold. `WITH` is a record with one field replaced.
        if kind.most == 1:
            return empty
        return t.choose(
            term_of(copies > 1), t.node(Op.WITH, kind.slot, slot, term_of(copies - 1), value="copies"), empty
        )

    return _update_nested(table, keys, remove_copy)


def table_after_append(kind: Kind, table: Term, pair: Sequence[Term], payload: Sequence[Term]) -> Term:
    """Add a message to the list of a pair."""

    def append_to_row(row: Term) -> Term:
        slots = _list_slots(kind, row)
        is_occupied = [term_of(wrap(slot).copies > 0) for slot in slots]
        return _with_slots(row, pairs.append_message(slots, is_occupied, _make_slot(kind, payload), t.choose))

    return _update_nested(table, pair, append_to_row)


def table_after_drop(kind: Kind, table: Term, pair: Sequence[Term], is_chosen: Sequence[Term]) -> Term:
    """Remove the chosen messages from the list of a pair."""

    def remove_from_row(row: Term) -> Term:
        return _with_slots(row, pairs.remove_messages(_list_slots(kind, row), is_chosen, t.lowest(kind.slot), t.choose))

    return _update_nested(table, pair, remove_from_row)


def _make_slot(kind: Kind, payload: Sequence[Term]) -> Term:
    return t.node(Op.RECORD, kind.slot, t.constant(1), *payload)


def _list_slots(kind: Kind, row: Term) -> list[Term]:
    return [t.entry(row, t.constant(index)) for index in range(kind.per_pair)]


def _with_slots(row: Term, slots: Sequence[Term]) -> Term:
    for index, slot in enumerate(slots):
        row = t.node(Op.PUT, row.domain, row, t.constant(index), slot)
    return row


def _update_nested(table: Term, keys: Sequence[Term], change: Callable[[Term], Term]) -> Term:
    """Apply `change` to the entry at these keys. Nothing is simplified, so every table gives the same form."""
    if not keys:
        return change(table)
    # `ENTRY` reads a map at a key, and `PUT` is the map with that entry replaced.
    new_entry = _update_nested(t.node(Op.ENTRY, table.domain.value, table, keys[0]), keys[1:], change)
    return t.node(Op.PUT, table.domain, table, keys[0], new_entry)


def _is_in_domain(domain: Scalar, value: object) -> Term:
    """Return the condition that the value is among those that a key field allows."""
    key = term_of(value, domain)
    keys = every(domain)
    # A parameter or loop variable that ranges over exactly this domain needs no test.
    key_range = symbolic_draft().ranges.get(key)
    return t.TRUE if key_range and (key_range.op, key_range.args) == (keys.op, keys.args) else t.has(keys, key)


class KindValue(cells.KindValue):
    """The messages of one kind. A `fields` argument has the values by which the user selects messages.

    The base class builds `send` on `_put`, `discard` on `_remove`, and the queries on `_quantify` and `_count`. Its
    `_slot(keys)` gives the part of the table at these keys, so `_slot(())` is the whole table, a field of `_net`.

    `kind.address` has the key fields. `kind.keys` has the table's levels: the same and, with `per_pair`, the position.
    """

    def _key_terms(self, keys: Keys) -> list[Term]:
        return list(map(term_of, keys, self._kind.keys.values()))

    def _are_keys_valid(self, fields: Fields) -> Term:
        """Return the condition that the key fields among `fields` are in their domains."""
        return t.both(
            *(_is_in_domain(domain, fields[name]) for name, domain in self._kind.keys.items() if name in fields)
        )

    def _key(self, name: str, fields: Fields) -> Any:
        return wrap(term_of(fields[name], self._kind.keys[name]), self._kind.keys[name])

    def _quantify(self, is_all: bool, fields: Fields, body: Callable[[Keys], Any]) -> Any:
        """Return the condition that `body` holds for all (or else for some) of the slots whose keys match `fields`."""

        def quantify_keys(names: list[str], keys: Keys) -> Any:
            # `keys` has the keys so far, and `names` the fields still to do. Each gets its given value or a quantifier.
            if not names:
                return body(keys)
            name, *later_names = names
            if name in fields:
                return quantify_keys(later_names, (*keys, self._key(name, fields)))
            cases = self._apply_over_key(name, lambda key: quantify_keys(later_names, (*keys, key)), site=body)
            terms = (loops.quantify_loops(Op.ALL if is_all else Op.ANY, open_loops, term) for open_loops, term in cases)
            return wrap(t.junction(Op.AND if is_all else Op.OR, terms))

        # A key outside its domain selects no message.
        keys_are_valid = wrap(self._are_keys_valid(fields))
        condition = quantify_keys(list(self._kind.keys), ())
        return loops.implies(keys_are_valid, condition) if is_all else keys_are_valid & condition

    def _apply_over_key(
        self, name: str, body: Callable[[Any], Any], site: Any
    ) -> Iterator[tuple[list[loops.Loop], Term]]:
        """Call `body` with a variable for one key field, and yield that variable's loop with the resulting condition.

        A body such as `RANKS[m.sender.position] > 0` raises an error on a variable. The checker then notes `loop_id`
        and runs the model's function again. This time, yield a condition for each real key, with no loop to quantify.
        """
        loop_id = site.__code__, name  # `site` is a new closure in each run, but its code stays the same
        for loop, _, condition in loops.apply_over_range(every(self._kind.keys[name]), body, site=loop_id):
            open_loops = []
            if loop:
                loop.name = name
                open_loops.append(loop)
            yield open_loops, term_of(condition, t.BOOLEAN)

    def _count(self, fields: Fields, body: Callable[[Keys], Any]) -> Any:
        """Count the slots that match `fields` and satisfy `body`.

        A set's size can count over only one key, so all messages are counted as "those from A + those from B + …".
        """
        domains = {name: domain for name, domain in self._kind.keys.items() if name not in fields}
        # Sort a key with an unknown number of values to the end, where it is the one that is counted over.
        free_keys = sorted(domains, key=lambda name: loops.enumerate_range(every(domains[name])) is None)
        keys_are_valid = wrap(self._are_keys_valid(fields))
        total = wrap(t.ZERO)

        def holds(chosen_keys: Fields) -> Any:
            return keys_are_valid & body(tuple(self._key(name, {**fields, **chosen_keys}) for name in self._kind.keys))

        # Add up a count over the last free key for each combination of the others. With no free key, the dummy `[None]`
        # tests the one selected slot.
        for keys in product(*(list(domains[name]) for name in free_keys[:-1])):
            last_domain: Any = domains[free_keys[-1]] if free_keys else [None]
            if isinstance(last_domain, Range) and loops.enumerate_range(every(last_domain)) is not None:
                # The prover does not support the size of a set of numbers. Given a list in place of a domain,
                # `loops.count` adds up a 0 or 1 for each member.
                last_domain = list(last_domain)
            total += loops.count(holds(dict(zip(free_keys, (*keys, each), strict=False))) for each in last_domain)
        return total

    def _put(self, keys: Keys, payload: Fields, copies: int | None = None) -> None:
        kind = self._kind
        terms = self._check_and_convert(keys, payload)
        setattr(
            self._net,
            kind.name,
            wrap(table_after_send(kind, self._slot(())._term, self._key_terms(keys), terms, copies)),
        )

    def _check_and_convert(self, keys: Keys, payload: Fields) -> list[Term]:
        """Make it a model error if a new message's keys are out of range, and return its payload as terms."""
        kind = self._kind
        symbolic_draft().check(
            self._are_keys_valid(dict(zip(kind.address, keys, strict=True))), "sends a key outside its domain"
        )
        return [term_of(value, kind.slot.fields[name]) for name, value in payload.items()]

    def _remove(self, fields: Fields) -> None:
        """Discard one copy of each message whose keys and payload match `fields`."""

        def discard_slot(part: Term, keys_in_part: list[Term], address: Keys) -> tuple[Term, Term]:
            return table_after_discard(self._kind, part, keys_in_part), term_of(self._payload_matches(address, fields))

        self._change_selected(fields, discard_slot)

    def _change_selected(self, fields: Fields, change: Callable[[Term, list[Term], Keys], tuple[Term, Term]]) -> None:
        """Change the table at each address (combination of key fields) that `fields` selects.

        `change` takes a part of the table, the keys into that part and the whole address. It returns the new part, and
        the condition under which that replaces the old part.
        """
        names = list(self._kind.address)

        def rebuild_part(keys: Keys) -> Any:
            old_part = self._slot(keys)
            remaining = names[len(keys) :]
            # To select by epoch alone, rebuild each sender's row with `mapped`. Within a row, all remaining keys are
            # given, so one call of `change` is enough.
            if any(name not in fields for name in remaining):
                is_free = remaining[0] not in fields
                return old_part.mapped(
                    lambda key, row: loops.where(
                        is_free or key == fields[remaining[0]], rebuild_part((*keys, key)), row
                    )
                )
            address = (*keys, *(self._key(name, fields) for name in remaining))
            new_part, applies = change(old_part._term, self._key_terms(address)[len(keys) :], address)
            return wrap(t.choose(t.both(self._are_keys_valid(fields), applies), new_part, old_part._term))

        setattr(self._net, self._kind.name, rebuild_part(()))

    def _fail_if(self, keys: Keys, condition: Any, what: Misuse) -> None:  # noqa: ARG002  # a check has no cell
        symbolic_draft().check(t.negate(term_of(condition)), what)


class PairsValue(cells.PairsValue, KindValue):
    """The messages of a `per_pair` kind. `send` calls `_append`, and `discard` calls `_drop`.

    `chosen(pair)` gives, for each slot of a pair, the condition that its message is to be removed.
    """

    def _append(self, pair: Keys, payload: Fields) -> Any:
        kind = self._kind
        terms = self._check_and_convert(pair, payload)
        setattr(
            self._net, kind.name, wrap(table_after_append(kind, self._slot(())._term, self._key_terms(pair), terms))
        )
        return wrap(_make_slot(kind, terms))

    def _drop(self, fields: Fields, chosen: Callable[[Keys], list[Any]]) -> None:
        def drop_from_row(part: Term, keys_in_part: list[Term], pair: Keys) -> tuple[Term, Term]:
            return table_after_drop(self._kind, part, keys_in_part, [*map(term_of, chosen(pair))]), t.TRUE

        self._change_selected(fields, drop_from_row)


class MessagesValue(RecordValue):
    """The network variable as a model's code sees it, with an attribute for each kind of message."""

    def __getattr__(self, name: str) -> Any:
        # This raises an error if there is no such kind.
        self._table(name)
        kind = self._domain._kinds[name]
        return PairsValue(kind, self) if kind.per_pair else KindValue(kind, self)

    def _table(self, name: str) -> Any:
        return super().__getattr__(name)


# Make `wrap` use this class for a variable that is declared as `Messages`.
CONTAINERS[Messages] = MessagesValue
