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
    """Return the spec on the rules of 0.2.0, or None unless the upgrade could explain all its unexpected findings."""
    spec = judged.spec
    differences = _find_excusable_findings(judged)
    if spec is None or judged.outcome is None or not differences or not set(judged.surprises) <= set(differences):
        return None
    earlier_spec = spec._before_messages()
    has_same_rules = earlier_spec is spec
    if has_same_rules or not _inherits_changed_rules(spec):
        return None
    # The earlier spec's method is a search of all states, which yields the counts and the actions that never run. That
    # is needed to match a complete search. If the present check did without one, so does the second check.
    method = earlier_spec.method if judged.outcome.explored.complete else spec.method
    return replace(earlier_spec, expect=spec.expect, counts=spec.counts, method=method)


def _inherits_changed_rules(spec: Spec) -> bool:
    """Return whether this is a user's spec that got the new rules from a shipped spec, without choosing them."""
    document = spec.document
    is_shipped = bool(spec.section)  # its expectations are then kept up to date
    shipped_base = next(filter(None, map(shipped_name, document.files)), "")
    if is_shipped or not shipped_base.startswith(_CHANGED_SPEC_PREFIXES):
        return False
    # The TOML key `variant` or a newer feature can switch the new rules on. The user must have written none of those.
    later_features = traits_of(spec.protocol_source).later_features
    keys = [(VARIANT,), *((FEATURES, name) for name in document.data.get(FEATURES, ()) if name in later_features)]
    return all(document._is_shipped(*key) for key in keys)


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
    # The absence of a failure is not enough: each expectation must have passed on the earlier rules. An action that
    # those rules lack would pass as "never enabled" for no good reason, so it does not count.
    count_names = LEAST_COUNT.keys()
    passed_names = {finding.name for finding in earlier.findings if finding.passed}
    confirmed_names = passed_names & {*earlier.spec.vocabulary().actions, *count_names}
    # An `IDLE` action is not listed in the spec, so it has no expectation that could have passed.
    if any(finding.kind is not Kind.IDLE and finding.name not in confirmed_names for finding in differences):
        return judged
    findings = tuple(finding for finding in judged.findings if finding not in differences)
    notices = (
        *(finding for finding in judged.notices if finding not in differences),
        *map(_make_outdated_notice, differences),
    )
    return replace(judged, findings=findings, notices=notices)


def _find_excusable_findings(spec_result: SpecResult) -> list[Finding]:
    failing = [finding for finding in spec_result.findings if finding.kind in _EXCUSABLE_KINDS]
    # If a listed action was seen to run outside a search, that may be only a notice, but `--strict` would fail on it.
    return [*failing, *(finding for finding in spec_result.notices if finding.kind is Kind.NOT_IDLE)]


def _make_outdated_notice(finding: Finding) -> Finding:
    advice = "Run `tidegauge gate --update`" if finding.about is About.COUNT else "Update never_enabled"
    fact = f"{finding.text}. That matches the rules that the base spec had in 0.2.0, with the same verdicts. {advice}"
    return replace(finding, kind=Kind.OUTDATED, fact=fact, expected="")
