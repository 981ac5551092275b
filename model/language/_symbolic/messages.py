"""Operations on messages that build terms. Each changes a whole table, so that the export can give it a name."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from itertools import product
from typing import Any

from tidegauge.model.language._internal import message_values as cells
from tidegauge.model.language._internal import pairs
from tidegauge.model.language._internal.clashes import Misuse
from tidegauge.model.language._internal.draft import symbolic_draft
from tidegauge.model.language._internal.message_values import Fields, Keys, after_sending
from tidegauge.model.language._internal.messages import Kind, Messages
from tidegauge.model.language._symbolic import loops
from tidegauge.model.language._symbolic import terms as t
from tidegauge.model.language._symbolic.containers import RecordValue
from tidegauge.model.language._symbolic.scalars import CONTAINERS, every, term_of, wrap
from tidegauge.model.language._symbolic.terms import Op, Term
from tidegauge.model.language.domains import Scalar


def sent(kind: Kind, table: Term, keys: Sequence[Term], payload: Sequence[Term], copies: int | None = None) -> Term:
    def filled(slot: Term) -> Term:
        return t.node(Op.RECORD, kind.slot, term_of(copies or after_sending(kind, wrap(slot))), *payload)

    return _changed(table, keys, filled)


def discarded(kind: Kind, table: Term, keys: Sequence[Term]) -> Term:
    def less(slot: Term) -> Term:
        copies = wrap(slot).copies
        empty = t.lowest(kind.slot)
        if kind.most == 1:
            return empty
        return t.choose(
            term_of(copies > 1), t.node(Op.WITH, kind.slot, slot, term_of(copies - 1), value="copies"), empty
        )

    return _changed(table, keys, less)


def appended(kind: Kind, table: Term, pair: Sequence[Term], payload: Sequence[Term]) -> Term:
    """Add a message to the list of a pair."""

    def longer(row: Term) -> Term:
        slots = _slots(kind, row)
        is_held = [term_of(wrap(each).copies > 0) for each in slots]
        return _with_slots(row, pairs.appended(slots, is_held, _one_copy(kind, payload), t.choose))

    return _changed(table, pair, longer)


def dropped(kind: Kind, table: Term, pair: Sequence[Term], is_chosen: Sequence[Term]) -> Term:
    """Remove the chosen messages from the list of a pair."""

    def shorter(row: Term) -> Term:
        return _with_slots(row, pairs.without(_slots(kind, row), is_chosen, t.lowest(kind.slot), t.choose))

    return _changed(table, pair, shorter)


def _one_copy(kind: Kind, payload: Sequence[Term]) -> Term:
    return t.node(Op.RECORD, kind.slot, t.constant(1), *payload)


def _slots(kind: Kind, row: Term) -> list[Term]:
    return [t.entry(row, t.constant(at)) for at in range(kind.per_pair)]


def _with_slots(row: Term, slots: Sequence[Term]) -> Term:
    for at, slot in enumerate(slots):
        row = t.node(Op.PUT, row.domain, row, t.constant(at), slot)
    return row


def _changed(table: Term, keys: Sequence[Term], change: Callable[[Term], Term]) -> Term:
    """Nothing is simplified, so the result has the same form for any table."""
    if not keys:
        return change(table)
    inner = _changed(t.node(Op.ENTRY, table.domain.value, table, keys[0]), keys[1:], change)
    return t.node(Op.PUT, table.domain, table, keys[0], inner)


def _inside(domain: Scalar, value: object) -> Term:
    key = term_of(value, domain)
    keys = every(domain)
    over = symbolic_draft().ranges.get(key)
    return t.TRUE if over and (over.op, over.args) == (keys.op, keys.args) else t.has(keys, key)


class KindValue(cells.KindValue):
    def _terms(self, keys: Keys) -> list[Term]:
        return list(map(term_of, keys, self._kind.keys.values()))

    def _given(self, fields: Fields) -> Term:
        """That the given key fields are in their domains."""
        return t.both(*(_inside(domain, fields[name]) for name, domain in self._kind.keys.items() if name in fields))

    def _key(self, name: str, fields: Fields) -> Any:
        return wrap(term_of(fields[name], self._kind.keys[name]), self._kind.keys[name])

    def _quantified(self, is_all: bool, fields: Fields, body: Callable[[Keys], Any]) -> Any:
        def over(names: list[str], keys: Keys) -> Any:
            if not names:
                return body(keys)
            if names[0] in fields:
                return over(names[1:], (*keys, self._key(names[0], fields)))
            cases = self._each(names[0], lambda key: over(names[1:], (*keys, key)), body)
            terms = (loops.quantified(Op.ALL if is_all else Op.ANY, opened, each) for opened, each in cases)
            return wrap(t.junction(Op.AND if is_all else Op.OR, terms))

        given = wrap(self._given(fields))
        found = over(list(self._kind.keys), ())
        return loops.implies(given, found) if is_all else given & found

    def _each(self, name: str, body: Callable[[Any], Any], site: Any) -> Iterator[tuple[list[loops.Loop], Term]]:
        """The condition for a variable or, if Python has asked for its value, for each member."""
        for loop, _, held in loops.through(every(self._kind.keys[name]), body, (site.__code__, name)):
            open_loops = []
            if loop:
                loop.name = name
                open_loops.append(loop)
            yield open_loops, term_of(held, t.BOOLEAN)

    def _count(self, fields: Fields, body: Callable[[Keys], Any]) -> Any:
        """A binder counts over one key field, so the others are listed."""
        domains = {name: each for name, each in self._kind.keys.items() if name not in fields}
        free = sorted(domains, key=lambda name: loops.listed(every(domains[name])) is None)
        given = wrap(self._given(fields))
        total = wrap(t.ZERO)

        def holds(chosen: Fields) -> Any:
            return given & body(tuple(self._key(name, {**fields, **chosen}) for name in self._kind.keys))

        for keys in product(*(list(domains[name]) for name in free[:-1])):
            lasts = domains[free[-1]] if free else [None]
            total += loops.count(holds(dict(zip(free, (*keys, each), strict=False))) for each in lasts)
        return total

    def _put(self, keys: Keys, payload: Fields, copies: int | None = None) -> None:
        kind = self._kind
        terms = self._checked_payload(keys, payload)
        setattr(self._net, kind.name, wrap(sent(kind, self._slot(())._term, self._terms(keys), terms, copies)))

    def _checked_payload(self, keys: Keys, payload: Fields) -> list[Term]:
        """Check the keys of a new message, and give the terms of its payload."""
        kind = self._kind
        symbolic_draft().check(
            self._given(dict(zip(kind.address, keys, strict=True))), "sends a key outside its domain"
        )
        return [term_of(each, kind.slot.fields[name]) for name, each in payload.items()]

    def _remove(self, fields: Fields) -> None:
        def less(table: Term, inner: list[Term], keys: Keys) -> tuple[Term, Term]:
            return discarded(self._kind, table, inner), term_of(self._carries(keys, fields))

        self._change(fields, less)

    def _change(self, fields: Fields, change: Callable[[Term, list[Term], Keys], tuple[Term, Term]]) -> None:
        """Change each address that the fields select. `change` takes a part of the table, the keys into that part and
        the whole address. It gives the new part, and the condition under which that replaces the old one."""
        names = list(self._kind.address)

        def rest(keys: Keys) -> Any:
            old = self._slot(keys)
            left = names[len(keys) :]
            if any(name not in fields for name in left):
                is_free = left[0] not in fields
                return old.mapped(
                    lambda key, row: loops.where(is_free or key == fields[left[0]], rest((*keys, key)), row)
                )
            whole = (*keys, *(self._key(name, fields) for name in left))
            new, applies = change(old._term, self._terms(whole)[len(keys) :], whole)
            return wrap(t.choose(t.both(self._given(fields), applies), new, old._term))

        setattr(self._net, self._kind.name, rest(()))

    def _fail(self, keys: Keys, condition: Any, what: Misuse) -> None:  # noqa: ARG002  # a check has no cell
        symbolic_draft().check(t.negate(term_of(condition)), what)


class PairsValue(cells.PairsValue, KindValue):
    def _append(self, pair: Keys, payload: Fields) -> Any:
        kind = self._kind
        terms = self._checked_payload(pair, payload)
        setattr(self._net, kind.name, wrap(appended(kind, self._slot(())._term, self._terms(pair), terms)))
        return wrap(_one_copy(kind, terms))

    def _drop(self, fields: Fields, chosen: Callable[[Keys], list[Any]]) -> None:
        def less(table: Term, inner: list[Term], pair: Keys) -> tuple[Term, Term]:
            return dropped(self._kind, table, inner, [*map(term_of, chosen(pair))]), t.TRUE

        self._change(fields, less)


class MessagesValue(RecordValue):
    def __getattr__(self, name: str) -> Any:
        self._table(name)
        kind = self._domain._kinds[name]
        return PairsValue(kind, self) if kind.per_pair else KindValue(kind, self)

    def _table(self, name: str) -> Any:
        return super().__getattr__(name)


CONTAINERS[Messages] = MessagesValue
