"""The last two phases of every check, which `driver.py` runs after the invariants.

Suppose that a user adds a request message to a machine (their copy of a shipped model), and its invariants hold.
`RECOVERY_PHASE` then decides `Recoverability`: that no reachable state is stuck, with no way to recover once faults
stop. `FINDINGS` looks for what a pass may hide. For example, the design may be safe only because the model never has
the request and its retry in flight together. Both phases add their results to a `Conclusion`.

Each phase is a list of rows, preceded here by its conditions. `Row(label, function, when=…, plan=…)` calls the function
if all conditions under `when` hold. The function sets up a question, and answers it with the searches and proofs in
`plan`. A `Block` shares conditions among rows.
"""

from __future__ import annotations

from typing import Final

from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.core.result.meaning import is_for_all_sizes
from tidegauge.checker.decide.checks.bounded import BoundedCheck
from tidegauge.checker.decide.checks.conclusion import Conclusion
from tidegauge.checker.decide.checks.rows import Block, Plan, Row
from tidegauge.checker.decide.checks.spec_variants import list_edited_actions, may_rely_on_shortcuts, states_cluster
from tidegauge.checker.decide.choose_plan import leaves_bounds_open
from tidegauge.checker.decide.methods.findings import (
    bounded_verdicts,
    dismissals,
    edited_branches,
    examples,
    hidden_assumptions,
    lost_messages,
    prompt_runs,
    recovery_thresholds,
    shortcuts,
    stuck_states,
    undone,
    unstable,
    unused_runs,
    waiting_calls,
)
from tidegauge.checker.decide.plans import budgets
from tidegauge.checker.decide.plans.conditions import unless, wants_counterexample
from tidegauge.checker.decide.plans.harsher import HARSHER_VERSION, STUCK_VERSION
from tidegauge.checker.decide.plans.recovery_plans import (
    BRIEF_RECOVERY,
    PROMPT_SEARCH,
    RECOVERY,
    REPLAY_LISTED_STUCK_RUN,
    STUCK_STATE_SEARCH,
)
from tidegauge.checker.decide.plans.shared_rows import (
    INDUCTION,
    SHORT_BFS,
    SIDE_SAMPLING,
    TRIAL_BFS,
    learning_row,
)
from tidegauge.checker.kafka.copies import find_edits
from tidegauge.model.language.recovery import RECOVERABILITY

#: The reasons to stop after which neither recovery nor a stuck state is looked for.
_ABORT_REASONS: Final = (Stopped.INTERRUPTED, Stopped.TIME_LIMIT, Stopped.FAULT)
#: The reasons to stop that mean that a counterexample has ended a plan.
_COUNTEREXAMPLE_REASONS: Final = (Stopped.FIRST_FOUND, Stopped.FAIL_FAST, Stopped.REFUTED)


def was_aborted(conclusion: Conclusion) -> bool:
    """The time limit, Ctrl-C or a model error has ended a plan."""
    return any(reason.stopped in _ABORT_REASONS for reason in conclusion.build_outcome().reasons)


def tests_vacuity(conclusion: Conclusion) -> bool:
    """The command asks what a verdict may hide, as `check` and `gate` do."""
    return conclusion.command.tests_vacuity


def is_machine(conclusion: Conclusion) -> bool:
    """The spec is about an edited copy of a shipped model. Only such a spec has `_edits`."""
    return conclusion.spec._is_machine


# Deciding `Recoverability`


def has_stopped_early(conclusion: Conclusion) -> bool:
    """A stuck state is known already, or another counterexample has ended a command that needs only one."""
    if conclusion.recovery and conclusion.recovery.is_refuted:
        return True
    return conclusion.command.may_stop_early and any(
        reason.stopped in _COUNTEREXAMPLE_REASONS for reason in conclusion.build_outcome().reasons
    )


def lists_stuck_run(conclusion: Conclusion) -> bool:
    """The spec lists a run that violates `Recoverability`, and no option chooses a method."""
    expectation = conclusion.spec.expect.get(RECOVERABILITY)
    return bool(expectation and expectation._run) and not conclusion.options.method


def has_slow_steps(conclusion: Conclusion) -> bool:
    return conclusion.recovery is not None and prompt_runs.has_slow_steps(conclusion.recovery)


def recovery_holds(conclusion: Conclusion) -> bool:
    return conclusion.recovery_verdict is not None and conclusion.recovery_verdict.verdict is Verdict.HOLDS


def recovery_holds_within_bounds(conclusion: Conclusion) -> bool:
    verdict = conclusion.recovery_verdict
    return verdict is not None and verdict.verdict is Verdict.HOLDS and not is_for_all_sizes(verdict._bounds)


def has_open_bounds(conclusion: Conclusion) -> bool:
    """The checker has chosen a machine's bounds, and so may search larger ones.

    For example, a leader that wrongly stops writing at three records does not look stuck if its log is then full.
    """
    return is_machine(conclusion) and leaves_bounds_open(conclusion.spec, conclusion.options, conclusion.command)


def needs_accepted_bounds(conclusion: Conclusion) -> bool:
    """A design would pass on such bounds."""
    return has_open_bounds(conclusion) and has_good_verdict(conclusion)


