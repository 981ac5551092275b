"""Verdicts on an invariant or a whole check, why a search ended early, and why a result is inconclusive."""

from __future__ import annotations

import enum
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Final

from tidegauge.model.errors import ExitCode

#: What a spec expects of an invariant that its bounds never put to the test.
UNEXERCISED: Final = "not exercised"


class Verdict(enum.Enum):
    """The verdict on an invariant, or on a whole check."""

    HOLDS = "holds"
    VIOLATED = "violated"
    INCONCLUSIVE = "inconclusive"

    @property
    def exit_code(self) -> ExitCode:
        return _EXIT_CODES[self]


_EXIT_CODES = {
    Verdict.HOLDS: ExitCode.PASSED,
    Verdict.VIOLATED: ExitCode.FAILED,
    Verdict.INCONCLUSIVE: ExitCode.INCONCLUSIVE,
}


def find_worst(verdicts: Iterable[Verdict]) -> Verdict:
    return max(verdicts, key=lambda verdict: (verdict is Verdict.VIOLATED, verdict is Verdict.INCONCLUSIVE))


class Stopped(enum.Enum):
    """Why a search ended before everything was explored."""

    MAX_STATES = "max-states"
    DEPTH = "depth"
    TIME_LIMIT = "time-limit"
    MEMORY_LIMIT = "memory-limit"
    DISK_FULL = "disk-full"
    INTERRUPTED = "interrupted"
    SAMPLED = "sampled"
    FAIL_FAST = "fail-fast"
    ANSWERED = "answered"
    FAULT = "fault"
    DIED = "died"
    UNPROVED = "unproved"
    SETTLED = "settled"  # with `--method auto`: whatever was not proved has been found
    FIRST_FOUND = "first-found"
    SOME_SIZES = "some-sizes"  # this and the next occur in a check for all sizes of the bounds
    REFUTED = "refuted"
    SCENARIO = "scenario"

    @property
    def text(self) -> str:
        """A clause: `the time limit was reached`."""
        return _STOPPED_IN_WORDS[self]


_STOPPED_IN_WORDS = {
    Stopped.MAX_STATES: "the limit on stored states was reached",
    Stopped.DEPTH: "the depth limit was reached",
    Stopped.TIME_LIMIT: "the time limit was reached",
    Stopped.MEMORY_LIMIT: "the memory limit was reached",
    Stopped.DISK_FULL: "the disk is full",
    Stopped.INTERRUPTED: "it was interrupted",
    Stopped.SAMPLED: "only random walks were run",
    Stopped.FAIL_FAST: "--fail-fast stopped it at the first violation",
    Stopped.FIRST_FOUND: "quick stops at the first counterexample",
    Stopped.SOME_SIZES: "larger bounds are not covered",
    Stopped.REFUTED: "it stopped at a counterexample",
    Stopped.SCENARIO: "a scenario failed",
    Stopped.ANSWERED: "every target was reached",
    Stopped.SETTLED: "nothing was left to search for",
    Stopped.FAULT: "a step leaves its domain",
    Stopped.UNPROVED: "no inductive proof was found",
    Stopped.DIED: "the worker process died",
}


class ReasonKind(enum.Enum):
    """The kind of reason for an inconclusive result."""

    SEARCH = "search"  # the search did not see every state, or there was nothing to see
    # a condition that some run must reach was not reached, so the model may be vacuous
    WITNESS = "witness"
    # a further analysis (`--symmetry=audit`, `--coverage`, `--threats`) could not be finished
    REQUEST = "request"


@dataclass(frozen=True, slots=True)
class InconclusiveReason:
    """A reason for an inconclusive result, in a sentence; `stopped` is what ended the work, if something did."""

    kind: ReasonKind
    text: str
    stopped: Stopped | None = None
    brief: str = ""  # the text for a reader who has just been told what `stopped` the work

    def __str__(self) -> str:
        return self.text


def blame_stop(kind: ReasonKind, gap: str, stopped: Stopped, advice: str = "") -> InconclusiveReason:
    """Return a reason such as "The audit is not complete: the time limit was reached." The first clause is `gap`."""
    return InconclusiveReason(kind, f"{gap}: {stopped.text}. {advice}".rstrip(), stopped, f"{gap}. {advice}".rstrip())
