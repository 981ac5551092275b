"""Proves a dead-variable reduction sound: that normalisers reset only values that nothing will read.

A normaliser is a list of guarded updates (its `passes`) that the search applies to each new state, so that states which
differ only in dead values are stored once. `selection.py` calls this to learn which normalisers may be used.

Let N apply all normalisers, and let s be any state that satisfies the lemmas. The proof shows that the same steps are
enabled in s and in its image N(s), and that N(step(s)) = N(step(N(s))). So the reduced search finds exactly the images
of the reachable states, each at its least depth.

A target is what the search looks for, such as the violation of an invariant. The proof also shows that a target that
N(s) meets is met by s, and that N does not hide a target in the first state of a run that meets it.

`prover.state` is the symbolic s, and `rewritten(state, passes)` applies N. `state.holds` turns a condition into a SAT
literal, which a minus sign negates, and `prover.agree` says that a condition has the same truth in two states.
`solver.holds` says whether a literal is proved, and `solver.require` raises `NotProved` if it is not.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import partial

from tidegauge.checker.core.prove.circuit import FALSE, TRUE, Literal, constant
from tidegauge.checker.core.prove.reductions.obligations import Claims, NotProved, Prover, prove_well_formed, rewritten
from tidegauge.checker.core.prove.symbolic import Symbolic
from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import State, Step
from tidegauge.model.language.reductions import Rewrite


def sound_normalisers(
    prover: Prover, candidates: Sequence[Rewrite], guards: Sequence[ex.Expr], invariant: ex.Expr
) -> tuple[list[Rewrite], dict[str, NotProved]]:
    """Return the candidates whose composition is proved, and why the others were dropped.

    `guards` has the guard of each step, as the search will use it.
    """
    survivors = []
    dropped = {}
    for normaliser in candidates:
        try:
            # Each must keep values in their domains, and treat all replicas alike.
            prove_well_formed(prover, normaliser.passes)
            survivors.append(normaliser)
        except NotProved as failure:
            dropped[normaliser.name] = failure
    # The obligations are about all normalisers together, so they are proved again after each one that is dropped.
    while survivors:
        blamed = _NormaliserProof(prover, survivors, guards).first_failure(invariant)
        if blamed is None:
            break
        culprit, reason = blamed
        dropped[culprit.name] = reason
        survivors.remove(culprit)
    return survivors, dropped


class _NormalisedView:
    """A state and its successors, each with its image under the `applied_passes`.

    Successors are compared under `all_passes`. In a proof, the two lists are the same. The first is shorter only while
    the normaliser at fault is sought.
    """

    def __init__(self, state: Symbolic, applied_passes: Sequence[Step], all_passes: Sequence[Step]) -> None:
        self.state = state
        self.normalised = rewritten(state, applied_passes)
        self.applied_passes = applied_passes
        self.all_passes = all_passes
        self._successors: dict[int, tuple[Symbolic, Symbolic]] = {}

    def successor(self, step: Step) -> tuple[Symbolic, Symbolic]:
        """Return the state after the step, and its image."""
        if step.number not in self._successors:
            after = self.state.after(step.updates)
            image = rewritten(after, self.applied_passes)
            # Derived from `normalised`, so that conditions on variables that the step leaves alone are encoded once.
            self._successors[step.number] = after, self.normalised.with_values(dict(enumerate(image.values)))
        return self._successors[step.number]


class _NormaliserProof:
    """The proof obligations of one list of normalisers.

    Each obligation is a function of a view. So a refuted obligation can be evaluated again with fewer normalisers, to
    find the normaliser at fault.
    """

    def __init__(self, prover: Prover, normalisers: Sequence[Rewrite], guards: Sequence[ex.Expr]) -> None:
        self._prover = prover
        self._circuit = prover.circuit
        self._normalisers = normalisers
        self._guards = guards
        self._passes = [step for normaliser in normalisers for step in normaliser.passes]

    def first_failure(self, invariant: ex.Expr) -> tuple[Rewrite, NotProved] | None:
        """Prove each obligation. Return the normaliser to blame for the first that fails, with the failure."""
        view = _NormalisedView(self._prover.state, self._passes, self._passes)
        with self._prover.assuming(invariant) as solver:
            for about, obligation in self._obligations(solver, view):
                try:
                    solver.require(about, obligation(view))
                except NotProved as failure:
                    return self._find_culprit(obligation, failure.state), failure
        return None

    def _obligations(
        self, solver: Claims, view: _NormalisedView
    ) -> Iterator[tuple[str, Callable[[_NormalisedView], Literal]]]:
        """Yield each obligation, with the name of the action or target that it is about."""
        # One step of each symmetry class is enough, since `prove_well_formed` has shown that N is symmetric.
        steps = self._prover.representatives
        for step in steps:
            yield step.action, partial(self._same_guard, step)
        for name, target in self._prover.targets.items():
            if solver.holds(self._prover.agree(view.state, view.normalised, target)):
                continue  # N never changes its truth, which implies the three obligations below
            yield name, partial(self._invents_no_target, target)
            yield name, partial(self._keeps_initial_target, target)
            for step in steps:
                yield name, partial(self._keeps_new_target, target, step)
        for step in steps:
            yield step.action, partial(self._same_successor, step)

    def _same_guard(self, step: Step, view: _NormalisedView) -> Literal:
        """The step is enabled in s exactly if it is in N(s)."""
        return self._prover.agree(view.state, view.normalised, self._guards[step.number])

    def _same_successor(self, step: Step, view: _NormalisedView) -> Literal:
        """Where the step is enabled, step(N(s)) is well typed, and N(step(N(s))) = N(step(s))."""
        after, image = view.successor(step)
        expected = image if view.applied_passes is view.all_passes else rewritten(after, view.all_passes)
        reached = view.normalised.after(step.updates)
        is_well_typed = self._prover.well_typed(reached)
        is_same = rewritten(reached, view.all_passes).same_state(expected)
        conclusion = self._circuit.both(is_well_typed, is_same)
        return self._circuit.implies(view.state.holds(self._guards[step.number]), conclusion)

    def _invents_no_target(self, target: ex.Expr, view: _NormalisedView) -> Literal:
        """If N(s) meets the target, so does s."""
        return self._circuit.implies(view.normalised.holds(target), view.state.holds(target))

    def _keeps_initial_target(self, target: ex.Expr, view: _NormalisedView) -> Literal:
        """If an initial state meets the target, so does its image."""
        starts = map(self._encode_constant_state, self._prover.protocol.initial)
        starts_on_target = (start for start in starts if start.holds(target) == TRUE)
        return self._circuit.all_of(rewritten(start, view.applied_passes).holds(target) for start in starts_on_target)

    def _keeps_new_target(self, target: ex.Expr, step: Step, view: _NormalisedView) -> Literal:
        """If the step makes the target true, the image of its successor meets it too."""
        after, image = view.successor(step)
        is_enabled = view.state.holds(self._guards[step.number])
        is_newly_met = self._circuit.all_of((is_enabled, -view.state.holds(target), after.holds(target)))
        if is_newly_met == FALSE:  # the target need not be encoded in the image
            return TRUE
        return self._circuit.implies(is_newly_met, image.holds(target))

    def _encode_constant_state(self, state: State) -> Symbolic:
        """Return a concrete state as a symbolic one, in which every literal is `TRUE` or `FALSE`."""
        return Symbolic(self._circuit, self._prover.protocol.cells, tuple(map(constant, state)))

    def _find_culprit(self, obligation: Callable[[_NormalisedView], Literal], state: State | None) -> Rewrite:
        """Return the first normaliser after which the obligation is false in the state, or else the last.

        A wrong guess only costs states, because the remaining normalisers are proved again.
        """
        passes: list[Step] = []
        for normaliser in self._normalisers:
            passes += normaliser.passes
            # There is no state if the solver gave up.
            if (
                state is not None
                and obligation(_NormalisedView(self._encode_constant_state(state), passes, self._passes)) != TRUE
            ):
                return normaliser
        return self._normalisers[-1]
