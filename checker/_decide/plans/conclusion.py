"""The last two phases of every check, which `driver.py` runs after the invariants. Read the two plans at the end first.

`RECOVERY_PHASE` decides `Recoverability`: that no reachable state is stuck, with no way to recover once faults stop.
`FINDINGS` looks for what a verdict of `holds` may hide. Both add to a `Conclusion`, which holds the results so far and
combines them in `build_outcome`.

A `Row` has a label for the log, and a function that it calls with the nested `plan` if all conditions under `when`
hold. So the first row of `FINDINGS` reads: if the check would pass, but the model limits its messages in flight, raise
that limit by one and sample for a counterexample. A `Block` shares conditions among rows. The functions here are those
conditions, and each docstring says when the condition is true. A machine is a user's edited copy of a shipped state
machine, and only a machine has `spec._edits`.

The nested plans use two kinds of search. `SHORT_BFS` and the longer `TRIAL_BFS` search breadth first, up to a fixed
number of states. `SIDE_SAMPLING` and the longer `LONG_SAMPLING` get deeper by discarding most states, so they can find
a bug but prove nothing.
"""

from __future__ import annotations

from typing import Final

from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.conclusion import Conclusion
from tidegauge.checker._decide.groups.rows import Block, Plan, Row
from tidegauge.checker._decide.methods.findings import (
    extra_message,
    hidden_assumptions,
    lost_messages,
    shortcuts,
    stuck_states,
    unused_runs,
)
from tidegauge.checker._decide.plans import budgets
from tidegauge.checker._decide.plans.conditions import unless, wants_counterexample
from tidegauge.checker._decide.plans.recovery_plans import (
    BRIEF_RECOVERY,
    RECOVERY,
    REPLAY_LISTED_STUCK_RUN,
    STUCK_STATE_SEARCH,
)
from tidegauge.checker._decide.plans.shared_rows import (
    INDUCTION,
    LONG_SAMPLING,
    SHORT_BFS,
    SIDE_SAMPLING,
    TRIAL_BFS,
    learning_row,
)
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec.proof import SIZELESS
from tidegauge.model.language._internal.recovery import RECOVERABILITY

#: The reasons to stop after which neither recovery nor a stuck state is looked for.
_ABORT_REASONS: Final = (Stopped.INTERRUPTED, Stopped.TIME_LIMIT, Stopped.FAULT)
#: The reasons to stop that mean that a counterexample has ended a plan.
_COUNTEREXAMPLE_REASONS: Final = (Stopped.FIRST_FOUND, Stopped.FAIL_FAST, Stopped.REFUTED)


def was_aborted(conclusion: Conclusion) -> bool:
    """The time limit, Ctrl-C or a model error has ended a plan."""
    return any(reason.stopped in _ABORT_REASONS for reason in conclusion.build_outcome().reasons)


def is_violated(conclusion: Conclusion) -> bool:
    return conclusion.build_outcome().verdict is Verdict.VIOLATED


def has_stopped_early(conclusion: Conclusion) -> bool:
    """A counterexample has ended the check, as in `check` and in the gate of a machine."""
    if conclusion.recovery and conclusion.recovery.is_refuted:
        return True
    return conclusion.command.may_stop_early and any(
        reason.stopped in _COUNTEREXAMPLE_REASONS for reason in conclusion.build_outcome().reasons
    )


def lists_stuck_run(conclusion: Conclusion) -> bool:
    """The spec lists a run that violates `Recoverability`, and no option chooses a method."""
    expectation = conclusion.spec.expect.get(RECOVERABILITY)
    return bool(expectation and expectation._run) and not conclusion.options.method


def recovery_holds(conclusion: Conclusion) -> bool:
    return conclusion.recovery_verdict is not None and conclusion.recovery_verdict.verdict is Verdict.HOLDS


def needs_longer_logs(conclusion: Conclusion) -> bool:
    """The spec leaves its bounds open and the edit has a constant of 2 or more, so a stuck state may need longer
    logs.
    """
    return stuck_states.spec_above_edited_constants(conclusion.spec) is not None


def assumes_reliable_messages(conclusion: Conclusion) -> bool:
    """Some kind of message always arrives, although the spec does not list it under `reliable`."""
    return conclusion.recovery is not None and conclusion.recovery.lossy_check is not None


def is_stuck_after_message_loss(conclusion: Conclusion) -> bool:
    return lost_messages.lossy_check_of(conclusion).is_refuted


def tests_vacuity(conclusion: Conclusion) -> bool:
    """The command asks what a verdict may hide, as `check` and `gate` do."""
    return conclusion.command.tests_vacuity


def is_machine(conclusion: Conclusion) -> bool:
    return conclusion.spec._edits is not None


def lacks_a_lemma(conclusion: Conclusion) -> bool:
    """A machine's induction has failed, and no other method has decided the invariants."""
    # `failure` is the report's explanation of the failed proof, and is empty if there is none.
    return is_machine(conclusion) and bool(conclusion.build_outcome()._account.failure)


