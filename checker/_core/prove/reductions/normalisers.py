"""The proof that normalisers reset only dead values.

Let N apply them all, and let s be any state that satisfies the lemmas. The same steps are enabled in s and in N(s), and
N(step(s)) = N(step(N(s))). So the reduced search finds exactly the images of the reachable states, each at its least
depth. A target that N(s) meets is met by s, and N does not hide a target in the first state of a run that meets it.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import partial

from tidegauge.checker._core.prove.circuit import TRUE, Literal, constant
from tidegauge.checker._core.prove.reductions.obligations import Claims, NotProved, Prover, prove_well_formed, rewritten
from tidegauge.checker._core.prove.symbolic import Symbolic
from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import State, Step
from tidegauge.model.language.reductions import Rewrite


def sound_normalisers(
    prover: Prover, candidates: Sequence[Rewrite], guards: Sequence[ex.Expr], invariant: ex.Expr
) -> tuple[list[Rewrite], dict[str, NotProved]]:
    """The candidates whose composition is proved, and why the others were dropped. `guards` are those of the steps."""
    kept, dropped = [], {}
    for each in candidates:
        try:
            prove_well_formed(prover, each.passes)
            kept.append(each)
        except NotProved as failure:
            dropped[each.name] = failure
    while kept and (found := _Composition(prover, kept, guards).first_failure(invariant)):
        culprit, dropped[found[0].name] = found
        kept.remove(culprit)
    return kept, dropped


class _View:
    """A state with its image under `forget`, and its successors with theirs. `finish` normalises the successors."""

    def __init__(self, state: Symbolic, forget: Sequence[Step], finish: Sequence[Step]) -> None:
        self.state, self.normal, self.forget, self.finish = state, rewritten(state, forget), forget, finish
        self._successors: dict[int, tuple[Symbolic, Symbolic]] = {}

    def successor(self, step: Step) -> tuple[Symbolic, Symbolic]:
        if step.number not in self._successors:
            after = self.state.after(step.updates)
            image = rewritten(after, self.forget)
            # Derived from `normal`, so that conditions on cells that the step leaves alone are lowered once.
            self._successors[step.number] = after, self.normal.with_values(dict(enumerate(image.values)))
        return self._successors[step.number]


class _Composition:
    """The obligations of one list of normalisers. Each is a function of a view, so that a refuted one can be evaluated
    again with fewer normalisers to find the one at fault."""

    def __init__(self, prover: Prover, kept: Sequence[Rewrite], guards: Sequence[ex.Expr]) -> None:
        self._prover, self._circuit, self._kept, self._guards = prover, prover.circuit, kept, guards
        self._passes = [step for each in kept for step in each.passes]

    def first_failure(self, invariant: ex.Expr) -> tuple[Rewrite, NotProved] | None:
        view = _View(self._prover.state, self._passes, self._passes)
        with self._prover.assuming(invariant) as claims:
            for about, obligation in self._obligations(claims, view):
                try:
                    claims.require(about, obligation(view))
                except NotProved as failure:
                    return self._culprit(obligation, failure.state), failure
        return None

    def _obligations(self, claims: Claims, view: _View) -> Iterator[tuple[str, Callable[[_View], Literal]]]:
        steps = self._prover.representatives
        yield from ((step.action, partial(self._same_guard, step)) for step in steps)
        for name, target in self._prover.targets.items():
            if not claims.holds(self._prover.agree(view.state, view.normal, target)):
                yield name, partial(self._not_invented, target)
                yield name, partial(self._seen_initially, target)
                yield from ((name, partial(self._seen_first, target, step)) for step in steps)
        yield from ((step.action, partial(self._same_successor, step)) for step in steps)

    def _same_guard(self, step: Step, view: _View) -> Literal:
        return self._prover.agree(view.state, view.normal, self._guards[step.number])

    def _same_successor(self, step: Step, view: _View) -> Literal:
        after, image = view.successor(step)
        expected = image if view.forget is view.finish else rewritten(after, view.finish)
        reached = view.normal.after(step.updates)
        same = self._circuit.both(
            self._prover.well_typed(reached), rewritten(reached, view.finish).same_state(expected)
        )
        return self._circuit.implies(view.state.holds(self._guards[step.number]), same)

    def _not_invented(self, target: ex.Expr, view: _View) -> Literal:
        return self._circuit.implies(view.normal.holds(target), view.state.holds(target))

    def _seen_initially(self, target: ex.Expr, view: _View) -> Literal:
        meeting = (start for start in map(self._fixed, self._prover.protocol.initial) if start.holds(target) == TRUE)
        return self._circuit.all_of(rewritten(start, view.forget).holds(target) for start in meeting)

    def _seen_first(self, target: ex.Expr, step: Step, view: _View) -> Literal:
        after, image = view.successor(step)
        premises = view.state.holds(self._guards[step.number]), -view.state.holds(target), after.holds(target)
        is_first = self._circuit.all_of(premises)
        return TRUE if is_first == -TRUE else self._circuit.implies(is_first, image.holds(target))

    def _fixed(self, state: State) -> Symbolic:
        return Symbolic(self._circuit, self._prover.protocol.cells, tuple(map(constant, state)))

    def _culprit(self, obligation: Callable[[_View], Literal], state: State | None) -> Rewrite:
        """The first normaliser after which the obligation is false in the state. A wrong guess only costs states."""
        passes: list[Step] = []
        for each in self._kept:
            passes += each.passes
            if state is not None and obligation(_View(self._fixed(state), passes, self._passes)) != TRUE:
                return each
        return self._kept[-1]
