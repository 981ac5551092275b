"""Selects, from many guessed lemmas, a few that make a failed induction succeed.

`_decide/methods/guessing.py` supplies templates for the guesses, and proves the selection again afterwards. The goals
and the protocol's handwritten lemmas are called the declared predicates here.

The algorithm is Houdini, directed by the goals as in Sorcar (Neider and others, 2019). SAT finds a counterexample to
induction (CTI): a state from which a step breaks a candidate. If some guess is false in that state, the guess is
selected and must be proved too. Otherwise every candidate that is false after the step is dropped.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Sequence
from itertools import chain, product, starmap
from typing import Final, TypeAlias

import numpy as np

from tidegauge.checker._base.cache import Cache
from tidegauge.checker._core.prove.circuit import TRUE, Literal
from tidegauge.checker._core.prove.induction import InductionCertificate
from tidegauge.checker._core.prove.places import is_ours
from tidegauge.checker._core.prove.support import unlike_steps
from tidegauge.checker._heuristics.learn.guesses import Guesses
from tidegauge.checker._heuristics.learn.net import Array, Cone, Net
from tidegauge.checker._heuristics.learn.samples import Pool
from tidegauge.checker._heuristics.learn.system import System, Transition
from tidegauge.checker.spec._internal.guesses import Guess, Subject
from tidegauge.model.language.protocol import Predicate, Protocol

_BLOCKS: Final = 512  # A block has 256 reachable states.
_MOST_RECHECKED: Final = 40  # A guess on which more proofs rely is kept without trying to redo them.
_Pair: TypeAlias = tuple[Predicate | Guess, Transition]


def selected_guesses(
    protocol: Protocol,
    templates: Sequence[Subject],
    goals: Sequence[Predicate],
    given: InductionCertificate,
    cache: Cache,
    charge_work: Callable[[int], None],
    edited_actions: Collection[str] | None = None,
) -> tuple[list[Predicate], list[Guess]] | None:
    """Return unproved lemmas and guesses that seem inductive together, or None if a goal has to be dropped.

    If `edited_actions` is given, all other actions are presumed to preserve the built-in lemmas until a lemma is
    dropped. Raise `GaveUp` if the problem is too large.
    """
    system = System(protocol, given, Net(cache), charge_work)
    samples = np.hstack([batch.table for batch in Pool(system).renew(_BLOCKS)])
    unproved = [*(lemma for lemma in protocol.lemmas if lemma.name not in given.names), *goals]
    violations = Cone(system.net, [-system.now.holds(predicate.expr) for predicate in unproved]).on(samples)
    declared = [predicate for predicate, is_false in zip(unproved, violations, strict=True) if not is_false.any()]
    transitions = [system.transitions[step.number] for step in unlike_steps(protocol, given)]
    transitions.sort(key=lambda transition: transition.step.action not in (edited_actions or ()))
    selection = _Selection(
        system, transitions, [Guesses(system, template, samples) for template in templates], declared
    )
    while all(goal in selection.written for goal in goals):
        selection.edited = edited_actions if len(selection.written) == len(unproved) else None
        if selection.is_inductive(goals):
            return [predicate for predicate in selection.written if predicate not in goals], selection.needed()
    return None


class _Selection:
    """The state of the algorithm. `_selected` maps each selected guess to its activation literal in the solver."""

    #: The only actions that can break a shipped lemma, if that is known.
    edited: Collection[str] | None = None

    def __init__(
        self, system: System, steps: Sequence[Transition], guesses: Sequence[Guesses], declared: list[Predicate]
    ) -> None:
        self._system = system
        self._steps = steps
        self._guesses = guesses
        self.written = declared
        self._dropped = set[Guess]()
        self._switches = dict[Guess, int]()
        #: For each candidate and each step that preserves it, the guesses on which that proof relies.
        self._reasons: dict[_Pair, set[Guess]] = {}
        self._causes: dict[Guess, _Pair] = {}  # the failure that each guess was selected for

    def is_inductive(self, goals: Sequence[Predicate]) -> bool:
        """Select and drop guesses until all candidates are inductive, and return True.

        Return False as soon as a declared predicate is dropped. The solver holds those as facts, so it must be rebuilt.
        """
        lemmas = [predicate for predicate in self.written if predicate not in goals]
        declared_count = len(self.written)
        self._solver = self._system.solver([*self._system.given, *map(self._literal, lemmas)])
        # A goal that follows from the lemmas needs no induction of its own.
        to_prove = [*lemmas, *(goal for goal in goals if self._solver.allows(-self._literal(goal)))]
        self._solver.require(map(self._literal, goals))
        self._switches = {guess: self._solver.switch([[-self._literal(guess)]]) for guess in self._switches}
        self._reasons = {}
        while len(self.written) == declared_count:
            # A new guess is the likeliest to fail, and then a lemma at a step that has already needed a guess.
            suspect_actions = {transition.step.action for _, transition in self._causes.values()}
            transitions = sorted(self._steps, key=lambda transition: transition.step.action not in suspect_actions)
            obligations: Iterable[_Pair] = chain(
                product(reversed(self._switches), transitions),
                ((candidate, transition) for transition in transitions for candidate in to_prove),
            )
            open_obligations = (obligation for obligation in obligations if obligation not in self._reasons)
            failed_obligation = next(
                (obligation for obligation in open_obligations if not self._is_preserved(*obligation)), None
            )
            if failed_obligation is None:
                return True
            self._exclude(self._solver.model(), failed_obligation)
        return False

    def needed(self) -> list[Guess]:
        """Return the selected guesses, after removing each that the proofs can do without, the longest first."""
        for guess in sorted(self._switches, key=lambda guess: guess.rank)[::-1]:
            activation = self._switches.pop(guess)
            candidates = {*self.written, *self._switches}
            dependents = [
                obligation
                for obligation, support in self._reasons.items()
                if guess in support and obligation[0] in candidates
            ]
            dependents.sort(key=lambda obligation: obligation != self._causes[guess])
            if len(dependents) > _MOST_RECHECKED or not all(starmap(self._is_preserved, dependents)):
                self._switches[guess] = activation
        if self._switches:
            self._add_helpful()
        return sorted(self._switches, key=lambda guess: guess.rank)

    def _add_helpful(self) -> None:
        """Also select the guesses that let the prover skip some steps, as far as they are inductive."""
        helpful = [guess for group in self._guesses for guess in group.all if guess.spares_steps]
        added = [guess for guess in helpful if guess not in self._switches and guess not in self._dropped]
        for guess in added:
            self._switches[guess] = self._solver.switch([[-self._literal(guess)]])
        while failure := next(
            (obligation for obligation in product(added, self._steps) if not self._is_preserved(*obligation)), None
        ):
            added.remove(failure[0])
            del self._switches[failure[0]]

    def _literal(self, claim: Predicate | Guess) -> Literal:
        return self._system.now.holds(claim.expr)

    def _at_risk(self, claim: Predicate | Guess, transition: Transition) -> Literal:
        """Return the part of a candidate that the step may break."""
        encode = self._system.now.holds
        if isinstance(claim, Guess) and claim.lasts:
            # Once this guess is true of a message, it is expected to stay true. So check only the instances whose
            # premise the step changes, as by sending the message.
            changed_instances = (
                instance
                for instance in claim.subject.instances
                if transition.after(encode(instance[0])) != encode(instance[0])
            )
            return encode(claim.about(changed_instances))
        is_unedited = self.edited is not None and transition.step.action not in self.edited
        if isinstance(claim, Predicate) and is_unedited and is_ours(claim.place):
            return TRUE
        return self._literal(claim)

    def _is_preserved(self, claim: Predicate | Guess, transition: Transition) -> bool:
        """Return whether the step preserves the candidate. If it does not, the solver's model is a CTI."""
        circuit = self._system.net
        support = set[Guess]()
        conjuncts = circuit.conjuncts(self._at_risk(claim, transition))
        postconditions = [
            transition.after(conjunct) for conjunct in conjuncts if transition.after(conjunct) != conjunct
        ]
        if postconditions and isinstance(
            claim, Guess
        ):  # A declared lemma is harder, and gets a query for each conjunct.
            postconditions = [circuit.all_of(postconditions)]
        for goal in postconditions:
            if self._solver.allows(circuit.both(transition.guard, -goal), self._switches.values()):
                return False
            core = self._solver.core()
            support.update(guess for guess, activation in self._switches.items() if activation in core)
        self._reasons[claim, transition] = support
        return True

    def _exclude(self, cti: Array, failed: _Pair) -> None:
        """Select the simplest guess that excludes the CTI, or else drop all candidates that its successor violates."""
        if blocking_guesses := [guess for guess in self._false_in(cti) if guess not in self._dropped]:
            guess = min(blocking_guesses, key=lambda guess: guess.rank)
            self._switches[guess] = self._solver.switch([[-self._literal(guess)]])
            self._causes[guess] = failed
            return
        successor = failed[1].applied(cti)
        violated_guesses = self._false_in(successor)
        self._dropped.update(violated_guesses)
        for guess in filter(self._switches.__contains__, violated_guesses):
            self._solver.switch_off(self._switches.pop(guess))
            self._reasons = {
                obligation: support for obligation, support in self._reasons.items() if guess not in support
            }
        truth_values = Cone(self._system.net, [*map(self._literal, self.written)]).at(successor)
        self.written = [predicate for predicate, is_true in zip(self.written, truth_values, strict=True) if is_true]

    def _false_in(self, state: Array) -> list[Guess]:
        return [guess for group in self._guesses for guess in group.false_in(state)]
