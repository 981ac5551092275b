"""`tidegauge certify`, users' lemmas, and proofs in the gate."""

import json
import shlex
from pathlib import Path

import pytest
from command_line import elsewhere, schema, tidegauge

from tidegauge.checker.base.observer import Observer
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.core.prove.induction import prove_inductive
from tidegauge.checker.decide.proofs.certify import certify
from tidegauge.checker.methods.learning import LemmaLearning
from tidegauge.checker.spec import load_spec

COUNTERS = """
from tidegauge.model.language import Bool, Map, Range, action, invariant, protocol, require

def counters(top=3, padding=1, room=1, scale=1):
    @action
    def tick(state):
        require(state.x < top)
        state.x = state.x + 1
        state.y = state.y + 1

    @invariant
    def bounded(state):
        return state.y <= top

    @invariant
    def small(state):
        return state.y < 2

    variables = {"x": Range(0, top * scale), "y": Range(0, top + room), "pad": Map(Range(1, padding), Range(0, 15))}
    return protocol("counters", variables=variables, actions=[tick], invariants=[bounded, small])
"""
GOOD = "(state.x == state.y) & (state.x <= top)"


@pytest.fixture(autouse=True)
def _folder(tmp_path, tmp_path_factory, monkeypatch):
    elsewhere(tmp_path, tmp_path_factory.getbasetemp() / "certify-cache", monkeypatch)


@pytest.fixture
def _no_learning(monkeypatch):
    monkeypatch.setattr(LemmaLearning, "goals", [])


def project(claim, more=""):
    Path("counters.py").write_text(COUNTERS)
    Path("lemmas.py").write_text(
        f"from tidegauge.model.language import lemma\n@lemma\ndef helper(state, *, top):\n    return {claim}\n"
    )
    Path("spec.toml").write_text(
        'title = "Counters"\nprotocol = "counters.py:counters"\nown_invariants = "lemmas.py"\n'
        f'invariants = ["Bounded"]\n[expect]\nBounded = "holds"\n{more}'
    )
    return "spec.toml"


def document(*arguments):
    ended = tidegauge("certify", *arguments, "--workers", "1", "--json", "out.json")
    found = json.loads(Path("out.json").read_text())
    schema("result").validate(found)
    assert ended.code == (0 if found["proved"] else 3)
    assert "violated" not in ended.out.lower()
    assert all(len(line) <= 80 or "tidegauge check" in line for line in ended.out.splitlines())
    return found


def statuses(found):
    return [each["status"] for each in (*found["invariants"], *found["lemmas"])]


@pytest.mark.slow
def test_two_phase_commit_is_proved_at_the_bounds_that_its_spec_asks_for():
    reduced, plain = document("two-phase-commit", "--lemmas"), document("two-phase-commit", "--no-symmetry")
    assert (reduced["proved"], plain["proved"], reduced["bounds"]) == (True, True, {"managers": 8})
    assert reduced["steps"]["checked"] < plain["steps"]["checked"] == plain["steps"]["total"]


def test_a_lemma_in_an_invariants_file_gets_the_bounds():
    assert statuses(document(project(GOOD), "--set", "top=50")) == ["proved", "proved"]


@pytest.mark.slow
@pytest.mark.usefixtures("_no_learning")
def test_a_true_invariant_that_is_not_inductive_gets_the_smallest_counterexample():
    found = document(project("True"))
    pair = found["counterexample_to_induction"]
    assert statuses(found) == ["not inductive", "proved"]
    assert (pair["claim"], pair["action"]) == ("Bounded", "tick")
    assert [(pair[when]["x"], pair[when]["y"]) for when in ("before", "after")] == [(0, 3), (1, 4)]
    assert found["search"]["complete"]


@pytest.mark.usefixtures("_no_learning")
def test_a_false_lemma_is_found_out_and_blamed():
    found = document(project("(state.x == state.y) & (state.x < top)"))
    assert statuses(found) == ["not inductive", "false"]
    assert (found["lemmas"][0]["false_after"], found["counterexample_to_induction"]["claim"]) == (3, "Helper")


@pytest.mark.usefixtures("_no_learning")
def test_a_real_trace_comes_before_the_state_that_may_be_unreachable():
    out = tidegauge("certify", project("(state.x == state.y) & (state.x < top)"), "--workers", "1").out
    assert out.index("Helper is false after") < out.index("possibly unreachable")


