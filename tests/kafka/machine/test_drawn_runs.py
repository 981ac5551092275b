"""What reports and pictures show of lost messages, declared actors and storage."""

import re
from dataclasses import replace
from pathlib import Path

import pytest
from command_line import tidegauge
from party_edits import IMPORTS, THREE, classes, load
from typed_edits import COPIES, NOTES, action, after, field

from tidegauge.checker.base.text import text_of
from tidegauge.checker.commands.export.mermaid import mermaid
from tidegauge.checker.commands.web.document import view_document
from tidegauge.checker.commands.web.explorer import Explorer
from tidegauge.checker.core.trace import WALK, replay
from tidegauge.checker.core.trace.trace_file import StoredTrace, render
from tidegauge.checker.explain.cause import cause_of
from tidegauge.checker.explain.frames import timeline_of_stored
from tidegauge.checker.explain.trace_text import counterexample_lines
from tidegauge.checker.kafka.machine.originals.description import Treatment
from tidegauge.model.language.evaluate import apply, enabled, step_text

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]

COUNTS_SENT = (COPIES, f"source.positions[follower] = offset + 1\n    {COPIES}")
LOST_FETCHES = ("write", "fetch_record__lost_response(follower=B", "fetch_record__lost_response(follower=C")
CONSUMERS = (
    *IMPORTS,
    *after("    action,", "handler,"),
    *classes("class Client(Individual, count=2):\n    pass\n\n\nclass Consumer(Actor):\n    seen: set[Replica]\n"),
    *field("State", "consumers: FullDict[Client, Consumer]"),
    *field("Broker", "served: bool"),
    "\nactions = [",
    """
@action(by=Consumer)
async def consume(state: State, who: Client, replica: Replica) -> None:
    await read(state, replica)
    state.consumers[who].seen.add(replica)


@handler(by=Broker)
async def read(state: State, replica: Replica) -> None:
    state.replicas[replica].served = True


actions = [consume,""",
)
POKES = action(
    "poke(who: Client, replica: Replica)",
    *("state.consumers[who].seen.add(replica)", "state.replicas[replica].served = True"),
    by="by=Consumer",
)


def run(spec, *prefixes, goal=""):
    """Take for each prefix the first enabled step whose text begins with it."""
    protocol = spec.full_protocol()
    state = protocol.initial[0]
    steps = []
    for prefix in prefixes:
        candidates = (step for step in protocol.steps if step_text(protocol, step).startswith(prefix))
        steps.append(next(step for step in candidates if enabled(step, state)))
        state = apply(protocol, steps[-1], state)
    predicate = next((invariant for invariant in protocol.invariants if invariant.name == goal), WALK)
    return replace(replay(protocol, predicate, protocol.initial[0], steps), _spec=spec)


def load_lossy(edits):
    return load(edits)._resized({Treatment.LOSE_MESSAGES.value: 1})


def draw(trace):
    return timeline_of_stored(StoredTrace(trace, trace._spec, ""))


def list_arrows(trace, number):
    flights = (flight for flight in draw(trace)._space_time.flights if flight.ended == number)
    return [(flight.message.sender, flight.message.receiver, flight.fate) for flight in flights]


def test_a_lost_response_ends_short_and_every_view_has_both_steps_of_its_cause():
    trace = run(load_lossy(COUNTS_SENT), *LOST_FETCHES, "advance", "lose_power(replica=A, kept=0", goal="Durability")
    assert list_arrows(trace, 2) == [("B", "A", "received"), ("A", "B", "lost")]
    assert [(arrow.sender, arrow.receiver) for arrow in draw(trace).frames[2].arrows] == [(2, 1), (1, 2)]
    assert re.findall(r"\w-+[x>]+\w", mermaid(trace, "")) == ["B->>A", "A--xB", "C->>A", "A--xC"]
    assert "positions[B] to 1" in trace.sentences()[1]
    cause = " ".join(cause_of(trace).sentences)
    assert cause.count("own.log.append") == 1
    assert "__" not in cause
    explorer = Explorer(trace._spec, trace.protocol)
    assert [*view_document(explorer, explorer.walk_of(trace))["cause"][3]] == [2, 3]


def test_python_follows_a_run_up_to_the_first_line_that_a_lost_response_undoes():
    prints = after("state.next_record += 1", 'print("WRITTEN")')
    trace = run(load_lossy((*prints, *after(NOTES, "own.epoch_start = 1"))), *LOST_FETCHES)
    Path("lost.json").write_text(render(trace, trace._spec), encoding="utf-8")
    replayed = tidegauge("replay", "lost.json", "--spec", "mine/machine.toml", "--python")
    assert replayed.code == 2
    assert "WRITTEN" in replayed.out
    assert "| own.epoch_start = 1" in replayed.err

    Path("own.json").write_text(render(run(trace._spec, "write", "fetch_record("), trace._spec), encoding="utf-8")
    assert tidegauge("replay", "own.json", "--spec", "mine/machine.toml", "--python").code == 0


def test_python_names_the_action_whose_effect_an_undone_shortcut_changes():
    spec = load(())._resized({Treatment.KEEP_REQUESTS.value: 1})
    trace = run(spec, "write", "propose_shrink", "lose_power(replica=A")
    Path("kept.json").write_text(render(trace, spec), encoding="utf-8")
    replayed = tidegauge("replay", "kept.json", "--spec", "mine/machine.toml", "--python")
    assert replayed.code == 2
    assert "step 3" in replayed.err
    assert f"machine.py:{trace.protocol.action_named['lose_power'].place.line}:" in replayed.err


def test_messages_meet_the_lanes_of_declared_actors():
    steps = ("consume__await0_start(who=B", "consume__await1_handle", "lose_consume", "poke__lost_request(who=B")
    trace = run(load_lossy((*CONSUMERS, *POKES)), *steps)
    timeline = draw(trace)
    assert timeline._space_time.participants == ("A", "Consumer B")
    assert list_arrows(trace, 2) == [("Consumer B", "A", "received")]
    assert list_arrows(trace, 3) == [("A", "Consumer B", "lost")]
    assert list_arrows(trace, 4) == [("Consumer B", "A", "lost")]
    assert all("Consumer B" in sentence for sentence in trace.sentences())
    assert len(re.findall(r"\w-+x\w", mermaid(trace, ""))) == 2
    assert "Client" not in mermaid(trace, "")
    assert timeline.frames[-1].lanes[-1].lane.facts[0].text == "{A}"


def test_the_flushed_offset_is_shown_only_if_the_run_moves_it():
    spec = load((), THREE, machine="storage")
    for steps, is_shown in ((["write"], False), (["write", "flush"], True)):
        trace = run(spec, *steps)
        assert (("flushed", "flushed") in draw(trace).marks) == is_shown
        assert ('":"' in text_of(counterexample_lines(spec, [trace], 80))) == is_shown


def test_a_restart_says_whether_it_is_clean_and_leaves_the_broker_eligible():
    spec = load((), THREE, machine="storage")
    for stop, is_clean in (("stop_unannounced", True), ("crash", False)):
        trace = run(spec, "fence(replica=B", f"{stop}(replica=C", "fence(replica=C", "register")
        assert [word in trace.sentences()[-1] for word in ("clean", "eligible")] == [is_clean] * 2
