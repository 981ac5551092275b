"""`check --all`: every shortest counterexample of an invariant, up to symmetry.

There are often hundreds, most of which take the same steps in another order. So they are grouped by final state: one
trace for each, and the number of traces that lead there. The states on shortest counterexamples come from
`levels.py`, and are then traversed forwards without symmetry, so that replicas keep their names.
"""

from __future__ import annotations

from collections import ChainMap
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from functools import cached_property, reduce
from typing import TYPE_CHECKING, Final, TypeAlias

from tidegauge.checker._base.limits import LimitReached, reason_of
from tidegauge.checker._base.observer import SILENT, Observer
from tidegauge.checker._base.verdict import InconclusiveReason, ReasonKind, Stopped
from tidegauge.checker._core.prove.group import Group
from tidegauge.checker._core.results.outcome import Ending, Endings, Outcome
from tidegauge.checker._core.search import Prepared, compiled, symmetry_report
from tidegauge.checker._core.trace import Trace, replay
from tidegauge.checker._decide.analyses.levels import MOST_STORED, first_level, kept_levels
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.model.errors import UsageError
from tidegauge.model.language._internal.step_invariants import StepInvariant
from tidegauge.model.language.protocol import Permutation, Protocol, State, Step

if TYPE_CHECKING:
    from tidegauge.checker._core.compile.packing import Words

MAX_SHOWN: Final = 12
"""The most states for which a trace is given: hundreds would be too many to read."""

#: An element of the symmetry group: permutations that are applied in turn. It *fixes* what it leaves unchanged.
Element: TypeAlias = Sequence[Permutation]


def with_endings(outcome: Outcome, options: Options = DEFAULTS, observer: Observer = SILENT) -> Outcome:
    """Add all shortest counterexamples of the violated invariants to an outcome.

    Where there are too many states before a violation, that is recorded in `reservations`."""
    found: dict[str, Endings] = {}
    for invariant in outcome.invariants:
        name = invariant.name
        trace = invariant.trace
        if trace is None or name not in trace.protocol.invariant_names:
            continue
        try:
            found[name] = endings(trace, options, observer)
        except UsageError as error:
            outcome = outcome.with_reason(_not_known(name, error.what))
        except KeyboardInterrupt as interruption:
            stopped = reason_of(interruption)
            outcome = outcome.with_reason(_not_known(name, stopped.text, stopped))
    return replace(outcome, endings=found)


def _not_known(name: str, why: str, stopped: Stopped | None = None) -> InconclusiveReason:
    what = f"Not all shortest counterexamples of {name} are known: {why}."
    return InconclusiveReason(ReasonKind.REQUEST, what, stopped)


def endings(trace: Trace, options: Options = DEFAULTS, observer: Observer = SILENT) -> Endings:
    """Return the final states of the shortest counterexamples to the trace's invariant, the trace's own first.

    Raises `UsageError` if the search for the first violation would have to store more than `MOST_STORED` states, and
    `KeyboardInterrupt`."""
    if isinstance(trace.predicate, StepInvariant):
        raise UsageError("--all needs an invariant of one state, and this is an invariant of a step")
    invariant = trace.predicate.name
    alone = trace.protocol.selecting([invariant], witnesses=())
    clock = options.clock(observer)
    report = symmetry_report(alone, options, clock)
    prepared = compiled(alone, report.certificate if report else None, options, clock)
    with clock.phase("searching"):  # until the only invariant, the lowest bit of the mask, is violated
        search = prepared.search(replace(options, max_states=MOST_STORED, depth=None), observer, stop_mask=1)
    stopped = search.exploration.stopped
    if stopped in (Stopped.INTERRUPTED, Stopped.TIME_LIMIT, Stopped.MEMORY_LIMIT):
        raise LimitReached(stopped)
    first_level(search, invariant)  # raises unless the search has ended at a violation
    with clock.phase("walking back"):
        kept = kept_levels(prepared, search)
        group = report.certificate.group if report else Group()
        return _ShortestTraces(prepared, group, kept, search.packed_representative).endings(trace)


