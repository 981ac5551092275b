"""`check --all`: every shortest counterexample of an invariant, up to the names of individuals that are
interchangeable.

There are often hundreds, most of which take the same steps in another order. So they are grouped by final state: one
trace for each, and the number of traces that lead there. The states on shortest counterexamples come from
`levels.py`, and are then traversed forwards under their own names.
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

Element: TypeAlias = Sequence[Permutation]


def with_endings(outcome: Outcome, options: Options = DEFAULTS, observer: Observer = SILENT) -> Outcome:
    """The outcome of a check with all shortest counterexamples of the invariants that were violated. Where there are
    too many states before a violation, that is recorded in `reservations`."""
    found: dict[str, Endings] = {}
    for invariant in outcome.invariants:
        if invariant.trace is not None and invariant.name in invariant.trace.protocol.invariant_names:
            try:
                found[invariant.name] = endings(invariant.trace, options, observer)
            except (UsageError, KeyboardInterrupt) as error:
                stopped = reason_of(error) if isinstance(error, KeyboardInterrupt) else None
                why = error.what if isinstance(error, UsageError) else reason_of(error).text
                what = f"Not all shortest counterexamples of {invariant.name} are known: {why}."
                outcome = outcome.with_reason(InconclusiveReason(ReasonKind.REQUEST, what, stopped))
    return replace(outcome, endings=found)


def endings(trace: Trace, options: Options = DEFAULTS, observer: Observer = SILENT) -> Endings:
    """Where the shortest counterexamples of the invariant end that a trace violates: that of the trace first. Raises
    `UsageError` if the search for the first violation would have to store more than `MOST_STORED` states, and
    `KeyboardInterrupt`."""
    if isinstance(trace.predicate, StepInvariant):
        raise UsageError("--all needs an invariant of one state, and this is an invariant of a step")
    invariant = trace.predicate.name
    alone = trace.protocol.selecting([invariant], witnesses=())
    clock = options.clock(observer)
    report = symmetry_report(alone, options, clock)
    prepared = compiled(alone, report.certificate if report else None, options, clock)
    with clock.phase("searching"):
        search = prepared.search(replace(options, max_states=MOST_STORED, depth=None), observer, stop_mask=1)
    if search.exploration.stopped in (Stopped.INTERRUPTED, Stopped.TIME_LIMIT, Stopped.MEMORY_LIMIT):
        raise LimitReached(search.exploration.stopped)
    first_level(search, invariant)
    with clock.phase("walking back"):
        kept = kept_levels(prepared, search)
        ways = _Ways(prepared, report.certificate.group if report else Group(), kept, search.packed_representative)
        return ways.endings(trace)


@dataclass(frozen=True)
class _Ways:
    """Real states and steps on shortest counterexamples, met going forwards over the `kept` orbits of each level."""

    prepared: Prepared
    group: Group
    kept: Sequence[set[Words]]
    representative: Callable[[Words], Words]

    def endings(self, known: Trace) -> Endings:
        """One for each orbit of last states, under the names of the `known` trace where it ends there."""
        last = self._packed(known.states[-1])
        ends: dict[Words, Words] = {}
        for end in (last, *self._levels[-1]):
            ends.setdefault(self.representative(end), end)
        ways = {end: self._count(end) for end in ends.values()}
        examples = [(known if end == last else self._trace(known, end), ways[end]) for end in list(ways)[:MAX_SHOWN]]
        return Endings(sum(ways.values()), len(ways), tuple(Ending(*each) for each in examples))

    @cached_property
    def _levels(self) -> list[dict[Words, list[tuple[Words, int]]]]:
        """Of each level the states, with the states of the level before that they are reached from, and by which
        step."""
        from tidegauge.checker._core.explore.core.visited import successors

        functions = replace(self.prepared.functions, canonical=0)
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
        """One that ends there."""
        steps, state = [], end
        while self._arrivals[state]:
            state, step = self._arrivals[state][0]
            steps.append(known.protocol.steps[step])
        return replay(known.protocol, known.predicate, self.prepared.packing.unpack(state), steps[::-1])

    # Counting up to names: of the traces that end in a state, those are the same that a permutation turns into each
    # other which leaves the state as it is. By Burnside's lemma there are as many classes as such a permutation leaves
    # traces as they are, on the average.

    def _count(self, end: Words) -> int:
        fixing = [element for element in self.group.elements() if self._stays(end, element)]
        whole, rest = divmod(sum(self._unchanged(end, element, {}) for element in fixing), len(fixing))
        assert rest == 0, "the traces that end in a state do not fall into classes"
        return whole

    def _unchanged(self, state: Words, element: Element, known: dict[Words, int]) -> int:
        """How many traces end in a state and are the same after a permutation."""
        if state not in known:
            arrivals = self._arrivals[state]
            same = (before for before, step in arrivals if self._is_the_same(before, step, element))
            known[state] = sum(self._unchanged(before, element, known) for before in same) if arrivals else 1
        return known[state]

    def _is_the_same(self, state: Words, step: int, element: Element) -> bool:
        taken = self.prepared.protocol.steps[step]
        return self._stays(state, element) and _permuted_step(self.prepared.protocol, taken, element) is taken

    def _stays(self, state: Words, element: Element) -> bool:
        if all(_is_identity(permutation) for permutation in element):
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
