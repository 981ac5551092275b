"""Counts and idle actions that were recorded before the presets had Kafka's messages still pass the gate."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from tidegauge.checker._commands.suite.judgement import About, Finding, Kind, SpecResult
from tidegauge.checker.spec import LEAST_COUNT, Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.keys import FEATURES, VARIANT
from tidegauge.checker.spec.shipped import shipped_name

_KINDS: Final = (Kind.COUNTS, Kind.IDLE, Kind.NOT_IDLE)
#: How the names begin of the specs of 0.2.0 whose rules have changed.
_CHANGED: Final = ("releases/", "kraft/controlled-shutdown", "exercised/controlled-shutdown")


def on_earlier_rules(judged: SpecResult) -> Spec | None:
    """The spec with its expectations on the earlier rules, if it inherits the later ones from a shipped spec and
    differs from its expectations in counts and idle actions alone."""
    spec = judged.spec
    differences = _differences(judged)
    if spec is None or judged.outcome is None or not differences or not set(judged.surprises) <= set(differences):
        return None
    document = spec.document
    earlier = spec._before_messages()
    later = traits_of(spec.protocol_source).later_features
    keys = [(VARIANT,), *((FEATURES, name) for name in document.data.get(FEATURES, ()) if name in later)]
    base = next(filter(None, map(shipped_name, document.files)), "")
    if earlier is spec or spec.section or not base.startswith(_CHANGED):
        return None
    if not all(document._is_shipped(*key) for key in keys):
        return None
    method = earlier.method if judged.outcome.explored.complete else spec.method
    return replace(earlier, expect=spec.expect, counts=spec.counts, method=method)


def excused(judged: SpecResult, earlier: SpecResult) -> SpecResult:
    """With notices in place of the differences, if the `earlier` rules have none of them and the same verdicts. The
    spec may have been updated in part, so they need not match what today's rules do."""
    differences = _differences(judged)
    names = {each.name for each in differences}
    if earlier.spec is None or any(each.name in names or each.kind not in _KINDS for each in earlier.surprises):
        return judged
    # What was not counted or not shown is no match, and neither is an action that the earlier rules lack.
    matched = {each.name for each in earlier.findings if each.passed} & {
        *earlier.spec.vocabulary().actions,
        *LEAST_COUNT,
    }
    if any(each.kind is not Kind.IDLE and each.name not in matched for each in differences):
        return judged
    findings = tuple(each for each in judged.findings if each not in differences)
    notices = (*(each for each in judged.notices if each not in differences), *map(_outdated, differences))
    return replace(judged, findings=findings, notices=notices)


def _differences(judged: SpecResult) -> list[Finding]:
    failing = [each for each in judged.findings if each.kind in _KINDS]
    return [*failing, *(each for each in judged.notices if each.kind is Kind.NOT_IDLE)]


def _outdated(found: Finding) -> Finding:
    advice = "Run `tidegauge gate --update`" if found.about is About.COUNT else "Update never_enabled"
    fact = f"{found.text}. That matches the rules that the base spec had in 0.2.0, with the same verdicts. {advice}"
    return replace(found, kind=Kind.OUTDATED, fact=fact, expected="")
