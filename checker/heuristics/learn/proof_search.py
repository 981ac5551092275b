"""Searches for the lemmas that are missing from a proof by induction of the user's invariants, the goals.

Suppose that the goal is "at most one client writes". A SAT solver finds a state from which one step breaks it: A writes
without the lock, and B is about to take the lock and write. That is a counterexample to induction (CTI). No sample (a
state that random runs have reached) looks like this. So the search picks a cube, a conjunction of simple conditions
(`Atoms`) that is true in the CTI and in no sample: "A writes, and A has no lock". It guesses the lemma that this never
happens, which must be proved in turn. A lemma that a later sample violates is removed.

`Learner` calls `initialise`, perhaps `repair` for a quick attempt, and then `prove_goals`. The last two pick lemmas for
`_prove_lemma`, which asks for CTIs, and `_block_cti` answers each with a guess.

A guess's `cost` measures its complexity, and its price adds a penalty for the CTIs that it fails to exclude. A guess
with a high price is postponed, since a cheap guess elsewhere may make it unnecessary.

`self.graph` is the to-do list, and uses dicts as ordered sets:

    candidates[lemma][prover]   a step that may still break the lemma, with the price of its postponed guess or 0
    support[lemma][prover]      the lemmas that the proof for that step has assumed
    needed                      the goals, and all that their proofs depend on

A `prover` asks the solver about one step. `self.samples` has a large pool of states that is renewed from time to time,
and a small permanent corpus.
"""

from __future__ import annotations

from collections.abc import Container, Generator, Iterable, Iterator
from typing import Final

import numpy as np

from tidegauge.checker.core.prove.circuit import FALSE, Literal
from tidegauge.checker.heuristics.learn.atoms import Atoms, Cube
from tidegauge.checker.heuristics.learn.batch_circuit import CircuitEvaluator, GaveUp
from tidegauge.checker.heuristics.learn.cubes import CTIS_PER_GUESS, CubeSearch, vary_ctis
from tidegauge.checker.heuristics.learn.preconditions import PreconditionGuesser
from tidegauge.checker.heuristics.learn.proof_graph import LemmaSet, ProofGraph, StepProver
from tidegauge.checker.heuristics.learn.samples import Samples
from tidegauge.checker.heuristics.learn.transition_system import Lemma, TransitionSystem
from tidegauge.checker.heuristics.learn.walks import Sample, SampleBatch
from tidegauge.model.language.expr import Expr, negate

#: Only what is declared in the protocol has a real name.
_UNNAMED: Final = ""
#: This stands in for the price of a postponed guess where there is none.
_NOT_POSTPONED: Final = 0
#: A guess with a higher price waits until nothing cheaper is left to do.
_INITIAL_PRICE_LIMIT: Final = 3600
_PRICE_LIMIT_INCREMENT: Final = 1000
#: The search restarts after this many refuted guesses. The number doubles each time.
_FIRST_RESTART: Final = 6
_MIN_PRUNE_INTERVAL: Final = 10  # in guesses
_MAX_REPAIR_GUESSES: Final = 15
_MAX_CUBES_PER_GUESS: Final = 6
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


class GoalViolated(Exception):
    """A goal is false. The exception's argument is a reachable sample that violates it."""


