"""Proves that unused units of a bound can be given back, so that a finite search covers any value of that bound.

For example, if a state uses only epochs 0 and 2, a refund renames 2 to 1, and one more election fits. A step's epoch
parameter is renamed in the same way. The search then stays in a finite range of epochs, the window. A `Budget` has the
refunds of one bound, as guarded updates (`passes`).

`selection.py` runs the proof. It shows that, while no such bound is used up, a refund commutes with every step and with
the normalisers, which reset dead values before the refunds apply. It also shows that a refund changes the truth of
nothing that the search looks for (the targets). So a state and its refunded copy have the same future.

`prover.state` is a symbolic state that stands for any state, and `rewritten` applies guarded updates to it.
`state.holds` turns a condition into a SAT literal, which a minus sign negates. `solver.require(about, claim, premises)`
raises `NotProved`, with `about` for the report, unless the claim follows.
"""

from __future__ import annotations

from collections.abc import Sequence

from tidegauge.checker._core.prove.reductions.obligations import Claims, Prover, prove_well_formed, rewritten
from tidegauge.checker._core.prove.symbolic import Symbolic
from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import Protocol, Step
from tidegauge.model.language.reductions import Budget


def room(budgets: Sequence[Budget], units: int) -> ex.Expr:
    """Return the condition that each of these bounds has this many units left.

    Stored states need two units, so that their successors still have one.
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
        self._has_one_unit = room(budgets, 1)
        self._has_two_units = room(budgets, 2)

    def prove(self, budget: Budget, invariant: ex.Expr) -> None:
        """Prove the refunds of one budget. Raises `NotProved`.

        `invariant` must hold after each step, after the normalisers and after each refund.
        """
        prover = self._prover
        state = prover.state
        normalised = rewritten(state, self._normalisers)
        # A refund only meets states with a unit left: normalisers use none, and a step uses at most one.
        with prover.assuming(invariant, self._has_one_unit) as solver:
            solver.require("the window", normalised.holds(self._has_one_unit))
            for step in prover.protocol.steps:
                premises = [state.holds(self._has_two_units), state.holds(self._guards[step.number])]
                solver.require("the window", prover.after(step).holds(self._has_one_unit), premises)
        for refund in budget.passes:
            # The refund must keep values in their domains, and treat all replicas alike.
            prove_well_formed(prover, [refund])
            refunded = state.after(refund.updates)
            with prover.assuming(invariant, self._has_one_unit, refund.enabled) as solver:
                solver.require("the window", refunded.holds(self._has_one_unit))
                self._prove_steps(solver, budget, refund, refunded)
                _require_commutes(solver, "the normalisers", refund, normalised, rewritten(refunded, self._normalisers))
                for name, target in prover.targets.items():
                    solver.require(name, prover.agree(state, refunded, target))

    def _prove_steps(self, solver: Claims, budget: Budget, refund: Step, refunded: Symbolic) -> None:
        """Prove that the state and its `refunded` copy enable corresponding steps, which commute with the refund."""
        prover = self._prover
        # The refund is proved symmetric, so of the steps that differ only in their replicas, one is enough.
        for step in prover.representatives:
            renamed_step, preimage_step = _image_and_preimage(prover.protocol, step, budget.parameter, refund)
            is_enabled = prover.state.holds(self._guards[step.number])
            if preimage_step is None:  # no step of the state corresponds to it, so the copy must not have it
                solver.require(step.action, -refunded.holds(self._guards[step.number]))
            if renamed_step is None:  # no step of the copy corresponds to it, so the state must not have it
                solver.require(step.action, -is_enabled)
                continue
            solver.require(
                step.action, prover.circuit.iff(is_enabled, refunded.holds(self._guards[renamed_step.number]))
            )
            # If the step is proved never to be enabled here, its effect need not be encoded.
            if not solver.holds(-is_enabled):
                _require_commutes(
                    solver, step.action, refund, prover.after(step), refunded.after(renamed_step.updates), is_enabled
                )


def _require_commutes(
    solver: Claims, about: str, refund: Step, unrefunded: Symbolic, refunded: Symbolic, *premises: int
) -> None:
    """Require that the refund applies to `unrefunded`, and turns it into `refunded`."""
    solver.require(about, unrefunded.holds(refund.enabled), premises)
    solver.require(about, unrefunded.after(refund.updates).same_state(refunded), premises)


def _image_and_preimage(
    protocol: Protocol, step: Step, parameter: str, refund: Step
) -> tuple[Step | None, Step | None]:
    """Return what the step becomes under the refund, and the step that becomes this one. Either may not exist.

    The refund removes one value of the `parameter`, and the values above it move down by one.
    """
    names = [declared.name for declared in protocol.action_named[step.action].parameters]
    if parameter not in names:
        return step, step
    position = names.index(parameter)

    def with_argument(argument: int) -> Step | None:
        arguments = (*step.arguments[:position], argument, *step.arguments[position + 1 :])
        number = protocol.step_numbers.get((step.action, arguments))
        return None if number is None else protocol.steps[number]

    value = step.arguments[position]
    # A refund's argument is the value that it frees. If that is epoch 1, the step for epoch 2 becomes the step for
    # epoch 1, and the step for epoch 3 takes its place.
    freed_value = refund.arguments[0]
    if value < freed_value:
        return with_argument(value), with_argument(value)
    if value == freed_value:
        return None, with_argument(value + 1)
    return with_argument(value - 1), with_argument(value + 1)
