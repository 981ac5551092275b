"""All shortest counterexamples of an invariant as one graph: which orders of steps matter, and which do not.

The search stores the states level by level and ends with the level that violates. From its violating states the levels
are walked backwards, keeping what has a successor among the states kept of the next level. Searching and walking back
deal with one state of each orbit; then the evaluator goes forwards over what was kept, from the real initial states,
and so finds every shortest counterexample under its own names.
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
    alone = trace.protocol.selecting([invariant], witnesses=())
    prepared = prepare(alone, observer=observer)
    observer.phase("searching")
    search = prepared.search(Options(max_states=MOST_STORED), observer, stop_mask=1)
    depth = first_level(search, invariant)
    observer.phase("walking back")
    instead = "Export one trace" if up_to_renaming else "Draw fewer with --up-to-renaming"
    drawn = _Drawn(alone, most, instead, lambda state: search.packed_representative(search.packing.pack(state)))
    ends = drawn.draw(kept_levels(prepared, search))
    if up_to_renaming:
        drawn.keep_ways_to(_one_of_each(ends, trace.states[-1], drawn.representative))
    drawn.number_steps_of(trace)
    return drawn.graph(_title(invariant, about, depth - 1, up_to_renaming))


def _title(invariant: str, about: str, steps: int, up_to_renaming: bool) -> str:
    names = " up to renaming" if up_to_renaming else ""
    return f"All shortest counterexamples of {invariant} in {about}{names}: {steps_text(steps)}."


def _one_of_each(ends: list[State], preferred: State, representative: Callable[[State], Words]) -> list[State]:
    """One of each orbit."""
    chosen = {representative(state): state for state in reversed(ends)}
    if preferred in ends:
        chosen[representative(preferred)] = preferred
    return list(chosen.values())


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
        """Gives the states in which the counterexamples end."""
        level = [state for state in dict.fromkeys(self.protocol.initial) if self.representative(state) in kept[0]]
        for state in level:
            self._number(state)
        for ahead in kept[1:]:
            level = list(dict.fromkeys(after for state in level for after in self._steps(state, ahead)))
        if not level:
            raise InternalError("the evaluator finds no counterexample where the search found one")
        return level

    def _steps(self, state: State, ahead: set[Words]) -> Iterator[State]:
        for step, after in successors(self.protocol, state):
            if self.representative(after) in ahead:
                self.edges.append(Edge(self.numbers[state], self._number(after), step))
                yield after

    def _number(self, state: State) -> int:
        if state not in self.numbers:
            if len(self.numbers) == self.most:
                raise too_large(f"all shortest counterexamples have more than {self.most:,} states", self.instead)
            self.numbers[state] = len(self.numbers)
        return self.numbers[state]

    def keep_ways_to(self, ends: list[State]) -> None:
        """Forget what does not lead to one of these states."""
        leading = {self.numbers[state] for state in ends}
        for edge in reversed(self.edges):  # those of a level come after those of the level before
            if edge.target in leading:
                leading.add(edge.source)
        moved = {old: new for new, old in enumerate(sorted(leading))}
        self.edges = [
            replace(edge, source=moved[edge.source], target=moved[edge.target])
            for edge in self.edges
            if edge.target in leading
        ]
        self.numbers = {state: moved[number] for state, number in self.numbers.items() if number in leading}

    def number_steps_of(self, trace: Trace) -> None:
        """Number the steps of the reported trace, so that it can be found among the others."""
        numbers = {
            (self.numbers.get(state), step.number): position
            for position, (state, step) in enumerate(zip(trace.states, trace.steps, strict=False), start=1)
        }
        self.edges = [replace(edge, number=numbers.get((edge.source, edge.step.number))) for edge in self.edges]

    def graph(self, title: str) -> StateGraph:
        known = self.protocol.invariants
        initial = self.protocol.initial
        nodes = (node_of(self.protocol, state, known, None, state in initial) for state in self.numbers)
        return StateGraph(self.protocol, title, tuple(nodes), tuple(self.edges))
