"""Packs a state into as few 64-bit words as first-fit bin packing finds. Searches store states in this form.

    words = packing.pack(state)
    assert packing.unpack(words) == state

A state consists of cells, which are scalar variables with a path such as `replicas[A].isr[B]`. A cell is stored as a
code, which is its value minus the lowest value of its domain. It takes as many bits as the domain needs, and never
spans two words.

Replicas form a scalarset, a type whose members are interchangeable. The cells of one member stay together, in the same
order for every member, so that symmetry reduction can swap two members by moving two blocks of bits. The cells of a set
stay together too, so that one operation copies or compares the set. If whole blocks would cost an extra word, they are
cut into pieces.
"""

from __future__ import annotations

import itertools
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import TypeAlias

from tidegauge.model.errors import ModelError
from tidegauge.model.language.domains import Bool, Key, Part, Scalar, Scalarset
from tidegauge.model.language.protocol import Cell, Protocol, State

WORD_BITS = 64

#: A state in packed form: `Packing.words` integers of 64 bits.
Words: TypeAlias = tuple[int, ...]

#: Cells that stay side by side.
Chunk: TypeAlias = tuple[Cell, ...]


@dataclass(frozen=True, slots=True)
class Position:
    """Where a cell's code is: `bits` bits of word number `word`, from bit `shift` upwards."""

    word: int
    shift: int
    bits: int

    @property
    def mask(self) -> int:
        """The cell's bits within its word."""
        return ((1 << self.bits) - 1) << self.shift


@dataclass(frozen=True, eq=False)
class Packing:
    """The layout of one protocol's states. It depends only on the variables, and is the same in every run."""

    protocol: Protocol

    @cached_property
    def positions(self) -> tuple[Position, ...]:
        """The position of each cell, in the order of the cells."""
        by_cell: dict[int, Position] = {}
        for word, chunks in enumerate(_pack_into_words(self.protocol.cells)):
            shift = 0
            for cell in itertools.chain.from_iterable(chunks):
                by_cell[cell.number] = Position(word, shift, cell.domain.bits)
                shift += cell.domain.bits
        # A cell with only one value takes no bits.
        return tuple(by_cell.get(cell.number, Position(0, 0, 0)) for cell in self.protocol.cells)

    @cached_property
    def words(self) -> int:
        """How many words a state takes; at least one."""
        return 1 + max((position.word for position in self.positions), default=0)

    @cached_property
    def bits(self) -> int:
        """How many bits of those words carry information."""
        return sum(position.bits for position in self.positions)

    def pack(self, state: State) -> Words:
        """Return the words of a state. Raise `ValueError` for a value outside its cell's domain."""
        words = [0] * self.words
        for cell, position, value in zip(self.protocol.cells, self.positions, state, strict=True):
            if value not in cell.domain.codes():
                raise ValueError(f"{cell.path} cannot be {value}: it ranges over {cell.domain}")
            words[position.word] |= (value - cell.domain.low) << position.shift
        return tuple(words)

    def unpack(self, words: Sequence[int]) -> State:
        """Return the state that these words encode."""
        return tuple(
            cell.domain.low + ((words[position.word] & position.mask) >> position.shift)
            for cell, position in zip(self.protocol.cells, self.positions, strict=True)
        )

    def table(self) -> str:
        """Return the layout as text, with a line for each cell: its word, first and last bit, path and domain."""
        rows = sorted(zip(self.positions, self.protocol.cells, strict=True), key=_position_sort_key)
        lines = [
            f"{position.word:>4}  {_format_bit_range(position):>5}  {cell.path}: {cell.domain}"
            for position, cell in rows
        ]
        return "\n".join(["word   bits  cell", *lines])


def _position_sort_key(row: tuple[Position, Cell]) -> tuple[int, int, int]:
    position, cell = row
    return position.word, position.shift, cell.number


def _format_bit_range(position: Position) -> str:
    last_bit = position.shift + position.bits - 1
    if position.bits == 0:
        return "-"
    if position.bits == 1:
        return str(position.shift)
    return f"{position.shift}-{last_bit}"


# Which cells share a word


def _pack_into_words(cells: Sequence[Cell]) -> list[list[Chunk]]:
    """Distribute the cells over words. Groups are cut into the fewest pieces that give the fewest words."""
    groups = _group_cells(cells)
    min_words = -(-_count_bits(cells) // WORD_BITS)  # rounded up; no packing has fewer words
    best_layout: list[list[Chunk]] | None = None
    for piece_count in range(1, max(map(len, groups), default=0) + 1):
        chunks = [piece for group in groups for piece in _cut_group(group, piece_count)]
        if max(map(_count_bits, chunks)) > WORD_BITS:
            continue
        layout = _pack_first_fit(chunks)
        if best_layout is None or len(layout) < len(best_layout):
            best_layout = layout
        if len(best_layout) <= min_words:
            break
    return best_layout or []


def _group_cells(cells: Sequence[Cell]) -> list[Chunk]:
    """Group the cells that should stay side by side. Those with only one value take no bits, and are left out."""
    groups: dict[object, list[Cell]] = {}
    for cell in cells:
        if cell.domain.bits > WORD_BITS:
            raise ModelError(f"{cell.path} has too many values for a machine word: {cell.domain}")
        if cell.domain.bits:
            groups.setdefault(_find_group_key(cell), []).append(cell)
    return [tuple(group) for group in groups.values()]


def _find_group_key(cell: Cell) -> object:
    """Return the scalarset member that owns the cell, or else the record that contains it. A set is never divided."""
    parts: tuple[Part, ...] = cell.path.parts
    if isinstance(parts[-1], Key) and isinstance(cell.domain, Bool):  # a member of a set, such as `isr[B]`
        parts = parts[:-1]
    for part in parts:
        owner = individual(part)
        if owner is not None:
            return owner
    return parts[:-1]


def individual(part: Part) -> tuple[str, int] | None:
    """Return the scalarset's name and the member if this part of a path is an index such as `[A]`, or else None."""
    if not isinstance(part, Key):
        return None
    scalarset = named_by(part.domain)
    if scalarset is None or part.code < 0:  # the code of None is -1
        return None
    return scalarset, part.code


def named_by(domain: Scalar) -> str | None:
    """Return the name of the scalarset whose members are values of this domain, or None if there is none."""
    base_domain = domain.without_none
    return base_domain.name if isinstance(base_domain, Scalarset) else None


def _cut_group(group: Chunk, piece_count: int) -> Iterator[Chunk]:
    """Yield the group in at most `piece_count` consecutive pieces, with about the same number of cells in each."""
    size = -(-len(group) // piece_count)  # rounded up
    for start in range(0, len(group), size):
        yield group[start : start + size]


def _pack_first_fit(chunks: Sequence[Chunk]) -> list[list[Chunk]]:
    """Place each chunk in the first word that has room, the largest chunks first, and equal ones in the given order."""
    words: list[list[Chunk]] = []
    free_bits: list[int] = []
    for chunk in sorted(chunks, key=_count_bits, reverse=True):
        size = _count_bits(chunk)
        word = next((number for number, free in enumerate(free_bits) if free >= size), len(words))
        if word == len(words):
            words.append([])
            free_bits.append(WORD_BITS)
        words[word].append(chunk)
        free_bits[word] -= size
    return words


def _count_bits(cells: Iterable[Cell]) -> int:
    return sum(cell.domain.bits for cell in cells)
