"""Random walks find the bugs of a machine that need a long run or another cluster."""

import json
from dataclasses import replace
from functools import partial
from itertools import pairwise

import pytest
from command_line import own_cache, tidegauge
from schedule import instead_of, logged_rows, ran
from typed_edits import COMMITS, action, project, redesign

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.command import CHECK
from tidegauge.checker.checks.diagnostics import ClusterSearched
from tidegauge.checker.checks.machine import MachineCheck
from tidegauge.checker.core.result.outcome import unfinished
from tidegauge.checker.decide.finish import judge_outcome
from tidegauge.checker.decide.outcome.sizes import _add_size_notes
from tidegauge.checker.decide.plans.bounded import _CHEAP_LEMMAS_AND_BUGS
from tidegauge.checker.heuristics.width.search_pass import SearchPass, load_width_kernels
from tidegauge.checker.kafka.bounds_table import KafkaBounds
from tidegauge.checker.methods import guessing, induction, larger_ctis, learning, sampling, searches
from tidegauge.checker.methods.plans import budgets
from tidegauge.checker.methods.walks import Walks, take_later_turn, take_turn
from tidegauge.checker.options import Options
from tidegauge.checker.review.clusters import losses
from tidegauge.checker.review.code.inspection import inspect_outcome
from tidegauge.checker.spec import load_spec
from tidegauge.model.language.evaluate import apply, enabled

pytestmark = pytest.mark.usefixtures("elsewhere")

SAFETY = "progress = []"
TWO = f"{SAFETY}\nbounds = {{ replicas = 2 }}"


def make_check(edit=(), spec_text=SAFETY, seed=0, machine=""):
    """Return the check of an edited machine on which nothing has run, and its walks."""
    spec = load_spec(project(machine, edit, spec_text))
    options = Options(method="quick", workers=1)
    base_check = BoundedCheck.from_spec(spec, options, options.clock(SILENT), CHECK)
    check = MachineCheck(spec, spec.invariants, options, base_check.clock, CHECK, base_check=base_check)
    walks = Walks(base_check, specs=check.generate_walk_specs(), seed=seed)
    base_check.share_engine(walks)
    return check, walks


def commit_blindly(condition):
    return COMMITS, f"require({condition} or {COMMITS[8:]}"


@pytest.mark.slow
def test_walks_are_runs_of_the_evaluator_within_their_limits():
    check, _ = make_check(spec_text=TWO)
    protocol = check.base_check.protocol
    search = Walks(check.base_check).search
    batch = SearchPass(search._compiled, load_width_kernels(check.options.kept()), search._base_settings)
    batch.run_walks([[step.action != "lose_power"] for step in protocol.steps], search.ceilings[1])
    states = [batch.unpack_state(index) for index in range(1_000)]
    for index, (previous, state) in enumerate(pairwise(states), 1):
        start, steps = batch.path_to(index)
        parent = start if len(steps) == 1 else previous
        assert enabled(steps[-1], parent)
        assert apply(protocol, steps[-1], parent) == state != parent
    used_bounds = check.bounds_table.measure_run(protocol, states)
    assert used_bounds.items() >= {"log_size": 2, "epochs": 3, "crashes": 0}.items()


@pytest.mark.slow
def test_a_new_action_is_a_disturbance_by_what_it_does():
    edit = (
        *action("evict(replica: Replica)", "expire_session(state, replica)", by="by=Controller"),
        *action("go_alone(leader: Replica)", "propose(state, leader, {leader})"),
        *action("fence_nobody(replica: Replica)", "own.truncating = False"),
    )
    check, _ = make_check(edit, TWO)
    assert check.edits.fault_model().find_disturbances(check.base_check.full_protocol) == {
        *("evict", "go_alone", "propose_shrink", "lose_power"),
        *("fence", "fence_leader", "fence_leader_and_elect", "elect_preferred"),
    }


