"""Honest messages need no declaration, and nothing can be smuggled in one."""

import json
import tomllib
from dataclasses import replace

import pytest
from command_line import tidegauge
from source_tree import ROOT
from typed_edits import CRASHES, NOTES, action, after, field, net, project, redesign

from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.core.result.meaning import assumption_of
from tidegauge.checker.decide.analyses.scenarios import run_scenarios
from tidegauge.checker.review.comparison.design import describe_assumptions, design_of
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.choice import traits_of

pytestmark = pytest.mark.usefixtures("elsewhere")

TINY = "bounds = { replicas = 2, log_size = 2, records = 2, epochs = 2, crashes = 1, losses = 1 }"
# The names of the fields say nothing: the epoch, the offset, the record and the high watermark.
PUSH = """
class Push(Struct, payload=["a", "b", "c", "d"]):
    sender: Replica
    receiver: Replica
    a: Epoch
    b: Offset
    c: RecordId
    d: Offset
"""
LEADS = "require(own.leader == me, me != other, own.leader_epoch is not None, at < len(own.log))"
VALUES = {"a": "own.leader_epoch", "b": "at", "c": "own.log[at].id", "d": "own.high_watermark"}
APPENDS = "append(own, m.c, m.a)"
ADOPTS = "own.high_watermark = min(m.d, len(own.log))"
IN_EPOCH = "own.leader_epoch == m.a"
FOLLOWS = "own.leader != m.receiver"
PAIRS = ".per_pair(2)"


def pushes(name="push", guard=LEADS, first="pass", **values):
    fields = ", ".join(f"{key}={value}" for key, value in (VALUES | values).items())
    send = f"state.net.push.send(sender=me, receiver=other, {fields})"
    return action(f"{name}(me: Replica, other: Replica, at: Offset)", guard, first, send)


def design(sending=None, taking=(APPENDS, ADOPTS), test=IN_EPOCH, form=PAIRS, push=PUSH):
    """A leader pushes a record and its high watermark."""
    guard = f"require(own.up, {test}, len(own.log) == m.b, not own.log.is_full)"
    return (
        *net(push, f"Messages(push=Push){form}"),
        *(sending or pushes()),
        *action("take(m: Push)", guard, "state.net.push.discard(m)", *taking),
    )


def relay(**values):
    """A broker passes a message on to a third one, which does not lead."""
    fields = ", ".join(f"{key}={values.get(key, f'm.{key}')}" for key in VALUES)
    return action(
        "relay(m: Push, other: Replica)",
        f"require(own.up, {IN_EPOCH}, own.leader is not None, own.leader != other, m.receiver != other)",
        f"state.net.push.send(sender=m.receiver, receiver=other, {fields})",
    )


def findings(edit, spec=TINY, name=""):
    found = design_of(load_spec(project(name, edit, spec)))
    assert not found.caveats(FindingKind.NOT_COMPARED)
    return found


# Records and high watermarks

