"""What the good verdicts of several specs assume and skip, each said once."""

from __future__ import annotations

from collections.abc import Iterable

from tidegauge.checker.spec._internal.meaning import assumption_of, scope_text, skipped
from tidegauge.checker.suite._internal.judgement import SpecResult
from tidegauge.checker.suite.row import Row
from tidegauge.checker.text import listed
from tidegauge.checker.verdict import Verdict


def meaning_notes(results: Iterable[Row | SpecResult]) -> list[str]:
    assuming: dict[str, dict[str, None]] = {}
    skips: dict[str, str] = {}
    bounded: list[str] = []
    provisos: dict[str, list[str]] = {}
    for each in results:
        if each.spec and each.outcome:
            holding = [found.name for found in each.outcome.invariants if found.verdict is Verdict.HOLDS]
            bounded += [
                f"In {each.spec.name}, {found.name} is checked only {scope_text(found._bounds)}."
                for found in each.outcome.invariants
                if found.name in holding and found.is_about_runs and found._bounds and isinstance(each, Row)
            ]
            for found in (found for found in each.outcome.invariants if found._provisos):
                provisos.setdefault(" ".join(found._provisos), []).append(each.spec.name)
            skips |= skipped(each.spec, {*holding} - {*skips})
            if assumed := holding and assumption_of(each.spec):
                assuming.setdefault(assumed, {})[each.spec.name] = None
    assumptions = [f"What holds in {listed([*names])} assumes that {text}." for text, names in assuming.items()]
    bounded += [f"Within bounds, {listed(names)} can always recover. {text}" for text, names in provisos.items()]
    return [*assumptions, *bounded, *(f"{name} {text}." for name, text in sorted(skips.items()))]
