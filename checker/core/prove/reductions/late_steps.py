"""Proves a partial-order reduction sound: that a search may skip late steps. `selection.py` runs the proof.

Suppose that the controller elects B, and the old leader A, which has not heard of that, then writes a record. The write
could as well have come before the election, so a search need not try both orders. The model declares such a write late.
An enabled step that is not late is timely. The search must still find every target: each violation of an invariant, and
each condition that some run is required to reach.

The proof takes the first late step of a run to a target. No step is late in an initial state, so a timely step comes
before it. `_prove_swap` shows that the two can change places, and that the timely step stays timely. Repeating this
moves A's write before the election, and finally leaves a run of the same length without late steps.

On its way, A's write may pass a write of B. Records are numbered as they are written, so the two orders end in states
that differ in two record numbers. The model therefore declares a renaming, here "exchange the numbers n and n + 1".
`_prove_renaming` shows that no step can notice it, so that the rest of the run is still possible.

Each obligation is a SAT query about `prover.state`, which stands for any state. `state.holds` turns a condition into a
literal, which a minus sign negates. `solver.require` raises `NotProved` unless a claim follows from its premises.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property

from tidegauge.checker.core.prove.circuit import FALSE, Literal
from tidegauge.checker.core.prove.reductions.obligations import Claims, NotProved, Prover
from tidegauge.checker.core.prove.symbolic import Symbolic
from tidegauge.model.language import expr as ex
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.protocol import Step
from tidegauge.model.language.reductions import Declared


@dataclass(frozen=True, slots=True)
class _Renaming:
    """One guarded update of a renaming, which is proved to commute with every step.

    `noticed_by` is the conjunction of the targets that can tell a state from its renamed copy. It is true if none can.
    """

    step: Step
    noticed_by: ex.Expr


class LateSteps:
    """Proves the obligations in the states that satisfy `invariant`, which is known to hold in every reachable state.

    Afterwards, `renamings` has each renaming that was tried, with its failure if it had one.
    """

    def __init__(self, prover: Prover, declared: Declared, invariant: ex.Expr) -> None:
        self._prover = prover
        self._declared = declared
        self._invariant = invariant
        self._late_conditions = [declared.is_late(step) for step in prover.protocol.steps]
        self._enabled_and_late = [
            ex.conjunction(pair) for pair in zip(prover.enabled, self._late_conditions, strict=True)
        ]
        self.renamings: dict[str, NotProved | None] = {}

    def prove(self) -> None:
        """Prove that skipping late steps loses no target. Raises `NotProved`."""
        prover = self._prover
        any_late = ex.disjunction(self._enabled_and_late)
        for initial_state in prover.protocol.initial:
            if evaluate(any_late, initial_state):
                raise NotProved("the initial states", initial_state)
        # The loop below and the search both use symmetry, so lateness must not depend on the names of replicas.
        self._prove_symmetric()
        with prover.assuming(self._invariant) as solver:
            may_be_late = [
                step for step in prover.protocol.steps if not solver.holds(-self._is_late(prover.state, step))
            ]
            # By symmetry, `write(A)` represents `write(B)` as the first step. The second must then be tried for all.
            for first in prover.representatives:
                for second in may_be_late:
                    self._prove_swap(solver, first, second)

    def _is_late(self, state: Symbolic, step: Step) -> Literal:
        return state.holds(self._enabled_and_late[step.number])

    def _is_timely(self, state: Symbolic, step: Step) -> Literal:
        is_enabled = state.holds(self._prover.enabled[step.number])
        return state.circuit.both(is_enabled, -state.holds(self._late_conditions[step.number]))

    def _prove_symmetric(self) -> None:
        """Prove that a step is late exactly if the permuted step is late in the permuted state."""
        prover = self._prover
        # `_invariant` is not known to be symmetric, so it is not assumed. `normal_form` says only that unused slots of
        # sequences hold the lowest value.
        with prover.assuming(prover.normal_form) as solver:
            for replica_exchange, updates in prover.swaps.items():
                permuted = prover.state.after(updates)
                for step in prover.protocol.steps:
                    if (permuted_step := prover.protocol.permuted_step(step, replica_exchange)) is not None:
                        is_late = prover.state.holds(self._late_conditions[step.number])
                        is_late_permuted = permuted.holds(self._late_conditions[permuted_step.number])
                        solver.require("symmetry", prover.circuit.iff(is_late, is_late_permuted))

    def _prove_swap(self, solver: Claims, first: Step, second: Step) -> None:
        """Prove that a timely step and a late step that follows it can be taken in the other order."""
        prover = self._prover
        premises = [self._is_timely(prover.state, first), self._is_late(prover.after(first), second)]
        # If a premise has simplified to false, the pair never occurs.
        if FALSE in premises:
            return
        about = f"{second.action} after {first.action}"
        # The late step can come first, the other step is still timely after it, and both orders end in the same state.
        solver.require(about, prover.state.holds(prover.enabled[second.number]), premises)
        solver.require(about, self._is_timely(prover.after(second), first), premises)
        in_order = prover.after(first).after(second.updates)
        swapped = prover.after(second).after(first.updates)
        is_same_state = in_order.same_state(swapped)
        if not solver.holds(is_same_state, premises):  # renamings are proved only if some pair needs them
            solver.require(
                about, prover.circuit.any_of((is_same_state, *self._equal_up_to_renaming(in_order, swapped))), premises
            )

    def _equal_up_to_renaming(self, in_order: Symbolic, swapped: Symbolic) -> Iterator[Literal]:
        """Yield, for each renaming, the claim that it turns the state `in_order` into `swapped` and loses no target.

        A target that notices the renaming might be lost later in the run, so `swapped` must meet it already. For
        example, if two leaders commit different records at one offset, their order decides which is remembered as the
        first. An invariant about committed records notices that, but is already violated in either order.
        """
        for renaming in self._proved_renamings:
            is_same_state = in_order.after(renaming.step.updates).same_state(swapped)
            yield in_order.circuit.all_of(
                (in_order.holds(renaming.step.enabled), is_same_state, swapped.holds(renaming.noticed_by))
            )

    @cached_property
    def _proved_renamings(self) -> list[_Renaming]:
        """The guarded updates (`passes`) of each proved renaming. There is one for each choice of its parameters."""
        proved = []
        for renaming in self._declared.renamings:
            try:
                proved += [self._prove_renaming(step) for step in renaming.passes]
                self.renamings[renaming.name] = None
            except NotProved as failure:
                self.renamings[renaming.name] = failure
        return proved

    def _prove_renaming(self, renaming: Step) -> _Renaming:
        """Prove that no step can tell a state from its renamed copy, and find the targets that can."""
        prover = self._prover
        state = prover.state
        applies = renaming.enabled
        renamed = state.after(renaming.updates)
        with prover.assuming(self._invariant, applies) as solver:
            # The renamed copy must be a valid state, with each value in its domain.
            solver.require("the domains", prover.well_typed(renamed))
            for step in prover.protocol.steps:
                enabled = prover.enabled[step.number]
                after = prover.after(step)
                solver.require(step.action, prover.agree(state, renamed, enabled))
                commutes = after.after(renaming.updates).same_state(renamed.after(step.updates))
                is_as_late = prover.agree(state, renamed, self._late_conditions[step.number])
                # The renaming must stay applicable, so that the argument carries on to the next step of the run.
                still_applies = after.holds(applies)
                for claim in (is_as_late, still_applies, commutes):
                    solver.require(step.action, claim, [state.holds(enabled)])
            noticing_targets = [
                target for target in prover.targets.values() if not solver.holds(prover.agree(state, renamed, target))
            ]
        return _Renaming(renaming, ex.conjunction(noticing_targets))
