"""Describes what each command needs from a check, so that all commands can share one implementation.

A caller passes a `Command` to `check.decided`. For example, `tidegauge check` may stop at the first counterexample,
because a user is waiting. `tidegauge compare` compares the lengths of counterexamples, and so needs shortest ones.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final


@dataclass(frozen=True)
class Command:
    """The needs of one command. The conditions of plans read these fields to decide which searches and proofs
    run.
    """

    #: Whether the first counterexample may end the check. If not, a spec's method `quick` is taken as `auto`.
    may_stop_early: bool = False
    #: Whether the lengths of traces matter. Then `auto` gives a shortest counterexample or none.
    compares_lengths: bool = False
    #: Whether to verify that the actions under `never_enabled` never run. If not, the list only silences warnings.
    judges_idle: bool = False
    #: Whether to check that `holds` is not vacuous: runs reach the cases that an invariant is about, and actions can
    #: run.
    tests_vacuity: bool = True
    #: Whether the caller has looked for a counterexample already.
    has_searched: bool = False
    #: Whether to try the project's last counterexample first.
    replays_last: bool = False
    #: Whether to tell the observer each result when it is known.
    announces: bool = False
    #: `--threats`: find which invariants are violated if one rule of the model is weakened.
    finds_threats: bool = False
    #: `--all`: find all shortest counterexamples.
    finds_endings: bool = False
    #: Whether to look for a stuck state in a user's code even if the spec does not select `Recoverability`.
    seeks_stuck_state: bool = False


CHECK: Final = Command(may_stop_early=True, replays_last=True, announces=True)
# `gate`, which tests the expectations in specs
GATE: Final = Command(judges_idle=True)
EXACT: Final = Command(compares_lengths=True)  # `compare`, `overview`, `diff` and `shrink`
STRETCH: Final = Command(tests_vacuity=False)  # the checks at raised bounds of `--stretch`
VERDICT_ONLY: Final = Command(has_searched=True, tests_vacuity=False)  # `assess`
