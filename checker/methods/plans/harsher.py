"""The order of the proofs and searches for a harsher version of a design, which `methods/harsher.py` runs."""

from __future__ import annotations

from typing import Final

from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.rows import Block, Plan, Row
from tidegauge.checker.core.prove.guesses import NO_AUXILIARIES
from tidegauge.checker.methods import guessing, harsher, known_runs
from tidegauge.checker.methods.plans import budgets
from tidegauge.checker.methods.plans.conditions import wants_counterexample
from tidegauge.checker.methods.plans.shared_rows import INDUCTION, REPLAY_KNOWN_RUNS, build_sampling_plan


def base_proof_had_auxiliaries(check: BoundedCheck) -> bool:
    """The design's proof has left guessed lemmas or added variables for this version to reuse."""
    return check.earlier_notes is not None and check.earlier_notes.auxiliaries != NO_AUXILIARIES


def may_keep_written_lemmas(check: BoundedCheck) -> bool:
    """The design's proof needed no further lemma, and the version may keep those that it has."""
    notes = check.earlier_notes
    return notes is not None and not (notes.learned or notes.has_history)


def asks_for_recovery(check: BoundedCheck) -> bool:
    return bool(check.protocol.progress)


STUCK_VERSION: Final[Plan] = [
    Row("stuck states", harsher.search_for_stuck_state, when=[asks_for_recovery], budget=budgets.HARSHER_BATCHES)
]
#: Induction is tried first, since it takes a fraction of the time of the sampling that it makes needless.
HARSHER_VERSION: Final[Plan] = [
    Block(
        [
            Row("earlier aids", guessing.reuse_auxiliaries, when=[base_proof_had_auxiliaries]),
            Block([INDUCTION], when=[may_keep_written_lemmas]),
        ],
        when=[BoundedCheck.invariants_to_prove],
    ),
    Block(build_sampling_plan(budgets.harsher_sample), when=[BoundedCheck.undecided_invariants]),
    *STUCK_VERSION,
]

#: A violation in another cluster gives a warning, and changes no verdict. These replays of known counterexamples
#: precede the walks there.
IN_ANOTHER_CLUSTER: Final[Plan] = [
    REPLAY_KNOWN_RUNS,
    Row("lagging followers", known_runs.replay_lagging_followers, when=[wants_counterexample]),
]
