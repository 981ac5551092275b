"""`tidegauge lab` on real clusters. These tests repeat the results in docs/study/evidence.md."""

from __future__ import annotations

import contextlib
import json
import shutil
import signal
import time
from dataclasses import replace
from pathlib import Path

import psutil
import pytest
from command_line import schema, started, tidegauge
from kafka_sources import jars
from lab_traces import (
    ACKS_1,
    CANCELLED,
    DROPPED_DIRECTORY,
    FORGOTTEN,
    LAST_KNOWN,
    LAST_STANDING,
    MESSAGES,
    MISSED_TRUNCATION,
    OVERTAKEN,
    RAISED_MIN_ISR,
    RE_ELECTION,
    RE_ELECTION_BY_MESSAGES,
    REPLACED,
    STALE_OFFSETS,
    TRIMMED,
    TRIMMED_LOSS,
    UNCLEAN,
    UNCOMMITTED_READ,
    loss,
    report,
    shipped,
    walk,
)

from tidegauge.checker.base.text import text_of
from tidegauge.checker.core.trace.trace_file import load
from tidegauge.checker.study.operations.lab.nodes import find_jdk
from tidegauge.checker.study.operations.lab.plan import plan_for
from tidegauge.checker.study.operations.lab.report import lab_document, lab_lines
from tidegauge.checker.study.operations.lab.run import run_plan
from tidegauge.checker.study.operations.lab.settings import parse_controls
from tidegauge.model.errors import MissingError

pytestmark = pytest.mark.kafka


@pytest.fixture(autouse=True)
def _nothing_is_left(tmp_path, monkeypatch):
    try:
        find_jdk()
    except MissingError as error:
        pytest.skip(str(error))
    jars()
    monkeypatch.setenv("TMPDIR", str(tmp_path))
    monkeypatch.chdir(tmp_path)
    before = set(psutil.Process().children())
    yield
    assert list(tmp_path.iterdir()) == []
    assert set(psutil.Process().children()) <= before


@pytest.mark.outside_ci
def test_the_last_replica_standing_loses_a_record():
    ended = tidegauge("lab", "run", LAST_STANDING, "--json", "-")
    assert ended.code == 0, ended.out + ended.err
    document = json.loads(ended.out)
    assert document["observed"] == {"acknowledged": ["m0"], "read_back": [], "deleted": [], "lost": ["m0"]}
    schema("result").validate(document)
    assert (document["violation"]["outcome"], document["acknowledged_at"]) == ("observed", {"m0": 0})
    assert [(each["step"], each["kind"]) for each in document["interventions"]] == [(5, "edited-file")]
    assert document["steps"][-1]["observed"]["logs"] == {"A": [], "B": ["m0"]}
    errors = [query["observed"] for query in document["offsets_for_leader_epoch"][-3:]]
    assert errors == ["FENCED_LEADER_EPOCH", "UNKNOWN_LEADER_EPOCH", "NOT_LEADER_OR_FOLLOWER"]


def wait_until(condition):
    deadline = time.monotonic() + 600
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.1)


def has_exited(process):
    with contextlib.suppress(psutil.NoSuchProcess):
        return process.status() == psutil.STATUS_ZOMBIE
    return True


@pytest.mark.outside_ci
@pytest.mark.parametrize(
    ("victim", "number", "code"),
    [("tool", signal.SIGINT, 3), ("tool", signal.SIGKILL, -9), ("controller", signal.SIGKILL, 3)],
)
def test_a_run_that_is_cut_short_leaves_nothing(victim, number, code, tmp_path):
    with started("lab", "run", ACKS_1, "--quiet") as process:
        tool = psutil.Process(process.pid)
        wait_until(lambda: any(tmp_path.glob("*/broker-2/lab-0")) or process.poll() is not None)
        children = tool.children()
        sockets = [each for owner in (tool, *children) for each in owner.net_connections()]
        (controller,) = (each for each in children if "controller.properties" in each.cmdline())
        (tool if victim == "tool" else controller).send_signal(number)
        _, errors = process.communicate()
    assert (process.returncode, len(children)) == (code, 4), errors
    assert "Traceback" not in errors
    assert {each.laddr.ip.removeprefix("::ffff:") for each in sockets} == {"127.0.0.1"}
    wait_until(lambda: all(map(has_exited, children)))


def run(trace, version="4.3.1", *controls):
    if isinstance(trace, str):
        trace = shipped(trace)
    result = run_plan(plan_for(trace, version, parse_controls(controls)))
    print(text_of(lab_lines(result, None, 80)))  # noqa: T201  # pytest shows it on failure
    return result


