"""Each command as a list of methods. Budgets count states and work, so that results do not depend on the machine."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from tidegauge.checker._decide.actions import actions
from tidegauge.checker._decide.deep import early_slices, late_slices, second_search
from tidegauge.checker._decide.induction import induction
from tidegauge.checker._decide.inquiry import Method
from tidegauge.checker._decide.known_runs import known_witnesses
from tidegauge.checker._decide.searches import remaining_search, short_search

_LAST: Final = (known_witnesses, remaining_search)
#: For a caller that has looked for a counterexample already.
PROOF_FIRST: Final = (actions, induction, *_LAST)


@dataclass(frozen=True)
class Command:
    """The plans for the methods `auto` and `quick`, and what is asked beyond the verdicts."""

    auto: Sequence[Method] = (short_search, *PROOF_FIRST)
    quick: Sequence[Method] = (short_search, early_slices, actions, induction, second_search, late_slices, *_LAST)
    may_stop_early: bool = False  # else a spec's `quick` means `auto`
    judges_idle: bool = False  # whether `never_enabled` is a claim, and not an excuse
    tests_vacuity: bool = True


#: For `compare`, `overview` and whatever else needs every invariant decided.
EXACT: Final = Command()
CHECK: Final = Command(may_stop_early=True)
GATE: Final = Command(judges_idle=True)
STRETCH: Final = Command(tests_vacuity=False)
#: For `assess`, and for one size among several.
VERDICT_ONLY: Final = Command(auto=PROOF_FIRST, tests_vacuity=False)
