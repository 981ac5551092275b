"""The second phase of a check, which `driver.py` runs after the invariants.

It decides `Recoverability`: that no reachable state is stuck, with no way to recover once faults stop. Each row sets up
a question on the `Conclusion`, and answers it with the searches and proofs in its `plan`.
"""

from __future__ import annotations

from typing import Final

from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.rows import Block, Plan, Row
from tidegauge.checker.decide.recovery_verdict import decide_recovery
from tidegauge.checker.methods.plans.conditions import unless
from tidegauge.checker.methods.plans.recovery_plans import (
    BRIEF_RECOVERY,
    RECOVERY,
    REPLAY_LISTED_STUCK_RUN,
)
from tidegauge.checker.review.conditions import (
    is_machine,
    was_aborted,
)
from tidegauge.checker.review.plan import AFTER_RECOVERY
from tidegauge.checker.review.thresholds.prompt_runs import PROMPT_VERSIONS
from tidegauge.model.language.recovery import RECOVERABILITY

#: The reasons to stop that mean that a counterexample has ended a plan.
_COUNTEREXAMPLE_REASONS: Final = (Stopped.FIRST_FOUND, Stopped.FAIL_FAST, Stopped.REFUTED)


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


def is_unlikely_to_pass(conclusion: Conclusion) -> bool:
    """A machine's invariants are undecided after a failed induction, or it fails with lowered numbers."""
    outcome = conclusion.build_outcome()
    return is_machine(conclusion) and (outcome._account.has_failed_proof or bool(outcome._lowered_traces))


#: `RECOVERY` looks for a stuck state and for a proof, and `BRIEF_RECOVERY` gives up on the proof sooner. That is enough
#: where an invariant lacks a lemma: the check cannot pass, and a proof of recovery is likely to need that lemma too.
#: It is also used after a run with lowered numbers, where a proof is unlikely to exist.
_RECOVERY: Final[Plan] = [
    PROMPT_VERSIONS,
    Row("brief recovery", decide_recovery, when=[is_unlikely_to_pass], plan=BRIEF_RECOVERY),
    Row("recovery", decide_recovery, when=[unless(is_unlikely_to_pass)], plan=RECOVERY),
]

RECOVERY_PHASE: Final[Plan] = [
    Block(
        [
            Row("listed stall", decide_recovery, when=[lists_stuck_run], plan=REPLAY_LISTED_STUCK_RUN),
            Block(_RECOVERY, when=[unless(lists_stuck_run)]),
            *AFTER_RECOVERY,
        ],
        when=[unless(was_aborted), unless(has_stopped_early)],
    )
]
