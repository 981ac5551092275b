"""What a plan is made of. The plans themselves are in `plans/`."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import KW_ONLY, dataclass
from typing import Any, TypeAlias

from tidegauge.checker._core.evidence.verdict import Evidence
from tidegauge.checker.spec import Spec

#: A test of the group, which sees the evidence so far.
Condition: TypeAlias = Callable[[Any], object]


@dataclass(frozen=True, eq=False)
class Row:
    """One line of a plan. It runs its method if all conditions under `when` hold.

    The method's arguments are the group, and then a spec from `at`, the `budget` and the `plan`, each if the row has
    it. It may raise `LimitReached`, and returns nothing if it has no evidence to give."""

    name: str
    method: Callable[..., Iterable[Evidence] | None]
    _: KW_ONLY
    when: Sequence[Condition] = ()
    #: Gives specs at other bounds. The method runs for each in turn, until there is a counterexample.
    at: Callable[[Any], Iterable[Spec]] | None = None
    #: In states or units of work, and never in seconds, so that no result depends on the computer.
    budget: Callable[[Any], int | None] | None = None
    #: What the method runs at those bounds, or in another group.
    plan: Plan = ()


@dataclass(frozen=True)
class Block:
    """Rows that share conditions, which are tested once, before the first."""

    plan: Plan
    _: KW_ONLY
    when: Sequence[Condition] = ()


@dataclass(frozen=True)
class EndOfStage:
    """Ticks off the next line of the checklist that a waiting user sees."""

    has_passed: Condition


Plan: TypeAlias = Sequence[Row | Block | EndOfStage]
