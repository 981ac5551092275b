"""A design must also recover in a run in which each timeout fires when it is due, and no call times out needlessly."""

import json
import random
from pathlib import Path

import networkx as nx
import pytest
from command_line import tidegauge
from typed_edits import project, redesign

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.checks.command import GATE
from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.diagnostics import PromptRunsSearched
from tidegauge.checker.checks.lowered_verdicts import _overrules
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind
from tidegauge.checker.core.result.meaning import assumption_of
from tidegauge.checker.core.result.outcome import InvariantOutcome
from tidegauge.checker.core.trace.settled import SettledStates
from tidegauge.checker.decide.driver import prepare_conclusion
from tidegauge.checker.methods.plans.recovery_plans import PROMPT_SEARCH
from tidegauge.checker.options import Options
from tidegauge.checker.review.thresholds.prompt_runs import search_each_version
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.unbounded import UNBOUNDED
from tidegauge.model.errors import UndecidedTraceError
from tidegauge.model.language.recovery import recovery_of

pytestmark = pytest.mark.usefixtures("elsewhere")

LONG_TIMERS = (
    *("Range(0, 2)]", "Range(0, 200)]"),
    *("own.patience[follower] = 1", "own.patience[follower] = 100"),
    *("own.work = True, 2", "own.work = True, 200"),
)


def test_the_settled_states_are_the_bottom_components():
    rng = random.Random(0)
    for seed in range(300):
        graph = nx.gnp_random_graph(8, rng.choice([0.1, 0.2, 0.3]), seed, directed=True)
        settled = SettledStates(graph.successors, most_states=8)
        found = {node for node in rng.sample([*graph], 8) if node in settled}
        assert found == set().union(*nx.attracting_components(graph))


def test_fair_steps_that_never_settle_leave_a_state_undecided():
    with pytest.raises(UndecidedTraceError):
        assert 0 in SettledStates(lambda number: [number + 1], most_states=10)


def search(name, *edits):
    return search_design((*redesign(f"timeouts/{name}"), *edits))


def search_design(edits, settings=""):
    """Return the check of recovery, and what the search of prompt runs has yielded."""
    spec = load_spec(project("", edits, settings))
    options = Options(workers=1)
    conclusion = prepare_conclusion(Conclusion(spec, options, options.clock(SILENT), GATE))
    return conclusion.recovery, [*search_each_version(conclusion, PROMPT_SEARCH)]


REPEATED_ACTIONS = {
    "snapshot-wrong": "time_out",
    "snapshot-half-fix-wrong": "time_out",
    "backoff-forgotten-wrong": "abort_check",
    "poll-resets-quiet-period-wrong": "poll",
    "slow-heartbeat-no-tie-wrong": "miss_beat",
    "only-a-timeout-helps-wrong": "",
}


@pytest.mark.slow
@pytest.mark.parametrize("name", REPEATED_ACTIONS)
def test_a_design_that_needs_luck_is_stuck(name):
    recovery, _ = search(name)
    trace = recovery.verdict_or_raise().trace
    assert REPEATED_ACTIONS[name] in trace.ending
    assert trace._stall.runs.clause in recovery_of(trace.protocol).prompt_clauses
    assert trace.ending.startswith(trace._stall.runs.clause.setting)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["snapshot", "heartbeat", "backoff", "silent-peer", "ask-once", "offload"])
def test_a_right_design_is_searched_to_the_end(name):
    recovery, results = search(f"{name}-right")
    assert not recovery.is_refuted
    assert results == [PromptRunsSearched(records=3)]


@pytest.mark.slow
def test_a_search_that_gives_up_leaves_the_question_open():
    recovery, (result, finding) = search("slow-heartbeat-tie-wrong")
    assert not recovery.is_refuted
    assert result.gap
    assert finding.kind is FindingKind.OPEN