THREE = TINY.replace("replicas = 2", "replicas = 3")
WRITES = "append(own, state.next_record, own.leader_epoch); state.next_record += 1"
HAS_ROOM = LEADS.replace("at < len(own.log)", "at == len(own.log), not own.log.is_full, state.next_record < records")
HONEST = {
    "per-pair": design(),
    "payload": design(form=".lossy()"),
    "keys": design(form=".lossy()", push=PUSH.replace(', payload=["a", "b", "c", "d"]', "")),
    "by-the-leaders-name": design(test="own.leader == m.sender"),
    "lower-watermark": design(pushes(d="min(own.high_watermark, at)")),
    "written-and-sent-at-once": design(pushes(guard=HAS_ROOM, first=WRITES)),
    "record-for-a-leader": design(taking=[APPENDS], test="own.leader is not None"),
}
FORGED = "take:next_record"
EARLY = "take:acknowledged"
STASH = field("Broker", "stash: RecordId", "mark: Offset")
STASHES = action("stash(me: Replica, c: RecordId, d: Offset)", "require(own.up)", "own.stash, own.mark = c, d")
ANY_BROKER = LEADS.replace("own.leader == me", "own.up")
SMUGGLED = {
    "forged-id": ({FORGED}, design(pushes(c="0"))),
    "forged-offset": ({FORGED}, design(pushes(b="0"))),
    "forged-by-the-receiver": ({FORGED}, design(taking=["append(own, 0, m.a)"])),
    "forged-for-a-leader": ({FORGED}, design(pushes(c="0"), taking=[APPENDS], test="own.leader == m.receiver")),
    "forged-for-a-follower": ({FORGED}, design(pushes(c="0"), test=FOLLOWS)),
    "forged-in-a-payload": ({FORGED}, design(pushes(c="0"), form=".lossy()")),
    "ids-used-up": ({FORGED}, design(taking=[APPENDS, "state.next_record = 0"])),
    "log-end-as-watermark": ({EARLY}, design(pushes(d="len(own.log)"))),
    "log-end-in-a-payload": ({EARLY}, design(pushes(d="len(own.log)"), form=".lossy()")),
    "raised-by-the-receiver": ({EARLY}, design(taking=[APPENDS, ADOPTS.replace("m.d", "m.d + 1")])),
    "watermark-for-a-leader": ({EARLY}, design(test="own.leader is not None")),
    "watermark-from-a-follower": ({EARLY}, design(pushes(guard=ANY_BROKER))),
    "watermark-of-a-future-epoch": (
        {EARLY},
        design(pushes(a="epochs - 1", guard=f"{LEADS}; require(own.leader_epoch == 0)")),
    ),
    "one-of-two-senders": ({FORGED, EARLY}, design((*pushes(), *pushes("lie", c="0", d="len(own.log)")))),
    "from-a-new-variable": ({FORGED, EARLY}, (*STASH, *STASHES, *design(pushes(c="own.stash", d="own.mark")))),
    "into-a-new-variable": (
        {"install:next_record"},
        (
            *STASH,
            *design(pushes(c="0"), taking=["own.stash = m.c"]),
            *action(
                "install(me: Replica)",
                "require(own.up, own.leader != me, not own.log.is_full)",
                "append(own, own.stash, 0)",
            ),
        ),
    ),
    "there-from-the-start": (
        {FORGED},
        (
            *design(),
            *after(
                "state.replicas[leader].epoch_cache[0] = 0",
                "state.net.push.broadcast(set(Replica) - {leader}, sender=leader, a=0, b=0, c=0, d=0)",
            ),
        ),
    ),
    "there-in-one-initial-state": (
        {FORGED},
        (
            *design(),
            *("def initial(state: State, leader: Replica", "def initial(state: State, leader: Replica, sends: bool"),
            *after(
                "state.replicas[leader].epoch_cache[0] = 0",
                "if sends:",
                "    state.net.push.broadcast(set(Replica) - {leader}, sender=leader, a=0, b=0, c=0, d=0)",
            ),
        ),
    ),
    "remote-read": (
        {"push:merged-request", "push:replicas.up"},
        design(pushes(d="state.replicas[other].high_watermark")),
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("case", HONEST)
def test_an_honest_message_needs_no_declaration(case):
    assert findings(HONEST[case]).restricted == []


@pytest.mark.slow
@pytest.mark.parametrize("case", SMUGGLED)
def test_what_is_smuggled_is_named(case):
    names, edit = SMUGGLED[case]
    assert {*findings(edit).undeclared} == names


@pytest.mark.slow
@pytest.mark.parametrize(
    ("values", "names"), [({}, []), ({"c": "0"}, [FORGED]), ({"d": "m.b"}, [EARLY])], ids=["same", "id", "mark"]
)
def test_a_relay_is_a_sender_like_another(values, names):
    assert findings((*design(), *relay(**values)), THREE).undeclared == names


@pytest.mark.slow
def test_steps_that_are_not_staged_must_keep_the_guesses():
    """The edit uses an epoch again. Only the unedited election then gives it another leader."""
    rewinds = action("rewind()", "require(state.next_epoch > 0)", "state.next_epoch -= 1", by="by=Controller")
    spec = load_spec(project("", (*design(), *rewinds), TINY))
    unedited = spec.protocol().action_named.keys() - {"push", "take", "rewind"}
    part = replace(spec, protocol_source=traits_of(spec.protocol_source).edits().without_steps_of(unedited))
    assert ("take", "commits_are_acknowledged") in [
        (key.action, key.rule) for key in describe_assumptions(part, unedited)
    ]


# What a crash drops

CLOSES = "state.net.push.discard(receiver=replica)"
NO_RECEIVER = "class Hello(Struct):\n    sender: Replica"


def crashing(*lines, **more):
    return (*design(**more), *after(CRASHES, *lines))


@pytest.mark.slow
@pytest.mark.parametrize("form", [PAIRS, ".lossy()"], ids=["per-pair", "payload"])
def test_a_crash_may_drop_what_is_on_its_way_to_the_broker(form):
    assert findings(crashing(CLOSES, form=form)).restricted == []


@pytest.mark.slow
@pytest.mark.parametrize("line", [CLOSES, "pass"], ids=["dropped", "kept"])
def test_the_verdict_says_what_a_crash_drops(line):
    spec = load_spec(project("", crashing(line), TINY))
    assert ("drops every push" in assumption_of(spec)) == (line == CLOSES)


@pytest.mark.slow
def test_what_a_crash_drops_is_compared_between_clusters():
    assert any(key.rule == "dropped" for key in describe_assumptions(load_spec(project("", crashing(CLOSES), TINY))))


DROPS = {
    "sent": crashing("state.net.push.discard(sender=replica)"),
    "both": crashing(CLOSES, "state.net.push.discard(sender=replica)"),
    "of-others": crashing("for each in Replica:", "    state.net.push.discard(receiver=each)"),
    "sometimes": crashing("if kept == 0 and own.truncating:", f"    {CLOSES}"),
    "some-keys": crashing(CLOSES.replace(")", ", a=0)"), form="", push=PUSH.replace('"a", ', "")),
}


@pytest.mark.slow
@pytest.mark.parametrize("case", DROPS)
def test_any_other_drop_is_a_restriction(case):
    assert findings(DROPS[case]).undeclared == ["lose_power:net.push"]


def test_a_message_without_a_receiver_is_not_on_its_way_to_the_broker():
    edit = (
        *net(NO_RECEIVER, "Messages(hello=Hello)"),
        *action("greet(me: Replica)", "require(own.up)", "state.net.hello.send(sender=me)"),
        *action("hear(me: Replica, n: Hello)", "require(own.up)", "state.net.hello.discard(n)"),
        *after(CRASHES, "for each in Replica:", "    state.net.hello.discard(sender=each)"),
    )
    assert findings(edit).undeclared == ["lose_power:net.hello"]


@pytest.mark.slow
def test_only_a_crash_closes_connections():
    restarts = after("own.up, own.registration = True, state.quorum.leader_epoch", CLOSES)
    assert findings((*design(), *restarts)).undeclared == ["register_uncleanly:net.push"]


# A merged request

SERVES = "own, source = serve_fetch(state, follower, leader)"
MERGED = "poll:merged-request"


def polls(*lines):
    copies = "own.high_watermark = min(source.high_watermark, len(own.log))"
    return action("poll(follower: Replica, leader: Replica)", SERVES, copies, *lines)


@pytest.mark.slow
@pytest.mark.parametrize("machine", ["small", "messages"])
def test_a_merged_request_is_one_finding(machine):
    edit = polls() if machine == "small" else tuple(each.replace("serve_fetch", "connect") for each in polls())
    found = findings(edit, name=machine)
    assert found.undeclared == [MERGED]
    assert len(found.restrictions(found.undeclared)) == 1


@pytest.mark.slow
def test_its_name_covers_the_new_variables_of_the_other_party():
    edit = (*field("Broker", "polled: bool"), *polls("require(not source.polled)", "source.polled = True"))
    assert findings(edit, f'{TINY}\nrestricts = ["{MERGED}"]').undeclared == []


@pytest.mark.slow
def test_the_names_of_the_partners_variables_load_but_do_not_declare_it():
    names = [f"poll:replicas.{each}" for each in ("leader", "leader_epoch", "high_watermark", "positions")]
    assert findings(polls(), f"{TINY}\nrestricts = {json.dumps(names)}").undeclared == [MERGED]


BEYOND = {
    "the-controller": ("quorum.leader", "require(state.quorum.leader == leader)"),
    "a-third-broker": ("replicas.log", "require(all(each.log for each in state.replicas.values()))"),
}


@pytest.mark.slow
@pytest.mark.parametrize("case", BEYOND)
def test_its_name_covers_no_more(case):
    variable, line = BEYOND[case]
    assert findings(polls(line), f'{THREE}\nrestricts = ["{MERGED}"]').undeclared == [f"poll:{variable}"]


def test_a_look_at_another_broker_is_a_request():
    edit = action("peek(me: Replica, other: Replica)", "require(own.up, state.replicas[other].log)", "own.isr = set()")
    assert "peek:merged-request" in findings(edit).undeclared


@pytest.mark.slow
def test_a_write_to_the_controller_is_a_request():
    edit = action("back(me: Replica)", "require(own.up, me in state.quorum.fenced)", "state.quorum.eligible = set()")
    assert "back:merged-request" in findings(edit, name="messages").undeclared


@pytest.mark.slow
def test_a_write_to_a_follower_is_a_request():
    edit = action("cut(leader: Replica, follower: Replica)", SERVES.replace("own,", "other,"), "truncate(other, 0)")
    assert "cut:merged-request" in findings(edit).undeclared


@pytest.mark.slow
def test_a_third_broker_is_no_party_to_the_request():
    lines = "require(own.up, me != follower, state.replicas[leader].log)", "connect(state, follower, leader)"
    edit = action("poll(me: Replica, follower: Replica, leader: Replica)", *lines)
    assert {*findings(edit, THREE).undeclared} > {MERGED}


@pytest.mark.slow
@pytest.mark.parametrize(("line", "is_remote"), [("require(state.quorum.isr)", True), ("require(own.log)", False)])
def test_the_advice_for_a_read_of_a_third_party_is_a_further_action(line, is_remote):
    assert ("an action of its own" in " ".join(findings(after(NOTES, line)).warnings)) == is_remote


# Seven designs

RUNS = tomllib.loads((ROOT / "tests/data/pairs-runs.toml").read_text(encoding="utf-8"))
DECLARED = {
    "late-response": {"fetch_record"},
    "late-truncation": {"ask_and_truncate"},
    "pushed-watermark": set(),
    "relayed-records": set(),
    "repeated-truncation-answer": {"ask_and_truncate"},
    "separate-ack": {"fetch_nothing", "register_uncleanly:net.ack"},
    "split-fetch": {"fetch_record", "register_uncleanly:net.fetch"},
}


def violated(name, spec):
    project("", redesign(name), f"progress = []\n{spec}")
    result = json.loads(tidegauge("check", "mine/machine.toml", "--workers=1", "--json=-").out)
    return [name for name, each in result["invariants"].items() if each["verdict"] == "violated"]


@pytest.mark.slow
@pytest.mark.parametrize("name", DECLARED)
def test_a_fix_needs_at_most_two_declarations(name):
    assert {*findings(redesign(f"pairs-{name}-fix"), "").restricted} == DECLARED[name]


@pytest.mark.slow
@pytest.mark.parametrize("name", DECLARED)
def test_a_stored_run_shows_the_bug(name):
    scenario = f"[scenarios.loss]\nsteps = {json.dumps(RUNS[name]['steps'])}"
    assert RUNS[name]["violates"] in violated(f"pairs-{name}-bug", scenario)


# The shipped example


def example():
    return load_spec("examples/late-fetch-response")


@pytest.mark.slow
def test_the_example_is_the_fix_of_the_late_response():
    fix = load_spec(project("", redesign("pairs-late-response-fix"), ""))
    assert example().protocol().content_hash == fix.protocol().content_hash


@pytest.mark.slow
def test_the_example_ignores_an_outdated_response():
    assert [each.failure for each in run_scenarios(example())] == [""]
