"""The main loop of invariant inference: which lemma to prove next, what to guess, and when to start afresh.

`Learner` calls `initialise`, perhaps `repair`, and then `prove_goals`. For each needed lemma and each step, SAT looks
for a counterexample to induction (CTI): a state in which the candidates hold and from which the step breaks the lemma.
If the step does so from a sampled reachable state, the lemma is false and is removed. Otherwise the search guesses a
new lemma, which forbids a cube (a conjunction of simple conditions) that contains CTIs and no sample.

A guess has a price, which is low if it is simple and excludes many CTIs. Expensive guesses are postponed, since a cheap
guess elsewhere may make them unnecessary. Samples come from random walks, and are held in a large pool that is renewed
and a small permanent corpus.
"""

from __future__ import annotations

from collections.abc import Container, Generator, Iterable, Iterator
from typing import Final

import numpy as np

from tidegauge.checker._core.prove.circuit import FALSE, Literal
from tidegauge.checker._heuristics.learn.atoms import Atoms, Cube
from tidegauge.checker._heuristics.learn.cubes import MODELS, Cubes, cloud
from tidegauge.checker._heuristics.learn.ledger import Ledger, Lemmas, Obligations
from tidegauge.checker._heuristics.learn.net import Cone, GaveUp
from tidegauge.checker._heuristics.learn.preconditions import Preconditions
from tidegauge.checker._heuristics.learn.samples import Samples
from tidegauge.checker._heuristics.learn.system import Lemma, System
from tidegauge.checker._heuristics.learn.walks import Batch, Sample
from tidegauge.model.language.expr import Expr, negate

#: A guess with a higher price waits until nothing cheaper is left to do.
_FIRST_BAR: Final = 3600
_PRICE_LIMIT_INCREMENT: Final = 1000
#: The search restarts after this many refuted guesses. The number doubles each time.
_FIRST_RESTART: Final = 6
_PRUNE_AFTER: Final = 10  # in guesses
_MOST_IN_REPAIR: Final = 15
_TRIED: Final = 6
#: The pool doubles at each renewal, up to a million states. A block has 256 states.
_INITIAL_POOL_BLOCKS: Final = 512
_MAX_POOL_BLOCKS: Final = 4096
#: A pool serves for this many guesses, and a larger pool for more.
_MIN_GUESSES_PER_POOL: Final = 5
_BLOCKS_PER_EXTRA_GUESS: Final = 100
#: The size of the walks that continue from states that have refuted a lemma.
_FOLLOW_UP_STARTS: Final = 8
_FOLLOW_UP_SWEEPS: Final = 8
#: With more new samples than this, the results of a search for cubes are out of date.
_MAX_NEW_SAMPLES: Final = 8
#: The number of conditions and the beam width of each search for cubes.
_NARROW_SEARCH: Final = (500, 8)
_WIDE_SEARCH: Final = (5_000, 4)
_WIDEST_SEARCH: Final = (50_000, 2)


class Violated(Exception):
    """A goal is false. The exception's argument is a reachable sample that violates it."""


