"""What the good verdicts of several specs assume and skip, each said once."""

from __future__ import annotations

from collections.abc import Iterable

from tidegauge.checker.spec._internal.meaning import scope_text
from tidegauge.checker.suite._internal.judgement import SpecResult
from tidegauge.checker.suite.row import Row
from tidegauge.checker.text import listed
from tidegauge.checker.verdict import Verdict


def meaning_notes(results: Iterable[Row | SpecResult]) -> list[str]:
    """A gate also has what `check` says of the rules, since its reader sees no other report."""
    said: dict[tuple[str, str], dict[str, None]] = {}  # the specs, by the text before and after their names
    skips: dict[str, str] = {}
    for each in results:
        holding = [found for found in each.outcome.invariants if found.verdict is Verdict.HOLDS] if each.outcome else []
        if (spec := each.spec) and each.outcome and holding:
            findings = each.outcome._findings(spec)
            texts = [("What holds in ", f" assumes that {text}.") for text in [findings.text("assumes")] if text]
            if isinstance(each, Row):
                live = (one for one in holding if one.is_about_runs and one._bounds)
                texts += [("In ", f", {one.name} is checked only {scope_text(one._bounds)}.") for one in live]
            else:
                merges = "" if findings.text("weakened") else findings.text("merges")  # or a remark has it
                rules: tuple[str, ...] = findings.text("fixes"), merges and f"The model merges {merges}", spec.notes
                rules += each.outcome._account.sizes, *each.outcome._account.warnings
                texts += [("", f": {' '.join(text.split())}") for text in rules if text]
            provisos = (" ".join(one._provisos) for one in holding if one._provisos)
            for text in (*texts, *(("Within bounds, ", f" can always recover. {one}") for one in provisos)):
                said.setdefault(text, {})[spec.name] = None
            skips = {one.name: skip for one in holding if (skip := findings.text("skips", name=one.name))} | skips
        elif isinstance(each, SpecResult) and each.outcome:
            for warning in each.outcome._account.warnings:
                said.setdefault(("", f": {warning}"), {})[each.name] = None
    notes = [f"{before}{listed([*names])}{after}" for (before, after), names in said.items()]
    return [*notes, *(f"{name} {text}." for name, text in sorted(skips.items()))]
