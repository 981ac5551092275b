"""A design that a lost request or response breaks is violated. A second request in a step is never lost."""

import pytest
from harsher_runs import (
    THREE,
    UNDONE,
    list_kinds,
    list_violations,
    load,
    run_after_a_pass,
    run_gate,
)
from typed_edits import (
    JOINS,
    NOTES,
    RAISES,
    action,
    after,
    field,
    redesign,
)

from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.kafka.machine.originals.description import Treatment
from tidegauge.checker.review.comparison.design import design_of

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]

CONNECTS = "own, source = connect(state, me, other)"
IS_BEHIND = "require(len(own.log) < len(source.log))"
FETCHES = "serve_fetch(state, me, other)"
RESETS = "for each in state.replicas.values():", "    each.positions[me] = None"
REGISTERS = "own.up, own.registration = True, state.quorum.leader_epoch"


WAS_REPORTED = """
@invariant
def was_reported(state: State) -> bool:
    brokers = state.replicas.values()
    return all(number(own.positions[name]) <= state.replicas[name].reported for own in brokers for name in Replica)


actions = ["""
NOTED_AFTER_THE_REQUEST = (
    *field("Broker", "reported: Offset"),
    *after(NOTES, "own.reported = max(own.reported, len(own.log))"),
    *("\nactions = [", WAS_REPORTED),
    *("[durability, agreement]", "[was_reported, durability, agreement]"),
)


def test_a_lost_response_may_violate_only_a_users_invariant():
    assert [*list_violations(run_after_a_pass(load(NOTED_AFTER_THE_REQUEST), UNDONE))] == ["WasReported"]


def test_a_position_that_counts_a_sent_record_loses_it():
    sent = (
        "source.positions[follower] = max(number(source.positions[follower]), min(len(own.log) + 1, len(source.log)))"
    )
    ending = run_after_a_pass(load((NOTES, sent)), UNDONE)
    assert list_violations(ending) == {"Durability": {Treatment.LOSE_MESSAGES.value}}


def test_a_flush_before_a_fetch_outlasts_a_lost_response():
    bounds = "bounds = { replicas = 2, log_size = 2, records = 2, epochs = 1, crashes = 0, losses = 0 }"
    ending = run_after_a_pass(load(redesign("shortcut-flush-in-one-branch"), bounds), UNDONE)
    assert list_violations(ending) == {}
    # Its invariant reads the positions, which a restart erases.
    assert list_kinds(ending) == [FindingKind.ASSUMED_SHORTCUT]


def test_a_record_that_is_dropped_and_fetched_again_can_be_lost():
    refetch = action(
        "refetch(me: Replica, other: Replica)",
        *("require(own.log, not own.truncating)", "truncate(own, len(own.log) - 1)"),
        *("own, source = serve_fetch(state, me, other)", "require(len(own.log) < len(source.log))"),
        "append(own, source.log[len(own.log)].id, source.log[len(own.log)].epoch)",
    )
    assert "Durability" in list_violations(run_after_a_pass(load(refetch), UNDONE))


def test_a_download_can_fail_after_the_log_is_discarded():
    lines = CONNECTS, IS_BEHIND, "require(not own.truncating)", "truncate(own, 0)", "own.log = source.log"
    bounds = "bounds = { replicas = 2, log_size = 2, records = 2, epochs = 2, crashes = 1, losses = 1 }"
    spec = load(action("resync(me: Replica, other: Replica)", *lines), bounds)
    assert "Durability" in list_violations(run_after_a_pass(spec, UNDONE))


COPIES_PEER = REGISTERS, "truncate(own, 0)", "own.log = peer.log", "own.epoch_cache = peer.epoch_cache"
PEER_LEADS = "require(state.quorum.leader == other)"
IS_COPIED = "if len(own.log) == len(peer.log):"


def add_registration(*lines):
    return action(
        "ask(me: Replica, other: Replica)",
        *("require(me != other, not own.up, me in state.quorum.fenced)", "peer = state.replicas[other]"),
        *("change_isr(state, state.quorum.isr - {me})", "state.quorum.eligible.discard(me)"),
        *("require(state.quorum.leader is not None or not candidates(state))", *lines),
    )


def indent(*lines):
    return (f"    {line}" for line in lines)


def reads_end(owner, end):
    edits = *field(owner, "end: Offset"), *field("Broker", "end: Offset"), *after(RAISES, f"{end} = offset + 1")
    test = f"own.end = {end}", f"if own.end < {end}:", "    return"
    return *edits, *add_registration("require(peer.up)", REGISTERS, *test, *RESETS)


def downloads_from_store(*download):
    store = field("State", "remote: Annotated[BoundedList[Entry], Range(0, log_size)]")
    uploads = action("upload(me: Replica)", "require(own.up, own.leader == me)", "state.remote = own.log")
    resets = "if len(own.log) >= len(state.remote):", *indent(*RESETS)
    return *store, *uploads, *add_registration("require(peer.up)", REGISTERS, *download, *resets)


#: Each registers with the controller, and would lose a record if its further request to a peer or a store failed.
SECOND_REQUESTS = {
    "tests-the-copy": add_registration(*COPIES_PEER, IS_COPIED, *indent(*RESETS)),
    "tests-the-copy-earlier": add_registration(*COPIES_PEER, IS_COPIED, *indent("own.truncating = False", *RESETS)),
    "tests-the-peer": add_registration(
        PEER_LEADS, *COPIES_PEER[:2], "if peer.log:", *indent(*COPIES_PEER[2:], *RESETS)
    ),
    "asks-only": add_registration(PEER_LEADS, REGISTERS, "if len(own.log) < len(peer.log):", *indent(*RESETS)),
    "discards": downloads_from_store("truncate(own, 0)", "own.log = state.remote"),
    "only-if-empty": downloads_from_store("if not own.log:", "    own.log = state.remote"),
    "reads-the-state": reads_end("State", "state.end"),
    "reads-the-controller": reads_end("Controller", "state.quorum.end"),
}


@pytest.mark.parametrize("name", SECOND_REQUESTS)
def test_a_step_with_a_second_request_does_not_pass_undeclared(name):
    undeclared = design_of(load(SECOND_REQUESTS[name], f"progress = []\n{THREE}")).undeclared
    assert any(not declaration.endswith(":merged-request") for declaration in undeclared)


def test_a_timeout_that_only_a_lost_message_enables_counts_as_run():
    load(redesign("shortcut-asked-with-timeout"), 'restricts = ["ask_and_truncate"]\nbounds = { replicas = 2 }')
    assert run_gate()[0] == 0


@pytest.mark.parametrize("owner", ["own", "source"])
def test_a_greeting_that_is_sent_once_can_be_lost_whatever_its_mark_reads(owner):
    greets = (
        "if own.session != own.leader_epoch:",
        f"    own.session = {owner}.leader_epoch",
        "    source.greeted.add(follower)",
    )
    edits = (
        *field("Broker", "session: Epoch | None", "greeted: set[Replica]"),
        *after(JOINS, "require(follower in own.greeted)"),
        *(NOTES, "\n    ".join((*greets, NOTES))),
    )
    assert list_violations(run_after_a_pass(load(edits), UNDONE)) == {"Recoverability": {Treatment.LOSE_MESSAGES.value}}
