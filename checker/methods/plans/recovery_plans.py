"""Lists, cheapest first, the ways to decide `Recoverability`: once faults stop, the partition can always recover.

A reachable state that cannot recover (a stuck state) refutes the property. A proof has helper invariants (lemmas) and
lists of steps that recover, and is cheaper to verify than to find.

Suppose that a user makes a small edit to a machine, which is their copy of a shipped Kafka model. `RECOVERY` finds no
proof in the cache and no stuck state in a few samples. It then tries the shipped model's proof, which usually still
fits, so the costly search for a new proof never runs.

If the edit adds a message, that proof may need facts about the message. So the checker first guesses lemmas, and adds
variables that record the past if the lemmas need them. These additions are the auxiliaries.

A plan is a list of rows, which run until there is an answer. `Row(label, function, when=…)` calls the function if all
conditions under `when` hold, and passes on any `budget` or nested `plan`. The label only appears in the debug log.
"""

from __future__ import annotations

from typing import Final

from tidegauge.checker.checks.partial_results import current_results
from tidegauge.checker.checks.recovery_check import RecoveryCheck
from tidegauge.checker.checks.rows import Block, Plan, Row
from tidegauge.checker.methods import recovery
from tidegauge.checker.methods.failed_induction import is_machine
from tidegauge.checker.methods.guessing import copies_records
from tidegauge.checker.methods.plans import budgets
from tidegauge.checker.methods.plans.conditions import (
    can_use_history,
    has_last_stuck_run,
    stuck_state_ends_check,
    unless,
)
from tidegauge.checker.methods.plans.shared_rows import GUESS_AT_LENGTH, GUESS_LEMMAS, INDUCTION, INDUCTION_WITH_HISTORY
from tidegauge.checker.methods.prompt_search import has_short_timers, has_slow_steps, search_samples
from tidegauge.model.language.recovery import recovery_of


def assumes_reliable_messages(check: RecoveryCheck) -> bool:
    """The model never loses some kind of message, although the spec does not list that kind under `reliable`.

    There is then a `lossy_check`, which asks the same question of a network that loses those messages.
    """
    return check.lossy_check is not None


def may_need_auxiliaries(check: RecoveryCheck) -> bool:
    """The edit adds state that lemmas could relate to the past, or the user's own lemmas already refer to the past.

    Or it keeps records outside the logs, without whose facts most of Kafka's lemmas cannot be proved.
    """
    return can_use_history(check.base_check) or copies_records(check.base_check)


def checks_a_machine(check: RecoveryCheck) -> bool:
    return is_machine(check.base_check)


def has_worker(check: RecoveryCheck) -> bool:
    """A worker may have begun this plan."""
    return check.is_started_ahead and current_results().later_parts is not None


def samples_meet_premises(check: RecoveryCheck) -> bool:
    """Each of the two parts of `Recoverability` applies to some sampled state.

    The partition must recover (1) if every broker restarts, and (2) while stopped brokers stay down, provided that the
    others can do without them. If no sample qualifies for (2), the verdict must say so, as that part may be vacuous. A
    reused proof is reported without that remark, and so is tried only if the remark is not needed.
    """
    return check.has_qualifying


def has_invariants_for_all_sizes(check: RecoveryCheck) -> bool:
    return check.invariant_proof is not None


def renews_epochs(check: RecoveryCheck) -> bool:
    """A fair step of the user's gives the same leader a new epoch."""
    return recovery_of(check.base_check.protocol).renewing_first is not None


def is_not_yet_searched(check: RecoveryCheck) -> bool:
    """No earlier run has searched this very protocol in vain."""
    return not check.was_searched_in_vain


