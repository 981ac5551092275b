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

from tidegauge.checker.base.observer import SILENT, Observer
from tidegauge.checker.base.text import steps_text
from tidegauge.checker.commands.export.state_graph import Edge, StateGraph, node_of, too_large
from tidegauge.checker.core.search.exhaustive import prepare
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.decide.analyses.levels import MOST_STORED, first_level, kept_levels
from tidegauge.checker.options import Options
from tidegauge.model.errors import InternalError, UsageError
from tidegauge.model.language.evaluate import successors
from tidegauge.model.language.protocol import Protocol, State
from tidegauge.model.language.staging.step_invariants import StepInvariant

if TYPE_CHECKING:
    from tidegauge.checker.core.search.compile.packing import Words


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
    # The mask stops the search at a violation of the only invariant. `depth` counts levels, so it is the steps plus 1.
    search = prepared.search(Options(max_states=MOST_STORED), observer, stop_mask=1)
    depth = first_level(search, invariant)
    observer.phase("walking back")
    advice = "Export one trace" if up_to_renaming else "Draw fewer with --up-to-renaming"
    builder = _GraphBuilder(
        protocol, most, advice, lambda state: search.packed_representative(search.packing.pack(state))
    )
    # `kept_levels` is the backward pass. It gives each level's representatives, packed into machine words.
    final_states = builder.add_levels(kept_levels(prepared, search))
    if up_to_renaming:
        builder.keep_paths_to(_pick_one_per_orbit(final_states, trace.states[-1], builder.representative))
    builder.number_steps_of(trace)
    return builder.build_graph(_format_title(invariant, about, depth - 1, up_to_renaming))


def _format_title(invariant: str, about: str, steps: int, up_to_renaming: bool) -> str:
    names = " up to renaming" if up_to_renaming else ""
    return f"All shortest counterexamples of {invariant} in {about}{names}: {steps_text(steps)}."


def _pick_one_per_orbit(
    final_states: list[State], preferred: State, representative: Callable[[State], Words]
) -> list[State]:
    state_by_orbit = {representative(state): state for state in reversed(final_states)}
    if preferred in final_states:
        state_by_orbit[representative(preferred)] = preferred
    return list(state_by_orbit.values())


@dataclass(slots=True)
class _GraphBuilder:
    """Real states and steps, met going forwards over levels of representatives."""

    protocol: Protocol
    max_states: int
    advice_if_too_large: str
    representative: Callable[[State], Words]
    node_numbers: dict[State, int] = field(default_factory=dict)
    edges: list[Edge] = field(default_factory=list)

    def add_levels(self, relevant_levels: list[set[Words]]) -> list[State]:
        """Add the paths through the representatives that lead to a violation, and return their final states."""
        level = [
            state for state in dict.fromkeys(self.protocol.initial) if self.representative(state) in relevant_levels[0]
        ]
        for state in level:
            self._add_node(state)
        for next_level in relevant_levels[1:]:
            level = list(
                dict.fromkeys(successor for state in level for successor in self._add_edges_from(state, next_level))
            )
        if not level:
            raise InternalError("the evaluator finds no counterexample where the search found one")
        return level

    def _add_edges_from(self, state: State, next_level: set[Words]) -> Iterator[State]:
        for step, successor in successors(self.protocol, state):
            if self.representative(successor) in next_level:
                self.edges.append(Edge(self.node_numbers[state], self._add_node(successor), step))
                yield successor

    def _add_node(self, state: State) -> int:
        if state not in self.node_numbers:
            if len(self.node_numbers) == self.max_states:
                raise too_large(
                    f"all shortest counterexamples have more than {self.max_states:,} states", self.advice_if_too_large
                )
            self.node_numbers[state] = len(self.node_numbers)
        return self.node_numbers[state]

    def keep_paths_to(self, final_states: list[State]) -> None:
        """Forget what does not lead to one of these states."""
        ancestors = {self.node_numbers[state] for state in final_states}
        for edge in reversed(self.edges):  # edges are ordered by level, so one backward pass is enough
            if edge.target in ancestors:
                ancestors.add(edge.source)
        new_numbers = {old: new for new, old in enumerate(sorted(ancestors))}
        self.edges = [
            replace(edge, source=new_numbers[edge.source], target=new_numbers[edge.target])
            for edge in self.edges
            if edge.target in ancestors
        ]
        self.node_numbers = {
            state: new_numbers[number] for state, number in self.node_numbers.items() if number in ancestors
        }

    def number_steps_of(self, trace: Trace) -> None:
        """Number the steps of the reported trace, so that it can be found among the others."""
        numbers = {
            (self.node_numbers.get(state), step.number): position
            for position, (state, step) in enumerate(zip(trace.states, trace.steps, strict=False), start=1)
        }
        self.edges = [replace(edge, number=numbers.get((edge.source, edge.step.number))) for edge in self.edges]

    def build_graph(self, title: str) -> StateGraph:
        invariants = self.protocol.invariants
        initial = self.protocol.initial
        nodes = (node_of(self.protocol, state, invariants, None, state in initial) for state in self.node_numbers)
        return StateGraph(self.protocol, title, tuple(nodes), tuple(self.edges))
