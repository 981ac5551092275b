"""Lays out a state in 64-bit words: the fewest that first-fit packing finds, with no cell across two words.

A cell is stored as its *code*: its value minus the lowest value of its domain, in as many bits as the domain needs. The
cells of one *individual*, such as a replica, stay together and in the same order for every individual, so that swapping
two moves two blocks of bits. A set stays together too, so that one operation copies or compares it. If whole blocks
would cost an extra word, they are cut into pieces.

    words = packing.pack(state)
    assert packing.unpack(words) == state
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
        for word, chunks in enumerate(_fewest_words(self.protocol.cells)):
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
        """The words of a state. Raises `ValueError` for a value outside its cell's domain."""
        words = [0] * self.words
        for cell, position, value in zip(self.protocol.cells, self.positions, state, strict=True):
            if value not in cell.domain.codes():
                raise ValueError(f"{cell.path} cannot be {value}: it ranges over {cell.domain}")
            words[position.word] |= (value - cell.domain.low) << position.shift
        return tuple(words)

    def unpack(self, words: Sequence[int]) -> State:
        """The inverse of `pack`."""
        return tuple(
            cell.domain.low + ((words[position.word] & position.mask) >> position.shift)
            for cell, position in zip(self.protocol.cells, self.positions, strict=True)
        )

    def table(self) -> str:
        """The layout as text, one line a cell: word, first and last bit, path, domain."""
        rows = sorted(zip(self.positions, self.protocol.cells, strict=True), key=_by_place)
        lines = [f"{position.word:>4}  {_span(position):>5}  {cell.path}: {cell.domain}" for position, cell in rows]
        return "\n".join(["word   bits  cell", *lines])


def _by_place(row: tuple[Position, Cell]) -> tuple[int, int, int]:
    position, cell = row
    return position.word, position.shift, cell.number


def _span(position: Position) -> str:
    last = position.shift + position.bits - 1
    if position.bits == 0:
        return "-"
    if position.bits == 1:
        return str(position.shift)
    return f"{position.shift}-{last}"


# Which cells share a word


def _fewest_words(cells: Sequence[Cell]) -> list[list[Chunk]]:
    """Distribute the cells over words. Groups are cut into the fewest pieces that give the fewest words."""
    groups = _groups(cells)
    least = -(-_bits(cells) // WORD_BITS)  # rounded up; no packing has fewer words
    best: list[list[Chunk]] | None = None
    for pieces in range(1, max(map(len, groups), default=0) + 1):
        chunks = [piece for group in groups for piece in _cut(group, pieces)]
        if max(map(_bits, chunks)) > WORD_BITS:
            continue
        words = _first_fit(chunks)
        if best is None or len(words) < len(best):
            best = words
        if len(best) <= least:
            break
    return best or []


def _groups(cells: Sequence[Cell]) -> list[Chunk]:
    """Group the cells that should stay side by side. Those with only one value take no bits, and are left out."""
    groups: dict[object, list[Cell]] = {}
    for cell in cells:
        if cell.domain.bits > WORD_BITS:
            raise ModelError(f"{cell.path} has too many values for a machine word: {cell.domain}")
        if cell.domain.bits:
            groups.setdefault(_group_of(cell), []).append(cell)
    return [tuple(group) for group in groups.values()]


def _group_of(cell: Cell) -> object:
    """The individual that the cell belongs to, or the record it is a part of. A set stays whole."""
    parts: tuple[Part, ...] = cell.path.parts
    if isinstance(parts[-1], Key) and isinstance(cell.domain, Bool):  # a member of a set, such as `isr[B]`
        parts = parts[:-1]
    for part in parts:
        owner = individual(part)
        if owner is not None:
            return owner
    return parts[:-1]


def individual(part: Part) -> tuple[str, int] | None:
    """The scalarset and member that a part of a path stands for, if it does."""
    if not isinstance(part, Key):
        return None
    named = named_by(part.domain)
    if named is None or part.code < 0:  # the code of None is -1
        return None
    return named, part.code


def named_by(domain: Scalar) -> str | None:
    """The scalarset whose members a value of this domain may name."""
    named = domain.without_none
    return named.name if isinstance(named, Scalarset) else None


def _cut(group: Chunk, pieces: int) -> Iterator[Chunk]:
    """The group in this many consecutive pieces of about the same number of cells."""
    size = -(-len(group) // pieces)  # rounded up
    for start in range(0, len(group), size):
        yield group[start : start + size]


def _first_fit(chunks: Sequence[Chunk]) -> list[list[Chunk]]:
    """Place each chunk in the first word that has room, the largest chunks first, and equal ones in the given order."""
    words: list[list[Chunk]] = []
    room: list[int] = []
    for chunk in sorted(chunks, key=_bits, reverse=True):
        size = _bits(chunk)
        word = next((number for number, free in enumerate(room) if free >= size), len(words))
        if word == len(words):
            words.append([])
            room.append(WORD_BITS)
        words[word].append(chunk)
        room[word] -= size
    return words


def _bits(cells: Iterable[Cell]) -> int:
    return sum(cell.domain.bits for cell in cells)
