"""A breadth-first search in plain Python, against which tests compare the compiled search.

    result = search(protocol)
    result.distinct, result.depth, result.first["StrongIsr"]

It keeps every state in a dictionary, with the step that led to it, and expands states in the order in which it found
them. It is short enough to read, but slow (a few thousand states a second), so it is for small bounds.

A state is a tuple with a value for each cell, or scalar variable. Under symmetry, the search keeps the least state of
each orbit, the states that differ only in the names of replicas. A state meets a predicate by violating an invariant,
or by satisfying a witness (a condition that some run should reach).
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import TypeAlias

from tidegauge.checker.core.prove.group import Group
from tidegauge.checker.core.search.compile.packing import named_by
from tidegauge.checker.core.trace import Trace, replay, unpermuted
from tidegauge.model.language.evaluate import Memo, evaluate, successors
from tidegauge.model.language.protocol import Cell, Permutation, Predicate, Protocol, State, Step


@dataclass
class Found:
    """What a search found.

    origins       the stored states in order, each with the state and step that first reached it, or None if initial
    levels        the new states of each level; the initial ones are level 1
    steps_taken   how many successors each step generated, new or not
    first         for each predicate, the first state that violated it (an invariant) or reached it (a witness)
    complete      whether every reachable state was found
    """

    protocol: Protocol
    representative: Callable[[State], State]
    origins: dict[State, tuple[State, Step] | None] = field(default_factory=dict)
    levels: list[list[State]] = field(default_factory=list)
    steps_taken: list[int] = field(default_factory=list)
    first: dict[str, State | None] = field(default_factory=dict)
    complete: bool = False

    @property
    def distinct(self) -> int:
        return len(self.origins)

    @property
    def generated(self) -> int:
        return sum(self.steps_taken)

    @property
    def depth(self) -> int:
        return len(self.levels)

    @property
    def level_sizes(self) -> tuple[int, ...]:
        return tuple(map(len, self.levels))

    def depth_of(self, predicate: str) -> int | None:
        """Return the level at which a predicate was first met, where the initial states are level 1."""
        state = self.first[predicate]
        return None if state is None else len(self._path_to(state))

    def shortest(self, predicate: Predicate) -> Trace | None:
        """Return a shortest trace that meets a predicate, with symmetry's renamings undone, or None if there is
        none.
        """
        state = self.first[predicate.name]
        if state is None:
            return None
        path = self._path_to(state)
        # Consecutive representatives may name the replicas differently. So start from a real initial state, and let
        # `unpermuted` pick at each point a step whose successor has the next representative.
        start = next(initial for initial in self.protocol.initial if self.representative(initial) == path[0])
        return replay(self.protocol, predicate, start, unpermuted(self.protocol, path, self.representative))

    def _path_to(self, state: State) -> list[State]:
        path = [state]
        while (origin := self.origins[path[-1]]) is not None:
            path.append(origin[0])
        return path[::-1]


def search(protocol: Protocol, group: Group | None = None, enough: int | None = None) -> Found:
    """Visit every reachable state, or one state of each orbit under `group`, which is not proved to be a symmetry here.

    With more than `enough` states (at least 1), the search ends, and its last level is complete but not expanded. Raise
    `ModelFault` if a step assigns a value outside its domain.
    """
    exploration = Found(protocol, representative_under(protocol, group or Group()))
    exploration.steps_taken = [0] * len(protocol.steps)
    exploration.first = dict.fromkeys((*protocol.invariant_names, *protocol.witness_names))
    level = [state for initial in protocol.initial for state in _store_if_new(exploration, initial, None)]
    while level:
        exploration.levels.append(level)
        if enough is not None and exploration.distinct > enough:
            return exploration
        level = [successor for state in level for successor in _expand_state(exploration, state)]
    exploration.complete = True
    return exploration


def _expand_state(exploration: Found, state: State) -> list[State]:
    """Take every enabled step, and return the successors that are new."""
    new_states = []
    for step, successor in successors(exploration.protocol, state):
        exploration.steps_taken[step.number] += 1
        new_states += _store_if_new(exploration, successor, (state, step))
    return new_states


def _store_if_new(exploration: Found, reached_state: State, origin: tuple[State, Step] | None) -> list[State]:
    """Store a state's representative unless it is known. Return a list with the stored state, or an empty one."""
    state = exploration.representative(reached_state)
    if state in exploration.origins:
        return []
    exploration.origins[state] = origin
    for predicate in predicates_met(exploration.protocol, state):
        exploration.first[predicate] = exploration.first[predicate] or state  # an earlier state stays
    return [state]


def predicates_met(protocol: Protocol, state: State) -> list[str]:
    """Return the names of the invariants that are false in a state, and then of the witnesses that are true in it."""
    memo: Memo = {}
    violated_names = [invariant.name for invariant in protocol.invariants if not evaluate(invariant.expr, state, memo)]
    return violated_names + [witness.name for witness in protocol.witnesses if evaluate(witness.expr, state, memo)]


# Symmetry, by trying every permutation


def representative_under(protocol: Protocol, group: Group) -> Callable[[State], State]:
    """Return the function that maps a state to the least state of its orbit."""
    orbit = orbit_under(protocol, group)
    return lambda state: min(orbit(state))


def orbit_under(protocol: Protocol, group: Group) -> Callable[[State], set[State]]:
    """Return the function that maps a state to all its permutations under the group, itself included."""
    renamings = [
        [_tabulate_permutation(protocol, permutation) for permutation in element] for element in group.elements()
    ]

    def orbit(state: State) -> set[State]:
        return {_apply_renamings(state, renaming) for renaming in renamings}

    return orbit


#: For each cell, the cell that its value comes from, and a mapping of the values that change.
_Renaming: TypeAlias = list[tuple[int, dict[int, int]]]


def _tabulate_permutation(protocol: Protocol, permutation: Permutation) -> _Renaming:
    """Return a table that does the same as `Protocol.permuted`."""
    # `moved_cells` says where each cell's value goes. The table needs the inverse: where each value comes from.
    sources: dict[int, Cell] = dict(zip(protocol.moved_cells(permutation), protocol.cells, strict=True))
    return [
        (sources[target].number, _map_renamed_values(sources[target], permutation)) for target in range(len(sources))
    ]


def _map_renamed_values(cell: Cell, permutation: Permutation) -> dict[int, int]:
    """For a cell that may name a permuted replica, return the value that each of its values becomes."""
    if named_by(cell.domain) != permutation.scalarset:
        return {}
    return {code: permutation.code(cell.domain, code) for code in cell.domain.codes()}


def _apply_renamings(state: State, renamings: Sequence[_Renaming]) -> State:
    """Apply one element of the group, which has a table for each set of interchangeable members."""
    for renaming in renamings:
        state = tuple([values.get(state[source], state[source]) for source, values in renaming])
    return state
