"""A machine's calls can be late or lost, outlive a crash, and need no declaration."""

import json
from pathlib import Path

import pytest
from call_walks import PythonRun, compare_walks
from command_line import tidegauge
from party_edits import PARTIES, TINY, load
from typed_edits import action, after, project, redesign

from tidegauge import Run
from tidegauge.checker.core.trace import WALK
from tidegauge.checker.core.trace.compact import replayed
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.kafka.machine.originals.description import Treatment
from tidegauge.checker.review.comparison.design import design_of
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelError, ModelFault
from tidegauge.model.language.evaluate import evaluate, successors
from tidegauge.model.language.recovery import recovery_of
from tidegauge.model.language.show import arguments_of, to_json

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]

SHORT = "bounds = { replicas = 2, log_size = 2, records = 2, epochs = 3, crashes = 3, losses = 3 }"
HANDLERS = """
@handler(by=Store)
async def put(state: State, value: Offset) -> Offset:
    state.store.a = value
    {store}
    return state.store.b


@handler(by=Broker)
async def tell(state: State, replica: Replica) -> None:
    own = state.replicas[replica]
    {broker}


def number("""


def ask(*lines, store="", broker="require(own.up)", options=""):
    old, new = action("ask(me: Replica, other: Replica)", "require(own.up)", *lines, by=f"by=Broker{options}")
    handlers = "def number(", HANDLERS.format(store=store, broker=broker)
    return (
        *PARTIES,
        *after("    action,", "disk, handler, pause,"),
        *handlers,
        old,
        new.replace("def ask", "async def ask"),
    )


def load_design(name, bounds):
    return load(redesign(f"call-{name}"), bounds, machine="storage" if name.startswith("remote") else "small")


WALKED = {
    "call": ask("own.a = 1", "own.b = await put(state, 1)"),
    "one-way": ask("await put(state, len(own.log))"),
    "pause-and-call": ask(
        "await pause()", "await tell(state, other)", "own.a = 1", broker="require(own.up); own.c = 1"
    ),
    "disks": ask(
        "own.a = 1 - own.a % 2", "if own.a == 1:", "    await disk()", "own.b = 1", "await disk()", "own.c = 1"
    ),
}
DESIGNS = "race-wrong consumer-wrong commit-wrong position-wrong lease-wrong torn-wrong remote-wrong"


@pytest.mark.parametrize("name", [*WALKED, *DESIGNS.split()])
def test_the_derived_steps_are_those_of_the_coroutines(name):
    spec = load(WALKED[name], SHORT) if name in WALKED else load_design(name, SHORT)
    taken = compare_walks(spec, seed=0, walks=3, length=30)
    assert any("__await" in action for action in taken)


@pytest.mark.parametrize("name", DESIGNS.split()[:-1])
def test_a_wrong_design_is_violated_and_python_agrees(name):
    load_design(name, "")
    checked = tidegauge("check", "mine", "--workers=1")
    assert checked.code == 1
    assert "__await" not in checked.out
    replayed = tidegauge("replay", "mine", "--python")
    assert replayed.code == 0
    assert "returns False" in replayed.out


DECLARATIONS = {
    "call": (WALKED["call"], []),
    "one-way": (WALKED["one-way"], []),
    "pause-and-call": (WALKED["pause-and-call"], []),
    "disks": (WALKED["disks"], []),
    "race": (redesign("call-race-right"), []),
    "torn": (redesign("call-torn-right"), []),
    "assert-in-a-handler": (ask("await put(state, 1)", "own.b = 1", store="assert state.store.c == 0"), []),
    "second-look": (ask("await pause()", "own.a = state.store.a"), ["ask:merged-request"]),
    "argument-of-another": (ask("await put(state, state.quorum.a)"), ["ask:merged-request"]),
    "handler-peeks": (
        ask("await put(state, 1)", store="state.store.c = state.replicas[state.quorum.leader].a"),
        ["ask:replicas.a"],
    ),
    "handler-of-a-stopped-broker": (ask("await tell(state, other)", broker="own.a = 1"), ["ask:replicas.up"]),
    "commit-of-a-result": (ask("own.high_watermark = await put(state, 1)"), ["ask:acknowledged"]),
}


@pytest.mark.parametrize("name", DECLARATIONS)
def test_what_a_design_with_calls_must_declare(name):
    edits, expected = DECLARATIONS[name]
    restricted = design_of(load(edits)).restricted
    assert {*expected} <= {*restricted}
    assert bool(restricted) == bool(expected)