@pytest.mark.outside_ci(except_for=["kafka-4.3-NoAcknowledgedLoss-metadata=on-time-acknowledged9"])
@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "control", "acknowledged"),
    [
        (UNCLEAN, "unclean.leader.election.enable=false", ("m0",)),
        (LAST_KNOWN, "flush.messages=1", ("m0",)),
        (REPLACED, "eligible.leader.replicas.version=0", ("m0",)),
        (LAST_STANDING, "eligible.leader.replicas.version=1", ("m0",)),
        (ACKS_1, "acks=all", ()),
        (DROPPED_DIRECTORY, "failed-directory=replaced", ("m0",)),
        (OVERTAKEN, "late-requests=dropped", ("m0",)),
        (CANCELLED, "eligible.leader.replicas.version=0", ("m0",)),
        (RAISED_MIN_ISR, "eligible.leader.replicas.version=0", ("m0",)),
        (RE_ELECTION, "metadata=on-time", ()),
        (FORGOTTEN, "metadata=on-time", ()),
        (RAISED_MIN_ISR, "metadata=on-time", ()),
    ],
)
def test_a_control_run_loses_nothing(name, control, acknowledged):
    observed = run(name, "4.3.1", control).observed
    assert observed.acknowledged == observed.read_back == acknowledged


@pytest.mark.outside_ci
@pytest.mark.parametrize(
    ("name", "needed"),
    [
        (FORGOTTEN, {"lost-message", "admin-request"}),
        (DROPPED_DIRECTORY, {"failed-disk", "edited-file"}),
        (OVERTAKEN, {"lost-message", "retry", "late-request", "admin-request"}),
        (CANCELLED, {"admin-request"}),
        (RAISED_MIN_ISR, {"admin-request"}),
    ],
)
def test_a_known_loss_happens_and_the_report_says_what_it_needed(name, needed):
    result = run(name)
    assert (result.as_predicted, result.violation.outcome, result.observed.lost) == (True, "observed", ("m0",))
    assert {each.kind for each in result.interventions} == needed


@pytest.mark.outside_ci
@pytest.mark.parametrize("version", ["4.3.1", "4.4.0"])
@pytest.mark.parametrize(("name", "last"), [("disabled-elr", "m1"), ("abandoned-future-log", "m12")])
def test_a_scenario_loses_its_last_record(name, last, version):
    code, document = report(name, "--kafka", version)
    assert (code, document["observed"]["lost"][-1:], document["scenario"][-1]["observed"]["leader"]) == (0, [last], "B")


@pytest.mark.outside_ci
@pytest.mark.parametrize(
    ("name", "control", "records"),
    [
        ("disabled-elr", "eligible.leader.replicas.version=0", 2),
        ("disabled-elr", "eligible.leader.replicas.version=1", 2),
        ("abandoned-future-log", "metadata=on-time", 13),
    ],
)
def test_the_control_of_a_scenario_acknowledges_and_keeps_every_record(name, control, records):
    code, document = report(name, "--control", control)
    written = [f"m{number}" for number in range(records)]
    assert (code, document["observed"]["acknowledged"], document["observed"]["read_back"]) == (0, written, written)


@pytest.mark.outside_ci
@pytest.mark.parametrize("version", ["4.0.2", "4.2.2"])
def test_earlier_releases_empty_the_elr_when_a_replica_moves_to_another_directory(version):
    result = run(DROPPED_DIRECTORY, version)
    step = result.steps[result.first_difference - 1]
    assert (step.step, step.observed.elr, result.observed.read_back) == ("register_cleanly(B)", (), ("m0",))


@pytest.mark.outside_ci
def test_late_fetches_and_a_controlled_shutdown():
    result = run(loss(STALE_OFFSETS, *RE_ELECTION_BY_MESSAGES, features=MESSAGES, epochs=4))
    assert (result.as_predicted, result.observed.lost) == (True, ("m0",))
    assert (5, "late-request") in {(each.step, each.kind) for each in result.interventions}


@pytest.mark.outside_ci
@pytest.mark.parametrize(
    "stops",
    [
        ["begin_shutdown(replica=B)", "stop(replica=B)", "begin_shutdown_of_last_leader(replica=A)", "stop(replica=A)"],
        ["stop_unannounced(replica=B)", "fence(replica=B)", "fence_leader(replica=A)", "stop_unannounced(replica=A)"],
    ],
    ids=["controlled", "unannounced"],
)
def test_brokers_that_stopped_cleanly_stay_eligible(stops):
    steps = *stops, "register_cleanly(replica=B)", "unfence_and_elect(replica=B)", "become_leader(leader=B, epoch=2)"
    result = run(walk(STALE_OFFSETS, *steps, features=MESSAGES, replicas=2))
    assert (result.as_predicted, result.steps[-3].observed.elr) == (True, ("A", "B"))


