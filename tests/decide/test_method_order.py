"""The cheap question comes first, and none is asked twice. Neither changes a verdict."""

import json
from dataclasses import replace
from pathlib import Path

import pytest
from command_line import schema, tidegauge
from schedule import instead_of, ran
from tiny_protocols import source
from unjudged import check

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.commands.suite.gate import load_all, run_gate
from tidegauge.checker.decide import ahead
from tidegauge.checker.methods import sampling
from tidegauge.checker.methods.plans import conditions
from tidegauge.checker.methods.recovery import verify_cached_proof
from tidegauge.checker.methods.searches import search_large_model
from tidegauge.checker.options import DEFAULTS
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.search import Candidate

pytestmark = pytest.mark.usefixtures("elsewhere")


def design(limit, lemma):
    text = f"var n: Range(0, 9)\naction up: s.n < {limit} -> s.n += 1\nlemma low: {lemma}\ninvariant safe: s.n < 5"
    Path("own.py").write_text(source(text))
    Path("own.toml").write_text(
        'title = "t"\nprotocol = "own.py:tiny"\ninvariants = ["Safe"]\nexpect = { Safe = "holds" }'
    )
    return "own.toml"


#: A right design, one with a false lemma, and wrong ones in which a lemma or only the goal fails.
DESIGNS = [(3, "s.n < 4"), (3, "s.n < 2"), (7, "s.n < 4"), (7, "s.n < 8")]


@pytest.mark.parametrize(("limit", "lemma"), DESIGNS)
def test_an_expected_proof_comes_before_any_search(limit, lemma, monkeypatch):
    monkeypatch.setattr(conditions, "TINY_MODEL_SIZE", 0)
    spec = load_spec(Path(design(limit, lemma)))
    for cache in (True, True, False):
        outcome = check(spec, replace(DEFAULTS, method="quick", cache=cache))
        assert outcome.verdict is (Verdict.HOLDS if limit == 3 else Verdict.VIOLATED)
    assert ("compiling" in outcome.phases) == ((limit, lemma) != DESIGNS[0])


@pytest.mark.parametrize(("limit", "lemma"), DESIGNS)
def test_certify_turns_to_the_bug_of_a_huge_design_at_the_first_failure(limit, lemma, monkeypatch):
    usual = tidegauge("certify", design(limit, lemma), "--workers=1")
    monkeypatch.setattr(sampling, "HUGE_MODEL_SIZE", 0)
    ended = tidegauge("certify", "own.toml", "--workers=1", "--json=-")
    schema("result").validate(document := json.loads(ended.out))
    assert (ended.code, bool(document["lemmas"])) == (usual.code, limit == 3)


def test_a_property_on_request_is_staged_once():
    protocol = load_spec("strong/policy-kip-279").changed({"replicas": 2}).protocol_source.protocol()
    assert protocol._including(["Agreement"]) is protocol._including(["Agreement"])
    assert "Durability" in protocol._including(["Durability", "Agreement"]).invariant_names
    assert "Durability" not in protocol._including(["Agreement"]).invariant_names


def test_only_a_first_look_that_finds_nothing_is_not_repeated(tmp_path, monkeypatch):
    def look(states):
        options = replace(DEFAULTS, max_states=states)
        inquiry = BoundedCheck.from_spec(spec, options, options.clock(SILENT))
        ran(inquiry, (search_large_model, 1_000))
        return bool(inquiry.final_search), bool(inquiry.violated_invariants)

    monkeypatch.setenv("TIDEGAUGE_CACHE_DIR", str(tmp_path / "cache"))
    spec = load_spec(Path(design(9, "s.n < 4")))
    assert [*map(look, (3, 3, 8, 8))] == [(True, False), (False, False), (True, True), (True, True)]


@pytest.mark.slow
def test_a_second_worker_proves_recovery_with_the_same_result(monkeypatch):
    spec = load_spec("releases/kafka-4.4-fixed").changed(
        {"replicas": 2, "log_size": 1, "records": 1, "epochs": 2}, invariants=["Agreement", "Recoverability"]
    )
    alone = check(spec, replace(DEFAULTS, cache=False)).invariants
    monkeypatch.setattr(ahead, "processes_for", min)
    monkeypatch.setattr(ahead, "has_room_for_workers", lambda: True)
    instead_of(monkeypatch, verify_cached_proof, None)
    assert check(spec, replace(DEFAULTS, cache=False, workers=2)).invariants == alone


@pytest.mark.slow
@pytest.mark.parametrize("method", ["auto", "all-sizes"])
def test_a_gate_takes_options_with_several_workers(method):
    Path("own.toml").write_text(
        f"""title = "Own"
extends = "strong/policy-kip-279"
method = "{method}"
invariants = ["Agreement"]
progress = ["Recoverability"]
bounds = {{ replicas = 2 }}
expect = {{ Agreement = "holds", Recoverability = "holds" }}
"""
    )
    loaded = load_all([Candidate("own", Path("own.toml"))])
    (found,) = run_gate(loaded, replace(DEFAULTS, cache=False, workers=2)).specs
    assert found.result, found.findings
    assert [each.verdict for each in found.result.outcome.invariants] == [Verdict.HOLDS] * 2
