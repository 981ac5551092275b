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

from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.rows import Block, Plan, Row
from tidegauge.checker._decide.methods import induction, searches
from tidegauge.checker._decide.plans import budgets
from tidegauge.checker._decide.plans import conditions as c
from tidegauge.checker._decide.plans.bounded import (
    DIAGNOSIS,
    FAILED_STEP,
    HUGE_MODEL_FIRST,
    IDLE_LEARNER,
    LONG_TURNS,
    SHORT_TURNS,
    SMALLER_BOUNDS,
)
from tidegauge.checker._decide.plans.conditions import unless
from tidegauge.checker._decide.plans.shared_rows import (
    ACTIONS,
    GUESSES,
    KNOWN_RUNS,
    MORE_GUESSES,
    RECALLED_LEMMAS,
    SHORT_SEARCH,
    WRITTEN_WITH_HISTORY,
    sampling,
)


def has_code(check: BoundedCheck) -> bool:
    return check.has_code


def has_certificate(check: BoundedCheck) -> bool:
    """Return whether induction has already run to its end. Its certificate may still leave invariants unproved."""
    return check.shared(induction.Proof).certificate is not None


_CERTIFICATE: Final = Row("induction", induction.certified, when=[unless(has_certificate)])
_BRIEF_REFUTATION: Final[Plan] = [KNOWN_RUNS, Block([SHORT_SEARCH], when=[c.is_undecided, c.fits_a_search])]
_LAST_REFUTATION: Final = Row(
    "last search", searches.first_states, when=[c.is_large, c.is_undecided], budget=budgets.for_refutation
)

#: Induction, cheap searches for a bug, and a first try at guessing and learning lemmas.
SHORT_ATTEMPT: Final[Plan] = [
    _CERTIFICATE,
    WRITTEN_WITH_HISTORY,
    RECALLED_LEMMAS,
    *_BRIEF_REFUTATION,
    GUESSES,
    FAILED_STEP,
    *SHORT_TURNS,
]
#: Once a lemma fails in a huge design, sampling finds a bug sooner than induction finds which lemmas survive. So first
#: try a proof that gives up at the first failure, and sample if it does give up.
SHORT_ATTEMPT_TO_DIAGNOSE: Final[Plan] = [
    Block(
        [Row("hasty proof", induction.hasty_proof), Block([KNOWN_RUNS, HUGE_MODEL_FIRST], when=[unless(c.is_proved)])],
        when=[c.is_huge, has_code, c.fits_a_search],
    ),
    *SHORT_ATTEMPT,
]
LONG_ATTEMPT: Final[Plan] = LONG_TURNS
# If the long attempt fails too, record a counterexample to induction (CTI), and search once more for a real bug.
LONG_ATTEMPT_TO_DIAGNOSE: Final[Plan] = [*LONG_TURNS, DIAGNOSIS, _LAST_REFUTATION]

#: Only looks for a counterexample. It follows a failed proof for all sizes, which has no use for learned lemmas.
REFUTATION: Final[Plan] = [*_BRIEF_REFUTATION, sampling(budgets.MOST_SAMPLED), SMALLER_BOUNDS, _LAST_REFUTATION]
#: A test for vacuity after a proof. It finds the actions that the user's code keeps from ever running.
IDLE_ACTIONS: Final[Plan] = [
    ACTIONS,
    Row("induction for actions", induction.idle_induction, when=[c.has_unseen_actions]),
    IDLE_LEARNER,
]

# One run of `tidegauge lemmas`, which checks the handwritten lemmas and infers none.
LEMMA_ROUND: Final[Plan] = [KNOWN_RUNS, _CERTIFICATE, WRITTEN_WITH_HISTORY]
LEMMA_ROUND_WITH_GUESSES: Final[Plan] = [*LEMMA_ROUND, GUESSES, MORE_GUESSES]
