"""Plans symmetry reduction on packed states as masks and shifts. `canonical.py` emits the machine code for the plan.

States that differ only in the names of replicas must be stored as the same state, so the search sorts the replicas in
every state. In general, a scalarset (Ip and Dill, 1996) is a type whose members are only names, and a component of the
symmetry group is a set of members that are proved interchangeable. A state consists of cells, which are scalar
variables with a path such as `replicas[A].isr[B]`, packed into 64-bit words. Sorting needs swaps and keys.

A swap of A and B exchanges their cells, and also their names in every cell that names a member, such as the leader.
Cells that move by the same distance between the same words move together.

A member's key must not depend on names: if a permutation turns A into B, then A's key before it must be B's key after
it. So the key of A is made of:

    replicas[A].log            its bits, moved to where the first member has them       `Gathered`
    quorum.leader              whether it names A; for A's own cells, also if none      `Gathered`
    replicas[A].isr[B], [C]    how many are set, since B and C may be swapped           `Counted`
    replicas[B].leader, [C]    how many name A                                          `Counted`
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import pairwise
from typing import TypeAlias

from tidegauge.checker.core.prove.group import Component, Group, swap
from tidegauge.checker.core.search.compile.packing import WORD_BITS, Packing, Position, individual, named_by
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
        """Return the word in which every field names this member. The member -1 stands for none."""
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
    """A mask that is computed from the state's word number `word`.

    The lowest bit of each field is set if that field names `member`. The member -1 stands for none.
    """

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
    """The plan for sorting the members of one protocol under one symmetry group."""

    packing: Packing
    group: Group

    @cached_property
    def sortings(self) -> tuple[Sorting, ...]:
        return tuple(
            Sorting(component.members, tuple(self._plan_swaps(component)), _KeyPlanner(self, number).plan_keys())
            for number, component in enumerate(self.group.components)
        )

    @cached_property
    def fields(self) -> dict[str, tuple[Fields, ...]]:
        """The cells that may name a member, by scalarset."""
        lowest_bits: dict[tuple[str, int, int, int], int] = defaultdict(int)
        for cell in self.packing.protocol.cells:
            position = self.packing.positions[cell.number]
            # `named_by` gives the scalarset whose members are the cell's values, or None for a number or a flag.
            named_scalarset = named_by(cell.domain)
            if named_scalarset is not None and position.bits:
                lowest_bits[named_scalarset, position.word, position.bits, cell.domain.low] |= 1 << position.shift
        by_scalarset: dict[str, list[Fields]] = defaultdict(list)
        for (named_scalarset, word, bits, low), mask in lowest_bits.items():
            by_scalarset[named_scalarset].append(Fields(word, bits, low, mask))
        return {named_scalarset: tuple(fields) for named_scalarset, fields in by_scalarset.items()}

    def component_of(self, scalarset: str, member: int) -> int | None:
        """Return the number of the component that contains this member, or None if the group never moves the member."""
        for number, component in enumerate(self.group.components):
            if component.scalarset == scalarset and member in component.members:
                return number
        return None

    def _plan_swaps(self, component: Component) -> Iterator[Swap]:
        count = next(
            scalarset.count for scalarset in self.packing.protocol.scalarsets if scalarset.name == component.scalarset
        )
        for member, next_member in pairwise(component.members):
            permutation = swap(component.scalarset, count, member, next_member)
            naming_fields = self.fields.get(component.scalarset, ())
            yield Swap(member, next_member, exchanges(self.packing, permutation), naming_fields)


#: An `Exchange` without its mask: the lower word, the upper word, and the distance in bits.
Way: TypeAlias = tuple[int, int, int]


def exchanges(packing: Packing, permutation: Permutation) -> tuple[Exchange, ...]:
    """Plan how a swap moves the cells: directly, or one index of their paths at a time, whichever is cheaper.

    In the second case, `view[A].isr[B]` goes to `view[B].isr[B]` and then to `view[B].isr[A]`. The first pass moves
    whole blocks, and the second pass moves neighbouring bits of all sets alike.
    """
    planner = _ExchangePlanner(packing, permutation)
    direct_exchanges = planner.plan_directly()
    stepwise_exchanges = planner.plan_index_by_index()
    return tuple(direct_exchanges if len(direct_exchanges) <= len(stepwise_exchanges) else stepwise_exchanges)


class _ExchangePlanner:
    """Plans the exchanges for a permutation that swaps two members."""

    def __init__(self, packing: Packing, permutation: Permutation) -> None:
        self.packing = packing
        self.permutation = permutation
        self.cells = packing.protocol.cells
        self.cell_number_by_path = {cell.path: cell.number for cell in self.cells}

    def plan_directly(self) -> list[Exchange]:
        """Return the exchanges that take each cell straight to its image under the permutation."""
        return self._group_into_exchanges({cell.number: self.permutation.path(cell.path) for cell in self.cells})

    def plan_index_by_index(self) -> list[Exchange]:
        """Return the exchanges that change one index of the paths in each pass."""
        max_indices = max((len(self._find_member_indices(cell)) for cell in self.cells), default=0)
        passes: list[dict[int, Path]] = [{} for _ in range(max_indices)]
        for cell in self.cells:
            if len(self._find_member_indices(cell)) > 1:
                for pass_index, image in enumerate(self._permute_each_index(cell)):
                    passes[pass_index][cell.number] = image
        moves_by_pass = [{self._find_move(number, image) for number, image in images.items()} for images in passes]
        # A cell with only one index may move in any pass, so it joins a pass in which other cells make the same move.
        for cell in self.cells:
            if len(self._find_member_indices(cell)) == 1:
                (image,) = self._permute_each_index(cell)
                move = self._find_move(cell.number, image)
                shared_pass = next((pass_index for pass_index, moves in enumerate(moves_by_pass) if move in moves), 0)
                passes[shared_pass][cell.number] = image
        return [exchange for images in passes for exchange in self._group_into_exchanges(images)]

    def _group_into_exchanges(self, images: Mapping[int, Path]) -> list[Exchange]:
        """Return the exchanges that swap these cells with their images. Cells that make the same move share an
        exchange.
        """
        masks: dict[Way, int] = defaultdict(int)
        for number, image in images.items():
            move = self._find_move(number, image)
            if move is not None:
                masks[move] |= self._get_position(image).mask
        return [Exchange(*move, mask) for move, mask in masks.items()]

    def _find_move(self, number: int, image: Path) -> Way | None:
        """Return the move that takes a cell to its image.

        Return None if the cell stays, or if it is the upper cell of its pair, since the lower cell's move covers both.
        """
        position = self.packing.positions[number]
        target = self._get_position(image)
        if position.bits and (position.word, position.shift) < (target.word, target.shift):
            return position.word, target.word, target.shift - position.shift
        return None

    def _get_position(self, image: Path) -> Position:
        return self.packing.positions[self.cell_number_by_path[image]]

    def _find_member_indices(self, cell: Cell) -> list[int]:
        """Return the indices of the parts of the cell's path that are members of the permuted scalarset."""
        individuals = ((index, individual(part)) for index, part in enumerate(cell.path.parts))
        # `individual` returns a scalarset's name and a member, or None for a part such as a field.
        return [
            index
            for index, scalarset_member in individuals
            if scalarset_member is not None and scalarset_member[0] == self.permutation.scalarset
        ]

    def _permute_each_index(self, cell: Cell) -> Iterator[Path]:
        """Yield the cell's path with just one of its members permuted, for each in turn."""
        parts = cell.path.parts
        image = self.permutation.path(cell.path).parts
        for index in self._find_member_indices(cell):
            yield Path((*parts[:index], image[index], *parts[index + 1 :]))


