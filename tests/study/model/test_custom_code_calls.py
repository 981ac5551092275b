"""The calls and the hook that custom code uses in place of the variables of Kafka's messages."""

from pathlib import Path

import pytest

from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.model.errors import ModelError, TidegaugeError
from tidegauge.model.language.evaluate import successors
from tidegauge.model.language.show import to_json

pytestmark = pytest.mark.usefixtures("elsewhere")

SEPARATE, MERGED = "", 'isr_messages = "merged", fetch_requests = "arrive"'
HEAD = "from tidegauge.model.kafka import *\nfrom tidegauge.model.language import *\n"
REQUESTS = """
@action
def ask(state, leader: Replica, first: Replica, second: Replica):
    send_alter_partition(state, leader, state.quorum.isr.just(first).including(second))

@action
def give_up(state, leader: Replica):
    withdraw_alter_partition(state, leader)

def install(model):
    model.replace("propose_shrink", ask, give_up)
"""
FETCHES = """
def note(state, follower, leader, offset):
    state.seen = offset

def install(model):
    model.variables(seen=Option(model.offset))
    model.on("fetch_offset", note)
"""
WRITES = """
@action
def mine(state, leader: Replica):
    state.last = write_record(state, leader)

def install(model):
    model.variables(last=Option(model.record))
    model.add(mine)
"""


def spec(code, features=SEPARATE, base="releases/kafka-4.4-fixed", replicas=2):
    Path("mine.py").write_text(HEAD + code)
    bounds = f"bounds = {{ replicas = {replicas}, log_size = 1, records = 1, epochs = 2 }}"
    Path("mine.toml").write_text(f'extends = "{base}"\nmechanisms = ["mine.py"]\n{bounds}\nfeatures = {{ {features} }}')
    return load_spec("mine.toml")


def after(loaded, *steps):
    """The state after steps such as `fence B`; None if the last one is not enabled."""
    assert traits_of(loaded.protocol_source).fallback() == {}
    protocol = loaded.protocol()
    state = protocol.initial[0]
    for wanted in steps:
        assert state is not None, f"the step before {wanted} is not enabled"
        named = {
            " ".join(map(str, (step.action, *protocol.arguments(step).values()))): each
            for step, each in successors(protocol, state)
        }
        state = named.get(wanted)
    return state and to_json(protocol, state)


@pytest.mark.slow("")
@pytest.mark.parametrize("features", [SEPARATE, MERGED])
def test_a_request_does_what_the_shipped_one_does(features):
    ours = spec(REQUESTS, features)
    shipped = load_spec("releases/kafka-4.4-fixed").changed(ours.all_bounds(), ours.own_features)
    rest = ("controller_alters_isr A", "leader_replays_partition A")
    for end in range(3):
        assert after(ours, "ask A A A", *rest[:end]) == after(shipped, "propose_shrink A B", *rest[:end])
    assert after(ours, "ask A A A", *rest)["replicas"]["A"]["isr"] == ["A"]
    assert after(ours, "ask A A A", "ask A A A") is None
    assert after(ours, "ask B B B") is None


@pytest.mark.parametrize("features", [SEPARATE, MERGED])
def test_a_request_that_is_stale_or_changes_nothing_is_a_step_but_never_applied(features):
    ours = spec(REQUESTS, features)
    assert after(ours, "ask A A B") == after(ours)
    assert after(ours, "fence B", "ask A A A", "controller_alters_isr A") is None


@pytest.mark.parametrize("features", [SEPARATE, MERGED])
def test_a_handler_that_asks_for_no_change_does_not_block_its_event(features):
    handler = "lambda state, follower, leader, offset: send_alter_partition(state, leader, state.replicas[leader].isr)"
    ours = spec(f'def install(model):\n    model.on("fetch_offset", {handler})', features)
    shipped = load_spec("releases/kafka-4.4-fixed").changed(ours.all_bounds(), ours.own_features)
    steps = ("propose_shrink A B", "fetch_nothing_if_matching B A", "controller_alters_isr A")
    assert after(ours, *steps) == after(shipped, *steps)


@pytest.mark.slow
def test_a_withdrawn_request_may_still_add_one_follower_and_remove_another():
    ours = spec(REQUESTS, replicas=3)
    steps = ("fence C", "unfence C", "leader_replays_partition A", "ask A A C", "give_up A")
    assert after(ours, *steps)["replicas"]["A"]["proposal"]["isr"] == []
    assert after(ours, *steps, "controller_alters_isr A") is None
    assert after(ours, *steps, "controller_accepts_late_copy {B, C}")["quorum"]["isr"] == ["A", "C"]


def test_with_merged_steps_a_withdrawn_request_is_gone():
    ours = spec(REQUESTS, MERGED)
    assert after(ours, "ask A A A", "give_up A") == after(ours)


def test_a_handler_gets_the_offset_of_a_late_fetch():
    ours = spec(FETCHES)
    steps = ("write A", "delay_fetch B", "fetch_record_if_matching B A", "fetch_nothing_if_matching B A")
    assert after(ours, *steps)["seen"] == 1
    assert after(ours, *steps, "late_fetch_arrives B A")["seen"] == 0


def test_a_handler_sees_a_fetch_from_before_a_restart_that_does_not_count():
    restart = ("lose_power B 0", "fence B", "register_uncleanly B", "leader_replays_partition A")
    state = after(spec(FETCHES), "delay_fetch B", *restart, "late_fetch_arrives B A")
    assert (state["seen"], state["replicas"]["A"]["positions"]["B"]) == (0, None)


def test_a_handler_gets_the_offset_of_a_stalled_fetch():
    ours = spec(FETCHES, 'fetch_recording = "after-check"')
    assert after(ours, "stall_fetch B A")["seen"] is None
    assert after(ours, "stall_fetch B A", "record_stalled_fetch B A")["seen"] == 0


@pytest.mark.parametrize("features", [SEPARATE, MERGED])
def test_a_record_is_written_as_by_the_shipped_action(features):
    ours = spec(WRITES, features)
    assert after(ours, "mine A") == after(ours, "write A") | {"last": 0}
    assert after(ours, "mine B") is None


@pytest.mark.slow("through the module")
@pytest.mark.parametrize(
    ("code", "base", "advice"),
    [
        (REQUESTS.replace('"propose_shrink"', '"write"'), "published/kip-320", "isr_change"),
        (WRITES, "lifecycle/retries", "retries"),
        (
            "from tidegauge.model.study.roles import calls\n" + REQUESTS.replace("send_", "calls.send_"),
            "releases/kafka-4.4-fixed",
            "by name",
        ),
    ],
    ids=["no requests", "retries", "through the module"],
)
def test_a_call_that_cannot_work_is_refused_at_its_line(code, base, advice):
    with pytest.raises(ModelError, match=advice) as raised:
        spec(code, base=base).protocol()
    assert Path(raised.value.where.file).name == "mine.py"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("line", "call"),
    [
        ('model.on("fetch", lambda state, follower, leader: None)', "fetch_offset"),
        ('model.wrap("fetch_fencing", lambda rule: lambda *all: rule(*all))', "fetch_offset"),
        ('model.after("write", lambda state, leader: reset(state.replicas[leader], "proposal"))', "withdraw_alter"),
        ('model.replace("propose_shrink")', "send_alter_partition"),
        ('model.before("controller_alters_isr", lambda state: None)', "membership.admits"),
    ],
)
def test_the_refusal_names_the_call_to_use(line, call):
    with pytest.raises(TidegaugeError, match=call):
        spec(f"def install(model):\n    {line}")
