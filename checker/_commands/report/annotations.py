"""The gate as workflow commands: GitHub shows them beside the lines of the specs."""

from __future__ import annotations

from tidegauge.checker._base.text import one_line, printable
from tidegauge.checker._commands.report.findings import Repository, counterexample, place_in_spec, title
from tidegauge.checker._commands.report.labels import is_warning
from tidegauge.checker._commands.suite.judgement import Finding, Gate, SpecResult


def github_annotations(gate: Gate, repository: Repository) -> str:
    """One line for each finding that is not as expected; an inconclusive one is a warning, as is a notice."""
    shown = ((judged, finding) for judged in gate.specs for finding in (*judged.surprises, *judged.notices))
    return "".join(_command(judged, finding, repository) for judged, finding in shown)


def _command(judged: SpecResult, finding: Finding, repository: Repository) -> str:
    place = place_in_spec(judged, finding)
    path = repository.path(place.file)
    where = {}
    if path is not None:
        where["file"] = path
        if place.line:
            where["line"] = str(place.line)
    properties = {**where, "title": title(judged, finding)}
    shown = ",".join(f"{name}={_property(value)}" for name, value in properties.items())
    level = "warning" if is_warning(judged, finding) else "error"
    return f"::{level} {shown}::{_data(_message(judged, finding))}\n"


def _message(judged: SpecResult, finding: Finding) -> str:
    trace = counterexample(judged, finding)
    sentences = trace.sentences() if trace else ()
    steps = enumerate(sentences, start=1)
    return "\n".join(map(one_line, [finding.sentence, *(f"{number}. {sentence}" for number, sentence in steps)]))


def _data(text: str) -> str:
    return printable(text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A"))


def _property(text: str) -> str:
    return _data(text).replace(":", "%3A").replace(",", "%2C")
