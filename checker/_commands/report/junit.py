"""Writes the result of a gate (the CI check of specs) as JUnit XML, following Jenkins' junit-10.xsd.

Each spec is a suite, and each invariant a case. State counts, witnesses (conditions that some run must reach) and never
enabled actions make one case each. An unexpected result is a failure. An inconclusive result is an error, because test
tools have no such status.
"""

from __future__ import annotations

import xml.etree.ElementTree as ET
from collections.abc import Iterator, Sequence
from typing import Final

from tidegauge.checker._base.text import one_line, printable
from tidegauge.checker._commands.report.findings import Repository, counterexample, place_in_spec, shown_place, story
from tidegauge.checker._commands.suite.judgement import About, Finding, Gate, Kind, SpecResult
from tidegauge.checker.spec._internal.caveats import CaveatKind

_SHARED_CASE_NAMES: Final = {About.COUNT: "counts", About.WITNESS: "witnesses", About.ACTION: "never enabled"}


def junit(gate: Gate, repository: Repository) -> str:
    """The text of the file."""
    suites = [_build_suite(spec_result, repository) for spec_result in gate.specs]
    root = ET.Element("testsuites", name="tidegauge gate")
    for name in ("tests", "failures", "errors"):
        root.set(name, str(sum(int(suite.get(name, "0")) for suite in suites)))
    root.set("time", _format_seconds(sum(spec_result.seconds for spec_result in gate.specs)))
    root.extend(suites)
    ET.indent(root)
    return f'<?xml version="1.0" encoding="UTF-8"?>\n{ET.tostring(root, encoding="unicode")}\n'


def _build_suite(spec_result: SpecResult, repository: Repository) -> ET.Element:
    cases = [
        _build_case(spec_result, name, findings, repository)
        for name, findings in _group_into_cases(spec_result.findings)
    ]
    if cases:
        cases[0].set("time", _format_seconds(spec_result.seconds))  # one search judges them all
    suite = ET.Element("testsuite", name=one_line(spec_result.name), tests=str(len(cases)))
    suite.set("failures", str(sum(case.find("failure") is not None for case in cases)))
    suite.set("errors", str(sum(case.find("error") is not None for case in cases)))
    suite.set("skipped", "0")
    suite.set("time", _format_seconds(spec_result.seconds))
    properties = ET.SubElement(suite, "properties")
    for name, value in (
        ("file", repository.path(spec_result.file) or spec_result.name),
        ("cached", str(spec_result.cached).lower()),
    ):
        ET.SubElement(properties, "property", name=name, value=one_line(value))
    if (
        assumed := spec_result.spec
        and spec_result.outcome
        and spec_result.outcome._findings(spec_result.spec).text(CaveatKind.ASSUMES)
    ):
        ET.SubElement(properties, "property", name="assumes", value=assumed)
    suite.extend(cases)
    # A notice is a warning that does not fail the gate, so it is output and not a test case.
    if spec_result.notices:
        ET.SubElement(suite, "system-out").text = "".join(
            _describe_finding(spec_result, notice, repository) for notice in spec_result.notices
        )
    return suite


def _group_into_cases(findings: Sequence[Finding]) -> Iterator[tuple[str, list[Finding]]]:
    """The cases of a spec: each with its name and the findings that decide it."""
    cases: dict[str, list[Finding]] = {}
    for finding in findings:
        cases.setdefault(_SHARED_CASE_NAMES.get(finding.about, finding.name), []).append(finding)
    yield from cases.items()


def _build_case(spec_result: SpecResult, name: str, findings: Sequence[Finding], repository: Repository) -> ET.Element:
    case = ET.Element("testcase", name=one_line(name), classname=one_line(spec_result.name), time=_format_seconds(0))
    unexpected = [finding for finding in findings if not finding.passed]
    if unexpected:
        failures = [finding for finding in unexpected if finding.kind not in (Kind.INCONCLUSIVE, Kind.ERROR)]
        first = (failures or unexpected)[0]
        element = ET.SubElement(case, "failure" if failures else "error", type=first.kind.value)
        element.set("message", one_line("; ".join(finding.sentence for finding in unexpected)))
        element.text = printable(
            "\n".join(_describe_finding(spec_result, finding, repository) for finding in unexpected)
        )
    return case


def _describe_finding(spec_result: SpecResult, finding: Finding, repository: Repository) -> str:
    trace = counterexample(spec_result, finding)
    place = shown_place(place_in_spec(spec_result, finding), repository)
    return one_line(f"{place}: {finding.sentence}") + "\n" + (f"\n{story(spec_result, trace)}" if trace else "")


def _format_seconds(seconds: float) -> str:
    return f"{seconds:.3f}"
