"""The order of the searches and proofs for `Recoverability`: once faults stop, the partition can always recover.

A reachable stuck state refutes the property. A proof has lemmas and lists of steps that recover, and is cheaper to
verify than to find. So `RECOVERY` tries the cheapest source of a proof first: a background process, the cache, the
proof of an earlier version of the design, and last a new search. The proof also needs the lemmas of the invariants, and
so their auxiliaries: the guessed lemmas and history variables that the checker adds.

`plans/conclusion.py` runs these plans after the invariants. A `Row` has a label for the log, and a function that it
calls if all conditions under `when` hold. A machine is a user's edited copy of a shipped state machine.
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
    """A background process has begun this plan at the start of the check."""
    return check.workers_proof is not None


def samples_qualify(check: RecoveryCheck) -> bool:
    """Some sampled state meets the premise of each part of `Recoverability`, as the reuse of an earlier proof assumes.

    One part is about recovery while stopped brokers stay down, and applies only where the others can do without them.
    """
    return check.engine.has_qualifying


def is_not_searched(check: RecoveryCheck) -> bool:
    """No earlier run has searched this very protocol in vain."""
    return not check.was_fruitless


_STORED_PROOF: Final = Row("stored proof", recovery.stored_proof)
_FIRST_SAMPLES: Final = Row("stuck states", recovery.stuck_state, budget=budgets.FIRST_BATCHES)
_AIDS: Final[Plan] = [WRITTEN_WITH_HISTORY, INDUCTION, GUESSES, MORE_GUESSES]
_BEFORE_A_NEW_SKETCH: Final[Plan] = [
    Row("second worker", recovery.workers_proof, when=[has_worker]),
    _STORED_PROOF,
    _FIRST_SAMPLES,
    # The shipped machine's proof usually fits a small edit too, and then no later row runs.
    Row("earlier sketch", recovery.earlier_sketch, when=[samples_qualify]),
    Row("aids", recovery.find_aids, when=[has_additions], plan=_AIDS),
    Row("earlier sketch", recovery.earlier_sketch, when=[has_aids, samples_qualify]),
    Row("stuck states", recovery.stuck_state),
    Row("coverage", recovery.require_coverage),  # gives up if no proof could cover the spec's bounds
]


def _recovery(proof_search: Row) -> Plan:
    """Return a plan that ends at a proof or a stuck state. It first tries a proof that allows for lost messages."""
    rows = [*_BEFORE_A_NEW_SKETCH, proof_search]
    lossy_attempt = Row("with losses", recovery.proof_with_losses, when=[has_unlisted_kinds], plan=rows)
    return [lossy_attempt, *rows]


#: Decides `Recoverability`.
RECOVERY: Final = _recovery(Row("new sketch", recovery.new_sketch))
#: The same, but it gives up sooner. A proof that it finds is the one that `RECOVERY` would.
BRIEF_RECOVERY: Final = _recovery(Row("brief sketch", recovery.new_sketch, budget=budgets.BRIEF_SKETCH))
#: Replays the run that the spec lists under `violated_by`.
LISTED_STALL: Final[Plan] = [Row("listed runs", recovery.listed_stall)]
#: Only looks for a stuck state. That takes seconds, where learning lemmas may take minutes.
STALL_SEARCH: Final[Plan] = [Row("stuck states", recovery.whole_search, when=[is_not_searched])]

# The plans of the invariants include these rows, since a stuck state that is found early saves the rest of the check.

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
