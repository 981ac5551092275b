"""The building blocks of a plan.

The main plans are in `decide/plans/`, and `Group.run_plan` runs them from the top. For example,

    Row("learner", learn_lemmas, when=[needs_lemmas], budget=FixedBudget(6_000))

calls `learn_lemmas(check, 6_000)` if `needs_lemmas(check)` is true at that point, and logs the call as "learner".
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import KW_ONLY, dataclass
from typing import TYPE_CHECKING, Any, TypeAlias, TypedDict, Unpack, overload

from tidegauge.checker.checks.diagnostics import Diagnostic
from tidegauge.checker.core.result.difference import Difference
from tidegauge.checker.core.result.evidence.verdict import Evidence
from tidegauge.checker.core.result.finding_kinds import Finding
from tidegauge.checker.spec import Spec

#: A test of the running check, which has the evidence of the rows so far. It is a function of the check, or one of the
#: check's properties, such as `BoundedCheck.is_quick`.
Condition: TypeAlias = Callable[[Any], object]
#: What a method may yield. A `Difference` is a caveat about a step that the edit blocks or weakens.
MethodResult: TypeAlias = Evidence | Diagnostic | Finding | Difference
_Results: TypeAlias = Iterable[MethodResult] | None
_Budget: TypeAlias = Callable[[Any], int | None]
_Specs: TypeAlias = Callable[[Any], Iterable[Spec]]


def is_met(condition: Condition | property, check: object) -> bool:
    """Test a condition. A property that is named on its class cannot be called, so `__get__` reads it."""
    return bool(condition.__get__(check) if isinstance(condition, property) else condition(check))


class _When(TypedDict, total=False):
    """The fields of a row that are not passed to its method."""

    when: Sequence[Condition]
    once: bool


@dataclass(frozen=True, eq=False)
class Row:
    """One entry of a plan. It calls its method if all conditions under `when` hold.

    The method's arguments are the check, and then a spec from `for_specs`, the `budget` and the `plan`, each only if
    the row has that field. The method yields its results or returns None, and may raise `LimitReached`.
    """

    name: str
    method: Callable[..., _Results]
    _: KW_ONLY
    when: Sequence[Condition] = ()
    #: Returns specs at other bounds. The method runs for each spec in turn, until there is a counterexample.
    for_specs: _Specs | None = None
    #: Returns a limit in states or units of work. It is never in seconds, so that no result depends on the computer.
    budget: _Budget | None = None
    #: A nested plan for the method to run, usually at other bounds or on another check.
    plan: Plan = ()
    #: Whether a check skips the row if it has started the row before.
    once: bool = False

    if TYPE_CHECKING:
        # These let mypy check that a row has the fields that its method takes.
        @overload
        def __init__(self, name: str, method: Callable[[Any], _Results], **when: Unpack[_When]) -> None: ...
        @overload
        def __init__(
            self, name: str, method: Callable[[Any, int], _Results], *, budget: _Budget, **when: Unpack[_When]
        ) -> None: ...
        @overload
        def __init__(
            self, name: str, method: Callable[[Any, Plan], _Results], *, plan: Plan, **when: Unpack[_When]
        ) -> None: ...
        @overload
        def __init__(
            self,
            name: str,
            method: Callable[[Any, int, Plan], _Results],
            *,
            budget: _Budget,
            plan: Plan,
            **when: Unpack[_When],
        ) -> None: ...
        @overload
        def __init__(
            self,
            name: str,
            method: Callable[[Any, Spec, Plan], _Results],
            *,
            for_specs: _Specs,
            plan: Plan,
            **when: Unpack[_When],
        ) -> None: ...
        def __init__(self, *_arguments: Any, **_columns: Any) -> None: ...


@dataclass(frozen=True)
class Block:
    """Rows that share conditions. The conditions are tested once, before the first row."""

    plan: Plan
    _: KW_ONLY
    when: Sequence[Condition] = ()


@dataclass(frozen=True)
class EndOfStage:
    """Ticks off the next line of the checklist that a waiting user sees."""

    has_passed: Condition


@dataclass(frozen=True)
class Round:
    """Tells a waiting user how much of a long stage is left."""

    number: int
    count: int


Plan: TypeAlias = Sequence[Row | Block | EndOfStage | Round]


def count_rounds(plan: Plan) -> Plan:
    """Return the plan with one count of progress for all its entries, whose own budgets each start anew."""
    return [part for number, entry in enumerate(plan, start=1) for part in (Round(number, len(plan)), entry)]
