"""The proof that part of a bound can be given back, which is what makes an unbounded search finite.

A refund frees one unit: it closes one gap between epochs, say. While no lifted bound is used up, it commutes with every
step and every normaliser, and no target notices it. So a state and its refunded copy have the same future.
For example, if a state uses only epochs 0 and 2, a refund renames 2 to 1, and one more election fits. A step's epoch
parameter is renamed in the same way, which gives its *twin*.

A *lifted* bound is one for which any number is to be covered, and a `Budget` has its refunds. The *window* is the
finite range in which the search keeps such a bound. A *target* is the violation of an invariant, or a witness. A
*normaliser* resets values that nothing will read, and the search applies those before the refunds.
"""

from __future__ import annotations

from collections.abc import Sequence

from tidegauge.checker._core.prove.reductions.obligations import Claims, Prover, prove_well_formed, rewritten
from tidegauge.checker._core.prove.symbolic import Symbolic
from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import Protocol, Step
from tidegauge.model.language.reductions import Budget


def room(budgets: Sequence[Budget], units: int) -> ex.Expr:
    """Return the condition that every lifted bound has this many units left.

    Stored states need two, so that their successors still have one.
    """
    return ex.conjunction(budget.has(units) for budget in budgets)


class Refunds:
    """The obligations of the `budgets`, for steps with these `guards` that are followed by the `normalisers`."""

    def __init__(
        self, prover: Prover, budgets: Sequence[Budget], guards: Sequence[ex.Expr], normalisers: Sequence[Step]
    ) -> None:
        self._prover = prover
        self._guards = guards
        self._normalisers = normalisers
        self._room = room(budgets, 1)
        self._spare = room(budgets, 2)

    def prove(self, budget: Budget, invariant: ex.Expr) -> None:
        """Prove the refunds of one budget. Raises `NotProved`.

        `invariant` must hold after each step, after the normalisers and after each refund.
        """
        prover = self._prover
        state = prover.state
        normal = rewritten(state, self._normalisers)
        # A refund only ever meets states with room: normalisers use none, and a step uses at most one unit.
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
        """Prove that the state and its `refunded` copy enable corresponding steps, which commute with the refund."""
        prover = self._prover
        for step in prover.representatives:
            twin, origin = _counterparts(prover.protocol, step, budget.parameter, refund)
            taken = prover.state.holds(self._guards[step.number])
            if origin is None:  # no step of the state corresponds to it, so the copy must not have it
                claims.require(step.action, -refunded.holds(self._guards[step.number]))
            if twin is None:  # no step of the copy corresponds to it, so the state must not have it
                claims.require(step.action, -taken)
                continue
            claims.require(step.action, prover.circuit.iff(taken, refunded.holds(self._guards[twin.number])))
            if not claims.holds(-taken):
                _commutes(claims, step.action, refund, prover.after(step), refunded.after(twin.updates), taken)


def _commutes(claims: Claims, about: str, refund: Step, plain: Symbolic, refunded: Symbolic, *given: int) -> None:
    """Require that the refund applies to `plain`, and turns it into `refunded`."""
    claims.require(about, plain.holds(refund.enabled), given)
    claims.require(about, plain.after(refund.updates).same_state(refunded), given)


def _counterparts(protocol: Protocol, step: Step, parameter: str, refund: Step) -> tuple[Step | None, Step | None]:
    """Return what the step becomes under the refund, and the step that becomes this one. Either may not exist.

    The refund removes one value of the `parameter`, and the values above it move down by one.
    """
    names = [each.name for each in protocol.action_named[step.action].parameters]
    if parameter not in names:
        return step, step
    at = names.index(parameter)

    def with_argument(argument: int) -> Step | None:
        arguments = (*step.arguments[:at], argument, *step.arguments[at + 1 :])
        number = protocol.step_numbers.get((step.action, arguments))
        return None if number is None else protocol.steps[number]

    value = step.arguments[at]
    freed = refund.arguments[0]
    if value < freed:
        return with_argument(value), with_argument(value)
    if value == freed:
        return None, with_argument(value + 1)
    return with_argument(value - 1), with_argument(value + 1)
