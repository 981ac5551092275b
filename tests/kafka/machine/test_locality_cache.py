"""An action's reads and writes are checked again after any edit that could make them foreign."""

import shutil
from pathlib import Path

import pytest
from typed_edits import TAKES_OVER, WRITES, action, after, field, net, project, redesign

from tidegauge.checker._base.cache import IN_USE, Cache
from tidegauge.checker._kafka.machine import locality, locality_cache
from tidegauge.checker.spec import load_spec
from tidegauge.compat._guessing.locality import GuessedRules
from tidegauge.model._internal.switches import switched
from tidegauge.model.language.expr import FALSE

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]

TINY = "replicas = 2, log_size = 1, records = 1, epochs = 2, crashes = 1, losses = 1"


def list_foreign_uses(edits, bounds=TINY):
    shutil.rmtree("mine", ignore_errors=True)
    source = load_spec(project("", edits, f"bounds = {{ {bounds} }}")).protocol_source
    with switched(IN_USE, Cache(Path("cache").resolve())):
        findings = locality.find_non_local_uses(GuessedRules, source.pair(), source.source_diff())
        return {f"{finding.action}:{finding.variable}" for finding in findings}


def peek(*lines, by="by=Broker"):
    return action("peek(replica: Replica)", *lines, by=by)


def ping(guard):
    kind = net("class Ping(Struct):\n    sender: Replica\n    receiver: Replica", "Messages(ping=Ping).per_pair(1)")
    reads = "require(own.up, m.sender != m.receiver or not state.quorum.fenced)"
    sends = action("ping(a: Replica, b: Replica)", f"require({guard})", "state.net.ping.send(sender=a, receiver=b)")
    return *kind, *action("take(m: Ping)", reads, "state.net.ping.discard(m)"), *sends


def note(variable):
    """Add a step that reads the variable, and cannot affect the original's."""
    lines = f"require(own.up, not own.{variable})", "own.noted = True"
    return *field("Broker", "noted: bool"), *action("note(replica: Replica)", *lines)


UP = "require(own.up)"
ENDS = "own.truncating = False"
COPIES = "own.truncating = replica in state.quorum.fenced"
DISCARDS = "state.quorum.eligible.discard(replica)"
SPENDS = "require(own.up, state.crashes_left > 0)", ENDS
MARKS = *field("Broker", "mark: bool"), *peek(UP, "own.mark = replica in state.quorum.fenced")
REFUSAL = *redesign("shortcut-refusal-turns-red"), *note("was_refused")
READS_ISR = after('reset(own, "isr", "epoch_start")', "own.isr = state.requests[epoch].isr")
FETCH_HEAD = "def fetch_nothing(state: State, follower: Replica, leader: Replica) -> None:"
FETCH = FETCH_HEAD, f"{FETCH_HEAD}\n    require(state.replicas[follower].up)"
#: An edit without a foreign use, a similar one, and the use that this has.
EDITS = {
    "effect": (peek(UP, ENDS), peek(UP, COPIES), "peek:quorum.fenced"),
    "error": (peek(UP, COPIES, "assert replica not in state.quorum.fenced"), peek(UP, COPIES), "peek:quorum.fenced"),
    "actor": (peek(DISCARDS, by="by=Controller"), peek(DISCARDS), "peek:quorum.eligible"),
    "fault": (peek(*SPENDS, by="by=Broker, fault=True"), peek(*SPENDS), "peek:crashes_left"),
    "name": (FETCH, (*FETCH, "def fetch_nothing", "def poll", " fetch_nothing,", " poll,"), "poll:replicas.positions"),
    "relevant": ((*MARKS, *note("noted")), (*MARKS, *note("mark")), "peek:quorum.fenced"),
    "influential": (
        REFUSAL,
        (*REFUSAL, *after(WRITES, "require(not own.was_refused)")),
        "controller_refuses_isr:replicas.proposal",
    ),
    "sent": (ping("own.up, a != b"), ping("own.up"), "take:quorum.fenced"),
    "erased": ((*READS_ISR, TAKES_OVER, "pass"), READS_ISR, "follow:requests.isr"),
}


@pytest.mark.parametrize("name", EDITS)
def test_a_stored_pass_hides_no_foreign_use(name):
    harmless_edits, edits, use = EDITS[name]
    assert use not in list_foreign_uses(harmless_edits)
    assert use in list_foreign_uses(edits)
    assert use in list_foreign_uses(edits)


@pytest.mark.parametrize("change", ["another-action", "original", "domain", "release", "name", "error"])
def test_a_pass_outlasts_only_an_edit_of_another_action(change, monkeypatch):
    def declare_counter(high):
        return *field("Broker", f"count: Annotated[int, Range(0, {high})]"), *peek(UP, ENDS)

    assert list_foreign_uses(declare_counter(1)) == set()
    checked = set()
    monkeypatch.setattr(GuessedRules, "check_uses", lambda _, step: checked.add(step.action) or [])
    if change == "release":
        monkeypatch.setattr(locality_cache, "source_hash", lambda: "another")
    edits = *declare_counter(2 if change == "domain" else 1), *after(WRITES, UP)
    if change == "name":
        edits += "def peek", "def look", "[peek,", "[look,"
    if change == "error":
        monkeypatch.setattr(locality_cache, "has_no_error", lambda _: FALSE)
    list_foreign_uses(edits, f"{TINY}, min_insync = {1 if change == 'original' else 2}")
    assert "write" in checked
    assert bool(checked - {"write"}) == (change != "another-action")
