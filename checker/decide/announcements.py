"""Tells a waiting user what is known, and what to rewrite, before a long proof begins."""

from __future__ import annotations

from tidegauge.checker.base.notes import Provisional, report_interim_result
from tidegauge.checker.base.text import listed
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.partial_results import current_results
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.checker.spec.symbolic import fixed_fault_counts, lifted_bounds
from tidegauge.model.errors import ModelError


def announce_open_invariants(check: BoundedCheck) -> None:
    """Say what is known before the search for lemmas, which may take minutes."""
    if check.is_announced and current_results().announcer:
        names = listed([invariant.name for invariant in check.invariants_to_prove])
        facts = f"no search has found a violation, and the written lemmas do not prove {names}"
        text = f"So far: {facts}. Still open: further lemmas and longer searches."
        report_interim_result(check.clock.observer, Provisional(text))


def announce_refusal(check: BoundedCheck) -> None:
    """Say if an edited action has no symbolic form, which the proof for all sizes would find only much later."""
    from tidegauge.checker.kafka.differences.edited_steps import stage_edited_actions

    spec = check.spec
    assert spec is not None
    assert check.edits is not None
    fixed_bounds = spec.all_bounds().keys() - lifted_bounds(spec, fixed_fault_counts(spec))
    try:
        with check.clock.phase("staging"), prints_aside():
            stage_edited_actions(spec, fixed_bounds, {*spec.vocabulary().actions} - {*check.edits.actions()})
    except ModelError as error:
        report_interim_result(
            check.clock.observer, Provisional(f"So far: there will be no proof for all sizes. {error}")
        )
