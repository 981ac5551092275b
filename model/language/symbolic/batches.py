"""Gives a formula to a loop that appends a batch, although each turn reads the length that the earlier turns have left.

    for entry in batch:
        own.epoch_cache = epoch_cache.assigned(own.epoch_cache, entry.epoch, len(own.log))
        own.log.append(entry)

`loop_summary.py` runs one arbitrary turn, with an unknown U in each part of the state that the loop assigns, and hands
its assignments to `summarise_batch`. Two kinds of assignment belong to a batch:

- An append. The list after the loop is a `FOLD` of appends whose elements do not read the list.
- A call of a function that has a formula for a series of calls at consecutive offsets, as Kafka's epoch cache does.
  The function says so through `note_offset_update`.

All of them must stand under one test, which holds in consecutive turns. The length of U is then known in every turn, so
the rest of the body may read that length. Any other read leaves U in a formula, which the caller refuses.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

from tidegauge.model.language.staging.draft import symbolic_draft
from tidegauge.model.language.symbolic import terms as t
from tidegauge.model.language.symbolic.consecutive_turns import Turns, add, find_turns, measure_growth, subtract
from tidegauge.model.language.symbolic.draft import Path, SymbolicDraft, Write
from tidegauge.model.language.symbolic.loops import Loop, Span
from tidegauge.model.language.symbolic.scalars import Value, term_of, wrap
from tidegauge.model.language.symbolic.terms import Op, Term


class Batch(NamedTuple):
    """The value of each of the batch's parts after the loop, and what the lists' lengths are in an arbitrary turn."""

    final_values: dict[Path, Term]
    lengths: dict[Term, Term]


class _OffsetUpdate(NamedTuple):
    old_value: Term
    item: Any
    offset: Any
    repeat: Callable[..., Any]


def note_offset_update(new_value: Any, old_value: Any, item: Any, offset: Any, repeat: Callable[..., Any]) -> None:
    """Record that a function has made `new_value` from `old_value`, for a number `item` at an offset.

    `repeat(old_value, offsets, start, item_at)` must give the result of calling that function for each of the `offsets`
    in turn. They are consecutive, begin with `start`, which is not negative, and are at least one.
    """
    if isinstance(new_value, Value):
        symbolic_draft().offset_updates[new_value._term] = _OffsetUpdate(old_value._term, item, offset, repeat)


def summarise_batch(
    draft: SymbolicDraft, loop: Loop, writes: list[Write], unknowns: Mapping[Path, Term], before_loop: Term
) -> Batch:
    """Summarise the parts that an arbitrary turn's `writes` extend. The result is empty if they form no batch."""
    tests, updates = _find_updates(draft, writes, unknowns)
    if len(tests) != 1 or loop.variable.domain is not t.INTEGER:
        return Batch({}, {})
    (test,) = tests
    old_values = {path: draft.read_path(before_loop, path) for path in updates}
    # A turn can read a list's length before its own append, or after it. The latter counts one more turn.
    length_reads = [
        (t.length(sequence), t.length(old_values[path]), t.constant(own_turns))
        for path, update in updates.items()
        if update.op is Op.APPEND
        for own_turns, sequence in enumerate((unknowns[path], t.choose(test, update, unknowns[path])))
    ]
    first_lengths = {read: add(old_length, own_turns) for read, old_length, own_turns in length_reads}
    if (turns := find_turns(loop, test, first_lengths)) is None:
        return Batch({}, {})
    lengths = {
        read: add(old_length, turns.count_before(add(loop.variable, own_turns)))
        for read, old_length, own_turns in length_reads
    }
    series = _Series(loop, turns, first_lengths, lengths)
    final_values = {}
    for path, update in updates.items():
        repeat = series.repeat_append if update.op is Op.APPEND else series.repeat_offset_update
        if (value := repeat(update, old_values[path])) is None:
            return Batch({}, {})
        final_values[path] = t.choose(turns.condition, value, old_values[path])
    return Batch(final_values, lengths)


def _find_updates(
    draft: SymbolicDraft, writes: list[Write], unknowns: Mapping[Path, Term]
) -> tuple[set[Term], dict[Path, Term]]:
    """Find the parts whose only assignment is an append or an offset update. Return the tests and the new values."""
    tests = set()
    updates = {}
    for path, unknown in unknowns.items():
        part_writes = [write for write in writes if write.path[: len(path)] == path]
        if [write.path for write in part_writes] != [path]:
            continue
        value = part_writes[0].value
        is_conditional = value.op is Op.IF and value.args[2] is unknown
        test, update = value.args[:2] if is_conditional else (t.TRUE, value)
        is_append = update.op is Op.APPEND and update.args[0] is unknown
        if is_append or (update in draft.offset_updates and draft.offset_updates[update].old_value is unknown):
            tests.add(test)
            updates[path] = update
    return tests, updates


class _Series(NamedTuple):
    """The turns of a batch, with the lists' lengths in its first turn and in an arbitrary turn."""

    loop: Loop
    turns: Turns
    first_lengths: Mapping[Term, Term]
    lengths: Mapping[Term, Term]

    def repeat_append(self, update: Term, old_list: Term) -> Term:
        key = self.loop.variable
        list_so_far = t.node(Op.SO_FAR, old_list.domain, key, value="list")
        step = t.node(Op.APPEND, old_list.domain, list_so_far, t.substitute(update.args[1], self.lengths))
        keys = t.node(Op.RANGE, self.loop.over.domain, self.turns.first, self.turns.end)
        return Loop(key, keys).closed(Op.FOLD, old_list.domain, step, old_list)

    def repeat_offset_update(self, update: Term, old_value: Term) -> Term | None:
        """Return the value after the last turn, or None if the offsets may be negative or not consecutive."""
        draft = symbolic_draft()
        key = self.loop.variable
        _, first, end = self.turns
        call = draft.offset_updates[update]
        offset = term_of(call.offset)
        start = t.substitute(offset, {key: first, **self.first_lengths})
        growth = measure_growth(offset, key, self.first_lengths)
        if growth is None or sum(growth) != 1 or _find_least_value(start) < 0:
            return None
        item = t.substitute(term_of(call.item), self.lengths)

        def item_at(item_offset: Any) -> Any:
            return wrap(t.substitute(item, {key: add(first, subtract(term_of(item_offset), start))}))

        offsets = Span(t.node(Op.RANGE, self.loop.over.domain, start, add(start, subtract(end, first))))
        # The audit's bounds follow the largest constant of the user's code, to which this arithmetic must not add.
        largest = draft.largest
        new_value = term_of(call.repeat(wrap(old_value), offsets, wrap(start), item_at))
        draft.largest = largest
        return new_value


def _find_least_value(number: Term) -> float:
    """Return a value below which the number cannot be in any state."""
    match number.op:
        case Op.CONSTANT:
            return int(number.value)
        case Op.LENGTH:
            return 0
        case Op.ADD:
            return sum(map(_find_least_value, number.args))
        case Op.MAXIMUM:
            return max(map(_find_least_value, number.args))
    return -math.inf
