"""Shows a waiting user how far a check has got. Nothing here affects a verdict.

`Group.run_plan` advances the checklist at each `EndOfStage` in a plan. The observer then displays, for example:

    ✓ Searching short runs
    … Proof within bounds, or searching long runs
    · Search for whatever is still open
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Final

from tidegauge.checker.base.notes import tell_plan
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.result.outcome import Outcome

CAVEATS_TITLE: Final = "Looking for caveats"
RECOVERY_TITLE: Final = "Checks of recovery"
_SIGNS: Final = {Verdict.HOLDS: "✓", Verdict.VIOLATED: "✗"}


class Checklist:
    """Shows a line for each stage: passed, failed, running or waiting. Creating a checklist shows it at once.

    A stage that has nothing to do in this check has an empty title, and gets no line.
    """

    def __init__(self, observer: object = None, *titles: str) -> None:
        self._observer = observer
        self._finished_lines: list[str] = []
        self._remaining_titles = list(titles)
        self._show()

    def finish_stage(self, has_passed: object) -> None:
        """End the running stage, and begin the next."""
        if self._remaining_titles and (title := self._remaining_titles.pop(0)):
            self._finished_lines.append(_format_finished_stage(title, has_passed))
        self._show()

    def show_round(self, number: int, count: int) -> None:
        self._show(f", round {number} of {count}")

    @contextmanager
    def show_side_work(self, title: str) -> Iterator[None]:
        """Show this work in place of the running stage, which has ended or is put off."""
        tell_plan(self._observer, "\n".join((*self._finished_lines, f"… {title}")))
        yield
        self._show()

    def _show(self, progress: str = "") -> None:
        titles = [*filter(None, self._remaining_titles)]
        running = [f"… {title}{progress}" for title in titles[:1]]
        waiting = [f"· {title}" for title in titles[1:]]
        tell_plan(self._observer, "\n".join((*self._finished_lines, *running, *waiting)))


def show_final_stage(title: str, outcome: Outcome, observer: object) -> None:
    """Show the verdicts so far, and a last stage that is running."""
    finished_lines = (f"{_SIGNS.get(invariant.verdict, '·')} {invariant.name}" for invariant in outcome.invariants)
    tell_plan(observer, "\n".join((*finished_lines, f"… {title}")))


def _format_finished_stage(title: str, has_passed: object) -> str:
    return f"{'✓' if has_passed else '✗'} {title}"


#: What the progress line says during the comparison.
COMPARING: Final = "comparing with the original"
