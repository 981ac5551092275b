"""The proof for all sizes of Kafka's operations, and that it needs the fixes and the assumption."""

import pytest
from shipped import FOR_ALL_SIZES

import tidegauge
from tidegauge.checker.core.prove.all_sizes.formulas import conjuncts
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.core.result.certify.result import Status
from tidegauge.checker.decide.proofs.all_sizes import certify_all_sizes
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.symbolic import symbolic_form

OF_FETCHES = {"late_fetches", "fetch_answers", "response_records", "empty_epoch"}


def test_the_spec_leaves_out_only_details_of_fetches():
    ours, whole = (load_spec(name).all_features() for name in (FOR_ALL_SIZES, "current/kafka-fixed"))
    assert {name for name in whole if ours[name] != whole[name]} == OF_FETCHES


def test_the_lemma_about_early_commits_is_one_premise():
    """Given only the part about one replica, z3 gives up on `fetch_diverging`, and a batch of steps is proved again."""
    form, _ = symbolic_form(load_spec("strong/fixed-release").changed({"replicas": 2}))
    (marked,) = (each for each in form.functions if each.name == "SuccessorsGetEarlyCommits")
    assert len(conjuncts(System(form).formula_of(form.predicate(marked)))) == 1


@pytest.mark.outside_ci
def test_the_operations_are_proved_for_all_sizes():
    proof = tidegauge.certify(FOR_ALL_SIZES)
    assert proof.proved
    assert set(proof._result.proof.any_size) == {"log_size", "records", "epochs", "crashes", "losses"}


@pytest.mark.slow
@pytest.mark.parametrize("change", [{"assumption": "none"}, {"removal": "leaves-isr"}], ids=str)
def test_no_proof_without_the_assumption_or_a_fix(change):
    spec = load_spec(FOR_ALL_SIZES).changed(features=change, invariants=["Durability"])
    (durability,) = certify_all_sizes(spec, Options(workers=1), diagnose=False).invariants
    assert durability.status is Status.NOT_INDUCTIVE
