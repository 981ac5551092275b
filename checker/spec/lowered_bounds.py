"""Names the bounds that make a machine read its large numbers as small ones.

No search reaches `lag > 100`, but one does reach `lag > 2`. That copy has the further bound `{"100 read as": 2}`, so
its runs can be stored, explained and exported like any other, and say what was lowered.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from typing import Final

from tidegauge.checker.base.text import listed

#: Smaller numbers stay as they are. No original has a larger one, apart from its bounds.
LEAST_LOWERED: Final = 4
#: Searches reach numbers up to this one.
LARGEST_SEARCHED: Final = 6
_SUFFIX: Final = " read as"


def is_reading(name: str) -> bool:
    return bool(re.fullmatch(f"[0-9]{{1,40}}{_SUFFIX}", name))


def list_readings(bounds: Mapping[str, int]) -> tuple[tuple[int, int], ...]:
    """Return each number that these bounds lower, with what it is read as."""
    return tuple((int(name.removesuffix(_SUFFIX)), value) for name, value in bounds.items() if is_reading(name))


def without_readings(bounds: Mapping[str, int]) -> dict[str, int]:
    return {name: value for name, value in bounds.items() if not is_reading(name)}


def describe_readings(bounds: Mapping[str, int]) -> str:
    return listed([f"{name} {value}" for name, value in bounds.items() if is_reading(name)])


def choose_lowered_bounds(literals: Collection[int], parameters: Mapping[str, int]) -> dict[str, int]:
    """Return the bounds that lower an edit's large numbers. They keep their order, and whether they are adjacent."""
    numbers = sorted({0, *literals, *parameters.values()})
    previous = reading = max(number for number in numbers if number < LEAST_LOWERED)
    readings: dict[int, int] = {}
    for number in numbers[numbers.index(reading) + 1 :]:
        reading += min(2, number - previous)
        readings[number] = reading
        previous = number
    bounds = {f"{number}{_SUFFIX}": reading for number, reading in readings.items() if reading < number}
    return bounds and bounds | {name: readings.get(value, value) for name, value in parameters.items()}