# The log calls an unverified proof a "sketch", a stuck state a "stall", and the auxiliaries "aids".
_CACHED_PROOF: Final = Row("stored proof", recovery.verify_cached_proof)
_FIRST_SAMPLES: Final = Row("stuck states", recovery.take_first_samples, budget=budgets.FIRST_BATCHES)
# Proving the invariants shows which auxiliaries they need. Try the handwritten lemmas, with and without
# the variables about the past. Then guess lemmas from templates, first briefly and then with a larger budget.
_PROVE_INVARIANTS: Final[Plan] = [INDUCTION_WITH_HISTORY, INDUCTION, GUESS_LEMMAS, GUESS_AT_LENGTH]
_AUXILIARIES: Final = Row("aids", recovery.find_auxiliaries, when=[may_need_auxiliaries], plan=_PROVE_INVARIANTS)
_ALL_SAMPLES: Final = Row("stuck states", recovery.sample_for_stuck_state)  # without a budget, it takes all that remain
# These rows spare a design the proof within bounds. Any later candidate is tried for all sizes first, too.
_FOR_ALL_SIZES: Final = Block(
    [
        _FIRST_SAMPLES,
        Row("earlier sketch for all sizes", recovery.generalise_earlier_proofs),
        Row(
            "lowered sketch",
            recovery.generalise_lowered_proof,
            plan=[_AUXILIARIES, Row("new sketch", recovery.find_candidate, budget=budgets.BRIEF_RECOVERY_PROOF)],
        ),
    ],
    when=[has_invariants_for_all_sizes],
)
_BEFORE_PROOF_SEARCH: Final[Plan] = [
    _FOR_ALL_SIZES,
    Row("second worker", recovery.adopt_worker_proof, when=[has_worker]),
    _CACHED_PROOF,
    _FIRST_SAMPLES,
    # The auxiliaries come first, so that the lemmas are proved only once with spare epochs.
    _AUXILIARIES,
    # The shipped machine's proof usually fits a small edit too, and then no later row runs.
    Row("earlier sketch", recovery.try_earlier_proofs, when=[samples_meet_premises]),
    _ALL_SAMPLES,
    Row(
        "renewals first",
        recovery.prove_renewing_first,
        when=[renews_epochs],
        plan=[
            _FOR_ALL_SIZES,
            _CACHED_PROOF,
            _ALL_SAMPLES,
            Row("brief sketch", recovery.search_for_proof, budget=budgets.BRIEF_RECOVERY_PROOF),
        ],
    ),
    # Recovery may need elections, so proofs are about a model with spare epochs. Give up if that model may lack runs of
    # the user's own, as when the user's code reads the bound on epochs. No proof would then carry over.
    Row("coverage", recovery.require_coverage),
]


def _build_recovery_plan(proof_search: Row) -> Plan:
    """Return a plan that ends at a proof or a stuck state. It first tries a proof that allows for lost messages."""
    rows = [*_BEFORE_PROOF_SEARCH, proof_search]
    # A proof that survives lost messages assumes less. Without such a proof, the rows run on the spec as it is.
    lossy_attempt = Row("with losses", recovery.prove_with_lossy_network, when=[assumes_reliable_messages], plan=rows)
    return [lossy_attempt, *rows]


#: Decides `Recoverability`.
RECOVERY: Final = _build_recovery_plan(Row("new sketch", recovery.search_for_proof))
#: The same, but it gives up sooner. A proof that it finds is the one that `RECOVERY` would.
BRIEF_RECOVERY: Final = _build_recovery_plan(
    Row("brief sketch", recovery.search_for_proof, budget=budgets.BRIEF_RECOVERY_PROOF)
)
#: Replays the run that the spec lists under `violated_by`.
REPLAY_LISTED_STUCK_RUN: Final[Plan] = [Row("listed runs", recovery.replay_listed_stuck_run)]
#: Looks for a state from which no prompt run recovers. No proof covers those runs.
PROMPT_SEARCH: Final[Plan] = [
    Row(
        "prompt runs",
        search_samples,
        when=[has_slow_steps, has_short_timers],
        once=True,
    )
]
#: Only looks for a stuck state. That takes seconds, where learning lemmas may take minutes.
STUCK_STATE_SEARCH: Final[Plan] = [
    Row("stuck states", recovery.finish_stuck_state_search, when=[is_not_yet_searched]),
    *PROMPT_SEARCH,
]

# The plans of the invariants include these rows, since a stuck state that is found early saves the rest of the check.

# Replays the stuck run of the user's previous check, in case the latest edit has not fixed it.
REPLAY_LAST_STUCK_RUN: Final = Row(
    "last stall",
    recovery.check_recovery_early,
    when=[stuck_state_ends_check, has_last_stuck_run],
    plan=[Row("last trace", recovery.replay_last_stuck_run)],
)
EARLY_BRIEF_STUCK_SEARCH: Final = Row(
    "brief stall search",
    recovery.check_recovery_early,
    when=[stuck_state_ends_check],
    plan=[
        # For a machine, a proof within bounds would end the check before one for all sizes is tried.
        Block([_CACHED_PROOF], when=[unless(checks_a_machine)]),
        _FIRST_SAMPLES,
        *PROMPT_SEARCH,
    ],
)
EARLY_STUCK_SEARCH: Final = Row(
    "stall search", recovery.check_recovery_early, when=[stuck_state_ends_check], plan=STUCK_STATE_SEARCH
)
