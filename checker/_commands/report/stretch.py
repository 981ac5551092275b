"""The text and JSON reports of `check --stretch`, which checks what holds again with each bound raised by one.

A `Stretch` has the verdicts for one raised bound. They follow the usual report, whose headline gets the worst verdict.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, TypeAlias

from tidegauge.checker._base.text import (
    BLANK,
    Line,
    Piece,
    Style,
    count_text,
    grid,
    line,
    listed,
    plain,
    spell_bound,
    steps_text,
    wrapped,
)
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._commands.report.check import STYLE_OF, format_report_body, headline, violations_text
from tidegauge.checker._commands.report.result import result_document
from tidegauge.checker._commands.suite.stretch import CHANGED, PROVED, SEARCHED, UNKNOWN, Stretch, worst_verdict
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.meaning import spec_display_name
from tidegauge.checker.spec.wording import explaining, in_words

#: The files of traces, by spec and property.
_Stored: TypeAlias = Mapping[str, Mapping[str, Path]]


def stretch_report(
    spec: Spec, outcome: Outcome, stretches: Sequence[Stretch], stored: _Stored, width: int, verbose: bool
) -> tuple[Line, ...]:
    """The report at the spec's bounds, under the worst verdict, and then the larger bounds."""
    headline_lines = wrapped(
        _format_headline(spec, outcome, stretches), width, STYLE_OF[worst_verdict(outcome, stretches)]
    )
    # `_spec` is set if the check chose other bounds or rules than it was given.
    base_report = format_report_body(outcome._spec or spec, outcome, stored.get(spec.name, {}), width, not verbose)
    return (*headline_lines, *base_report, *_format_stretches(stretches, stored, width))


def _format_headline(spec: Spec, outcome: Outcome, stretches: Sequence[Stretch]) -> str:
    verdict = worst_verdict(outcome, stretches)
    changes = list(_describe_violations(stretches))
    if verdict is outcome.verdict:
        return " ".join((headline(spec, outcome), *changes))
    base_text = "Everything holds" if outcome.verdict is Verdict.HOLDS else "The check is inconclusive"
    details = " ".join(changes or _describe_unknowns(stretches))
    name = spec_display_name(spec)
    return f"{name}: {verdict.value.upper()} one bound further. {details} {base_text} at the spec's own bounds."


def _describe_violations(stretches: Sequence[Stretch]) -> Iterator[str]:
    for stretch in stretches:
        if violated := [invariant for name, invariant in stretch.found.items() if stretch.classify(name) == CHANGED]:
            yield f"With {in_words(stretch.changes)}, {violations_text(violated)}."


def _describe_unknowns(stretches: Sequence[Stretch]) -> Iterator[str]:
    for stretch in stretches:
        if unknown := [name for name in stretch.found if stretch.classify(name) == UNKNOWN]:
            yield f"With {in_words(stretch.changes)}, nothing is known of {listed(unknown)}."


def _format_stretches(stretches: Sequence[Stretch], stored: _Stored, width: int) -> Iterator[Line]:
    """A block for each larger bound, and the conclusion."""
    yield BLANK
    if not stretches:
        yield from wrapped("No property holds, so no bound was stretched.", width)
        return
    for stretch in stretches:
        states = f" ({count_text(stretch.states, 'states')} searched)" if stretch.states else ""
        yield from wrapped(f"With {in_words(stretch.changes)}{states}:", width, Style.HEADING)
        yield from grid([[plain(name), _format_cell(stretch, name)] for name in stretch.found])
        yield from (text for reason in stretch.reasons for text in wrapped(reason, width, Style.FAINT, "  "))
    yield BLANK
    yield from wrapped(_format_conclusion(stretches), width, Style.HEADING)
    commands = [
        explaining(stretch.spec, path) for stretch in stretches for path in stored.get(stretch.spec.name, {}).values()
    ]
    yield from (line(f"  {command}") for command in commands)


def _format_cell(stretch: Stretch, name: str) -> Piece:
    invariant = stretch.found[name]
    words = {
        CHANGED: f"CHANGED: violated in {steps_text(invariant.steps or 0)}",
        PROVED: "holds, proved by induction",
        SEARCHED: "holds, searched completely",
        UNKNOWN: "unknown",
    }
    return words[stretch.classify(name)], STYLE_OF[invariant.verdict]


def _format_conclusion(stretches: Sequence[Stretch]) -> str:
    changed, unknown = (
        listed([spell_bound(stretch.bound) for stretch in stretches if result in map(stretch.classify, stretch.found)])
        for result in (CHANGED, UNKNOWN)
    )
    if changed:
        return f"A verdict changes with a larger bound on {changed}. To print the counterexamples:"
    return f"No verdict changed{unknown and f', but some are unknown with a larger bound on {unknown}'}."


def stretch_document(spec: Spec, outcome: Outcome, stretches: Sequence[Stretch], stored: _Stored) -> dict[str, Any]:
    """The verdict and its reasons cover all the bounds, as the exit code does."""
    document = result_document(spec, outcome, stored.get(spec.name, {}))
    document["verdict"] = worst_verdict(outcome, stretches).value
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
