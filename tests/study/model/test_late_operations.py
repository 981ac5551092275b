"""The steps that only a comparison with Kafka's walks needs, and the state that each leaves."""

from functools import cache

from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka
from tidegauge.model.language import step_text, successors
from tidegauge.model.language.show import snapshot

REASSIGNS = (
    *("reassignment=fenced", "reassignment_cancels=any-time"),
    *("reassignment_ends=with-other-changes", "log_deletion=when-read"),
)
STOPS = ("checkpoint=periodic", "failed_directory=replaced", "offline_replicas=unfenced")
COMMIT = (
    *("write(leader=A)", "fetch_record_if_matching(follower=B, leader=A)"),
    *("fetch_unanswered(follower=B, leader=A)", "advance_high_watermark(leader=A)"),
)


@cache
def model(features, replicas):
    variant = NAMED_VARIANTS["kraft/kafka-4-messages"].changed(dict(each.split("=") for each in features))
    return kafka(variant, Bounds(replicas, 1, 1, 3, 1, 2, 1))


def run(features, *steps, replicas=2):
    """The state after the steps, or None if the last one is not enabled. A leads at first."""
    made = model(features, replicas)
    state = next(each for each in made.initial if snapshot(made, each).quorum.leader == "A")
    for wanted in steps:
        assert state is not None, f"the step before {wanted} is not enabled"
        state = next((after for step, after in successors(made, state) if step_text(made, step) == wanted), None)
    return state and snapshot(made, state)


def test_the_change_that_replaces_the_leader_keeps_the_elr():
    steps = ["remove_replica(replica=C)", "assign_replica(replica=C)", "fence(replica=B)"]
    steps += ["become_leader(leader=A, epoch=1)", "leader_replays_partition(leader=A)"]
    steps += ["follow(follower=C, leader=A, epoch=1)", "fetch_unanswered(follower=C, leader=A)"]
    complete = "complete_reassignment(added=C, replica=A, successor=C)"
    assert run(REASSIGNS, *steps, complete, replicas=3) is None
    quorum = run(REASSIGNS, *steps, "propose_expansion(leader=A, follower=C)", complete, replicas=3).quorum
    assert (quorum.leader, quorum.leader_epoch, quorum.isr, quorum.eligible) == ("C", 2, ["C"], ["B"])


def test_a_broker_deletes_its_log_late_only_until_it_has_read_past_its_removal():
    steps = ["write(leader=A)", "fetch_record_if_matching(follower=C, leader=A)"]
    steps += ["remove_replica(replica=C)", "assign_replica(replica=C)"]
    delete = "delete_log_late(replica=C, epoch=1)"
    assert run(REASSIGNS, *steps, delete, replicas=3).replicas["C"].log == []
    assert run(REASSIGNS, *steps, "follow(follower=C, leader=A, epoch=1)", delete, replicas=3) is None


def test_a_crash_returns_to_the_last_checkpoint():
    crash = "lose_power(replica=A, kept=1)"
    assert run(STOPS, *COMMIT, crash).replicas["A"].high_watermark == 0
    assert run(STOPS, *COMMIT, "checkpoint_high_watermark(replica=A)", crash).replicas["A"].high_watermark == 1


def test_only_a_broker_that_lost_its_directory_is_passed_over():
    assert run(STOPS, "lose_power(replica=B, kept=0)", "fence_leader(replica=A)") is None
    quorum = run(STOPS, "fail_directory(replica=B)", "fence_leader(replica=A)").quorum
    assert (quorum.leader, quorum.isr, quorum.eligible) == (None, ["B"], ["A"])
