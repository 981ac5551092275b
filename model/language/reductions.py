"""Reductions that a model declares: claims that part of its state space need not be searched.

None is trusted. The checker proves each one for the protocol at hand and drops the rest (docs/reference.md#reductions).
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
from tidegauge.model.language._internal.revision import Revision
from tidegauge.model.language._internal.source_location import definition, here
from tidegauge.model.language.parts import Action, Cell, Predicate, Step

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


@dataclass(frozen=True, slots=True)
class Refund:
    """A function that gives back one unit of a `bound` and changes no behaviour, so that a finite search covers every
    value of the bound. The variable `counter` counts what is left of the bound or, if it `counts_up`, what is used.

    If actions have a `parameter` that ranges over the bound, the function takes the value that it frees, and all
    higher values move down by one."""

    function: Body
    bound: str
    counter: str
    counts_up: bool = False
    parameter: str = ""


Reduction: TypeAlias = Normaliser | Late | Renaming | Refund | Revision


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
    names = [getattr(getattr(each, "function", None), "__name__", each) for each in actions]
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
class Budget:
    """A staged refund. `left` is how much of the bound is unused."""

    name: str
    bound: str
    passes: tuple[Step, ...]
    left: ex.Expr
    parameter: str

    def has(self, units: int) -> ex.Expr:
        return ex.at_most(ex.constant(units), self.left)


@dataclass(frozen=True, slots=True)
class Declared:
    """A protocol's reductions, staged. `late` is keyed by a step's action and arguments."""

    lemmas: tuple[Predicate, ...] = ()
    late: Mapping[tuple[str, tuple[int, ...]], ex.Expr] = field(default_factory=dict)
    normalisers: tuple[Rewrite, ...] = ()
    renamings: tuple[Rewrite, ...] = ()
    budgets: tuple[Budget, ...] = ()
    #: The `@late` functions, and what stages further ones: the checker tries them on actions that have none.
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
    """Stages reductions for a protocol's cells and steps, with the functions that staged the protocol."""

    cells: Sequence[Cell]
    actions: Mapping[str, Action]
    steps: Sequence[Step]
    passes: Callable[[Body], tuple[Step, ...]]
    condition: Callable[[Body, Sequence[object]], ex.Expr]

    def staged(self, marked: Sequence[Reduction], lemmas: Iterable[Callable[[], Predicate]]) -> Declared:
        """Raises `ModelError` for a declaration that is not well formed."""
        marked = [self._fitted(each) if isinstance(each, Late) else each for each in marked]
        if revision := next((each for each in marked if isinstance(each, Revision)), None):
            return self._revised(revision, [each for each in marked if each is not revision], tuple(lemmas))
        names = [each.function.__name__ for each in marked]
        for each, name in zip(marked, names, strict=True):
            if names.count(name) > 1 and not isinstance(each, Late):
                what = f"two reductions are named {name!r}"
                raise ModelError(what, where=definition(each.function), instead="Rename one of them")
        return Declared(
            lemmas=tuple(stage() for stage in lemmas),
            late=self._late(each for each in marked if isinstance(each, Late)),
            normalisers=tuple(self._rewrite(m.function, m.late_steps) for m in marked if isinstance(m, Normaliser)),
            renamings=tuple(self._rewrite(each.function) for each in marked if isinstance(each, Renaming)),
            budgets=tuple(self._budget(each) for each in marked if isinstance(each, Refund)),
            _late_marks=tuple(each for each in marked if isinstance(each, Late)),
            _stage_late=self._late,
        )

    def _fitted(self, mark: Late) -> Late:
        """A shipped mark does not apply to an action that custom code has removed, or given other parameters."""
        kept = []
        for name in mark.actions:
            with suppress(ModelError) if mark._place and mark._place.is_ours else nullcontext():
                self._positions(mark, name)
                kept.append(name)
        return replace(mark, actions=tuple(kept))

    def _revised(
        self, revision: Revision, marked: Sequence[Reduction], lemmas: Sequence[Callable[[], Predicate]]
    ) -> Declared:
        kept = {each.function.__name__ for each in marked} - set(revision.replaced)
        added = [each for each in revision.added if isinstance(each, Late) or each.function.__name__ not in kept]
        revised = self.staged([*added, *(each for each in marked if each.function.__name__ in kept)], lemmas)
        older = [stage for stage in lemmas if stage().name not in revision.lemmas]
        offered = tuple(each for each in marked if isinstance(each, Late))  # only these can be pasted elsewhere
        return replace(revised, _late_marks=offered, _unrevised=partial(self.staged, marked, older))

    def _rewrite(self, function: Body, late_steps: LateSteps | None = None) -> Rewrite:
        return Rewrite(function.__name__, tuple(each for each in self.passes(function) if each.updates), late_steps)

    def _budget(self, refund: Refund) -> Budget:
        counter = next(cell.read() for cell in self.cells if str(cell.path) == refund.counter)
        left = ex.subtract(ex.constant(counter.high), counter) if refund.counts_up else counter
        # Highest value first, so that one sweep frees them all.
        return Budget(
            refund.function.__name__, refund.bound, self.passes(refund.function)[::-1], left, refund.parameter
        )

    def _late(self, marked: Iterable[Late]) -> dict[tuple[str, tuple[int, ...]], ex.Expr]:
        found: dict[tuple[str, tuple[int, ...]], ex.Expr] = {}
        for each in marked:
            for name in each.actions:
                positions = self._positions(each, name)
                domains = [parameter.domain for parameter in self.actions[name].parameters]
                for key in ((name, step.arguments) for step in self.steps if step.action == name):
                    condition = self.condition(each.function, [domains[at]._member(key[1][at]) for at in positions])
                    found[key] = ex.disjunction((found.get(key, ex.FALSE), condition))
        return found

    def _positions(self, mark: Late, action: str) -> list[int]:
        """Where the function's parameters are among the action's."""
        function = mark.function
        place = mark._place or definition(mark.function)
        if action not in self.actions:
            what = f"@late names {action!r}, which is not an action"
            raise ModelError(what, where=place, instead=nearest(action, self.actions))
        known = [parameter.name for parameter in self.actions[action].parameters]
        declared = inspect.signature(function).parameters.values()
        wanted = [each.name for each in declared if each.kind is not each.KEYWORD_ONLY][1:]
        for name in (name for name in wanted if name not in known):
            instead = f"Write def {function.__name__}({', '.join(['state', *known])})"
            raise ModelError(f"{action} has no parameter {name!r}", where=place, instead=instead)
        return [known.index(name) for name in wanted]
