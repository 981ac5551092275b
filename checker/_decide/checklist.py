"""A plan as the stages that a waiting user sees. Nothing here affects a verdict."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import TypeVar

from tidegauge.checker._internal.notes import tell_plan

Stages = Mapping[object, tuple[str, Callable[[], object]]]
_Method = TypeVar("_Method")


def announced(plan: Sequence[_Method], observer: object, stages: Stages) -> Iterator[_Method]:
    """The plan's methods. `stages` has those that begin a stage, with its title and a test of its success."""
    ahead = [stages[each] for each in plan if each in stages]
    past: list[str] = []
    current = None
    for method in plan:
        if method in stages:
            past += [f"{'✓' if current[1]() else '✗'} {current[0]}"] if current else []
            current, *ahead = ahead
            tell_plan(observer, "\n".join((*past, f"… {current[0]}", *(f"· {title}" for title, _ in ahead))))
        yield method
