"""The order of the searches and proofs for a machine.

Suppose that an edit adds the test `offset > 3`. `MACHINE`, at the end of this file, first decides the invariants at the
base bounds, where logs are too short for that test to matter. So it goes on to a proof for all sizes, if possible in
any cluster. That proof has the original's shortcuts undone. If it fails, random walks and sampling look for a bug in
longer runs. A counterexample ends the plan.

What follows the base bounds depends on the lemmas that the proof there needed:

    only the handwritten lemmas                 _WITH_WRITTEN_LEMMAS
    additions that can be stated for all sizes  _WITH_AUXILIARIES, and if that fails _FURTHER_WALKS
    other lemmas, or only a search succeeded    _FURTHER_WALKS

The condition `is_undecided` is about all sizes, and so stays true after a proof at fixed bounds.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from tidegauge.checker.checks.diagnostics import (
    ClusterProofFailure,
    HarsherLemmasFound,
    HarsherLossFound,
    HistoryNeeded,
    ShortcutNeeded,
)
from tidegauge.checker.checks.machine import MachineCheck
from tidegauge.checker.checks.rows import Block, EndOfStage, Plan, Row
from tidegauge.checker.checks.spec_variants import with_fewest_replicas
from tidegauge.checker.core.prove.guesses import NO_AUXILIARIES
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind
from tidegauge.checker.decide.plans.bounded import BOUNDED, adds_only_variables
from tidegauge.checker.decide.plans.larger_bounds import (
    REPLAY_LAST_TRACE,
    SAMPLE_GROWING_BOUNDS,
    has_large_constant,
)
from tidegauge.checker.decide.sizes import all_sizes_proof, interim_verdicts, standard_invariants, subchecks
from tidegauge.checker.decide.sizes.any_cluster_proof import prove_for_any_cluster
from tidegauge.checker.methods import harsher, recovery_all_sizes, searches, walks
from tidegauge.checker.methods.larger_ctis import has_cti
from tidegauge.checker.methods.plans import budgets
from tidegauge.checker.methods.plans.conditions import (
    has_other_policy,
    stuck_state_ends_check,
    unless,
)
from tidegauge.checker.methods.plans.harsher import HARSHER_VERSION, IN_ANOTHER_CLUSTER
from tidegauge.checker.methods.plans.recovery_plans import EARLY_BRIEF_STUCK_SEARCH, RECOVERY
from tidegauge.checker.methods.plans.shared_rows import (
    COVER_ACTIONS,
    GUESS_AT_LENGTH,
    GUESS_LEMMAS,
    GUESS_WITH_HISTORY,
    INDUCTION,
    INDUCTION_WITH_HISTORY,
    REUSE_CACHED_LEMMAS,
    START_LATER_PARTS,
    learning_row,
)
from tidegauge.checker.review.clusters.losses import OTHER_CLUSTERS, leaves_other_clusters_open
from tidegauge.checker.review.shortcuts.undone import find_harsher_lemmas, look_for_harsher_loss, make_version
from tidegauge.checker.review.thresholds import lowered
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.bounds_table import least_bound_above
from tidegauge.model.language.recovery import RECOVERABILITY

#: The largest bounds at which to look for actions, and the largest for which learned lemmas are likely to be general.
_MAX_BOUND_FOR_ACTIONS: Final = 12
_MAX_BOUND_LEARNED: Final = 6
#: The least bounds at which to look for actions that the base bounds keep from running.
_MIN_BOUND_FOR_ACTIONS: Final = 5


def holds_at_base_bounds(check: MachineCheck) -> bool:
    """Every invariant has a verdict there. None is violated, or the plan would have ended."""
    return not check.base_check.undecided_invariants


def made_short_search(check: MachineCheck) -> bool:
    """The check at the base bounds needed a search, because its first, optimistic proof failed or was not tried."""
    return check.base_check.short_search is not None


def has_walked(check: MachineCheck) -> bool:
    return check.base_check.has_run(walks.take_turn)


def fails_at_large_bounds(check: MachineCheck) -> bool:
    """A step may break a handwritten lemma at the bounds of the walks. The test has few replicas, to be quick."""
    spec = with_fewest_replicas(next(check.generate_walk_specs()))
    return has_cti(check.clock, spec, check.edits.actions()) is not False


def has_failed_for_any_cluster(check: MachineCheck) -> bool:
    """The proof for any cluster was tried, and has failed."""
    failure = check.latest(ClusterProofFailure)
    return failure is not None and not isinstance(failure, HistoryNeeded)


def needed_learner(check: MachineCheck) -> bool:
    """Lemmas guessed from templates were too weak at the base bounds, so others were learned from sampled states."""
    has_added_lemmas = bool(check.base_check.notes.learned)
    were_guessed = bool(check.base_check.notes.guesses)
    return has_added_lemmas and not were_guessed


def has_auxiliaries(check: MachineCheck) -> bool:
    """The checker has added auxiliaries, and a proof for all sizes should try them.

    Learned lemmas count only if they are few enough to be written as Python, and the edit's constants are small. A
    large constant, as in `len(isr) > 6`, may be about a larger cluster, which lemmas learned in a small one seldom fit.
    """
    if needed_learner(check) and least_bound_above(check.largest_edited_constant) > _MAX_BOUND_LEARNED:
        return False
    return check.auxiliaries != NO_AUXILIARIES


def has_skipped_history(check: MachineCheck) -> bool:
    """A design without messages was proved ahead of `GUESS_WITH_HISTORY`, by new lemmas or by those in the cache."""
    base_check = check.base_check
    return (
        REUSE_CACHED_LEMMAS in base_check.started_rows
        and GUESS_WITH_HISTORY not in base_check.started_rows
        and adds_only_variables(base_check)
    )


def has_general_lemmas(check: MachineCheck) -> bool:
    return check.written_lemmas_suffice or has_auxiliaries(check)


def has_missing_actions(check: MachineCheck) -> bool:
    """An action was not seen to run at the base bounds, and bounds above the constants in the edit are affordable."""
    return bool(subchecks.actions_missing_at_base(check)) and (_reaches_edit(check) or has_lowered_copy(check))


def _reaches_edit(check: MachineCheck) -> bool:
    return least_bound_above(check.largest_edited_constant) <= _MAX_BOUND_FOR_ACTIONS


def has_lowered_copy(check: MachineCheck) -> bool:
    return check.lowered is not None


def _list_lowered_failures(check: MachineCheck) -> set[str]:
    """Return the properties that fail with lowered numbers, so that only a proof for all sizes can give a pass."""
    runs = (caveat.run for caveat in check.caveats if isinstance(caveat, Finding) and caveat.kind is FindingKind.OPEN)
    return {run.property_name for run in runs if run}


def has_lowered_loss(check: MachineCheck) -> bool:
    return bool(_list_lowered_failures(check) - {RECOVERABILITY})


def is_likely_wrong(check: MachineCheck) -> bool:
    """A property fails with lowered numbers or without shortcuts, and the invariants have no proof for all sizes."""
    return bool(_list_lowered_failures(check) or check.latest(HarsherLossFound)) and check.is_undecided


def needs_shortcut(check: MachineCheck) -> bool:
    return check.latest(ShortcutNeeded) is not None


def has_harsher_lemmas(check: MachineCheck) -> bool:
    return check.latest(HarsherLemmasFound) is not None


def selects_recovery(check: MachineCheck) -> bool:
    return check.recovery is not None


def specs_for_missing_actions(check: MachineCheck) -> Iterator[Spec]:
    """Yield the spec at which to look again for the actions that did not run at the base bounds.

    Its shortcuts are undone, since a timeout may run only after a message is lost.
    """
    if check.lowered and not _reaches_edit(check):
        check = check.lowered
    size = max(least_bound_above(check.largest_edited_constant), _MIN_BOUND_FOR_ACTIONS)
    spec = check.search_spec_at(check.bounds_table.at_least(size))
    yield make_version(spec, check.edits.list_undoings(), spec.invariants)


def specs_for_wrong_policies(check: MachineCheck) -> Iterator[Spec]:
    yield check.spec_at(check.bounds_table.FIRST_LOOK)


_WALKS: Final = Row(
    "walks",
    walks.take_later_turn,
    when=[MachineCheck.is_undecided],
    budget=lambda check: budgets.next_walk_states(check.base_check),
)
#: The turn that follows a failed proof. It is taken only once, however many steps fail and plans list this row.
_WALKS_AFTER_FAILURE: Final = replace(_WALKS, once=True)
# The nested plan looks for a bug when a step of the proof fails.
_ALL_SIZES_PROOF: Final = Row(
    "proof for all sizes",
    all_sizes_proof.prove_for_all_sizes,
    when=[MachineCheck.is_undecided],
    budget=budgets.ALL_SIZES_STEP,
    plan=[_WALKS_AFTER_FAILURE, *SAMPLE_GROWING_BOUNDS],
)
_ANY_CLUSTER_PROOF: Final = Row(
    "proof for any cluster",
    prove_for_any_cluster,
    budget=budgets.ANY_CLUSTER_STEP,
)

# Without this row, a leader that counts a record as it sends it takes three times as long to refute.
_HARSHER_FIRST_LOOK: Final = Row(
    "harsher first look", look_for_harsher_loss, when=[needs_shortcut], plan=HARSHER_VERSION
)

_WITH_AUXILIARIES: Final[Plan] = [
    # Walk first, since a proof takes far longer to fail. But be brief, since most such designs are right.
    Row("walks", walks.take_later_turn, when=[unless(has_walked)], budget=budgets.BRIEF_WALKS),
    _ANY_CLUSTER_PROOF,
    Block([_WALKS], when=[has_failed_for_any_cluster]),  # if a bug is the cause, the next proof would fail too
    _ALL_SIZES_PROOF,
    _HARSHER_FIRST_LOOK,
    Block([_WALKS_AFTER_FAILURE], when=[unless(is_likely_wrong)]),
]

_WITH_WRITTEN_LEMMAS: Final[Plan] = [
    # A bug behind a test such as `offset > 3` is found sooner than a proof for all sizes fails, so walk for two turns.
    Block([_WALKS, _WALKS], when=[has_large_constant, fails_at_large_bounds]),
    _ANY_CLUSTER_PROOF,
    _ALL_SIZES_PROOF,
    _HARSHER_FIRST_LOOK,
    Block([_WALKS, *SAMPLE_GROWING_BOUNDS], when=[unless(is_likely_wrong)]),
]
_FURTHER_WALKS: Final[Plan] = [_WALKS_AFTER_FAILURE, _WALKS]

# This list tries the cheapest source of lemmas first. Its rows skip themselves once the invariants are proved.
_GUESS_THEN_LEARN: Final[Plan] = [
    INDUCTION,
    REUSE_CACHED_LEMMAS,
    GUESS_LEMMAS,
    GUESS_AT_LENGTH,
    learning_row(budgets.THIRD_LEARNING),
]


# If a stuck state would end the whole check, recovery is decided before other clusters, which change no verdict, and
# before `_FURTHER_WALKS`.
_DECIDE_RECOVERY_EARLY: Final = Row(
    "provisional verdict",
    interim_verdicts.decide_recovery_early,
    when=[stuck_state_ends_check, unless(_list_lowered_failures)],
    plan=RECOVERY,
    once=True,
)

# Do the actions that never ran at the base bounds run at larger bounds? Does another cluster have a bug?
_SIDE_QUESTIONS: Final[Plan] = [
    Row(
        "later actions",
        subchecks.cover_at_larger_bounds,
        when=[has_missing_actions],
        for_specs=specs_for_missing_actions,
        plan=[COVER_ACTIONS],
    ),
    Block([_DECIDE_RECOVERY_EARLY], when=[leaves_other_clusters_open]),
    OTHER_CLUSTERS,
]

# The walks may have met a model error, such as a counter that overflows.
_REPORT_MODEL_ERROR: Final = Row("model error", walks.raise_model_error, when=[MachineCheck.is_undecided])

_WITH_LOWERED_NUMBERS: Final[Plan] = [
    Row("lowered loss", lowered.search_for_lowered_loss, budget=budgets.FIRST_WALKS, plan=IN_ANOTHER_CLUSTER),
    Row(
        "lowered stuck state",
        lowered.search_for_lowered_stuck_state,
        when=[selects_recovery, unless(has_lowered_loss)],
        plan=[Row("stuck states", harsher.search_for_stuck_state)],
    ),
    # A number such as 6 is lowered too, although the walks can reach it and give a real counterexample.
    Block([_WALKS, _WALKS], when=[has_lowered_loss, _reaches_edit]),
    # No search reaches the real numbers, and a proof is slow to fail. So these two replace the usual rows.
    Block([_ANY_CLUSTER_PROOF], when=[has_lowered_loss]),
    Row(
        "brief proof for all sizes",
        all_sizes_proof.prove_for_all_sizes,
        when=[has_lowered_loss, MachineCheck.is_undecided],
        budget=budgets.ANY_CLUSTER_STEP,
    ),
]

_PREPARE_FOR_LARGER_SIZES: Final[Plan] = [
    Row("announcement", interim_verdicts.publish_verdicts),
    # Look for a state that cannot recover from faults. If its first proof succeeded, `BOUNDED` has already done so.
    Block([EARLY_BRIEF_STUCK_SEARCH], when=[made_short_search]),
    Row("learned lemmas as Python", interim_verdicts.record_learned_source, when=[needed_learner]),
    Block(_WITH_LOWERED_NUMBERS, when=[has_lowered_copy]),
    Block([START_LATER_PARTS], when=[unless(has_lowered_loss)]),
]

_PROVE_FOR_ALL_SIZES: Final = Block(
    [_ANY_CLUSTER_PROOF, replace(_ALL_SIZES_PROOF, plan=())], when=[holds_at_base_bounds, has_general_lemmas]
)
# Without these rows, `right-joinable-apart` of the tests is proved only within bounds.
_WITH_HARSHER_LEMMAS: Final = Block(
    [
        Row("harsher lemmas", find_harsher_lemmas, plan=_GUESS_THEN_LEARN),
        Block([_PROVE_FOR_ALL_SIZES], when=[has_harsher_lemmas]),
    ],
    when=[needs_shortcut, MachineCheck.is_undecided, has_auxiliaries, unless(is_likely_wrong)],
)
# `BOUNDED` may find a proof before it has guessed with history. This keeps that from costing a proof for all sizes,
# as it would for `HEARD` in `test_own_invariants.py`.
_GUESS_WITH_HISTORY_AFTER_ALL: Final = Row(
    "history after all",
    standard_invariants.prove_all_anew,
    when=[MachineCheck.is_undecided, holds_at_base_bounds, has_skipped_history, unless(has_lowered_loss)],
    plan=[Row("first bounds", subchecks.check_base_bounds, plan=[INDUCTION, GUESS_WITH_HISTORY]), _PROVE_FOR_ALL_SIZES],
)
# An invariant of steps has no proof for all sizes, and neither has one that needs learned lemmas. Without this row,
# `Durability` would then hold only within bounds too, as in `test_own_invariants.py`.
_STANDARD_INVARIANTS: Final = Row(
    "standard invariants alone",
    standard_invariants.prove_alone,
    when=[standard_invariants.may_gain_alone, unless(has_lowered_loss)],
    plan=[
        Row("first bounds", subchecks.check_base_bounds, plan=[INDUCTION_WITH_HISTORY, *_GUESS_THEN_LEARN]),
        Row("learned lemmas as Python", interim_verdicts.record_learned_source, when=[needed_learner]),
        _PROVE_FOR_ALL_SIZES,
    ],
)

# Without this row, the policy `at_most_two.py` of the tests takes four times as long, since it needs four records.
_FIRST_LOOK_AT_POLICY: Final = Row(
    "first look",
    subchecks.search_fewest_replicas,
    when=[has_other_policy],
    for_specs=specs_for_wrong_policies,
    plan=[Row("first states", searches.search_large_model, budget=budgets.POLICY_BFS)],
)

MACHINE: Final[Plan] = [
    REPLAY_LAST_TRACE,  # the latest edit may not have fixed the counterexample of the user's previous check
    _FIRST_LOOK_AT_POLICY,
    Row("first bounds", subchecks.check_base_bounds, plan=BOUNDED),  # leaves its results in `check.base_check`
    EndOfStage(holds_at_base_bounds),  # marks a line of the progress display as passed or failed
    Block(
        [*_PREPARE_FOR_LARGER_SIZES, Block(_WITH_AUXILIARIES, when=[has_auxiliaries, unless(has_lowered_loss)])],
        when=[holds_at_base_bounds],
    ),
    Block(_WITH_WRITTEN_LEMMAS, when=[MachineCheck.written_lemmas_suffice, unless(has_lowered_loss)]),
    _WITH_HARSHER_LEMMAS,
    _GUESS_WITH_HISTORY_AFTER_ALL,
    _STANDARD_INVARIANTS,
    Row("invariants for recovery", recovery_all_sizes.pass_on_invariants, when=[selects_recovery]),
    Block(
        [_DECIDE_RECOVERY_EARLY, *_FURTHER_WALKS],
        when=[
            holds_at_base_bounds,
            unless(MachineCheck.written_lemmas_suffice),
            MachineCheck.is_undecided,
            unless(is_likely_wrong),
        ],
    ),
    _REPORT_MODEL_ERROR,
    Block(_SIDE_QUESTIONS, when=[holds_at_base_bounds, unless(is_likely_wrong)]),
]