@pytest.mark.slow
@pytest.mark.parametrize(("condition", "log_size"), [("offset == 3", 4), ("log_size > 3", 6)])
def test_a_trace_has_the_bounds_that_it_uses_unless_a_rule_reads_them(condition, log_size):
    check, _ = make_check(commit_blindly(condition), TWO)
    assert ran(check, (take_later_turn, 1_000_000)).is_refuted
    assert check.last_subcheck.bounds["log_size"] == log_size


@pytest.mark.slow
def test_a_second_check_repeats_only_longer_walks(tmp_path, monkeypatch):
    own_cache(tmp_path, monkeypatch)
    check, _ = make_check(spec_text=TWO)
    for budget, has_walked in (50_000, True), (50_000, False), (100_000, True):
        walks = Walks(check.base_check)
        walks.advance(budget)
        assert (walks.search.states >= budget) == has_walked


def test_a_turn_goes_beyond_what_was_walked_while_guessing():
    check, walks = make_check(spec_text=TWO)
    walks.turns = 1
    walks.spent_budget = 5 * budgets.FIRST_WALKS.amount
    assert budgets.next_walk_states(check.base_check) == 6 * budgets.FIRST_WALKS.amount


@pytest.mark.slow
def test_a_check_of_one_size_keeps_the_trace_of_its_walks():
    check, _ = make_check((COMMITS, ""), TWO)
    without_larger_walks = replace(check.base_check)
    assert ran(without_larger_walks, (take_turn, 1_000_000)).violated_invariants


@pytest.mark.slow
def test_guessing_does_not_keep_the_walks_waiting():
    check, walks = make_check((*redesign("right-joinable"), *commit_blindly("offset == 3")), TWO)
    ran(check.base_check, induction.prove_by_induction)
    walks.turns = 1
    assert ran(check.base_check, (guessing.guess_lemmas, 20_000)).is_refuted_elsewhere
    assert walks.trace


@pytest.mark.slow
def test_a_learner_that_looks_for_bugs_keeps_its_proof_for_later():
    bounds = "bounds = { replicas = 2, log_size = 1, records = 1, epochs = 3, crashes = 0, losses = 0 }"
    check = make_check(redesign("right-joinable"), f"{SAFETY}\n{bounds}")[0].base_check
    check.needs_proof = True
    [look_for_bugs] = (row.method for row in _CHEAP_LEMMAS_AND_BUGS if getattr(row, "name", "") == "learner for bugs")
    assert ran(check, induction.prove_by_induction, (look_for_bugs, 60_000)).unproved_invariants
    assert not ran(check, (learning.learn_lemmas, 1)).unproved_invariants


@pytest.mark.slow
def test_a_loss_in_another_cluster_fails_the_gate():
    check, _ = make_check(redesign("replicas-two-majorities"))
    ran(check, (partial(losses.search_other_clusters, search_plan=[]), budgets.CLUSTER_WALKS.amount))
    outcome = _add_size_notes(check, unfinished((), Stopped.SETTLED), "")
    result = judge_outcome(check.spec, inspect_outcome(check.spec, outcome))
    assert "--replicas 2 --min-insync 1" in result.objections[0].text
    assert (result.verdict, result.exit_code) == (Verdict.VIOLATED, 1)


OWN_INVARIANT = (
    *(
        "\nactions = [",
        "\n@invariant\ndef has_epoch(state: State) -> bool:\n    return state.next_epoch > 0\nactions = [",
    ),
    *("agreement]", "agreement, has_epoch]"),
)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("edit", "has_cti", "searched_clusters"),
    [((), False, []), ((), None, [(2, 2)]), (OWN_INVARIANT, False, [(2, 2)])],
    ids=["inductive", "unknown", "own-invariant"],
)
def test_a_cluster_is_skipped_only_if_induction_holds_there(edit, has_cti, searched_clusters, monkeypatch):
    monkeypatch.setattr(KafkaBounds, "OTHER_CLUSTERS", [(2, 2)])
    monkeypatch.setattr(MachineCheck, "written_lemmas_suffice", True)
    monkeypatch.setattr(larger_ctis, "has_cti", lambda *_: has_cti)
    check, _ = make_check((*commit_blindly("offset < 0"), *edit))
    *searches, _note = losses.search_other_clusters(check, 1, [])
    assert searches == [*map(ClusterSearched, searched_clusters)]


