"""Selects, from many guessed lemmas, a few that make a failed proof by induction succeed.

Induction fails if a SAT solver finds a state, perhaps unreachable, from which one step breaks an invariant: a
counterexample to induction (CTI). Suppose that in this state a message has an offset beyond its sender's log. The guess
"no message has such an offset" excludes the state, so it is selected, and must now be proved too. If no guess excludes
a CTI, all that is false after its step is dropped. This is Houdini, directed by the goals as in Sorcar (Neider and
others, 2019).

`methods/guessing.py` calls `select_guesses`, and proves the result again, so a mistake here cannot give a wrong
verdict. `try_make_inductive` runs the loop above, and `minimise_guesses` then removes what was not needed. The goals
and handwritten lemmas are the `declared` predicates. An obligation is the claim that one step preserves one predicate
or guess, or that it has no model error.

`system` is the protocol as a Boolean circuit, in which a condition is an integer and a minus sign negates it. A
`Transition` is one step, and its `preimage(condition)` means "the condition holds after the step". Each guess enters
the solver with an on/off switch, its activation literal.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Sequence
from copy import copy
from itertools import chain, product, starmap
from typing import Final, TypeAlias

import numpy as np

from tidegauge.checker.base.cache import Cache
from tidegauge.checker.core.prove.circuit import TRUE, Literal
from tidegauge.checker.core.prove.guesses import Guess, LemmaTemplate
from tidegauge.checker.core.prove.induction import InductionCertificate
from tidegauge.checker.core.prove.places import is_library_code
from tidegauge.checker.core.prove.rounds import list_unproved_lemmas
from tidegauge.checker.core.prove.support import representative_steps
from tidegauge.checker.heuristics.learn.batch_circuit import Array, BatchCircuit, CircuitEvaluator
from tidegauge.checker.heuristics.learn.guesses import TemplateGuesses
from tidegauge.checker.heuristics.learn.samples import SamplePool
from tidegauge.checker.heuristics.learn.transition_system import Transition, TransitionSystem
from tidegauge.model.language.protocol import Predicate, Protocol

_SAMPLE_BLOCKS: Final = 512  # A block has 256 reachable states.
_MAX_RECHECKS: Final = 40  # A guess on which more proofs rely is kept without trying to redo them.
#: With None, the claim is that the step has no model error, such as a read beyond the end of a list.
_Obligation: TypeAlias = tuple[Predicate | Guess | None, Transition]


def select_guesses(
    protocol: Protocol,
    templates: Sequence[LemmaTemplate],
    goals: Sequence[Predicate],
    certificate: InductionCertificate,
    cache: Cache,
    charge_work: Callable[[int], None],
    edited_actions: Collection[str] | None = None,
    attempts: Sequence[bool] = (False,),
) -> tuple[list[Predicate], list[Guess]] | None:
    """Return unproved lemmas and guesses that seem inductive together, or None if a goal has to be dropped.

    If `edited_actions` is given, all other actions are presumed to preserve the built-in lemmas until a lemma is
    dropped. Each of the `attempts` says whether it offers weaker forms of the guesses that fail. Raise `GaveUp` if
    the problem is too large.
    """
    system = TransitionSystem(protocol, certificate, BatchCircuit(cache), charge_work)
    system.charges_propagations = True
    # Sample reachable states, which refute false candidates without a solver.
    samples = np.hstack([batch.table for batch in SamplePool(system).renew(_SAMPLE_BLOCKS)])
    # The certificate names what induction has proved already. Of the rest, drop what a sampled state refutes.
    unproved = [*list_unproved_lemmas(protocol, certificate), *goals]
    violations = CircuitEvaluator(
        system.circuit, [-system.state.holds(predicate.expr) for predicate in unproved]
    ).evaluate_table(samples)
    declared = [predicate for predicate, is_false in zip(unproved, violations, strict=True) if not is_false.any()]
    # Steps that differ only by renaming replicas need one proof. Edited actions are likeliest to fail, so go first.
    transitions = [system.transitions[step.number] for step in representative_steps(protocol, certificate)]
    transitions.sort(key=lambda transition: transition.step.action not in (edited_actions or ()))
    guesses = [TemplateGuesses(system, template, samples) for template in templates]
    for is_weakening in attempts:
        selection = _Selection(system, transitions, guesses, declared, is_weakening)
        while all(goal in selection.declared for goal in goals):
            # The proofs for unedited actions may rely on any lemma, so they can be presumed only while none is dropped.
            selection.edited_actions = edited_actions if len(selection.declared) == len(unproved) else None
            if selection.try_make_inductive(goals):
                lemmas = [predicate for predicate in selection.declared if predicate not in goals]
                return lemmas, selection.minimise_guesses()
    return None


class _Selection:
    """The state of the algorithm. `_selected` maps each selected guess to its activation literal in the solver."""

    #: The only actions that can break a shipped lemma, if that is known.
    edited_actions: Collection[str] | None = None

    def __init__(
        self,
        system: TransitionSystem,
        transitions: Sequence[Transition],
        guesses: Sequence[TemplateGuesses],
        declared: list[Predicate],
        may_weaken: bool,
    ) -> None:
        self._system = system
        self._transitions = transitions
        self._guesses = [*map(copy, guesses)]  # another attempt may prove what this one gives up
        self.declared = declared
        self._may_weaken = may_weaken
        self._selected = dict[Guess, int]()
        #: For each candidate and each step that preserves it, the guesses on which that proof relies.
        self._supports: dict[_Obligation, set[Guess]] = {}
        self._causes: dict[Guess, _Obligation] = {}  # the failure that each guess was selected for

    def try_make_inductive(self, goals: Sequence[Predicate]) -> bool:
        """Select and drop guesses until all candidates are inductive, and return True.

        Return False as soon as a declared predicate is dropped. The solver holds those as facts, so it must be rebuilt.
        """
        lemmas = [predicate for predicate in self.declared if predicate not in goals]
        declared_count = len(self.declared)
        self._solver = self._system.new_solver([*self._system.proved_facts, *map(self._encode, lemmas)])
        # A goal that follows from the lemmas needs no induction of its own.
        to_prove = [*lemmas, *(goal for goal in goals if self._solver.is_satisfiable(-self._encode(goal)))]
        self._solver.add_facts(map(self._encode, goals))
        # `add_guarded` takes the conjunctions to forbid, so a guess is given as its negation.
        self._selected = {guess: self._solver.add_guarded([[-self._encode(guess)]]) for guess in self._selected}
        self._supports = {}
        while len(self.declared) == declared_count:
            # A new guess is the likeliest to fail, and then a lemma at a step that has already needed a guess.
            suspect_actions = {transition.step.action for _, transition in self._causes.values()}
            transitions = sorted(
                self._transitions, key=lambda transition: transition.step.action not in suspect_actions
            )
            obligations: Iterable[_Obligation] = chain(
                product(reversed(self._selected), transitions),
                ((candidate, transition) for transition in transitions for candidate in to_prove),
                product([None], transitions),
            )
            open_obligations = (obligation for obligation in obligations if obligation not in self._supports)
            failed_obligation = next(
                (obligation for obligation in open_obligations if not self._is_preserved(*obligation)), None
            )
            if failed_obligation is None:
                return True
            self._handle_cti(self._solver.model(), failed_obligation)
        return False

    def minimise_guesses(self) -> list[Guess]:
        """Return the selected guesses, after removing each that the proofs can do without, the longest first."""
        for guess in sorted(self._selected, key=lambda guess: guess.complexity)[::-1]:
            # Switch the guess off, redo the proofs that used it, and switch it back on if any of them fails.
            activation = self._selected.pop(guess)
            candidates = {*self.declared, *self._selected, None}
            dependents = [
                obligation
                for obligation, support in self._supports.items()
                if guess in support and obligation[0] in candidates
            ]
            # Begin with the proof for which the guess was selected, since it is the likeliest to fail without it.
            dependents.sort(key=lambda obligation: obligation != self._causes[guess])
            if len(dependents) > _MAX_RECHECKS or not all(starmap(self._is_preserved, dependents)):
                self._selected[guess] = activation
        if self._selected:
            self._add_helpful()
        return sorted(self._selected, key=lambda guess: guess.complexity)

    def _add_helpful(self) -> None:
        """Also select the guesses that let the prover skip some steps, as far as they are inductive."""
        # These say that no broker sends a message to itself, so the steps that would receive one never run.
        helpful = [guess for group in self._guesses for guess in group.guess_no_self_send()]
        added = [guess for guess in helpful if guess not in self._selected]
        for guess in added:
            self._selected[guess] = self._solver.add_guarded([[-self._encode(guess)]])
        # Remove those that a step breaks, and start over each time, since the others may have relied on them.
        while failure := next(
            (obligation for obligation in product(added, self._transitions) if not self._is_preserved(*obligation)),
            None,
        ):
            added.remove(failure[0])
            del self._selected[failure[0]]

    def _encode(self, candidate: Predicate | Guess) -> Literal:
        return self._system.state.holds(candidate.expr)

    def _breakable_part(self, candidate: Predicate | Guess, transition: Transition) -> Literal:
        """Return the part of a candidate that the step may break."""
        encode = self._system.state.holds
        if isinstance(candidate, Guess) and candidate.is_stable:
            # Once this guess is true of a message, it is expected to stay true. So check only the instances whose
            # premise the step changes, as by sending the message.
            # An instance stands for one possible message, and its first item is the premise that this is in flight.
            changed_instances = (
                instance
                for instance in candidate.template.instances
                if transition.preimage(encode(instance[0])) != encode(instance[0])
            )
            return encode(candidate.formula_for(changed_instances))
        # An unedited action is presumed to preserve a shipped lemma, which leaves nothing to prove.
        is_unedited = self.edited_actions is not None and transition.step.action not in self.edited_actions
        if isinstance(candidate, Predicate) and is_unedited and is_library_code(candidate.place):
            return TRUE
        return self._encode(candidate)

    def _list_violations(self, candidate: Predicate | Guess | None, transition: Transition) -> list[Literal]:
        """Return conditions on the state before the step, under each of which the obligation fails."""
        circuit = self._system.circuit
        if candidate is None:
            is_enabled = self._system.state.holds(transition.step.enabled)
            return [] if is_enabled == transition.guard else [circuit.both(is_enabled, -transition.guard)]
        # Split the candidate at each `and`. A part that is the same formula after the step needs no proof.
        conjuncts = circuit.conjuncts(self._breakable_part(candidate, transition))
        postconditions = [
            transition.preimage(conjunct) for conjunct in conjuncts if transition.preimage(conjunct) != conjunct
        ]
        # A declared lemma is harder, and gets a query for each conjunct.
        if postconditions and isinstance(candidate, Guess):
            postconditions = [circuit.all_of(postconditions)]
        return [circuit.both(transition.guard, -goal) for goal in postconditions]

    def _is_preserved(self, candidate: Predicate | Guess | None, transition: Transition) -> bool:
        """Return whether the step preserves the candidate. If it does not, the solver's model is a CTI."""
        support = set[Guess]()
        for violation in self._list_violations(candidate, transition):
            # Ask whether that can happen, with all selected guesses switched on.
            if self._solver.is_satisfiable(violation, self._selected.values()):
                return False
            # It cannot. The core has the switches that the solver needed, and so the guesses on which the proof relies.
            core = self._solver.unsat_core()
            support.update(guess for guess, activation in self._selected.items() if activation in core)
        self._supports[candidate, transition] = support
        return True

    def _handle_cti(self, cti: Array, failed_obligation: _Obligation) -> None:
        """Select the simplest guess that excludes the CTI, or else drop all candidates that its successor violates."""
        if blocking_guesses := self._guesses_violated_in(cti):
            guess = min(blocking_guesses, key=lambda guess: guess.complexity)
            self._selected[guess] = self._solver.add_guarded([[-self._encode(guess)]])
            self._causes[guess] = failed_obligation
            return
        if failed_obligation[0] is None:  # the final proof will report the error
            self._supports[failed_obligation] = set()
            return
        # No guess rules out the CTI, so nothing that is false after the obligation's step can be proved.
        successor = failed_obligation[1].apply(cti)
        violated_guesses = self._guesses_violated_in(successor)
        for group in self._guesses:
            group.give_up_on(successor, self._may_weaken)
        # Switch the dropped guesses off, and forget the proofs that used them, so that those are redone.
        for guess in filter(self._selected.__contains__, violated_guesses):
            self._solver.deactivate(self._selected.pop(guess))
            self._supports = {
                obligation: support for obligation, support in self._supports.items() if guess not in support
            }
        truth_values = CircuitEvaluator(self._system.circuit, [*map(self._encode, self.declared)]).evaluate_state(
            successor
        )
        self.declared = [predicate for predicate, is_true in zip(self.declared, truth_values, strict=True) if is_true]

    def _guesses_violated_in(self, state: Array) -> list[Guess]:
        return [guess for group in self._guesses for guess in group.violated_in(state)]
