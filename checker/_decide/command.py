"""What each command asks of a check, beyond the verdicts."""

from __future__ import annotations

import enum
from dataclasses import dataclass
from typing import Final


class Stalls(enum.Enum):
    """What a stuck state means in a spec that does not select `Recoverability`."""

    WARN = enum.auto()
    FAIL = enum.auto()


@dataclass(frozen=True)
class Command:
    """The plans read these in their conditions."""

    may_stop_early: bool = False  # at the first counterexample; else a spec's `quick` means `auto`
    compares_lengths: bool = False  # then `auto` gives a shortest counterexample or none
    judges_idle: bool = False  # whether `never_enabled` is a claim, and not an excuse
    tests_vacuity: bool = True  # whether a proved invariant must be exercised, and actions be seen to run
    has_searched: bool = False  # whether the caller has looked for a counterexample already
    replays_last: bool = False  # whether to try the project's last counterexample first
    finds_threats: bool = False  # which invariants a mutant violates
    finds_endings: bool = False  # all shortest counterexamples
    stalls: Stalls | None = None  # without it, none is looked for unasked


CHECK: Final = Command(may_stop_early=True, replays_last=True)
GATE: Final = Command(judges_idle=True)
EXACT: Final = Command(compares_lengths=True)  # `compare`, `overview`, `diff` and `shrink`
STRETCH: Final = Command(tests_vacuity=False)
VERDICT_ONLY: Final = Command(has_searched=True, tests_vacuity=False)  # `assess`
