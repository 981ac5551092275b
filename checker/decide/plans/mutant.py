"""The short searches that `tidegauge mutate` gives each mutant of a machine's edit. They prove nothing."""

from __future__ import annotations

from typing import Final

from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.rows import Block, Plan
from tidegauge.checker.methods.plans.harsher import STUCK_VERSION
from tidegauge.checker.methods.plans.shared_rows import BRIEF_SAMPLING, REPLAY_KNOWN_RUNS, SHORT_BFS

MUTANT: Final[Plan] = [
    Block(
        [
            REPLAY_KNOWN_RUNS,
            SHORT_BFS,
            *BRIEF_SAMPLING,  # `late-fetch-response` without its test of the epoch loses a record only after 12 steps
        ],
        when=[BoundedCheck.undecided_invariants],
    ),
    *STUCK_VERSION,
]
