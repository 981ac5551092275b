"""The ISR messages and operations together with other features, and with custom rules and mechanisms."""

from pathlib import Path

import pytest
from unjudged import check

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelError, UsageError
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka
from tidegauge.model.language import step_text, successors
from tidegauge.model.language.show import snapshot

pytestmark = pytest.mark.usefixtures("elsewhere")

IMPORTS = "from tidegauge.model.kafka import *\nfrom tidegauge.model.language import *\n"
SEPARATE = {"isr_messages": "separate"}
CANCELS = {"reassignment": "fenced", "reassignment_cancels": "any-time"}


def written(text, name="mine.py"):
    Path(name).write_text(IMPORTS + text, encoding="utf-8")
    return name


def model(features, mechanism="", replicas=2):
    variant = NAMED_VARIANTS["kraft/kafka-4"].changed({"positions": "reset"} | features)
    files = [written(mechanism)] if mechanism else []
    return kafka(variant, Bounds(replicas, 1, 1, 3, 1, 2, 0), mechanisms=files, keep=["fetch_requests", "isr_messages"])


def run(made, *steps):
    """The state after the steps, or None if the last one is not enabled. A leads at first."""
    state = next(each for each in made.initial if snapshot(made, each).quorum.leader == "A")
    for wanted in steps:
        assert state is not None, f"the step before {wanted} is not enabled"
        state = next((after for step, after in successors(made, state) if step_text(made, step) == wanted), None)
    return state and snapshot(made, state)


def noting(action, parameters):
    return f"""
def note(state, {parameters}):
    state.noted.add(replica)

def install(model):
    model.variables(noted=Set(model.replica))
    model.after("{action}", note)
"""


def test_a_mechanism_may_use_the_names_of_newer_features_and_variables():
    written("""
FEATURES = [Feature("page_cache", ["off", "survives"]), Feature("isr_messages", ["few", "many"])]

def install(model):
    if model.features.page_cache == "survives":
        model.variables(unread=Bool(), first_min_insync=Bool())
        model.controller_variables(min_insync=Range(0, 2))
        model.replica_variables(recovered=Range(1, 1), isr_response=Bool())
""")
    Path("mine.toml").write_text(
        'title = "t"\nsource = "s"\nvariant = "kraft/kafka-4"\nmechanisms = ["mine.py"]\n'
        'invariants = ["NoAcknowledgedLoss"]\n'
        "bounds = { replicas = 2, log_size = 1, records = 1, epochs = 2, crashes = 1, min_insync = 2 }\n"
        'features = { page_cache = "survives", isr_messages = "many", flush = "before-it-counts" }\n',
        encoding="utf-8",
    )
    made = load_spec("mine.toml").protocol()
    assert run(made, "crash(replica=B)") is None
    assert run(made, "fence(replica=B)").quorum.eligible == ["B"]
    fetches = [f"fetch_{each}_if_matching(follower=B, leader=A)" for each in ("record", "nothing")]
    assert run(made, "write(leader=A)", *fetches) is None
    assert run(made, "write(leader=A)").unread is False


REASSIGN = ["remove_replica(replica=B)", "become_leader(leader=A, epoch=1)", "assign_replica(replica=B)"]
JOIN = [
    "follow(follower=B, leader=A, epoch=1)",
    "fetch_nothing_if_matching(follower=B, leader=A)",
    "propose_expansion(leader=A, follower=B)",
    "controller_alters_isr(leader=A)",
]


def test_a_follower_may_be_elected_with_an_earlier_min_insync():
    made = model(SEPARATE | {"min_insync_change": "any", "min_insync_fencing": "none"})
    changes = ["write(leader=A)", "fetch_record_if_matching(follower=B, leader=A)"]
    changes += ["set_min_insync(value=1)", "set_min_insync(value=2)"]
    elected = ["fence_leader_and_elect(replica=A, successor=B)", "become_leader(leader=B, epoch=1)"]
    end = run(made, *changes, *elected, "advance_high_watermark(leader=B)")
    assert end is not None
    assert end.quorum.eligible == ["A"]


def test_a_rule_that_waited_for_the_elr_elects_once_a_new_min_insync_clears_it():
    made = model(SEPARATE | {"min_insync_change": "any", "election": "longest-log"})
    steps = ["fence(replica=B)", "set_min_insync(value=1)", "set_min_insync(value=2)", "unfence(replica=B)"]
    steps += ["fence_leader(replica=A)", "set_min_insync(value=1)", "elect_when_possible(replica=B)"]
    assert run(made, *steps).quorum.leader == "B"


