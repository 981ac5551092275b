"""Publishes what a check for all sizes knows so far, before it starts on work that may take much longer.

The plan `MACHINE` calls these functions once the invariants hold at small bounds. If `tidegauge gate`
later has to stop the check's process, it can still report the verdicts that were published.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace

from tidegauge.checker.base.notes import report_partial_outcome
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.checks.checklist import RECOVERY_TITLE
from tidegauge.checker.checks.machine import MachineCheck
from tidegauge.checker.checks.recovery_check import RECOVERY_ERRORS
from tidegauge.checker.checks.rows import Plan
from tidegauge.checker.core.result.evidence.verdict import Evidence
from tidegauge.checker.core.result.outcome import InvariantOutcome, unfinished
from tidegauge.checker.methods.learning import learned_lemmas_as_python


def publish_verdicts(check: MachineCheck, *extra_verdicts: InvariantOutcome) -> None:
    """Hand the observer the outcome to report if this process is stopped from now on."""
    # Start from an interrupted outcome without properties. The advice says within which bounds each invariant is proved
    # so far.
    empty_outcome = unfinished((), Stopped.INTERRUPTED)
    report_partial_outcome(
        check.clock.observer,
        replace(empty_outcome, invariants=(*check.verdicts, *extra_verdicts), _advice=check.describe_bounded_proofs()),
    )


def record_learned_source(check: MachineCheck) -> None:
    """Record the automatically learned lemmas as Python source, for the report and for the proof for all sizes."""
    # `base_check` is the check at small fixed bounds with which a check for all sizes begins.
    check.base_check.update_notes(suggestion=learned_lemmas_as_python(check.base_check))


def decide_recovery_early(check: MachineCheck, plan: Plan) -> Iterator[Evidence]:
    """Decide `Recoverability` now, and not last as usual, and publish a proof.

    The property says that the partition can always recover once faults stop. A stuck state refutes it, and ends the
    whole check. The `plan` lists the searches and proofs to try.
    """
    assert check.recovery is not None
    # An error is raised again at the property's usual turn.
    with check.stages.show_side_work(RECOVERY_TITLE), suppress(*RECOVERY_ERRORS):
        check.recovery.decide_once(plan)
    # An empty plan runs nothing. This call only passes on a stuck state or a resource limit.
    yield from check.recovery.run_early(())
    if recovery_proof := check.recovery.proof:
        check.recovery.announce()
        publish_verdicts(check, recovery_proof)
