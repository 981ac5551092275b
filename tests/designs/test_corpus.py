"""The gate gives each design of the corpus the result that is written beside it."""

import json
import re

import pytest
from command_line import allow_memory, tidegauge
from corpus import FOLDER, describe_design, list_designs, summarise_gate
from typed_edits import project, redesign

pytestmark = pytest.mark.usefixtures("elsewhere")

WITH_RESULTS = [name for name in list_designs() if "expected" in describe_design(name)]


def write_design(name):
    design = describe_design(name)
    return project(design["original"], redesign(name), design.get("spec", ""))


def mark_tier(name):
    return pytest.param(name, marks=getattr(pytest.mark, describe_design(name).get("tier", "slow")))


@pytest.mark.parametrize("name", [*map(mark_tier, WITH_RESULTS)])
def test_a_design_has_its_expected_result(name):
    write_design(name)
    ended = tidegauge("gate", "mine", "--workers=1", allow_memory(5), "--json=-")
    (entry,) = json.loads(ended.out)["specs"]
    assert summarise_gate(entry) == describe_design(name)["expected"]
    assert ended.code == entry["exit_code"]


def test_each_design_has_a_diff_that_applies_and_a_description(monkeypatch, tmp_path_factory):
    assert len([*FOLDER.rglob("*.toml")]) == len(list_designs())
    for name in list_designs():
        monkeypatch.chdir(tmp_path_factory.mktemp("design"))
        write_design(name)
        assert describe_design(name)["source"]
        assert describe_design(name).keys() <= {"source", "original", "tier", "spec", "expected"}


def test_a_design_that_is_named_as_wrong_stays_in_ci_and_does_not_pass():
    wrong_names = [name for name in WITH_RESULTS if re.search(r"^wrong-|-(wrong|bug)$", name)]
    assert len(wrong_names) > 30
    assert [name for name in wrong_names if describe_design(name)["expected"]["exit_code"] == 0] == []
    assert [name for name in wrong_names if describe_design(name).get("tier") == "outside_ci"] == []
