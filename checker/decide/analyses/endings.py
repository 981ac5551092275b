"""Implements `check --all`, which counts every shortest counterexample of an invariant, up to renaming of replicas.

There are often hundreds, most of which take the same steps in another order. So they are grouped by their final state.
An `Ending` has one example trace to such a state, and the number of traces that lead there.

`check.py` calls `with_endings` after the verdicts. A new breadth-first search stops at the violation, and `levels.py`
selects the stored states that lie on a shortest counterexample. Those states are then traversed forwards without
symmetry reduction, so that replicas keep their names along a trace.
"""

from __future__ import annotations

from collections import ChainMap
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from functools import cached_property, reduce
from typing import TYPE_CHECKING, Final, TypeAlias

from tidegauge.checker.base.limits import LimitReached, reason_of
from tidegauge.checker.base.observer import SILENT, Observer
from tidegauge.checker.base.verdict import InconclusiveReason, ReasonKind, Stopped
from tidegauge.checker.core.prove.group import Group
from tidegauge.checker.core.result.outcome import Ending, Endings, Outcome
from tidegauge.checker.core.search.exhaustive import Prepared, compiled, symmetry_report
from tidegauge.checker.core.trace import Trace, replay
from tidegauge.checker.decide.analyses.levels import MOST_STORED, first_level, kept_levels
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.model.errors import UsageError
from tidegauge.model.language.protocol import Permutation, Protocol, State, Step
from tidegauge.model.language.staging.step_invariants import StepInvariant

if TYPE_CHECKING:
    from tidegauge.checker.core.search.compile.packing import Words

MAX_SHOWN: Final = 12
"""The most states for which a trace is given: hundreds would be too many to read."""

#: An element of the symmetry group, as permutations that are applied in turn. It fixes a state that it maps to itself.
Element: TypeAlias = Sequence[Permutation]


def with_endings(outcome: Outcome, options: Options = DEFAULTS, observer: Observer = SILENT) -> Outcome:
    """Add all shortest counterexamples of the violated invariants to an outcome.

    Where there are too many states before a violation, that is recorded in `reservations`."""
    endings_by_invariant: dict[str, Endings] = {}
    for invariant in outcome.invariants:
        name = invariant.name
        trace = invariant.trace
        # `outcome.invariants` also has the temporal properties, whose counterexamples cannot be counted this way.
        if trace is None or name not in trace.protocol.invariant_names:
            continue
        try:
            endings_by_invariant[name] = endings(trace, options, observer)
        except UsageError as error:
            outcome = outcome.with_reason(_explain_incomplete_count(name, error.what))
        except KeyboardInterrupt as interruption:
            stop_reason = reason_of(interruption)
            outcome = outcome.with_reason(_explain_incomplete_count(name, stop_reason.text, stop_reason))
    return replace(outcome, endings=endings_by_invariant)


def _explain_incomplete_count(name: str, cause: str, stop_reason: Stopped | None = None) -> InconclusiveReason:
    gap = f"Not all shortest counterexamples of {name} are known"
    return InconclusiveReason(ReasonKind.REQUEST, f"{gap}: {cause}.", stop_reason, f"{gap}.")


def endings(trace: Trace, options: Options = DEFAULTS, observer: Observer = SILENT) -> Endings:
    """Return the final states of the shortest counterexamples to the trace's invariant, the trace's own first.

    Raises `UsageError` if the search for the first violation would have to store more than `MOST_STORED` states, and
    `KeyboardInterrupt`."""
    if isinstance(trace.predicate, StepInvariant):
        raise UsageError("--all needs an invariant of one state, and this is an invariant of a step")
    invariant = trace.predicate.name
    # Keep only this invariant, so that nothing else can end the search or add to its cost.
    protocol = trace.protocol.selecting([invariant], witnesses=())
    clock = options.clock(observer)
    symmetry = symmetry_report(protocol, options, clock)
    prepared = compiled(protocol, symmetry.certificate if symmetry else None, options, clock)
    with clock.phase("searching"):  # until the only invariant, the lowest bit of the mask, is violated
        search = prepared.search(replace(options, max_states=MOST_STORED, depth=None), observer, stop_mask=1)
    stop_reason = search.exploration.stopped
    if stop_reason in (Stopped.INTERRUPTED, Stopped.TIME_LIMIT, Stopped.MEMORY_LIMIT):
        raise LimitReached(stop_reason)
    first_level(search, invariant)  # raises unless the search has ended at a violation
    with clock.phase("walking back"):
        relevant_states = kept_levels(prepared, search)
        group = symmetry.certificate.group if symmetry else Group()
        return _ShortestTraces(prepared, group, relevant_states, search.packed_representative).group_by_final_state(
            trace
        )


