"""The footnotes of a report on several specs: what their `holds` verdicts assume, and what they skip.

Specs that share a caveat share one sentence, such as "What holds in a and b assumes that …".
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from tidegauge.checker.base.text import listed
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.core.result.outcome import InvariantOutcome
from tidegauge.checker.core.result.result import Result


def list_footnotes(results: Iterable[Result], with_rules: bool = False) -> list[str]:
    """Return the notes. A gate asks for the caveats about the rules too, since its reader sees no other report."""
    specs_by_text: dict[tuple[str, str], dict[str, None]] = {}  # the specs, by the text before and after their names
    skips: dict[str, str] = {}
    for result in results:
        holding = [invariant for invariant in result.outcome.invariants if invariant.verdict is Verdict.HOLDS]
        for texts in _list_caveats(result, holding, with_rules) if holding else ():
            specs_by_text.setdefault(texts, {})[result.spec.name] = None
        for invariant in holding:
            if text := result.findings.text(FindingKind.SKIPS, name=invariant.name):
                skips.setdefault(invariant.name, text)
    notes = [f"{before}{listed([*names])}{after}" for (before, after), names in specs_by_text.items()]
    return [*notes, *(f"{name} {text}." for name, text in sorted(skips.items()))]


def _list_caveats(result: Result, holding: Sequence[InvariantOutcome], with_rules: bool) -> Iterator[tuple[str, str]]:
    findings = result.findings
    if assumption := findings.text(FindingKind.ASSUMES):
        yield "What holds in ", f" assumes that {assumption}."
    texts: list[str] = []
    if with_rules:
        # If the model is weakened, a remark of the gate already names the merged steps.
        merges = "" if findings.text(FindingKind.WEAKENED) else findings.text(FindingKind.MERGES)
        texts += (findings.text(FindingKind.FIXES), merges and f"The model merges {merges}", result.spec.notes)
        texts += (caveat.text for caveat in findings.caveats(FindingKind.SIZES, FindingKind.UNDONE))
    texts += (" ".join(proviso.text for proviso in invariant._provisos) for invariant in holding)
    yield from (("", f": {' '.join(text.split())}") for text in texts if text)
