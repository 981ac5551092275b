"""The rules for what a step may do to a channel: the queue of one kind of message from one sender to one receiver.

A user gets channels by declaring messages with `per_pair`. `locality.py` proves these conditions by SAT, so that a
design cannot pass by taking back or altering a message in flight. A channel is a list of slots, the oldest first, and
each slot has the cells (scalars of the state) of one message. Any `slot` gives access to its whole `channel`.

A send or a receipt moves the other messages, so the rule is about the whole list. A sender cannot know what the list
holds, so it must append to every list what it would append to an empty list. A receiver removes only messages that its
guard needs. So `may_change_channel` demands that

    the list after the step == the list before it - some needed messages + what the step leaves in an empty list

`participants` are the brokers, or the controller, that take the step.

For example, a receiver whose guard needs `m1` may turn `[m1, m2]` into `[m2]`, and a sender may append `m3`. A sender
may not turn it into `[m1]`. All conditions are expressions over the state before the step.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from itertools import chain, pairwise, product

from tidegauge.checker.kafka.machine.comparison.cells import assignments_of, reset_value
from tidegauge.checker.kafka.machine.comparison.in_flight import MessageSlot
from tidegauge.model.language import expr as ex
from tidegauge.model.language.messages.messages import RECEIVER, SENDER
from tidegauge.model.language.messages.pairs import append_message, choose_cells, has_message, remove_messages
from tidegauge.model.language.protocol import Step
from tidegauge.model.language.staging.step_invariants import substitute_cells

#: A channel's contents, oldest first. Each slot has the values of one message's cells.
_Slots = list[Sequence[ex.Expr]]


def may_change_channel(slot: MessageSlot, step: Step, participants: Collection[str]) -> ex.Expr:
    """Return the condition that the step only sends as a participant, or consumes for a participant."""
    if _is_self_channel(slot, participants):
        return ex.TRUE
    after = _contents_after(slot, step)
    sent_messages = _messages_sent(slot, step, participants)
    # A list with a gap is unreachable, so the step may do anything to it.
    allowed_cases = [_has_gap(slot)]
    for is_needed, remaining in _possible_receipts(slot, step, participants):
        allowed_cases.append(
            ex.conjunction((is_needed, _contents_equal(after, _append_messages(remaining, sent_messages))))
        )
    return ex.disjunction(allowed_cases)


def consumes_message(slot: MessageSlot, step: Step, participants: Collection[str]) -> ex.Expr:
    """Return the condition that the step makes the list shorter."""
    if _is_self_channel(slot, participants):
        return ex.FALSE
    slots = zip(_contents_before(slot), _contents_after(slot, step), strict=True)
    return ex.disjunction(ex.conjunction((has_message(old), ex.negate(has_message(new)))) for old, new in slots)


def fills_channel(slot: MessageSlot, step: Step, participants: Collection[str]) -> ex.Expr:
    """Return the condition that the step sends a message for each slot, and so pushes out all older ones."""
    sent_messages = _messages_sent(slot, step, participants)
    if not sent_messages or _is_self_channel(slot, participants):
        return ex.FALSE
    return has_message(sent_messages[-1])


def _is_self_channel(slot: MessageSlot, participants: Collection[str]) -> bool:
    """Whether a participant sends these messages to itself, so that they are as good as its own state."""
    # `ends` has the condition that an actor is the sender or the receiver. For a channel, that is a constant.
    return any(slot.ends[SENDER, actor] is slot.ends[RECEIVER, actor] is ex.TRUE for actor in participants)


def _contents_before(slot: MessageSlot) -> _Slots:
    return [[cell.read() for cell in cells] for cells in slot.channel]


def _contents_after(slot: MessageSlot, step: Step) -> _Slots:
    values = assignments_of(step)
    return [[values.get(cell.number, cell.read()) for cell in cells] for cells in slot.channel]


def _contents_equal(slots: _Slots, other_slots: _Slots) -> ex.Expr:
    return ex.conjunction(map(ex.equal, chain(*slots), chain(*other_slots)))


def _has_gap(slot: MessageSlot) -> ex.Expr:
    """Return the condition that an empty slot comes before a message. No send or receipt leads to such a state."""
    is_occupied = map(has_message, _contents_before(slot))
    return ex.disjunction(ex.conjunction((ex.negate(older), newer)) for older, newer in pairwise(is_occupied))


def _messages_sent(slot: MessageSlot, step: Step, participants: Collection[str]) -> _Slots:
    """Return what the step may append: if a participant is the sender, what the step would leave in an empty list."""
    if slot.is_end(SENDER, participants) is not ex.TRUE:
        return []
    empty_values = {cell.number: reset_value(cell) for cell in chain(*slot.channel)}
    return [[substitute_cells(value, empty_values) for value in values] for values in _contents_after(slot, step)]


def _append_messages(slots: _Slots, sent_messages: _Slots) -> _Slots:
    """Return the list with these messages appended. An empty slot among them appends nothing."""
    for message in sent_messages:
        # `choose_cells(condition, a, b)` is `a if condition else b`, cell by cell.
        # `append_message` fills the first free slot. If there is none, the oldest message is lost.
        longer_slots = append_message(slots, [*map(has_message, slots)], message, choose_cells)
        slots = [choose_cells(has_message(message), new, old) for new, old in zip(longer_slots, slots, strict=True)]
    return slots


def _possible_receipts(
    slot: MessageSlot, step: Step, participants: Collection[str]
) -> Iterator[tuple[ex.Expr, _Slots]]:
    """Yield the outcome for each set of messages that the step may consume, including the empty set.

    That is the condition that the guard needs all those messages, and the list without them."""
    is_receiver = slot.is_end(RECEIVER, participants) is ex.TRUE
    guard_cells = {*ex.cells_read(step.enabled)} if is_receiver else set()
    empty_slot = [*map(reset_value, slot.cells)]
    # The guard needs a message if it is false without it.
    slot_resets = ({cell.number: reset_value(cell) for cell in cells} for cells in slot.channel)
    needs = [ex.negate(substitute_cells(step.enabled, reset)) for reset in slot_resets]
    # Each slot is consumed or not. It can be consumed only if the guard reads it.
    # A slot's first cell says whether it holds a message.
    choices = [(ex.FALSE, ex.TRUE) if cells[0].number in guard_cells else (ex.FALSE,) for cells in slot.channel]
    for is_chosen in product(*choices):
        is_needed = ex.conjunction(need for need, choice in zip(needs, is_chosen, strict=True) if choice is ex.TRUE)
        yield is_needed, remove_messages(_contents_before(slot), is_chosen, empty_slot, choose_cells)
