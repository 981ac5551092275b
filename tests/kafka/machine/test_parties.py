"""A design declares its actors and its clock, and each use of another party needs the right declaration."""

from pathlib import Path

import pytest
from party_edits import IMPORTS, PARTIES, TINY, actor, classes, load
from typed_edits import NOTES, RAISES, action, after, field, net
from unjudged import check

from tidegauge import Run
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.options import Options
from tidegauge.checker.review.comparison.design import design_of
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelError
from tidegauge.model.language.lanes import drawn

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]

MERGED = "ask:merged-request"
EACH = "for each in state.replicas.values():"
CLIENTS = *classes("class Name(Individual, count=2): ..."), *actor("Reader", "FullDict[Name, Reader]")


def ask(by, *lines, parameters="me: Replica, other: Replica"):
    return action(f"ask({parameters})", *lines, by=f"by={by}")


#: An edit, and the declarations that it needs.
DECLARATIONS = {
    "own-variables": (ask("Client", "state.client.a = state.client.b"), []),
    "client-reads-a-broker": (ask("Client", "require(own.up)", "state.client.a = own.high_watermark"), [MERGED]),
    "client-reads-a-stopped-broker": (
        ask("Client", "state.client.a = own.high_watermark"),
        [MERGED, "ask:replicas.up"],
    ),
    "client-tests-that-it-runs": (ask("Client", "if own.up:", "    state.client.a = own.high_watermark"), [MERGED]),
    "broker-writes-a-store": (ask("Broker", "require(own.up)", "state.store.a = state.store.b"), [MERGED]),
    "only-a-guard": (ask("Broker", "require(own.up, state.quorum.a == 0)", "own.a = 1"), [MERGED]),
    "third-party": (
        ask("Broker", "require(own.up)", "state.store.a = 1", "own.a = state.quorum.a"),
        [MERGED, "ask:quorum.a"],
    ),
    "third-party-twice": (
        ask("Broker", "require(own.up)", "state.store.a = 1", "own.a, own.b = state.quorum.a, state.quorum.b"),
        [MERGED, "ask:third-party"],
    ),
    "third-party-in-the-request": (
        ask("Broker", "require(own.up, state.store.b == 0)", "state.store.a = 1", "state.store.c = state.client.a"),
        [MERGED, "ask:client.a"],
    ),
    "third-party-in-a-guard": (
        ask("Broker", "require(own.up, state.quorum.a == 0)", "state.store.a = 1"),
        [MERGED, "ask:quorum.a"],
    ),
    "all-brokers": (ask("Controller", EACH, "    each.a = 1"), ["ask:replicas.a"]),
    "controller-reads-a-client": (ask("Controller", "state.quorum.a = state.client.a"), [MERGED]),
    "proposes": (ask("Broker", "require(own.up, me != other)", "propose(state, me, own.isr - {other})"), []),
    "edit-gains-a-partner": (after(RAISES, "state.store.a = 1"), ["advance_high_watermark:merged-request"]),
    "fetch-has-its-partner": (after(NOTES, "own.a = source.a"), []),
    "fetch-asks-a-store": (after(NOTES, "own.a = state.store.a"), ["fetch_record:store.a", "fetch_nothing:store.a"]),
    "history": (after(RAISES, "state.seen = state.store.a"), []),
    "no-history-in-a-party": (after(RAISES, "own.a = state.store.a"), ["advance_high_watermark:merged-request"]),
    "depends-on-history": (ask("Client", "state.client.a = state.seen"), ["ask:seen"]),
    "fault-of-an-actor": (
        ask("Client, fault=True", "require(state.seen == 0)", "state.seen, state.client.a = 1, 0"),
        [],
    ),
    "fault-is-no-request": (ask("Client, fault=True", "state.store.a = 0"), ["ask:store.a"]),
    "time": (ask("Time", "state.quorum.a = state.quorum.b", "state.client.a = 0", EACH, "    each.a = each.b"), []),
    "time-copies": (ask("Time", "state.client.a = state.quorum.a"), ["ask:quorum.a"]),
    "time-between-brokers": (ask("Time", "own.a = state.replicas[other].b"), ["ask:replicas.b"]),
    "time-waits": (ask("Time", "require(state.quorum.a > 0)", "state.quorum.a -= 1", "own.a = 0"), ["ask:quorum.a"]),
    "clock-of-one-party": (ask("Time", "require(own.a > 0)", "own.a -= 1"), []),
    "shared-clock": (
        (*ask("Time", "state.seen = 1"), *after(RAISES, "own.a = state.seen")),
        ["ask:seen", "advance_high_watermark:seen"],
    ),
    "one-of-several": ((*CLIENTS, *ask("Reader", "state.reader[me].a = 1", parameters="me: Name")), []),
    "another-of-several": (
        (*CLIENTS, *ask("Reader", "state.reader[other].a = 1", parameters="me: Name, other: Name")),
        [MERGED],
    ),
    "key-is-no-broker": (
        (*CLIENTS, *ask("Reader", EACH, "    state.reader[me].a = each.a", parameters="me: Name")),
        ["ask:replicas.a"],
    ),
    "beside-a-broker": (
        (*actor("Disk", "FullDict[Replica, Disk]"), *ask("Disk", "require(own.up)", "state.disk[me].a = own.a")),
        [MERGED],
    ),
}


