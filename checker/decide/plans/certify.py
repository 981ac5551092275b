"""The order in which `tidegauge certify` and `tidegauge lemmas` run their searches and proofs.

Both commands accept only an inductive proof as a pass. When induction fails, either the design has a bug or a lemma is
missing. So `certify` alternates between searching for a counterexample and inferring lemmas, with growing budgets.

A plan is run from the top. A `Row` has a label for the log, and a function that it calls if all conditions under `when`
hold. A `Block` shares conditions among rows, and most imported rows have conditions of their own.

`proofs/claims.py` runs `SHORT_ATTEMPT` and then `LONG_ATTEMPT`, or their `_TO_DIAGNOSE` versions if the user also wants
to know why a proof fails. `proofs/lemma_round.py` runs `LEMMA_ROUND`.
"""

from __future__ import annotations

from typing import Final

from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.rows import Block, Plan, Row
from tidegauge.checker.decide.plans.bounded import (
    LEARN_DEAD_ACTION_LEMMAS,
    RECORD_CTI,
    REPORT_FAILED_STEP,
    SAMPLE_AND_LEARN_AT_LENGTH,
    SAMPLE_AND_LEARN_BRIEFLY,
    SAMPLE_HUGE_MODEL,
    SAMPLE_SMALLER_BOUNDS,
)
from tidegauge.checker.methods import induction, searches
from tidegauge.checker.methods.plans import budgets
from tidegauge.checker.methods.plans import conditions as c
from tidegauge.checker.methods.plans.conditions import unless
from tidegauge.checker.methods.plans.shared_rows import (
    COVER_ACTIONS,
    GUESS_AT_LENGTH,
    GUESS_LEMMAS,
    INDUCTION_WITH_HISTORY,
    REPLAY_KNOWN_RUNS,
    REUSE_CACHED_LEMMAS,
    SHORT_BFS,
    sampling_row,
)


def has_certificate(check: BoundedCheck) -> bool:
    """Return whether induction has already run to its end. Its certificate may still leave invariants unproved."""
    return check.compute_once(induction.InductionAttempt).certificate is not None


_INDUCTION: Final = Row("induction", induction.prove_with_certificate, when=[unless(has_certificate)])
# Replay the counterexamples of known bugs, and then run a breadth-first search (BFS) with a small budget.
_CHEAP_BUG_SEARCH: Final[Plan] = [
    REPLAY_KNOWN_RUNS,
    Block([SHORT_BFS], when=[c.is_undecided, BoundedCheck.is_searchable]),
]
_FINAL_BFS: Final = Row(
    "last search",
    searches.run_short_search,
    when=[BoundedCheck.exceeds_short_search, c.is_undecided],
    budget=budgets.final_bfs_states,
)

#: Induction, cheap searches for a bug, and a first try at finding lemmas. Guessing fills in templates, and the slower
#: learning infers lemmas from sampled states. Induction "with history" adds the lemmas that read history variables,
#: which exist only in proofs. Sampling is an incomplete search that gets deeper than BFS.
SHORT_ATTEMPT: Final[Plan] = [
    _INDUCTION,
    INDUCTION_WITH_HISTORY,
    REUSE_CACHED_LEMMAS,
    *_CHEAP_BUG_SEARCH,
    GUESS_LEMMAS,
    REPORT_FAILED_STEP,
    *SAMPLE_AND_LEARN_BRIEFLY,
]
#: Once a lemma fails in a huge design, sampling finds a bug sooner than induction finds which lemmas survive. So first
#: try a proof that gives up at the first failure, and sample if it does give up.
SHORT_ATTEMPT_TO_DIAGNOSE: Final[Plan] = [
    Block(
        [
            Row("hasty proof", induction.prove_fail_fast),
            Block([REPLAY_KNOWN_RUNS, SAMPLE_HUGE_MODEL], when=[unless(c.is_proved)]),
        ],
        when=[c.is_huge_model, BoundedCheck.has_user_code, BoundedCheck.is_searchable],
    ),
    *SHORT_ATTEMPT,
]
# Resumes the sampling and the learning with larger budgets.
LONG_ATTEMPT: Final[Plan] = SAMPLE_AND_LEARN_AT_LENGTH
# If the long attempt fails too, record a counterexample to induction (CTI), and search once more for a real bug.
LONG_ATTEMPT_TO_DIAGNOSE: Final[Plan] = [*SAMPLE_AND_LEARN_AT_LENGTH, RECORD_CTI, _FINAL_BFS]

#: Only looks for a counterexample. It follows a failed proof for all sizes, which has no use for learned lemmas.
REFUTATION: Final[Plan] = [*_CHEAP_BUG_SEARCH, sampling_row(budgets.MAX_SAMPLE), SAMPLE_SMALLER_BOUNDS, _FINAL_BFS]
#: A test for vacuity after a proof. It finds the actions that the user's code keeps from ever running.
FIND_DEAD_ACTIONS: Final[Plan] = [
    COVER_ACTIONS,
    Row("induction for actions", induction.prove_actions_dead, when=[c.has_uncovered_actions]),
    LEARN_DEAD_ACTION_LEMMAS,
]

# One run of `tidegauge lemmas`, which checks the handwritten lemmas and infers none.
LEMMA_ROUND: Final[Plan] = [REPLAY_KNOWN_RUNS, _INDUCTION, INDUCTION_WITH_HISTORY]
LEMMA_ROUND_WITH_GUESSES: Final[Plan] = [*LEMMA_ROUND, GUESS_LEMMAS, GUESS_AT_LENGTH]
