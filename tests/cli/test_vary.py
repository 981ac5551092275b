"""`compare --vary`, the layout of comparisons, and the working commands that errors suggest."""

import json
import shlex
import shutil
from pathlib import Path

import pytest
from command_line import SMALL, schema, tidegauge
from reports import build_row

from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.core.result.outcome import unfinished
from tidegauge.checker.report.compare import group_by_title, tabulate_section
from tidegauge.checker.report.layouts.terminal import lay_out
from tidegauge.checker.report.layouts.terminal_table import lay_out_in_words
from tidegauge.checker.spec import load_shipped, load_spec
from tidegauge.model.kafka.truncation.policies import kip_279, none

pytestmark = pytest.mark.usefixtures("elsewhere")

DIVERGENCE = "NoDivergenceBelowHighWatermark"
BASE = (
    "compare",
    "policies/truncation",
    "--replicas",
    "2",
    "--log-size",
    "1",
    "--epochs",
    "2",
    "--invariant",
    DIVERGENCE,
)


def results():
    document = json.loads(Path("out.json").read_text())
    schema("result").validate(document)
    return document["results"]


@pytest.mark.slow
def test_features_and_bounds_give_every_combination():
    ended = tidegauge(*BASE, "--vary", "truncation=none,kip-279", "--vary", "records=1,2", "--json", "out.json")
    cells = {
        (row["features"]["truncation"], row["bounds"]["records"]): row["invariants"][DIVERGENCE] for row in results()
    }
    assert {key: (cell["verdict"], cell.get("exercised")) for key, cell in cells.items()} == {
        ("none", 1): ("holds", False),
        ("none", 2): ("violated", None),
        ("kip-279", 1): ("holds", False),
        ("kip-279", 2): ("holds", True),
    }
    assert ended.code == 0
    assert "holds, not exercised" in ended.out


@pytest.mark.slow
def test_policy_files_of_one_name_stay_apart_and_their_traces_open():
    for folder, policy in (("a b", none), ("c", kip_279)):
        Path(folder).mkdir()
        shutil.copy(policy.__file__, Path(folder) / "policy.py")
    vary = ("--vary", "truncation=a b/policy.py,c/policy.py")
    ended = tidegauge(*BASE, "--records", "2", *vary, "--json", "out.json", "--report", "pages")
    assert list({row["spec"]: row["verdict"] for row in results()}.values()) == ["violated", "holds"]
    command = next(line for line in ended.out.splitlines() if "tidegauge explain" in line)
    assert tidegauge(*shlex.split(command)[1:]).code == 0


@pytest.mark.parametrize(
    "vary",
    ["truncation", "truncation=none,", "truncation=no.py", "nothing=a", "records=two", "records=0", "epochs=2,3"],
)
def test_a_bad_variation_is_refused_before_any_search(vary):
    ended = tidegauge(*BASE, "--vary", vary)
    assert (ended.code, ended.out) == (2, "")


@pytest.mark.slow("compare kraft/kip-966 --vary truncates=on-fetch,by-asking-added2")
@pytest.mark.parametrize(
    ("command", "added"),
    [
        ("check brokers/kip-320-two-replicas --crashes 1", {"crash=process"}),
        ("check kraft/kip-966 --set truncates=by-asking", {"fetch_answers=arrive"}),
        ("compare kraft/kip-966 --vary truncates=on-fetch,by-asking", {"fetch_answers=arrive"}),
        (
            "check published/kip-320 --crashes 1",
            {"crash=process", "truncates=by-asking", "truncation=kip-279", "synchrony=position"},
        ),
    ],
)
def test_an_error_ends_with_the_command_that_works(command, added):
    given = [*command.split(), *SMALL]
    ended = tidegauge(*given)
    _, *suggested = shlex.split(ended.err.splitlines()[-1])
    assert (ended.code, suggested[: len(given)], set(suggested[len(given) + 1 :: 2])) == (2, given, added)
    assert tidegauge(*suggested).code in (0, 1)


def test_no_command_is_suggested_for_a_contradiction():
    ended = tidegauge("check", "brokers/kip-320-two-replicas", "--set", "crash=none", "--crashes", "1")
    assert (ended.code, len(ended.err.splitlines())) == (2, 1)


def row_of(spec):
    return build_row(spec, unfinished(spec.invariants, Stopped.INTERRUPTED))


@pytest.mark.slow
def test_the_whole_catalogue_is_tables_at_80_columns():
    for section in group_by_title([row_of(spec) for spec in load_shipped(is_trusted=True)]).values():
        table = tabulate_section(section)
        text = " ".join(line.text for line in lay_out([table], 80))
        assert "┐" in text or lay_out_in_words(table, 80)
        assert text.count("?") + text.count("inconclusive") == sum(len(row.spec.invariants) for row in section)


def test_a_changed_spec_loses_the_heading_of_its_section():
    spec = load_spec("brokers/kip-320-two-replicas")
    assert [*group_by_title([row_of(spec)])] == [spec.section]
    assert [*group_by_title([row_of(spec.changed({"crashes": 1}, {"crash": "process"}))])] != [spec.section]