class ProofSearch:
    """A search for an inductive set of lemmas. Its generators yield wherever the caller may pause the work."""

    def __init__(self, system: TransitionSystem, atoms: Atoms) -> None:
        self.system = system
        self._atoms = atoms
        self.samples = Samples(system, atoms)
        self.graph = ProofGraph(system)
        self._preconditions = PreconditionGuesser(system, self.samples)
        # The names of the lemmas that a sample has refuted.
        self.refuted_names: set[str] = set()
        self._provers_by_last_failure = list(self.graph.step_provers)
        # All cube lemmas that were chosen, even if refuted since, but not the copies that `_add_guess` makes.
        self._guesses: set[Lemma] = set()
        self._price_limit = _INITIAL_PRICE_LIMIT
        self._pool_blocks = _INITIAL_POOL_BLOCKS
        # `_next_renewal` is the number of guesses at which the pool is next replaced. `_followed_up_count` says how
        # many of the samples that refuted a lemma have been used to start further random runs.
        self._refuted_guess_count = self._next_renewal = self._followed_up_count = 0

    def initialise(self, goals: Iterable[tuple[str, Expr]], candidates: Iterable[tuple[str, Expr]]) -> Iterator[None]:
        """Load the goals and the first candidates, both as named clauses, and draw the first samples.

        A candidate is assumed until it is refuted, and is proved only if a goal needs it.
        """
        graph = self.graph
        # A lemma's `violations` are the conditions that it forbids, one for each renaming of the replicas.
        known_violations = {FALSE}

        def add_lemmas(clauses: Iterable[tuple[str, Expr]]) -> None:
            for name, clause in clauses:
                # Skip a clause that is trivially true, or that only renames the replicas of an earlier clause.
                if self.system.canonical_literal(negate(clause)) not in known_violations:
                    lemma = Lemma(self.system, [negate(clause)], name=name)
                    graph.add(lemma)
                    known_violations.update(lemma.violations)

        add_lemmas(goals)
        graph.goals = dict.fromkeys(graph.candidates)
        add_lemmas(candidates)
        self._remove_refuted(SampleBatch.from_samples(self.samples.initial))
        yield from self._draw_samples()
        solver = self.system.new_solver(self.system.proved_facts)
        # Each candidate gets a literal that switches it on, so that the unsat core names the candidates used.
        lemma_by_activation = {
            solver.add_guarded(lemma.cubes): lemma for lemma in graph.candidates if lemma not in graph.goals
        }
        for goal in graph.goals:  # A goal that follows from the candidates needs no induction of its own.
            if not solver.is_satisfiable(goal.violations[0], lemma_by_activation):
                support = dict.fromkeys(
                    lemma_by_activation[literal] for literal in sorted(solver.unsat_core() & lemma_by_activation.keys())
                )
                # Leave no step open, and let the goal depend on the candidates that imply it.
                graph.candidates[goal] = {}
                graph.support[goal] = dict.fromkeys(graph.step_provers, support)

    def repair(self, suspect_actions: Container[str]) -> Generator[None, None, bool]:
        """Return whether a few guesses make all goals and handwritten lemmas inductive.

        This presumes that only the suspect actions can break a handwritten lemma. `prove_goals` reuses the proofs.
        """
        graph = self.graph

        def needs_proof(lemma: Lemma, prover: StepProver) -> bool:
            return not lemma.name or lemma in graph.goals or prover.transition.step.action in suspect_actions

        # Once a named lemma is refuted, no guess can restore it.
        while self.refuted_names <= {_UNNAMED} and len(self._guesses) <= _MAX_REPAIR_GUESSES:
            graph.update_needed(lemma for lemma in graph.candidates if lemma.name)
            open_obligations = {
                lemma: {
                    prover: price for prover, price in graph.candidates[lemma].items() if needs_proof(lemma, prover)
                }
                for lemma in graph.needed
            }
            prices = [price for provers in open_obligations.values() for price in provers.values()]
            if not prices:
                return True
            # Raise the limit just far enough for the cheapest postponed guess.
            self._price_limit = max(_INITIAL_PRICE_LIMIT, min(prices))
            guess_count = len(self._guesses)
            for lemma, provers in open_obligations.items():
                # After each new guess, the outer loop first recomputes what is needed.
                if lemma in graph.candidates and len(self._guesses) == guess_count:
                    yield from self._prove_lemma(lemma, provers)
        return False

    def prove_goals(self) -> Iterator[None]:
        """Work until all lemmas that the goals need are inductive. Raise `GoalViolated` or `GaveUp` on failure."""
        graph = self.graph
        restart_at = _FIRST_RESTART
        self._price_limit = _INITIAL_PRICE_LIMIT
        prune_at = _MIN_PRUNE_INTERVAL
        while True:
            graph.update_needed()
            if len(self._guesses) > prune_at:
                # Try to redo proofs without earlier guesses, which later ones may have made unnecessary.
                graph.prune_guesses()
                prune_at = len(self._guesses) * 9 // 8 + _MIN_PRUNE_INTERVAL
            open_lemmas = [lemma for lemma in graph.needed if graph.candidates[lemma]]
            if not open_lemmas:
                return
            # Restart, because the guesses so far were made with poorer samples.
            if self._refuted_guess_count >= restart_at:
                for guess in graph.unproved_guesses():
                    graph.remove(guess)
                # Forget the prices of the postponed guesses, so that every open step is tried again.
                graph.candidates = {
                    lemma: dict.fromkeys(provers, _NOT_POSTPONED) for lemma, provers in graph.candidates.items()
                }
                self._price_limit = _INITIAL_PRICE_LIMIT
                restart_at = 2 * restart_at
            elif affordable_lemmas := [
                lemma for lemma in open_lemmas if min(graph.candidates[lemma].values()) <= self._price_limit
            ]:
                cheapest = min(affordable_lemmas, key=lambda lemma: lemma.cost)
                yield from self._prove_lemma(cheapest, graph.candidates[cheapest])
            else:
                self._price_limit += _PRICE_LIMIT_INCREMENT

    def _prove_lemma(self, lemma: Lemma, provers: Iterable[StepProver]) -> Iterator[None]:
        """Block CTIs until each step preserves the lemma or needs too expensive a guess, or the lemma is refuted.

        `graph.candidates[lemma]` maps each step that is still open to the price of its postponed guess.
        """
        graph = self.graph
        for prover in [prover for prover in provers if graph.candidates[lemma][prover] <= self._price_limit]:
            new_premises = set[Lemma]()
            support = LemmaSet()
            postponed_price = _NOT_POSTPONED
            # Each query is a condition on the state before the step, and describes one way to break the lemma. Keep
            # guessing until no state satisfies it. The guesses collect in `new_premises`, and the lemmas used in
            # `support`.
            for query in prover.violations_after_step(lemma):
                while not postponed_price and prover.find_cti(lemma, query, new_premises, support) is not None:
                    postponed_price = self._block_cti(prover, lemma, query, new_premises)
                    yield from self._draw_samples()
                    if lemma not in graph.candidates:
                        return
            graph.candidates[lemma][prover] = postponed_price
            graph.support[lemma][prover] = support
            # The step stays open if new samples have meanwhile refuted a lemma that its proof used.
            if not postponed_price and support.keys() <= graph.candidates.keys():
                del graph.candidates[lemma][prover]
            if not support:
                del graph.support[lemma][prover]
            graph.needed |= support
            yield

    def _draw_samples(self) -> Iterator[None]:
        """Renew the pool when that is due, and walk on from each state that has refuted a lemma."""
        if len(self._guesses) >= self._next_renewal:
            yield from map(self._remove_refuted, self.samples.renew(self._pool_blocks))
            self._next_renewal += self._pool_blocks // _BLOCKS_PER_EXTRA_GUESS + _MIN_GUESSES_PER_POOL
            self._pool_blocks = min(2 * self._pool_blocks, _MAX_POOL_BLOCKS)
        while starts := self.samples.refuting_samples[self._followed_up_count :][:_FOLLOW_UP_STARTS]:
            self._followed_up_count += len(starts)
            self._remove_refuted(SampleBatch.from_samples(starts))
            self._remove_refuted(self.samples.walker.walk(starts, _FOLLOW_UP_SWEEPS))
        yield

    def _remove_refuted(self, batch: SampleBatch) -> None:
        """Remove each candidate that is false in a batch of reachable states. Raise `GoalViolated` for a goal."""
        # Evaluate all forbidden conditions on all states at once, and keep those that are true in some state.
        evaluator, lemma_of_output = self.graph.watched
        true_outputs = np.flatnonzero(evaluator.evaluate_table(batch.table).any(axis=1))
        for lemma in dict.fromkeys(lemma_of_output[index] for index in true_outputs):
            sample = self.samples.find_violation(lemma, batch)
            assert sample is not None
            if lemma in self.graph.goals:
                raise GoalViolated(sample)
            self.graph.remove(lemma)
            self.samples.add_refuting_sample(sample)
            self.refuted_names.add(lemma.name)
            self._refuted_guess_count += lemma in self._guesses

    def _block_cti(self, prover: StepProver, lemma: Lemma, query: Literal, new_premises: set[Lemma]) -> int:
        """Add a lemma that excludes CTIs of the query, or remove `lemma` if such a CTI is reachable.

        Return `_NOT_POSTPONED` in both cases. If the best guess is too expensive for now, return its price instead.
        """
        samples = self.samples
        cti_conditions = [prover.transition.guard, query]
        cube_search = None
        evaluator = CircuitEvaluator(self.system.circuit, cti_conditions)
        pool_cti = samples.find_in_pool(cti_conditions)
        # Guess for as long as no sample is itself a CTI. A cube that turns out to be reachable adds a sample to the
        # corpus, so the next round finds other cubes.
        while not (reachable_cti := next(iter(samples.find_in_corpus(evaluator)), pool_cti)):
            if cube_search is None:
                # First try the weakest precondition of the lemma, which often suits a message that the user added.
                if precondition := self._preconditions.guess_lemma(lemma, prover.transition, query):
                    self.graph.add(precondition)
                    return _NOT_POSTPONED
                cube_search = self._prepare_cube_search(prover, lemma, query, new_premises)
            cube_prices = self._find_cubes(cube_search)
            if (price := min(cube_prices.values())) > self._price_limit:
                return price
            if (cube := self._choose_cube(cube_prices)) is not None:
                guess = self._add_guess(cube)
                new_premises.add(guess)
                self._guesses.add(guess)
                return _NOT_POSTPONED
        # The step breaks the lemma from a reachable state, so the state after the step refutes the lemma.
        self._remove_refuted(SampleBatch.from_samples([reachable_cti.after(prover.transition)]))
        return _NOT_POSTPONED

    @staticmethod
    def _find_cubes(cube_search: CubeSearch) -> dict[Cube, int]:
        """Return cubes with their prices, cheapest first. Search more conditions only if a few give no cheap cube."""
        cube_prices = cube_search.search(*_NARROW_SEARCH)
        if all(price > _INITIAL_PRICE_LIMIT for price in cube_prices.values()):
            cube_prices = cube_prices | cube_search.search(*_WIDE_SEARCH)
            cube_prices = dict(sorted(cube_prices.items(), key=lambda entry: entry[1]))
        cube_prices = cube_prices or cube_search.search(*_WIDEST_SEARCH)
        if not cube_prices:
            raise GaveUp
        return cube_prices

    def _choose_cube(self, cubes: Iterable[Cube]) -> Cube | None:
        """Prefer a cube whose lemma needs no further lemma, and else the cheapest. Return None if it is reachable."""
        viable_cubes = self._select_unrefuted(cubes)
        if not viable_cubes:
            return None
        if len(viable_cubes) > 1 and (inductive_cube := next(filter(self._is_inductive, viable_cubes), None)):
            return inductive_cube
        cheapest = viable_cubes[0]
        return None if self.samples.try_reach_cube(cheapest) else cheapest

    def pick_reference_samples(self, guard: CircuitEvaluator) -> list[Sample]:
        """Pick reachable states for the solver's CTIs to resemble, preferring states in which the guard holds.

        CTIs that resemble different states have only the essential cause in common.
        """
        random_samples = (
            self.samples.corpus[index]
            for index in self.system.rng.integers(len(self.samples.corpus), size=CTIS_PER_GUESS)
        )
        return [*self.samples.find_in_corpus(guard, CTIS_PER_GUESS), *random_samples][:CTIS_PER_GUESS]

    def _prepare_cube_search(
        self, prover: StepProver, lemma: Lemma, query: Literal, new_premises: set[Lemma]
    ) -> CubeSearch:
        """Collect several CTIs, and vary them at random into two sets that a good guess should exclude.

        The strict set satisfies the other lemmas, so these are the states that block the proof. The relaxed set need
        not, so it favours a guess about why the step fails over one that merely fits the other lemmas.
        """
        references = self.pick_reference_samples(prover.transition.guard_evaluator)
        answers = (prover.find_cti(lemma, query, new_premises, {}, sample.bits) for sample in references)
        ctis = [cti for cti in answers if cti is not None]
        cti_conditions = [prover.transition.guard, query]
        # A lemma is free to use if assuming it adds no guess to what must be proved.
        usable_lemmas = (
            candidate
            for candidate in self.graph.candidates
            if self.graph.is_free_to_use(candidate) or candidate in new_premises
        )
        premises = [-violation for premise in usable_lemmas for violation in premise.violations]
        strict_ctis = vary_ctis(self.system, ctis, [*cti_conditions, *self.system.proved_facts, *premises])
        relaxed_ctis = vary_ctis(self.system, ctis, cti_conditions)
        return CubeSearch(self.system, self._atoms, self.samples, [strict_ctis, relaxed_ctis])

    def _select_unrefuted(self, cubes: Iterable[Cube]) -> list[Cube]:
        """Return the first few cubes that are true in no sample.

        A cube about offset 1 is suspect if a sample satisfies the same cube shifted to offset 0, and `CubeSearch`
        charges extra for that. But it sees only the corpus. If the pool has such a sample, `try_refute` copies it to
        the corpus, and the cube is skipped until the next search has corrected its price.
        """
        samples = self.samples
        atoms = self._atoms
        viable_cubes = list[Cube]()
        for cube in cubes:
            evaluator = CircuitEvaluator(self.system.circuit, [atoms.literals[atom] for atom in cube])
            # The search for cubes has not seen these samples, which refuted earlier cubes of this loop.
            new_samples = samples.corpus[samples.indexed_count :]
            if len(viable_cubes) == _MAX_CUBES_PER_GUESS or len(new_samples) > _MAX_NEW_SAMPLES:
                break
            if not any(evaluator.evaluate_state(sample.bits).all() for sample in new_samples):
                is_already_penalised = any(map(samples.occurs_in_corpus, atoms.shifted_cubes(cube)))
                shifted_cubes = [] if is_already_penalised else atoms.shifted_cubes(cube)
                if not any(samples.try_refute(atoms.lemma_forbidding(variant)) for variant in (cube, *shifted_cubes)):
                    viable_cubes.append(cube)
        return viable_cubes

    def _is_inductive(self, cube: Cube) -> bool:
        """Return whether every step preserves the cube's lemma, given the candidates. Try recent failures first."""
        candidate = self._atoms.lemma_forbidding(cube)
        failing_prover = next(
            (prover for prover in self._provers_by_last_failure if not prover.preserves(candidate)), None
        )
        self._provers_by_last_failure.sort(key=lambda prover: prover is not failing_prover)
        return failing_prover is None

    def _add_guess(self, cube: Cube) -> Lemma:
        """Add the cube's lemma, and its unrefuted copies at other offsets, records and epochs.

        The copies need a proof only if another proof comes to use them.
        """
        lemma = self._atoms.lemma_forbidding(cube)
        self.graph.add(lemma)
        for shifted_cube in self._atoms.shifted_cubes(cube):
            shifted_lemma = self._atoms.lemma_forbidding(shifted_cube)
            is_known = any(shifted_lemma.violations[0] in candidate.violations for candidate in self.graph.candidates)
            if not is_known and not self.samples.try_refute(shifted_lemma):
                self._add_guess(shifted_cube)
        return lemma
