"""Selects guesses that make the lost lemmas inductive, if any do.

This is Houdini, directed by the goals as in Sorcar (Neider and others, 2019): a guess is asked about only once it has
excluded a counterexample to induction. If none excludes one, every claim that is false after its step is dropped.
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

_BLOCKS: Final = 512  # of 256 samples
_MOST_RECHECKED: Final = 40  # questions that may show a guess to be needless
_Pair: TypeAlias = tuple[Predicate | Guess, Transition]


def selected_guesses(
    protocol: Protocol,
    subjects: Sequence[Subject],
    goals: Sequence[Predicate],
    given: InductionCertificate,
    cache: Cache,
    charge: Callable[[int], None],
    edited: Collection[str] | None = None,
) -> tuple[list[Predicate], list[Guess]] | None:
    """The lost lemmas and the guesses that seem inductive together, unless a goal is lost. Raises `GaveUp`.

    If the `edited` actions are given, all others are taken to preserve the shipped lemmas until one is dropped.
    """
    system = System(protocol, given, Net(cache), charge)
    samples = np.hstack([each.table for each in Pool(system).renew(_BLOCKS)])
    lost = [*(each for each in protocol.lemmas if each.name not in given.names), *goals]
    refuted = Cone(system.net, [-system.now.holds(each.expr) for each in lost]).on(samples)
    written = [each for each, is_false in zip(lost, refuted, strict=True) if not is_false.any()]
    steps = [system.transitions[each.number] for each in unlike_steps(protocol, given)]
    steps.sort(key=lambda each: each.step.action not in (edited or ()))
    selection = _Selection(system, steps, [Guesses(system, each, samples) for each in subjects], written)
    while all(each in selection.written for each in goals):
        selection.edited = edited if len(selection.written) == len(lost) else None
        if selection.is_inductive(goals):
            return [each for each in selection.written if each not in goals], selection.needed()
    return None


class _Selection:
    #: The only actions that can break a shipped lemma, if that is known.
    edited: Collection[str] | None = None

    def __init__(
        self, system: System, steps: Sequence[Transition], guesses: Sequence[Guesses], written: list[Predicate]
    ) -> None:
        self._system = system
        self._steps = steps
        self._guesses = guesses
        self.written = written
        self._dropped = set[Guess]()
        self._switches = dict[Guess, int]()
        #: For each claim and step that preserves it, the guesses that this relies on.
        self._reasons: dict[_Pair, set[Guess]] = {}
        self._causes: dict[Guess, _Pair] = {}  # the failure that each guess was selected for

    def is_inductive(self, goals: Sequence[Predicate]) -> bool:
        """False if a written claim has been dropped, since the solver takes those as facts."""
        lemmas = [each for each in self.written if each not in goals]
        before = len(self.written)
        self._solver = self._system.solver([*self._system.given, *map(self._literal, lemmas)])
        asked = [*lemmas, *(each for each in goals if self._solver.allows(-self._literal(each)))]
        self._solver.require(map(self._literal, goals))
        self._switches = {each: self._solver.switch([[-self._literal(each)]]) for each in self._switches}
        self._reasons = {}
        while len(self.written) == before:
            # A new guess is the likeliest to fail, and then a lemma at a step that has already needed a guess.
            suspects = {step.step.action for _, step in self._causes.values()}
            steps = sorted(self._steps, key=lambda each: each.step.action not in suspects)
            pairs: Iterable[_Pair] = chain(
                product(reversed(self._switches), steps), ((claim, step) for step in steps for claim in asked)
            )
            open_obligations = (pair for pair in pairs if pair not in self._reasons)
            failed = next((pair for pair in open_obligations if not self._is_preserved(*pair)), None)
            if failed is None:
                return True
            self._exclude(self._solver.model(), failed)
        return False

    def needed(self) -> list[Guess]:
        """Leaves out each guess that the others can do without, the longest first."""
        for guess in sorted(self._switches, key=lambda each: each.rank)[::-1]:
            switch = self._switches.pop(guess)
            claims = {*self.written, *self._switches}
            relying = [pair for pair, reason in self._reasons.items() if guess in reason and pair[0] in claims]
            relying.sort(key=lambda pair: pair != self._causes[guess])
            if len(relying) > _MOST_RECHECKED or not all(starmap(self._is_preserved, relying)):
                self._switches[guess] = switch
        if self._switches:
            self._add_helpful()
        return sorted(self._switches, key=lambda each: each.rank)

    def _add_helpful(self) -> None:
        """Add those guesses that spare the prover some steps, as far as they are inductive."""
        helpful = [each for some in self._guesses for each in some.all if each.spares_steps]
        added = [each for each in helpful if each not in self._switches and each not in self._dropped]
        for guess in added:
            self._switches[guess] = self._solver.switch([[-self._literal(guess)]])
        while broken := next((pair for pair in product(added, self._steps) if not self._is_preserved(*pair)), None):
            added.remove(broken[0])
            del self._switches[broken[0]]

    def _literal(self, claim: Predicate | Guess) -> Literal:
        return self._system.now.holds(claim.expr)

    def _at_risk(self, claim: Predicate | Guess, step: Transition) -> Literal:
        """Return the part of a claim that the step may break."""
        holds = self._system.now.holds
        if isinstance(claim, Guess) and claim.lasts:
            sent = (each for each in claim.subject.instances if step.after(holds(each[0])) != holds(each[0]))
            return holds(claim.about(sent))
        is_unedited = self.edited is not None and step.step.action not in self.edited
        if isinstance(claim, Predicate) and is_unedited and is_ours(claim.place):
            return TRUE
        return self._literal(claim)

    def _is_preserved(self, claim: Predicate | Guess, step: Transition) -> bool:
        """If not, the solver has the state from which the step breaks it."""
        net = self._system.net
        reason = set[Guess]()
        parts = net.conjuncts(self._at_risk(claim, step))
        changed = [step.after(part) for part in parts if step.after(part) != part]
        if changed and isinstance(claim, Guess):  # A declared lemma is harder, and gets a query for each conjunct.
            changed = [net.all_of(changed)]
        for goal in changed:
            if self._solver.allows(net.both(step.guard, -goal), self._switches.values()):
                return False
            core = self._solver.core()
            reason.update(guess for guess, switch in self._switches.items() if switch in core)
        self._reasons[claim, step] = reason
        return True

    def _exclude(self, state: Array, failed: _Pair) -> None:
        if excluding := [each for each in self._false_in(state) if each not in self._dropped]:
            guess = min(excluding, key=lambda each: each.rank)
            self._switches[guess] = self._solver.switch([[-self._literal(guess)]])
            self._causes[guess] = failed
            return
        after = failed[1].applied(state)
        false = self._false_in(after)
        self._dropped.update(false)
        for guess in filter(self._switches.__contains__, false):
            self._solver.switch_off(self._switches.pop(guess))
            self._reasons = {pair: reason for pair, reason in self._reasons.items() if guess not in reason}
        holds = Cone(self._system.net, [*map(self._literal, self.written)]).at(after)
        self.written = [each for each, is_true in zip(self.written, holds, strict=True) if is_true]

    def _false_in(self, state: Array) -> list[Guess]:
        return [each for some in self._guesses for each in some.false_in(state)]
