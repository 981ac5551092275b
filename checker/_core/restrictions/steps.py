"""Compares each step of a base protocol with a design's, by SAT over all states, reachable or not.

The *design* has the user's code, and the *base* is the same protocol without it. For each step of the base, the solver
is asked for a state in which the design cannot take that step, or takes it with another effect. Each one that it does
not rule out is a `Difference`.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from operator import eq
from typing import Final

from tidegauge.checker._core.prove.answers import Proved
from tidegauge.checker._core.prove.circuit import FALSE, TRUE, Literal, constant
from tidegauge.checker._core.prove.sat import SatSolver
from tidegauge.checker._core.prove.symbolic import Symbolic, arbitrary
from tidegauge.checker._core.restrictions.difference import BLOCKS, CHANGES, REMOVES, WEAKENS, Difference
from tidegauge.checker.spec._internal.edits import Weakening
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.protocol import Protocol, Step

_NEW: Final = ""  # no action has this name


def differences(
    design: Protocol, base: Protocol, bookkeeping: Mapping[str, str], without: Collection[str] = ()
) -> list[Difference]:
    """Compare the steps of all of the base's actions but those in `without`.

    `bookkeeping` names the fields that stand for bounds, history or messages, each with the change that would hide
    behaviour: `crashes_left` has "lowered". What the solver cannot decide counts as a difference. Raises `TooWide` if
    a number is too large for the solver.
    """
    steps = [each for each in base.steps if each.action not in without]
    now = arbitrary(design.cells)
    with SatSolver(now) as solver:
        pair = _Pair(design, base, bookkeeping, now, solver)
        return list(dict.fromkeys(each for step in steps for each in pair.compared(step)))


def weakened(design: Protocol, candidates: Iterable[Weakening]) -> list[Difference]:
    """Return for each action and variable the first candidate that the solver does not rule out.

    A candidate is a rule that a machine's step may break, with the `states` from which it would. It `is_merged` if the
    step only does what a fetch does, which merges a request with its handling. One declaration covers all of those, so
    they count apart, and cannot hide a candidate that needs its own.
    """
    now = arbitrary(design.cells)
    found: dict[tuple[str, str, bool], Difference] = {}
    with SatSolver(now) as solver:
        for action, variable, what, place, states, is_remote, is_merged in candidates:
            key = action, variable, is_merged
            if key not in found and not isinstance(solver.prove(-now.holds(states)), Proved):
                found[key] = Difference(
                    action, WEAKENS, place, variable, what, is_remote=is_remote, is_merged=is_merged
                )
    return list(found.values())


class _Pair:
    """One arbitrary state, as each of the two protocols reads it: `_in_design` and `_in_base`.

    A `step` is the base's. Its *twins* are the design's steps with the same action and arguments. `holds` turns a
    condition into a SAT literal, and `-` negates one.
    """

    def __init__(
        self, design: Protocol, base: Protocol, bookkeeping: Mapping[str, str], now: Symbolic, solver: SatSolver
    ) -> None:
        self._design = design
        self._base = base
        self._bookkeeping = bookkeeping
        self._in_design = now
        self._circuit = now.circuit
        self._solver = solver
        numbers = {str(cell.path): cell.number for cell in design.cells}
        #: By the number of a cell of the base, its number in the design.
        self._shared = {cell.number: numbers[str(cell.path)] for cell in base.cells if str(cell.path) in numbers}
        # A cell that the design lacks has its initial value.
        values = (
            now.values[self._shared[at]] if at in self._shared else constant(initial)
            for at, initial in enumerate(base.initial[0])
        )
        self._in_base = Symbolic(now.circuit, base.cells, tuple(values))
        #: The design's steps by action. Those of all new actions are under `_NEW`.
        self._steps: dict[str, list[Step]] = defaultdict(list)
        for step in design.steps:
            self._steps[step.action if step.action in base.action_named else _NEW].append(step)

    def compared(self, step: Step) -> Iterator[Difference]:
        """Yield the ways in which the design removes, blocks or changes a step of the base."""
        was_enabled = self._in_base.holds(step.enabled)
        if step.action not in self._design.action_named:
            if self._is_possible(was_enabled, *(-self._stands_in(each, step) for each in self._steps[_NEW])):
                yield Difference(step.action, REMOVES)
            return
        # A replacement may have more parameters, or fewer. `map` compares as many arguments as both have.
        twins = [each for each in self._steps[step.action] if all(map(eq, each.arguments, step.arguments))]
        is_blocked = self._circuit.all_of(-self._in_design.holds(each.enabled) for each in twins)
        if self._is_possible(was_enabled, is_blocked):
            # Name each condition that can be false there.
            places = [
                each.place
                for twin in twins
                for each in twin.guard
                if self._is_possible(was_enabled, is_blocked, -self._in_design.holds(each.expr))
            ]
            yield from (Difference(step.action, BLOCKS, place) for place in places or [None])
        effects = [each for twin in twins for each in self._effects(twin, step)]
        if effects and self._is_ignored(step, twins):
            yield Difference(step.action, BLOCKS)
        yield from effects

    def _is_ignored(self, step: Step, twins: list[Step]) -> bool:
        """Whether the twins can run and do nothing, where the step did something. That is as good as blocking it."""
        design = self._in_design
        base = self._in_base

        def acts(twin: Step) -> Literal:
            """Return the literal that says that the twin runs, and changes one of the base's variables."""
            after = design.after(each for each in twin.updates if each.cell in self._shared.values())
            return self._circuit.all_of((design.holds(twin.enabled), -design.same_state(after)))

        is_taken = self._circuit.any_of(design.holds(each.enabled) for each in twins)
        used_to_act = base.holds(step.enabled), -base.same_state(base.after(step.updates))
        return self._is_possible(*used_to_act, is_taken, *(-acts(each) for each in twins))

    def _stands_in(self, new: Step, step: Step) -> Literal:
        """Return the literal that says that a step of a new action runs, and does just what the removed one did."""
        usual = self._in_base.after(step.updates).values
        own = self._in_design.after(new.updates).values
        same = (self._circuit.equal(usual[a], own[b]) for a, b in self._shared.items() if usual[a] != own[b])
        return self._circuit.all_of((self._in_design.holds(new.enabled), *same))

    def _effects(self, twin: Step, step: Step) -> Iterator[Difference]:
        """Yield a change for each cell in which the two can differ, and a restriction if that can lose behaviour."""
        circuit = self._circuit
        usual_values = self._in_base.after(step.updates).values
        own_values = self._in_design.after(twin.updates).values
        # A model error is signalled in the cells that it depends on, and the check reports it.
        works = (-self._in_design.holds(error) for each in twin.updates for error, _ in each.errors)
        both_run = circuit.all_of((self._in_base.holds(step.enabled), self._in_design.holds(twin.enabled), *works))
        for base_cell, design_cell in self._shared.items():
            usual = usual_values[base_cell]
            own = own_values[design_cell]
            if usual == own:  # by construction
                continue
            differs = -circuit.equal(usual, own)
            if not self._is_possible(both_run, differs):
                continue
            cell = self._base.cells[base_cell]
            line = _users_assignment(twin, design_cell)
            # For each word of `bookkeeping`, the condition that the change is of that sort.
            harms = {
                "raised": circuit.at_most(usual, own),
                "lowered": circuit.at_most(own, usual),
                "cleared": circuit.equal(own, constant(cell.domain.low)),
                "assigned": TRUE if line else FALSE,
            }
            fields = re.sub(r"\[.*?\]", "", str(cell.path)).split(".")  # `replicas[A].up` gives `replicas`, `up`
            name = ".".join(fields[:2])
            harm = next((harms[self._bookkeeping[each]] for each in fields if each in self._bookkeeping), FALSE)
            if self._is_possible(both_run, differs, harm):
                yield Difference(step.action, WEAKENS, line, name)
            yield Difference(step.action, CHANGES, None, name)

    def _is_possible(self, *literals: Literal) -> bool:
        """Whether all the literals may be true at once. They may, unless the solver proves that they cannot."""
        never = -self._circuit.all_of(literals)
        return never != TRUE and not isinstance(self._solver.prove(never), Proved)


def _users_assignment(step: Step, cell: int) -> SourceLocation | None:
    """Return the first of the user's lines that assigns the cell in this step, even if a later line overwrites that."""
    assignments = (*step._overwritten, *((each.cell, each.place) for each in step.updates))
    return next((place for at, place in assignments if at == cell and place and not place.is_ours), None)
