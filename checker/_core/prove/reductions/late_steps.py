"""The proof that late steps can be skipped.

Take a shortest run to a target, and its first late step. No step is late in an initial state, so a timely step comes
before it. The two can be swapped, and the timely one stays timely. Repeating this moves the late step forward until it
is no longer late, and finally leaves a run of the same length without late steps.

The swap may change the resulting state by a renaming. A renaming commutes with every later step, so the rest of the run
is still possible. Each target either cannot tell renamed states apart, or is already met right after the swap.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property

from tidegauge.checker._core.prove.circuit import FALSE, Literal
from tidegauge.checker._core.prove.reductions.obligations import Claims, NotProved, Prover
from tidegauge.checker._core.prove.symbolic import Symbolic
from tidegauge.model.language import expr as ex
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.protocol import Step
from tidegauge.model.language.reductions import Declared


@dataclass(frozen=True, slots=True)
class _Renaming:
    """A pass that commutes with every step, and the conjunction of the targets that notice it."""

    step: Step
    noticed_by: ex.Expr


class LateSteps:
    """The obligations, for the states that satisfy `invariant`. `renamings` has those tried, with any failure."""

    def __init__(self, prover: Prover, declared: Declared, invariant: ex.Expr) -> None:
        self._prover, self._declared, self._invariant = prover, declared, invariant
        self._late = [declared.is_late(step) for step in prover.protocol.steps]
        self._taken_late = [ex.conjunction(pair) for pair in zip(prover.enabled, self._late, strict=True)]
        self.renamings: dict[str, NotProved | None] = {}

    def prove(self) -> None:
        """Raises `NotProved`."""
        prover, any_late = self._prover, ex.disjunction(self._taken_late)
        for start in prover.protocol.initial:
            if evaluate(any_late, start):
                raise NotProved("the initial states", start)
        self._prove_symmetric()
        with prover.assuming(self._invariant) as claims:
            seconds = [s for s in prover.protocol.steps if not claims.holds(-self._is_late(prover.state, s))]
            for first in prover.representatives:
                for second in seconds:
                    self._prove_swap(claims, first, second)

    def _is_late(self, state: Symbolic, step: Step) -> Literal:
        return state.holds(self._taken_late[step.number])

    def _is_timely(self, state: Symbolic, step: Step) -> Literal:
        return state.circuit.both(state.holds(self._prover.enabled[step.number]), -state.holds(self._late[step.number]))

    def _prove_symmetric(self) -> None:
        prover, state = self._prover, self._prover.state
        with prover.assuming(prover.normal_form) as claims:
            for swap, updates in prover.swaps.items():
                permuted = state.after(updates)
                for step in prover.protocol.steps:
                    if (twin := prover.protocol.permuted_step(step, swap)) is not None:
                        here, there = state.holds(self._late[step.number]), permuted.holds(self._late[twin.number])
                        claims.require("symmetry", prover.circuit.iff(here, there))

    def _prove_swap(self, claims: Claims, first: Step, second: Step) -> None:
        prover, state = self._prover, self._prover.state
        given = [self._is_timely(state, first), self._is_late(prover.after(first), second)]
        if FALSE in given:
            return
        about = f"{second.action} after {first.action}"
        claims.require(about, state.holds(prover.enabled[second.number]), given)
        claims.require(about, self._is_timely(prover.after(second), first), given)
        result, swapped = prover.after(first).after(second.updates), prover.after(second).after(first.updates)
        same = result.same_state(swapped)
        if not claims.holds(same, given):
            claims.require(about, prover.circuit.any_of((same, *self._renamed(result, swapped))), given)

    def _renamed(self, result: Symbolic, swapped: Symbolic) -> Iterator[Literal]:
        for each in self._renamings:
            same = result.after(each.step.updates).same_state(swapped)
            yield result.circuit.all_of((result.holds(each.step.enabled), same, swapped.holds(each.noticed_by)))

    @cached_property
    def _renamings(self) -> list[_Renaming]:
        proved = []
        for renaming in self._declared.renamings:
            try:
                proved += [self._prove_renaming(step) for step in renaming.passes]
                self.renamings[renaming.name] = None
            except NotProved as failure:
                self.renamings[renaming.name] = failure
        return proved

    def _prove_renaming(self, renaming: Step) -> _Renaming:
        prover, state, applies = self._prover, self._prover.state, renaming.enabled
        renamed = state.after(renaming.updates)
        with prover.assuming(self._invariant, applies) as claims:
            claims.require("the domains", prover.well_typed(renamed))
            for step in prover.protocol.steps:
                enabled, after = prover.enabled[step.number], prover.after(step)
                claims.require(step.action, prover.agree(state, renamed, enabled))
                commutes = after.after(renaming.updates).same_state(renamed.after(step.updates))
                for claim in (prover.agree(state, renamed, self._late[step.number]), after.holds(applies), commutes):
                    claims.require(step.action, claim, [state.holds(enabled)])
            noticing = [
                each for each in prover.targets.values() if not claims.holds(prover.agree(state, renamed, each))
            ]
        return _Renaming(renaming, ex.conjunction(noticing))
