"""A caveat reaches the JSON of a check and the gate. The example is an invariant that its domain makes true."""

import json
from dataclasses import replace
from pathlib import Path

import pytest
from command_line import schema, tidegauge
from reports import check_report
from unjudged import check

from tidegauge.checker.base.text import text_of
from tidegauge.checker.commands.suite.verdict import conclude_design
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, Placement
from tidegauge.checker.core.result.findings import Findings
from tidegauge.checker.core.result.outcome import PROOF
from tidegauge.checker.options import Options
from tidegauge.checker.report.headline import write_headline
from tidegauge.checker.spec import load_spec

pytestmark = pytest.mark.usefixtures("elsewhere")

COUNTER = """
from tidegauge.model.language import Range, action, invariant, protocol, require

@action
def step(state):
    require(state.n < 2)
    state.n = state.n + 1

@invariant
def safe(state):
    return state.n <= {most}

def begin(state):
    state.n = 0

def counter():
    return protocol("counter", variables=dict(n=Range(0, 3)), initial=begin, actions=[step], invariants=[safe])
"""
SPEC = 'title = "A counter"\nprotocol = "counter.py:counter"\ninvariants = ["Safe"]\nexpect.Safe = "holds"\n'
BOTH = pytest.mark.parametrize(("most", "expected"), [(3, [("cannot fail", "Safe")]), (2, [])])


def run_command(most, command):
    Path("counter.py").write_text(COUNTER.format(most=most), encoding="utf-8")
    Path("counter.toml").write_text(SPEC, encoding="utf-8")
    ended = tidegauge(command, "counter.toml", "--workers=1", "--json=-")
    assert ended.code == (3 if most == 3 else 0), ended.out + ended.err
    schema("result").validate(document := json.loads(ended.out))
    return document


@BOTH
def test_the_json_of_a_check_lists_it(most, expected):
    assert [(each["kind"], each["name"]) for each in run_command(most, "check")["caveats"]] == expected


@BOTH
def test_it_makes_a_gate_inconclusive(most, expected):
    (spec,) = run_command(most, "gate")["specs"]
    names = [finding["name"] for finding in spec["findings"] if finding["kind"] == "inconclusive"]
    assert names == [name for _, name in expected]


@pytest.mark.parametrize("method", ["search", "auto"])
def test_the_verbose_report_of_a_pass_prints_every_caveat(method):
    run_command(2, "check")
    spec = load_spec("counter.toml")
    kinds = [kind for kind in FindingKind if kind.placement]
    found = Findings(tuple(Finding(kind, f"<{kind.name}>", "Safe") for kind in kinds))
    outcome = replace(check(spec, Options(method=method, workers=1)), _code_findings=found)
    verbose, short = (text_of(check_report(spec, outcome, {}, 80, is_verbose)) for is_verbose in (True, False))
    assert {kind for kind in kinds if f"<{kind.name}>" not in verbose} == {FindingKind.MERGED}  # MERGES repeats it
    assert all(f"<{kind.name}>" in short for kind in kinds if kind.placement is not Placement.ON_REQUEST)


def test_the_headline_of_a_proof_is_no_pass_while_something_is_open():
    run_command(2, "check")
    spec = load_spec("counter.toml")
    outcome = check(spec, Options(method="auto", workers=1))
    proved = replace(outcome, invariants=tuple(replace(verdict, method=PROOF) for verdict in outcome.invariants))
    with_open = proved._with_findings(Finding(FindingKind.OPEN, "A number is out of reach."))
    results = (conclude_design(spec, result, Options()) for result in (proved, with_open))
    headlines = [write_headline(result) for result in results]
    assert ["HOLDS" in headline for headline in headlines] == [True, False]
