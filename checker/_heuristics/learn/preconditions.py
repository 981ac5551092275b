"""Guesses lemmas about the messages that a user has added, which the built-in lemmas do not mention.

If receiving such a message breaks a lemma, the guess is the weakest precondition: the lemma would hold if the message
were received now. For example, what is true of the fetch offsets that a leader has recorded is also true of the offsets
that are on their way. `proof_search.py` tries this before its general search for a lemma.
"""

from __future__ import annotations

from typing import Final

from tidegauge.checker._core.prove.circuit import Literal
from tidegauge.checker._heuristics.learn.samples import Samples
from tidegauge.checker._heuristics.learn.system import Lemma, System, Transition
from tidegauge.model.language._internal.step_invariants import substituted
from tidegauge.model.language.expr import Expr, Op, negate, walk

#: A guess can be derived from an earlier guess. This limits the number of steps in such a chain.
_MOST_STEPS: Final = 3


class Preconditions:
    def __init__(self, system: System, samples: Samples) -> None:
        protocol = system.protocol
        self._system = system
        self._samples = samples
        self._shipped = {lemma.name: lemma.expr for lemma in protocol.lemmas if lemma.place and lemma.place.is_ours}
        self._custom = {action.name for action in protocol.actions if action._is_new}
        self._unknown = {cell.read() for cell in protocol.cells}.difference(walk(self._shipped.values()))
        self._steps: dict[Lemma, int] = {}

    def of(self, lemma: Lemma, transition: Transition, target: Literal) -> Lemma | None:
        """Return a lemma that keeps the transition from breaking `lemma`, or None if this heuristic does not apply.

        The new lemma forbids a conjunction (`cube`): the step is enabled, and `lemma` is false after it. Guards that
        read only variables of the built-in lemmas are left out unless a reachable sample needs them, because a message
        may wait until those guards become true.
        """
        step = transition.step
        depth = 0 if lemma.name in self._shipped else self._steps.get(lemma, _MOST_STEPS)
        if depth == _MOST_STEPS or step.action not in self._custom:
            return None
        # Find the symmetric copy of the lemma that the step breaks.
        clause = lemma.clauses()[list(map(transition.after, lemma.bad)).index(target)]
        guards = step.enabled.args if step.enabled.op is Op.AND else [step.enabled]
        new_values = {update.cell: update.value for update in step.updates}
        cube = [negate(substituted(clause, new_values)), *guards]
        if self._unknown.isdisjoint(walk(cube)) or self._is_refuted(cube):
            return None
        for guard in (guard for guard in reversed(guards) if self._unknown.isdisjoint(walk([guard]))):
            shorter_cube = [condition for condition in cube if condition is not guard]
            if not self._is_refuted(shorter_cube):
                cube = shorter_cube
        guess = Lemma(self._system, cube)
        self._steps[guess] = depth + 1
        return guess

    def _is_refuted(self, cube: list[Expr]) -> bool:
        self._samples.flush()
        return self._samples.refutes(Lemma(self._system, cube))