class Proof:
    """A search for an inductive set of lemmas. Its generators yield wherever the caller may pause the work."""

    def __init__(self, system: System, atoms: Atoms) -> None:
        self.system = system
        self._atoms = atoms
        self.samples = Samples(system, atoms)
        self.ledger = Ledger(system)
        self._preconditions = Preconditions(system, self.samples)
        # The names of the lemmas that a sample has refuted. A guess has the name "".
        self.false: set[str] = set()
        self._breakers = list(self.ledger.steps)
        self._guesses: set[Lemma] = set()  # This includes refuted guesses, but no shifted copies.
        self._bar = _FIRST_BAR
        self._blocks = _INITIAL_POOL_BLOCKS
        self._refuted = self._renew_at = self._followed = 0

    def begin(self, goals: Iterable[tuple[str, Expr]], candidates: Iterable[tuple[str, Expr]]) -> Iterator[None]:
        """Load the goals and the first candidates, both as named clauses, and draw the first samples.

        A candidate is assumed until it is refuted, and is proved only if a goal needs it.
        """
        graph = self.ledger
        known_violations = {FALSE}
        for clauses in goals, candidates:
            # On the second pass, the graph holds exactly the goals.
            graph.goals = dict.fromkeys(graph.live)
            for name, clause in clauses:
                if self.system.literal(negate(clause)) not in known_violations:
                    lemma = Lemma(self.system, [negate(clause)], name=name)
                    graph.add(lemma)
                    known_violations.update(lemma.bad)
        self._watch(Batch.of(self.samples.initial))
        yield from self._sample()
        solver = self.system.solver(self.system.given)
        lemma_by_activation = {solver.switch(lemma.images): lemma for lemma in graph.live if lemma not in graph.goals}
        for goal in graph.goals:  # A goal that follows from the candidates needs no induction of its own.
            if not solver.allows(goal.bad[0], lemma_by_activation):
                support = dict.fromkeys(
                    lemma_by_activation[literal] for literal in sorted(solver.core() & lemma_by_activation.keys())
                )
                graph.live[goal] = {}
                graph.support[goal] = dict.fromkeys(graph.steps, support)

    def repair(self, suspect_actions: Container[str]) -> Generator[None, None, bool]:
        """Return whether a few guesses make all goals and handwritten lemmas inductive.

        This presumes that only the suspect actions can break a handwritten lemma. `prove_goals` reuses the proofs.
        """
        graph = self.ledger

        def needs_proof(lemma: Lemma, prover: Obligations) -> bool:
            return not lemma.name or lemma in graph.goals or prover.transition.step.action in suspect_actions

        while self.false <= {""} and len(self._guesses) <= _MOST_IN_REPAIR:
            graph.collect(lemma for lemma in graph.live if lemma.name)
            open_obligations = {
                lemma: {prover: price for prover, price in graph.live[lemma].items() if needs_proof(lemma, prover)}
                for lemma in graph.needed
            }
            prices = [price for provers in open_obligations.values() for price in provers.values()]
            if not prices:
                return True
            self._bar = max(_FIRST_BAR, min(prices))
            guess_count = len(self._guesses)
            for lemma, provers in open_obligations.items():
                if lemma in graph.live and len(self._guesses) == guess_count:
                    yield from self._establish(lemma, provers)
        return False

    def complete(self) -> Iterator[None]:
        """Work until all lemmas that the goals need are inductive. Raise `GoalViolated` or `GaveUp` on failure."""
        graph = self.ledger
        restart_at = _FIRST_RESTART
        self._bar = _FIRST_BAR
        prune_at = _PRUNE_AFTER
        while True:
            graph.collect()
            if len(self._guesses) > prune_at:
                graph.prune()
                prune_at = len(self._guesses) * 9 // 8 + _PRUNE_AFTER
            open_lemmas = [lemma for lemma in graph.needed if graph.live[lemma]]
            if not open_lemmas:
                return
            # Restart, because the guesses so far were made with poorer samples.
            if self._refuted >= restart_at:
                for guess in graph.unproved_guesses():
                    graph.remove(guess)
                graph.live = {lemma: dict.fromkeys(provers, 0) for lemma, provers in graph.live.items()}
                self._bar = _FIRST_BAR
                restart_at = 2 * restart_at
            elif affordable_lemmas := [lemma for lemma in open_lemmas if min(graph.live[lemma].values()) <= self._bar]:
                cheapest = min(affordable_lemmas, key=lambda lemma: lemma.cost)
                yield from self._establish(cheapest, graph.live[cheapest])
            else:
                self._bar += _PRICE_LIMIT_INCREMENT

    def _establish(self, lemma: Lemma, steps: Iterable[Obligations]) -> Iterator[None]:
        """Block CTIs until each step preserves the lemma or needs too expensive a guess, or the lemma is refuted.

        `graph.candidates[lemma]` maps each step that is still open to the price of its postponed guess.
        """
        graph = self.ledger
        for prover in [prover for prover in steps if graph.live[lemma][prover] <= self._bar]:
            new_premises = set[Lemma]()
            support = Lemmas()
            postponed_price = 0
            for query in prover.targets(lemma):
                while not postponed_price and prover.counterexample(lemma, query, new_premises, support) is not None:
                    postponed_price = self._guess(prover, lemma, query, new_premises)
                    yield from self._sample()
                    if lemma not in graph.live:
                        return
            graph.live[lemma][prover] = postponed_price
            graph.support[lemma][prover] = support
            if not postponed_price and support.keys() <= graph.live.keys():
                del graph.live[lemma][prover]
            if not support:
                del graph.support[lemma][prover]
            graph.needed |= support
            yield

    def _sample(self) -> Iterator[None]:
        """Renew the pool when that is due, and walk on from each state that has refuted a lemma."""
        if len(self._guesses) >= self._renew_at:
            yield from map(self._watch, self.samples.renew(self._blocks))
            self._renew_at += self._blocks // _BLOCKS_PER_EXTRA_GUESS + _MIN_GUESSES_PER_POOL
            self._blocks = min(2 * self._blocks, _MAX_POOL_BLOCKS)
        while starts := self.samples.surprises[self._followed :][:_FOLLOW_UP_STARTS]:
            self._followed += len(starts)
            self._watch(Batch.of(starts))
            self._watch(self.samples.walker.walk(starts, _FOLLOW_UP_SWEEPS))
        yield

    def _watch(self, batch: Batch) -> None:
        """Remove each candidate that is false in a batch of reachable states. Raise `GoalViolated` for a goal."""
        evaluator, lemma_of_output = self.ledger.watched
        true_outputs = np.flatnonzero(evaluator.on(batch.table).any(axis=1))
        for lemma in dict.fromkeys(lemma_of_output[index] for index in true_outputs):
            sample = self.samples.violation(lemma, batch)
            assert sample is not None
            if lemma in self.ledger.goals:
                raise Violated(sample)
            self.ledger.remove(lemma)
            self.samples.surprise(sample)
            self.false.add(lemma.name)
            self._refuted += lemma in self._guesses

    def _guess(self, step: Obligations, lemma: Lemma, target: Literal, extra: set[Lemma]) -> int:
        """Add a lemma that excludes CTIs of the query, or remove `lemma` if such a CTI is reachable.

        Return 0 in both cases. If the best guess is too expensive for now, return its price instead.
        """
        samples = self.samples
        cti_conditions = [step.transition.guard, target]
        cube_search = None
        evaluator = Cone(self.system.net, cti_conditions)
        pool_cti = samples.in_pool(cti_conditions)
        # A cube that turns out to be reachable adds a sample to the corpus, so the next round finds other cubes.
        while not (reachable_cti := next(iter(samples.in_core(evaluator)), pool_cti)):
            if cube_search is None and (precondition := self._preconditions.of(lemma, step.transition, target)):
                self.ledger.add(precondition)
                return 0
            cube_search = cube_search or self._cubes(step, lemma, target, extra)
            cube_prices = cube_search.search(*_NARROW_SEARCH)
            # A cheap cube may need a condition that the narrow search left out.
            if all(price > _FIRST_BAR for price in cube_prices.values()):
                cube_prices = dict(
                    sorted((cube_prices | cube_search.search(*_WIDE_SEARCH)).items(), key=lambda entry: entry[1])
                )
            cube_prices = cube_prices or cube_search.search(*_WIDEST_SEARCH)
            if not cube_prices:
                raise GaveUp
            if (price := min(cube_prices.values())) > self._bar:
                return price
            if viable_cubes := self._unrefuted(cube_prices):
                inductive_cube = next(filter(self._is_inductive, viable_cubes), None) if len(viable_cubes) > 1 else None
                if inductive_cube or not samples.refutes_nearby(viable_cubes[0]):
                    guess = self._believe(inductive_cube or viable_cubes[0])
                    extra.add(guess)
                    self._guesses.add(guess)
                    return 0
        self._watch(Batch.of([reachable_cti.after(step.transition)]))
        return 0

    def starts(self, guard: Cone) -> list[Sample]:
        """Pick reachable states for the solver's CTIs to resemble, preferring states in which the guard holds.

        CTIs that resemble different states have only the essential cause in common.
        """
        random_samples = (
            self.samples.core[index] for index in self.system.dice.integers(len(self.samples.core), size=MODELS)
        )
        return [*self.samples.in_core(guard, MODELS), *random_samples][:MODELS]

    def _cubes(self, step: Obligations, lemma: Lemma, target: Literal, extra: set[Lemma]) -> Cubes:
        """Collect several CTIs, and vary them at random, once with the other lemmas as constraints and once without."""
        references = self.starts(step.transition.test)
        answers = (step.counterexample(lemma, target, extra, {}, sample.bits) for sample in references)
        ctis = [cti for cti in answers if cti is not None]
        cti_conditions = [step.transition.guard, target]
        usable_lemmas = (
            candidate for candidate in self.ledger.live if self.ledger.is_free(candidate) or candidate in extra
        )
        premises = [-violation for premise in usable_lemmas for violation in premise.bad]
        strict_ctis = cloud(self.system, ctis, [*cti_conditions, *self.system.given, *premises])
        relaxed_ctis = cloud(self.system, ctis, cti_conditions)
        return Cubes(self.system, self._atoms, self.samples, [strict_ctis, relaxed_ctis])

    def _unrefuted(self, cubes: Iterable[Cube]) -> list[Cube]:
        """Return the first few cubes that contain no sample.

        A cube is also skipped if its copy at a neighbouring offset or epoch is refuted only now, since that raises its
        price.
        """
        samples = self.samples
        atoms = self._atoms
        viable_cubes = list[Cube]()
        for cube in cubes:
            evaluator = Cone(self.system.net, [atoms.literals[atom] for atom in cube])
            new_samples = samples.core[samples.flushed :]
            if len(viable_cubes) == _TRIED or len(new_samples) > _MAX_NEW_SAMPLES:
                break
            if not any(evaluator.at(sample.bits).all() for sample in new_samples):
                is_already_penalised = any(map(samples.occurs, atoms.siblings(cube)))
                shifted_cubes = [] if is_already_penalised else atoms.siblings(cube)
                if not any(samples.refutes(atoms.lemma(variant)) for variant in (cube, *shifted_cubes)):
                    viable_cubes.append(cube)
        return viable_cubes

    def _is_inductive(self, cube: Cube) -> bool:
        """Return whether the cube's lemma is inductive relative to the candidates. A failing step is tried first
        next time.
        """
        candidate = self._atoms.lemma(cube)
        failing_prover = next((prover for prover in self._breakers if not prover.preserves(candidate)), None)
        self._breakers.sort(key=lambda prover: prover is not failing_prover)
        return failing_prover is None

    def _believe(self, cube: Cube) -> Lemma:
        """Add the cube's lemma, and its unrefuted copies at other offsets, records and epochs.

        The copies need a proof only if another proof comes to use them.
        """
        lemma = self._atoms.lemma(cube)
        self.ledger.add(lemma)
        for shifted_cube in self._atoms.siblings(cube):
            shifted_lemma = self._atoms.lemma(shifted_cube)
            is_known = any(shifted_lemma.bad[0] in candidate.bad for candidate in self.ledger.live)
            if not is_known and not self.samples.refutes(shifted_lemma):
                self._believe(shifted_cube)
        return lemma