def test_the_rules_hold_for_a_resumed_step():
    """The prompt step assigns the value that was there, and so commits nothing."""
    lines = "old: Offset = own.high_watermark", "await pause()", "own.high_watermark = old"
    assert "ask:acknowledged" in design_of(load(ask(*lines))).restricted


def test_a_second_look_between_awaits_can_be_lost_but_the_prompt_step_is_whole():
    spec = load(ask("await pause()", "own.a = 1", "state.store.a = 1"))
    names = spec._resized({Treatment.LOSE_MESSAGES.value: 1}).protocol().action_named
    assert not any(name.startswith("ask__lost") for name in names)
    assert "ask__await1_resume__lost_request" in names


SCENARIOS = """
[scenarios.late]
steps = [
    "ask__await0_start_abandoned(me=B, other=A)",
    "lose_power(replica=B, kept=0)",
    "ask__await1_handle_abandoned(m_sender=B)",
]
[scenarios.ended]
steps = ["ask__await0_start(me=B, other=A)", "ask__await1_handle(m_sender=B)", "lose_power(replica=B, kept=0)"]
refused = ["ask__await1_resume(me=B, other=A, m_receiver=B)"]
"""


def test_a_request_outlives_its_senders_crash_and_the_action_does_not():
    load(ask("own.a = 1", "await put(state, 1)", "own.b = 1"), TINY)
    run = Run("mine/machine.py")
    run.initial(leader="A")
    call = Run.Call(run, "ask", me="B", other="A")
    run.lose_power(replica="B", kept=0)
    call.handle()
    assert run.state.store.a == 1
    with pytest.raises(Run.Refused):
        call.resume()
    with Path("mine/machine.toml").open("a", encoding="utf-8") as spec_file:
        spec_file.write(SCENARIOS)
    result = json.loads(tidegauge("check", "mine", "--invariant=Agreement", "--workers=1", "--json=-").out)
    assert {name: each["failure"] for name, each in result["scenarios"].items()} == {"late": None, "ended": None}


def caught(*lines):
    return "try:", *(f"    {line}" for line in lines), "except TimeoutError:", "    own.b = 1"


STOP = "own.up = False"
START = "ask__await0_start(me=B, other=A)"
RESUME = "ask__await1_resume(me=B, other=A, m_sender=B, m_receiver=B, m_other=A)"
#: Each with the steps up to the one that stops the broker and sends the request.
LAST_REQUESTS = {
    "one-way": ((STOP, "await put(state, 1)"), [START]),
    "try": ((STOP, *caught("await put(state, 1)")), [START]),
    "stop-under-try": (caught(STOP, "await put(state, 1)"), [START]),
    "conditional": (("if own.c == 0:", '    reset(own, "up")', *caught("await put(state, 1)")), [START]),
    "after-a-pause": (("await pause()", STOP, *caught("await put(state, 1)")), [START, RESUME]),
}


@pytest.mark.required
@pytest.mark.parametrize("name", LAST_REQUESTS)
def test_a_request_that_a_broker_sends_as_it_stops_can_arrive(name):
    lines, texts = LAST_REQUESTS[name]
    spec = load(ask(*lines), TINY)
    protocol = get_edits(spec).as_written()
    handling = f"ask__await{len(texts)}_handle_abandoned(m_sender=B, m_other=A)"
    trace = replayed({"steps": [*texts, handling]}, protocol, WALK)
    final = to_json(protocol, trace.states[-1])
    assert final["store"]["a"] == 1
    assert not any(final["calls"].values())  # so neither a response nor a timeout follows
    steps = [(step.action, arguments_of(protocol, step)) for step in trace.steps]
    assert PythonRun(spec, {"leader": "A"}, steps).matches(protocol, trace.states[-1])


@pytest.mark.required
def test_a_request_under_try_that_outlives_a_stop_and_a_restart_violates_an_invariant():
    claim = "@invariant\ndef is_down(state: State) -> bool:\n    return state.store.a == 0 or state.seen == 1\n\n\n"
    edits = (
        *ask(STOP, "state.seen = 1", *caught("await put(state, 1)")),
        *after("own.up, own.registration = True, state.quorum.leader_epoch", "state.seen = 0"),
        *("@reachable", f"{claim}@reachable", "[durability, agreement]", "[durability, agreement, is_down]"),
    )
    load(edits, TINY)
    assert tidegauge("check", "mine", "--invariant=IsDown", "--workers=1").code == 1


