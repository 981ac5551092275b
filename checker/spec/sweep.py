"""Reads a spec's `[sweep]` table, which lists several values for some bounds, such as `epochs = [2, 3]`.

Each combination of the values is a point, and `Spec.points` makes a spec for each point.

>>> [point_name(point) for point in points_of({"epochs": (2, 3), "log_size": (1,)})]
['epochs-2-log-size-1', 'epochs-3-log-size-1']
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import product
from typing import Final

from tidegauge.checker.spec.protocol_source import ProtocolSource
from tidegauge.checker.spec.table import Table, blaming, shown

SWEEP: Final = "sweep"


def swept_bounds(top: Table, source: ProtocolSource, name: str) -> dict[str, tuple[int, ...]]:
    """Return the values of each swept bound, from the top-level table of the spec `name`. Raise `SpecError` for a
    mistake.

    `source` is the recipe for the spec's protocol, which knows the valid bounds and their ranges.
    """
    table = top.table(SWEEP)
    if table is None:
        return {}
    if not table.values:
        raise table.error("[sweep] is empty", instead="Give a bound several values: epochs = [2, 3], or remove it")
    return {bound: _read_bound_values(table, bound, source, name) for bound in table.values}


def _read_bound_values(table: Table, bound: str, source: ProtocolSource, name: str) -> tuple[int, ...]:
    values = table.values[bound]
    if not isinstance(values, list) or not values:
        raise table.error(f"{bound} is {shown(values)}", bound, instead=f"Give a list of numbers: {bound} = [2, 3]")
    for index, value in enumerate(values):
        if value in values[:index]:
            raise table.error(f"{bound} has {shown(value)} twice", bound, index, instead="Remove the duplicate")
        # Apply the value only to validate it, so that an impossible value is reported at its line.
        with blaming(table.place(bound, index)):
            source.with_bounds({bound: value}, name)
    return tuple(values)


def points_of(sweep: Mapping[str, tuple[int, ...]]) -> Iterator[dict[str, int]]:
    """Yield every combination of the values, in order."""
    return (dict(zip(sweep, values, strict=True)) for values in product(*sweep.values()))


def point_name(point: Mapping[str, int]) -> str:
    """Return a name such as `epochs-2-log-size-1`."""
    return "-".join(f"{bound.replace('_', '-')}-{value}" for bound, value in point.items())