def test_a_cancellation_is_a_removal_to_handlers():
    consumer = {"consumer": "from-leader", "consumer_metadata": "misses-reassignment"}
    forgets = "\ndef forget(state, replica):\n    state.noted = set()\n"
    mechanism = forgets + noting("remove_replica", "replica") + '    model.after("assign_replica", forget)\n'
    end = run(model(CANCELS | consumer, mechanism), *REASSIGN, *JOIN, "cancel_reassignment(replica=B)")
    assert (end.noted, end.reassignment_epochs["2"]) == (["B"], True)


def test_handlers_see_each_follower_of_a_shrink():
    made = model(SEPARATE, noting("propose_shrink", "leader, replica"), replicas=3)
    assert run(made, "propose_shrink_of_several(leader=A, followers={B, C})").noted == ["B", "C"]


def test_a_custom_store_of_the_isr_is_recorded_in_the_metadata_log():
    mechanism = """
def store(state, isr):
    state.quorum.isr = isr

def install(model):
    model.override("membership.store", store)
"""
    end = run(model(SEPARATE, mechanism), "fence(replica=B)", "leader_replays_partition(leader=A)")
    assert end is not None
    assert end.replicas["A"].isr == ["A"]


def test_a_custom_election_rule_keeps_requests_valid():
    rule = "def in_isr(state, replica):\n    return state.quorum.isr.has(replica) & ~state.quorum.fenced.has(replica)\n"
    made = model(SEPARATE | {"election": f"{written(rule)}:in_isr", "restart": "leaves-isr"}, replicas=3)
    asked = ["fence(replica=C)", "leader_replays_partition(leader=A)", "propose_shrink(leader=A, follower=B)"]
    steps = [*asked, "unfence(replica=C)", "fence(replica=C)", "controller_alters_isr(leader=A)"]
    assert run(made, *steps) is not None


def test_a_removed_replica_sends_no_late_fetch_in_the_epoch_of_its_removal():
    made = model({"reassignment": "fenced", "fetch_requests": "may-be-late"})
    assert run(made, REASSIGN[0], JOIN[0]) is None
    assert run(made, *REASSIGN, JOIN[0], "delay_fetch(follower=B)") is not None


def test_without_broker_epochs_a_fetch_of_an_earlier_life_counts():
    made = model({"admission": "any-life", "fetch_requests": "may-be-late", "flush": "before-it-counts"})
    restart = ["lose_power(replica=B, kept=0)", "fence(replica=B)", "register_uncleanly(replica=B)"]
    assert run(made, "delay_fetch(follower=B)", *restart, "late_fetch_arrives(follower=B, leader=A)") is not None


def test_dropping_a_directory_ends_a_controlled_shutdown():
    made = model({"failed_directory": "dropped", "restart": "as-stopped", "shutdown": "controlled"})
    steps = [f"{each}(replica=B)" for each in ("begin_shutdown", "fail_directory", "fence", "drop_directory")]
    assert run(made, *steps).quorum.shutting_down == []


def test_a_directory_fails_beside_a_custom_crash():
    crash = written("from tidegauge.model.kafka.rules import crash\n")
    made = model({"failed_directory": "replaced", "crash": f"{crash}:crash"})
    assert run(made, "write(leader=A)", "fail_directory(replica=A)").replicas["A"].log == []


def test_a_late_response_may_find_its_follower_out_of_the_isr():
    spec = load_spec("losses/all-fixed").changed({"replicas": 2, "epochs": 1}, {"fetch_answers": "may-be-late"})
    (found,) = check(spec.changed(invariants=["AnsweredInThisEpoch"]), Options(method="search")).invariants
    assert found.verdict is Verdict.HOLDS


@pytest.mark.parametrize(
    "features",
    [SEPARATE | {"request_check": "leader-epoch"}, {"fetch_requests": "may-be-late", "fetch_fencing": "none"}],
)
def test_a_check_that_the_messages_assume_cannot_be_removed(features):
    with pytest.raises(UsageError, match="does not apply"):
        model(features)


@pytest.mark.parametrize("rule", ["fetch_fencing", "positions.fetched"])
def test_a_rule_that_late_fetches_would_bypass_is_refused(rule):
    mechanism = f'def install(model):\n    model.override("{rule}", lambda *_: True)\n'
    with pytest.raises(ModelError, match=f"custom rule {rule}"):
        model({"fetch_requests": "may-be-late"}, mechanism)
