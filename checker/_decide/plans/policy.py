"""The order of the searches and proofs for a spec of the full Kafka model that leaves its bounds to the checker.

Such a spec usually tests a user's policy: the rule by which a follower truncates its log. `POLICY` searches for a bug,
proves the invariants at small bounds, and then proves them for all sizes. Any counterexample ends it.

Suppose that a policy is wrong only in logs of five records. The first search, with logs of three, finds nothing. The
proof at small bounds succeeds with Kafka's handwritten lemmas (`written_lemmas_suffice`). The proof for all sizes
fails, so the check still `is_undecided`. `SAMPLE_GROWING_BOUNDS` then samples states at ever larger bounds, and finds
the bug.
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
    return bool(check.temporal_names)


def liveness_holds(check: AllSizesCheck) -> bool:
    return check.liveness_check is not None and check.liveness_check.holds


def initial_search_specs(check: AllSizesCheck) -> Iterator[Spec]:
    """Yield the spec at bounds at which nearly every wrong policy fails."""
    yield check.spec_at(check.bounds_table.FIRST_LOOK)


def specs_at_given_bounds(check: AllSizesCheck) -> Iterator[Spec]:
    yield check.spec


_BOUNDED_BFS: Final[Plan] = [Row("first states", searches.search_large_model, budget=budgets.POLICY_BFS)]
# The fewest replicas are far cheaper to search. A trace counts only if it replays with all replicas.
_INITIAL_SEARCH: Final = Row(
    "first look", subchecks.search_fewest_replicas, for_specs=initial_search_specs, plan=_BOUNDED_BFS
)

#: Searches every state at small bounds, and warns if a test such as `offset > 20` is never true at those bounds.
LIVENESS: Final = Row(
    "liveness",
    liveness.run_liveness_check,
    when=[has_liveness],
    plan=[
        Row("small bounds", liveness.search_at_bounds, for_specs=liveness.searchable_specs, plan=[COMPLETE_BFS]),
        Row("thresholds", liveness.flag_unreached_thresholds, when=[has_large_constant]),
    ],
)

_SEARCH_FOR_BUG: Final[Plan] = [
    # The two replays try the counterexample of the user's previous check, which the latest edit may not have fixed.
    REPLAY_LAST_TRACE,
    _INITIAL_SEARCH,
    REPLAY_LAST_STUCK_RUN,
    # If the code has a test such as `offset > 5`, which short logs never trigger, sample longer logs now.
    SAMPLE_PAST_CONSTANTS,
]

# Besides the induction, this tests that a pass is not vacuous: actions must run, and runs must reach the witnesses.
# If the induction has succeeded, a last search looks for the witnesses that are still missing.
_PROVE_AT_SMALL_BOUNDS: Final = Row(
    "small bounds",
    subchecks.check_small_bounds,
    budget=budgets.POLICY_BFS,
    plan=[COVER_ACTIONS, INDUCTION, WITNESSES, Block([SEARCH_REMAINDER], when=[is_proved])],
)

_PROVE_FOR_ALL_SIZES: Final[Plan] = [
    Row("announcement", interim_verdicts.publish_verdicts),  # in case the process is stopped during the proof
    Row(
        "proof for all sizes",
        all_sizes_proof.prove_for_all_sizes,
        when=[AllSizesCheck.is_undecided],
        budget=lambda _: None,  # no limit, since there is no other proof to fall back on
        # If a step breaks a lemma, a bug is likely. So the proof runs this plan before it retries without the lemma.
        plan=SAMPLE_GROWING_BOUNDS,
    ),
]

# `BOUNDED` is the full plan for fixed bounds, which can learn missing lemmas. Those hold for one size only. So even if
# it succeeds, the verdict stays inconclusive, but the report can say that the small bounds are proved.
_LEARN_LEMMAS_AT_SMALL_BOUNDS: Final = Row(
    "small bounds again",
    partial(subchecks.check_small_bounds, tests_vacuity=False),  # `_PROVE_AT_SMALL_BOUNDS` has tested that
    when=[unless(AllSizesCheck.written_lemmas_suffice)],
    budget=budgets.POLICY_BFS,
    plan=BOUNDED,
)

#: Decides the invariants for any number of records and epochs. Only the proof for all sizes makes them hold.
POLICY: Final[Plan] = [
    *_SEARCH_FOR_BUG,
    EndOfStage(is_unrefuted),
    Block([LIVENESS, EndOfStage(liveness_holds)], when=[has_liveness]),
    _PROVE_AT_SMALL_BOUNDS,
    EndOfStage(AllSizesCheck.written_lemmas_suffice),
    Block(_PROVE_FOR_ALL_SIZES, when=[AllSizesCheck.written_lemmas_suffice]),
    # Without a proof for all sizes, look for a state that cannot recover, and then for a violated invariant. The rows
    # of the sampling run at most once in a check, so they are skipped here if the proof has run them.
    Block([EARLY_STUCK_SEARCH, *SAMPLE_GROWING_BOUNDS], when=[AllSizesCheck.is_undecided]),
    _LEARN_LEMMAS_AT_SMALL_BOUNDS,
]

# If the user gives bounds, one of these two plans looks for a bug before the check at those bounds.

#: For bounds that leave the length of the logs open. The second row samples at ever larger bounds.
LONGER_LOGS: Final[Plan] = [_INITIAL_SEARCH, GROW_WITH_FEWEST_REPLICAS]
#: For any other given bounds.
FEWER_REPLICAS: Final[Plan] = [
    Row("first look", subchecks.search_fewest_replicas, for_specs=specs_at_given_bounds, plan=_BOUNDED_BFS)
]
