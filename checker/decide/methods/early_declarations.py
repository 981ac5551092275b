"""Tells a waiting user what is known of an edit, and what to declare or rewrite, before any long proof begins."""

from __future__ import annotations

from dataclasses import replace

from tidegauge.checker.base.notes import Provisional, report_interim_result
from tidegauge.checker.base.text import listed
from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.decide.checks.bounded import BoundedCheck
from tidegauge.checker.decide.methods.findings.dismissals import add_guesses, dismiss_provisionally
from tidegauge.checker.decide.methods.findings.examples import find_examples
from tidegauge.checker.decide.partial_results import current_results
from tidegauge.checker.kafka.restrictions.design import COMPARING, design_of, raise_bounds_above_constants
from tidegauge.checker.spec.proof import ALL_SIZES
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.checker.spec.symbolic import fixed_fault_counts, lifted_bounds
from tidegauge.model.errors import ModelError


def announce_declarations(check: BoundedCheck) -> None:
    """Compare the edit with the original. The proof may yet change what lemmas dismiss."""
    if (
        check.spec
        and check.edits
        and not check.edits.is_unedited
        and check.is_announced
        and current_results().announcer
    ):
        # A proof for all sizes will need the comparison at larger bounds, so make that one, unless it is much slower.
        is_shared = check.spec.method == ALL_SIZES and check.edits.largest_number() <= 2
        any_size = lifted_bounds(check.spec, fixed_fault_counts(check.spec)) if is_shared else ()
        with check.stages.show_side_work("Comparing with the original"), check.clock.phase(COMPARING):
            findings = replace(design_of(check.spec, any_size=any_size), recovers=check.recovery is not None)
            keys = [difference.key for difference in findings.differences]
            compared_spec = raise_bounds_above_constants(check.spec, any_size)  # its steps are staged and compared
            dismissals = dismiss_provisionally(add_guesses(compared_spec, check.notes.auxiliaries), keys)
            findings = replace(findings, found=(*findings.found, *dismissals))
            findings = replace(findings, found=(*findings.found, *find_examples(check.spec, findings)))
        warnings = [
            *(finding.text for finding in findings.warn_of_restrictions()),
            findings.text(FindingKind.UNDECLARED),
        ]
        if text := " ".join(warnings).strip():
            report_interim_result(check.clock.observer, Provisional(f"So far, provisionally: {text}"))


def announce_open_invariants(check: BoundedCheck) -> None:
    """Say what is known before the search for lemmas, which may take minutes."""
    if check.is_announced and current_results().announcer:
        names = listed([invariant.name for invariant in check.invariants_to_prove])
        facts = f"no search has found a violation, and the written lemmas do not prove {names}"
        text = f"So far: {facts}. Still open: further lemmas and longer searches."
        report_interim_result(check.clock.observer, Provisional(text))


def announce_refusal(check: BoundedCheck) -> None:
    """Say if an edited action has no symbolic form, which the proof for all sizes would find only much later."""
    from tidegauge.checker.kafka.restrictions.edited_steps import stage_edited_actions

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