@pytest.mark.required
@pytest.mark.parametrize("wait", ["await pause()", "await put(state, 1)"], ids=["pause", "call"])
def test_a_stopped_broker_cannot_go_on_after_an_await(wait):
    with pytest.raises(ModelError, match="stops its broker") as error:
        get_edits(load(ask(STOP, wait, "own.up = True"), TINY)).as_written()
    assert error.value.where.source().strip() == wait


def test_only_a_run_fails_if_the_stop_before_an_await_depends_on_the_state():
    lines = "if own.c == 1:", f"    {STOP}", "await pause()", "own.c = 1"
    protocol = get_edits(load(ask(*lines), TINY)).as_written()
    final_state = replayed({"steps": [START, RESUME]}, protocol, WALK).states[-1]
    with pytest.raises(ModelFault, match="stops its broker"):
        [*successors(protocol, final_state)]


def test_a_broker_may_go_on_after_an_await_where_it_has_not_stopped():
    lines = "if own.c == 1:", f"    {STOP}", "    return", "await pause()", "own.c = 1"
    protocol = get_edits(load(ask(*lines), TINY)).as_written()
    final_state = replayed({"steps": [START, RESUME, START]}, protocol, WALK).states[-1]
    assert not to_json(protocol, final_state)["replicas"]["B"]["up"]


def test_a_power_loss_of_a_broker_that_is_down_needs_no_declaration():
    lines = "require(own.up)", "await pause()", "require(own.up)"
    old, new = action("wait(me: Replica)", *lines)
    edits = *after("    action,", "pause,"), old, new.replace("def wait", "async def wait")
    assert not design_of(load_spec(project("storage", edits, TINY))).restricted


@pytest.mark.parametrize("restart", [(), ("if own.c == 1:", "    own.up = True")], ids=["plain", "failed-restart"])
def test_an_action_that_a_broker_starts_while_it_is_down_goes_on(restart):
    lines = *restart, "await pause()", "own.a = 1"
    edits = [text.replace("require(own.up)", "require(not own.up)") for text in ask(*lines)]
    spec = load(edits, TINY)
    protocol = get_edits(spec).as_written()
    texts = ["lose_power(replica=B, kept=0)", START, RESUME]
    trace = replayed({"steps": texts}, protocol, WALK)
    steps = [(step.action, arguments_of(protocol, step)) for step in trace.steps]
    assert PythonRun(spec, {"leader": "A"}, steps).matches(protocol, trace.states[-1])
    run = Run("mine/machine.py")
    run.initial(leader="A")
    run.lose_power(replica="B", kept=0)
    Run.Call(run, "ask", me="B", other="A").resume()
    assert run.state.replicas["B"].a == 1


def test_a_handler_that_only_reads_can_fail_after_its_callers_crash():
    spec = load(ask("await tell(state, other)", "own.b = 1", broker="require(own.up); assert own.a == 0"), TINY)
    assert "ask__await1_handle_abandoned" in spec.protocol().action_named


@pytest.mark.parametrize(("options", "counts"), [("", False), (', fair="weak"', True)], ids=["unfair", "fair"])
def test_a_recovery_starts_an_action_only_if_that_is_fair(options, counts):
    protocol = load(ask("await put(state, 1)", "own.b = 1", options=options), TINY).full_protocol()
    benign = {step.action for step, _ in recovery_of(protocol).clauses[0].benign}
    late_steps = {name for name in benign if name.partition("__")[0] == "ask"} - {"ask__await1_handle_abandoned"}
    assert late_steps == {"ask", "ask__await1_handle", "ask__await1_resume", *["ask__await0_start"] * counts}


def test_waiting_for_room_at_a_pause_is_no_stuck_state():
    protocol = load(ask("await pause()", "own.a = 1", "await pause()", "own.b = 1"), TINY).full_protocol()
    start = "ask__await0_start(me=B, other=A)"
    resume = "ask__await1_resume(me=B, other=A, m_sender=B, m_receiver=B, m_other=A)"
    *_, has_room, lacks_room = replayed({"steps": [start, resume, start]}, protocol, WALK).states
    at_bound = recovery_of(protocol).clauses[0].at_bound
    assert evaluate(at_bound, lacks_room)
    assert not evaluate(at_bound, has_room)


def test_testgen_uses_the_prompt_steps():
    load_design("consumer-right", TINY)
    written = tidegauge("testgen", "mine", "-o", "suite", "--steps=200")
    assert written.code == 0
    assert "answered at once" in written.out
    assert not any("__await" in file.read_text("utf-8") for file in Path("suite").iterdir())
