"""The bookkeeping of invariant inference: the candidate lemmas, and what is proved about each.

`proof_search.py` looks for a set of lemmas that is inductive and includes the goals. Each pair of a lemma and a step is
a proof obligation: if the lemmas hold before the step, this lemma holds after it. SAT gives either a counterexample to
induction (CTI), or an unsat core with the other lemmas that the proof used, which are its support. For example, if
`fetch` preserves the goal G with support {A}, then A must be proved too. If a sampled run later refutes A, the
obligation (G, `fetch`) is reopened.

A lemma forbids a cube (a conjunction of literals) and its copies with the replicas renamed. A lemma from the search for
cubes has a positive `cost`, which grows with its complexity. Goals and handwritten lemmas cost 0.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from functools import cached_property
from operator import attrgetter
from typing import Final, TypeAlias

from tidegauge.checker._core.prove.circuit import FALSE, Literal
from tidegauge.checker._heuristics.learn.net import Array, Cone
from tidegauge.checker._heuristics.learn.solver import Solver
from tidegauge.checker._heuristics.learn.system import Lemma, System, Transition

#: A dict serves as an ordered set, so that every run gives the same result.
Lemmas: TypeAlias = dict[Lemma, None]

#: All solvers are discarded once they have this many variables together.
_MOST_VARIABLES: Final = 1_500_000
#: A solver is rebuilt when old queries have enlarged it by half, and by this many variables more.
_REBUILD_SLACK: Final = 4_000
#: After one spurious model, a solver gets at most so many more proved facts, or else so many more lemmas.
_MAX_FACTS_ADDED: Final = 20
_MAX_LEMMAS_ADDED: Final = 8


class Ledger:
    """The candidate lemmas, their open proof obligations, and the lemmas on which each proof depends."""

    def __init__(self, system: System) -> None:
        self.system = system
        self.unmet = Cone(system.net, [-fact for fact in system.given])
        self.steps = [
            Obligations(self, transition) for transition in system.transitions if self._is_first_of_orbit(transition)
        ]
        # For each unrefuted lemma, the steps that are not yet shown to preserve it. The number is the price of the
        # postponed guess that the step needs, or 0.
        self.live: dict[Lemma, dict[Obligations, int]] = {}
        self.support: dict[Lemma, dict[Obligations, Lemmas]] = {}
        self.goals: Lemmas = {}
        # The goals, and all that their proofs depend on. Other candidates need no proof.
        self.needed: Lemmas = {}
        # The lemmas without an open obligation, either of their own or in anything that they depend on.
        self.proved: set[Lemma] = set()
        # No proof may use this lemma while `prune_guesses` tries to do without it.
        self.banned: Lemma | None = None

    def _is_first_of_orbit(self, transition: Transition) -> bool:
        """Return whether no swap of replicas gives a step with a lower number. Symmetric steps need only one proof."""
        swapped_steps = (
            self.system.protocol.permuted_step(transition.step, swap.permutation) for swap in self.system.swaps
        )
        return all(step is None or step.number >= transition.step.number for step in swapped_steps)

    def add(self, lemma: Lemma) -> None:
        self.live[lemma] = dict.fromkeys(self.steps, 0)
        self.support[lemma] = {}
        # Invalidate the cached property.
        vars(self).pop("watched", None)

    def remove(self, lemma: Lemma) -> None:
        """Remove a candidate, and reopen every obligation whose proof used it."""
        del self.live[lemma], self.support[lemma]
        vars(self).pop("watched", None)
        for dependent, supports in self.support.items():
            for prover in (prover for prover, premises in supports.items() if lemma in premises):
                self.live[dependent].setdefault(prover, 0)

    @cached_property
    def watched(self) -> tuple[Cone, list[Lemma]]:
        """An evaluator with one output for each forbidden cube of each candidate, and the lemma of each output."""
        violations = [violation for lemma in self.live for violation in lemma.bad]
        return Cone(self.system.net, violations), [lemma for lemma in self.live for _ in lemma.bad]

    def is_free(self, lemma: Lemma) -> bool:
        """Return whether a proof can use the lemma without adding a costly guess to what must be proved."""
        return lemma in self.needed or not lemma.cost or lemma in self.proved

    def _premises(self, lemma: Lemma) -> Lemmas:
        dependencies: Lemmas = {}
        for premises in self.support[lemma].values():
            dependencies |= premises
        return dependencies

    def collect(self, extra_roots: Iterable[Lemma] = ()) -> None:
        """Recompute `needed`, breadth first from the goals. Also free the solvers if they have grown too large."""
        self.needed = self.goals | dict.fromkeys(extra_roots)
        queue = list(self.needed)
        for lemma in queue:
            newly_needed = [
                premise for premise in self._premises(lemma) if premise not in self.needed and premise in self.live
            ]
            self.needed |= dict.fromkeys(newly_needed)
            queue += newly_needed
        if sum(len(prover.solver.gates) for prover in self.steps if prover.solver) > _MOST_VARIABLES:
            for prover in self.steps:
                prover.solver = None

    def prune(self) -> None:
        """Try to redo the proofs without each unproved guess, the most complex first.

        An early guess often blocks only one symptom, and a later, more general guess makes it unnecessary.
        """
        for guess in sorted(self.unproved_guesses(), key=lambda lemma: -lemma.cost):
            if guess not in self.needed:
                continue
            self.banned = guess
            proofs_using_guess = [
                (dependent, prover)
                for dependent in self.needed
                for prover, premises in self.support[dependent].items()
                if guess in premises and prover not in self.live[dependent]
            ]
            for dependent, prover in proofs_using_guess:
                support = Lemmas()
                if any(
                    prover.counterexample(dependent, query, set(), support) is not None
                    for query in prover.targets(dependent)
                ):
                    break
                self.support[dependent][prover] = support
            self.collect()
        self.banned = None

    def unproved_guesses(self) -> list[Lemma]:
        """Update `proved` by a greatest fixed point, and return the guessed candidates that are not in it."""
        closed = {lemma: self._premises(lemma).keys() for lemma in self.needed if not self.live[lemma]}
        while unsupported := [lemma for lemma, premises in closed.items() if not premises <= closed.keys()]:
            for lemma in unsupported:
                del closed[lemma]
        self.proved.update(closed)
        return [lemma for lemma in self.live if lemma.cost and lemma not in self.proved]


class Obligations:
    """Asks an incremental SAT solver whether one step preserves a lemma.

    To stay small, the solver starts with only the step's guard. When it returns a state that violates a proved fact or
    a candidate, that premise is added and the query is repeated.
    """

    def __init__(self, ledger: Ledger, transition: Transition) -> None:
        self._ledger = ledger
        self.transition = transition
        self._facts = [transition.guard]
        self.solver: Solver | None = None
        self._switches: dict[Lemma, int] = {}
        self._limit = 0
        step = transition.step
        permuted_step = ledger.system.protocol.permuted_step
        self._fixing = {swap for swap in ledger.system.swaps if permuted_step(step, swap.permutation) is step}

    def targets(self, lemma: Lemma) -> Iterator[Literal]:
        """Yield, for each cube that the lemma forbids, the condition on a state that the step leads into that cube.

        Cubes that the step cannot affect are skipped, and so are symmetric duplicates. For example, a step of replica A
        treats B and C alike, so the cube about B stands for the cube about C.
        """
        for violation, swaps_to_earlier_cube in zip(lemma.bad, lemma.lowering, strict=True):
            if not swaps_to_earlier_cube & self._fixing and (query := self.transition.after(violation)) not in (
                violation,
                FALSE,
            ):
                yield query

    def preserves(self, lemma: Lemma) -> bool:
        new_premises: set[Lemma] = set()
        return all(self.counterexample(lemma, query, new_premises, None) is None for query in self.targets(lemma))

    def counterexample(
        self, lemma: Lemma, target: Literal, extra: set[Lemma], support: Lemmas | None, like: Array | None = None
    ) -> Array | None:
        """Return a state that satisfies the query and all candidates, preferably similar to `near`, or else None.

        If there is no such state, `support` gains the lemmas in the unsat core. `new_premises` gains the guesses that
        had to be assumed although no other proof needs them yet.
        """
        graph = self._ledger
        solver = self._solver_with(lemma)
        for refuted in [premise for premise in self._switches if premise not in graph.live and premise is not lemma]:
            solver.switch_off(self._switches.pop(refuted))
        while True:
            premises = [
                premise for premise in self._switches if support is None or graph.is_free(premise) or premise in extra
            ]
            # The unsat core tends to use early assumptions, so put proved lemmas first and then cheap lemmas.
            premises = sorted([premise for premise in premises if premise is not graph.banned], key=attrgetter("cost"))
            premises = [lemma, *sorted(premises, key=graph.proved.__contains__, reverse=True)]
            if like is not None:
                solver.resemble(like)
            if not solver.allows(target, map(self._switches.__getitem__, premises)):
                if support is not None:
                    core = solver.core()
                    support |= {
                        premise: None
                        for premise in premises
                        if self._switches[premise] in core and premise is not lemma
                    }
                return None
            state = solver.model()
            if not self._excluded(solver, state, extra):
                return state

    def _solver_with(self, lemma: Lemma) -> Solver:
        """Return the solver with the lemma loaded. It is rebuilt when the gates of old queries have piled up."""
        if self.solver is None or len(self.solver.gates) > self._limit:
            self.solver = self._ledger.system.solver(self._facts)
            self._switches = {}
            self._limit = len(self.solver.gates) * 3 // 2 + _REBUILD_SLACK
        if lemma not in self._switches:
            self._switches[lemma] = self.solver.switch(lemma.images)
        return self.solver

    def _excluded(self, solver: Solver, state: Array, new_premises: set[Lemma]) -> bool:
        """Give the solver premises that rule out the state. Return False if there are none, so that it is a real CTI.

        Proved facts are preferred, then candidates that are free to use, and last the cheapest other candidate.
        """
        graph = self._ledger
        size_before = len(solver.gates)
        fact_indices = graph.unmet.at(state).nonzero()[0][:_MAX_FACTS_ADDED]
        if facts := [graph.system.given[index] for index in fact_indices]:
            self._facts += facts
            solver.require(facts)
            return True
        evaluator, lemma_of_output = graph.watched
        violated = dict.fromkeys(
            lemma_of_output[index]
            for index in evaluator.at(state).nonzero()[0]
            if lemma_of_output[index] is not graph.banned
        )
        premises = [lemma for lemma in violated if graph.is_free(lemma) or lemma in new_premises][:_MAX_LEMMAS_ADDED]
        if not premises:
            premises = sorted(violated, key=lambda lemma: lemma.cost)[:1]
            new_premises.update(premises)
        self._switches |= {lemma: solver.switch(lemma.images) for lemma in premises if lemma not in self._switches}
        self._limit += len(solver.gates) - size_before
        return bool(premises)
