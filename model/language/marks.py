"""The decorators with which a model marks its functions as actions, invariants, lemmas and other properties.

A decorator only validates its options and wraps the function with them, and the function stays callable. Nothing runs
until the marked functions are passed to `protocol(...)`, which turns them into expressions for the checker.
"""

from __future__ import annotations

import enum
import inspect
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Any, ClassVar, TypeAlias, overload

from tidegauge.model.errors import ModelError, nearest
from tidegauge.model.language.calls.roles import DerivedAction
from tidegauge.model.language.domains import Record
from tidegauge.model.language.protocol import Describer, Fairness
from tidegauge.model.language.sequence_diagram import StepDrawer
from tidegauge.model.language.staging.source_location import here
from tidegauge.model.language.unsupported import NoCondition
from tidegauge.model.language.values.typed import Struct, as_domain, is_struct

Function: TypeAlias = Callable[..., Any]


# With the base `NoCondition`, using an action as a condition raises an error that gives the advice `instead`.
@dataclass(frozen=True, slots=True)
class ActionFunction(NoCondition):
    """A function marked with `@action`."""

    instead: ClassVar[str] = "To test whether an action is enabled, write enabled(…)"

    function: Function
    describe: Describer | None = None
    draws: StepDrawer | None = None
    fairness: Fairness | None = None
    fair_where: Function | None = None
    fair_each: tuple[str, ...] | None = None
    # The options `fault=` and `by=`. The latter is kept as the record of the actor's variables.
    _is_fault: bool = field(default=False, kw_only=True)
    _by: Record | None = field(default=None, kw_only=True)
    _origin: DerivedAction | None = field(default=None, kw_only=True)  # if it stems from an action with `await`

    def __repr__(self) -> str:
        return f"the action {self.function.__name__}"

    def __call__(self, *arguments: Any, **keywords: Any) -> Any:
        return self.function(*arguments, **keywords)


class Role(enum.Enum):
    """What a function of the state is for. Each value is the decorator's name, for error messages."""

    INVARIANT = "@invariant"
    WITNESS = "@reachable"
    TERMINAL = "@terminal"
    ALWAYS_REACHABLE = "@always_reachable"
    PROGRESS = "@progress"
    LEMMA = "@lemma"

    @property
    def is_about_runs(self) -> bool:
        """Whether it is a property of future behaviour, and not of single states."""
        return self in (Role.ALWAYS_REACHABLE, Role.PROGRESS)


@dataclass(frozen=True, slots=True)
class SituationFunction:
    """A function marked with `@situation`."""

    function: Function
    bound: str = ""

    def __call__(self, *arguments: Any, **keywords: Any) -> Any:
        return self.function(*arguments, **keywords)


@dataclass(frozen=True, slots=True)
class PredicateFunction:
    """A function marked with `@invariant` or one of its siblings. Its name in reports is CamelCase: `WeakIsr`."""

    function: Function
    role: Role = Role.INVARIANT
    situations: tuple[SituationFunction, ...] = ()

    @property
    def name(self) -> str:
        return _camel_case(self.function.__name__)

    def __call__(self, *arguments: Any, **keywords: Any) -> Any:
        return self.function(*arguments, **keywords)


@lru_cache(maxsize=1_000)  # assembling a model asks each part for its name many times
def _camel_case(name: str) -> str:
    return "".join(word[:1].upper() + word[1:] for word in name.split("_"))


@overload
def action(function: Function) -> ActionFunction: ...


@overload
def action(
    *,
    describe: Describer | None = None,
    draws: StepDrawer | None = None,
    fair: str | None = None,
    fair_where: Function | None = None,
    fair_each: Sequence[str] | None = None,
    tells: Describer | None = None,
    fault: bool = False,
    by: type[Struct] | None = None,
) -> Callable[[Function], ActionFunction]: ...


def action(
    function: Function | None = None,
    *,
    describe: Describer | None = None,
    draws: StepDrawer | None = None,
    fair: str | None = None,
    fair_where: Function | None = None,
    fair_each: Sequence[str] | None = None,
    tells: Describer | None = None,
    fault: bool = False,
    by: type[Struct] | None = None,
) -> ActionFunction | Callable[[Function], ActionFunction]:
    """Mark a function as an action. Raise `ModelError` for invalid options.

    `describe(before, after, **parameters)` returns the sentence for a step in a trace. `draws` takes the same
    arguments, and returns the step's arrows and notes in a sequence diagram (see `sequence_diagram`).

    `fair` marks an action that the system takes by itself. For each choice of the parameters, "weak" says that it
    eventually happens if it stays enabled, and "strong" if it is enabled infinitely often. `fair_where` is a condition
    with the action's arguments, and limits fairness to where it holds: a broker that is down will be timed out, while a
    running broker only may be. `fair_each` names the parameters to whose choices fairness applies, if not all. For the
    others any choice will do, and with [] any step of the action.

    `fault` marks an action, such as a crash, that the property `Recoverability` must not rely on for a recovery. In a
    machine (Kafka's model in one editable file), `by` names the actor: `Broker` for the broker that is the first
    parameter, `Controller`, a subclass of `Actor`, or `Time`. In another protocol it names a `Struct` of the state.
    """
    if by is not None and not is_struct(by):
        raise ModelError(f"by={by!r} is no Struct", where=here(), instead="Write by=Broker or by=Controller")
    private_options: dict[str, Any] = {"_is_fault": fault, "_by": as_domain(by)}
    if fault not in (False, True) or (fault and fair):
        problem = "a fault cannot be fair" if fair else f"fault={fault!r} is neither True nor False"
        raise ModelError(problem, where=here(), instead='Write either fault=True or fair="weak"')
    if tells is not None and describe is not None:
        raise ModelError("tells= is the old name of describe=", where=here(), instead="Give only describe=")
    if function is not None:
        if not callable(function):
            raise ModelError(
                f"@action({function!r}) names no function", where=here(), instead='Write @action(fair="weak")'
            )
        return ActionFunction(function, **private_options)
    fairness = _parse_fairness(fair, fair_where=fair_where, fair_each=fair_each)

    def mark(marked: Function) -> ActionFunction:
        fair_parameters = None if fair_each is None else _validate_fair_each(fair_each, marked)
        return ActionFunction(
            marked,
            describe if tells is None else tells,
            draws,
            fairness,
            fair_where,
            fair_parameters,
            **private_options,
        )

    return mark