def assumes_reliable_messages(conclusion: Conclusion) -> bool:
    """The model never loses some kind of message, although the spec does not list that kind under `reliable`.

    Only in that case has the driver prepared a `lossy_check`, in which those messages can be lost.
    """
    return conclusion.recovery is not None and conclusion.recovery.lossy_check is not None


def is_settled_with_lost_messages(conclusion: Conclusion) -> bool:
    check = lost_messages.lossy_check_of(conclusion)
    return check.is_refuted or bool(check.proof and is_for_all_sizes(check.proof._bounds))


def is_unlikely_to_pass(conclusion: Conclusion) -> bool:
    """A machine's invariants are undecided after a failed induction, or it fails with lowered numbers."""
    outcome = conclusion.build_outcome()
    return is_machine(conclusion) and (outcome._account.has_failed_proof or bool(outcome._lowered_traces))


#: `RECOVERY` looks for a stuck state and for a proof, and `BRIEF_RECOVERY` gives up on the proof sooner. That is enough
#: where an invariant lacks a lemma: the check cannot pass, and a proof of recovery is likely to need that lemma too.
#: It is also used after a run with lowered numbers, where a proof is unlikely to exist.
_RECOVERY: Final[Plan] = [
    Row("prompt versions", prompt_runs.search_each_version, when=[has_slow_steps], plan=PROMPT_SEARCH),
    Row("brief recovery", stuck_states.decide_recovery, when=[is_unlikely_to_pass], plan=BRIEF_RECOVERY),
    Row("recovery", stuck_states.decide_recovery, when=[unless(is_unlikely_to_pass)], plan=RECOVERY),
]
#: For a spec that selects `Recoverability`. If it holds, the later rows ask whether that is due only to short logs or
#: reliable messages. `STUCK_STATE_SEARCH` samples for a stuck state (a "stall"), and tries no proof.
# Without this row, KAFKA-12996 is not found, since its faulty branch needs four records.
_EDITED_BRANCHES: Final = Row("edited branches", edited_branches.search_after_branches, budget=budgets.BRANCH_SAMPLE)

RECOVERY_PHASE: Final[Plan] = [
    Block(
        [
            Row("listed stall", stuck_states.decide_recovery, when=[lists_stuck_run], plan=REPLAY_LISTED_STUCK_RUN),
            Block(_RECOVERY, when=[unless(lists_stuck_run)]),
            Row(
                "longer logs",
                stuck_states.search_longer_logs,
                when=[recovery_holds_within_bounds, has_open_bounds],
                plan=[*STUCK_STATE_SEARCH, _EDITED_BRANCHES],
            ),
            # A proof for all sizes does not cover the prompt runs of longer logs.
            Row(
                "longer prompt runs",
                prompt_runs.search_longer_logs,
                when=[recovery_holds, unless(recovery_holds_within_bounds), has_slow_steps, has_open_bounds],
                plan=PROMPT_SEARCH,
            ),
            # A follower that sends a request once and then waits is stuck if the request is lost. These two rows
            # look for such a state.
            Row(
                "after losses",
                lost_messages.check_at_base_bounds,
                when=[recovery_holds, assumes_reliable_messages],
                plan=RECOVERY,
            ),
            Row(
                "longer logs with losses",
                lost_messages.search_longer_logs,
                when=[
                    recovery_holds,
                    assumes_reliable_messages,
                    has_open_bounds,
                    unless(is_settled_with_lost_messages),
                ],
                plan=STUCK_STATE_SEARCH,
            ),
            # Report comparisons such as `offset > 5` that the bounds of the proof are too small to trigger.
            Row("thresholds", recovery_thresholds.check_thresholds, when=[recovery_holds, tests_vacuity]),
        ],
        when=[unless(was_aborted), unless(has_stopped_early)],
    )
]


# Finding what a pass may hide


def is_violated(conclusion: Conclusion) -> bool:
    return conclusion.build_outcome().verdict is Verdict.VIOLATED


def has_good_verdict(conclusion: Conclusion) -> bool:
    """There is a `holds` to warn about: all properties hold, or some do and the spec expects another to fail."""
    outcome = conclusion.build_outcome()
    some_hold = any(prop.verdict is Verdict.HOLDS for prop in outcome.invariants)
    return some_hold and (outcome.verdict is Verdict.HOLDS or not conclusion.spec._expects_all_to_hold)


def limits_messages(conclusion: Conclusion) -> bool:
    """Some kind of message has `per_pair`, a limit on how many can be in flight from one actor to another."""
    edits = find_edits(conclusion.spec)
    return bool(edits and edits.fault_model().per_pair())


def needs_harsher_versions(conclusion: Conclusion) -> bool:
    """A machine with an edit or a further property would pass. No method or expectation spares it."""
    spec = conclusion.spec
    edits = find_edits(spec)
    if not edits or not has_good_verdict(conclusion):
        return False
    return may_rely_on_shortcuts(spec, list_edited_actions(spec, conclusion.build_outcome()._account))