def has_good_verdict(conclusion: Conclusion) -> bool:
    """Every property holds, or at least one does and the spec expects a violation of another."""
    outcome = conclusion.build_outcome()
    some_hold = any(prop.verdict is Verdict.HOLDS for prop in outcome.invariants)
    return some_hold and (outcome.verdict is Verdict.HOLDS or not conclusion.spec._expects_all_to_hold)


def limits_messages(conclusion: Conclusion) -> bool:
    """Some kind of message has `per_pair`, a limit on how many can be in flight from one actor to another."""
    edits = conclusion.spec._edits
    return bool(edits and edits.fault_model().per_pair())


def would_pass(conclusion: Conclusion) -> bool:
    """The invariants hold, as expected, and the user has not asked for one size by a query or a method."""
    # `SIZELESS` is the method "all-sizes", and `is_about_runs` marks a property that is not an invariant.
    is_default_method = conclusion.spec.method in (SIZELESS, QUICK) and not (
        conclusion.options.method or conclusion.spec.queries
    )
    outcome = conclusion.build_outcome()
    has_invariant = any(not prop.is_about_runs for prop in outcome.invariants)
    return (
        is_default_method
        and has_invariant
        and outcome.verdict is Verdict.HOLDS
        and conclusion.spec._expects_all_to_hold
    )


def crash_reads_new_variable(conclusion: Conclusion) -> bool:
    """A variable that the edit has added may keep a broker from crashing."""
    edits = conclusion.spec._edits
    return bool(edits and edits.fault_model().crash_blocking_states())


def holds_beyond_shown_bounds(conclusion: Conclusion) -> bool:
    """An invariant holds at larger bounds than those that the report shows."""
    return bool(hidden_assumptions.unreported_scopes(conclusion))


def wants_stuck_state_search(conclusion: Conclusion) -> bool:
    """The command looks for a stuck state even if `Recoverability` is not selected, as `check --policy` does."""
    return conclusion.command.stalls is not None


def lists_runs(conclusion: Conclusion) -> bool:
    """The spec lists a counterexample under `violated_by`."""
    return any(expectation._run for expectation in conclusion.spec.expect.values())


#: `RECOVERY` looks for a stuck state and for a proof, and `BRIEF_RECOVERY` gives up on the proof sooner. That is enough
#: where an invariant lacks a lemma: the check cannot pass, and a proof of recovery is likely to need that lemma too.
_RECOVERY: Final[Plan] = [
    Row("brief recovery", stuck_states.decide_recovery, when=[lacks_a_lemma], plan=BRIEF_RECOVERY),
    Row("recovery", stuck_states.decide_recovery, when=[unless(lacks_a_lemma)], plan=RECOVERY),
]
#: For a spec that selects `Recoverability`. If it holds, the later rows ask whether that is due only to short logs or
#: reliable messages. `STUCK_STATE_SEARCH` samples for a stuck state (a "stall"), and tries no proof.
RECOVERY_PHASE: Final[Plan] = [
    Block(
        [
            Row("listed stall", stuck_states.decide_recovery, when=[lists_stuck_run], plan=REPLAY_LISTED_STUCK_RUN),
            Block(_RECOVERY, when=[unless(lists_stuck_run)]),
            Row(
                "longer logs",
                stuck_states.search_longer_logs,
                when=[recovery_holds, needs_longer_logs],
                plan=STUCK_STATE_SEARCH,
            ),
            # In these two rows, "losses" are lost messages: they ask whether the design recovers if any can be lost.
            # The first usually only reports a result that the row "recovery" has found already.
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
                    needs_longer_logs,
                    unless(is_stuck_after_message_loss),
                ],
                plan=STUCK_STATE_SEARCH,
            ),
            # Report comparisons such as `offset > 5` that the bounds of the proof are too small to trigger.
            Row("thresholds", stuck_states.record_unreached_thresholds, when=[recovery_holds, tests_vacuity]),
        ],
        when=[unless(was_aborted), unless(has_stopped_early)],
    )
]

#: A shortcut is a simplification in the shipped machine that is safe only while certain states are unreachable. This
#: plan decides at fixed bounds whether the edit reaches them, once the shortcut's usual lemmas have failed. It tries
#: induction with all handwritten lemmas, and as a last resort learns new lemmas from sampled states.
_SHORTCUT: Final[Plan] = [
    SHORT_BFS,
    INDUCTION,
    Block([*SIDE_SAMPLING, TRIAL_BFS, learning_row(budgets.FIRST_LEARNING)], when=[wants_counterexample]),
]

#: For every spec.
FINDINGS: Final[Plan] = [
    Row(
        "one more message",
        extra_message.search_with_extra_message,
        when=[tests_vacuity, would_pass, limits_messages],
        plan=LONG_SAMPLING,
    ),
    Block(
        [
            # An edit may lose no record only because it keeps a broker from crashing. Look for such a state.
            Row(
                "blocked crash",
                hidden_assumptions.search_for_blocked_crash,
                when=[crash_reads_new_variable],
                plan=[SHORT_BFS, Block(SIDE_SAMPLING, when=[BoundedCheck.exceeds_short_search])],
            ),
            # Warn of what the edit assumes only at those larger bounds.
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
    Row("shortcuts", shortcuts.check_shortcuts, when=[tests_vacuity, is_machine, has_good_verdict], plan=_SHORTCUT),
]
