"""The gate as JUnit XML, in the form that Jenkins' junit-10.xsd describes: a suite for each spec, a case for each
invariant, and one each for counts, witnesses and idle actions where there is something to judge.

An unexpected result is a failure. An inconclusive one is an error, because test tools have no such status.
"""

from __future__ import annotations

import xml.etree.ElementTree as ET
from collections.abc import Iterator, Sequence
from typing import Final

from tidegauge.checker._base.text import one_line, printable
from tidegauge.checker._commands.report.findings import Repository, counterexample, place_in_spec, shown_place, story
from tidegauge.checker._commands.suite.judgement import About, Finding, Gate, Kind, SpecResult
from tidegauge.checker.spec._internal.caveats import CaveatKind

_TOGETHER: Final = {About.COUNT: "counts", About.WITNESS: "witnesses", About.ACTION: "never enabled"}


def junit(gate: Gate, repository: Repository) -> str:
    """The text of the file."""
    suites = [_suite(judged, repository) for judged in gate.specs]
    root = ET.Element("testsuites", name="tidegauge gate")
    for name in ("tests", "failures", "errors"):
        root.set(name, str(sum(int(suite.get(name, "0")) for suite in suites)))
    root.set("time", _seconds(sum(judged.seconds for judged in gate.specs)))
    root.extend(suites)
    ET.indent(root)
    return f'<?xml version="1.0" encoding="UTF-8"?>\n{ET.tostring(root, encoding="unicode")}\n'


def _suite(judged: SpecResult, repository: Repository) -> ET.Element:
    cases = [_case(judged, name, findings, repository) for name, findings in _grouped(judged.findings)]
    if cases:
        cases[0].set("time", _seconds(judged.seconds))  # one search judges them all
    suite = ET.Element("testsuite", name=one_line(judged.name), tests=str(len(cases)))
    suite.set("failures", str(sum(case.find("failure") is not None for case in cases)))
    suite.set("errors", str(sum(case.find("error") is not None for case in cases)))
    suite.set("skipped", "0")
    suite.set("time", _seconds(judged.seconds))
    properties = ET.SubElement(suite, "properties")
    for name, value in (("file", repository.path(judged.file) or judged.name), ("cached", str(judged.cached).lower())):
        ET.SubElement(properties, "property", name=name, value=one_line(value))
    if assumed := judged.spec and judged.outcome and judged.outcome._findings(judged.spec).text(CaveatKind.ASSUMES):
        ET.SubElement(properties, "property", name="assumes", value=assumed)
    suite.extend(cases)
    if judged.notices:
        ET.SubElement(suite, "system-out").text = "".join(_body(judged, each, repository) for each in judged.notices)
    return suite


def _grouped(findings: Sequence[Finding]) -> Iterator[tuple[str, list[Finding]]]:
    """The cases of a spec: each with its name and the findings that decide it."""
    cases: dict[str, list[Finding]] = {}
    for finding in findings:
        cases.setdefault(_TOGETHER.get(finding.about, finding.name), []).append(finding)
    yield from cases.items()


def _case(judged: SpecResult, name: str, findings: Sequence[Finding], repository: Repository) -> ET.Element:
    case = ET.Element("testcase", name=one_line(name), classname=one_line(judged.name), time=_seconds(0))
    surprises = [finding for finding in findings if not finding.passed]
    if surprises:
        decided = [finding for finding in surprises if finding.kind not in (Kind.INCONCLUSIVE, Kind.ERROR)]
        first = (decided or surprises)[0]
        element = ET.SubElement(case, "failure" if decided else "error", type=first.kind.value)
        element.set("message", one_line("; ".join(finding.sentence for finding in surprises)))
        element.text = printable("\n".join(_body(judged, finding, repository) for finding in surprises))
    return case


def _body(judged: SpecResult, finding: Finding, repository: Repository) -> str:
    trace = counterexample(judged, finding)
    place = shown_place(place_in_spec(judged, finding), repository)
    return one_line(f"{place}: {finding.sentence}") + "\n" + (f"\n{story(judged, trace)}" if trace else "")


def _seconds(seconds: float) -> str:
    return f"{seconds:.3f}"
