"""A cause quotes a line under a step that ran it, and says whose values the line has read."""

import re
from dataclasses import replace

import pytest
from typed_edits import RAISES, SMALL, after, field, project

from tidegauge.checker.core.trace import WALK, replay
from tidegauge.checker.core.trace.compact import parse_step
from tidegauge.checker.core.trace.execution import Execution
from tidegauge.checker.core.trace.reason import unmet_requirement
from tidegauge.checker.explain.breaking_line import describe_breaking_line
from tidegauge.checker.explain.cause import cause_of
from tidegauge.checker.kafka.copies import find_edits
from tidegauge.checker.spec import load_spec

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]

ASK = """
@action(by=Broker)
async def ask(state: State, me: Replica) -> None:
    own = state.replicas[me]
    require(own.up)
    own.lease = 0
    try:
        await grant(state, me)
        own.lease = 2
    except TimeoutError:
        own.lease = 1

@handler(by=Controller)
async def grant(state: State, me: Replica) -> None:
    require(state.quorum.leader == me)

@action(by=Time)
def tick(state: State) -> None:
    for own in state.replicas.values():
        own.lease = max(own.lease - 1, 0)

@action(by=Time)
def expire(state: State) -> None:
    for each in Replica:
        own = state.replicas[each]
        require(own.lease == 0)

@invariant
def leads(state: State) -> bool:
    return all(state.replicas[each].lease == 0 or state.quorum.leader == each for each in Replica)

actions = [ask, tick, expire,"""
LEASE = (
    *after("    action,", "Time, handler,"),
    *field("Broker", "lease: Annotated[int, Range(0, 2)]"),
    *("\nactions = [", ASK),
    *("invariants=[durability, agreement", "invariants=[durability, agreement, leads"),
)
ANSWERED = ("the start of ask(me=A)", "grant for ask(me=A)", "ask(me=A) after grant")
TIMED_OUT = (ANSWERED[0], "the timeout of the grant request in ask(me=A)", "ask(me=A) after a timeout")
ELECTION = "fence_leader_and_elect(replica=A, successor=B)"


def take(edits, *names, goal=""):
    spec = load_spec(project("small", edits, SMALL))
    protocol = spec.protocol()
    predicate = next((invariant for invariant in protocol.invariants if invariant.name == goal), WALK)
    steps = [parse_step(protocol, name) for name in names]
    return replace(replay(protocol, predicate, protocol.initial[0], steps), _spec=spec)


def quote_last_step(trace):
    lines = Execution(trace.protocol, trace.steps[-1], trace.states[-2]).lines
    _, diff = find_edits(trace._spec).quote(lines, set())
    return [text.lstrip("+ ") for text in diff]


@pytest.mark.parametrize(
    ("steps", "lines"),
    [
        (
            ANSWERED[:1],
            ["own = state.replicas[me]", "require(own.up)", "own.lease = 0", "try:", "await grant(state, me)"],
        ),
        (ANSWERED, ["await grant(state, me)", "own.lease = 2"]),
        (TIMED_OUT[:2], ["await grant(state, me)"]),
        (TIMED_OUT, ["except TimeoutError:", "own.lease = 1"]),
    ],
)
def test_a_step_of_a_call_has_only_its_own_lines(steps, lines):
    assert [text for text in quote_last_step(take(LEASE, *steps)) if not text.startswith("where ")] == lines


def test_a_value_in_a_loop_has_its_broker():
    trace = take(LEASE, "ask(me=A)", "tick()")
    assert re.findall(r"lease of (\w) is (\d)", quote_last_step(trace)[-1]) == [("A", "2"), ("B", "0"), ("C", "0")]
    reason = unmet_requirement(trace.protocol, parse_step(trace.protocol, "expire()"), trace.states[-1])
    assert "own.lease of A is 1" in reason


@pytest.mark.parametrize("steps", [ANSWERED, TIMED_OUT, ("ask(me=A)", "ask(me=A)", "tick()")])
def test_a_cause_has_each_line_once_and_no_unedited_line_is_blamed(steps):
    trace = take(LEASE, *steps, ELECTION, goal="Leads")
    lines = [text.lstrip("+ ") for text in cause_of(trace).sentences if text.startswith("+ ")]
    assert 0 < len(lines) == len(set(lines))
    assert describe_breaking_line(trace) == ""


def test_an_unedited_line_is_named_if_no_edit_is_to_blame():
    invariant = "@invariant\ndef first(state: State) -> bool:\n    return state.quorum.leader_epoch == 0\n\nactions = ["
    edits = ("\nactions = [", f"\n{invariant}", "invariants=[durability", "invariants=[first, durability")
    assert "leader_epoch" in describe_breaking_line(take(edits, ELECTION, goal="First"))


def test_a_step_with_another_effect_is_not_described_as_the_original_s():
    fetches = [
        f"{name}(follower={follower}, leader=A)" for follower in "BC" for name in ("fetch_record", "fetch_nothing")
    ]
    steps = ("write(leader=A)", *fetches, "write(leader=A)", "advance_high_watermark(leader=A)")
    own_effect, _, original_effect = (
        take((RAISES, "own.high_watermark = len(own.log)"), *steps).sentences()[-1].partition("original")
    )
    assert re.findall(r"high.watermark to (\d)", own_effect) == ["2"]
    assert re.findall(r"\d", original_effect) == ["1"]
