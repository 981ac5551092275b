"""The order of the searches and proofs for a spec of the full Kafka model that leaves its bounds to the checker.

Such a spec usually tests a user's policy: the rule by which a follower truncates its log. `chosen_bounds.py` runs
`POLICY`, which is the place to start reading. After replaying any trace from the previous check, it runs a
breadth-first search (BFS) at the bounds `FIRST_LOOK`, at which most wrong policies fail. Then it proves the invariants
at small bounds, and then for all sizes. If that fails, `SAMPLE_GROWING_BOUNDS` searches a sample of the states at ever
larger bounds. Any counterexample ends the plan.

A `Row` has a label for the log, and a function that it calls if all conditions under `when` hold. The function runs the
nested `plan`, on each spec from `for_specs` if the row has that field. A `budget` limits its work. A `Block` shares
conditions among rows, and `EndOfStage` only shows progress.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Final

from tidegauge.checker._decide.groups.all_sizes import AllSizesCheck
from tidegauge.checker._decide.groups.rows import Block, EndOfStage, Plan, Row
from tidegauge.checker._decide.methods import searches
from tidegauge.checker._decide.methods.sizes import all_sizes_proof, interim_verdicts, liveness, subchecks
from tidegauge.checker._decide.plans import budgets
from tidegauge.checker._decide.plans.bounded import BOUNDED, SEARCH_REMAINDER, WITNESSES
from tidegauge.checker._decide.plans.conditions import is_proved, unless
from tidegauge.checker._decide.plans.larger_bounds import (
    GROW_WITH_FEWEST_REPLICAS,
    REPLAY_LAST_TRACE,
    SAMPLE_GROWING_BOUNDS,
    SAMPLE_PAST_CONSTANTS,
    has_large_constant,
)
from tidegauge.checker._decide.plans.recovery_plans import EARLY_STUCK_SEARCH, REPLAY_LAST_STUCK_RUN
from tidegauge.checker._decide.plans.shared_rows import COMPLETE_BFS, COVER_ACTIONS, INDUCTION
from tidegauge.checker.spec import Spec


def is_unrefuted(check: AllSizesCheck) -> bool:
    return not check.is_refuted


def has_liveness(check: AllSizesCheck) -> bool:
    """The spec selects a temporal property."""
    return bool(check.liveness_check.property_names)


def liveness_holds(check: AllSizesCheck) -> bool:
    return check.liveness_check.holds


def initial_search_specs(check: AllSizesCheck) -> Iterator[Spec]:
    yield check.spec_at(check.bounds_table.FIRST_LOOK)


def specs_at_given_bounds(check: AllSizesCheck) -> Iterator[Spec]:
    yield check.spec


_BOUNDED_BFS: Final[Plan] = [Row("first states", searches.search_large_model, budget=budgets.POLICY_BFS)]
# The fewest replicas are far cheaper to search. A trace counts only if it replays with all replicas.
_INITIAL_SEARCH: Final = Row(
    "first look", subchecks.search_fewest_replicas, for_specs=initial_search_specs, plan=_BOUNDED_BFS
)

#: Searches every state at small bounds, and then asks whether those reach the numbers in the user's code.
LIVENESS: Final = Row(
    "liveness",
    liveness.run_liveness_check,
    when=[has_liveness],
    plan=[
        Row("small bounds", liveness.search_at_bounds, for_specs=liveness.searchable_specs, plan=[COMPLETE_BFS]),
        Row("thresholds", liveness.flag_unreached_thresholds, when=[has_large_constant]),
    ],
)

#: Decides the invariants for any number of records and epochs. Only the proof for all sizes makes them hold.
POLICY: Final[Plan] = [
    # The two replays try the counterexample of the user's previous check, which the latest edit may not have fixed.
    REPLAY_LAST_TRACE,
    _INITIAL_SEARCH,
    REPLAY_LAST_STUCK_RUN,
    # If the code has a number above 2, sample at larger bounds now, which is quicker than a failing proof.
    SAMPLE_PAST_CONSTANTS,
    EndOfStage(is_unrefuted),
    Block([LIVENESS, EndOfStage(liveness_holds)], when=[has_liveness]),
    # See which actions run, try the handwritten lemmas, and find the witnesses (conditions that some run must reach).
    # After a proof, a BFS looks for the witnesses that are still missing.
    Row(
        "small bounds",
        subchecks.check_small_bounds,
        budget=budgets.POLICY_BFS,
        plan=[COVER_ACTIONS, INDUCTION, WITNESSES, Block([SEARCH_REMAINDER], when=[is_proved])],
    ),
    EndOfStage(AllSizesCheck.written_lemmas_suffice),
    # Only handwritten lemmas can be stated for all sizes. First publish the verdicts so far, in case the proof is
    # stopped.
    Block(
        [
            Row("announcement", interim_verdicts.publish_verdicts),
            # A policy cannot fall back on a proof at larger bounds, so this proof has no limit.
            Row(
                "proof for all sizes",
                all_sizes_proof.prove_for_all_sizes,
                when=[AllSizesCheck.is_undecided],
                budget=lambda _: None,
                plan=SAMPLE_GROWING_BOUNDS,
            ),
        ],
        when=[AllSizesCheck.written_lemmas_suffice],
    ),
    # There is no proof for all sizes, so look for a state that cannot recover, and then for a violated invariant.
    Block([EARLY_STUCK_SEARCH, *SAMPLE_GROWING_BOUNDS], when=[AllSizesCheck.is_undecided]),
    # `BOUNDED` is the full plan for fixed bounds, which can learn missing lemmas from sampled states. They hold for one
    # size, so this only adds to an inconclusive result.
    Row(
        "small bounds again",
        partial(subchecks.check_small_bounds, tests_vacuity=False),  # the first check there has tested that
        when=[unless(AllSizesCheck.written_lemmas_suffice)],
        budget=budgets.POLICY_BFS,
        plan=BOUNDED,
    ),
]

# If the user gives bounds, one of these two plans looks for a bug before the check at those bounds.

#: For bounds that leave the length of the logs open. The second row samples at ever larger bounds.
LONGER_LOGS: Final[Plan] = [_INITIAL_SEARCH, GROW_WITH_FEWEST_REPLICAS]
#: For any other given bounds.
FEWER_REPLICAS: Final[Plan] = [
    Row("first look", subchecks.search_fewest_replicas, for_specs=specs_at_given_bounds, plan=_BOUNDED_BFS)
]
