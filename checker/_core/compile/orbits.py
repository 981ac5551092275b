"""Plans `canonical` for a protocol and a group. The plan is only masks and shifts, and canonical.py emits its code.

`canonical` sorts the members of each *component* of the group, which is a set of interchangeable members such as the
replicas. So it needs a way to swap two members, and a key to sort them by.

*Swaps.* Swapping two members exchanges their cells, and their names in every cell that names one of them. Cells that
move by the same distance between the same words move together.

*Keys.* Each member has a number that the group's permutations preserve: if a permutation turns A into B, then A's key
before it is B's key after it. The key of a member m is made of:

- the cells whose paths have only m, such as its log, moved to where the first member has them;
- for cells that may name a member, whether they name m, and for m's own cells whether they name none;
- counts over the cells whose paths have m and other members, or have others and name m.

The first two are *gathered*, and the third is *counted*. For example, A's key has the bits of `replicas[A].log`, and
one bit for `quorum.leader == A`. Of `replicas[A].isr[B]` and `replicas[A].isr[C]` it has only how many are set, since a
swap of B and C must not change it.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import pairwise
from typing import TypeAlias

from tidegauge.checker._core.compile.packing import WORD_BITS, Packing, Position, individual, named_by
from tidegauge.checker._core.prove.group import Component, Group, swap
from tidegauge.model.language.domains import Option, Part, Path
from tidegauge.model.language.protocol import Cell, Permutation

# Swaps


@dataclass(frozen=True, slots=True)
class Exchange:
    """Exchanges the bits of `mask` in word `upper` with the bits `distance` below them in word `lower`.

    Between two different words, the distance may be negative.
    """

    lower: int
    upper: int
    distance: int
    mask: int


@dataclass(frozen=True, slots=True)
class Fields:
    """Cells of one word that name members of one scalarset with the same coding.

    Each is `bits` wide, and stores its value minus `low`. The mask `lowest` has the lowest bit of each.
    """

    word: int
    bits: int
    low: int
    lowest: int

    def filled(self, member: int) -> int:
        """The word in which every field has the code of this member, where -1 stands for none."""
        return self.lowest * (member - self.low)


@dataclass(frozen=True, slots=True)
class Swap:
    """How to swap members `one` and `other`: the bits to exchange, and the fields in which to rename them."""

    one: int
    other: int
    exchanges: tuple[Exchange, ...]
    names: tuple[Fields, ...]


# Keys


@dataclass(frozen=True, slots=True)
class Naming:
    """A word derived from word `word`: the lowest bit of a field is set if it names `member`, or none for -1."""

    scalarset: str
    member: int
    word: int


#: Where the bits of a key come from: a word of the state, or a word of comparisons.
Source: TypeAlias = "int | Naming"


@dataclass(frozen=True, slots=True)
class Gathered:
    """A part of a key: the bits of `mask`, after shifting the source left by `distance`."""

    source: Source
    distance: int
    mask: int


@dataclass(frozen=True, slots=True)
class Counted:
    """A part of a key: the number of bits that are set in the sources under their masks, shifted left by `shift`."""

    sources: tuple[tuple[Source, int], ...]
    shift: int


@dataclass(frozen=True, slots=True)
class KeyWord:
    """64 bits of a member's key; the parts do not overlap."""

    gathered: tuple[Gathered, ...]
    counted: tuple[Counted, ...]


@dataclass(frozen=True, slots=True)
class Sorting:
    """How to sort one component of the group: the swaps of consecutive members, and each member's key."""

    members: tuple[int, ...]
    swaps: tuple[Swap, ...]
    keys: tuple[tuple[KeyWord, ...], ...]


