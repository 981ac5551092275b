"""The last two phases of every check, which `driver.py` runs after the invariants. Read the two plans at the end first.

`RECOVERY_PHASE` decides `Recoverability`: that no reachable state is stuck, with no way to recover once faults stop.
`FINDINGS` looks for what a verdict of `holds` may hide.

A `Row` has a label for the log, and a function that it calls with the nested `plan` if all conditions under `when`
hold. So the first row of `FINDINGS` reads: if the check would pass, but the model limits its messages in flight, raise
that limit by one and sample for a counterexample. The functions here are those conditions, and each docstring says when
the condition is true. A machine is a user's edited copy of a shipped state machine.
"""

from __future__ import annotations

from typing import Final

from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._decide.groups.conclusion import Conclusion
from tidegauge.checker._decide.groups.rows import Block, Plan, Row
from tidegauge.checker._decide.methods.findings import lost_messages, one_more, shortcuts, stalls, unused_runs, world
from tidegauge.checker._decide.plans import budgets
from tidegauge.checker._decide.plans.conditions import is_large, is_refutable, unless
from tidegauge.checker._decide.plans.recovery import BRIEF_RECOVERY, LISTED_STALL, RECOVERY, STALL_SEARCH
from tidegauge.checker._decide.plans.shared_rows import (
    INDUCTION,
    LONG_SAMPLING,
    SHORT_SEARCH,
    SIDE_SAMPLING,
    TRIAL_SEARCH,
    learner,
)
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec.proof import SIZELESS
from tidegauge.model.language._internal.recovery import RECOVERABILITY

#: The reasons to stop after which neither recovery nor a stuck state is looked for.
_ENDS_ALL: Final = (Stopped.INTERRUPTED, Stopped.TIME_LIMIT, Stopped.FAULT)
#: The reasons to stop that mean that a counterexample has ended a plan.
_AT_FIRST_TRACE: Final = (Stopped.FIRST_FOUND, Stopped.FAIL_FAST, Stopped.REFUTED)


def is_cut_short(check: Conclusion) -> bool:
    """The time limit, Ctrl-C or a model error has ended a plan."""
    return any(reason.stopped in _ENDS_ALL for reason in check.outcome().reasons)


def is_violated(check: Conclusion) -> bool:
    return check.outcome().verdict is Verdict.VIOLATED


def has_stopped_early(check: Conclusion) -> bool:
    """A counterexample has ended the check, as in `check` and in the gate of a machine."""
    if check.recovery and check.recovery.is_refuted:
        return True
    return check.command.may_stop_early and any(reason.stopped in _AT_FIRST_TRACE for reason in check.outcome().reasons)


def lists_a_stall(check: Conclusion) -> bool:
    """The spec lists a run that violates `Recoverability`, and no option chooses a method."""
    expectation = check.spec.expect.get(RECOVERABILITY)
    return bool(expectation and expectation._run) and not check.options.method


def recovers(check: Conclusion) -> bool:
    return check.on_recovery is not None and check.on_recovery.verdict is Verdict.HOLDS


def has_number_for_stalls(check: Conclusion) -> bool:
    """The spec leaves its bounds open and the edit has a constant of 2 or more, so a stuck state may need longer
    logs.
    """
    return stalls.above_the_edit(check.spec) is not None


def has_unlisted_kinds(check: Conclusion) -> bool:
    """Some kind of message always arrives, although the spec does not list it under `reliable`."""
    return check.recovery is not None and check.recovery.with_losses is not None


def stalls_with_losses(check: Conclusion) -> bool:
    return lost_messages.lossy_check(check).is_refuted


def tests_vacuity(check: Conclusion) -> bool:
    """The command asks what a verdict may hide, as `check` and `gate` do."""
    return check.command.tests_vacuity


def is_machine(check: Conclusion) -> bool:
    return traits_of(check.spec.protocol_source).edits() is not None


def lacks_a_lemma(check: Conclusion) -> bool:
    """A machine's induction has failed, and no other method has decided the invariants."""
    return is_machine(check) and bool(check.outcome()._account.failure)


def has_good_verdict(check: Conclusion) -> bool:
    """Every property holds, or at least one does and the spec expects a violation of another."""
    outcome = check.outcome()
    some_hold = any(prop.verdict is Verdict.HOLDS for prop in outcome.invariants)
    return some_hold and (outcome.verdict is Verdict.HOLDS or not check.spec._is_hopeful)


