"""Checks one spec at each of the sizes in its `[sweep]` table, for `tidegauge check`.

The result shows the smallest sizes at which each invariant is violated, such as 3 replicas but not 2.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from functools import partial

from tidegauge.checker.base.observer import SILENT, Observer
from tidegauge.checker.base.verdict import Verdict, find_worst
from tidegauge.checker.checks.command import EXACT
from tidegauge.checker.commands.suite.compare import compare
from tidegauge.checker.commands.suite.verdict import check_design, decide_design
from tidegauge.checker.core.result.result import Result, choose_gravest
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.spec import Spec
from tidegauge.model.errors import ExitCode


@dataclass(frozen=True, slots=True)
class Sweep:
    """The rows are the sizes, in the order of the spec's sweep."""

    spec: Spec
    rows: tuple[Result, ...]

    @property
    def verdict(self) -> Verdict:
        """The worst verdict at any size."""
        return find_worst(row.verdict for row in self.rows)

    @property
    def exit_code(self) -> ExitCode:
        return choose_gravest(row.exit_code for row in self.rows)

    def point(self, row: Result) -> dict[str, int]:
        """The bounds that are swept, at one size."""
        return {name: row.spec.all_bounds()[name] for name in self.spec.sweep}

    def with_verdict(self, invariant: str, verdict: Verdict) -> tuple[Result, ...]:
        """The sizes at which an invariant has this verdict."""
        return tuple(
            row
            for row in self.rows
            for outcome in row.outcome.invariants
            if (outcome.name, outcome.verdict) == (invariant, verdict)
        )

    def smallest(self, invariant: str) -> tuple[Result, ...]:
        """Return the minimal sizes that violate an invariant. There may be several, because sizes such as (2, 3)
        and (3, 2) are not comparable.
        """
        violating_rows = self.with_verdict(invariant, Verdict.VIOLATED)
        points = [self.point(row) for row in violating_rows]
        return tuple(
            row
            for row, point in zip(violating_rows, points, strict=True)
            if not any(_is_below(other_point, point) for other_point in points)
        )


def sweep(spec: Spec, options: Options = DEFAULTS, observer: Observer = SILENT) -> Sweep:
    """Check a spec at every point of its sweep. Ctrl-C leaves those inconclusive that are not finished.

    If all hold, the spec's own size is judged as it is without a sweep. A smaller one may be too small for some action.
    """
    result = Sweep(spec, compare(spec.points(), options, observer, _check=partial(decide_design, command=EXACT)).rows)
    if result.verdict is not Verdict.HOLDS:
        return result
    own_spec = replace(spec, sweep={}, quick_source=None)
    (own_row,) = compare([own_spec], options, observer, _check=check_design).rows
    rows = {tuple(result.point(row).values()): row for row in (*result.rows, own_row)}
    return result if own_row.verdict is Verdict.HOLDS else Sweep(spec, tuple(rows.values()))


def _is_below(point: Mapping[str, int], other_point: Mapping[str, int]) -> bool:
    return point != other_point and all(point[name] <= other_point[name] for name in point)
