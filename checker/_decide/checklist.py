"""A plan as the stages that a waiting user sees. Nothing here affects a verdict."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import TypeVar

from tidegauge.checker._internal.notes import tell_plan
from tidegauge.checker.outcome import Outcome
from tidegauge.checker.verdict import Verdict

Stages = Mapping[object, tuple[str, Callable[[], object]]]
_Method = TypeVar("_Method")


def announced(
    plan: Sequence[_Method], observer: object, stages: Stages, later: Sequence[str] = ()
) -> Iterator[_Method]:
    """The plan's methods. `stages` has those that begin a stage, with its title and a test of its success."""
    ahead = [stages[each] for each in plan if each in stages] + [(title, bool) for title in later]
    past: list[str] = []
    current = None
    for method in plan:
        if method in stages:
            past += [f"{'✓' if current[1]() else '✗'} {current[0]}"] if current else []
            current, *ahead = ahead
            tell_plan(observer, "\n".join((*past, f"… {current[0]}", *(f"· {title}" for title, _ in ahead))))
        yield method


def announce_last(title: str, so_far: Outcome, observer: object) -> None:
    past = (f"{'✓' if each.verdict is Verdict.HOLDS else '✗'} {each.name}" for each in so_far.invariants)
    tell_plan(observer, "\n".join((*past, f"… {title}")))
