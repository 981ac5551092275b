"""Finds the edited steps that use deleted records, or that keep memory through a clean stop. Verdicts rely on this.

Both rules go by the roles in the original's description, and find nothing in a machine without storage.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cached_property, partial

from tidegauge.checker._kafka.machine.cells import assignments_of, cells_of, has_no_error, reset_value, value_after
from tidegauge.checker._kafka.machine.original import MachinePair, declared_name
from tidegauge.checker._kafka.machine.originals.description import ActionKind, Role
from tidegauge.checker._kafka.machine.relevance import find_relevant_cells
from tidegauge.checker._kafka.machine.rules import Breach
from tidegauge.checker.spec._internal.keys import DELETED_ENTRIES
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.step_invariants import substitute_cells
from tidegauge.model.language.protocol import Step


class StorageRules:
    def __init__(self, pair: MachinePair) -> None:
        self._pair = pair
        #: For each cell of a log's entries, the conditions that it is deleted, and that it is beyond the log's end.
        self._entries: dict[int, tuple[ex.Expr, ex.Expr]] = {}
        #: What `LogStartInRange` says. Every copy is checked for that.
        self._in_range: list[ex.Expr] = []
        cells = {cell.path.names: cell for cell in pair.copy.cells}
        lengths = cells_of(pair.copy, "replicas.log")
        for start, length in zip(pair.list_cells(Role.LOG_START), lengths, strict=False):
            broker = start.path.names[:2]
            watermark = cells[*broker, "high_watermark"].read()
            self._in_range += ex.at_most(start.read(), watermark), ex.at_most(watermark, length.read())
            for path, cell in cells.items():
                if path[:3] == (*broker, "log") and cell is not length:
                    offset = ex.constant(int(path[3]))
                    self._entries[cell.number] = ex.less(offset, start.read()), ex.at_most(length.read(), offset)

    @cached_property
    def _relevant_cells(self) -> set[int]:
        return find_relevant_cells(self._pair)

    def check_deleted_entries(self, step: Step) -> Iterator[Breach]:
        """Yield where the step would act differently if the deleted entries were blank. It may copy them as padding."""
        if not self._entries:
            return
        cells = self._pair.copy.cells
        blanks = {
            number: ex.choose(is_deleted, reset_value(cells[number]), cells[number].read())
            for number, (is_deleted, _) in self._entries.items()
        }
        afterwards = partial(substitute_cells, values=assignments_of(step))

        def is_unaffected(value: ex.Expr) -> ex.Expr:
            return ex.equal(value, substitute_cells(value, blanks))

        claims = []
        # Entries that the step leaves alone count too, since a lower log start would bring them back.
        for number in sorted((assignments_of(step).keys() & self._relevant_cells) | blanks.keys()):
            excuses = map(afterwards, self._entries.get(number, ()))
            claims.append(ex.disjunction((is_unaffected(value_after(step, cells[number])), *excuses)))
        differs = ex.conjunction((step.enabled, has_no_error(step), ex.negate(ex.conjunction(claims))))
        states = ex.conjunction((*self._in_range, ex.disjunction((differs, ex.negate(is_unaffected(step.enabled))))))
        yield (
            DELETED_ENTRIES,
            DELETED_ENTRIES,
            "use an entry without testing that it is not below the log start",
            states,
        )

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
