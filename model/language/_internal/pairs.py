"""The messages of one sender and receiver, under `per_pair`: a list in a fixed number of slots, the oldest first.

The list has no gaps, so equal lists are equal states. These functions serve any form of slot: `choose(test, a, b)`
gives the slot `a` where the test holds, and `b` elsewhere.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TypeVar

from tidegauge.model.language import expr as ex

_Slot = TypeVar("_Slot")
_Test = TypeVar("_Test")


def appended(
    slots: Sequence[_Slot], is_held: Sequence[_Test], new: _Slot, choose: Callable[[_Test, _Slot, _Slot], _Slot]
) -> list[_Slot]:
    """Put a message in the first free slot. If there is none, the oldest message is lost."""
    result = [*slots[1:], new]
    for at in reversed(range(len(slots))):
        filled = [*slots[:at], new, *slots[at + 1 :]]
        result = [choose(is_held[at], later, here) for later, here in zip(result, filled, strict=True)]
    return result


def without(
    slots: Sequence[_Slot], is_chosen: Sequence[_Test], empty: _Slot, choose: Callable[[_Test, _Slot, _Slot], _Slot]
) -> list[_Slot]:
    """Remove the chosen messages, and move the later ones up."""
    result = list(slots)
    for at in reversed(range(len(slots))):
        closed = [*result[:at], *result[at + 1 :], empty]
        result = [choose(is_chosen[at], moved, kept) for moved, kept in zip(closed, result, strict=True)]
    return result


def choose_cells(test: ex.Expr, then: Sequence[ex.Expr], otherwise: Sequence[ex.Expr]) -> Sequence[ex.Expr]:
    """Choose between two slots that are given as their cells."""
    return [ex.choose(test, one, other) for one, other in zip(then, otherwise, strict=True)]


def has_message(slot: Sequence[ex.Expr]) -> ex.Expr:
    """Test the first cell of a slot, which counts its copies."""
    return ex.less(ex.constant(0), slot[0])