def needs_more_calls(conclusion: Conclusion) -> bool:
    """A design with `await` would pass, and the user has not stated how many calls can wait."""
    spec = conclusion.spec
    if not has_good_verdict(conclusion):
        return False
    return waiting_calls.has_calls(spec) and not waiting_calls.states_waiting_calls(spec)


def asks_for_any_cluster(conclusion: Conclusion) -> bool:
    return conclusion.tried_all_sizes and conclusion.spec._expects_all_to_hold and not states_cluster(conclusion.spec)


def crash_reads_new_variable(conclusion: Conclusion) -> bool:
    """A variable that the edit has added may keep a broker from crashing."""
    edits = find_edits(conclusion.spec)
    return bool(edits and edits.fault_model().crash_blocking_states())


def holds_beyond_shown_bounds(conclusion: Conclusion) -> bool:
    """An invariant holds at larger bounds than those that the report shows."""
    return bool(hidden_assumptions.unreported_scopes(conclusion))


def wants_stuck_state_search(conclusion: Conclusion) -> bool:
    """A spec that expects a violation admits a fault already."""
    spec = conclusion.spec
    return conclusion.command.seeks_stuck_state and spec._expects_all_to_hold and stuck_states.omits_recovery(spec)


def lists_runs(conclusion: Conclusion) -> bool:
    """The spec lists a counterexample under `violated_by`."""
    return any(expectation._run for expectation in conclusion.spec.expect.values())


#: The shipped model takes shortcuts. For example, it forgets a request in flight that would be rejected anyway. An edit
#: may keep that request valid, and forgetting it could then hide a bug. This plan decides whether such a state is
#: reachable, by breadth-first searches (BFS), induction and sampling, and as a last resort by learning new lemmas.
_SHORTCUT: Final[Plan] = [
    SHORT_BFS,
    INDUCTION,
    Block([*SIDE_SAMPLING, TRIAL_BFS, learning_row(budgets.FIRST_LEARNING)], when=[wants_counterexample]),
]

WITHOUT_SHORTCUTS: Final = Row("without shortcuts", undone.check_without_shortcuts, plan=HARSHER_VERSION)
STUCK_CLUSTERS: Final = Row(
    "stuck in other clusters",
    stuck_states.search_other_clusters,
    when=[has_good_verdict, recovery_holds, asks_for_any_cluster],
    plan=STUCK_VERSION,
)
STABILITY: Final = Row(
    "stability", unstable.find_disturbing_steps, when=[has_good_verdict, recovery_holds], plan=SIDE_SAMPLING
)
#: A worker may rehearse these rows, so `ahead.py` lists all that they read of earlier results.
HARSHER_VERSIONS: Final = Block(
    [WITHOUT_SHORTCUTS, STUCK_CLUSTERS, STABILITY], when=[tests_vacuity, needs_harsher_versions]
)

# Without this row, a lock that admits three threads passes, since only two of them can wait.
_MORE_CALLS: Final = Row(
    "more waiting calls",
    waiting_calls.search_with_more_calls,
    when=[tests_vacuity, needs_more_calls],
    plan=HARSHER_VERSION,
)
#: The rows that can overturn a proof of the invariants, which `certify` runs too.
REFUTATIONS: Final[Plan] = [Block([WITHOUT_SHORTCUTS], when=[needs_harsher_versions]), _MORE_CALLS]

FINDINGS: Final[Plan] = [
    HARSHER_VERSIONS,
    _MORE_CALLS,
    Block(
        [
            # An edit may lose no record only because it keeps a broker from crashing. Look for such a state.
            Row(
                "blocked crash",
                hidden_assumptions.search_for_blocked_crash,
                when=[crash_reads_new_variable],
                plan=[SHORT_BFS, Block(SIDE_SAMPLING, when=[BoundedCheck.exceeds_short_search])],
            ),
            # A new guard such as `offset < 5` forbids nothing in the short logs that the report shows, but a proof for
            # longer logs may rely on it. Report that.
            Row(
                "comparison at the verdict's bounds",
                hidden_assumptions.compare_at_larger_bounds,
                when=[holds_beyond_shown_bounds],
            ),
        ],
        when=[tests_vacuity, is_machine, has_good_verdict],
    ),
    Row(
        "unasked stall search",
        stuck_states.search_although_unselected,
        when=[wants_stuck_state_search, unless(is_violated), unless(was_aborted)],
        plan=STUCK_STATE_SEARCH,
    ),
    # Warn of listed counterexamples that the check did not use.
    Row("unused runs", unused_runs.warn_of_unused_runs, when=[lists_runs]),
    # Report where the user's code restricts the shipped rules, since fewer runs can hide a bug.
    Row("comparison with the original", hidden_assumptions.compare_with_original, when=[tests_vacuity]),
    Row("dismissals", dismissals.dismiss_excluded, when=[tests_vacuity, is_machine]),
    Row("shortcuts", shortcuts.check_shortcuts, when=[tests_vacuity, is_machine, has_good_verdict], plan=_SHORTCUT),
    Row("chosen bounds", bounded_verdicts.mark_bounded_verdicts, when=[needs_accepted_bounds]),
    Row("examples", examples.add_examples, when=[tests_vacuity, is_machine]),
]
