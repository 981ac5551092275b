"""Retention, batches, the idempotent producer, a consumer and delayed responses, where they meet."""

from dataclasses import replace

import pytest
from unjudged import check_protocol

from tidegauge.checker.options import Options
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka
from tidegauge.model.language import apply, evaluate, step_text, successors
from tidegauge.model.language.evaluate import enabled
from tidegauge.model.language.show import from_json, sentence, snapshot, to_json

BOUNDS = Bounds(replicas=2, log_size=2, records=2, epochs=2)
LATE = {"fetch_answers": "may-be-late"}
RETENTION = {"retention": "delete"}
BATCHES = {"batches": "up-to-two"}
CONSUMER = {"consumer": "from-leader"}
PRODUCER = {"retries": "idempotent"}


def staged(features, bounds=BOUNDS):
    return kafka(NAMED_VARIANTS["brokers/truncate-on-fetch"].changed(features), bounds)


class Run:
    """A run in which A leads epoch 0. A step is written as its action and arguments: `send_fetch B A`."""

    def __init__(self, features, bounds=BOUNDS):
        self.model = staged(features, bounds)
        self.state = self.model.initial[0]
        self.steps = {
            " ".join([step.action, *map(str, self.model.arguments(step).values())]): step for step in self.model.steps
        }

    def can(self, name):
        return enabled(self.steps[name], self.state)

    def take(self, names):
        for name in names.split(", "):
            assert self.can(name), step_text(self.model, self.steps[name])
            before, self.state = self.state, apply(self.model, self.steps[name], self.state)
            assert "raised" not in sentence(self.model, self.steps[name], before, self.state)
        return snapshot(self.model, self.state)

    def holds(self, name):
        return evaluate(next(each for each in self.model.invariants if each.name == name).expr, self.state)


def ids(replica):
    return [each.id for each in replica.log]


def test_a_delayed_response_has_the_log_start_that_the_leader_read():
    run = Run(LATE | RETENTION)
    run.take("write A, send_fetch B A, receive_record B A, send_fetch B A, receive_nothing B A")
    run.take("advance_high_watermark A, send_fetch B A, delete_records A 1")
    follower = run.take("receive_nothing B A").replicas["B"]
    assert (follower.high_watermark, follower.log_start) == (1, 0)
    assert run.take("send_fetch B A, receive_nothing B A").replicas["B"].log_start == 1


def test_a_delayed_batch_arrives_whole_after_the_leader_has_lost_it():
    run = Run(LATE | BATCHES | {"crash": "power"}, replace(BOUNDS, crashes=1))
    assert ids(run.take("write_batch A, send_fetch B A, lose_power A 0").replicas["A"]) == []
    assert not run.can("receive_record B A")
    assert ids(run.take("receive_batch B A").replicas["B"]) == ["m0", "m1"]


INTO_A_BATCH = "leader_shrinks_isr A B, commit_batch A, delete_records A 1, restart_log B A, send_fetch B A"


def test_an_empty_log_restarts_with_a_delayed_batch_and_remembers_its_producer():
    run = Run(LATE | RETENTION | BATCHES | PRODUCER)
    run.take(f"write_batch A p0, {INTO_A_BATCH}, delete_records A 2")
    assert [run.can(f"{each} B A") for each in ("receive_record", "receive_batch", "reject_batch")] == [False] * 3
    follower = run.take("restart_at_received_batch B A").replicas["B"]
    assert (ids(follower), follower.log_start, follower.high_watermark) == (["m0", "m1"], 1, 2)
    assert follower.has_producer_state["1"]


def test_a_rejected_batch_changes_nothing():
    run = Run(LATE | RETENTION | BATCHES | {"batch_restart": "never"})
    run.take(f"write_batch A, {INTO_A_BATCH}")
    follower = run.take("reject_batch B A").replicas["B"]
    assert (ids(follower), follower.high_watermark, run.can("send_fetch B A")) == (["m0"], 1, True)


def reachable_states(model):
    waiting, seen = [model.initial[0]], {model.initial[0]}
    for state in waiting:
        fresh = {after for _, after in successors(model, state)} - seen
        seen |= fresh
        waiting += fresh
    return seen