@dataclass(frozen=True)
class _ShortestTraces:
    """The graph of all shortest counterexamples, without symmetry. `kept` has each level's states up to symmetry.

    States are packed into `Words`, and `representative` gives the one that a search stores for its permutations."""

    prepared: Prepared
    group: Group
    kept: Sequence[set[Words]]
    representative: Callable[[Words], Words]

    def endings(self, known: Trace) -> Endings:
        """Return one ending for each final state, up to symmetry. The `known` trace stands for its own."""
        last = self._packed(known.states[-1])
        ends: dict[Words, Words] = {}
        for end in (last, *self._levels[-1]):
            ends.setdefault(self.representative(end), end)
        counts = {end: self._count(end) for end in ends.values()}
        shown = []
        for end in list(counts)[:MAX_SHOWN]:
            trace = known if end == last else self._trace(known, end)
            shown.append(Ending(trace, counts[end]))
        return Endings(sum(counts.values()), len(counts), tuple(shown))

    @cached_property
    def _levels(self) -> list[dict[Words, list[tuple[Words, int]]]]:
        """For each level its states, each with its arrivals: the previous state and the step that leads from it."""
        from tidegauge.checker._core.explore.core.visited import successors

        functions = replace(self.prepared.functions, canonical=0)  # a null pointer: no symmetry
        starts = map(self._packed, self.prepared.protocol.initial)
        levels: list[dict[Words, list[tuple[Words, int]]]] = [
            {state: [] for state in starts if self.representative(state) in self.kept[0]}
        ]
        for ahead in self.kept[1:]:
            level: dict[Words, list[tuple[Words, int]]] = {}
            for state in levels[-1]:
                for step, after in successors(functions, state):
                    if self.representative(after) in ahead:
                        level.setdefault(after, []).append((state, step))
            levels.append(level)
        return levels

    @cached_property
    def _arrivals(self) -> ChainMap[Words, list[tuple[Words, int]]]:
        return ChainMap(*self._levels)

    def _packed(self, state: State) -> Words:
        return self.prepared.packing.pack(state)

    def _trace(self, known: Trace, end: Words) -> Trace:
        """Return a trace that ends in this state, by following the first arrivals backwards."""
        steps = []
        state = end
        while self._arrivals[state]:
            state, step = self._arrivals[state][0]
            steps.append(known.protocol.steps[step])
        return replay(known.protocol, known.predicate, self.prepared.packing.unpack(state), steps[::-1])

    def _count(self, end: Words) -> int:
        """Count the traces that end in a state, up to the permutations that fix that state.

        By Burnside's lemma, that is the average number of traces that such a permutation fixes."""
        fixing = [element for element in self.group.elements() if self._stays(end, element)]
        average, rest = divmod(sum(self._unchanged(end, element, {}) for element in fixing), len(fixing))
        assert rest == 0, "the traces that end in a state do not fall into classes"
        return average

    def _unchanged(self, state: Words, element: Element, counts: dict[Words, int]) -> int:
        """Count the traces that end in a state and that the element fixes. `counts` has those so far."""
        if state not in counts:
            arrivals = self._arrivals[state]
            # It fixes a trace if it fixes every state and step on it. An initial state has no arrivals, and one trace.
            same = (before for before, step in arrivals if self._is_the_same(before, step, element))
            counts[state] = sum(self._unchanged(before, element, counts) for before in same) if arrivals else 1
        return counts[state]

    def _is_the_same(self, state: Words, step: int, element: Element) -> bool:
        """Whether the element fixes both the state and the step."""
        taken = self.prepared.protocol.steps[step]
        return self._stays(state, element) and _permuted_step(self.prepared.protocol, taken, element) is taken

    def _stays(self, state: Words, element: Element) -> bool:
        """Whether the element fixes the state."""
        if all(map(_is_identity, element)):
            return True
        found = self.prepared.packing.unpack(state)
        return reduce(self.prepared.protocol.permuted, element, found) == found


def _is_identity(permutation: Permutation) -> bool:
    return permutation.image == tuple(range(len(permutation.image)))


def _permuted_step(protocol: Protocol, step: Step, element: Element) -> Step | None:
    found: Step | None = step
    for permutation in element:
        found = found and protocol.permuted_step(found, permutation)
    return found
