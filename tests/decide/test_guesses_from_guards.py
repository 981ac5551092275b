"""A fix in which a call carries records is proved without a written lemma, and its wrong versions are refuted."""

import json
from pathlib import Path

import pytest
from command_line import tidegauge
from harsher_runs import TINY, check_as_command
from schedule import instead_of, skip_later_searches
from typed_edits import field, project, redesign

from tidegauge.checker.core.result.meaning import is_for_all_sizes
from tidegauge.checker.kafka.machine.originals.small import SMALL
from tidegauge.checker.methods.guessing import guess_with_history
from tidegauge.checker.review.comparison.design import design_of
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.symbolic import symbolic_form
from tidegauge.model.language import invariant

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]

IMPORTS = "from typing import Annotated\n", "from typing import Annotated\nfrom tidegauge.model.plain import handler\n"
PULL = """
Log = Annotated[BoundedList[Entry], Range(0, log_size)]

@action(by=Broker)
async def pull(state: State, follower: Replica, leader: Replica) -> None:
    own = state.replicas[follower]
    require(follower != leader, own.leader == leader, not own.truncating)
    asked_in = number(own.leader_epoch)
    records = await read_committed(state, leader, asked_in)
    require(own.leader_epoch == asked_in)
    for record in records[len(own.log) :]:
        append(own, record.id, record.epoch)
    own.high_watermark = max(own.high_watermark, len(records))

@handler(by=Broker)
async def read_committed(state: State, leader: Replica, epoch: Epoch) -> Log:
    own = state.replicas[leader]
    require(own.leader_epoch == epoch, own.leader == leader)
    return own.log[: own.high_watermark]

actions = [
    pull,
"""
ANNOUNCE = """
@action(by=Broker)
async def announce(state: State, leader: Replica, follower: Replica) -> None:
    own = state.replicas[leader]
    require(own.leader == leader, follower != leader, not own.is_busy)
    own.is_busy = True
    await listen(state, follower)
    own.is_busy = False

@handler(by=Broker)
async def listen(state: State, follower: Replica) -> None:
    require(state.replicas[follower].up)

actions = [
    announce,
"""


def write_design(code=PULL, *edits, spec=""):
    return project("", (*IMPORTS, "actions = [\n", code, *edits), spec)


def check_design():
    checked = tidegauge("check", "mine", "--workers=1", "--json=out.json")
    return checked, json.loads(Path("out.json").read_text(encoding="utf-8"))


def test_a_follower_that_may_lead_by_then_needs_a_declaration():
    design = write_design(PULL.replace("    require(own.leader_epoch == asked_in)\n", ""))
    assert "pull:acknowledged" in design_of(load_spec(design)).undeclared


def test_a_batch_for_a_follower_that_has_not_truncated_is_refuted():
    write_design(PULL.replace(", not own.truncating", ""))
    checked, result = check_design()
    assert (checked.code, result["verdict"]) == (1, "violated")


def test_a_stall_after_one_lost_message_is_found_before_any_lemma_is_guessed(monkeypatch):
    monkeypatch.setattr("tidegauge.checker.heuristics.learn.selection.select_guesses", None)
    blocks_writes = "not own.log.is_full, state.next", "not own.is_busy, not own.log.is_full, state.next"
    write_design(ANNOUNCE, *field("Broker", "is_busy: bool"), *blocks_writes)
    checked, result = check_design()
    assert (checked.code, result["invariants"]["Recoverability"]["verdict"]) == (1, "violated")


@pytest.mark.parametrize("rule", SMALL.rules, ids=lambda rule: rule.__name__)
def test_a_proof_for_all_sizes_can_state_each_rule(rule):
    form, _ = symbolic_form(load_spec(project("", (), "")), ("replicas", "min_insync"))
    assert form.predicate(invariant(rule)).term is not None


def test_a_pushed_high_watermark_needs_no_history(monkeypatch):
    instead_of(monkeypatch, guess_with_history, lambda *_: ())
    project("", redesign("pushed-watermark-fix"), "bounds = { replicas = 2, log_size = 2, records = 2, epochs = 2 }")
    guessed = tidegauge("lemmas", "mine", "--guess", "--workers=1")
    assert (guessed.code, "is_known_committed(state, m.high_watermark, m.epoch)" in guessed.out) == (0, True)


AWAIT_COMMIT = """
@action(by=Broker)
async def await_commit(state: State, leader: Replica) -> None:
    own = state.replicas[leader]
    end: Offset = len(own.log)
    require(own.leader == leader, own.high_watermark < end)
    await pause()
    require(own.high_watermark >= end + {})
    own.is_busy = False

actions = [
    await_commit,
"""


@pytest.mark.parametrize(
    ("method", "further_records", "is_dead"), [("auto", 0, False), ("auto", 1, True), ("search", 0, False)]
)
def test_an_action_that_waits_for_a_commit_runs_if_it_can_end(method, further_records, is_dead):
    edits = *field("Broker", "is_busy: bool"), "import handler", "import pause"
    write_design(AWAIT_COMMIT.format(further_records), *edits, spec=f"{TINY}\nprogress = []")
    checked = tidegauge("check", "mine", "--workers=1", f"--method={method}", "--json=-")
    assert checked.code != 2, checked.err
    result = json.loads(checked.out)
    assert ("await_commit" in result["never_enabled"]) == is_dead


def test_a_batch_is_proved_for_all_sizes(monkeypatch):
    skip_later_searches(monkeypatch)
    outcome = check_as_command(load_spec(write_design(spec="progress = []\nbounds = { replicas = 3 }")))
    assert all(is_for_all_sizes(verdict._bounds) for verdict in outcome.invariants)
    assert "are_committed(state, m.records)" in outcome._account.guesses


REFUSED = """
@action(by=Broker)
async def ask(state: State, replica: Replica) -> None:
    own = state.replicas[replica]
    require(own.up)
    try:
        await refuse(state)
    except TimeoutError:
        own.is_busy = True

@handler(by=Controller)
async def refuse(state: State) -> None:
    require(state.quorum.leader_epoch is None)

actions = [
    ask,
"""


def test_an_action_that_only_times_out_is_never_enabled():
    write_design(REFUSED, *field("Broker", "is_busy: bool"), spec=f"{TINY}\nprogress = []")
    _, result = check_design()
    assert "ask" in result["never_enabled"]
