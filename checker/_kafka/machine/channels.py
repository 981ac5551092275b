"""What a step may do to the messages of one pair, under `per_pair`. This is trusted code.

A *pair* is a sender and a receiver. Its messages of one kind are a list of *slots*, the oldest first. A `Place`
(`in_flight.py`) is one slot, and its `channel` has the cells of all. A step's *parties* are the actors that take it.

A send or a receipt moves the pair's other messages, so the rule is about the whole list. A sender appends, and cannot
know what the list holds: it must append to every list what it would append to an empty one. A receiver removes only
messages that its guard needs. So `may_change_pair` demands that

    the list after the step == the list before it - some needed messages + what the step leaves in an empty list
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from itertools import chain, pairwise, product

from tidegauge.checker._kafka.machine.cells import effect, lowest
from tidegauge.checker._kafka.machine.in_flight import Place
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.messages import RECEIVER, SENDER
from tidegauge.model.language._internal.pairs import appended, choose_cells, has_message, without
from tidegauge.model.language._internal.step_invariants import substituted
from tidegauge.model.language.protocol import Step

#: A pair's list, oldest first. Each slot has the values of one message's cells.
_Slots = list[Sequence[ex.Expr]]


def may_change_pair(place: Place, step: Step, parties: Collection[str]) -> ex.Expr:
    """Return the condition that the step only sends as one of its parties, or consumes for one."""
    if _is_private(place, parties):
        return ex.TRUE
    after = _after(place, step)
    sent = _sent(place, step, parties)
    # A list with a gap is unreachable, so the step may do anything to it.
    ways = [_has_gap(place)]
    for is_needed, left in _receipts(place, step, parties):
        ways.append(ex.conjunction((is_needed, _equal(after, _extended(left, sent)))))
    return ex.disjunction(ways)


def consumes(place: Place, step: Step, parties: Collection[str]) -> ex.Expr:
    """Return the condition that the step makes the list shorter."""
    if _is_private(place, parties):
        return ex.FALSE
    slots = zip(_before(place), _after(place, step), strict=True)
    return ex.disjunction(ex.conjunction((has_message(old), ex.negate(has_message(new)))) for old, new in slots)


def fills(place: Place, step: Step, parties: Collection[str]) -> ex.Expr:
    """Return the condition that the step sends a message for each slot, and so pushes out all older ones."""
    sent = _sent(place, step, parties)
    if not sent or _is_private(place, parties):
        return ex.FALSE
    return has_message(sent[-1])


def _is_private(place: Place, parties: Collection[str]) -> bool:
    """Whether a party sends these messages to itself, so that no other has them."""
    return any(place.ends[SENDER, each] is place.ends[RECEIVER, each] is ex.TRUE for each in parties)


def _before(place: Place) -> _Slots:
    """Give the list of the place's pair before a step."""
    return [[cell.read() for cell in cells] for cells in place.channel]


def _after(place: Place, step: Step) -> _Slots:
    """Give that list after the step."""
    values = effect(step)
    return [[values.get(cell.number, cell.read()) for cell in cells] for cells in place.channel]


def _equal(one: _Slots, other: _Slots) -> ex.Expr:
    return ex.conjunction(map(ex.equal, chain(*one), chain(*other)))


def _has_gap(place: Place) -> ex.Expr:
    """Return the condition that an empty slot comes before a message. No send or receipt leads to such a state."""
    is_held = map(has_message, _before(place))
    return ex.disjunction(ex.conjunction((ex.negate(older), newer)) for older, newer in pairwise(is_held))


def _sent(place: Place, step: Step, parties: Collection[str]) -> _Slots:
    """Give what the step may append: if a party is the sender, what it would leave in an empty list."""
    if place.is_end(SENDER, parties) is not ex.TRUE:
        return []
    if_empty = {cell.number: lowest(cell) for cell in chain(*place.channel)}
    return [[substituted(each, if_empty) for each in values] for values in _after(place, step)]


def _extended(slots: _Slots, sent: _Slots) -> _Slots:
    """Give the list with these messages appended. An empty slot among them appends nothing."""
    for message in sent:
        # `choose_cells(condition, a, b)` is `a if condition else b`, cell by cell.
        longer = appended(slots, [*map(has_message, slots)], message, choose_cells)
        slots = [choose_cells(has_message(message), new, old) for new, old in zip(longer, slots, strict=True)]
    return slots


def _receipts(place: Place, step: Step, parties: Collection[str]) -> Iterator[tuple[ex.Expr, _Slots]]:
    """Yield the outcome for each set of messages that the step may consume, including the empty set.

    That is the condition that the guard needs all those messages, and the list without them."""
    is_receiver = place.is_end(RECEIVER, parties) is ex.TRUE
    read = {*ex.cells_read(step.enabled)} if is_receiver else set()
    empty = [*map(lowest, place.cells)]
    # The guard needs a message if it is false without it.
    emptied = ({cell.number: lowest(cell) for cell in cells} for cells in place.channel)
    needs = [ex.negate(substituted(step.enabled, each)) for each in emptied]
    # Each slot is consumed or not. It can be consumed only if the guard reads it.
    choices = [(ex.FALSE, ex.TRUE) if cells[0].number in read else (ex.FALSE,) for cells in place.channel]
    for is_chosen in product(*choices):
        is_needed = ex.conjunction(need for need, chosen in zip(needs, is_chosen, strict=True) if chosen is ex.TRUE)
        yield is_needed, without(_before(place), is_chosen, empty, choose_cells)
