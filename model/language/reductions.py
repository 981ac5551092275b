"""Lets a model's author say which states a search can skip, so that it finishes sooner.

For example, a delayed request of an old epoch may never be read again, yet each of its possible contents makes a
separate state. This declaration, applied to every state, merges all those states into one:

    @normaliser
    def old_requests(state: State, replica: Replica) -> None:
        require(state.replicas[replica].request.epoch < state.epoch)
        reset(state.replicas[replica], "request")

`@late` skips a step that could as well have been taken earlier (partial-order reduction), and `@renaming` helps to
justify that. A deposed leader's write could have come before the election, so the search need only try that order:

    @late("write")
    def leads_old_epoch(state: State, leader: Replica) -> Truth:
        return state.replicas[leader].epoch < state.epoch

If such steps are skipped, nothing reads a deposed leader's ISR any more. A normaliser that resets it is right only
then, and says so with `late_steps="skipped"`.

A shipped model may also list a `Revision`: the changes to its reductions since an earlier release. They are kept apart
because a saved search must resume with the reductions that it began with.

The decorators only wrap the function. `Stager.staged` later "stages" each one: it runs it on placeholders to get
formulas. A normaliser or renaming becomes a `Rewrite`, and `@late` a condition for each step (an
action with its arguments). `Declared` holds them all. The checker proves each reduction for the protocol at hand, and
drops those that it cannot prove (docs/reference.md#reductions).
"""

from __future__ import annotations

import inspect
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import nullcontext, suppress
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Literal, TypeAlias, overload

from tidegauge.model.errors import ModelError, SourceLocation, nearest
from tidegauge.model.language import expr as ex
from tidegauge.model.language.parts import Action, Cell, Predicate, Step
from tidegauge.model.language.revision import Revision
from tidegauge.model.language.staging.source_location import definition, here

Body: TypeAlias = Callable[..., object]
LateSteps: TypeAlias = Literal["skipped", "taken"]


@dataclass(frozen=True, slots=True)
class Normaliser:
    """A function marked with `@normaliser`."""

    function: Body
    late_steps: LateSteps | None = None


@dataclass(frozen=True, slots=True)
class Late:
    """A function marked with `@late`."""

    function: Body
    actions: tuple[str, ...]
    _place: SourceLocation | None = field(default=None, compare=False, repr=False, kw_only=True)


@dataclass(frozen=True, slots=True)
class Renaming:
    """A function marked with `@renaming`."""

    function: Body


Reduction: TypeAlias = Normaliser | Late | Renaming | Revision


@overload
def normaliser(function: Body) -> Normaliser: ...


@overload
def normaliser(*, late_steps: LateSteps) -> Callable[[Body], Normaliser]: ...


def normaliser(
    function: Body | None = None, *, late_steps: LateSteps | None = None
) -> Normaliser | Callable[[Body], Normaliser]:
    """Mark a function that resets dead values. It is written like an action, and applied to every state once for each
    choice of its parameters. With `late_steps`, it is tried only if late steps are "skipped", or only if "taken"."""
    if late_steps not in (None, "skipped", "taken"):
        raise ModelError(f"late_steps is {late_steps!r}", where=here(), instead='Write "skipped" or "taken"')
    if function is None:
        return lambda marked: Normaliser(marked, late_steps)
    return Normaliser(function, late_steps)


def late(*actions: object) -> Callable[[Body], Late]:
    """Mark a condition under which a step of these actions could have been taken earlier in the same run. It takes the
    state and, by name, any parameters that the actions share. Actions may be given by name."""
    names = [getattr(getattr(action, "function", None), "__name__", action) for action in actions]
    if not names or not all(isinstance(name, str) for name in names):
        raise ModelError("@late needs the actions that it applies to", where=here(), instead="Write @late(some_action)")
    return lambda function: Late(function, tuple(map(str, names)), _place=here())


def renaming(function: Body) -> Renaming:
    """Mark a change of the state that no action can notice, written like an action. Moving a late step earlier may
    change the state by one renaming: two writes that swap places also swap their sequence numbers."""
    return Renaming(function)


@dataclass(frozen=True, slots=True)
class Rewrite:
    """A staged normaliser or renaming: a guarded update for each choice of its parameters."""

    name: str
    passes: tuple[Step, ...]
    late_steps: LateSteps | None = None


@dataclass(frozen=True, slots=True)
class Declared:
    """A protocol's reductions, staged. `late` is keyed by a step's action and arguments."""

    lemmas: tuple[Predicate, ...] = ()
    late: Mapping[tuple[str, tuple[int, ...]], ex.Expr] = field(default_factory=dict)
    normalisers: tuple[Rewrite, ...] = ()
    renamings: tuple[Rewrite, ...] = ()
    #: If a user's new action lacks a `@late`, the checker adapts the source of these declarations to it. It stages each
    #: guess with `_stage_late`, tries the proof, and prints the best guess for the user to paste into their file.
    _late_marks: tuple[Late, ...] = field(default=(), compare=False, repr=False)
    _stage_late: Callable[[Iterable[Late]], Mapping[tuple[str, tuple[int, ...]], ex.Expr]] | None = field(
        default=None, compare=False, repr=False
    )
    #: Stages the declarations without their `Revision`, if they have one.
    _unrevised: Callable[[], Declared] | None = field(default=None, compare=False, repr=False, kw_only=True)

    def is_late(self, step: Step) -> ex.Expr:
        return self.late.get((step.action, step.arguments), ex.FALSE)


