"""Writes the findings of a gate (the CI check of specs) as GitHub workflow commands, such as `::error file=…::text`.

GitHub shows each one beside the line of the spec that it is about.
"""

from __future__ import annotations

from tidegauge.checker._base.text import one_line, printable
from tidegauge.checker._commands.report.findings import Repository, counterexample, place_in_spec, title
from tidegauge.checker._commands.report.labels import choose_level
from tidegauge.checker._commands.suite.judgement import Finding, Gate, SpecResult


def github_annotations(gate: Gate, repository: Repository) -> str:
    """One line for each finding that is not as expected, and for each notice."""
    findings = (
        (spec_result, finding)
        for spec_result in gate.specs
        for finding in (*spec_result.surprises, *spec_result.notices)
    )
    return "".join(_format_command(spec_result, finding, repository) for spec_result, finding in findings)


def _format_command(spec_result: SpecResult, finding: Finding, repository: Repository) -> str:
    place = place_in_spec(spec_result, finding)
    path = repository.path(place.file)
    location = {}
    if path is not None:
        location["file"] = path
        if place.line:
            location["line"] = str(place.line)
    properties = {**location, "title": title(spec_result, finding)}
    property_text = ",".join(f"{name}={_escape_property(value)}" for name, value in properties.items())
    level = choose_level(spec_result, finding, lowest_level="notice")
    return f"::{level} {property_text}::{_escape_message(_format_message(spec_result, finding))}\n"


def _format_message(spec_result: SpecResult, finding: Finding) -> str:
    lines = [finding.sentence]
    if trace := counterexample(spec_result, finding):
        lines += [f"{number}. {sentence}" for number, sentence in enumerate(trace.sentences(), start=1)]
    return "\n".join(map(one_line, lines))


def _escape_message(text: str) -> str:
    return printable(text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A"))


def _escape_property(text: str) -> str:
    return _escape_message(text).replace(":", "%3A").replace(",", "%2C")
