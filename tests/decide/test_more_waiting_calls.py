"""The bound on waiting calls hides no race that needs more calls than the design's numbers and actors."""

import json
from pathlib import Path

import pytest
from command_line import tidegauge
from harsher_runs import TINY, load, run_after_a_pass, write_spec
from reports import finish_outcome
from typed_edits import action, after, field

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.checks.command import CHECK
from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.decide.check import decided
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.options import Options
from tidegauge.checker.report.verdicts import describe_verdict
from tidegauge.checker.review.findings import gather_findings
from tidegauge.checker.review.network.waiting_calls import (
    MORE_CALLS,
    count_waiting_calls,
    states_waiting_calls,
)
from tidegauge.checker.spec import load_spec

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]

#: Threads test a count, pause, and only then raise it. So it passes its limit if that many can wait.
SEMAPHORE = """
from typing import Annotated

from tidegauge.model.plain import Range, Struct, action, invariant, pause, protocol, require


class State(Struct):
    inside: Annotated[int, Range(0, {most})]


@action
async def enter(state: State) -> None:
    require(state.inside == 0)
    await pause()
    require({recheck})
    state.inside = min(state.inside + 1, {most})


@invariant
def is_below_the_limit(state: State) -> bool:
    return state.inside < {most}


semaphore = protocol("semaphore", variables=State, actions=[enter], invariants=[is_below_the_limit])
"""
ONCE = """
from tidegauge.model.plain import Struct, action, invariant, pause, protocol, require


class State(Struct):
    started: bool
    done: bool


@action
async def work(state: State) -> None:
    require(not state.started)
    state.started = True
    await pause()
    state.done = True


@invariant
def starts_first(state: State) -> bool:
    return state.started or not state.done


once = protocol("once", variables=State, actions=[work], invariants=[starts_first])
"""


def check_semaphore(most, recheck="True", spec=""):
    Path("design.py").write_text(SEMAPHORE.format(most=most, recheck=recheck), encoding="utf-8")
    Path("design.toml").write_text(f'protocol = "design.py"\n{spec}', encoding="utf-8")
    loaded = load_spec("design.toml")
    outcome = decided(loaded, Options(workers=1), SILENT, CHECK)
    return outcome.invariants[0].verdict, gather_findings(loaded, outcome).caveats(FindingKind.OPEN)


def test_a_race_among_as_many_threads_as_the_largest_number_is_found():
    assert check_semaphore(5) == (Verdict.VIOLATED, [])


def test_the_fix_of_that_race_holds():
    assert check_semaphore(5, recheck="state.inside == 0") == (Verdict.HOLDS, [])


def test_a_stated_bound_is_the_question():
    assert check_semaphore(5, spec="bounds = { waiting_calls = 2 }") == (Verdict.HOLDS, [])


def test_one_waiting_call_is_no_threshold():
    Path("design.py").write_text(ONCE, encoding="utf-8")
    assert tidegauge("check", "design.py", "--set=waiting_calls=1", "--workers=1").code == 0


def test_no_waiting_call_is_refused():
    Path("design.py").write_text(ONCE, encoding="utf-8")
    checked = tidegauge("check", "design.py", "--set=waiting_calls=0", "--workers=1")
    assert checked.code == 2
    assert "waiting_calls" in checked.err


def test_a_number_that_no_search_reaches_is_open():
    _, open_questions = check_semaphore(20)
    assert len(open_questions) == 1


LEASE = """
from tidegauge.model.language import eventually_always, progress
from tidegauge.model.plain import Struct, action, pause, protocol, require


class State(Struct):
    held: bool
    done: bool


@action(fair="weak")
async def work(state: State) -> None:
    require(not state.held, not state.done)
    state.held = True
    await pause()
    require(state.held)
    state.done = True


@action(fair="weak")
def expire(state: State) -> None:
    require(state.held, {may_expire})
    state.held = False


@progress
def finishes(state: State) -> object:
    return eventually_always(state.done)


lease = protocol("lease", variables=State, actions=[work, expire], progress=[finishes])
"""
STATED = "bounds = { waiting_calls = 2 }"


