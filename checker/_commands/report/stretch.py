"""The report and the JSON document of `check --stretch`."""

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
    steps_text,
    wrapped,
)
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._commands.report.check import STYLE_OF, below_headline, headline, violations_text
from tidegauge.checker._commands.report.result import result_document
from tidegauge.checker._commands.suite.stretch import CHANGED, PROVED, SEARCHED, UNKNOWN, Stretch, worst_verdict
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.wording import explaining, in_words

#: The files of traces, by spec and property.
_Stored: TypeAlias = Mapping[str, Mapping[str, Path]]


def stretch_report(
    spec: Spec, outcome: Outcome, stretches: Sequence[Stretch], stored: _Stored, width: int, verbose: bool
) -> tuple[Line, ...]:
    """The report at the spec's bounds, under the worst verdict, and then the larger bounds."""
    first = wrapped(_headline(spec, outcome, stretches), width, STYLE_OF[worst_verdict(outcome, stretches)])
    own = below_headline(outcome._spec or spec, outcome, stored.get(spec.name, {}), width, not verbose)
    return (*first, *own, *_larger(stretches, stored, width))


def _headline(spec: Spec, outcome: Outcome, stretches: Sequence[Stretch]) -> str:
    verdict = worst_verdict(outcome, stretches)
    changes = list(_changes(stretches))
    if verdict is outcome.verdict:
        return " ".join((headline(spec, outcome), *changes))
    own = "Everything holds" if outcome.verdict is Verdict.HOLDS else "The check is inconclusive"
    found = " ".join(changes or _unknowns(stretches))
    return f"{spec.name}: {verdict.value.upper()} one bound further. {found} {own} at the spec's own bounds."


def _changes(stretches: Sequence[Stretch]) -> Iterator[str]:
    for each in stretches:
        if violated := [found for name, found in each.found.items() if each.result(name) == CHANGED]:
            yield f"With {in_words(each.changes)}, {violations_text(violated)}."


def _unknowns(stretches: Sequence[Stretch]) -> Iterator[str]:
    for each in stretches:
        if unknown := [name for name in each.found if each.result(name) == UNKNOWN]:
            yield f"With {in_words(each.changes)}, nothing is known of {listed(unknown)}."


def _larger(stretches: Sequence[Stretch], stored: _Stored, width: int) -> Iterator[Line]:
    """A block for each larger bound, and the conclusion."""
    yield BLANK
    if not stretches:
        yield from wrapped("No property holds, so no bound was stretched.", width)
        return
    for each in stretches:
        states = f" ({count_text(each.states, 'states')} searched)" if each.states else ""
        yield from wrapped(f"With {in_words(each.changes)}{states}:", width, Style.HEADING)
        yield from grid([[plain(name), _cell(each, name)] for name in each.found])
        yield from (text for reason in each.reasons for text in wrapped(reason, width, Style.FAINT, "  "))
    yield BLANK
    yield from wrapped(_conclusion(stretches), width, Style.HEADING)
    commands = [explaining(each.spec, path) for each in stretches for path in stored.get(each.spec.name, {}).values()]
    yield from (line(f"  {command}") for command in commands)


def _cell(stretch: Stretch, name: str) -> Piece:
    found = stretch.found[name]
    words = {
        CHANGED: f"CHANGED: violated in {steps_text(found.steps or 0)}",
        PROVED: "holds, proved by induction",
        SEARCHED: "holds, searched completely",
        UNKNOWN: "unknown",
    }
    return words[stretch.result(name)], STYLE_OF[found.verdict]


def _conclusion(stretches: Sequence[Stretch]) -> str:
    changed, unknown = (
        listed([each.bound.replace("_", " ") for each in stretches if result in map(each.result, each.found)])
        for result in (CHANGED, UNKNOWN)
    )
    if changed:
        return f"A verdict changes with a larger bound on {changed}. To print the counterexamples:"
    return f"No verdict changed{unknown and f', but some are unknown with a larger bound on {unknown}'}."


def stretch_document(spec: Spec, outcome: Outcome, stretches: Sequence[Stretch], stored: _Stored) -> dict[str, Any]:
    """The verdict and its reasons cover all the bounds, as the exit code does."""
    document = result_document(spec, outcome, stored.get(spec.name, {}))
    document["verdict"] = worst_verdict(outcome, stretches).value
    document["doubts"] += _unknowns(stretches)
    document["stretch"] = [
        {
            "bound": each.bound,
            "bounds": {**each.spec.all_bounds(), **each.changes},
            "states": each.states,
            "invariants": {name: _property(each, name, stored) for name in each.found},
            "reasons": list(each.reasons),
        }
        for each in stretches
    ]
    return document


def _property(stretch: Stretch, name: str, stored: _Stored) -> dict[str, Any]:
    found = stretch.found[name]
    path = stored.get(stretch.spec.name, {}).get(name)
    return {
        "result": stretch.result(name),
        "verdict": found.verdict.value,
        "steps": found.steps,
        "trace": None if path is None else path.as_posix(),
    }
