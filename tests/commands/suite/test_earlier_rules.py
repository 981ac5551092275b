"""Counts and idle actions that were recorded on a preset of 0.2.0 pass the gate, and false ones do not."""

import json
from dataclasses import replace
from pathlib import Path

import pytest
from command_line import schema, tidegauge

from tidegauge.checker._commands.suite.earlier_rules import excused, on_earlier_rules
from tidegauge.checker._commands.suite.judgement import About, Finding, Kind, SpecResult
from tidegauge.checker.options import Options
from tidegauge.checker.run import check
from tidegauge.checker.spec import load_spec

pytest_plugins = ["pytester"]
pytestmark = pytest.mark.usefixtures("elsewhere")

OUTDATED = "outdated expectation"
IDLE = ["fence", "controller_alters_isr", "unfence", "elect_preferred", "leader_replays_partition"]
SINGLE = """title = "One replica"
extends = "releases/kafka-4.4-fixed"
invariants = ["NoAcknowledgedLoss"]
never_enabled = {idle}
bounds = {{ replicas = 1, log_size = 1, records = 1, epochs = 3, min_insync = 1 }}
{more}
[expect]
NoAcknowledgedLoss = {{ violated = {steps} }}

[expect.counts]
distinct = {count}
"""
#: With merged messages, as the preset had them then.
RECORDED = {"idle": IDLE, "more": "", "steps": 7, "count": 53}


def gated(*options):
    ended = tidegauge("gate", "own.toml", *options, "--workers", "1", "--json", "out.json")
    document = json.loads(Path("out.json").read_text())
    schema("result").validate(document)
    return ended.code, {each["name"]: each["kind"] for each in document["specs"][0].get("notices", ())}


@pytest.mark.slow
def test_what_the_earlier_rules_match_passes_with_a_notice_and_can_be_updated():
    Path("own.toml").write_text(SINGLE.format(**RECORDED))
    assert gated("--strict") == (0, {"distinct": OUTDATED, "leader_replays_partition": OUTDATED})
    assert gated("--update", "--yes") == gated() == (0, {"leader_replays_partition": OUTDATED})
    assert "distinct = 53" not in Path("own.toml").read_text()


@pytest.mark.slow
@pytest.mark.parametrize(
    "change",
    [
        pytest.param({"count": 5}, id="a count of neither"),
        pytest.param({"steps": 8}, id="another length"),
        pytest.param({"idle": [*IDLE, "change_partition_otherwise"]}, id="an action that they lack"),
        pytest.param({"more": 'features.isr_messages = "separate"'}, id="written for the later rules"),
    ],
)
def test_anything_else_fails(change):
    Path("own.toml").write_text(SINGLE.format(**RECORDED | change))
    assert gated() == (1, {})


@pytest.mark.slow
def test_pytest_passes_it_too(pytester):
    pytester.makefile(".toml", own=SINGLE.format(**RECORDED))
    result = pytester.runpytest_subprocess("own.toml", "-W", "error")
    result.assert_outcomes(passed=1)
    result.stdout.fnmatch_lines([f"own: own.toml:*: {OUTDATED}: distinct *"])


def test_a_base_spec_that_0_2_0_lacks_has_no_earlier_rules():
    spec = SINGLE.format(**RECORDED | {"more": 'method = "search"'}).partition("[expect]")[0]
    Path("own.toml").write_text(spec.replace("releases/kafka-4.4-fixed", "losses/all-fixed"))
    spec, difference = load_spec("own.toml"), Finding(About.COUNT, "depth", Kind.COUNTS, "is 9")
    assert on_earlier_rules(SpecResult("own", "own.toml", (difference,), spec, check(spec, Options(depth=1)))) is None


def test_what_the_earlier_rules_did_not_count_is_no_match():
    """With symmetry, for example, a search does not count all states."""
    spec, difference = load_spec("releases/kafka-4.3"), Finding(About.COUNT, "distinct", Kind.COUNTS, "is 9")
    judged = SpecResult("own", "own.toml", (difference,), spec)
    assert excused(judged, replace(judged, findings=())).surprises == (difference,)
    assert excused(judged, replace(judged, findings=(replace(difference, kind=Kind.PASSED),))).surprises == ()