@pytest.mark.parametrize(
    ("may_expire", "spec", "code"),
    [("state.done", "", 3), ("state.done", STATED, 0), ("True", STATED, 1)],
    ids=["open", "stated", "livelock"],
)
def test_liveness_needs_a_stated_bound(may_expire, spec, code):
    Path("design.py").write_text(LEASE.format(may_expire=may_expire), encoding="utf-8")
    Path("design.toml").write_text(f'protocol = "design.py"\n{spec}', encoding="utf-8")
    assert tidegauge("check", "design.toml", "--workers=1").code == code


def load_machine(limit, *more_edits):
    """Four bits count without a number, so only the count of brokers calls for more waiting calls."""
    old, new = action(
        "enter(me: Replica)",
        "require(own.up, not own.first)",
        "await pause()",
        "own.fourth, own.third, own.second, own.first = own.third, own.second, own.first, True",
    )
    invariant = f"@invariant\ndef is_few(state: State) -> bool:\n    return {limit}\n\n\n@reachable"
    edits = (
        *after("    action,", "pause,"),
        *field("Broker", "first: bool", "second: bool", "third: bool", "fourth: bool"),
        *(old, new.replace("def enter", "async def enter")),
        *("@reachable", invariant),
        *("[durability, agreement]", "[durability, agreement, is_few]"),
    )
    return load((*edits, *more_edits), TINY)


def test_a_machine_is_searched_with_more_calls_than_it_has_brokers():
    ending = run_after_a_pass(load_machine("not any(own.fourth for own in state.replicas.values())"), MORE_CALLS)
    assert [verdict.name for verdict in ending.build_outcome().invariants if verdict.trace] == ["IsFew"]


def test_a_race_that_needs_a_longer_log_is_found():
    limit = "not any(own.third for own in state.replicas.values())"
    load_machine(limit, "require(own.up, not own.first)", "require(own.up, not own.first, len(own.log) > 3)")
    write_spec("bounds = { replicas = 2 }")
    ending = run_after_a_pass(load_spec("mine/machine.toml"), MORE_CALLS, tried_all_sizes=True)
    assert [verdict.name for verdict in ending.build_outcome().invariants if verdict.trace] == ["IsFew"]


def test_a_flag_sets_a_machines_waiting_calls():
    load_machine("True")
    shown = tidegauge("check", "mine", "--set=waiting_calls=2", "--reach=enter", "--workers=1", "--json=-")
    assert json.loads(shown.out)["bounds"]["waiting_calls"] == 2


def test_a_machines_spec_can_state_its_waiting_calls():
    load_machine("True")
    Path("mine/machine.toml").write_text(f'protocol = "machine.py"\n{STATED}\n', encoding="utf-8")
    spec = load_spec("mine/machine.toml")
    assert count_waiting_calls(spec) == 2
    assert states_waiting_calls(spec)


DECLARED = "class Broker(", "waiting_calls = parameter(9)\n\n\nclass Broker("


@pytest.mark.parametrize("edits", [(), DECLARED], ids=["set", "declared"])
def test_a_machines_waiting_calls_are_no_number_of_its_edit(edits):
    spec = load_machine("True", *edits)._resized({"waiting_calls": 9})
    assert get_edits(spec).largest_number() == 0
    assert not get_edits(spec).choose_lowered_bounds()


def test_waiting_calls_are_a_number_of_an_edit_that_reads_them():
    spec = load_machine("state.next_record < waiting_calls", *DECLARED)._resized({"waiting_calls": 2})
    assert get_edits(spec).largest_number() == 2


def test_a_machines_verdict_states_the_bound():
    spec = load_machine("all(own.first or not own.third for own in state.replicas.values())")
    outcome = run_after_a_pass(spec, MORE_CALLS).build_outcome()
    assert outcome.verdict is Verdict.HOLDS
    assert describe_verdict(finish_outcome(spec, outcome), outcome.invariants[0]).count("1 waiting call") == 1