# Keys in detail


@dataclass(frozen=True, slots=True)
class Anyone:
    """A wildcard in a path, for a member of a component: the one whose key is planned (`itself`), or any other."""

    component: int
    itself: bool


#: A path with the members that the group moves left open. Seen from A, both `replicas[A].isr[B]` and
#: `replicas[A].isr[C]` have the pattern `replicas[itself].isr[another]`.
Pattern: TypeAlias = "tuple[Part | Anyone, ...]"


class _KeyPlanner:
    """Plans the keys of one component's members."""

    def __init__(self, orbits: Orbits, component: int) -> None:
        self.orbits = orbits
        self.component = component
        self.scalarset = orbits.group.components[component].scalarset
        self.members = orbits.group.components[component].members
        self.cells_by_pattern = {member: self._group_cells_by_pattern(member) for member in self.members}

    def plan_keys(self) -> tuple[tuple[KeyWord, ...], ...]:
        """Return each member's key. Counters go into the bits that the copied cells leave free."""
        gathered = [self._plan_copied_bits(member) for member in self.members]
        # All members' keys have the same layout, so the first member's key shows which bits are free.
        used_bits: dict[int, int] = defaultdict(int)
        for key_word, part in gathered[0]:
            used_bits[key_word] |= part.mask
        counted = [self._plan_counters(member) for member in self.members]
        counter_positions = [_allocate_key_bits(_counter_bits(sources), used_bits) for sources in counted[0]]
        return tuple(
            _assemble_key_words(copied_parts, list(zip(counter_positions, counters, strict=True)))
            for copied_parts, counters in zip(gathered, counted, strict=True)
        )

    def _group_cells_by_pattern(self, member: int) -> dict[Pattern, list[Cell]]:
        """Group the cells by what their paths look like from this member."""
        cells: dict[Pattern, list[Cell]] = defaultdict(list)
        for cell in self.orbits.packing.protocol.cells:
            if self._get_position(cell).bits:
                cells[self._make_pattern(cell.path, member)].append(cell)
        return cells

    def _make_pattern(self, path: Path, member: int) -> Pattern:
        return tuple(self._to_wildcard(part, member) for part in path.parts)

    def _to_wildcard(self, part: Part, member: int) -> Part | Anyone:
        """Return a wildcard if the group moves this part of a path, and otherwise the part itself."""
        scalarset_member = individual(part)
        component = None if scalarset_member is None else self.orbits.component_of(*scalarset_member)
        if scalarset_member is None or component is None:
            return part
        return Anyone(component, scalarset_member == (self.scalarset, member))

    def _get_position(self, cell: Cell) -> Position:
        return self.orbits.packing.positions[cell.number]

    # Patterns that match one cell, whose bits are copied into the key

    def _plan_copied_bits(self, member: int) -> list[tuple[int, Gathered]]:
        """Return the parts of a member's key that are copied from the state, each with its word in the key.

        Bits go where the first member has them, so that the keys of all members have the same layout.
        """
        masks: dict[tuple[int, Source, int], int] = defaultdict(int)
        for pattern, (first_members_cell, *_) in self.cells_by_pattern[self.members[0]].items():
            if _matches_one_cell(pattern):
                (cell,) = self.cells_by_pattern[member][pattern]
                for source, position, target in self._iter_key_bits(
                    cell, pattern, member, self._get_position(first_members_cell)
                ):
                    masks[target.word, source, target.shift - position.shift] |= target.mask
        return [(word, Gathered(source, distance, mask)) for (word, source, distance), mask in masks.items()]

    def _iter_key_bits(
        self, cell: Cell, pattern: Pattern, member: int, key_position: Position
    ) -> Iterator[tuple[Source, Position, Position]]:
        """Yield the bits that a cell adds to a member's key: their source, their position there and in the key."""
        position = self._get_position(cell)
        named_scalarset = named_by(cell.domain)
        belongs_to_member = _mentions_member(pattern)
        lowest_bit = Position(position.word, position.shift, 1)
        if named_scalarset is None or not self._is_permuted(named_scalarset):
            # A plain value that belongs to no member is the same in every key, and would tell none apart.
            if belongs_to_member:
                yield position.word, position, key_position
            return
        # Permutations change this cell's value, so the key has only whether it names the member, or none.
        if named_scalarset == self.scalarset:
            yield (
                Naming(named_scalarset, member, position.word),
                lowest_bit,
                Position(key_position.word, key_position.shift, 1),
            )
        if belongs_to_member and isinstance(cell.domain, Option):
            yield (
                Naming(named_scalarset, -1, position.word),
                lowest_bit,
                Position(key_position.word, key_position.shift + 1, 1),
            )

    def _is_permuted(self, scalarset: str) -> bool:
        return any(component.scalarset == scalarset for component in self.orbits.group.components)

    # Patterns that match several cells, whose bits are counted

    def _plan_counters(self, member: int) -> list[tuple[tuple[Source, int], ...]]:
        """Return the counters of a member's key, each as its sources with their masks."""
        counters = []
        for pattern in self.cells_by_pattern[self.members[0]]:
            if not _matches_one_cell(pattern):
                cells = self.cells_by_pattern[member][pattern]
                counters += [tuple(sources.items()) for sources in self._iter_counter_masks(cells, pattern, member)]
        return counters

    def _iter_counter_masks(self, cells: Sequence[Cell], pattern: Pattern, member: int) -> Iterator[dict[Source, int]]:
        """Yield what to count over a pattern's cells: how many name the member, or else each bit of their codes."""
        named_scalarset = named_by(cells[0].domain)
        if named_scalarset == self.scalarset:
            yield _merge_masks(
                (Naming(named_scalarset, member, position.word), 1 << position.shift)
                for position in map(self._get_position, cells)
            )
        elif _mentions_member(pattern) and not (named_scalarset and self._is_permuted(named_scalarset)):
            for bit in range(cells[0].domain.bits):
                yield _merge_masks(
                    (position.word, 1 << (position.shift + bit)) for position in map(self._get_position, cells)
                )


