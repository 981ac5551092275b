"""Extends the shipped lemmas to a design's own messages, of which they know nothing.

If receiving a message breaks a lemma, the guess is that the lemma would hold if the message were received now. For
example, what is true of the fetch offsets that a leader has recorded is also true of those that are on their way.
"""

from __future__ import annotations

from typing import Final

from tidegauge.checker._core.prove.circuit import Literal
from tidegauge.checker._heuristics.learn.samples import Samples
from tidegauge.checker._heuristics.learn.system import Lemma, System, Transition
from tidegauge.model.language._internal.step_invariants import substituted
from tidegauge.model.language.expr import Expr, Op, negate, walk

#: Messages that one guess may receive in a row.
_MOST_STEPS: Final = 3


class Preconditions:
    def __init__(self, system: System, samples: Samples) -> None:
        protocol = system.protocol
        self._system = system
        self._samples = samples
        self._shipped = {each.name: each.expr for each in protocol.lemmas if each.place and each.place.is_ours}
        self._custom = {each.name for each in protocol.actions if each._is_new}
        self._unknown = {cell.read() for cell in protocol.cells}.difference(walk(self._shipped.values()))
        self._steps: dict[Lemma, int] = {}

    def of(self, lemma: Lemma, move: Transition, target: Literal) -> Lemma | None:
        """The weakest precondition, less the guards on shipped variables that no sample needs: a message may wait
        until they are true."""
        step = move.step
        steps = 0 if lemma.name in self._shipped else self._steps.get(lemma, _MOST_STEPS)
        if steps == _MOST_STEPS or step.action not in self._custom:
            return None
        clause = lemma.clauses()[list(map(move.after, lemma.bad)).index(target)]
        guards = step.enabled.args if step.enabled.op is Op.AND else [step.enabled]
        new_values = {update.cell: update.value for update in step.updates}
        cube = [negate(substituted(clause, new_values)), *guards]
        if self._unknown.isdisjoint(walk(cube)) or self._is_refuted(cube):
            return None
        for guard in (each for each in reversed(guards) if self._unknown.isdisjoint(walk([each]))):
            shorter_cube = [condition for condition in cube if condition is not guard]
            if not self._is_refuted(shorter_cube):
                cube = shorter_cube
        guess = Lemma(self._system, cube)
        self._steps[guess] = steps + 1
        return guess

    def _is_refuted(self, cube: list[Expr]) -> bool:
        self._samples.flush()
        return self._samples.refutes(Lemma(self._system, cube))
