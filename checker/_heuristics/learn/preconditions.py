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
        protocol, self._system, self._samples = system.protocol, system, samples
        self._shipped = {each.name: each.expr for each in protocol.lemmas if each.place and each.place.is_ours}
        self._custom = {each.name for each in protocol.actions if each._is_new}
        self._unknown = {cell.read() for cell in protocol.cells}.difference(walk(self._shipped.values()))
        self._steps: dict[Lemma, int] = {}

    def of(self, lemma: Lemma, move: Transition, target: Literal) -> Lemma | None:
        """The weakest precondition, less the guards on shipped variables that no sample needs: a message may wait
        until they are true."""
        step, steps = move.step, 0 if lemma.name in self._shipped else self._steps.get(lemma, _MOST_STEPS)
        if steps == _MOST_STEPS or step.action not in self._custom:
            return None
        clause = lemma.clauses()[list(map(move.after, lemma.bad)).index(target)]
        guards = step.enabled.args if step.enabled.op is Op.AND else [step.enabled]
        cube = [negate(substituted(clause, {each.cell: each.value for each in step.updates})), *guards]
        if self._unknown.isdisjoint(walk(cube)) or self._is_refuted(cube):
            return None
        for guard in (each for each in reversed(guards) if self._unknown.isdisjoint(walk([each]))):
            if not self._is_refuted(rest := [each for each in cube if each is not guard]):
                cube = rest
        self._steps[guess := Lemma(self._system, cube)] = steps + 1
        return guess

    def _is_refuted(self, cube: list[Expr]) -> bool:
        self._samples.flush()
        return self._samples.refutes(Lemma(self._system, cube))
