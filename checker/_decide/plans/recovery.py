"""The plans for `Recoverability`, and the rows that run parts of them early, among those of the invariants.

A stuck state among sampled ones refutes it. A proof is a checked sketch, and the cheapest source of one is tried first:
a second worker, the cache, the sketch of the original or of the last edit, and last a new one. The proof also needs the
lemmas of the invariants, and so their *aids*: guessed lemmas, and the history of epochs.
"""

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
    """Some kind of message always arrives, although the spec does not list it under `reliable`."""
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
    """Some sampled state meets the premise of each part of `Recoverability`, as a proof from an earlier sketch assumes.

    One part is about recovery while stopped brokers stay down, and applies only where the others can do without them.
    """
    return check.engine.has_qualifying


def is_not_searched(check: RecoveryCheck) -> bool:
    """No earlier run has searched this very protocol in vain."""
    return not check.was_fruitless


_STORED_PROOF: Final = Row("stored proof", recovery.stored_proof)  # looks in the cache
_FIRST_SAMPLES: Final = Row("stuck states", recovery.stuck_state, budget=budgets.FIRST_BATCHES)
_AIDS: Final[Plan] = [WRITTEN_WITH_HISTORY, INDUCTION, GUESSES, MORE_GUESSES]
_BEFORE_A_NEW_SKETCH: Final[Plan] = [
    Row("second worker", recovery.workers_proof, when=[has_worker]),
    _STORED_PROOF,
    _FIRST_SAMPLES,
    # The original's sketch usually serves a small edit, and then no later row runs.
    Row("earlier sketch", recovery.earlier_sketch, when=[samples_qualify]),
    Row("aids", recovery.find_aids, when=[has_additions], plan=_AIDS),
    Row("earlier sketch", recovery.earlier_sketch, when=[has_aids, samples_qualify]),
    Row("stuck states", recovery.stuck_state),
    Row("coverage", recovery.require_coverage),  # gives up if no sketch could count
]


def _recovery(new_sketch: Row) -> Plan:
    """Return a plan that ends at a proof or a stuck state. "With losses" means that messages can be lost."""
    proof_or_stall = [*_BEFORE_A_NEW_SKETCH, new_sketch]
    with_losses = Row("with losses", recovery.proof_with_losses, when=[has_unlisted_kinds], plan=proof_or_stall)
    return [with_losses, *proof_or_stall]


#: Decides `Recoverability`.
RECOVERY: Final = _recovery(Row("new sketch", recovery.new_sketch))
#: The same, but it gives up sooner. A proof that it finds is the one that `RECOVERY` would.
BRIEF_RECOVERY: Final = _recovery(Row("brief sketch", recovery.new_sketch, budget=budgets.BRIEF_SKETCH))
#: Replays the run that the spec lists under `violated_by`.
LISTED_STALL: Final[Plan] = [Row("listed runs", recovery.listed_stall)]
#: Only looks for a stuck state. That takes seconds, where learning lemmas may take minutes.
STALL_SEARCH: Final[Plan] = [Row("stuck states", recovery.whole_search, when=[is_not_searched])]

# Rows for the plans of the invariants. "Mined" stalls are stored runs after which mutants of the machine are stuck.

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
