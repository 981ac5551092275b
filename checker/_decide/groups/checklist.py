"""The stages of a plan as a waiting user sees them. Nothing here affects a verdict."""

from __future__ import annotations

from tidegauge.checker._base.notes import tell_plan
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._core.results.outcome import Outcome


class Checklist:
    """Shows itself at once, unless it has no titles."""

    def __init__(self, observer: object = None, *titles: str) -> None:
        self._observer, self._past, self._ahead = observer, list[str](), list(titles)
        self._show()

    def next(self, has_passed: object) -> None:
        self._past += [f"{'✓' if has_passed else '✗'} {title}" for title in self._ahead[:1]]
        del self._ahead[:1]
        self._show()

    def _show(self) -> None:
        if ahead := [f"{'·' if at else '…'} {title}" for at, title in enumerate(self._ahead)]:
            tell_plan(self._observer, "\n".join((*self._past, *ahead)))


def announce_last(title: str, so_far: Outcome, observer: object) -> None:
    past = (f"{'✓' if each.verdict is Verdict.HOLDS else '✗'} {each.name}" for each in so_far.invariants)
    tell_plan(observer, "\n".join((*past, f"… {title}")))
