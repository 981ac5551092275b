"""The proof that part of a bound can be given back, which is what makes an unbounded search finite.

A refund frees one unit: it closes one gap between epochs, say. While no lifted bound is used up, it commutes with every
step and every normaliser, and no target notices it. So a state and its refunded copy have the same future.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tidegauge.checker._core.prove.reductions.obligations import Claims, Prover, prove_well_formed, rewritten
from tidegauge.checker._core.prove.symbolic import Symbolic
from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import Protocol, Step
from tidegauge.model.language.reductions import Budget


def room(budgets: Sequence[Budget], units: int) -> ex.Expr:
    """Every lifted bound has this many units left. Stored states need two, so that their successors still have one."""
    return ex.conjunction(budget.has(units) for budget in budgets)


class Refunds:
    """The obligations of the `budgets`, for steps with these `guards` that are followed by the `normalisers`."""

    def __init__(
        self, prover: Prover, budgets: Sequence[Budget], guards: Sequence[ex.Expr], normalisers: Sequence[Step]
    ) -> None:
        self._prover, self._guards, self._normalisers = prover, guards, normalisers
        self._room, self._spare = room(budgets, 1), room(budgets, 2)

    def prove(self, budget: Budget, invariant: ex.Expr) -> None:
        """`invariant` holds after each step, after the normalisers and after each refund. Raises `NotProved`."""
        prover, state = self._prover, self._prover.state
        normal = rewritten(state, self._normalisers)
        with prover.assuming(invariant, self._room) as claims:
            claims.require("the window", normal.holds(self._room))
            for step in prover.protocol.steps:
                given = [state.holds(self._spare), state.holds(self._guards[step.number])]
                claims.require("the window", prover.after(step).holds(self._room), given)
        for refund in budget.passes:
            prove_well_formed(prover, [refund])
            refunded = state.after(refund.updates)
            with prover.assuming(invariant, self._room, refund.enabled) as claims:
                claims.require("the window", refunded.holds(self._room))
                self._prove_steps(claims, budget, refund, refunded)
                _commutes(claims, "the normalisers", refund, normal, rewritten(refunded, self._normalisers))
                for name, target in prover.targets.items():
                    claims.require(name, prover.agree(state, refunded, target))

    def _prove_steps(self, claims: Claims, budget: Budget, refund: Step, refunded: Symbolic) -> None:
        prover = self._prover
        for step in prover.representatives:
            twin, origin = _counterparts(prover.protocol, step, budget.parameter, refund)
            taken = prover.state.holds(self._guards[step.number])
            if origin is None:
                claims.require(step.action, -refunded.holds(self._guards[step.number]))
            if twin is None:
                claims.require(step.action, -taken)
                continue
            claims.require(step.action, prover.circuit.iff(taken, refunded.holds(self._guards[twin.number])))
            if not claims.holds(-taken):
                _commutes(claims, step.action, refund, prover.after(step), refunded.after(twin.updates), taken)


def _commutes(claims: Claims, about: str, refund: Step, plain: Symbolic, refunded: Symbolic, *given: int) -> None:
    claims.require(about, plain.holds(refund.enabled), given)
    claims.require(about, plain.after(refund.updates).same_state(refunded), given)


def _counterparts(protocol: Protocol, step: Step, parameter: str, refund: Step) -> Iterator[Step | None]:
    """What the step becomes under the refund, then the step that becomes this one; none where there is none."""
    names = [each.name for each in protocol.action_named[step.action].parameters]
    if parameter not in names:
        yield from (step, step)
        return
    at, freed = names.index(parameter), refund.arguments[0]
    value = step.arguments[at]
    for moved in (None if value == freed else value - (value > freed), value + (value >= freed)):
        arguments = () if moved is None else (*step.arguments[:at], moved, *step.arguments[at + 1 :])
        number = protocol.step_numbers.get((step.action, arguments))
        yield None if number is None else protocol.steps[number]