@dataclass(frozen=True)
class Orbits:
    """Everything that the canonical form of one protocol under one group needs."""

    packing: Packing
    group: Group

    @cached_property
    def sortings(self) -> tuple[Sorting, ...]:
        return tuple(
            Sorting(component.members, tuple(self._swaps(component)), _Keys(self, number).planned())
            for number, component in enumerate(self.group.components)
        )

    @cached_property
    def fields(self) -> dict[str, tuple[Fields, ...]]:
        """The cells that may name a member, by scalarset."""
        lowest: dict[tuple[str, int, int, int], int] = defaultdict(int)
        for cell in self.packing.protocol.cells:
            position = self.packing.positions[cell.number]
            named = named_by(cell.domain)
            if named is not None and position.bits:
                lowest[named, position.word, position.bits, cell.domain.low] |= 1 << position.shift
        by_scalarset: dict[str, list[Fields]] = defaultdict(list)
        for (named, word, bits, low), mask in lowest.items():
            by_scalarset[named].append(Fields(word, bits, low, mask))
        return {named: tuple(fields) for named, fields in by_scalarset.items()}

    def component_of(self, scalarset: str, member: int) -> int | None:
        """The number of the component that moves this member."""
        for number, component in enumerate(self.group.components):
            if component.scalarset == scalarset and member in component.members:
                return number
        return None

    def _swaps(self, component: Component) -> Iterator[Swap]:
        count = next(s.count for s in self.packing.protocol.scalarsets if s.name == component.scalarset)
        for one, other in pairwise(component.members):
            permutation = swap(component.scalarset, count, one, other)
            names = self.fields.get(component.scalarset, ())
            yield Swap(one, other, exchanges(self.packing, permutation), names)


#: An `Exchange` without its mask: the lower word, the upper word, and the distance in bits.
Way: TypeAlias = tuple[int, int, int]


def exchanges(packing: Packing, permutation: Permutation) -> tuple[Exchange, ...]:
    """Plan how a swap moves the cells: all at once, or one index of their paths at a time, whichever is cheaper.

    In the second way, `view[A].isr[B]` goes to `view[B].isr[B]` and then to `view[B].isr[A]`. The first turn moves
    whole blocks, and the second moves neighbouring bits of all sets alike.
    """
    mover = _Mover(packing, permutation)
    at_once = mover.at_once()
    in_turn = mover.in_turn()
    return tuple(at_once if len(at_once) <= len(in_turn) else in_turn)


class _Mover:
    """Plans the exchanges for a permutation that swaps two members."""

    def __init__(self, packing: Packing, permutation: Permutation) -> None:
        self.packing = packing
        self.permutation = permutation
        self.cells = packing.protocol.cells
        self.numbers = {cell.path: cell.number for cell in self.cells}

    def at_once(self) -> list[Exchange]:
        """The exchanges that take each cell straight to its image."""
        return self._exchanges({cell.number: self.permutation.path(cell.path) for cell in self.cells})

    def in_turn(self) -> list[Exchange]:
        """The exchanges that change one index of the paths at a time."""
        most_indices = max((len(self._places(cell)) for cell in self.cells), default=0)
        turns: list[dict[int, Path]] = [{} for _ in range(most_indices)]
        for cell in self.cells:
            if len(self._places(cell)) > 1:
                for turn, image in enumerate(self._single_changes(cell)):
                    turns[turn][cell.number] = image
        ways = [{self._way(number, image) for number, image in turn.items()} for turn in turns]
        # A cell with only one index may move in any turn, so it joins one in which others make the same move.
        for cell in self.cells:
            if len(self._places(cell)) == 1:
                (image,) = self._single_changes(cell)
                way = self._way(cell.number, image)
                shared_turn = next((turn for turn, known in enumerate(ways) if way in known), 0)
                turns[shared_turn][cell.number] = image
        return [exchange for turn in turns for exchange in self._exchanges(turn)]

    def _exchanges(self, images: Mapping[int, Path]) -> list[Exchange]:
        """The exchanges that swap these cells with their images, all at once."""
        masks: dict[Way, int] = defaultdict(int)
        for number, image in images.items():
            way = self._way(number, image)
            if way is not None:
                masks[way] |= self._target(image).mask
        return [Exchange(*way, mask) for way, mask in masks.items()]

    def _way(self, number: int, image: Path) -> Way | None:
        """The move that takes a cell to its image.

        None if the cell stays, or if it is the upper one of the pair: the lower one's move covers both.
        """
        here = self.packing.positions[number]
        there = self._target(image)
        if here.bits and (here.word, here.shift) < (there.word, there.shift):
            return here.word, there.word, there.shift - here.shift
        return None

    def _target(self, image: Path) -> Position:
        return self.packing.positions[self.numbers[image]]

    def _places(self, cell: Cell) -> list[int]:
        """Which parts of the cell's path stand for members of the permuted scalarset."""
        individuals = ((place, individual(part)) for place, part in enumerate(cell.path.parts))
        # `who` is a scalarset's name and a member, or None for a part such as a field.
        return [place for place, who in individuals if who is not None and who[0] == self.permutation.scalarset]

    def _single_changes(self, cell: Cell) -> Iterator[Path]:
        """Yield the cell's path with just one of its members permuted, for each in turn."""
        parts = cell.path.parts
        image = self.permutation.path(cell.path).parts
        for place in self._places(cell):
            yield Path((*parts[:place], image[place], *parts[place + 1 :]))


