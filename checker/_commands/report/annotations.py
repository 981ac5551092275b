"""Writes the findings of a gate (the CI check of specs) as GitHub workflow commands, such as `::error file=…::text`.

GitHub shows each one beside the line of the spec that it is about.
"""

from __future__ import annotations

from tidegauge.checker._base.text import one_line, printable
from tidegauge.checker._commands.report.findings import Repository, counterexample, place_in_spec, title
from tidegauge.checker._commands.report.labels import choose_level
from tidegauge.checker._commands.suite.gated import Gate, GatedSpec
from tidegauge.checker.spec._internal.findings import Finding


def github_annotations(gate: Gate, repository: Repository) -> str:
    """One line for each finding that is not as expected, and for each notice."""
    findings = ((gated, finding) for gated in gate.specs for finding in (*gated.surprises, *gated.notices))
    return "".join(_format_command(gated, finding, repository) for gated, finding in findings)


def _format_command(gated: GatedSpec, finding: Finding, repository: Repository) -> str:
    place = place_in_spec(gated, finding)
    path = repository.path(place.file)
    location = {}
    if path is not None:
        location["file"] = path
        if place.line:
            location["line"] = str(place.line)
    properties = {**location, "title": title(gated, finding)}
    property_text = ",".join(f"{name}={_escape_property(value)}" for name, value in properties.items())
    level = choose_level(finding, lowest_level="notice")
    return f"::{level} {property_text}::{_escape_message(_format_message(gated, finding))}\n"


def _format_message(gated: GatedSpec, finding: Finding) -> str:
    lines = [finding.sentence]
    if trace := counterexample(gated, finding):
        lines += [f"{number}. {sentence}" for number, sentence in enumerate(trace.sentences(), start=1)]
    return "\n".join(map(one_line, lines))


def _escape_message(text: str) -> str:
    return printable(text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A"))


def _escape_property(text: str) -> str:
    return _escape_message(text).replace(":", "%3A").replace(",", "%2C")
