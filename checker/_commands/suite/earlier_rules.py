"""Keeps an upgrade from release 0.2.0 from failing a user's CI check (`tidegauge gate`) over outdated numbers.

Suppose that a user's spec extends a shipped spec, and expects 1,000 states. The shipped spec has since gained delayed
messages, so the check now finds 5,000 states, with the same verdicts. `gate.py` then gets the spec as it was in 0.2.0
from `on_earlier_rules`, and checks that too. If it has 1,000 states, `excused` turns the failure into a notice that
asks for an update. The spec's list of actions that never run (`never_enabled`) is treated in the same way.

A `SpecResult` has a finding for each expectation of the spec. Its `surprises` are the findings that were not as
expected, and its `notices` are remarks that do not fail the check.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from tidegauge.checker._commands.suite.judgement import About, Finding, Kind, SpecResult
from tidegauge.checker.spec import LEAST_COUNT, Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.keys import FEATURES, VARIANT
from tidegauge.checker.spec.shipped import shipped_name

# A count differs, an action unexpectedly never runs, or an action that is listed as never enabled does run.
_EXCUSABLE_KINDS: Final = (Kind.COUNTS, Kind.IDLE, Kind.NOT_IDLE)
#: How the names begin of the specs of 0.2.0 whose rules have changed.
_CHANGED_SPEC_PREFIXES: Final = ("releases/", "kraft/controlled-shutdown", "exercised/controlled-shutdown")


def on_earlier_rules(judged: SpecResult) -> Spec | None:
    """Return the spec on the earlier rules, or None unless it inherits the later rules from a shipped spec and all
    its unexpected findings (`surprises`) are excusable.
    """
    spec = judged.spec
    differences = _find_excusable_findings(judged)
    if spec is None or judged.outcome is None or not differences or not set(judged.surprises) <= set(differences):
        return None
    document = spec.document
    # This is the very same object if the spec's rules have not changed since 0.2.0.
    earlier_spec = spec._before_messages()
    # Collect the TOML keys that can have switched the new behaviour on: the variant, and the newer features.
    later_features = traits_of(spec.protocol_source).later_features
    keys = [(VARIANT,), *((FEATURES, name) for name in document.data.get(FEATURES, ()) if name in later_features)]
    # Find the first shipped spec among the files from which this spec is merged.
    base = next(filter(None, map(shipped_name, document.files)), "")
    # Only shipped specs have a `section`, and their expectations are kept up to date.
    if earlier_spec is spec or spec.section or not base.startswith(_CHANGED_SPEC_PREFIXES):
        return None
    # All those keys must come from shipped files. A user who has set one has chosen the change, and not inherited it.
    if not all(document._is_shipped(*key) for key in keys):
        return None
    # Use the earlier method of checking only if the present check has searched all states.
    method = earlier_spec.method if judged.outcome.explored.complete else spec.method
    return replace(earlier_spec, expect=spec.expect, counts=spec.counts, method=method)


def excused(judged: SpecResult, earlier: SpecResult) -> SpecResult:
    """Turn the differences into notices if the result on the `earlier` rules has none of them, and the same
    verdicts. Other counts may differ there, since the user may have updated the spec in part.
    """
    differences = _find_excusable_findings(judged)
    names = {finding.name for finding in differences}
    # The failure stands if one of the same expectations fails on the earlier rules too, or anything inexcusable does.
    if earlier.spec is None or any(
        finding.name in names or finding.kind not in _EXCUSABLE_KINDS for finding in earlier.surprises
    ):
        return judged
    # The absence of a failure is not enough. Collect the counts and the actions whose expectations were really
    # confirmed on the earlier rules, leaving out any action that those rules lack.
    matched = {finding.name for finding in earlier.findings if finding.passed} & {
        *earlier.spec.vocabulary().actions,
        # the names of the counts
        *LEAST_COUNT,
    }
    # Each difference needs that confirmation, except for an action that never runs now, which the spec does not list.
    if any(finding.kind is not Kind.IDLE and finding.name not in matched for finding in differences):
        return judged
    findings = tuple(finding for finding in judged.findings if finding not in differences)
    notices = (
        *(finding for finding in judged.notices if finding not in differences),
        *map(_make_outdated_notice, differences),
    )
    return replace(judged, findings=findings, notices=notices)


def _find_excusable_findings(spec_result: SpecResult) -> list[Finding]:
    failing = [finding for finding in spec_result.findings if finding.kind in _EXCUSABLE_KINDS]
    return [*failing, *(finding for finding in spec_result.notices if finding.kind is Kind.NOT_IDLE)]


def _make_outdated_notice(finding: Finding) -> Finding:
    advice = "Run `tidegauge gate --update`" if finding.about is About.COUNT else "Update never_enabled"
    fact = f"{finding.text}. That matches the rules that the base spec had in 0.2.0, with the same verdicts. {advice}"
    return replace(finding, kind=Kind.OUTDATED, fact=fact, expected="")