# Keys in detail


@dataclass(frozen=True, slots=True)
class Anyone:
    """A wildcard in a path, for a member of a component: the one whose key is planned (`itself`), or any other."""

    component: int
    itself: bool


#: A path with the members that the group moves left open. Seen from A, both `replicas[A].isr[B]` and
#: `replicas[A].isr[C]` have the pattern `replicas[itself].isr[another]`.
Pattern: TypeAlias = "tuple[Part | Anyone, ...]"


class _Keys:
    """Plans the keys of one component's members."""

    def __init__(self, orbits: Orbits, component: int) -> None:
        self.orbits = orbits
        self.component = component
        self.scalarset = orbits.group.components[component].scalarset
        self.members = orbits.group.components[component].members
        self.patterns = {member: self._by_pattern(member) for member in self.members}

    def planned(self) -> tuple[tuple[KeyWord, ...], ...]:
        """Each member's key. Counters go into the bits that the gathered cells leave free."""
        gathered = [self._gathered(member) for member in self.members]
        used: dict[int, int] = defaultdict(int)
        for place, part in gathered[0]:
            used[place] |= part.mask
        counted = [self._counted(member) for member in self.members]
        places = [_claimed(_counter_bits(sources), used) for sources in counted[0]]
        return tuple(
            _key_words(own_gathered, list(zip(places, own_counted, strict=True)))
            for own_gathered, own_counted in zip(gathered, counted, strict=True)
        )

    def _by_pattern(self, member: int) -> dict[Pattern, list[Cell]]:
        """Group the cells by what their paths look like from this member."""
        cells: dict[Pattern, list[Cell]] = defaultdict(list)
        for cell in self.orbits.packing.protocol.cells:
            if self._position(cell).bits:
                cells[self._pattern(cell.path, member)].append(cell)
        return cells

    def _pattern(self, path: Path, member: int) -> Pattern:
        return tuple(self._opened(part, member) for part in path.parts)

    def _opened(self, part: Part, member: int) -> Part | Anyone:
        """A wildcard if the group moves this part of a path, and otherwise the part itself."""
        who = individual(part)
        moved_by = None if who is None else self.orbits.component_of(*who)
        if who is None or moved_by is None:
            return part
        return Anyone(moved_by, who == (self.scalarset, member))

    def _position(self, cell: Cell) -> Position:
        return self.orbits.packing.positions[cell.number]

    # Cells that are one of a kind for each member

    def _gathered(self, member: int) -> list[tuple[int, Gathered]]:
        """The gathered parts of a member's key, each with its word in the key.

        Bits go where the first member has them.
        """
        masks: dict[tuple[int, Source, int], int] = defaultdict(int)
        for pattern, (of_first, *_) in self.patterns[self.members[0]].items():
            if _is_single(pattern):
                (cell,) = self.patterns[member][pattern]
                for source, here, there in self._bits_of(cell, pattern, member, self._position(of_first)):
                    masks[there.word, source, there.shift - here.shift] |= there.mask
        return [(word, Gathered(source, distance, mask)) for (word, source, distance), mask in masks.items()]

    def _bits_of(
        self, cell: Cell, pattern: Pattern, member: int, first: Position
    ) -> Iterator[tuple[Source, Position, Position]]:
        """Yield the bits that a cell adds to a member's key: their source, their position there and in the key."""
        here = self._position(cell)
        named = named_by(cell.domain)
        own = _is_own(pattern)
        lowest = Position(here.word, here.shift, 1)
        if named is None or not self._is_moved(named):
            if own:
                yield here.word, here, first
            return
        # Permutations change this cell's value, so the key has only whether it names the member, or none.
        if named == self.scalarset:
            yield Naming(named, member, here.word), lowest, Position(first.word, first.shift, 1)
        if own and isinstance(cell.domain, Option):
            yield Naming(named, -1, here.word), lowest, Position(first.word, first.shift + 1, 1)

    def _is_moved(self, scalarset: str) -> bool:
        return any(component.scalarset == scalarset for component in self.orbits.group.components)

    # Cells of which there are several

    def _counted(self, member: int) -> list[tuple[tuple[Source, int], ...]]:
        """The counters of a member's key, each as its sources with their masks."""
        counters = []
        for pattern in self.patterns[self.members[0]]:
            if not _is_single(pattern):
                cells = self.patterns[member][pattern]
                counters += [tuple(sources.items()) for sources in self._counts(cells, pattern, member)]
        return counters

    def _counts(self, cells: Sequence[Cell], pattern: Pattern, member: int) -> Iterator[dict[Source, int]]:
        """Yield what to count over a pattern's cells: how many name the member, or else each bit of their codes."""
        named = named_by(cells[0].domain)
        if named == self.scalarset:
            yield _masks((Naming(named, member, at.word), 1 << at.shift) for at in map(self._position, cells))
        elif _is_own(pattern) and not (named and self._is_moved(named)):
            for bit in range(cells[0].domain.bits):
                yield _masks((at.word, 1 << (at.shift + bit)) for at in map(self._position, cells))


