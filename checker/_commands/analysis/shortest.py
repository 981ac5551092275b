"""Builds one graph of all shortest counterexamples of an invariant, for `export --all-shortest`.

The graph shows which orders of steps matter. A breadth-first search stores states up to the first level with a
violation. A backward pass keeps the states that lead to a violation. Both work on one representative of each orbit
(states that differ only in the names of replicas). A forward pass with the evaluator then starts at the real initial
states, and so restores the real names.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from tidegauge.checker._base.observer import SILENT, Observer
from tidegauge.checker._base.text import steps_text
from tidegauge.checker._commands.export.state_graph import Edge, StateGraph, node_of, too_large
from tidegauge.checker._core.search import prepare
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._decide.analyses.levels import MOST_STORED, first_level, kept_levels
from tidegauge.checker.options import Options
from tidegauge.model.errors import InternalError, UsageError
from tidegauge.model.language._internal.step_invariants import StepInvariant
from tidegauge.model.language.evaluate import successors
from tidegauge.model.language.protocol import Protocol, State

if TYPE_CHECKING:
    from tidegauge.checker._core.compile.packing import Words


def all_shortest(
    trace: Trace, about: str, most: int, up_to_renaming: bool = False, observer: Observer = SILENT
) -> StateGraph:
    """The states and steps of every shortest counterexample of the invariant that a trace violates. `about` names what
    the trace is of. With `up_to_renaming`, of counterexamples that differ only in the names of individuals which were
    proved interchangeable one is kept: that which ends as the trace does, if there is one.

    Raises `UsageError` if the invariant holds, or is none, if there are more than `most` states to draw, or if the
    search for the first violation would have to store more than `MOST_STORED`; `ModelFault` if a step leaves a domain
    before that.
    """
    invariant = trace.predicate.name
    if trace.is_walk or trace.is_of_witness:
        kind = "violates nothing" if trace.is_walk else "is a witness"
        raise UsageError(f"{invariant} {kind}; --all-shortest needs a counterexample")
    if trace.is_about_runs:
        raise UsageError(f"{invariant} is a liveness property; --all-shortest needs an invariant")
    if isinstance(trace.predicate, StepInvariant):
        raise UsageError(f"{invariant} is an invariant of a step; --all-shortest needs an invariant of one state")
    protocol = trace.protocol.selecting([invariant], witnesses=())
    prepared = prepare(protocol, observer=observer)
    observer.phase("searching")
    search = prepared.search(Options(max_states=MOST_STORED), observer, stop_mask=1)
    depth = first_level(search, invariant)
    observer.phase("walking back")
    advice = "Export one trace" if up_to_renaming else "Draw fewer with --up-to-renaming"
    builder = _Drawn(protocol, most, advice, lambda state: search.packed_representative(search.packing.pack(state)))
    final_states = builder.draw(kept_levels(prepared, search))
    if up_to_renaming:
        builder.keep_ways_to(_one_of_each(final_states, trace.states[-1], builder.representative))
    builder.number_steps_of(trace)
    return builder.graph(_title(invariant, about, depth - 1, up_to_renaming))


def _title(invariant: str, about: str, steps: int, up_to_renaming: bool) -> str:
    names = " up to renaming" if up_to_renaming else ""
    return f"All shortest counterexamples of {invariant} in {about}{names}: {steps_text(steps)}."


def _one_of_each(ends: list[State], preferred: State, representative: Callable[[State], Words]) -> list[State]:
    state_by_orbit = {representative(state): state for state in reversed(ends)}
    if preferred in ends:
        state_by_orbit[representative(preferred)] = preferred
    return list(state_by_orbit.values())


@dataclass(slots=True)
class _Drawn:
    """Real states and steps, met going forwards over levels of representatives."""

    protocol: Protocol
    most: int
    instead: str
    representative: Callable[[State], Words]
    numbers: dict[State, int] = field(default_factory=dict)
    edges: list[Edge] = field(default_factory=list)

    def draw(self, kept: list[set[Words]]) -> list[State]:
        """Add the paths through the representatives that lead to a violation, and return their final states."""
        level = [state for state in dict.fromkeys(self.protocol.initial) if self.representative(state) in kept[0]]
        for state in level:
            self._number(state)
        for next_level in kept[1:]:
            level = list(dict.fromkeys(successor for state in level for successor in self._steps(state, next_level)))
        if not level:
            raise InternalError("the evaluator finds no counterexample where the search found one")
        return level

    def _steps(self, state: State, next_level: set[Words]) -> Iterator[State]:
        for step, successor in successors(self.protocol, state):
            if self.representative(successor) in next_level:
                self.edges.append(Edge(self.numbers[state], self._number(successor), step))
                yield successor

    def _number(self, state: State) -> int:
        if state not in self.numbers:
            if len(self.numbers) == self.most:
                raise too_large(f"all shortest counterexamples have more than {self.most:,} states", self.instead)
            self.numbers[state] = len(self.numbers)
        return self.numbers[state]

    def keep_ways_to(self, ends: list[State]) -> None:
        """Forget what does not lead to one of these states."""
        ancestors = {self.numbers[state] for state in ends}
        for edge in reversed(self.edges):  # edges are ordered by level, so one backward pass is enough
            if edge.target in ancestors:
                ancestors.add(edge.source)
        new_numbers = {old: new for new, old in enumerate(sorted(ancestors))}
        self.edges = [
            replace(edge, source=new_numbers[edge.source], target=new_numbers[edge.target])
            for edge in self.edges
            if edge.target in ancestors
        ]
        self.numbers = {state: new_numbers[number] for state, number in self.numbers.items() if number in ancestors}

    def number_steps_of(self, trace: Trace) -> None:
        """Number the steps of the reported trace, so that it can be found among the others."""
        numbers = {
            (self.numbers.get(state), step.number): position
            for position, (state, step) in enumerate(zip(trace.states, trace.steps, strict=False), start=1)
        }
        self.edges = [replace(edge, number=numbers.get((edge.source, edge.step.number))) for edge in self.edges]

    def graph(self, title: str) -> StateGraph:
        invariants = self.protocol.invariants
        initial = self.protocol.initial
        nodes = (node_of(self.protocol, state, invariants, None, state in initial) for state in self.numbers)
        return StateGraph(self.protocol, title, tuple(nodes), tuple(self.edges))