@pytest.mark.slow
def test_delays_take_no_state_away():
    bounds = replace(BOUNDS, epochs=1)
    at_once, delayed = (staged(RETENTION | BATCHES | each, bounds) for each in ({}, LATE))
    shared = [cell.number for cell in delayed.cells if "answers" not in cell.path.names]
    expected = reachable_states(at_once)
    assert len(expected) > 100
    assert expected <= {tuple(state[at] for at in shared) for state in reachable_states(delayed)}


def test_a_consumer_starts_inside_a_batch():
    run = Run(RETENTION | BATCHES | CONSUMER)
    run.take("write_batch A, leader_shrinks_isr A B, commit_batch A, delete_records A 1")
    position = run.take("consumer_out_of_range A, consumer_resets A, consumer_fetches A 1").consumer.position
    assert ([each.id for each in position.read.values()], position.offset) == ([None, "m1"], 2)


def torn(steps):
    """After these steps, the leader's first batch has lost its second record, and m2 is committed in its place."""
    run = Run(BATCHES | CONSUMER, replace(BOUNDS, records=3))
    run.take(f"write_batch A, leader_shrinks_isr A B, commit_batch A{steps}")
    state = to_json(run.model, run.state)
    state["replicas"]["A"]["log"][1]["id"] = 2
    run.state = from_json(run.model, state)
    return run


def test_a_consumer_skips_a_gap():
    run = torn("")
    assert not run.can("consumer_fetches A 0")
    position = run.take("consumer_skips_gap A 1").consumer.position
    assert ([each.id for each in position.read.values()], position.offset) == ([None, "m2"], 2)


def test_a_consumer_skips_no_record():
    run = Run(RETENTION | BATCHES | CONSUMER)
    run.take("write_batch A, leader_shrinks_isr A B, commit_batch A")
    assert not run.can("consumer_skips_gap A 1")
    run.take("delete_records A 1")
    assert not run.can("consumer_skips_gap A 1")


def test_a_record_that_was_read_and_went_with_its_batch_is_a_truncation():
    assert not torn(", consumer_fetches A 0").holds("NoUndetectedTruncation")


def test_a_retried_batch_is_recognised_and_acknowledged_whole():
    run = Run(BATCHES | PRODUCER | {"acknowledges": "by-offset"}, replace(BOUNDS, log_size=4, records=4))
    run.take("write_batch A p0")
    assert [run.can(each) for each in ("write_batch A p0", "write A p0", "write A p1")] == [False, False, True]
    assert set(run.take("leader_shrinks_isr A B, commit_batch A").acknowledged.values()) == {None}
    assert list(run.take("produce_succeeds A p0").acknowledged.values()) == [0, 1, None, None]


def test_a_retry_has_the_size_of_its_batch():
    run = Run(BATCHES | PRODUCER, replace(BOUNDS, records=4))
    run.take("write_batch A p0, elect_from_isr B, become_leader B 1")
    assert (run.can("write B p0"), run.can("write_batch B p0")) == (False, True)


def test_a_batch_can_be_duplicated():
    """That takes four records, which `lifecycle/all-defaults` does not have."""
    forgetful = LATE | RETENTION | BATCHES | PRODUCER | {"producer_state": "from-log-start"}
    run = Run(forgetful, replace(BOUNDS, log_size=4, records=4, epochs=1))
    run.take("write_batch A p0, leader_shrinks_isr A B, commit_batch A, delete_records A 2, write_batch A p0")
    assert run.holds("NoDuplicateMessage")
    run.take("commit_batch A")
    assert not run.holds("NoDuplicateMessage")


def violated_lemmas(features):
    model = staged(features)
    lemmas = {each.name: each for each in (*model.reductions().lemmas, *model.lemmas)}
    only_lemmas = replace(model, invariants=tuple(lemmas.values()), witnesses=(), progress=())
    outcome = check_protocol(only_lemmas, Options(workers=1))
    assert outcome.explored.complete
    return {each.name: each.steps for each in outcome.invariants if each.steps is not None}


@pytest.mark.slow
@pytest.mark.parametrize("features", [LATE | BATCHES, BATCHES | CONSUMER, BATCHES | PRODUCER], ids="-".join)
def test_every_lemma_holds_with_batches(features):
    """One that did not could be named as the cause of an unrelated counterexample."""
    assert violated_lemmas(features) == {}


@pytest.mark.slow
def test_delays_violate_only_the_lemmas_that_retention_does():
    assert violated_lemmas(LATE | RETENTION) == violated_lemmas(RETENTION)
