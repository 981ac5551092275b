"""Finds the edited steps that use deleted records, or that keep memory through a clean stop. Verdicts rely on this.

A property must not depend on deleted records either. The rules go by the roles in the original's description, and find
nothing in a machine without storage.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from functools import cached_property, partial
from typing import Final

from tidegauge.checker.kafka.machine.comparison.cells import (
    assignments_of,
    cells_of,
    has_no_error,
    reset_value,
    value_after,
)
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair, declared_name
from tidegauge.checker.kafka.machine.comparison.relevance import (
    find_checked_cells,
    list_formulas,
    list_own_properties,
)
from tidegauge.checker.kafka.machine.comparison.simple_invariants import is_possible
from tidegauge.checker.kafka.machine.comparison.source_diff import SourceDiff
from tidegauge.checker.kafka.machine.originals.description import ActionKind, Original, Role
from tidegauge.checker.kafka.machine.originals.rules import Breach
from tidegauge.checker.review.changed_assumption import ChangedAssumption
from tidegauge.checker.spec.keys import DELETED_ENTRIES
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import Protocol, Step
from tidegauge.model.language.staging.step_invariants import substitute_cells

_USES_PADDING: Final = "use an entry without testing that it is not below the log start"


class _Padding:
    """The entries of a copy's logs that lie below a log start."""

    def __init__(self, copy: Protocol, base: Original) -> None:
        #: For each cell of a log's entries, the conditions that it is deleted, and that it is beyond the log's end.
        self.entries: dict[int, tuple[ex.Expr, ex.Expr]] = {}
        #: What `LogStartInRange` says. Every copy is checked for that.
        self.in_range: list[ex.Expr] = []
        cells = {cell.path.names: cell for cell in copy.cells}
        starts = (cell for name in base.list_variables(Role.LOG_START) for cell in cells_of(copy, name))
        for start, length in zip(starts, cells_of(copy, "replicas.log"), strict=False):
            broker = start.path.names[:2]
            watermark = cells[*broker, "high_watermark"].read()
            self.in_range += ex.at_most(start.read(), watermark), ex.at_most(watermark, length.read())
            for path, cell in cells.items():
                if path[:3] == (*broker, "log") and cell is not length:
                    offset = ex.constant(int(path[3]))
                    self.entries[cell.number] = ex.less(offset, start.read()), ex.at_most(length.read(), offset)
        self._blanks = {
            number: ex.choose(is_deleted, reset_value(copy.cells[number]), copy.cells[number].read())
            for number, (is_deleted, _) in self.entries.items()
        }

    def is_unaffected(self, value: ex.Expr) -> ex.Expr:
        """Return the condition that the value would be the same if the deleted entries were blank."""
        return ex.equal(value, substitute_cells(value, self._blanks))


def find_properties_on_padding(copy: Protocol, base: Original) -> Iterator[ChangedAssumption]:
    """Yield a finding for each of the file's properties that deleted entries can make true or false."""
    padding = _Padding(copy, base)
    for predicate in list_own_properties(copy, base):
        is_unaffected = ex.conjunction(map(padding.is_unaffected, list_formulas(predicate)))
        if predicate.place and is_possible(copy, *padding.in_range, ex.negate(is_unaffected)):
            yield ChangedAssumption(
                predicate.name, DELETED_ENTRIES, DELETED_ENTRIES, _USES_PADDING, predicate.place, ex.TRUE
            )


class StorageRules:
    def __init__(self, pair: MachinePair) -> None:
        self._pair = pair
        self._padding = _Padding(pair.copy, pair.base)

    @cached_property
    def _tested_cells(self) -> set[int]:
        """If the file has a property, that may read any cell at some size. Otherwise history cannot matter."""
        pair = self._pair
        return {*range(len(pair.copy.cells))} if list_own_properties(pair.copy, pair.base) else find_checked_cells(pair)

    def check_deleted_entries(self, step: Step, source_diff: SourceDiff) -> Iterator[ChangedAssumption]:
        """Yield where the step would act differently if the deleted entries were blank. It may copy them as padding.

        Each line has its own finding, so that the solver tells which line really uses such an entry.
        """
        padding = self._padding
        if not padding.entries:
            return
        # The guard can differ only if one of its conditions does, so no state is lost by dividing them among the lines.
        guard_differs = ex.negate(padding.is_unaffected(step.enabled))
        uses = [
            (condition.place, False, ex.conjunction((guard_differs, ex.negate(padding.is_unaffected(condition.expr)))))
            for condition in step.guard
        ]
        uses += (
            (line, True, ex.conjunction((step.enabled, has_no_error(step), ex.negate(ex.conjunction(claims)))))
            for line, claims in self._group_claims_by_line(step).items()
        )
        for line, is_effect, differs in uses:
            if differs is not ex.FALSE:
                place = source_diff.blame_line(step.action, [line], is_effect)
                states = ex.conjunction((*padding.in_range, differs))
                yield ChangedAssumption(
                    step.action, DELETED_ENTRIES, DELETED_ENTRIES, _USES_PADDING, place, states, step=step
                )

    def _group_claims_by_line(self, step: Step) -> dict[SourceLocation | None, list[ex.Expr]]:
        """Return for each line the conditions that no deleted entry affects the cells that it assigns."""
        padding = self._padding
        lines = {update.cell: update.place for update in step.updates}
        starts = self._pair.list_cells(Role.LOG_START)
        start_line = next((lines[start.number] for start in starts if start.number in lines), None)
        cells = self._pair.copy.cells
        afterwards = partial(substitute_cells, values=assignments_of(step))
        claims = defaultdict(list)
        # Entries that the step leaves alone count too, since a lower log start would bring them back.
        for number in sorted((assignments_of(step).keys() & self._tested_cells) | padding.entries.keys()):
            excuses = map(afterwards, padding.entries.get(number, ()))
            is_unaffected = padding.is_unaffected(value_after(step, cells[number]))
            claims[lines.get(number, start_line)].append(ex.disjunction((is_unaffected, *excuses)))
        return claims

    def check_memory(self, step: Step) -> Iterator[Breach]:
        """Yield where the step takes a broker down, but keeps a variable that the original's clean stop resets."""
        pair = self._pair
        stops = (twin for twin in pair.twins() if twin.action in pair.base.list_actions(ActionKind.STOP))
        resets = {(update.cell, update.value) for twin in stops for update in twin.updates}
        for up in (up for up in cells_of(pair.copy, "replicas.up") if up.number in assignments_of(step)):
            goes_down = ex.conjunction((step.enabled, up.read(), ex.negate(value_after(step, up))))
            for cell in pair.list_cells(Role.MEMORY):
                if cell.path.names[1] == up.path.names[1] and (cell.number, reset_value(cell)) in resets:
                    name = declared_name(cell)
                    is_kept = ex.negate(ex.equal(value_after(step, cell), reset_value(cell)))
                    yield "memory", name, f"keep {name}, which is only in memory", ex.conjunction((goes_down, is_kept))