def _is_single(pattern: Pattern) -> bool:
    """Whether only one cell can fit, once the member is fixed."""
    return all(part.itself for part in pattern if isinstance(part, Anyone))


def _is_own(pattern: Pattern) -> bool:
    """Whether the path has the member itself."""
    return any(part.itself for part in pattern if isinstance(part, Anyone))


def _masks(bits: Iterable[tuple[Source, int]]) -> dict[Source, int]:
    """Merge the masks of each source."""
    masks: dict[Source, int] = defaultdict(int)
    for source, mask in bits:
        masks[source] |= mask
    return masks


def _counter_bits(sources: Iterable[tuple[Source, int]]) -> int:
    """The bits that a counter needs if every bit under these masks is set."""
    return sum(mask.bit_count() for _, mask in sources).bit_length()


def _claimed(size: int, used: dict[int, int]) -> tuple[int, int]:
    """Claim this many free bits of the key; returns their word and shift."""
    for word in [*sorted(used), max(used, default=-1) + 1]:
        for shift in range(WORD_BITS - size + 1):
            mask = ((1 << size) - 1) << shift
            if not used[word] & mask:
                used[word] |= mask
                return word, shift
    raise AssertionError("an empty word has room for a counter")


def _key_words(
    gathered: Iterable[tuple[int, Gathered]],
    counted: Iterable[tuple[tuple[int, int], tuple[tuple[Source, int], ...]]],
) -> tuple[KeyWord, ...]:
    """Group the parts of a key by the word of the key that they go to."""
    gathered_in: dict[int, list[Gathered]] = defaultdict(list)
    for word, part in gathered:
        gathered_in[word].append(part)
    counted_in: dict[int, list[Counted]] = defaultdict(list)
    for (word, shift), sources in counted:
        counted_in[word].append(Counted(sources, shift))
    words = sorted({*gathered_in, *counted_in})
    return tuple(KeyWord(tuple(gathered_in[word]), tuple(counted_in[word])) for word in words)
