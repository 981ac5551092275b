"""Each breach of the storage contract on released brokers, with a control in which the file had reached the disk.

The crash is simulated: after a kill, one file gets a content that `conform crashes` finds possible.
"""

from dataclasses import replace

import pytest
from kafka_sources import jars

from tidegauge.checker.study.operations.lab.run import open_cluster
from tidegauge.checker.study.operations.lab.scenarios import ABANDONED_FUTURE_LOG, BROKERS, A, B, C, scenario_plan

pytestmark = pytest.mark.kafka


def elect(run, leader):
    run.prefer(leader)
    run.elect(unclean=False)
    run._deliver_all_metadata()
    assert run.partition().leader == leader


def replicate(run, follower, leader):
    run._wait("equal logs", lambda: run.fetch(follower, leader) or run.log(follower) == run.log(leader))


def commit(run, value, leader):
    run.write(leader, value)
    for follower in set(BROKERS) - {leader}:
        replicate(run, follower, leader)
        run.fetch(follower, leader)


def segment_hole(run):
    commit(run, "m0", A)
    commit(run, "m1", A)
    old, _ = run._segments(B)
    return old, b""


def undone_truncation(run):
    run.write(A, "m0")
    replicate(run, B, A)
    (segment,) = run._segments(B)
    content = segment.read_bytes()
    elect(run, C)
    commit(run, "m1", C)
    return segment, content


def lagging_epoch_file(run):
    commit(run, "m0", A)
    run.write(A, "m1")
    elect(run, C)
    run._write_idempotently(C, "m2")
    replicate(run, B, C)
    file = run._segments(B)[0].with_name("leader-epoch-checkpoint")
    content = file.read_bytes()
    elect(run, A)
    replicate(run, B, A)
    elect(run, C)
    run._retry(C, "m2")
    return file, content


@pytest.mark.outside_ci
@pytest.mark.parametrize("is_control", [False, True])
@pytest.mark.parametrize(
    ("fault", "lost"), [(segment_hole, "m0"), (undone_truncation, "m1"), (lagging_epoch_file, "m2")]
)
def test_one_crash_of_a_follower_loses_an_acknowledged_record(fault, lost, is_control, tmp_path):
    plan = scenario_plan(ABANDONED_FUTURE_LOG, jars().name, {})
    values = plan.settings.values | ({"segment.ms": "1"} if fault is segment_hole else {})
    with open_cluster(
        replace(plan, settings=replace(plan.settings, values=values, _two_disks=frozenset())), tmp_path
    ) as run:
        run.boot(BROKERS)
        file, content = fault(run)
        run.crash(B)
        if not is_control:
            file.write_bytes(content)
        run.fence(B)
        run._relay.open()
        run._start_all()
        run._wait("a full ISR", lambda: len(run.partition().isr) == 3 and lost in run.acknowledged())
        run.prefer(B)
        run.elect(unclean=False)

        def read():
            found = run._read(B)
            return found if found and found.latest == run._log_end(B) else None

        assert (lost in run._wait("B to lead", read).records.values()) == is_control