@dataclass(frozen=True, slots=True)
class Stager:
    """Stages the reductions of one protocol, whose state consists of the scalars `cells`.

    The caller supplies two functions. `passes(function)` returns a guarded update (a pass over the state) for each
    choice of the function's parameters. `condition(function, arguments)` returns the formula of its result.
    """

    cells: Sequence[Cell]
    actions: Mapping[str, Action]
    steps: Sequence[Step]
    passes: Callable[[Body], tuple[Step, ...]]
    condition: Callable[[Body, Sequence[object]], ex.Expr]

    def staged(self, marked: Sequence[Reduction], lemmas: Iterable[Callable[[], Predicate]]) -> Declared:
        """Stage the declarations and the lemmas for their proofs. Raise `ModelError` if one is not well formed."""
        marked = [
            self._drop_unfit_actions(reduction) if isinstance(reduction, Late) else reduction for reduction in marked
        ]
        if revision := next((reduction for reduction in marked if isinstance(reduction, Revision)), None):
            return self._stage_with_revision(
                revision, [reduction for reduction in marked if reduction is not revision], tuple(lemmas)
            )
        names = [reduction.function.__name__ for reduction in marked]
        for reduction, name in zip(marked, names, strict=True):
            # Several `@late` conditions are merged by step, so their names need not differ.
            if names.count(name) > 1 and not isinstance(reduction, Late):
                problem = f"two reductions are named {name!r}"
                raise ModelError(problem, where=definition(reduction.function), instead="Rename one of them")
        return Declared(
            lemmas=tuple(stage() for stage in lemmas),
            late=self._stage_late_conditions(reduction for reduction in marked if isinstance(reduction, Late)),
            normalisers=tuple(
                self._stage_rewrite(reduction.function, reduction.late_steps)
                for reduction in marked
                if isinstance(reduction, Normaliser)
            ),
            renamings=tuple(
                self._stage_rewrite(reduction.function) for reduction in marked if isinstance(reduction, Renaming)
            ),
            _late_marks=tuple(reduction for reduction in marked if isinstance(reduction, Late)),
            _stage_late=self._stage_late_conditions,
        )

    def _drop_unfit_actions(self, mark: Late) -> Late:
        """Drop from a shipped `@late` the actions that a user has removed or given other parameters."""
        fitting_actions = []
        for name in mark.actions:
            # A mismatch is ignored if tidegauge's own source has the declaration (`is_ours`). In a user's, it is an
            # error.
            with suppress(ModelError) if mark._place and mark._place.is_ours else nullcontext():
                self._match_parameters(mark, name)
                fitting_actions.append(name)
        return replace(mark, actions=tuple(fitting_actions))

    def _stage_with_revision(
        self, revision: Revision, marked: Sequence[Reduction], lemmas: Sequence[Callable[[], Predicate]]
    ) -> Declared:
        """Stage the older reductions (`marked`) with the revision applied. `_unrevised` stages them without it."""
        # Drop the replaced reductions, and add each new one whose name is free. `@late` names may repeat.
        kept_names = {reduction.function.__name__ for reduction in marked} - set(revision.replaced)
        added = [
            reduction
            for reduction in revision.added
            if isinstance(reduction, Late) or reduction.function.__name__ not in kept_names
        ]
        revised = self.staged(
            [*added, *(reduction for reduction in marked if reduction.function.__name__ in kept_names)], lemmas
        )
        older_lemmas = [stage for stage in lemmas if stage().name not in revision.lemmas]
        # The revision's own conditions cannot be pasted into a user's file, so they are not offered as suggestions.
        reusable_marks = tuple(reduction for reduction in marked if isinstance(reduction, Late))
        return replace(revised, _late_marks=reusable_marks, _unrevised=partial(self.staged, marked, older_lemmas))

    def _stage_rewrite(self, function: Body, late_steps: LateSteps | None = None) -> Rewrite:
        return Rewrite(function.__name__, tuple(step for step in self.passes(function) if step.updates), late_steps)

    def _stage_late_conditions(self, marked: Iterable[Late]) -> dict[tuple[str, tuple[int, ...]], ex.Expr]:
        """Return when to skip each step, by its action and arguments. Of several conditions, any one is enough."""
        conditions: dict[tuple[str, tuple[int, ...]], ex.Expr] = {}
        for mark in marked:
            for name in mark.actions:
                positions = self._match_parameters(mark, name)
                domains = [parameter.domain for parameter in self.actions[name].parameters]
                for arguments in (step.arguments for step in self.steps if step.action == name):
                    # Arguments are stored as integers, which `_member` turns back into values such as replica A.
                    requested_values = [domains[index]._member(arguments[index]) for index in positions]
                    condition = self.condition(mark.function, requested_values)
                    step_key = name, arguments
                    conditions[step_key] = ex.disjunction((conditions.get(step_key, ex.FALSE), condition))
        return conditions

    def _match_parameters(self, mark: Late, action: str) -> list[int]:
        """Return the position of each of the function's parameters among the action's parameters."""
        function = mark.function
        location = mark._place or definition(mark.function)
        if action not in self.actions:
            problem = f"@late names {action!r}, which is not an action"
            raise ModelError(problem, where=location, instead=nearest(action, self.actions))
        action_parameters = [parameter.name for parameter in self.actions[action].parameters]
        declared = inspect.signature(function).parameters.values()
        # The first parameter is the state, which is no argument of a step.
        requested = [parameter.name for parameter in declared if parameter.kind is not parameter.KEYWORD_ONLY][1:]
        for name in (name for name in requested if name not in action_parameters):
            instead = f"Write def {function.__name__}({', '.join(['state', *action_parameters])})"
            raise ModelError(f"{action} has no parameter {name!r}", where=location, instead=instead)
        return [action_parameters.index(name) for name in requested]
