"""The SAT machinery that the soundness proofs of all state-space reductions share.

`late_steps.py` and `normalisers.py` each build claims about one arbitrary state, as literals of a
circuit, and `require` them of a solver that assumes the lemmas. A claim that fails raises `NotProved`, and the
reduction is then not used.

Some reductions rewrite each state, for example to reset values that nothing will read. Such a rewrite is a list of
`passes`: guarded updates of the state's cells (scalar variables), which have the same form as steps.

A `Symbolic` state has an integer of the circuit for each cell. Its `holds` gives the literal of a condition, and its
`after` the state after some updates. `budget` is in SAT conflicts for each question.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cached_property, reduce

from tidegauge.checker.core.prove.answers import Proved, Refuted
from tidegauge.checker.core.prove.circuit import FALSE, Literal
from tidegauge.checker.core.prove.group import Group
from tidegauge.checker.core.prove.normal_form import normal_form
from tidegauge.checker.core.prove.sat import SatSolver
from tidegauge.checker.core.prove.symbolic import Symbolic, arbitrary
from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import Permutation, Protocol, State, Step


@dataclass
class NotProved(Exception):
    """An obligation failed: refuted by `state`, or undecided within the budget. `about` names what it concerns."""

    about: str
    state: State | None


class Prover:
    """Proves claims about `state`, which is any state of the protocol within its domains."""

    def __init__(self, protocol: Protocol, group: Group, budget: int, state: Symbolic | None = None) -> None:
        self.protocol = protocol
        self.group = group
        self.budget = budget
        self.state = state or arbitrary(protocol.cells)
        self.circuit = self.state.circuit
        # The condition that unused slots of sequences hold the lowest value
        self.normal_form = normal_form(protocol.cells)
        self.enabled = [step.enabled for step in protocol.steps]
        #: What the search looks for, by name: each invariant's violation, and each condition that a run must reach.
        self.targets = {invariant.name: ex.negate(invariant.expr) for invariant in protocol.invariants}
        self.targets |= {witness.name: witness.expr for witness in protocol.witnesses}
        self._successors: dict[int, Symbolic] = {}

    def after(self, step: Step) -> Symbolic:
        """Return `state` after the step's updates, whether or not it is enabled."""
        if step.number not in self._successors:
            self._successors[step.number] = self.state.after(step.updates)
        return self._successors[step.number]

    @cached_property
    def representatives(self) -> tuple[Step, ...]:
        """One step of each orbit under the symmetry group. They stand for all steps only in claims proved symmetric."""
        seen: set[int] = set()
        first_steps = []
        swaps = self.group.transpositions()
        for step in self.protocol.steps:
            if step.number not in seen:
                first_steps.append(step)
            # Mark every step that swaps lead to. An image is None if that step was left out as never enabled.
            orbit: list[Step | None] = [step]
            while orbit:
                image = orbit.pop()
                if image is not None and image.number not in seen:
                    seen.add(image.number)
                    orbit += [self.protocol.permuted_step(image, swap) for swap in swaps]
        return tuple(first_steps)

    @cached_property
    def swaps(self) -> dict[Permutation, dict[int, ex.Expr]]:
        """The exchanges of two replicas that generate the symmetry group, each as simultaneous updates."""
        return {swap: dict(self._swap_updates(swap)) for swap in self.group.transpositions()}

    def _swap_updates(self, swap: Permutation) -> Iterator[tuple[int, ex.Expr]]:
        """Yield, for each cell, the cell that the swap moves it to, and its renamed value."""
        # If A and B are swapped, `leader_of[A] = B` becomes `leader_of[B] = A`.
        for cell, target in zip(self.protocol.cells, self.protocol.moved_cells(swap), strict=True):
            old_value = cell.read()
            value = old_value
            for code in cell.domain.codes():
                image = swap.code(cell.domain, code)
                if image != code:
                    has_code = ex.equal(old_value, ex.constant(code, old_value.sort))
                    value = ex.choose(has_code, ex.constant(image, old_value.sort), value)
            yield target, value

    def well_typed(self, state: Symbolic) -> Literal:
        """Return the claim that the state is within its domains, and its sequences are in normal form."""
        return self.circuit.both(state.in_domains(), state.holds(self.normal_form))

    def agree(self, one: Symbolic, other: Symbolic, condition: ex.Expr) -> Literal:
        """Return the claim that the condition has the same truth in both states."""
        return self.circuit.iff(one.holds(condition), other.holds(condition))

    @contextmanager
    def assuming(self, *premises: ex.Expr) -> Iterator[Claims]:
        """Open a solver for the states that satisfy the premises."""
        with SatSolver(self.state, self.budget) as solver:
            solver.assume(*map(self.state.holds, premises))
            yield Claims(solver)


@dataclass(frozen=True, slots=True)
class Claims:
    """A solver with its assumptions."""

    solver: SatSolver

    def holds(self, claim: Literal, given: Sequence[Literal] = ()) -> bool:
        """Whether the claim is proved wherever the `given` literals hold."""
        # A premise that has simplified to false makes any claim true, without the solver.
        return FALSE in given or isinstance(self.solver.prove(claim, given), Proved)

    def require(self, about: str, claim: Literal, given: Sequence[Literal] = ()) -> None:
        """Raise `NotProved` unless the claim is proved wherever the `given` literals hold."""
        if FALSE in given:
            return
        answer = self.solver.prove(claim, given)
        if not isinstance(answer, Proved):
            raise NotProved(about, answer.state if isinstance(answer, Refuted) else None)


def rewritten(state: Symbolic, passes: Iterable[Step]) -> Symbolic:
    """Return the state after each pass in turn. A pass changes nothing where its guard is false."""
    return reduce(_apply_pass, passes, state)


def _apply_pass(state: Symbolic, step: Step) -> Symbolic:
    applies = state.holds(step.enabled)
    if applies == FALSE:
        return state
    new_values = {
        update.cell: state.circuit.choose(applies, state.value(update.value), state.values[update.cell])
        for update in step.updates
    }
    return state.with_values(new_values)


def prove_well_formed(prover: Prover, passes: Sequence[Step]) -> None:
    """Prove that each pass keeps a state well typed, and that together they commute with the symmetry group.

    Raises `NotProved`.
    """
    state = prover.state
    # No lemma is assumed, since a pass may get a state that an earlier pass has made unreachable.
    with prover.assuming(prover.normal_form) as solver:
        for step in passes:
            solver.require("the domains", prover.well_typed(state.after(step.updates)), [state.holds(step.enabled)])
        rewritten_state = rewritten(state, passes)
        for swap in prover.swaps.values():
            swapped_first = rewritten(state.after(swap), passes)
            solver.require("symmetry", swapped_first.same_state(rewritten_state.after(swap)))
