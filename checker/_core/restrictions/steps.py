"""Compares each step of a base protocol with a design's, by SAT over all states, reachable or not."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping

from tidegauge.checker._core.prove.answers import Proved
from tidegauge.checker._core.prove.circuit import FALSE, TRUE, Literal, constant
from tidegauge.checker._core.prove.sat import SatSolver
from tidegauge.checker._core.prove.symbolic import Symbolic, arbitrary
from tidegauge.checker._core.restrictions.difference import BLOCKS, CHANGES, REMOVES, WEAKENS, Difference
from tidegauge.checker.spec._internal.edits import Weakening
from tidegauge.model.language.protocol import Protocol, Step


def differences(
    design: Protocol, base: Protocol, bookkeeping: Mapping[str, str], without: Collection[str] = ()
) -> list[Difference]:
    """Compare the steps of all of the base's actions but those in `without`.

    `bookkeeping` is that of `Traits`. What the solver cannot decide counts as a difference. Raises `TooWide`."""
    steps = [each for each in base.steps if each.action not in without]
    now = arbitrary(design.cells)
    with SatSolver(now) as solver:
        pair = _Pair(design, base, bookkeeping, now, solver)
        return list(dict.fromkeys(each for step in steps for each in pair.compared(step)))


def weakened(design: Protocol, candidates: Iterable[Weakening]) -> list[Difference]:
    """For each action and variable, the first that the solver does not rule out."""
    now, found = arbitrary(design.cells), dict[tuple[str, str], Difference]()
    with SatSolver(now) as solver:
        for action, variable, what, place, states in candidates:
            if (action, variable) not in found and not isinstance(solver.prove(-now.holds(states)), Proved):
                found[action, variable] = Difference(action, WEAKENS, place, variable, what)
    return list(found.values())


class _Pair:
    """One arbitrary state, as each of the two protocols reads it."""

    def __init__(
        self, design: Protocol, base: Protocol, bookkeeping: Mapping[str, str], now: Symbolic, solver: SatSolver
    ) -> None:
        self._design, self._base, self._bookkeeping, self._now, self._solver = design, base, bookkeeping, now, solver
        numbers = {str(cell.path): cell.number for cell in design.cells}
        self._shared = {cell.number: numbers[str(cell.path)] for cell in base.cells if str(cell.path) in numbers}
        values = (
            now.values[self._shared[at]] if at in self._shared else constant(initial)
            for at, initial in enumerate(base.initial[0])
        )
        self._old = Symbolic(now.circuit, base.cells, tuple(values))
        self._steps: dict[str, list[Step]] = defaultdict(list)  # new actions are under ""
        for step in design.steps:
            self._steps[step.action if step.action in base.action_named else ""].append(step)

    def compared(self, step: Step) -> Iterator[Difference]:
        was, circuit = self._old.holds(step.enabled), self._now.circuit
        if step.action not in self._design.action_named:
            if self._is_possible(was, *(-self._stands_in(each, step) for each in self._steps[""])):
                yield Difference(step.action, REMOVES)
            return
        # A replacement may have more parameters, or fewer.
        twins = [each for each in self._steps[step.action] if all(map(int.__eq__, each.arguments, step.arguments))]
        if self._is_possible(was, stuck := circuit.all_of(-self._now.holds(each.enabled) for each in twins)):
            guards = (each for twin in twins for each in twin.guard)
            places = [each.place for each in guards if self._is_possible(was, stuck, -self._now.holds(each.expr))]
            yield from (Difference(step.action, BLOCKS, place) for place in places or [None])
        effects = [each for twin in twins for each in self._effects(twin, step)]
        if effects and self._is_ignored(step, twins):
            yield Difference(step.action, BLOCKS)
        yield from effects

    def _is_ignored(self, step: Step, twins: list[Step]) -> bool:
        """A step that is taken and does nothing is as good as blocked."""
        now, old, circuit = self._now, self._old, self._now.circuit

        def acts(twin: Step) -> Literal:
            after = now.after(each for each in twin.updates if each.cell in self._shared.values())
            return circuit.all_of((now.holds(twin.enabled), -now.same_state(after)))

        is_taken = circuit.any_of(now.holds(each.enabled) for each in twins)
        used_to_act = old.holds(step.enabled), -old.same_state(old.after(step.updates))
        return self._is_possible(*used_to_act, is_taken, *(-acts(each) for each in twins))

    def _stands_in(self, new: Step, step: Step) -> Literal:
        """Where a step of another name does just what the removed one did."""
        left, right = self._old.after(step.updates).values, self._now.after(new.updates).values
        same = (self._now.circuit.equal(left[a], right[b]) for a, b in self._shared.items() if left[a] != right[b])
        return self._now.circuit.all_of((self._now.holds(new.enabled), *same))

    def _effects(self, twin: Step, step: Step) -> Iterator[Difference]:
        left, right = self._old.after(step.updates).values, self._now.after(twin.updates).values
        circuit = self._now.circuit
        # A model error is signalled in the cells that it depends on, and the check reports it.
        works = (-self._now.holds(error) for each in twin.updates for error, _ in each.errors)
        both = circuit.all_of((self._old.holds(step.enabled), self._now.holds(twin.enabled), *works))
        for a, b in self._shared.items():
            if left[a] == right[b] or not self._is_possible(both, differs := -circuit.equal(left[a], right[b])):
                continue
            cell = self._base.cells[a]
            assigned = (*twin._overwritten, *((each.cell, each.place) for each in twin.updates))
            line = next((place for at, place in assigned if at == b and place and not place.is_ours), None)
            loses = {
                "raised": circuit.at_most(left[a], right[b]),
                "lowered": circuit.at_most(right[b], left[a]),
                "cleared": circuit.equal(right[b], constant(cell.domain.low)),
                "assigned": TRUE if line else FALSE,
            }
            parts = re.sub(r"\[.*?\]", "", str(cell.path)).split(".")
            name = ".".join(parts[:2])
            harm = next((loses[self._bookkeeping[each]] for each in parts if each in self._bookkeeping), FALSE)
            if self._is_possible(both, differs, harm):
                yield Difference(step.action, WEAKENS, line, name)
            yield Difference(step.action, CHANGES, None, name)

    def _is_possible(self, *literals: Literal) -> bool:
        never = -self._now.circuit.all_of(literals)
        return never != TRUE and not isinstance(self._solver.prove(never), Proved)
