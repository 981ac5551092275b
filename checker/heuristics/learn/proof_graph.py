"""Keeps track of what is proved, and from what, while `proof_search.py` looks for lemmas that prove the user's
invariants.

Those invariants are the goals. Each pair of a lemma and a step is an obligation: if the lemmas hold before the step,
this lemma holds after it. For example, a SAT solver shows that `fetch` preserves the goal G, and its unsat core says
that it used the lemma A. Then {A} is the support of that proof, and A must be proved too. If a sampled run later
refutes A, the obligation (G, `fetch`) is reopened. Where there is no proof, the solver gives a state from which the
step breaks the lemma: a counterexample to induction (CTI).

`ProofGraph` stores the obligations and supports. It has a `StepProver` for each step, which asks the solver.

A `Lemma` forbids a combination of conditions (a cube), such as "A leads and A is down", and its copies with the
replicas renamed. Its `violations` have a condition for each copy, which is true in the forbidden states. A guessed
lemma has a positive `cost`, which grows with its complexity. Goals and handwritten lemmas cost 0.

`system` is the protocol as a Boolean circuit, in which a condition is an integer that a minus sign negates. Its
`proved_facts` are the invariants that were proved before this search began.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from functools import cached_property
from operator import attrgetter
from typing import Final, TypeAlias

from tidegauge.checker.core.prove.circuit import FALSE, Literal
from tidegauge.checker.heuristics.learn.batch_circuit import Array, CircuitEvaluator
from tidegauge.checker.heuristics.learn.solver import CircuitSolver
from tidegauge.checker.heuristics.learn.transition_system import Lemma, Transition, TransitionSystem

#: A dict serves as an ordered set, so that every run gives the same result.
LemmaSet: TypeAlias = dict[Lemma, None]

#: All solvers are discarded once they have this many variables together.
_MAX_TOTAL_VARIABLES: Final = 1_500_000
#: A solver is rebuilt when old queries have enlarged it by half, and by this many variables more.
_REBUILD_SLACK: Final = 4_000
#: After one spurious model, a solver gets at most so many more proved facts, or else so many more lemmas.
_MAX_FACTS_ADDED: Final = 20
_MAX_LEMMAS_ADDED: Final = 8


class ProofGraph:
    """The candidate lemmas, their open proof obligations, and the lemmas on which each proof depends."""

    def __init__(self, system: TransitionSystem) -> None:
        self.system = system
        self.violated_facts = CircuitEvaluator(system.circuit, [-fact for fact in system.proved_facts])
        self.step_provers = [
            StepProver(self, transition) for transition in system.transitions if self._represents_orbit(transition)
        ]
        # For each unrefuted lemma, the steps that are not yet shown to preserve it. The number is the price of the
        # postponed guess that the step needs, or 0.
        self.candidates: dict[Lemma, dict[StepProver, int]] = {}
        # For each lemma and step, the other lemmas that the latest proof used.
        self.support: dict[Lemma, dict[StepProver, LemmaSet]] = {}
        self.goals: LemmaSet = {}
        # The goals, and all that their proofs depend on. Other candidates need no proof.
        self.needed: LemmaSet = {}
        # The lemmas without an open obligation, either of their own or in anything that they depend on.
        self.proved: set[Lemma] = set()
        # No proof may use this lemma while `prune_guesses` tries to do without it.
        self.excluded_lemma: Lemma | None = None

    def _represents_orbit(self, transition: Transition) -> bool:
        """Return whether no swap of replicas gives a step with a lower number. Symmetric steps need only one proof."""
        swapped_steps = (
            self.system.protocol.permuted_step(transition.step, swap.permutation) for swap in self.system.swaps
        )
        return all(step is None or step.number >= transition.step.number for step in swapped_steps)

    def add(self, lemma: Lemma) -> None:
        self.candidates[lemma] = dict.fromkeys(self.step_provers, 0)
        self.support[lemma] = {}
        # Invalidate the cached property.
        vars(self).pop("watched", None)

    def remove(self, lemma: Lemma) -> None:
        """Remove a candidate, and reopen every obligation whose proof used it."""
        del self.candidates[lemma], self.support[lemma]
        vars(self).pop("watched", None)
        for dependent, supports in self.support.items():
            for prover in (prover for prover, premises in supports.items() if lemma in premises):
                self.candidates[dependent].setdefault(prover, 0)

    @cached_property
    def watched(self) -> tuple[CircuitEvaluator, list[Lemma]]:
        """An evaluator with one output for each forbidden cube of each candidate, and the lemma of each output."""
        violations = [violation for lemma in self.candidates for violation in lemma.violations]
        return CircuitEvaluator(self.system.circuit, violations), [
            lemma for lemma in self.candidates for _ in lemma.violations
        ]

    def is_free_to_use(self, lemma: Lemma) -> bool:
        """Return whether a proof can use the lemma without adding a costly guess to what must be proved."""
        return lemma in self.needed or not lemma.cost or lemma in self.proved

    def _dependencies(self, lemma: Lemma) -> LemmaSet:
        dependencies: LemmaSet = {}
        for premises in self.support[lemma].values():
            dependencies |= premises
        return dependencies

    def update_needed(self, extra_roots: Iterable[Lemma] = ()) -> None:
        """Recompute `needed`, breadth first from the goals. Also free the solvers if they have grown too large."""
        self.needed = self.goals | dict.fromkeys(extra_roots)
        queue = list(self.needed)
        for lemma in queue:
            newly_needed = [
                premise
                for premise in self._dependencies(lemma)
                if premise not in self.needed and premise in self.candidates
            ]
            self.needed |= dict.fromkeys(newly_needed)
            queue += newly_needed
        if sum(len(prover.solver.gates) for prover in self.step_provers if prover.solver) > _MAX_TOTAL_VARIABLES:
            for prover in self.step_provers:
                prover.solver = None

    def prune_guesses(self) -> None:
        """Try to redo the proofs without each unproved guess, the most complex first.

        An early guess often blocks only one symptom, and a later, more general guess makes it unnecessary.
        """
        for guess in sorted(self.unproved_guesses(), key=lambda lemma: -lemma.cost):
            if guess not in self.needed:
                continue
            self.excluded_lemma = guess
            # Collect the finished proofs that rely on the guess. An obligation that is open again has no proof to redo.
            proofs_using_guess = [
                (dependent, prover)
                for dependent in self.needed
                for prover, premises in self.support[dependent].items()
                if guess in premises and prover not in self.candidates[dependent]
            ]
            for dependent, prover in proofs_using_guess:
                # The old proof is replaced only if the solver finds no CTI without the guess.
                support = LemmaSet()
                if any(
                    prover.find_cti(dependent, query, set(), support) is not None
                    for query in prover.violations_after_step(dependent)
                ):
                    break
                self.support[dependent][prover] = support
            self.update_needed()
        self.excluded_lemma = None

    def unproved_guesses(self) -> list[Lemma]:
        """Update `proved` by a greatest fixed point, and return the guessed candidates that are not in it."""
        # Start with the needed lemmas that have no open obligation, and keep removing those that rely on a lemma
        # outside this set. The rest support each other, which is a proof by induction.
        closed = {lemma: self._dependencies(lemma).keys() for lemma in self.needed if not self.candidates[lemma]}
        while unsupported := [lemma for lemma, premises in closed.items() if not premises <= closed.keys()]:
            for lemma in unsupported:
                del closed[lemma]
        self.proved.update(closed)
        return [lemma for lemma in self.candidates if lemma.cost and lemma not in self.proved]


class StepProver:
    """Asks an incremental SAT solver whether one step preserves a lemma.

    To stay small, the solver starts with only the step's guard. When it returns a state that violates a proved fact or
    a candidate, that premise is added and the query is repeated.
    """

    def __init__(self, ledger: ProofGraph, transition: Transition) -> None:
        self._graph = ledger
        self.transition = transition
        self._facts = [transition.guard]
        self.solver: CircuitSolver | None = None
        # A lemma's clauses count only in a query that assumes its activation literal. That lets one solver answer for
        # different sets of lemmas, and lets the unsat core name the lemmas that were used.
        self._activation_literals: dict[Lemma, int] = {}
        self._rebuild_size = 0
        step = transition.step
        permuted_step = ledger.system.protocol.permuted_step
        # These are the exchanges of two replicas that leave the step as it is.
        self._stabilizer = {swap for swap in ledger.system.swaps if permuted_step(step, swap.permutation) is step}

    def violations_after_step(self, lemma: Lemma) -> Iterator[Literal]:
        """Yield, for each cube that the lemma forbids, the condition on a state that the step leads into that cube.

        Cubes that the step cannot affect are skipped, and so are symmetric duplicates. For example, a step of replica A
        treats B and C alike, so the cube about B stands for the cube about C.
        """
        for violation, swaps_to_earlier_cube in zip(lemma.violations, lemma.swaps_to_earlier_cube, strict=True):
            # Skip a cube if a swap that keeps the step turns it into an earlier cube. `preimage` is the condition
            # before the step for a violation after it. If that is the violation itself, or FALSE, the step cannot cause
            # one.
            if not swaps_to_earlier_cube & self._stabilizer and (query := self.transition.preimage(violation)) not in (
                violation,
                FALSE,
            ):
                yield query

    def preserves(self, lemma: Lemma) -> bool:
        """Return whether the step preserves the lemma if any candidate may be assumed. No support is recorded."""
        new_premises: set[Lemma] = set()
        return all(
            self.find_cti(lemma, query, new_premises, None) is None for query in self.violations_after_step(lemma)
        )

    def find_cti(
        self,
        lemma: Lemma,
        query: Literal,
        new_premises: set[Lemma],
        support: LemmaSet | None,
        near: Array | None = None,
    ) -> Array | None:
        """Return a state that satisfies the query and all candidates, preferably similar to `near`, or else None.

        If there is no such state, `support` gains the lemmas in the unsat core. `new_premises` gains the guesses that
        had to be assumed although no other proof needs them yet.
        """
        graph = self._graph
        solver = self._solver_with(lemma)
        # Switch off the lemmas that have been removed since the last query.
        for refuted in [
            premise for premise in self._activation_literals if premise not in graph.candidates and premise is not lemma
        ]:
            solver.deactivate(self._activation_literals.pop(refuted))
        while True:
            # Whatever enters the support must be proved too. So if support is recorded, assume a costly guess only once
            # a state has shown the need for it.
            premises = [
                premise
                for premise in self._activation_literals
                if support is None or graph.is_free_to_use(premise) or premise in new_premises
            ]
            # The unsat core tends to use early assumptions, so put proved lemmas first and then cheap lemmas.
            premises = sorted(
                [premise for premise in premises if premise is not graph.excluded_lemma], key=attrgetter("cost")
            )
            premises = [lemma, *sorted(premises, key=graph.proved.__contains__, reverse=True)]
            if near is not None:
                solver.prefer_state(near)
            if not solver.is_satisfiable(query, map(self._activation_literals.__getitem__, premises)):
                if support is not None:
                    core = solver.unsat_core()
                    support |= {
                        premise: None
                        for premise in premises
                        if self._activation_literals[premise] in core and premise is not lemma
                    }
                return None
            # The solver knows only some premises. If its state violates another, add that and ask again.
            state = solver.model()
            if not self._add_violated_premises(solver, state, new_premises):
                return state

    def _solver_with(self, lemma: Lemma) -> CircuitSolver:
        """Return the solver with the lemma loaded. It is rebuilt when the gates of old queries have piled up."""
        if self.solver is None or len(self.solver.gates) > self._rebuild_size:
            self.solver = self._graph.system.new_solver(self._facts)
            self._activation_literals = {}
            self._rebuild_size = len(self.solver.gates) * 3 // 2 + _REBUILD_SLACK
        if lemma not in self._activation_literals:
            self._activation_literals[lemma] = self.solver.add_guarded(lemma.cubes)
        return self.solver

    def _add_violated_premises(self, solver: CircuitSolver, state: Array, new_premises: set[Lemma]) -> bool:
        """Give the solver premises that rule out the state. Return False if there are none, so that it is a real CTI.

        Proved facts are preferred, then candidates that are free to use, and last the cheapest other candidate.
        """
        graph = self._graph
        size_before = len(solver.gates)
        fact_indices = graph.violated_facts.evaluate_state(state).nonzero()[0][:_MAX_FACTS_ADDED]
        if facts := [graph.system.proved_facts[index] for index in fact_indices]:
            self._facts += facts
            solver.add_facts(facts)
            return True
        evaluator, lemma_of_output = graph.watched
        violated = dict.fromkeys(
            lemma_of_output[index]
            for index in evaluator.evaluate_state(state).nonzero()[0]
            if lemma_of_output[index] is not graph.excluded_lemma
        )
        premises = [lemma for lemma in violated if graph.is_free_to_use(lemma) or lemma in new_premises][
            :_MAX_LEMMAS_ADDED
        ]
        if not premises:
            premises = sorted(violated, key=lambda lemma: lemma.cost)[:1]
            new_premises.update(premises)
        self._activation_literals |= {
            lemma: solver.add_guarded(lemma.cubes) for lemma in premises if lemma not in self._activation_literals
        }
        # Premises are no leftovers of old queries, so they must not bring the rebuild nearer.
        self._rebuild_size += len(solver.gates) - size_before
        return bool(premises)
