"""The fixes of `conform fixes` on real clusters. These tests repeat the results in docs/study/evidence.md."""

from __future__ import annotations

import contextlib
import time
from functools import cache

import pytest
from command_line import tidegauge
from kafka_sources import jars
from lab_traces import (
    CANCELLED,
    DROPPED_DIRECTORY,
    FORGOTTEN,
    OVERTAKEN,
    RAISED_MIN_ISR,
    RE_ELECTION,
    REPLACED,
    TRIMMED,
    TRIMMED_LOSS,
    report,
)

from tidegauge.checker.study.operations.lab.nodes import find_jdk
from tidegauge.checker.study.operations.lab.patch import read_patch
from tidegauge.checker.study.operations.lab.plan import Plan
from tidegauge.checker.study.operations.lab.run import open_cluster
from tidegauge.checker.study.operations.lab.scenarios import A, B
from tidegauge.checker.study.operations.lab.settings import ACKS, CONTROLLER, ELR, MIN_ISR, Settings
from tidegauge.model.errors import MissingError

pytestmark = pytest.mark.kafka


@pytest.fixture(scope="module")
def fixed(tmp_path_factory):
    """The output of `conform fixes` for these fixes, or for all."""
    try:
        find_jdk()
    except MissingError as error:
        pytest.skip(str(error))
    jars()

    @cache
    def build(*names):
        folder = tmp_path_factory.mktemp("fixes") / "out"
        ended = tidegauge("conform", "fixes", *names, "--kafka", "4.3.1", "-o", str(folder))
        assert ended.code == 0, ended.out + ended.err
        return folder

    return build


@pytest.mark.outside_ci
def test_a_patched_controller_does_not_elect_from_a_disabled_elr(fixed):
    code, document = report("disabled-elr", "--classes", str(fixed("disabled-elr")), "--patched", "controller")
    *_, stopped, _, started = (each["observed"] for each in document["scenario"])
    assert (stopped["elr"], started["leader"], started["logs"]["B"]) == (["A", "B"], None, ["m0"])
    assert document["observed"]["acknowledged"] == document["observed"]["read_back"] == ["m0", "m1"]
    assert (code, document["accepts_writes"], document["patch"]["nodes"]) == (0, True, ["controller"])
    assert document["patch"]["fixes"] == ["disabled-elr"]


@pytest.mark.outside_ci(except_for=["kafka-4.3-NoAcknowledgedLoss"])
@pytest.mark.slow
@pytest.mark.parametrize(
    "arguments",
    [
        *(RE_ELECTION, f"{RE_ELECTION} --pauses", REPLACED, CANCELLED, FORGOTTEN, OVERTAKEN, RAISED_MIN_ISR),
        *(TRIMMED, TRIMMED_LOSS, DROPPED_DIRECTORY, "disabled-elr", "abandoned-future-log"),
    ],
)
def test_patched_brokers_lose_nothing_and_accept_writes(arguments, fixed):
    code, document = report(*arguments.split(), "--classes", str(fixed()))
    assert (code, document["observed"]["lost"], document["accepts_writes"]) == (0, [], True)


@pytest.mark.outside_ci
def test_classes_for_another_version_are_refused(fixed):
    ended = tidegauge("lab", "run", "disabled-elr", "--classes", str(fixed()), "--kafka", "4.4.0")
    assert (ended.code, ended.out) == (2, "")
    assert "4.4.0" in ended.err


# An earlier fix for raised-min-isr failed both of these.


@contextlib.contextmanager
def two_brokers(classes, *patched, elr):
    """A leads and B follows, with min ISR 1, no relay and Kafka's default timeouts."""
    patch = read_patch(classes, patched, {"controller": CONTROLLER, "A": A, "B": B}, "4.3.1")
    settings = Settings("4.3.1", {ACKS: "all", MIN_ISR: "1", ELR: elr}, {}, False, _has_relay=False, _patch=patch)
    with open_cluster(Plan("", settings, {"replicas": ["A", "B"]}, (), ()), None) as run:
        run.create([A, B])
        yield run


@pytest.mark.outside_ci
def test_without_elr_a_lone_leader_obeys_a_raised_min_isr(fixed):
    with two_brokers(fixed(), elr="0") as run:

        def is_refused():
            with contextlib.closing(run._send(A, "m1")) as write:
                run.poll(lambda: write.acknowledged() is not None)
                return write._error == "NOT_ENOUGH_REPLICAS"

        run.stop_cleanly(B)
        run.commit(A, "m0")
        assert (run.acknowledged(), run.partition().isr) == (("m0",), (A,))
        run._set_min_isr(2)
        assert run.poll(is_refused)


@pytest.mark.outside_ci
@pytest.mark.parametrize("patched", ["controller", "A,B"])
def test_during_an_upgrade_a_follower_rejoins_after_min_isr_was_set(patched, fixed):
    with two_brokers(fixed(), patched, elr="1") as run:
        run._set_min_isr(2)
        run.commit(A, "m0")
        run.stop_cleanly(B)
        run.start(B)
        assert run.poll(lambda: B in run.partition().isr)
        assert (run._accepts_writes(), run.acknowledged()) == (True, ("m0",))


@pytest.mark.outside_ci
def test_a_follower_that_truncates_on_an_idle_partition_rejoins(fixed):
    """It ignores the log start in the response that makes it truncate, and a fetch session would not repeat it."""
    with two_brokers(fixed("trimmed-epoch"), "B", elr="1") as run:
        run._set_min_isr(2)
        run.commit(A, "m0")
        run.commit(A, "m1")
        run._pause(B)
        time.sleep(1)  # B's waiting fetch expires
        run.write(A, "m2")
        run.crash(A)
        run._resume(B)
        run.await_fencing(A)
        assert run.poll(lambda: run._read(B))
        run._delete_records(B, 1)
        assert (run.log(A), run.log(B)) == (("m0", "m1", "m2"), ("m1",))
        run.start(A)
        assert run.poll(lambda: "m2" not in run.log(A))
        assert run.poll(lambda: A in run.partition().isr)
        assert run._accepts_writes()