@dataclass(frozen=True)
class _ShortestTraces:
    """The graph of all shortest counterexamples, without symmetry reduction.

    States are packed into `Words`. A search stores one state for all its permutations, and `representative` returns
    that state. `relevant_states` has, for each level, the representatives that lie on a shortest counterexample.
    """

    prepared: Prepared
    group: Group
    relevant_states: Sequence[set[Words]]
    representative: Callable[[Words], Words]

    def group_by_final_state(self, reported_trace: Trace) -> Endings:
        """Return one ending for each final state, up to symmetry. The reported trace is the first example."""
        reported_end = self._pack(reported_trace.states[-1])
        final_states: dict[Words, Words] = {}
        for end in (reported_end, *self._levels[-1]):
            final_states.setdefault(self.representative(end), end)
        trace_counts = {end: self._count_traces(end) for end in final_states.values()}
        examples = []
        for end in list(trace_counts)[:MAX_SHOWN]:
            trace = reported_trace if end == reported_end else self._build_trace(reported_trace, end)
            examples.append(Ending(trace, trace_counts[end]))
        # The fields are the number of traces, the number of final states, and the examples.
        return Endings(sum(trace_counts.values()), len(trace_counts), tuple(examples))

    @cached_property
    def _levels(self) -> list[dict[Words, list[tuple[Words, int]]]]:
        """For each level, a map from its states to their incoming edges: the predecessor and the step's number."""
        from tidegauge.checker.core.search.explore.core.visited import successors

        functions = replace(self.prepared.functions, canonical=0)  # a null pointer: no symmetry
        initial_states = map(self._pack, self.prepared.protocol.initial)
        levels: list[dict[Words, list[tuple[Words, int]]]] = [
            {state: [] for state in initial_states if self.representative(state) in self.relevant_states[0]}
        ]
        for representatives in self.relevant_states[1:]:
            level: dict[Words, list[tuple[Words, int]]] = {}
            for state in levels[-1]:
                for step, successor in successors(functions, state):
                    if self.representative(successor) in representatives:
                        level.setdefault(successor, []).append((state, step))
            levels.append(level)
        return levels

    @cached_property
    def _incoming_edges(self) -> ChainMap[Words, list[tuple[Words, int]]]:
        return ChainMap(*self._levels)

    def _pack(self, state: State) -> Words:
        return self.prepared.packing.pack(state)

    def _build_trace(self, reported_trace: Trace, end: Words) -> Trace:
        """Return a trace that ends in this state, by following each state's first incoming edge backwards."""
        steps = []
        state = end
        while self._incoming_edges[state]:
            state, step = self._incoming_edges[state][0]
            steps.append(reported_trace.protocol.steps[step])
        return replay(
            reported_trace.protocol, reported_trace.predicate, self.prepared.packing.unpack(state), steps[::-1]
        )

    def _count_traces(self, end: Words) -> int:
        """Count the traces that end in a state, up to the permutations that fix that state.

        By Burnside's lemma, that is the average number of traces that such a permutation fixes."""
        stabilizer = [element for element in self.group.elements() if self._fixes_state(end, element)]
        average, remainder = divmod(
            sum(self._count_fixed_traces(end, element, {}) for element in stabilizer), len(stabilizer)
        )
        assert remainder == 0, "the traces that end in a state do not fall into classes"
        return average

    def _count_fixed_traces(self, state: Words, element: Element, memo: dict[Words, int]) -> int:
        """Count the traces that end in this state and that the group element maps to themselves."""
        if state not in memo:
            edges = self._incoming_edges[state]
            # A trace is fixed if all its states and steps are. An initial state has no incoming edge, and one trace.
            fixed_predecessors = (source for source, step in edges if self._fixes_edge(source, step, element))
            memo[state] = (
                sum(self._count_fixed_traces(source, element, memo) for source in fixed_predecessors) if edges else 1
            )
        return memo[state]

    def _fixes_edge(self, state: Words, step_number: int, element: Element) -> bool:
        step = self.prepared.protocol.steps[step_number]
        return self._fixes_state(state, element) and _permute_step(self.prepared.protocol, step, element) is step

    def _fixes_state(self, state: Words, element: Element) -> bool:
        if all(map(_is_identity, element)):
            return True
        unpacked_state = self.prepared.packing.unpack(state)
        return reduce(self.prepared.protocol.permuted, element, unpacked_state) == unpacked_state


def _is_identity(permutation: Permutation) -> bool:
    return permutation.image == tuple(range(len(permutation.image)))


def _permute_step(protocol: Protocol, step: Step, element: Element) -> Step | None:
    image: Step | None = step
    for permutation in element:
        # `permuted_step` renames the replicas in a step's arguments, and gives None if no such step exists.
        image = image and protocol.permuted_step(image, permutation)
    return image