def test_a_failed_proof_says_when_the_spec_expects_a_violation():
    spec = Path(project("True"))
    assert "expect" not in tidegauge("certify", str(spec), "--workers", "1").out
    spec.write_text(spec.read_text().replace("Bounded", "Small").replace('"holds"', "{ violated = 2 }"))
    assert "2-step counterexample to Small" in tidegauge("certify", str(spec), "--workers", "1").unwrapped


def test_progress_names_a_new_round_whenever_it_decreases():
    seen = []

    class Watching(Observer):
        def done(self, count, _wanted, what):
            seen.append((what, count))

    protocol = load_spec(project("state.x < top")).full_protocol()
    prove_inductive(protocol, protocol.lemmas, observer=Watching())
    assert len(seen) == len(set(seen)) == 2


def test_the_suggested_command_finds_the_real_counterexample():
    found = document(project(GOOD), "--invariant", "Small", "--set", "top=2")
    assert statuses(found) == ["false", "proved"]
    assert tidegauge(*shlex.split(found["check_command"])[1:]).code == 1


@pytest.mark.slow
def test_a_failed_proof_of_kafka_suggests_a_working_command():
    found = document("kraft/kip-966", "--set", "election=last-known", "--log-size", "1", "--epochs", "4")
    assert found["counterexample_to_induction"]["action"].endswith("_and_elect")
    assert tidegauge(*shlex.split(found["check_command"])[1:]).code == 1


@pytest.mark.usefixtures("_no_learning")
def test_a_value_that_may_leave_its_domain_leaves_the_proof_open():
    found = document(project("True"), "--set", "room=0")
    assert (found["proved"], found["in_domains"]) == (False, False)
    assert "4" in found["counterexample_to_induction"]["fault"]


@pytest.mark.slow
@pytest.mark.usefixtures("_no_learning")
def test_the_limit_on_a_state_applies_to_searches_only():
    assert document(project(GOOD), "--set", "padding=600")["proved"]
    assert tidegauge("check", "spec.toml", "--set", "padding=600").code == 2
    assert "padding" not in document(project("True"), "--set", "padding=600")["check_command"]


@pytest.mark.parametrize(
    ("claim", "more", "arguments", "named"),
    [
        ("state.z == 0", "", (), "lemmas.py:4"),
        (GOOD, "", ("--set", "top=1000", "--set", "scale=1000"), "4,096"),
        (GOOD, "", ("--symmetry", "audit"), "audit"),
        (GOOD, "[certify]\ntop = 5\n", (), "spec.toml:8"),
        (GOOD, "[certify]\nbounds = { tip = 5 }\n", (), "spec.toml:8"),
        (GOOD, '[certify]\ninvariants = ["Small"]\n', (), "spec.toml:8"),
        (GOOD, "[certify]\ninvariants = []\n", (), "spec.toml:8"),
    ],
)
def test_bad_input_is_refused(claim, more, arguments, named):
    ended = tidegauge("certify", project(claim, more), *arguments)
    assert ended.code == 2
    assert named in ended.err


def test_an_interrupted_proof_proves_nothing():
    class Impatient(Observer):
        def interrupted(self):
            return True

    found = certify(load_spec("two-phase-commit"), observer=Impatient())
    assert (found.stopped, found.is_proved, len(found.unproved)) == (Stopped.INTERRUPTED, False, 1)


def test_unbounded_epochs_are_refused():
    assert tidegauge("certify", "kraft/kip-966", "--epochs", "unbounded").code == 2


@pytest.mark.slow
def test_the_gate_requires_the_proof_and_notices_a_changed_lemma():
    for claim, code in ((GOOD, 0), ("True", 0), ("state.z == 0", 2)):
        ended = tidegauge("gate", project(claim, "[certify]\nbounds = { top = 10 }\n"), "--json", "-")
        assert (ended.code, "learned" in ended.out) == (code, claim == "True")


def test_a_proof_is_not_inherited():
    Path("child.toml").write_text('extends = "kraft/kip-966"\ntitle = "Child"\n')
    assert load_spec("kraft/kip-966").proof is not None
    assert load_spec("child.toml").proof is None
