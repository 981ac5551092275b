"""What the proofs of all reductions share: claims about an arbitrary state, and a solver that assumes the lemmas.

A *claim* is a literal of a SAT circuit. Some reductions rewrite a state: a normaliser resets values that nothing will
read, for example. Each such rewrite is staged as *passes*: guarded updates, one for each choice of its parameters.

A *swap* exchanges two replicas, and the *orbit* of a step is the steps that swaps turn it into.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cached_property, reduce

from tidegauge.checker._core.prove.answers import Proved, Refuted
from tidegauge.checker._core.prove.circuit import FALSE, Literal
from tidegauge.checker._core.prove.group import Group
from tidegauge.checker._core.prove.normal_form import normal_form
from tidegauge.checker._core.prove.sat import SatSolver
from tidegauge.checker._core.prove.symbolic import Symbolic, arbitrary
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
        self.normal_form = normal_form(protocol.cells)
        self.enabled = [step.enabled for step in protocol.steps]
        #: What the search looks for, by name: the violation of an invariant, or a witness.
        self.targets = {each.name: ex.negate(each.expr) for each in protocol.invariants}
        self.targets |= {each.name: each.expr for each in protocol.witnesses}
        self._after: dict[int, Symbolic] = {}

    def after(self, step: Step) -> Symbolic:
        """Return `state` after the step's updates, whether or not it is enabled."""
        if step.number not in self._after:
            self._after[step.number] = self.state.after(step.updates)
        return self._after[step.number]

    @cached_property
    def representatives(self) -> tuple[Step, ...]:
        """One step of each orbit. They stand for all steps only in claims that are proved symmetric."""
        seen: set[int] = set()
        chosen = []
        swaps = self.group.transpositions()
        for step in self.protocol.steps:
            if step.number not in seen:
                chosen.append(step)
            orbit: list[Step | None] = [step]
            while orbit:
                each = orbit.pop()
                if each is not None and each.number not in seen:
                    seen.add(each.number)
                    orbit += [self.protocol.permuted_step(each, swap) for swap in swaps]
        return tuple(chosen)

    @cached_property
    def swaps(self) -> dict[Permutation, dict[int, ex.Expr]]:
        """The generators of the group, each as simultaneous updates."""
        return {swap: dict(self._permuting(swap)) for swap in self.group.transpositions()}

    def _permuting(self, swap: Permutation) -> Iterator[tuple[int, ex.Expr]]:
        """Yield, for each cell, the cell that the swap moves it to, and its renamed value."""
        for cell, target in zip(self.protocol.cells, self.protocol.moved_cells(swap), strict=True):
            old = cell.read()
            value = old
            for code in cell.domain.codes():
                image = swap.code(cell.domain, code)
                if image != code:
                    has_code = ex.equal(old, ex.constant(code, old.sort))
                    value = ex.choose(has_code, ex.constant(image, old.sort), value)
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
    return reduce(_rewritten_once, passes, state)


def _rewritten_once(state: Symbolic, step: Step) -> Symbolic:
    applies = state.holds(step.enabled)
    if applies == FALSE:
        return state
    changed = {
        update.cell: state.circuit.choose(applies, state.value(update.value), state.values[update.cell])
        for update in step.updates
    }
    return state.with_values(changed)


def prove_well_formed(prover: Prover, passes: Sequence[Step]) -> None:
    """Prove that each pass keeps a state well typed, and that together they commute with the symmetry group.

    Raises `NotProved`.
    """
    state = prover.state
    with prover.assuming(prover.normal_form) as claims:
        for step in passes:
            claims.require("the domains", prover.well_typed(state.after(step.updates)), [state.holds(step.enabled)])
        result = rewritten(state, passes)
        for swap in prover.swaps.values():
            swapped_first = rewritten(state.after(swap), passes)
            claims.require("symmetry", swapped_first.same_state(result.after(swap)))