def _matches_one_cell(pattern: Pattern) -> bool:
    """Return whether the pattern has no wildcard for another member."""
    return all(part.itself for part in pattern if isinstance(part, Anyone))


def _mentions_member(pattern: Pattern) -> bool:
    """Return whether the pattern contains the member whose key is being planned."""
    return any(part.itself for part in pattern if isinstance(part, Anyone))


def _merge_masks(bits: Iterable[tuple[Source, int]]) -> dict[Source, int]:
    """Merge the masks of each source."""
    masks: dict[Source, int] = defaultdict(int)
    for source, mask in bits:
        masks[source] |= mask
    return masks


def _counter_bits(sources: Iterable[tuple[Source, int]]) -> int:
    """Return how many bits a counter needs if every bit under these masks is set."""
    return sum(mask.bit_count() for _, mask in sources).bit_length()


def _allocate_key_bits(size: int, used_bits: dict[int, int]) -> tuple[int, int]:
    """Mark `size` free bits of the key as used, and return their word and shift."""
    for word in [*sorted(used_bits), max(used_bits, default=-1) + 1]:
        for shift in range(WORD_BITS - size + 1):
            mask = ((1 << size) - 1) << shift
            if not used_bits[word] & mask:
                used_bits[word] |= mask
                return word, shift
    raise AssertionError("an empty word has room for a counter")


def _assemble_key_words(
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
