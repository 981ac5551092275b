"""The gate gives each design of the corpus the result that is written beside it."""

import json
import re

import pytest
from command_line import allow_memory, tidegauge
from corpus import FOLDER, describe_design, list_designs, summarise_gate
from typed_edits import project, redesign

pytestmark = pytest.mark.usefixtures("elsewhere")


def write_design(name):
    design = describe_design(name)
    return project(design["original"], redesign(name), design.get("spec", ""))


def make_case(name):
    design = describe_design(name)
    case_id = f"{name} ({design['label']})" if "label" in design else name
    return pytest.param(name, id=case_id, marks=getattr(pytest.mark, design.get("tier", "slow")))


@pytest.mark.parametrize("name", [*map(make_case, list_designs())])
def test_a_design_has_its_expected_result(name):
    write_design(name)
    ended = tidegauge("gate", "mine", "--workers=1", allow_memory(5), "--json=-")
    (entry,) = json.loads(ended.out)["specs"]
    summary = summarise_gate(entry)
    assert summary == describe_design(name).get("expected"), f"The gate gives {json.dumps(summary, indent=2)}"
    assert ended.code == entry["exit_code"]


def test_each_design_has_a_diff_that_applies_and_a_description(monkeypatch, tmp_path_factory):
    assert len([*FOLDER.rglob("*.toml")]) == len(list_designs())
    for name in list_designs():
        monkeypatch.chdir(tmp_path_factory.mktemp("design"))
        write_design(name)
        assert describe_design(name)["source"]
        assert describe_design(name)["expected"]
        assert describe_design(name).keys() <= {"source", "original", "label", "tier", "spec", "expected"}


def list_labelled(label):
    return {name: design for name in list_designs() if (design := describe_design(name)).get("label") == label}


def test_a_wrong_design_stays_in_ci_and_does_not_pass():
    designs = list_labelled("wrong")
    assert {name for name in list_designs() if re.search(r"^wrong-|-(wrong|bug)$", name)} < designs.keys()
    assert [name for name, design in designs.items() if design["expected"]["exit_code"] == 0] == []
    assert [name for name, design in designs.items() if design.get("tier") == "outside_ci"] == []


def test_a_right_design_is_not_violated():
    designs = list_labelled("right")
    assert {name for name in list_designs() if re.search(r"^right-|-right$", name)} < designs.keys()
    assert [name for name, design in designs.items() if "violated" in design["expected"]["verdicts"].values()] == []
