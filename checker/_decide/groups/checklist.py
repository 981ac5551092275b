"""The stages of a plan as a waiting user sees them. Nothing here affects a verdict."""

from __future__ import annotations

from tidegauge.checker._base.notes import tell_plan
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._core.results.outcome import Outcome


class Checklist:
    """Shows a line for each stage: passed, failed, running or waiting. It first does so when it is made."""

    def __init__(self, observer: object = None, *titles: str) -> None:
        self._observer = observer
        self._past: list[str] = []
        self._ahead = list(titles)
        self._show()

    def next(self, has_passed: object) -> None:
        """End the running stage, and begin the next."""
        if self._ahead:
            self._past.append(_ended(self._ahead.pop(0), has_passed))
        self._show()

    def _show(self) -> None:
        if self._ahead:
            running, *waiting = self._ahead
            lines = (*self._past, f"… {running}", *(f"· {title}" for title in waiting))
            tell_plan(self._observer, "\n".join(lines))


def announce_last(title: str, so_far: Outcome, observer: object) -> None:
    """Show the verdicts so far, and a last stage that is running."""
    past = (_ended(each.name, each.verdict is Verdict.HOLDS) for each in so_far.invariants)
    tell_plan(observer, "\n".join((*past, f"… {title}")))


def _ended(title: str, has_passed: object) -> str:
    return f"{'✓' if has_passed else '✗'} {title}"
