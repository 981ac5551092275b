"""What the good verdicts of several specs assume and skip, each said once."""

from __future__ import annotations

from collections.abc import Iterable

from tidegauge.checker._base.text import listed
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._commands.suite.judgement import SpecResult
from tidegauge.checker._commands.suite.row import Row
from tidegauge.checker.spec._internal.caveats import CaveatKind, Shown
from tidegauge.checker.spec._internal.meaning import scope_text


def meaning_notes(results: Iterable[Row | SpecResult]) -> list[str]:
    """A gate also has what `check` says of the rules, since its reader sees no other report."""
    said: dict[tuple[str, str], dict[str, None]] = {}  # the specs, by the text before and after their names
    skips: dict[str, str] = {}
    for each in results:
        invariants = each.outcome.invariants if each.outcome else ()
        holding = [found for found in invariants if found.verdict is Verdict.HOLDS]
        if (spec := each.spec) and each.outcome and holding:
            findings = each.outcome._findings(spec)
            texts = [
                ("What holds in ", f" assumes that {text}.") for text in [findings.text(CaveatKind.ASSUMES)] if text
            ]
            if isinstance(each, Row):
                live = (one for one in holding if one.is_about_runs and one._bounds)
                texts += [("In ", f", {one.name} is checked only {scope_text(one._bounds)}.") for one in live]
            else:
                merges = (
                    "" if findings.text(CaveatKind.WEAKENED) else findings.text(CaveatKind.MERGES)
                )  # or a remark has it
                rules: tuple[str, ...] = (
                    findings.text(CaveatKind.FIXES),
                    merges and f"The model merges {merges}",
                    spec.notes,
                )
                rules += tuple(
                    one.text for one in findings.caveats(CaveatKind.SIZES, Shown.ASIDE) if not one.kind.notice
                )
                texts += [("", f": {' '.join(text.split())}") for text in rules if text]
            provisos = (" ".join(one._provisos) for one in holding if one._provisos)
            for text in (*texts, *(("Within bounds, ", f" can always recover. {one}") for one in provisos)):
                said.setdefault(text, {})[spec.name] = None
            skipped = {one.name: findings.text(CaveatKind.SKIPS, name=one.name) for one in holding}
            skips = {name: text for name, text in skipped.items() if text} | skips
    notes = [f"{before}{listed([*names])}{after}" for (before, after), names in said.items()]
    return [*notes, *(f"{name} {text}." for name, text in sorted(skips.items()))]
