"""The result of one round of writing a proof."""

from __future__ import annotations

from dataclasses import dataclass

from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._core.results.certify.review import Review
from tidegauge.checker._core.trace import Trace
from tidegauge.checker.spec import Spec
from tidegauge.model.errors import ExitCode


@dataclass(frozen=True)
class Round:
    """One attempt at a proof, at the bounds of `spec`. If those are the larger bounds, it succeeded at `first`."""

    spec: Spec
    is_proved: bool = False
    first: Spec | None = None
    review: Review | None = None
    violation: Trace | None = None  # of an invariant
    unproved: tuple[str, ...] = ()  # the user's lemmas that a proof has done without
    guesses: str = ""  # the source of the guessed lemmas that a proof needs
    stopped: Stopped | None = None
    has_guessed: bool = False  # whether lemmas were guessed without success

    @property
    def exit_code(self) -> ExitCode:
        if self.violation:
            return ExitCode.FAILED
        return ExitCode.PASSED if self.is_proved else ExitCode.INCONCLUSIVE
