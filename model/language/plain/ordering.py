"""Gives `log == sorted(log)` its meaning, for `functions.py` and `operators.py`.

A proof for all sizes has no formula for a sorted list. But that comparison needs none, since it only says that no
element exceeds the next. So `sorted(log)` gives a placeholder, and any other use of the placeholder is refused.
"""

from __future__ import annotations

from operator import is_
from typing import Any, NoReturn

from tidegauge.model.language.plain.items import Items, list_zipped_items, map_items, quantify
from tidegauge.model.language.plain.paths import refuse
from tidegauge.model.language.values.composites import load
from tidegauge.model.language.values.containers import SequenceValue, copy_of
from tidegauge.model.language.values.sizeless import is_same, is_symbolic


class SortedList(Items):
    """The result of `sorted` on a list of numbers from the state."""

    def __init__(self, numbers: SequenceValue[Any]) -> None:
        super().__init__("list", self._refuse)
        self._numbers = copy_of(numbers)

    def _refuse(self, *_: object) -> NoReturn:
        refuse("sorted() of a list can only be compared with that list", "Write log == sorted(log), or use min or max")

    def equals(self, other: SequenceValue[Any]) -> Any:
        numbers = self._numbers
        if not _is_same_list(numbers, other):
            self._refuse()
        neighbours = list_zipped_items([numbers, numbers.drop(1)])
        return quantify(map_items(neighbours, lambda pair: pair[0] <= pair[1]), is_all=True)


def _is_same_list(numbers: SequenceValue[Any], other: SequenceValue[Any]) -> bool:
    if is_symbolic(numbers):
        return is_same(numbers, other)
    return numbers._domain == other._domain and all(map(is_, load(numbers), load(other)))