@pytest.mark.outside_ci
def test_a_leader_whose_directory_fails_is_not_eligible_with_a_new_one():
    steps = [
        "fail_directory(replica=A)",
        "fence_leader_and_elect(replica=A, successor=B)",
        "become_leader(leader=B, epoch=1)",
        "register_uncleanly(replica=A)",
    ]
    result = run(walk(DROPPED_DIRECTORY, *steps))
    assert (result.as_predicted, [step.observed.elr for step in result.steps]) == (True, [(), ("A",), ("A",), ()])


@pytest.mark.outside_ci
def test_kafka_4_2_does_not_complete_the_replacement():
    result = run(REPLACED, "4.2.2")
    assert (result.first_difference, result.steps[0].observed.isr) == (1, ("A", "C"))
    assert result.observed.acknowledged == result.observed.read_back == ("m0",)


@pytest.mark.outside_ci
def test_isr_changes_reassignment_and_an_unclean_election():
    steps = [
        "propose_shrink(leader=A, follower=B)",
        "controller_alters_isr(leader=A)",
        "leader_replays_partition(leader=A)",
        "fetch_unanswered(follower=B, leader=A)",
        "propose_expansion(leader=A, follower=B)",
        "controller_alters_isr(leader=A)",
        "leader_replays_partition(leader=A)",
        "remove_replica(replica=C)",
        "delete_log(replica=C)",
        "assign_replica(replica=C)",
        "fence(replica=B)",
        "fence_leader(replica=A)",
        "elect_by_hand(replica=C)",
    ]
    features = {"reassignment": "fenced", "election_by_hand": "unclean"}
    assert run(walk(STALE_OFFSETS, *steps, features=features, epochs=4)).as_predicted


@pytest.mark.outside_ci
def test_a_manual_election_is_reported():
    steps = "fence(replica=B)", "unfence(replica=B)", "fence_leader(replica=A)", "elect_by_hand(replica=B)"
    result = run(walk(LAST_STANDING, *steps, features={"election_by_hand": "unclean"}))
    assert (result.as_predicted, result.settings.topic["unclean.leader.election.enable"]) == (True, "false")
    assert {(each.step, each.kind) for each in result.interventions} == {(4, "admin-request")}


@pytest.mark.outside_ci
@pytest.mark.parametrize(
    ("name", "code", "outcome"),
    [
        (UNCOMMITTED_READ, 1, "not-observed"),
        ("latest-offset-back-broken-LatestOffsetNeverBack", 1, "not-observed"),
        ("unclean-leader-LatestOffsetNeverBack", 0, "observed"),
        ("unclean-leader-StrongIsr", 3, "not-checked"),
        (TRIMMED, 0, "observed"),
        (TRIMMED_LOSS, 0, "observed"),
        (MISSED_TRUNCATION, 0, "observed"),
    ],
)
def test_the_verdict_is_what_clients_saw(name, code, outcome):
    ended = tidegauge("lab", "run", name, "--json", "-")
    document = json.loads(ended.out)
    assert (ended.code, document["follows_trace"], document["violation"]["outcome"]) == (code, True, outcome)


@pytest.mark.outside_ci
@pytest.mark.parametrize(
    ("name", "control"),
    [
        (TRIMMED, "cleanup.policy=compact"),
        (TRIMMED_LOSS, "cleanup.policy=compact"),
        (MISSED_TRUNCATION, "unclean.leader.election.enable=false"),
    ],
)
def test_a_control_run_does_not_show_the_violation(name, control):
    result = run(name, "4.3.1", control)
    assert (result.passed, result.violation.outcome, result.observed.read_back) == (True, "not-observed", ("m1",))


