"""The text and JSON reports of `check --stretch`, which checks what holds again with each bound raised by one.

A `Stretch` has the verdicts for one raised bound. They follow the usual report, whose headline gets the worst verdict.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, TypeAlias

from tidegauge.checker.base.text import (
    Style,
    listed,
    spell_bound,
)
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.commands.suite.stretch import CHANGED, UNKNOWN, Stretch, StretchedResult
from tidegauge.checker.core.result.meaning import spec_display_name
from tidegauge.checker.report.blocks import (
    GAP,
    Block,
    Cell,
    Heading,
    Paragraph,
    Verbatim,
)
from tidegauge.checker.report.check import describe_body
from tidegauge.checker.report.headline import write_headline
from tidegauge.checker.report.result import result_document
from tidegauge.checker.report.table import STATES, build_table, build_verdict_cell
from tidegauge.checker.report.verdicts import STYLE_OF, describe_violations
from tidegauge.checker.spec.wording import explaining, in_words

#: The files of traces, by spec and property.
_Stored: TypeAlias = Mapping[str, Mapping[str, Path]]


def describe_stretches(stretched: StretchedResult, stored: _Stored, is_verbose: bool) -> Iterator[Block]:
    """Yield the report at the spec's bounds, under the worst verdict, and then the larger bounds."""
    result, stretches = stretched.result, stretched.stretches
    yield Heading(_format_headline(stretched), 1, STYLE_OF[stretched.verdict])
    yield from (*describe_body(result, stored.get(result.spec.name, {}), is_verbose), GAP)
    if not stretches:
        yield Paragraph("No property holds, so no bound was stretched.")
        return
    labels = [
        Cell(in_words(stretch.changes), notes=[Cell(reason, Style.FAINT) for reason in stretch.reasons])
        for stretch in stretches
    ]
    verdicts = [{name: build_verdict_cell(verdict) for name, verdict in stretch.found.items()} for stretch in stretches]
    counts = [{STATES: Cell(f"{stretch.states:,}", Style.FAINT)} for stretch in stretches]
    yield from (build_table("with", labels, verdicts, counts), GAP, Heading(_format_conclusion(stretches)))
    for stretch in stretches:
        yield from (Verbatim(explaining(stretch.spec, path)) for path in stored.get(stretch.spec.name, {}).values())


def _format_headline(stretched: StretchedResult) -> str:
    result, stretches, verdict = stretched.result, stretched.stretches, stretched.verdict
    changes = list(_describe_violations(stretches))
    if verdict is result.verdict:
        return " ".join((write_headline(result), *changes))
    base_text = "Everything holds" if result.verdict is Verdict.HOLDS else "The check is inconclusive"
    details = " ".join(changes or _describe_unknowns(stretches))
    name = spec_display_name(result.spec)
    return f"{name}: {verdict.value.upper()} one bound further. {details} {base_text} at the spec's own bounds."


def _describe_violations(stretches: Sequence[Stretch]) -> Iterator[str]:
    for stretch in stretches:
        if violated := [invariant for name, invariant in stretch.found.items() if stretch.classify(name) == CHANGED]:
            yield f"With {in_words(stretch.changes)}, {describe_violations(violated)}."


def _describe_unknowns(stretches: Sequence[Stretch]) -> Iterator[str]:
    for stretch in stretches:
        if unknown := [name for name in stretch.found if stretch.classify(name) == UNKNOWN]:
            yield f"With {in_words(stretch.changes)}, nothing is known of {listed(unknown)}."


def _format_conclusion(stretches: Sequence[Stretch]) -> str:
    changed, unknown = (
        listed([spell_bound(stretch.bound) for stretch in stretches if result in map(stretch.classify, stretch.found)])
        for result in (CHANGED, UNKNOWN)
    )
    if changed:
        return f"A verdict changes with a larger bound on {changed}. To print the counterexamples:"
    return f"No verdict changed{unknown and f', but some are unknown with a larger bound on {unknown}'}."


def stretch_document(stretched: StretchedResult, stored: _Stored) -> dict[str, Any]:
    """The verdict and its reasons cover all the bounds, as the exit code does."""
    result, stretches = stretched.result, stretched.stretches
    document = result_document(result, stored.get(result.spec.name, {}))
    document["verdict"] = stretched.verdict.value
    document["doubts"] += _describe_unknowns(stretches)
    document["stretch"] = [
        {
            "bound": stretch.bound,
            "bounds": {**stretch.spec.all_bounds(), **stretch.changes},
            "states": stretch.states,
            "invariants": {name: _encode_property(stretch, name, stored) for name in stretch.found},
            "reasons": list(stretch.reasons),
        }
        for stretch in stretches
    ]
    return document


def _encode_property(stretch: Stretch, name: str, stored: _Stored) -> dict[str, Any]:
    invariant = stretch.found[name]
    path = stored.get(stretch.spec.name, {}).get(name)
    return {
        "result": stretch.classify(name),
        "verdict": invariant.verdict.value,
        "steps": invariant.steps,
        "trace": None if path is None else path.as_posix(),
    }
