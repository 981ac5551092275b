"""Where GitHub and GitLab show a gate's findings, and how many."""

import xml.etree.ElementTree as ET
from pathlib import Path

import pytest
import typed_edits
from gate_specs import annotations_of, gate, line_of, sarif_of, written

from tidegauge.checker.commands.suite.gated import Gate, GatedSpec
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind
from tidegauge.checker.report.annotations import github_annotations
from tidegauge.checker.report.findings import Repository
from tidegauge.checker.report.junit import junit

pytestmark = pytest.mark.usefixtures("elsewhere")

HERE = Repository("/project")
SWITCH = """
from tidegauge.model.plain import Struct, action, invariant, protocol


class State(Struct):
    on: bool


@action
def start(state: State) -> None:
    state.on = True


@invariant
def stays_off(state: State) -> bool:
    return not state.on


switch = protocol("switch", variables=State, actions=[start], invariants=[stays_off])
"""


def gate_with_errors(*texts):
    findings = tuple(Finding(FindingKind.COUNTS, text) for text in texts)
    return Gate((GatedSpec("mine", "/project/mine.toml", failures=findings),))


def read_blamed_line(project):
    """Return the line of the first error. SARIF and the annotations must agree on the place of every finding."""
    ended = gate(project, "--workers=1", "--sarif", "s.sarif", "--annotations", "github")
    (run,) = sarif_of(Path("s.sarif").read_text("utf-8"))["runs"]
    locations = [result["locations"][0]["physicalLocation"] for result in run["results"]]
    annotations = annotations_of(ended.out)
    places = [(each.properties["file"], int(each.properties["line"])) for each in annotations]
    assert places == [(location["artifactLocation"]["uri"], location["region"]["startLine"]) for location in locations]
    return line_of(*places[[each.level for each in annotations].index("error")])


@pytest.mark.slow
def test_a_violation_of_a_machine_is_at_the_edit_that_it_needs():
    edit = ("require(all(number(own.positions[each]) > offset", "require(any(number(own.positions[each]) > offset")
    typed_edits.project("small", edit, f'invariants = ["Durability"]\n{typed_edits.SMALL}')
    assert edit[1] in read_blamed_line("mine")


def test_a_violation_of_another_protocol_is_at_its_property():
    written("switch.py", SWITCH)
    assert read_blamed_line("switch.py").strip() == "@invariant"


def test_a_finding_without_a_line_is_at_line_1():
    (annotation,) = annotations_of(github_annotations(gate_with_errors("wrong"), HERE))
    assert (annotation.properties["file"], annotation.properties["line"]) == ("mine.toml", "1")


@pytest.mark.parametrize(("count", "notices"), [(10, 0), (11, 1)])
def test_a_notice_comes_first_if_github_would_hide_annotations(count, notices):
    annotations = annotations_of(github_annotations(gate_with_errors(*map(str, range(count))), HERE))
    assert [annotation.level for annotation in annotations] == ["notice"] * notices + ["error"] * count


@pytest.mark.parametrize("length", [4096, 4097])
def test_only_an_annotation_that_github_would_cut_is_shortened(length):
    (annotation,) = annotations_of(github_annotations(gate_with_errors("x" * length), HERE))
    assert len(annotation.message) == 4096
    assert annotation.message.endswith("x") == (length == 4096)


@pytest.mark.parametrize(("variable", "file"), [("true", "mine.toml"), ("", None)])
def test_a_case_names_its_file_only_on_gitlab(variable, file, monkeypatch):
    monkeypatch.setenv("GITLAB_CI", variable)
    (case,) = ET.fromstring(junit(gate_with_errors("wrong"), HERE)).iter("testcase")
    assert case.get("file") == file