def limits_messages(check: Conclusion) -> bool:
    """Some kind of message has `per_pair`, a limit on how many can be in flight from one actor to another."""
    edits = traits_of(check.spec.protocol_source).edits()
    return bool(edits and edits.world().per_pair())


def would_pass(check: Conclusion) -> bool:
    """The invariants hold, as expected, and the user has not asked for one size by a query or a method."""
    is_default_method = check.spec.method in (SIZELESS, QUICK) and not (check.options.method or check.spec.queries)
    outcome = check.outcome()
    has_invariant = any(not prop.is_about_runs for prop in outcome.invariants)
    return is_default_method and has_invariant and outcome.verdict is Verdict.HOLDS and check.spec._is_hopeful


def crash_reads_new_variable(check: Conclusion) -> bool:
    """A variable that the edit has added may keep a broker from crashing."""
    edits = traits_of(check.spec.protocol_source).edits()
    return bool(edits and edits.world().without_crash())


def has_wider_verdict(check: Conclusion) -> bool:
    """An invariant holds at larger bounds than those that the report shows."""
    return bool(world.wider_scopes(check))


def looks_for_stalls(check: Conclusion) -> bool:
    """The command looks for a stuck state even if `Recoverability` is not selected, as `check --policy` does."""
    return check.command.stalls is not None


def lists_runs(check: Conclusion) -> bool:
    """The spec lists a counterexample under `violated_by`."""
    return any(expectation._run for expectation in check.spec.expect.values())


#: Where an invariant lacks a lemma, the check cannot pass, and a proof of recovery is likely to need that lemma too.
_RECOVERY: Final[Plan] = [
    Row("brief recovery", stalls.decide_recovery, when=[lacks_a_lemma], plan=BRIEF_RECOVERY),
    Row("recovery", stalls.decide_recovery, when=[unless(lacks_a_lemma)], plan=RECOVERY),
]
#: For a spec that selects `Recoverability`.
TURN_OF_RECOVERY: Final[Plan] = [
    Block(
        [
            Row("listed stall", stalls.decide_recovery, when=[lists_a_stall], plan=LISTED_STALL),
            Block(_RECOVERY, when=[unless(lists_a_stall)]),
            Row("longer logs", stalls.in_longer_logs, when=[recovers, has_number_for_stalls], plan=STALL_SEARCH),
            # In these two rows, "losses" are lost messages: they ask whether the design recovers if any can be lost.
            # The first usually only reports a result that the row "recovery" has found already.
            Row("after losses", lost_messages.at_first_bounds, when=[recovers, has_unlisted_kinds], plan=RECOVERY),
            Row(
                "longer logs with losses",
                lost_messages.in_longer_logs,
                when=[recovers, has_unlisted_kinds, has_number_for_stalls, unless(stalls_with_losses)],
                plan=STALL_SEARCH,
            ),
            Row("thresholds", stalls.thresholds, when=[recovers, tests_vacuity]),
        ],
        when=[unless(is_cut_short), unless(has_stopped_early)],
    )
]

#: Decides at fixed bounds whether a shortcut of the original is safe, once its usual lemmas have failed.
_SHORTCUT: Final[Plan] = [
    SHORT_SEARCH,
    INDUCTION,
    Block([*SIDE_SAMPLING, TRIAL_SEARCH, learner(budgets.FIRST_LESSON)], when=[is_refutable]),
]

#: For every spec.
FINDINGS: Final[Plan] = [
    Row("one more message", one_more.search, when=[tests_vacuity, would_pass, limits_messages], plan=LONG_SAMPLING),
    Block(
        [
            Row(
                "blocked crash",
                world.blocked_crash,
                when=[crash_reads_new_variable],
                plan=[SHORT_SEARCH, Block(SIDE_SAMPLING, when=[is_large])],
            ),
            Row("comparison at the verdict's bounds", world.at_larger_bounds, when=[has_wider_verdict]),
        ],
        when=[tests_vacuity, is_machine, has_good_verdict],
    ),
    Row(
        "unasked stall search",
        stalls.unasked,
        when=[looks_for_stalls, unless(is_violated), unless(is_cut_short)],
        plan=STALL_SEARCH,
    ),
    Row("unused runs", unused_runs.unused_runs, when=[lists_runs]),
    Row("comparison with the original", world.with_the_original, when=[tests_vacuity]),
    Row("shortcuts", shortcuts.check_shortcuts, when=[tests_vacuity, is_machine, has_good_verdict], plan=_SHORTCUT),
]
