"""Whole machines whose recovery is proved for all sizes, or must not be."""

import json
from dataclasses import replace
from pathlib import Path

import pytest
from command_line import tidegauge
from records import recovery_check_for
from typed_edits import SMALL, project, redesign

from tidegauge.checker.core.prove.all_sizes.goals import GoalProver
from tidegauge.checker.methods.recovery import generalise_earlier_proofs
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import InternalError, ModelError

pytestmark = pytest.mark.usefixtures("elsewhere")


def run(*words):
    ended = tidegauge(*words, "--workers=1", "--json=-")
    document = json.loads(ended.out)
    result = document["specs"][0]["result"] if "specs" in document else document
    return ended.code, result["invariants"]["Recoverability"]


@pytest.mark.slow
@pytest.mark.parametrize("name", ["any-cluster", "small", "messages", "storage"])
def test_the_stored_hints_prove_an_original(name, monkeypatch):
    check = recovery_check_for(name, Path())
    search = GoalProver._search_for_proof
    answers = []
    monkeypatch.setattr(GoalProver, "_search_for_proof", lambda *given: answers.append(search(*given)) or answers[-1])
    (proof,) = generalise_earlier_proofs(check)
    assert {name: size for name, size in proof.scope.bounds if size != "unbounded"} == {"replicas": 3, "min_insync": 2}
    assert not any(answers), "run make records"


@pytest.mark.slow
def test_the_invariants_of_other_rules_give_no_proof():
    check = recovery_check_for("small", Path())
    proof = check.invariant_proof
    check.adopt_invariants(replace(proof, scope=replace(proof.scope, rules="other rules")))
    with pytest.raises(InternalError):
        next(generalise_earlier_proofs(check))


@pytest.mark.slow
@pytest.mark.parametrize("name", ["reads", "refetch-loop", "renew-and-drop", "snapshot-loop", "strikes"])
def test_a_wrong_design_is_stuck(name):
    project("", redesign(f"availability/{name}-wrong"))
    code, recovery = run("check", "mine", "--invariant=Recoverability")
    assert (code, recovery["verdict"]) == (1, "violated")


@pytest.mark.slow
def test_a_stuck_state_names_the_users_condition():
    project("", redesign("availability/reads-wrong"), SMALL)
    ended = tidegauge("check", "mine", "--workers=1")
    assert (ended.code, "ReadsResume" in ended.out) == (1, True)


def test_another_protocol_cannot_add_to_the_goal():
    Path("lamp.py").write_text(
        "from tidegauge.model.plain import Bool, protocol, recovered\n"
        "@recovered\n"
        "def is_lit(state): return state.lit\n"
        'lamp = protocol("lamp", variables={"lit": Bool()}, actions=[], progress=[is_lit])\n'
    )
    with pytest.raises(ModelError, match="only a machine") as raised:
        load_spec(Path("lamp.py"))
    assert raised.value.where.line == 2
