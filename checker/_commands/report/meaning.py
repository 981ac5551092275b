"""The footnotes of a report on several specs: what their `holds` verdicts assume, and what they skip.

Specs that share a caveat share one sentence, such as "What holds in a and b assumes that …".
"""

from __future__ import annotations

from collections.abc import Iterable

from tidegauge.checker._base.text import listed
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._commands.suite.judgement import SpecResult
from tidegauge.checker._commands.suite.row import Row
from tidegauge.checker.spec._internal.caveats import CaveatKind, CaveatPlacement
from tidegauge.checker.spec._internal.meaning import scope_text


def meaning_notes(results: Iterable[Row | SpecResult]) -> list[str]:
    """Return the notes. A result of the CI check (`SpecResult`) also gets the caveats about its rules that `check`
    would print, since its reader sees no other report.
    """
    specs_by_text: dict[tuple[str, str], dict[str, None]] = {}  # the specs, by the text before and after their names
    skips: dict[str, str] = {}
    for spec_result in results:
        if not spec_result.outcome:
            continue
        holding = [invariant for invariant in spec_result.outcome.invariants if invariant.verdict is Verdict.HOLDS]
        if (spec := spec_result.spec) and holding:
            findings = spec_result.outcome._findings(spec)
            texts = [
                ("What holds in ", f" assumes that {text}.") for text in [findings.text(CaveatKind.ASSUMES)] if text
            ]
            if isinstance(spec_result, Row):
                bounded_liveness = (prop for prop in holding if prop.is_about_runs and prop._bounds)
                texts += [
                    ("In ", f", {prop.name} is checked only {scope_text(prop._bounds)}.") for prop in bounded_liveness
                ]
            else:
                # `MERGES` says which steps of Kafka the model takes as one, and `FIXES` which unreleased fixes it has.
                # A caveat with a `notice` is left out, since the gate lists it among its findings.
                # If the model is weakened, a remark already names the merged steps.
                merges = "" if findings.text(CaveatKind.WEAKENED) else findings.text(CaveatKind.MERGES)
                rules: tuple[str, ...] = (
                    findings.text(CaveatKind.FIXES),
                    merges and f"The model merges {merges}",
                    spec.notes,
                )
                rules += tuple(
                    caveat.text
                    for caveat in findings.caveats(CaveatKind.SIZES, CaveatKind.UNDONE, CaveatPlacement.ASIDE)
                    if not caveat.kind.notice
                )
                texts += [("", f": {' '.join(text.split())}") for text in rules if text]
            # Provisos are the sentences that qualify a proof that the partition can recover.
            provisos = (" ".join(prop._provisos) for prop in holding if prop._provisos)
            for text in (*texts, *(("", f": {proviso}") for proviso in provisos)):
                specs_by_text.setdefault(text, {})[spec.name] = None
            skipped = {prop.name: findings.text(CaveatKind.SKIPS, name=prop.name) for prop in holding}
            skips = {name: text for name, text in skipped.items() if text} | skips
    notes = [f"{before}{listed([*names])}{after}" for (before, after), names in specs_by_text.items()]
    return [*notes, *(f"{name} {text}." for name, text in sorted(skips.items()))]
