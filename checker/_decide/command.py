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
    """What a command wants of a check. The conditions of the plans read these fields."""

    #: Whether the first counterexample may end the check. If not, a spec's method `quick` is taken as `auto`.
    may_stop_early: bool = False
    #: Whether the lengths of traces matter. Then `auto` gives a shortest counterexample or none.
    compares_lengths: bool = False
    #: Whether to verify that the actions under `never_enabled` never run. If not, the list only silences warnings.
    judges_idle: bool = False
    #: Whether a proved invariant must be exercised, and actions must be seen to run.
    tests_vacuity: bool = True
    #: Whether the caller has looked for a counterexample already.
    has_searched: bool = False
    #: Whether to try the project's last counterexample first.
    replays_last: bool = False
    #: Whether to tell the observer each result when it is known.
    announces: bool = False
    #: `--threats`: find which invariants a mutant violates.
    finds_threats: bool = False
    #: `--all`: find all shortest counterexamples.
    finds_endings: bool = False
    #: What a stuck state means if `Recoverability` is not selected. With None, none is looked for then.
    stalls: Stalls | None = None


CHECK: Final = Command(may_stop_early=True, replays_last=True, announces=True)
GATE: Final = Command(judges_idle=True)
EXACT: Final = Command(compares_lengths=True)  # `compare`, `overview`, `diff` and `shrink`
STRETCH: Final = Command(tests_vacuity=False)  # the checks at raised bounds of `--stretch`
VERDICT_ONLY: Final = Command(has_searched=True, tests_vacuity=False)  # `assess`
