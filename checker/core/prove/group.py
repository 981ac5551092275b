"""The symmetry groups by which searches and proofs skip equivalent states and steps.

A scalarset is a set of numbered members, such as the replicas A, B and C (Ip and Dill, "Better Verification Through
Symmetry"). A `Component` is a part of it whose members are interchangeable, and a `Group` permutes each of its
components freely. `certificate.py` computes the group from the permutations that were proved. If only B and C are
interchangeable, the group has two elements: the identity, and their swap.

    >>> group = Group((Component("Replica", (1, 2)),), (Scalarset("Replica", 3),))
    >>> group.name, group.order, [permutation.image for permutation in group.transpositions()]
    ('Sym(B, C)', 2, [(0, 2, 1)])

A `Permutation` is of one scalarset, and `image[i]` is the member that member i becomes.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from itertools import combinations, pairwise, permutations, product
from math import factorial, prod

from tidegauge.model.errors import InternalError
from tidegauge.model.language.domains import Scalarset
from tidegauge.model.language.protocol import Permutation


@dataclass(frozen=True, slots=True)
class Component:
    """At least two members of one scalarset, in ascending order, that may be permuted arbitrarily."""

    scalarset: str
    members: tuple[int, ...]

    def __post_init__(self) -> None:
        if len(self.members) < 2 or list(self.members) != sorted(set(self.members)):
            raise InternalError(f"{self.members} are not the members of a component")


@dataclass(frozen=True)
class Group:
    """The product of the full permutation groups of disjoint components.

    `scalarsets` are the protocol's. If they are omitted, a scalarset is taken to end with its last member in a
    component.
    """

    components: tuple[Component, ...] = ()
    scalarsets: tuple[Scalarset, ...] = ()

    def __post_init__(self) -> None:
        members = [(component.scalarset, member) for component in self.components for member in component.members]
        if len(set(members)) != len(members):
            raise InternalError(f"the components {self.components} overlap")
        if any(component.members[-1] >= self._count_members(component.scalarset) for component in self.components):
            raise InternalError(f"the components {self.components} name strangers")

    @property
    def is_trivial(self) -> bool:
        return not self.components

    @property
    def order(self) -> int:
        """The number of the group's elements."""
        return prod(factorial(len(component.members)) for component in self.components)

    @property
    def name(self) -> str:
        """The group as reports show it.

        It is `Sym(3)` for the whole of the only scalarset. Others are `Sym(B, C)`, `Sym(Replica: A, B) x Sym(Client)`
        and `trivial`.
        """
        return " x ".join(f"Sym({self._component_name(component)})" for component in self.components) or "trivial"

    def _component_name(self, component: Component) -> str:
        has_one_scalarset = (
            len(self.scalarsets or {other_component.scalarset for other_component in self.components}) == 1
        )
        count = self._count_members(component.scalarset)
        if len(component.members) == count:
            return str(count) if has_one_scalarset else component.scalarset
        # A scalarset names its members A, B, C and so on.
        members = Scalarset(component.scalarset, count).members
        names = ", ".join(members[member] for member in component.members)
        return names if has_one_scalarset else f"{component.scalarset}: {names}"

    def __contains__(self, permutation: Permutation) -> bool:
        """Whether the permutation moves members only within their components."""
        own_components = (component for component in self.components if component.scalarset == permutation.scalarset)
        component_of = {member: component.members for component in own_components for member in component.members}
        moves = ((member, image) for member, image in enumerate(permutation.image) if member != image)
        return all(image in component_of.get(member, ()) for member, image in moves)

    def transpositions(self) -> tuple[Permutation, ...]:
        """Return the swaps of consecutive members of each component. They generate the group."""
        return tuple(
            swap(component.scalarset, self._count_members(component.scalarset), first, second)
            for component in self.components
            for first, second in pairwise(component.members)
        )

    def elements(self) -> Iterator[tuple[Permutation, ...]]:
        """Yield every element, the identity first.

        An element is one permutation for each component. These may be applied in any order.
        """
        return product(*(self._arrangements(component) for component in self.components))

    def _arrangements(self, component: Component) -> Iterator[Permutation]:
        """Yield each permutation that moves only members of this component."""
        for arrangement in permutations(component.members):
            image = list(range(self._count_members(component.scalarset)))
            for member, target in zip(component.members, arrangement, strict=True):
                image[member] = target
            yield Permutation(component.scalarset, tuple(image))

    def _count_members(self, scalarset: str) -> int:
        """Return the number of members of a scalarset, or 0 if the protocol has none of that name."""
        if self.scalarsets:
            return next((declared.count for declared in self.scalarsets if declared.name == scalarset), 0)
        return max(component.members[-1] + 1 for component in self.components if component.scalarset == scalarset)


def swap(scalarset: str, count: int, one: int, other: int) -> Permutation:
    """Return the permutation in which two members change places."""
    image = list(range(count))
    image[one] = other
    image[other] = one
    return Permutation(scalarset, tuple(image))


def rotation(scalarset: str, count: int) -> Permutation:
    """Return the permutation that maps each member to the next, and the last to the first."""
    return Permutation(scalarset, (*range(1, count), 0))


def components(scalarset: Scalarset, proved: Iterable[Permutation]) -> Iterator[Component]:
    """Yield the sets of members within which the proved permutations reach every arrangement.

    A swap together with the rotation of all generates everything. Otherwise only swaps count: a connected component of
    the graph that has the proved swaps as edges can be permuted arbitrarily.
    """
    images = {permutation.image for permutation in proved if permutation.scalarset == scalarset.name}
    name = scalarset.name
    count = scalarset.count
    if count > 1 and {swap(name, count, 0, 1).image, rotation(name, count).image} <= images:
        yield Component(name, tuple(range(count)))
        return
    edges = [pair for pair in combinations(range(count), 2) if swap(name, count, *pair).image in images]
    yield from (Component(name, members) for members in connected(count, edges) if len(members) > 1)


def connected(count: int, edges: Iterable[tuple[int, int]]) -> tuple[tuple[int, ...], ...]:
    """Return the connected components of a graph on 0..count-1, each ascending, ordered by their first members."""
    roots = list(range(count))  # for each node, the least node of its component so far
    for first, second in edges:
        root, merged_root = sorted((roots[first], roots[second]))
        roots = [root if old_root == merged_root else old_root for old_root in roots]
    return tuple(tuple(node for node in range(count) if roots[node] == root) for root in sorted(set(roots)))