def _validate_fair_each(names: object, function: Function) -> tuple[str, ...]:
    parameters = inspect.signature(function).parameters.values()
    # Skip the state, and the keyword-only parameters, which are bounds and rules and are not chosen by a step.
    valid_names = [parameter.name for parameter in parameters if parameter.kind is not inspect.Parameter.KEYWORD_ONLY][
        1:
    ]
    if isinstance(names, str) or not isinstance(names, Sequence):
        raise ModelError(f"fair_each={names!r} is not a list", where=here(), instead='Write fair_each=["…"]')
    for name in names:
        if name not in valid_names:
            problem = f"{function.__name__} has no parameter {name!r}"
            raise ModelError(
                problem,
                where=here(),
                instead=nearest(str(name), valid_names) if valid_names else "It has no parameters",
            )
    return tuple(names)


def _parse_fairness(fair: object, **dependent_options: object) -> Fairness | None:
    valid_values = [fairness.value for fairness in Fairness]
    if fair is None:
        for name in (name for name, value in dependent_options.items() if value is not None):
            problem = f"{name} applies only to a fair action"
            raise ModelError(problem, where=here(), instead='Write fair="weak" beside it')
        return None
    if fair not in valid_values:
        instead = nearest(fair, valid_values) if isinstance(fair, str) else 'Write fair="weak" or fair="strong"'
        raise ModelError(f"unknown fairness: fair={fair!r}", where=here(), instead=instead)
    return Fairness(fair)


@overload
def invariant(function: Function) -> PredicateFunction: ...


@overload
def invariant(*, exercised_by: Function | Sequence[Function]) -> Callable[[Function], PredicateFunction]: ...


def invariant(
    function: Function | None = None, *, exercised_by: Function | Sequence[Function] = ()
) -> PredicateFunction | Callable[[Function], PredicateFunction]:
    """Mark a function of the state as an invariant: true in every reachable state. A function of two states, written
    `(before, after)`, must be true of every step from a reachable state.

    `exercised_by` gives the conditions that put it to the test, the most basic first. If one of them is never reached,
    the result is "holds, not exercised at these bounds"."""
    situations = tuple(map(_as_situation, exercised_by if isinstance(exercised_by, list | tuple) else [exercised_by]))

    def mark(marked: Function) -> PredicateFunction:
        return PredicateFunction(marked, situations=situations)

    return mark if function is None else mark(function)


def _as_situation(condition: object) -> SituationFunction:
    if isinstance(condition, SituationFunction):
        return condition
    function = condition.function if isinstance(condition, PredicateFunction) else condition
    if not inspect.isfunction(function):
        problem = f"exercised_by is given {condition!r}"
        raise ModelError(problem, where=here(), instead="Give a function of the state, or a list of them")
    return SituationFunction(function)


def situation(bound: str) -> Callable[[Function], SituationFunction]:
    """Mark a condition for `exercised_by` with the bound to raise when it is never reached."""
    if not isinstance(bound, str):
        raise ModelError("@situation names no bound", where=here(), instead='Write @situation(bound="clients")')
    return lambda function: SituationFunction(function, bound)


def lemma(function: Function) -> PredicateFunction:
    """Mark a function of the state as a helper invariant for proofs. It is used only where it is proved inductive, so a
    wrong lemma can cost a proof but never change a verdict."""
    return PredicateFunction(function, Role.LEMMA)


def reachable(function: Function) -> PredicateFunction:
    """Mark a function of the state as a witness: true in some reachable state, or the model is vacuous."""
    return PredicateFunction(function, Role.WITNESS)


def terminal(function: Function) -> PredicateFunction:
    """Mark a function of the state that says where the system may terminate, so that such a state is not a deadlock."""
    return PredicateFunction(function, Role.TERMINAL)


def always_reachable(function: Function) -> PredicateFunction:
    """Mark a condition that must remain reachable from every reachable state (AG EF in CTL)."""
    return PredicateFunction(function, Role.ALWAYS_REACHABLE)


def progress(function: Function) -> PredicateFunction:
    """Mark a function of the state as a liveness property: it returns `leads_to`, `always_eventually` or
    `eventually_always`."""
    return PredicateFunction(function, Role.PROGRESS)