@pytest.mark.parametrize("name", DECLARATIONS)
def test_the_declarations_that_a_step_needs(name):
    edits, names = DECLARATIONS[name]
    findings = design_of(load((*PARTIES, *edits)))
    assert not findings.caveats(FindingKind.NOT_COMPARED, FindingKind.OPEN)
    assert {*findings.restricted} == {*names}


@pytest.mark.parametrize(("by", "names"), [("Reader", []), ("Broker", ["take:net.note"])])
def test_a_message_for_an_actor_is_not_for_the_broker_of_the_same_letter(by, names):
    note = "class Note(Struct):\n    sender: Replica\n    receiver: Name\n"
    first = "me: Name" if by == "Reader" else "me: Replica"
    lines = ["require(own.up)"] * (by == "Broker")
    edits = (
        *IMPORTS,
        *CLIENTS,
        *net(note, "Messages(note=Note)"),
        *action("tell(me: Replica, name: Name)", "require(own.up)", "state.net.note.send(sender=me, receiver=name)"),
        *action(
            f"take({first}, m: Note)",
            *lines,
            *["require(m.receiver == me)"] * (by == "Reader"),
            "state.net.note.discard(m)",
            by=f"by={by}",
        ),
    )
    assert design_of(load(edits)).restricted == names


REFUSED = {
    "time-changes-the-original": (ask("Time", "own.truncating = False"), "truncating"),
    "actor-within-a-broker": (
        ("class Broker(", "class Disk(Actor):\n    a: bool\n\n\nclass Broker(", *field("Broker", "disk: Disk")),
        "Disk",
    ),
    "two-of-one-class": ((*actor("Store"), *field("State", "spare: Store")), "Store"),
    "actor-outside-the-state": ((*classes("class Store(Actor):\n    a: bool"), *ask("Store", "pass")), "no actor"),
    "struct-is-no-actor": (
        (*classes("class Store(Struct):\n    a: bool"), *field("State", "store: Store"), *ask("Store", "pass")),
        "no actor",
    ),
    "no-key": ((*CLIENTS, *ask("Reader", "pass")), "which Reader"),
    "crash-by-time": (("@action(fault=True)", "@action(by=Time, fault=True)"), "lose_power"),
}


@pytest.mark.parametrize("name", REFUSED)
def test_a_misplaced_actor_or_clock_is_refused(name):
    edits, words = REFUSED[name]
    with pytest.raises(ModelError, match=words) as error:
        load((*IMPORTS, *edits))
    assert error.value.where.file.endswith("machine.py")


def test_a_files_own_actor_keeps_its_meaning():
    edits = *classes("class Actor(Struct):\n    a: bool"), *field("State", "store: Actor")
    assert not load(edits).protocol_source.pair().declared_actors


def test_the_older_declarations_still_load_and_are_not_asked_for():
    edits = *PARTIES, *after(RAISES, "own.a = 1", "own.b = 1", "state.seen = 1")
    assert not design_of(load(edits)).caveats(FindingKind.OPEN)
    Path("mine/machine.toml").write_text(
        'protocol = "machine.py"\nrestricts = ["history:seen", "shortcut:prompt-disk"]\n', "utf-8"
    )
    assert not design_of(load_spec("mine/machine.toml")).restricted


def test_the_verdict_states_what_it_assumes_of_crashes_and_clocks():
    fault = action("restart(me: Replica)", "state.client.a = 0", by="by=Client, fault=True")
    assumptions = load((*PARTIES, *fault, *ask("Time", "state.store.a = 0"))).protocol()._assumes
    for words in ("within a step", "no Store crashes", "only as ask"):
        assert words in assumptions
    assert "Client" not in assumptions


def test_recovery_may_let_time_pass_for_a_stopped_broker():
    lease = (
        *(*IMPORTS, *field("Broker", "timer: Offset"), *after("truncate(own, kept)", "own.timer = 1")),
        *("require(not own.up, replica in", "require(own.timer == 0, not own.up, replica in"),
        *ask('Time, fair="weak"', EACH, "    each.timer = 0"),
    )
    spec = load(lease, TINY).changed(invariants=["Recoverability"])
    assert check(spec, Options(workers=1, method="quick")).verdict is Verdict.HOLDS


def test_each_actor_has_a_lane_and_runs_in_python():
    edits = *IMPORTS, *CLIENTS, *ask("Reader", "state.reader[me].a = 1", parameters="me: Name")
    protocol = load((*edits, *action("tick(me: Name)", "state.reader[me].a = 0", by="by=Time"))).protocol()
    assert [lane.name for lane in drawn(protocol, protocol.initial[0])][-2:] == ["Reader A", "Reader B"]
    run = Run("mine/machine.py")
    run.initial(leader="A")
    run.ask(me="B")
    assert run.state.reader["B"].a == 1
    run.tick(me="B")
    assert run.state.reader["B"].a == 0
