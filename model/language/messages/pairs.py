"""Appends to and removes from the list of messages between one sender and one receiver (`Messages.per_pair`).

The list has a fixed number of slots, with the oldest message first. It has no gaps, so equal lists are equal states.
With two slots, sending c turns [a, empty] into [a, c], and [a, b] into [b, c].

The slots and conditions are symbolic, so the code cannot branch on them. It builds every outcome, and selects with
`choose(test, a, b)`, which gives the slot `a` where the test holds and `b` elsewhere. Callers pass their own `choose`,
since `message_values` represents a slot as a list of cells (scalar expressions), and `symbolic/messages` as one term.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TypeVar

from tidegauge.model.language import expr as ex

_Slot = TypeVar("_Slot")
_Test = TypeVar("_Test")


def append_message(
    slots: Sequence[_Slot], is_occupied: Sequence[_Test], message: _Slot, choose: Callable[[_Test, _Slot, _Slot], _Slot]
) -> list[_Slot]:
    """Put a message in the first free slot. If there is none, the oldest message is lost."""
    new_slots = [*slots[1:], message]
    for index in reversed(range(len(slots))):
        with_message_here = [*slots[:index], message, *slots[index + 1 :]]
        new_slots = [
            choose(is_occupied[index], if_occupied, if_free)
            for if_occupied, if_free in zip(new_slots, with_message_here, strict=True)
        ]
    return new_slots


def remove_messages(
    slots: Sequence[_Slot], is_chosen: Sequence[_Test], empty: _Slot, choose: Callable[[_Test, _Slot, _Slot], _Slot]
) -> list[_Slot]:
    """Remove the chosen messages, and move the later ones up."""
    new_slots = list(slots)
    for index in reversed(range(len(slots))):
        without_slot = [*new_slots[:index], *new_slots[index + 1 :], empty]
        new_slots = [
            choose(is_chosen[index], if_removed, if_kept)
            for if_removed, if_kept in zip(without_slot, new_slots, strict=True)
        ]
    return new_slots


def choose_cells(test: ex.Expr, then: Sequence[ex.Expr], otherwise: Sequence[ex.Expr]) -> Sequence[ex.Expr]:
    """Choose between two slots that are given as their cells."""
    return [ex.choose(test, then_cell, else_cell) for then_cell, else_cell in zip(then, otherwise, strict=True)]


def has_message(slot: Sequence[ex.Expr]) -> ex.Expr:
    """Test the first cell of a slot, which counts its copies."""
    return ex.less(ex.constant(0), slot[0])