@pytest.mark.outside_ci
@pytest.mark.parametrize(("reset", "error"), [("earliest", None), ("none", "LogTruncationException")])
def test_the_consumer_detects_a_truncation_after_one_leader_change(reset, error):
    """So it is not the lab that makes it miss the other one."""
    steps = [
        "fence(replica=B)",
        "unfence(replica=B)",
        "leader_replays_partition(leader=A)",
        "write(leader=A)",
        "advance_high_watermark(leader=A)",
        "consumer_fetches(replica=A, offset=0)",
        "fence_leader_and_elect(replica=A, successor=B)",
        "become_leader(leader=B, epoch=1)",
        "write(leader=B)",
        "consumer_refreshes(epoch=1)",
        "consumer_validates_position(leader=B)",
    ]
    plan = plan_for(walk(MISSED_TRUNCATION, *steps, features={"consumer_reset": reset}), "4.3.1", {})
    result = run_plan(replace(plan, _violates="NoUndetectedTruncation"))
    assert (result.first_difference, result.violation.outcome) == (None, "not-observed")
    consumer = lab_document(result)["consumer"]
    assert (consumer["records"], consumer["error"]) == ({0: "m0" if error else "m1"}, error)


@pytest.mark.outside_ci
def test_a_follower_restarts_its_log_behind_deleted_records():
    steps = [
        "fence(replica=B)",
        "leader_replays_partition(leader=A)",
        "write(leader=A)",
        "advance_high_watermark(leader=A)",
        "delete_records(replica=A, offset=1)",
        "write(leader=A)",
        "restart_log(follower=B, leader=A)",
        "fetch_record_if_matching(follower=B, leader=A)",
    ]
    result = run(walk(TRIMMED, *steps, log_size=2))
    assert (result.as_predicted, result.observed.deleted, result.observed.read_back) == (True, ("m0",), ("m1",))


@pytest.mark.outside_ci
def test_the_unclean_setting_that_assess_blames_is_the_one_that_runs():
    settings = "--set", "replication.factor=2", "--set", "unclean.leader.election.enable=true"
    tidegauge("assess", "--kafka", "4.3", "--quiet", "--quick", "--require", "elections", *settings)
    (file,) = Path("tidegauge-out").glob("*elections*.json")
    trace = load(file)
    shutil.rmtree("tidegauge-out")
    result = run(trace)
    assert (result.as_predicted, result.observed.lost, result.interventions) == (True, ("m0",), ())
    assert result.settings.topic["unclean.leader.election.enable"] == "true"
    assert run(trace, "4.3.1", "unclean.leader.election.enable=false").observed.read_back == ("m0",)


@pytest.mark.outside_ci
def test_three_pauses_force_the_re_election_loss():
    ended = tidegauge("lab", "run", RE_ELECTION, "--pauses", "--json", "-")
    assert ended.code == 0, ended.out + ended.err
    document = json.loads(ended.out)
    assert (document["forced_by"], document["observed"]["lost"]) == ("signals", ["m0"])
    assert [each["broker"] for each in document["pauses"]] == ["C", "A", "B"]
    assert {each["kind"] for each in document["interventions"]} == {"admin-request"}


@pytest.mark.outside_ci
def test_a_paused_broker_does_not_outlive_sigkill(tmp_path):
    with started("lab", "run", RE_ELECTION, "--pauses", "--quiet") as process:
        tool = psutil.Process(process.pid)

        def is_paused():
            with contextlib.suppress(psutil.NoSuchProcess):
                return any(each.status() == psutil.STATUS_STOPPED for each in tool.children())

        wait_until(is_paused)
        children = tool.children()
        tool.kill()
        process.communicate()
    wait_until(lambda: all(map(has_exited, children)) and not any(tmp_path.iterdir()))


@pytest.mark.outside_ci(
    except_for=["forgotten-expansion-NoAcknowledgedLoss-4.4.0", "kafka-4.3-NoAcknowledgedLoss-4.4.0"]
)
@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "version"),
    [
        (LAST_STANDING, "3.9.2"),
        ("kafka-3.9-NoAcknowledgedLoss", "3.9.2"),
        (REPLACED, "4.4.0"),
        (TRIMMED_LOSS, "4.4.0"),
        (DROPPED_DIRECTORY, "4.4.0"),
        *((name, "3.9.2") for name in (FORGOTTEN, OVERTAKEN)),
        *(
            (name, version)
            for name in (FORGOTTEN, OVERTAKEN, CANCELLED, RAISED_MIN_ISR)
            for version in ("4.0.2", "4.2.2", "4.4.0")
        ),
        *((RE_ELECTION, version) for version in ("3.9.2", "4.0.2", "4.1.2", "4.2.2", "4.4.0")),
        *((name, "4.3.1") for name in (ACKS_1, UNCLEAN, LAST_STANDING, LAST_KNOWN, REPLACED, RE_ELECTION)),
    ],
)
def test_a_loss_happens_as_predicted(name, version):
    result = run(name, version)
    assert (result.as_predicted, result.observed.lost) == (True, ("m0",))
