"""Tells a waiting user what to declare, before any long proof begins."""

from __future__ import annotations

from dataclasses import replace

from tidegauge.checker.base.notes import Provisional, report_interim_result
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.checklist import COMPARING
from tidegauge.checker.checks.partial_results import current_results
from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.review.comparison.design import design_of
from tidegauge.checker.review.comparison.dismissals import add_guesses, dismiss_provisionally
from tidegauge.checker.review.comparison.examples import find_examples
from tidegauge.checker.review.scopes import raise_bounds_above_constants
from tidegauge.checker.spec.proof import ALL_SIZES
from tidegauge.checker.spec.symbolic import fixed_fault_counts, lifted_bounds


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
