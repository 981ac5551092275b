"""The plans for `Recoverability`, and the rows that run parts of them early, among those of the invariants."""

from __future__ import annotations

from typing import Final

from tidegauge.checker._decide.groups.recovery import RecoveryCheck
from tidegauge.checker._decide.groups.rows import Plan, Row
from tidegauge.checker._decide.methods import recovery
from tidegauge.checker._decide.plans import budgets
from tidegauge.checker._decide.plans.conditions import can_use_history, has_last_stall, is_machine, stall_ends_check
from tidegauge.checker._decide.plans.shared_rows import GUESSES, INDUCTION, MORE_GUESSES, WRITTEN_WITH_HISTORY
from tidegauge.checker.spec._internal.guesses import NO_AIDS


def has_unlisted_kinds(check: RecoveryCheck) -> bool:
    """Some kind of message is neither lossy nor listed under `reliable`."""
    return check.with_losses is not None


def has_additions(check: RecoveryCheck) -> bool:
    """It is a machine whose new messages or variables may need guessed lemmas."""
    return can_use_history(check.own)


def is_of_a_machine(check: RecoveryCheck) -> bool:
    return is_machine(check.own)


def has_aids(check: RecoveryCheck) -> bool:
    return check.aids != NO_AIDS


def has_worker(check: RecoveryCheck) -> bool:
    """A second worker has begun this plan at the start of the check."""
    return check.workers_proof is not None


def samples_qualify(check: RecoveryCheck) -> bool:
    """Each clause of `Recoverability` applies to some sampled state, which a proof from an earlier sketch assumes."""
    return check.engine.has_qualifying


def is_not_searched(check: RecoveryCheck) -> bool:
    """No earlier run has searched this very protocol in vain."""
    return not check.was_fruitless


_STORED_PROOF: Final = Row("stored proof", recovery.stored_proof)  # looks in the cache
_FIRST_SAMPLES: Final = Row("stuck states", recovery.stuck_state, budget=budgets.FIRST_BATCHES)
_AIDS: Final[Plan] = [WRITTEN_WITH_HISTORY, INDUCTION, GUESSES, MORE_GUESSES]
_PROOF_OR_STALL: Final[Plan] = [
    Row("second worker", recovery.workers_proof, when=[has_worker]),
    _STORED_PROOF,
    _FIRST_SAMPLES,
    # The original's plans usually serve a small edit, which ends the plan.
    Row("earlier sketch", recovery.earlier_sketch, when=[samples_qualify]),
    Row("aids", recovery.find_aids, when=[has_additions], plan=_AIDS),
    Row("earlier sketch", recovery.earlier_sketch, when=[has_aids, samples_qualify]),
    Row("stuck states", recovery.stuck_state),
    Row("coverage", recovery.require_coverage),
    Row("new sketch", recovery.new_sketch),
]
#: Decides `Recoverability`, and ends at a proof or a stuck state. "With losses" means that messages can be lost.
RECOVERY: Final[Plan] = [
    Row("with losses", recovery.proof_with_losses, when=[has_unlisted_kinds], plan=_PROOF_OR_STALL),
    *_PROOF_OR_STALL,
]
LISTED_STALL: Final[Plan] = [Row("listed runs", recovery.listed_stall)]
#: Only looks for a stuck state. That takes seconds, where learning lemmas may take minutes.
STALL_SEARCH: Final[Plan] = [Row("stuck states", recovery.whole_search, when=[is_not_searched])]

EARLY_LAST_STALL: Final = Row(
    "last stall", recovery.early, when=[stall_ends_check, has_last_stall], plan=[Row("last trace", recovery.last_stall)]
)
EARLY_BRIEF_STALL_SEARCH: Final = Row(
    "brief stall search",
    recovery.early,
    when=[stall_ends_check],
    plan=[Row("mined stalls", recovery.mined_stalls, when=[is_of_a_machine]), _STORED_PROOF, _FIRST_SAMPLES],
)
EARLY_STALL_SEARCH: Final = Row("stall search", recovery.early, when=[stall_ends_check], plan=STALL_SEARCH)
