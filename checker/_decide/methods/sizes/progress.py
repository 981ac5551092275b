"""Methods that show what a check of all sizes knows so far. They yield no evidence of their own."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace

from tidegauge.checker._base.notes import tell_decided
from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._core.evidence.verdict import Evidence
from tidegauge.checker._core.results.outcome import InvariantOutcome, unfinished
from tidegauge.checker._decide.groups.all_sizes import AllSizesCheck
from tidegauge.checker._decide.groups.machine import MachineCheck
from tidegauge.checker._decide.groups.recovery import FAILURES
from tidegauge.checker._decide.groups.rows import Plan
from tidegauge.checker._decide.methods.learning import written_down


def announce(check: AllSizesCheck, *further: InvariantOutcome) -> None:
    """Hand the observer the verdicts so far, which a gate reports if it has to stop this process."""
    so_far = unfinished((), Stopped.INTERRUPTED)
    tell_decided(check.clock.observer, replace(so_far, invariants=(*check.verdicts, *further), _advice=check.covered()))


def learned_source(check: MachineCheck) -> None:
    """Note the learned lemmas as Python, for the report and for the proof for all sizes."""
    check.own.note(suggestion=written_down(check.own))


def provisional_verdict(check: AllSizesCheck, plan: Plan) -> Iterator[Evidence]:
    """Decide `Recoverability` before its turn, and show what is known. Only a stuck state ends the check."""
    assert check.recovery is not None
    with suppress(*FAILURES):  # the row "recovery" reports them later
        check.recovery.settled(plan)
    yield from check.recovery.early(())  # no rows: this only passes on a stuck state or a limit
    if found := check.recovery.proof:
        check.recovery.announce()
        announce(check, found)
