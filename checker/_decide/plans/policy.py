"""The order of the searches and proofs for a spec of the full Kafka model that leaves its bounds to the checker.

Such a spec usually tests a user's log truncation policy. `chosen_bounds.py` runs `POLICY`, which is the place to start
reading. It begins with a breadth-first search at bounds at which most wrong policies fail. Then it proves the
invariants at small bounds, and then for all sizes. If that fails, it samples states at ever larger bounds.

A `Row` has a label for the log, and a function that it calls if all conditions under `when` hold. The function runs the
nested `plan`, on each spec from `for_specs` if the row has that field. A `Block` shares conditions among rows, and
`EndOfStage` only shows progress.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from tidegauge.checker._decide.groups.all_sizes import AllSizesCheck
from tidegauge.checker._decide.groups.liveness import LivenessCheck
from tidegauge.checker._decide.groups.rows import Block, EndOfStage, Plan, Row
from tidegauge.checker._decide.methods import searches
from tidegauge.checker._decide.methods.sizes import elsewhere, liveness, progress
from tidegauge.checker._decide.plans import budgets
from tidegauge.checker._decide.plans.bounded import BOUNDED, REMAINDER, WITNESSES
from tidegauge.checker._decide.plans.conditions import is_proved, unless
from tidegauge.checker._decide.plans.larger_bounds import (
    ALL_SIZES_PROOF,
    BEHIND_A_NUMBER,
    GROWING,
    GROWING_WITH_FEWEST,
    LAST_TRACE,
    is_open,
    is_written,
)
from tidegauge.checker._decide.plans.recovery import EARLY_LAST_STALL, EARLY_STALL_SEARCH
from tidegauge.checker._decide.plans.shared_rows import ACTIONS, COMPLETE_SEARCH, INDUCTION
from tidegauge.checker.spec import Spec


def is_unrefuted(check: AllSizesCheck) -> bool:
    return not check.is_refuted


def has_liveness(check: AllSizesCheck) -> bool:
    """The spec selects a temporal property."""
    return bool(check.live.names)


def liveness_holds(check: AllSizesCheck) -> bool:
    return check.live.holds


def may_have_threshold(check: LivenessCheck) -> bool:
    """An action has a constant above 2, as in `offset > 5`, which small bounds may not reach."""
    return check.largest_number > 2


def bounds_of_first_look(check: AllSizesCheck) -> Iterator[Spec]:
    yield check.at(check.table.FIRST_LOOK)


def given_bounds(check: AllSizesCheck) -> Iterator[Spec]:
    yield check.spec


_FIRST_STATES: Final[Plan] = [Row("first states", searches.first_look, budget=budgets.FIRST_STATES)]
_FIRST_LOOK: Final = Row("first look", elsewhere.search_with_fewest, at=bounds_of_first_look, plan=_FIRST_STATES)

#: Searches every state at small bounds, and then asks whether those reach the numbers in the user's code.
LIVENESS: Final = Row(
    "liveness",
    liveness.in_own_group,
    when=[has_liveness],
    plan=[
        Row("small bounds", liveness.search, at=liveness.small_enough, plan=[COMPLETE_SEARCH]),
        Row("thresholds", liveness.thresholds, when=[may_have_threshold]),
    ],
)

#: Decides the invariants for any number of records and epochs. Only the proof for all sizes makes them hold.
POLICY: Final[Plan] = [
    LAST_TRACE,
    _FIRST_LOOK,
    EARLY_LAST_STALL,
    BEHIND_A_NUMBER,
    EndOfStage(is_unrefuted),
    Block([LIVENESS, EndOfStage(liveness_holds)], when=[has_liveness]),
    Row(
        "small bounds",
        elsewhere.at_small_bounds,
        budget=budgets.FIRST_STATES,
        plan=[ACTIONS, INDUCTION, WITNESSES, Block([REMAINDER], when=[is_proved])],
    ),
    EndOfStage(is_written),
    # Only handwritten lemmas can be stated for all sizes. First publish the verdicts so far, in case the proof is
    # stopped.
    Block([Row("announcement", progress.announce), ALL_SIZES_PROOF], when=[is_written]),
    Block([EARLY_STALL_SEARCH, *GROWING], when=[is_open]),
    # Try to learn the missing lemmas. They hold for one size, so this only adds to an inconclusive result.
    Row(
        "small bounds again",
        elsewhere.again_at_small_bounds,
        when=[unless(is_written)],
        budget=budgets.FIRST_STATES,
        plan=BOUNDED,
    ),
]

# If the user gives bounds, one of these two plans looks for a bug before the check at those bounds.

#: For bounds that leave the length of the logs open.
LONGER_LOGS: Final[Plan] = [_FIRST_LOOK, GROWING_WITH_FEWEST]
#: For any other given bounds.
FEWER_REPLICAS: Final[Plan] = [Row("first look", elsewhere.search_with_fewest, at=given_bounds, plan=_FIRST_STATES)]