EPOCH_FOR_EACH_TRY = (
    *("from typing import Annotated\n", "from typing import Annotated\nfrom tidegauge.model.plain import Time\n"),
    *(
        "    fenced: set[Replica]",
        "    work: Annotated[int, Range(0, 7)]\n    patience: Annotated[int, Range(0, 7)]\n    fenced: set[Replica]",
    ),
    *(
        "require(would_accept(state, state.replicas[leader]))",
        "require(would_accept(state, state.replicas[leader]), state.quorum.work == 0)",
    ),
    "\nactions = [",
    """
@action(by=Controller, fair="weak")
def time_out(state: State) -> None:
    require(state.quorum.work > 0, state.quorum.patience == 0)
    announce_leader(state, state.quorum.leader)


@action(by=Time, fair="weak")
def tick(state: State) -> None:
    own = state.quorum
    own.work, own.patience = max(own.work - 1, 0), max(own.patience - 1, 0)


actions = [time_out, tick,""",
)


@pytest.mark.slow
@pytest.mark.parametrize(("work", "patience", "is_open"), [(2, 1, True), (6, 7, False)])
def test_a_livelock_that_uses_up_the_epochs_is_left_open(work, patience, is_open):
    timers = f"state.quorum.work, state.quorum.patience = {work}, {patience}"
    start = f"require(epoch < epochs)\n    if epoch > 0:\n        {timers}"
    edits = *EPOCH_FOR_EACH_TRY, "require(epoch < epochs)", start
    _, results = search_design(edits, "bounds = { replicas = 2 }")
    assert any(isinstance(result, Finding) for result in results) == is_open


@pytest.mark.slow
@pytest.mark.parametrize("longest_timer", [2, 10])
def test_a_livelock_behind_a_large_number_is_found_in_the_lowered_copy(longest_timer):
    late_work = "own.work = True, 2", "own.work = True, 2 if len(state.replicas[follower].log) >= 10 else 0"
    recovery, results = search("snapshot-wrong", *late_work, "Range(0, 2)]", f"Range(0, {longest_timer})]")
    assert not recovery.is_refuted
    assert any(isinstance(result, Finding) and result.run for result in results)


@pytest.mark.slow
def test_no_proof_overrules_a_prompt_run_of_the_lowered_copy():
    recovery, (finding,) = search("snapshot-wrong", *LONG_TIMERS)
    assert not recovery.is_refuted
    assert "time_out" in finding.text
    bounds = (*finding.run.setting, ("epochs", UNBOUNDED))
    proof = InvariantOutcome("Recoverability", Verdict.HOLDS, _bounds=bounds)
    assert _overrules(proof, finding.run._replace(is_prompt=False))
    assert not _overrules(proof, finding.run)


@pytest.mark.slow
def test_long_timers_of_a_right_design_are_searched_in_the_lowered_copy():
    _, (result,) = search("snapshot-right", *LONG_TIMERS)
    assert result.readings
    assert not result.gap


@pytest.mark.slow
def test_a_long_timer_that_cannot_be_lowered_is_left_open():
    _, results = search("snapshot-right", "Range(0, 2)]", "Range(0, 3 * epochs * epochs)]")
    assert [result.name for result in results if isinstance(result, Finding)] == ["Recoverability:larger-sizes"]


@pytest.mark.slow
def test_a_pass_says_that_prompt_runs_were_only_searched():
    project("", redesign("timeouts/ask-once-right"), 'restricts = ["propose_expansion"]\nbounds = { replicas = 2 }')
    checked = tidegauge("check", "mine", "--workers=1", "--json=out.json")
    assert checked.code == 0
    provisos = json.loads(Path("out.json").read_text())["invariants"]["Recoverability"]["provisos"]
    assert "prompt" in provisos[-1].lower()


@pytest.mark.slow
def test_the_verdict_names_only_the_calls_that_no_except_covers():
    assumption = assumption_of(load_spec(project("", redesign("timeouts/offload-right"))))
    assert [name for name in ("put", "complete", "delete") for _ in range(assumption.count(f" {name} "))] == ["put"]
