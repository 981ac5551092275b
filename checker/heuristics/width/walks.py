"""Looks for bugs that need long runs, by weighted random walks. Finding nothing proves nothing.

A deep bug usually needs a long stretch of ordinary work, such as five records that are written and committed, and then
a few precise steps. Uniform walks use up the allowed elections and crashes too early for the first part, and are too
blind for the second. So the search runs in rounds of two phases.

First come many walks with random weights. One weighting may allow no crash, make elections rare and let broker C lag.
Leaving out some actions altogether is the idea of swarm testing (Groce and others, 2012). A walk changes its weighting
now and then, so that a calm stretch can be followed by a series of disturbances, such as crashes and elections.

The walks watch the lemmas, which are the helper invariants of a proof. More and more lemmas fail on the way to a
violation, so `_Starts` saves states with false lemmas.

Second, a short width search continues from one saved state. It tries the steps systematically, but keeps a successor
only if its step gives some variable a value not seen before. It judges that separately for each set of false lemmas,
and the states with the same set are called a partition.

Both phases fail in a design far from Kafka's, such as one that elects by votes. Lemmas that are false in its ordinary
runs swamp the saved states, and one election takes more steps than the width search can cover. So its rounds soon give
way to relays, which watch only the lemmas that are rarely false, and continue from a saved state by further walks.

`methods/walks.py` runs this search. Budgets count states, so a seed always gives the same result.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cached_property
from itertools import cycle, islice, takewhile
from typing import Any, Final

import numpy as np

from tidegauge.checker.core.search.compile.tiers import optimiser_of
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.heuristics.width.program import LemmaProgram
from tidegauge.checker.heuristics.width.search import WidthSearch, list_used_bits, run_passes
from tidegauge.checker.heuristics.width.search_pass import Path, SearchPass, load_width_kernels
from tidegauge.checker.heuristics.width.tables import FALSE_COUNT_MASK, WEIGHTINGS
from tidegauge.model.language.protocol import State

#: How rarely an action is taken, where 0 means never. Each round picks one pair. For each weighting, a disturbance then
#: draws from the first tuple, and an ordinary action from the second. If that is rare, a message may arrive late, say.
_RARITIES: Final = (
    ((0, 0, 8, 16), (1, 1, 2, 8)),  # for bugs that need many records
    ((0, 0, 1, 4), (1, 1, 4, 32)),  # for bugs that need many elections before the followers catch up
)
#: To let a broker lag, the ordinary steps with one first argument (usually that broker) get so many times rarer.
_SLOWDOWNS: Final = (1, 1, 16)
#: The chance after each round that all saved states are dropped. Otherwise harmless ones would crowd out the new.
_RESTART_PROBABILITY: Final = 0.5
#: The length of the second phase. Width search expands states in batches of up to about a hundred.
_WIDTH_SEARCH_BATCHES: Final = 20
#: Clearing hash tables of the usual size would take much of the time of so short a search.
_HASH_SLOTS: Final = 2**18
_MAX_SPLIT_BITS: Final = 4
#: Each phase saves a state for each new set of false lemmas, and for so many of the known sets.
_FURTHER_STARTS: Final = 10
_MANY_FALSE_LEMMAS: Final = 1.5
#: Walks without direction turn to relays after so many states. The rounds until then find the shallower bugs, and are
#: all that the short walks in another cluster run.
_STATES_BEFORE_RELAYS: Final = 1_000_000
#: A relay ignores a lemma that is false in a larger share of the states of ordinary walks.
_RARELY_FALSE: Final = 0.005
#: The batches of walks in a relay that begin in a saved state.
_RELAY_LEGS: Final = 8
_SHRINKING_STATES: Final = 500_000


class WalkSearch(WidthSearch):
    """Alternates between walks and a short width search.

    The base class is plain width search. Its `advance(budget, targets)` draws work from `_batches` until it has a trace
    or the budget is spent, and its `shrink_trace` simplifies that trace.

    Do not call its `release`, which frees memory by discarding `_batches`. The generator here would start over, and
    spend the budget on the same walks again.
    """

    #: The actions that interrupt ordinary work, such as crashes and elections.
    disturbances: Collection[str] = ()
    #: Each round draws one of these. It has the highest value that a walk may give to some cells (scalars of the
    #: state), by their numbers. That can leave an epoch for the width search to use, for example.
    ceilings: Sequence[Mapping[int, int]] = ({},)
    #: The states of plain width search before the first walk. That finds shallow bugs more reliably.
    sampled_states = 0

    def has_direction(self) -> bool:
        """Whether a false lemma is a sign of a bug. It is not if several are false in a typical state."""
        return self._average_false_lemmas(self._base_settings.lemma_program) < _MANY_FALSE_LEMMAS

    def _average_false_lemmas(self, program: LemmaProgram) -> float:
        """Return how many of a program's lemmas are false in a typical state of ordinary walks."""
        settings = replace(self._base_settings, lemma_program=program)
        walks = SearchPass(self._compiled, load_width_kernels(self._options.kept()), settings)
        rarities = [[8 if step.action in self.disturbances else 1] for step in self._protocol.steps]
        walks.run_walks(rarities, ceilings={})
        return walks.average_false_lemmas()

    def _record_batch(self, search_pass: SearchPass, count: int) -> None:
        """Record a piece of work, and count it towards the point at which LLVM optimises the protocol's code."""
        super()._record_batch(search_pass, count)
        if optimiser := optimiser_of(self._compiled.native.loaded):
            optimiser.count(count)

    def _retry_from_prefixes(self, trace: Trace) -> Iterator[Trace]:
        """Yield ever shorter traces to the same violation, as the last phase of `shrink_trace`.

        The inherited method keeps the first steps (a prefix), looks for a quicker ending, and yields its best trace
        last. But a walk also writes more records than it needs. So search again from the initial state, with only the
        trace's own steps and a depth of one step less, until that fails.
        """
        best_trace: Trace | None
        *_, best_trace = super()._retry_from_prefixes(trace)
        while best_trace is not None:
            trace = self._tighten_trace(best_trace)  # drops needless steps, and tries the others in another order
            yield trace
            search = WidthSearch(self._compiled, self._options, self._clock)
            search._base_settings = replace(self._base_settings, steps=trace.steps, depth=len(trace.steps) - 1)
            best_trace = search.advance(_SHRINKING_STATES, [trace.predicate.name])

    def _draw_rarities(self, rng: np.random.RandomState) -> list[Any]:
        """Return an array for each step, which says how rarely it is taken under each of a round's weightings."""
        for_disturbances, for_others = _RARITIES[rng.randint(len(_RARITIES))]
        by_action = {
            action: rng.choice(for_disturbances if action in self.disturbances else for_others, WEIGHTINGS)
            for action in self._protocol.action_named
        }
        by_actor: defaultdict[object, Any] = defaultdict(lambda: rng.choice(_SLOWDOWNS, WEIGHTINGS))
        rarities = []
        for step in self._protocol.steps:
            slowdown = 1 if step.action in self.disturbances else by_actor[step.arguments[:1]]
            rarities.append(by_action[step.action] * slowdown)
        return rarities

    @cached_property
    def _batches(self) -> Iterator[tuple[SearchPass, int]]:
        """Work forever, and after each piece of work yield its `SearchPass` and its cost in states.

        A `SearchPass` runs either phase in machine code, and holds the states found, including any counterexample.
        """
        plain_batches = run_passes(self._compiled, self._options.kept(), self._base_settings)
        yield from takewhile(lambda _: self.states < self.sampled_states, plain_batches)
        del plain_batches  # to free its memory
        rng = np.random.RandomState(self._seed)
        rounds = self._run_rounds(rng)
        for batch in rounds:
            yield batch
            if self.states >= _STATES_BEFORE_RELAYS:
                break
        yield from rounds if self.has_direction() else self._run_relays(rng)

    def _run_rounds(self, rng: np.random.RandomState) -> Iterator[tuple[SearchPass, int]]:
        """Walk from an initial state and then search from a saved one, forever."""
        starts = _Starts(rng)
        native_loops = load_width_kernels(self._options.kept())
        for initial in cycle(self._protocol.initial):
            # Phase 1: walk from an initial state, with newly drawn limits and weights.
            settings = replace(self._base_settings, initial=[initial], seed=rng.randint(2**31), hash_slots=_HASH_SLOTS)
            ceiling = self.ceilings[rng.randint(len(self.ceilings))]
            walks = SearchPass(self._compiled, native_loops, settings)
            yield walks, walks.run_walks(self._draw_rarities(rng), ceiling)
            starts.collect_from(walks)
            if not starts.by_partition:
                continue
            # Phase 2: search from a saved state. The path to that state becomes the `prefix` of any trace found.
            state, path = starts.choose()
            # Pick a few random bits of the packed state. States that differ in them are judged new separately, so each
            # round keeps different states.
            shuffled_bits = rng.permutation(list_used_bits(self._compiled.packing))
            split_bits = shuffled_bits[: rng.randint(_MAX_SPLIT_BITS)].tolist()
            settings = replace(settings, initial=[state], prefix=path, split_bits=split_bits)
            search_pass = SearchPass(self._compiled, native_loops, settings)
            for count in islice(search_pass.run_batches(), _WIDTH_SEARCH_BATCHES):
                yield search_pass, count
            starts.collect_from(search_pass)
            if rng.rand() < _RESTART_PROBABILITY:
                starts.by_partition.clear()

    def _run_relays(self, rng: np.random.RandomState) -> Iterator[tuple[SearchPass, int]]:
        """Walk from an initial state and then several times from a saved one, forever.

        Each leg saves states for the next. So a bug that needs two unlikely stretches costs about the sum of their
        tries, and not the product.
        """
        packing = self._compiled.packing
        lemmas = [lemma.expr for lemma in self._protocol.lemmas]
        rare = [lemma for lemma in lemmas if self._average_false_lemmas(LemmaProgram(packing, [lemma])) < _RARELY_FALSE]
        settings = replace(self._base_settings, lemma_program=LemmaProgram(packing, rare), hash_slots=_HASH_SLOTS)
        starts = _Starts(rng)
        native_loops = load_width_kernels(self._options.kept())

        def run_leg(state: State, path: Path | None, ceiling: Mapping[int, int]) -> tuple[SearchPass, int]:
            leg_settings = replace(settings, initial=[state], prefix=path, seed=rng.randint(2**31))
            walks = SearchPass(self._compiled, native_loops, leg_settings)
            cost = walks.run_walks(self._draw_rarities(rng), ceiling)
            starts.collect_from(walks)
            return walks, cost

        for initial in cycle(self._protocol.initial):
            yield run_leg(initial, None, self.ceilings[rng.randint(len(self.ceilings))])
            for _ in range(_RELAY_LEGS if starts.by_partition else 0):
                yield run_leg(*starts.choose(), ceiling={})  # this may use the epoch that the first leg has left
            if rng.rand() < _RESTART_PROBABILITY:
                starts.by_partition.clear()