@pytest.mark.slow("own-invariant")
@pytest.mark.parametrize(
    ("edit", "searched_clusters"), [((), []), (OWN_INVARIANT, [(2, 2)])], ids=["unedited", "own-invariant"]
)
def test_a_cluster_may_need_a_search_although_no_action_is_edited(edit, searched_clusters, monkeypatch):
    monkeypatch.setattr(KafkaBounds, "OTHER_CLUSTERS", [(2, 2)])
    monkeypatch.setattr(MachineCheck, "written_lemmas_suffice", True)
    monkeypatch.setattr(larger_ctis, "has_cti", lambda *_: None)
    check, _ = make_check(edit)
    *searches, _note = losses.search_other_clusters(check, 1, [])
    assert searches == [*map(ClusterSearched, searched_clusters)]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "has_direction"), [("votes-commit-older-epoch", False), ("best-log-recovery-fix", True)]
)
def test_kafkas_lemmas_do_not_guide_a_design_that_elects_by_votes(name, has_direction):
    assert make_check(redesign(name))[1].has_direction == has_direction


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize(
    "name",
    [
        "stale-flag-at-fourth-record",
        "stale-flag-after-five-records",
        "response-read-late",
        "repeated-truncation-answer-first-try",
        "best-log-recovery-fix",
        "best-log-recovery-fix-unfenced",
        "truncation-ends-after-two-rounds",
        "messages-epoch-tag-wraps",
    ],
)
@pytest.mark.required("stale-flag-at-fourth-record-0")
def test_three_turns_find_a_deep_bug_with_any_seed(name, seed, request):
    if (name, seed) == ("messages-epoch-tag-wraps", 1):
        request.applymarker(pytest.mark.xfail(reason="a known miss, even with a fourth turn", strict=True))
    _, walks = make_check(redesign(name), seed=seed, machine=name)
    assert walks.search.advance(4 * budgets.FIRST_WALKS.amount, ["Durability", "Agreement"])


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
def test_relays_find_a_bug_that_needs_three_elections_by_messages(seed):
    """The known run has 35 steps, and Kafka's lemmas are all true again after the 22nd."""
    _, walks = make_check(redesign("votes-count-lagging-follower"), f"{SAFETY}\nbounds = {{ losses = 0 }}", seed)
    assert walks.search.advance(4 * budgets.FIRST_WALKS.amount, ["Durability"])


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
def test_a_loss_with_four_replicas_is_found_with_any_seed(seed):
    check, _ = make_check(redesign("replicas-several-join"))
    walks = Walks(check.base_check, specs=[check.spec._resized(check.bounds_table.in_cluster(4, 2, ()))], seed=seed)
    assert walks.search.advance(budgets.CLUSTER_WALKS.amount // 2, ["Durability"])


@pytest.mark.slow
@pytest.mark.parametrize("has_searches", [True, False], ids=["whole-plan", "learner"])
def test_a_bug_that_needs_three_elections_by_votes_is_found(has_searches, monkeypatch):
    """Kafka's lemmas are false in its ordinary runs, so a search may miss it, and the learner must not."""
    if not has_searches:
        for method in take_turn, sampling.sample_states, sampling.sample_unless_cached, searches.try_remainder:
            instead_of(monkeypatch, method, lambda *_: ())
    file = project("", redesign("votes-commit-older-epoch"), SAFETY)
    monkeypatch.setenv("TIDEGAUGE_DEBUG", "1")
    ended = tidegauge("check", str(file), "--workers=1", "--json=-")
    assert ended.code == 1
    assert "first bounds > guesses with history" not in [path for path, *_ in logged_rows(ended.err)]
    assert json.loads(ended.out)["bounds"]["epochs"] >= 4
