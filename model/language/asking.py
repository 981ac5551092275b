"""Conditions on actions: whether one is enabled, and whether the system would take any step by itself.

    enabled(acquire)                    some client can acquire the lock
    enabled(acquire, client=state.next) that one can
    quiet()                             nothing that the system does by itself would change anything

An action that the system takes by itself is marked as *fair*, `@action(fair="weak")`: sooner or later it happens, if it
can. A request may be sent again for ever and change nothing, so such a step keeps no state from being quiet.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, NoReturn

from tidegauge.model.errors import ModelError, nearest
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.arguments import is_argument
from tidegauge.model.language._internal.draft import draft_of, or_symbolic
from tidegauge.model.language._internal.methods import strict
from tidegauge.model.language._internal.source_location import here
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.language.protocol import Action, Cell, Parameter, Step
from tidegauge.model.language.scalars import Truth


@dataclass(slots=True)
class Staged:
    """The actions of a protocol that have been staged so far; once they are `complete`, one may ask about all."""

    cells: tuple[Cell, ...]
    actions: list[Action] = field(default_factory=list)
    steps: list[Step] = field(default_factory=list)
    complete: bool = False
    _quiet: Expr | None = None

    def add(self, action: Action, steps: list[Step]) -> None:
        self.actions.append(action)
        self.steps += steps

    @property
    def quiet(self) -> Expr:
        """That no fair step would change anything."""
        if self._quiet is None:
            fair = {action.name for action in self.actions if action.fairness is not None}
            moving = (moves(step, self.cells) for step in self.steps if step.action in fair)
            self._quiet = ex.negate(ex.disjunction(moving))
        return self._quiet


def moves(step: Step, cells: tuple[Cell, ...]) -> Expr:
    """That a step can be taken, counts as fair there, and leads to another state."""
    changes = (ex.negate(ex.equal(cells[update.cell].read(), update.value)) for update in step.updates)
    return ex.conjunction((step.enabled, step.fair_where, ex.disjunction(changes)))


@strict
@or_symbolic
def enabled(action: ActionFunction | str, /, *unnamed: object, **parameters: Any) -> Truth:
    """Whether an action, which may be given by its name, can be taken: with these parameters, and any others."""
    asked = _asked("enabled()")
    name = action.function.__name__ if isinstance(action, ActionFunction) else action
    if not isinstance(name, str):
        raise ModelError(f"enabled() takes an action, not {name!r}", where=here())
    found = next((each for each in asked.actions if each.name == name), None)
    if found is None:
        _refuse_unknown(name, asked)
    known = {parameter.name: parameter for parameter in found.parameters}
    if unnamed:
        names = ", ".join((name, *(f"{parameter}=…" for parameter in known)))
        raise ModelError(
            "enabled() takes the action's parameters by name", where=here(), instead=f"Write enabled({names})"
        )
    for given in parameters:
        if given not in known:
            what = f"{name} has no parameter {given!r}"
            raise ModelError(what, where=here(), instead=nearest(given, known) if known else "It has no parameters")
    steps = [step for step in asked.steps if step.action == name]
    return _about_steps(ex.disjunction(_enabled_with(step, found.parameters, parameters) for step in steps))


def _enabled_with(step: Step, declared: tuple[Parameter, ...], given: Mapping[str, Any]) -> Expr:
    """That a step can be taken, and has the parameters that are given."""
    arguments = zip(declared, step.arguments, strict=True)
    same = (is_argument(given[each.name], each.domain, code) for each, code in arguments if each.name in given)
    return ex.conjunction((*same, step.enabled))


@strict
@or_symbolic
def quiet() -> Truth:
    """Whether nothing that the system does by itself would change anything: no action marked as fair."""
    asked = _asked("quiet()")
    if not asked.complete:
        what = "quiet() depends on all actions, so an action cannot call it"
        raise ModelError(what, where=here(), instead="Test a single action with enabled(other)")
    if all(action.fairness is None for action in asked.actions):
        raise ModelError(
            "quiet() needs at least one fair action",
            where=here(),
            instead='Write @action(fair="weak") above each action that must eventually be taken if it stays enabled',
        )
    return _about_steps(asked.quiet)


def _about_steps(expr: Expr) -> Truth:
    return Truth(Formula(Shape.STEPS, expr, place=here()))


def _asked(what: str) -> Staged:
    draft = draft_of(what)
    staged = draft.staged
    if not isinstance(staged, Staged):
        raise ModelError(
            f"{what} cannot be used to define an initial state", where=here(), instead="Call it in an invariant"
        )
    if len(draft.cells) > len(staged.cells):
        what = f"{what} is about one state, and an invariant of a step has two"
        raise ModelError(what, where=here(), instead="Write out the action's condition on `before` or on `after`")
    if draft.assigned:
        why = "It is evaluated in the state before the step"
        raise ModelError(f"{what} is called after an assignment", where=here(), why=why, instead="Ask first")
    return staged


def _refuse_unknown(name: str, asked: Staged) -> NoReturn:
    if asked.complete:
        raise ModelError(
            f"there is no action {name!r}", where=here(), instead=nearest(name, [each.name for each in asked.actions])
        )
    raise ModelError(
        f"{name} is not staged yet, so enabled() cannot refer to it",
        where=here(),
        why="An action can refer only to actions listed before it in actions=[…]",
        instead=f"List {name} first",
    )