class _Starts:
    """The states from which a width search or a leg of a relay may start, with their paths.

    A partition is a set of false lemmas. It keeps the latest start for each length of path, so that they stay varied.
    """

    def __init__(self, rng: np.random.RandomState) -> None:
        self._rng = rng
        self._uses: Counter[int] = Counter()
        self.by_partition: defaultdict[int, dict[int, tuple[State, Path]]] = defaultdict(dict)

    def collect_from(self, search_pass: SearchPass) -> None:
        """Save the shallowest state of each new partition that a phase has reached, and of a few random others."""
        for position, (partition, index) in enumerate(self._rng.permutation(search_pass.list_shallowest()).tolist()):
            if position < _FURTHER_STARTS or partition not in self.by_partition:
                path = search_pass.path_to(index)
                _initial_state, steps = path
                self.by_partition[partition][len(steps)] = search_pass.unpack_state(index), path

    def choose(self) -> tuple[State, Path]:
        """Draw a number of false lemmas, take its least used partition, and return the nearer of two starts there.

        That keeps the few states with many false lemmas from being swamped by the others.
        """
        # A partition is an integer whose low bits hold its number of false lemmas.
        false_count = self._rng.choice(sorted({partition & FALSE_COUNT_MASK for partition in self.by_partition}))
        partitions = (partition for partition in self.by_partition if partition & FALSE_COUNT_MASK == false_count)
        partition = min(partitions, key=self._uses.__getitem__)
        self._uses[partition] += 1
        starts = self.by_partition[partition]
        return starts[min(self._rng.choice([*starts], size=2))]
