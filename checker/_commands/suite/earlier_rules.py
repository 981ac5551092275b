"""Keeps users' specs from release 0.2.0 passing the gate (the CI check of specs against their expectations).

Some shipped specs have since gained Kafka's messages. That changes the state counts and the idle (never enabled)
actions of a spec that extends them. If nothing else differs, `gate.py` checks the spec again on the earlier rules. If
the expectations match there, the differences become notices, which do not fail the gate.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from tidegauge.checker._commands.suite.judgement import About, Finding, Kind, SpecResult
from tidegauge.checker.spec import LEAST_COUNT, Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.keys import FEATURES, VARIANT
from tidegauge.checker.spec.shipped import shipped_name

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
    earlier_spec = spec._before_messages()
    later_features = traits_of(spec.protocol_source).later_features
    keys = [(VARIANT,), *((FEATURES, name) for name in document.data.get(FEATURES, ()) if name in later_features)]
    base = next(filter(None, map(shipped_name, document.files)), "")
    # Only shipped specs have a `section`, and their expectations are kept up to date.
    if earlier_spec is spec or spec.section or not base.startswith(_CHANGED_SPEC_PREFIXES):
        return None
    # A user who has chosen the variant or one of the later features has not merely inherited the change.
    if not all(document._is_shipped(*key) for key in keys):
        return None
    method = earlier_spec.method if judged.outcome.explored.complete else spec.method
    return replace(earlier_spec, expect=spec.expect, counts=spec.counts, method=method)


def excused(judged: SpecResult, earlier: SpecResult) -> SpecResult:
    """Turn the differences into notices if the result on the `earlier` rules has none of them, and the same
    verdicts. Other counts may differ there, since the user may have updated the spec in part.
    """
    differences = _find_excusable_findings(judged)
    names = {finding.name for finding in differences}
    if earlier.spec is None or any(
        finding.name in names or finding.kind not in _EXCUSABLE_KINDS for finding in earlier.surprises
    ):
        return judged
    # What was not counted or not shown is no match, and neither is an action that the earlier rules lack.
    matched = {finding.name for finding in earlier.findings if finding.passed} & {
        *earlier.spec.vocabulary().actions,
        # the names of the counts
        *LEAST_COUNT,
    }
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
