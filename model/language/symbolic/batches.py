"""Gives a formula to a loop that appends a batch, although each turn reads the length that the earlier turns have left.

    for entry in batch:
        own.epoch_cache = epoch_cache.assigned(own.epoch_cache, entry.epoch, len(own.log))
        own.log.append(entry)

`loop_summary.py` runs one arbitrary turn, with an unknown U in each part of the state that the loop assigns, and hands
its assignments to `summarise_batch`. Two kinds of assignment belong to a batch:

- One append. The list after the loop is a `FOLD` of appends whose elements do not read the list.
- A call, with that list's length, of a function that has a formula for a series of calls at consecutive offsets.
  Kafka's epoch cache has one, and says so through `note_offset_update`.

They must stand under one test, which holds in consecutive turns. The length of U is then known in every turn. Any other
read of U stays in the formula, which the caller then refuses.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial
from typing import Any, Final, NamedTuple

from tidegauge.model.language.staging.draft import symbolic_draft
from tidegauge.model.language.symbolic import terms as t
from tidegauge.model.language.symbolic.draft import Path, SymbolicDraft, Write
from tidegauge.model.language.symbolic.loops import Loop, Span
from tidegauge.model.language.symbolic.scalars import Value, term_of, wrap
from tidegauge.model.language.symbolic.terms import Op, Term

_add: Final = partial(t.arithmetic, Op.ADD)
_subtract: Final = partial(t.arithmetic, Op.SUBTRACT)


class Batch(NamedTuple):
    """The value of each of the batch's parts after the loop, and what a read of the length of U gives in any turn."""

    final_values: dict[Path, Term]
    known_reads: dict[Term, Term]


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
    list_paths = [path for path, update in updates.items() if update.op is Op.APPEND]
    if len(tests) != 1 or len(list_paths) != 1 or loop.variable.domain is not t.INTEGER:
        return Batch({}, {})
    list_path = list_paths[0]
    old_list = draft.read_path(before_loop, list_path)
    old_length = t.length(old_list)
    length_so_far = t.length(unknowns[list_path])
    if (turns := _find_turns(loop, tests.pop(), length_so_far, old_length)) is None:
        return Batch({}, {})
    has_turns, appending = turns
    first, end = appending.over.args
    earlier_count = t.arithmetic(Op.MAXIMUM, _subtract(t.arithmetic(Op.MINIMUM, loop.variable, end), first), t.ZERO)
    known_reads = {length_so_far: _add(old_length, t.choose(has_turns, earlier_count, t.ZERO))}
    _, element = updates.pop(list_path).args
    list_so_far = t.node(Op.SO_FAR, old_list.domain, loop.variable, value="list")
    step = t.node(Op.APPEND, old_list.domain, list_so_far, t.substitute(element, known_reads))
    final_values = {list_path: t.choose(has_turns, appending.closed(Op.FOLD, step.domain, step, old_list), old_list)}
    for path, update in updates.items():
        call = draft.offset_updates[update]
        if term_of(call.offset) is length_so_far:
            old_value = draft.read_path(before_loop, path)
            final_values[path] = t.choose(has_turns, _repeat_call(call, appending, old_value, old_length), old_value)
    return Batch(final_values, known_reads)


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


def _find_turns(loop: Loop, test: Term, length_so_far: Term, old_length: Term) -> tuple[Term, Loop] | None:
    """Return the condition that some turn passes the test, and a loop over those turns, if they have no gaps."""
    key = loop.variable
    start, end = loop.over.args
    first = start
    conditions = []
    for conjunct in test.args if test.op is Op.AND else (test,):
        if key not in conjunct.free:
            conditions.append(conjunct)
        elif conjunct.op is Op.LESS and conjunct.args[0] is key and key not in conjunct.args[1].free:
            end = t.arithmetic(Op.MINIMUM, end, conjunct.args[1])
        elif conjunct.op is Op.EQUAL and {*conjunct.args} == {key, length_so_far}:
            # The list keeps its length until the key has reached it. From then on, both grow by one in each turn.
            first = old_length
            conditions.append(t.compare(Op.AT_MOST, start, first))
        else:
            return None
    has_turns = t.both(*conditions, t.compare(Op.LESS, first, end))
    return has_turns, Loop(key, t.node(Op.RANGE, loop.over.domain, first, end))


def _repeat_call(call: _OffsetUpdate, appending: Loop, old_value: Term, start: Term) -> Term:
    """Return the value after a call in each turn that appends. The first of them has the offset `start`."""
    draft = symbolic_draft()
    first, end = appending.over.args
    item = term_of(call.item)

    def item_at(offset: Any) -> Any:
        return wrap(t.substitute(item, {appending.variable: _add(first, _subtract(term_of(offset), start))}))

    offsets = Span(t.node(Op.RANGE, appending.over.domain, start, _add(start, _subtract(end, first))))
    # The audit's bounds follow the largest constant of the user's code, to which this arithmetic must not add.
    largest = draft.largest
    new_value = term_of(call.repeat(wrap(old_value), offsets, wrap(start), item_at))
    draft.largest = largest
    return new_value
