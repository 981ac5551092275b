"""Searches a copy of a machine with lowered numbers, before any proof for the real numbers is tried."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from typing import Final

from tidegauge.checker.checks.machine import MachineCheck
from tidegauge.checker.checks.rows import MethodResult, Plan
from tidegauge.checker.checks.spec_variants import BOUNDS_ERRORS, derive_spec
from tidegauge.checker.methods.harsher import MANY_CRASHES, check_version, search_for_loss
from tidegauge.checker.methods.larger_ctis import is_inductive
from tidegauge.checker.review.lowered_runs import report_lowered_run
from tidegauge.model.language.recovery import RECOVERABILITY

_TITLE: Final = "Searching with lowered numbers"


def search_for_lowered_loss(check: MachineCheck, max_states: int, plan: Plan) -> Iterator[MethodResult]:
    assert check.lowered is not None
    spec = check.lowered.spec_for_paths
    with check.stages.show_side_work(_TITLE), suppress(*BOUNDS_ERRORS):
        if not is_inductive(check, spec) and (result := search_for_loss(check, spec, max_states, plan)).violation:
            yield report_lowered_run(check.spec, result.trace, check.clock.observer)


def search_for_lowered_stuck_state(check: MachineCheck, plan: Plan) -> Iterator[MethodResult]:
    """A state that only lacks an epoch is not stuck, so the search has epochs to spare."""
    assert check.lowered is not None
    spec = check.lowered.spec_for_paths
    bounds = {"epochs": spec.all_bounds()["epochs"] + 2}
    if check.edits.may_count() and "crashes" in check.symbolic_bounds:
        bounds["crashes"] = MANY_CRASHES
    with check.stages.show_side_work(_TITLE):
        result = check_version(derive_spec(spec, bounds, [RECOVERABILITY]), plan, check.options, check.clock)
    if result.violation:
        yield report_lowered_run(check.spec, result.trace, check.clock.observer)
