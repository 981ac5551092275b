"""What follows a failed induction, before and between the turns of learning."""

from dataclasses import replace

import pytest
from reports import check_report
from schedule import ran
from source_tree import ROOT
from unjudged import check

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.text import text_of
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.decide.plans.bounded import BOUNDED
from tidegauge.checker.decide.proofs.claims import for_proof
from tidegauge.checker.methods.failed_induction import explain_failed_step
from tidegauge.checker.methods.induction import prove_with_certificate
from tidegauge.checker.methods.plans import budgets
from tidegauge.checker.methods.sampling import make_sampler, sample_states
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec

OPTIONS = Options(workers=1, method="auto", symmetry="off")


def inquiry_of(name):
    return BoundedCheck.from_spec(replace(load_spec(name), expect={}), OPTIONS, OPTIONS.clock(SILENT))


@pytest.mark.slow
def test_a_search_that_is_forecast_to_be_cheap_is_finished():
    inquiry = inquiry_of("examples/multi-paxos")
    inquiry.run_plan(BOUNDED)
    assert inquiry.final_search.explored.distinct == 2_062_561 > budgets.TRIAL_BFS.amount
    assert "learning lemmas" not in inquiry.clock.seconds


@pytest.mark.slow
def test_a_width_search_whose_memory_was_freed_finds_the_same():
    def found(is_scarce):
        inquiry = inquiry_of("published/kip-279")
        assert not ran(inquiry, (sample_states, 50)).violated_invariants
        inquiry.clock.most_memory = 1 if is_scarce else None
        inquiry.release_paused_engines()
        assert ("_batches" in vars(inquiry.compute_once(make_sampler))) != is_scarce
        inquiry.clock.most_memory = None
        ran(inquiry, (sample_states, 300_000))
        return inquiry.notes.sampling, [each.number for each in inquiry.trace_to(inquiry.violated_invariants[0]).steps]

    assert found(True) == found(False)


@pytest.mark.slow
def test_the_cause_is_a_custom_step_and_the_false_lemmas_are_named():
    spec, options = load_spec(ROOT / "tests/data/learning/sealed-handoff/spec.toml"), Options(workers=1)
    inquiry = for_proof(spec, options, options.clock(SILENT))
    account = ran(inquiry, prove_with_certificate, explain_failed_step).notes
    assert account.counterexample.step.action == "grant_claim"
    assert {*account.false_lemmas} == {"UnreadIsrsShrink", "LeadersExpectEveryMember"}
    unfinished = check(load_spec("two-phase-commit"), Options(workers=1, max_states=2))
    for false in (account.false_lemmas, ()):
        outcome = replace(unfinished, _account=replace(account, false_lemmas=false))
        assert ("add a lemma" in text_of(check_report(load_spec("two-phase-commit"), outcome, {}, 200))) != bool(false)
