"""Lets a model's conditions ask whether an action is enabled, as `ENABLED` does in TLA+, or the system is quiescent.

    enabled(acquire)                    some client can acquire the lock
    enabled(acquire, client=state.next) that client can
    quiet()                             nothing that the system does by itself would change anything

Both are built from actions that have already been staged, which means turned into steps: one guard and list of updates
for each choice of arguments. An action that the system takes by itself is marked as fair, `@action(fair="weak")`. A
request may be sent again for ever and change nothing, so such a step does not keep a state from being quiet.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, NoReturn

from tidegauge.model.errors import ModelError, nearest
from tidegauge.model.language import expr as ex
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.language.protocol import Action, Cell, Parameter, Step
from tidegauge.model.language.scalars import Truth
from tidegauge.model.language.staging.draft import draft_of, or_symbolic
from tidegauge.model.language.staging.source_location import here
from tidegauge.model.language.values.arguments import is_argument
from tidegauge.model.language.values.methods import strict


@dataclass(slots=True)
class Staged:
    """The actions that have been staged so far, and whether they are `complete`. `cells` are the state's scalars."""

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
        """The condition that no fair step would change anything."""
        if self._quiet is None:
            fair_actions = {action.name for action in self.actions if action.fairness is not None}
            progress_conditions = (moves(step, self.cells) for step in self.steps if step.action in fair_actions)
            self._quiet = ex.negate(ex.disjunction(progress_conditions))
        return self._quiet


def moves(step: Step, cells: tuple[Cell, ...]) -> Expr:
    """Return the condition that a step is enabled, that fairness applies to it, and that it changes the state."""
    changes = (ex.negate(ex.equal(cells[update.cell].read(), update.value)) for update in step.updates)
    return ex.conjunction((step.enabled, step.fair_where, ex.disjunction(changes)))


# `@strict` catches a use without a call. `@or_symbolic` diverts a run with unknown bounds, which refuses the call.
@strict
@or_symbolic
def enabled(action: ActionFunction | str, /, *unnamed: object, **parameters: Any) -> Truth:
    """Return whether an action, or the action of this name, is enabled. Parameters that are left out may have any
    value.
    """
    staged = _get_staged_actions("enabled()")
    name = action.function.__name__ if isinstance(action, ActionFunction) else action
    if not isinstance(name, str):
        raise ModelError(f"enabled() takes an action, not {name!r}", where=here())
    staged_action = next((candidate for candidate in staged.actions if candidate.name == name), None)
    if staged_action is None:
        _refuse_unknown(name, staged)
    declared = {parameter.name: parameter for parameter in staged_action.parameters}
    if unnamed:
        names = ", ".join((name, *(f"{parameter}=…" for parameter in declared)))
        raise ModelError(
            "enabled() takes the action's parameters by name", where=here(), instead=f"Write enabled({names})"
        )
    for keyword in parameters:
        if keyword not in declared:
            problem = f"{name} has no parameter {keyword!r}"
            raise ModelError(
                problem, where=here(), instead=nearest(keyword, declared) if declared else "It has no parameters"
            )
    steps = [step for step in staged.steps if step.action == name]
    return _wrap_step_condition(
        ex.disjunction(_is_enabled_with(step, staged_action.parameters, parameters) for step in steps)
    )


def _is_enabled_with(step: Step, declared: tuple[Parameter, ...], required_values: Mapping[str, Any]) -> Expr:
    arguments = zip(declared, step.arguments, strict=True)
    # A step's arguments are integer codes, while a required value may depend on the state.
    matches = (
        is_argument(required_values[parameter.name], parameter.domain, code)
        for parameter, code in arguments
        if parameter.name in required_values
    )
    return ex.conjunction((*matches, step.enabled))


@strict
@or_symbolic
def quiet() -> Truth:
    """Return whether no action that is marked as fair could change the state."""
    staged = _get_staged_actions("quiet()")
    if not staged.complete:
        problem = "quiet() depends on all actions, so an action cannot call it"
        raise ModelError(problem, where=here(), instead="Test a single action with enabled(other)")
    if all(action.fairness is None for action in staged.actions):
        raise ModelError(
            "quiet() needs at least one fair action",
            where=here(),
            instead='Write @action(fair="weak") above each action that must eventually be taken if it stays enabled',
        )
    return _wrap_step_condition(staged.quiet)


def _wrap_step_condition(expr: Expr) -> Truth:
    # `Shape.STEPS` tells reports not to list the cells that the condition reads, which may be nearly all.
    return Truth(Formula(Shape.STEPS, expr, place=here()))


def _get_staged_actions(what: str) -> Staged:
    """Return the actions that the running function may ask about. `what` names the caller for error messages."""
    # The draft records the running function. It has no actions while an initial state is built, and a second set of
    # cells for an invariant that is written `(before, after)`.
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


def _refuse_unknown(name: str, staged: Staged) -> NoReturn:
    if staged.complete:
        raise ModelError(
            f"there is no action {name!r}",
            where=here(),
            instead=nearest(name, [action.name for action in staged.actions]),
        )
    raise ModelError(
        f"{name} is not staged yet, so enabled() cannot refer to it",
        where=here(),
        why="An action can refer only to actions listed before it in actions=[…]",
        instead=f"List {name} first",
    )
