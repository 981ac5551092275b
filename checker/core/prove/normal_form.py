"""States the normal form of sequences: every slot beyond the length holds the lowest value.

A state is a row of cells, each holding one small integer, and a sequence has cells for its whole capacity. With a
capacity of 3, the log [7] is stored as length 1 and the slots 7, 0, 0. Every state of a search should be like that, but
a proof starts from an arbitrary state, which could have 7, 4, 2. So the proofs in this package assume the normal form,
once they have shown it to be inductive.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import Length, Path, Slot
from tidegauge.model.language.protocol import Cell, Protocol


@dataclass(frozen=True, slots=True)
class SequencePlace:
    """A cell that belongs to slot `index` of a sequence.

    The slot is in use if `index` is less than the value of the cell numbered `length`.
    """

    cell: int
    length: int
    index: int


def sequence_places(protocol: Protocol) -> Iterator[SequencePlace]:
    """Yield each cell of each slot of each sequence. A sequence within a sequence yields its cells twice."""
    return _find_slot_cells(protocol.cells)


def _find_slot_cells(cells: Sequence[Cell]) -> Iterator[SequencePlace]:
    cell_numbers = {cell.path: cell.number for cell in cells}
    for cell in cells:
        parts = cell.path.parts
        for depth, part in enumerate(parts):
            if isinstance(part, Slot):
                # The path of `log[2].epoch` has a `Slot` for the 2. With `Length` in its place, it leads to the log's
                # length.
                length_path = Path((*parts[:depth], Length()))
                yield SequencePlace(cell.number, cell_numbers[length_path], part.index)


def normal_form(cells: Sequence[Cell]) -> ex.Expr:
    """Return the condition that every sequence among these cells is in normal form."""

    def used_or_lowest(slot: SequencePlace) -> ex.Expr:
        cell = cells[slot.cell]
        is_used = ex.less(ex.constant(slot.index), cells[slot.length].read())
        return ex.disjunction((is_used, ex.equal(cell.read(), ex.constant(cell.domain.low, cell.domain.sort))))

    return ex.conjunction(map(used_or_lowest, _find_slot_cells(cells)))
