"""`tidegauge lab` without Java: plans, refusals, predictions and verdicts."""

from __future__ import annotations

import json
import os
import subprocess
import sys
import time
from dataclasses import replace
from functools import cache
from pathlib import Path

import pytest
from command_line import schema, tidegauge
from lab_traces import (
    ACKS_1,
    LAST_KNOWN,
    LAST_STANDING,
    MISSED_TRUNCATION,
    RE_ELECTION,
    REPLACED,
    STALE_OFFSETS,
    TRIMMED,
    UNCLEAN,
    shipped,
    walk,
)

from tidegauge.checker.base.text import text_of
from tidegauge.checker.study.operations.lab.cluster import Intervention, Pause
from tidegauge.checker.study.operations.lab.patch import Patch
from tidegauge.checker.study.operations.lab.pauses import with_pauses
from tidegauge.checker.study.operations.lab.plan import plan_for
from tidegauge.checker.study.operations.lab.predictions import differences, epoch_answers, surviving_records, view_of
from tidegauge.checker.study.operations.lab.properties import Consumed, History, Read, Violation
from tidegauge.checker.study.operations.lab.report import lab_document, lab_lines
from tidegauge.checker.study.operations.lab.run import EpochQuery, LabResult, Records, StepResult
from tidegauge.checker.study.operations.lab.settings import parse_controls
from tidegauge.model.errors import UsageError

pytestmark = pytest.mark.usefixtures("elsewhere")


@cache
def planned(name):
    return plan_for(shipped(name), "4.3", {})


def calls(operations):
    return [(each.func.__name__, *each.keywords.values()) for each in operations]


@pytest.mark.parametrize(
    ("name", "values"),
    [
        (ACKS_1, ["1", "2", "false", "1"]),
        (UNCLEAN, ["all", "1", "true", "0"]),
        (LAST_STANDING, ["all", "2", "false", "0"]),
        (LAST_KNOWN, ["all", "2", "false", "1"]),
    ],
)
def test_the_rules_give_acks_min_isr_unclean_election_and_elr(name, values):
    settings = planned(name).settings
    assert (settings.version, list(settings.values.values())) == ("4.3.1", values)


def test_a_broker_receives_metadata_only_up_to_the_epoch_it_adopts():
    steps = "elect_preferred(replica=B)", "fence(replica=A)", "elect_preferred(replica=C)"
    adopt = "become_leader(leader=B, epoch=1)", "follow(follower=A, leader=B, epoch=1)"
    moves = plan_for(walk(STALE_OFFSETS, *steps, *adopt), "4.3", {}).moves
    assert calls(moves[3].operations + moves[4].operations) == [("deliver_metadata", 2, 1), ("deliver_metadata", 1, 2)]


def test_a_replacement_is_set_up_by_a_real_reassignment():
    setup = calls(planned(REPLACED).setup)
    assert setup[:2] == [("boot", [1, 2]), ("write", 1, "m0")]
    assert setup[4:7] == [("crash", 2), ("fence", 2), ("reassign", 3, 1)]


def test_one_of_two_lagging_followers_cannot_be_removed():
    with pytest.raises(UsageError, match=r"Step 2, propose_shrink\(A, B\): C lags"):
        plan_for(walk(STALE_OFFSETS, "write(leader=A)", "propose_shrink(leader=A, follower=B)"), "4.3", {})


def test_an_initial_state_that_cannot_be_built_is_refused():
    with pytest.raises(UsageError, match="initial state"):
        plan_for(walk(REPLACED, "fence(replica=A)"), "4.3", {})


def test_a_broker_cannot_be_stopped_between_an_append_and_its_flush():
    def power_loss(kept):
        steps = "write(leader=A)", f"lose_power(replica=A, kept={kept})"
        return plan_for(walk(LAST_STANDING, *steps, features={"flush": "before-it-counts"}), "4.3", {})

    assert power_loss(1).settings.topic["flush.messages"] == "1"
    with pytest.raises(UsageError, match=r"Step 2, lose_power\(A, 0\).*flush.messages=1"):
        power_loss(0)


def unclean_with_elr(*steps, **controls):
    """As `assess` writes it."""
    trace = walk(STALE_OFFSETS, *steps, features={"unclean.leader.election.enable": "true"}, min_insync=1)
    return plan_for(trace, "4.3", controls)


def test_the_unclean_setting_elects_at_once_and_never_by_an_operator():
    leaderless = "fence(replica=B)", "fence(replica=C)", "unfence(replica=B)", "unfence(replica=C)"
    steps = *leaderless, "fence_leader(replica=A)", "write(leader=A)", "elect_by_hand(replica=C)"
    steps += ("become_leader(leader=C, epoch=2)",)
    plan = unclean_with_elr(*steps)
    control = unclean_with_elr(*steps, **{"unclean.leader.election.enable": "false"})
    assert [each.settings.topic["unclean.leader.election.enable"] for each in (plan, control)] == ["true", "false"]
    expected = [[("prefer", 3), ("fence", 1)], [("write", 1, "m0")], [], [("deliver_metadata", 3, 5)]]
    for each in (plan, control):
        assert [calls(move.operations) for move in each.moves[4:]] == expected
    assert {(view.leader, view.leader_epoch) for view in (view_of(move.state) for move in plan.moves[4:])} == {("C", 1)}
    assert next(epoch_answers(plan.moves[-1].state)) == ("C", 1, 0, (0, 0))
    with pytest.raises(UsageError, match="elects a leader in step 5"):
        unclean_with_elr(*leaderless, "fence_leader(replica=A)", "fence(replica=B)", "elect_by_hand(replica=C)")


def test_kafka_3_9_runs_a_trace_that_does_not_need_the_elr_in_the_model_without_it():
    plan = plan_for(shipped(ACKS_1), "3.9", {})
    assert [move.text for move in plan.moves] == [move.text for move in planned(ACKS_1).moves]
    assert [view_of(each.moves[-1].state).elr for each in (plan, planned(ACKS_1))] == [(), ("A",)]


@pytest.mark.slow
def test_a_producer_retries_only_if_its_leader_has_stepped_down():
    moves = planned(TRIMMED).moves
    assert [calls(moves[number].operations) for number in (0, 5, 7, 13)] == [
        [("_write_idempotently", 1, "m0")],
        [("write", 2, "m1")],
        [("_delete_records", 2, 1)],
        [("_retry", 1, "m0")],
    ]
    assert view_of(moves[7].state).logs == {"A": ("m0",), "B": ()}
    assert "_retry" not in {call[0] for move in planned(RE_ELECTION).moves for call in calls(move.operations)}


def test_the_consumer_is_led_to_the_brokers_of_the_trace():
    plan = planned(MISSED_TRUNCATION)
    assert [calls(move.operations) for move in plan.moves[8:]] == [[], [("_consume", 2, 0)], [], [("_consume", 1)]]
    assert view_of(plan.moves[-1].state).consumed == ("m1",)


def test_pauses_leave_every_timeout_of_a_running_cluster_at_its_default():
    plan = with_pauses(planned(RE_ELECTION))
    names = [line.partition("=")[0] for line in plan.settings.properties(1, 1, {1: 1, 100: 2}).splitlines()]
    assert [name for name in names if name.endswith(".ms")] == ["initial.broker.registration.timeout.ms"]
    assert plan.moves[-1].state == planned(RE_ELECTION).moves[-1].state


@pytest.mark.parametrize(
    ("arguments", "named"),
    [
        (["late-deletion-broken-NoAcknowledgedLoss"], "delete_log("),
        (["late-answers-truncate-broken-NoAcknowledgedLoss"], "receive_record("),
        ([ACKS_1, "--control", "late-requests=dropped"], "would change nothing"),
        ([ACKS_1, "--control", "failed-directory=replaced"], "drop_directory"),
        (["published-kip-279-WeakIsr"], "KRaft"),
        (["never-back-in-sync-broken-ReplicasRejoin"], "liveness"),
        (["kafka-15591-broken-NoReorderedMessage"], "retries=idempotent"),
        ([LAST_KNOWN, "--kafka", "3.9"], "eligible leader replicas"),
        ([ACKS_1, "--pauses"], "re-election"),
        ([ACKS_1, "--kafka", "2.8"], "2.8"),
        ([ACKS_1, "--control", "ack=all"], "'acks'"),
        ([ACKS_1, "--control", "acks"], "all or 1"),
        ([ACKS_1, "--control", "acks=1"], "already"),
        ([ACKS_1, "--control", "acks=1", "--control", "acks=all"], "two values"),
        ([ACKS_1, "--kafka", "3.9", "--control", "eligible.leader.replicas.version=1"], "4.0"),
        ([ACKS_1, "--keep", "."], "not empty"),
        ([ACKS_1, "--keep", "notes"], "notes"),
        (["disabled-erl"], "'disabled-elr'"),
        (["disabled-elr", "--kafka", "3.9"], "4.0"),
        (["disabled-elr", "--pauses"], "re-election"),
        (["disabled-elr", "--control", "metadata=on-time"], "eligible.leader.replicas.version=1"),
        (["disabled-elr", "--spec", "releases/kafka-4.3"], "no model"),
        (["abandoned-future-log", "--kafka", "2.8"], "2.8"),
        (["abandoned-future-log", "--kafka", "3.9", "--control", "eligible.leader.replicas.version=0"], "4.0"),
        ([ACKS_1, "--patched", "A"], "--classes"),
        ([ACKS_1, "--classes", "."], "no compiled classes"),
        ([ACKS_1, "--classes", "notes"], "not a directory"),
        ([ACKS_1, "--classes", "absent"], "not a directory"),
        ([ACKS_1, "--classes", ".", "--patched", "A,C"], "'C'"),
    ],
)
def test_refusals_come_before_java_is_needed(arguments, named, monkeypatch):
    monkeypatch.setenv("PATH", "")
    Path("notes").touch()
    ended = tidegauge("lab", "run", *arguments)
    assert (ended.code, ended.out) == (2, "")
    assert named in ended.err


def test_controls_are_read_as_kafka_reads_them():
    assert list(parse_controls(["acks = -1", "unclean.leader.election.enable=False"]).values()) == ["all", "false"]


def test_without_java_one_sentence_and_no_files(monkeypatch, tmp_path):
    monkeypatch.setenv("PATH", "")
    monkeypatch.setenv("TMPDIR", str(tmp_path))
    ended = tidegauge("lab", "run", ACKS_1, "--keep", "kept")
    assert (ended.code, ended.out, ended.err.count("\n"), ended.err.count(".")) == (3, "", 1, 1)
    assert "Java" in ended.err
    assert list(tmp_path.iterdir()) == []


def test_the_workspace_is_removed_after_sigkill_once_its_last_user_exits(tmp_path):
    code = """
import subprocess
from tidegauge.checker.study.operations.lab.workspace import workspace
with workspace() as space:
    subprocess.run("echo ready; read _; touch late && echo done", shell=True, cwd=space.folder, pass_fds=[space.lease])
"""
    pipe, environment = subprocess.PIPE, {**os.environ, "TMPDIR": str(tmp_path)}
    with subprocess.Popen([sys.executable, "-c", code], stdin=pipe, stdout=pipe, env=environment) as tool:
        assert tool.stdout.readline() == b"ready\n"
        tool.kill()
        tool.wait()
        assert len(list(tmp_path.iterdir())) == 1
        assert tool.communicate(b"\n")[0] == b"done\n"
    deadline = time.monotonic() + 120
    while any(tmp_path.iterdir()):
        assert time.monotonic() < deadline
        time.sleep(0.05)


@pytest.mark.parametrize("step", [-1, -3], ids=["leading", "elected"])
def test_epoch_answers_are_those_recorded_from_kafka_4_3_1(step):
    assert list(epoch_answers(planned(STALE_OFFSETS).moves[step].state)) == [
        ("A", 2, 0, (0, 1)),
        ("A", 2, 1, (0, 1)),
        ("A", 2, 2, (2, 1)),
        ("A", 2, 3, (-1, -1)),
        ("A", 1, 1, "FENCED_LEADER_EPOCH"),
        ("A", 3, 2, "UNKNOWN_LEADER_EPOCH"),
        ("B", 2, 2, "NOT_LEADER_OR_FOLLOWER"),
        ("C", 2, 2, "NOT_LEADER_OR_FOLLOWER"),
    ]


def test_only_a_running_leader_gives_a_prediction():
    steps = "write(leader=A)", "lose_power(replica=A, kept=1)", "fence(replica=B)", "fence_leader(replica=A)"
    moves = plan_for(walk(LAST_STANDING, *steps), "4.3", {}).moves
    assert [surviving_records(move.state) for move in moves] == [("m0",), None, None, None]


def result_with(**observed):
    plan = planned(ACKS_1)
    predicted = view_of(plan.moves[-1].state)
    seen = replace(predicted, **observed)
    step = StepResult(plan.moves[-1].text, predicted, seen, differences(predicted, seen))
    return LabResult(plan.name, plan.settings, 2, (step,), Records(("m0",), ()), Records(("m0",), ()), ())


@pytest.mark.parametrize(
    "change",
    [
        {"leader": None},
        {"leader_epoch": 2},
        {"isr": ()},
        {"elr": ()},
        {"acknowledged": ()},
        {"logs": {"A": (), "B": ()}},
    ],
)
def test_each_observed_field_can_fail_a_run(change):
    result = result_with(**change)
    document = json.loads(json.dumps(lab_document(result)))
    assert (document["passed"], document["first_difference"]) == (False, 1)
    assert document["steps"][0]["differences"] == list(change)
    assert text_of(lab_lines(result, None, 80)).count(" !\n") == 1


def test_the_ending_can_fail_a_run():
    result = result_with()
    assert result.passed
    assert not replace(result, observed=Records(("m0",), ("m0",))).passed
    assert not replace(result, observed=Records(("m0", "m1"), ())).passed
    assert not replace(result, queries=(EpochQuery("B", 1, 0, (0, 0), (0, 1)),)).passed


@pytest.mark.parametrize(
    ("outcome", "code", "control_code"), [("observed", 0, 1), ("not-observed", 1, 0), ("not-checked", 3, 3)]
)
def test_agreeing_steps_do_not_make_a_reproduction(outcome, code, control_code):
    kept = Records(("m0",), ("m0",))
    result = replace(result_with(), predicted=kept, observed=kept, violation=Violation("Some", outcome, "evidence"))
    control = replace(result, settings=replace(result.settings, controls={"acks": "all"}))
    assert (result._exit_code, control._exit_code) == (code, control_code)
    document = lab_document(result)
    assert (document["follows_trace"], document["as_predicted"], document["passed"]) == (True, code == 0, code == 0)
    assert ("Reproduced" in text_of(lab_lines(result, None, 80))) == (code == 0)


def test_the_report_lists_what_a_run_needed():
    result = replace(result_with(), interventions=(Intervention(4, "edited-file", "a segment"),))
    assert lab_document(result)["interventions"] == [{"step": 4, "kind": "edited-file", "what": "a segment"}]
    assert "step 4, edited file: a segment" in text_of(lab_lines(result, None, 80))


def test_the_document_matches_the_schema():
    reads = [Read(1, "A", {0: "m0"}, 1), Read(None, "B", {}, 0, "OFFSET_NOT_AVAILABLE")]
    full = replace(
        result_with(),
        predicted=None,
        queries=(EpochQuery("B", 1, 0, (0, 0), "FENCED_LEADER_EPOCH"),),
        violation=Violation("Some", "observed", "evidence"),
        interventions=(Intervention(4, "edited-file", "a segment"),),
        pauses=(Pause("A", 1.5),),
        _history=History(reads, consumer=Consumed({0: "m0"}), offsets={"m0": 0}),
    )
    for result in (result_with(), full):
        schema("result").validate(json.loads(json.dumps(lab_document(result))))


def test_a_control_run_says_when_it_had_nothing_to_lose():
    result = result_with()
    control = replace(result, settings=replace(result.settings, controls={"acks": "all"}))
    runs = (replace(control, observed=Records(records, records)) for records in ((), ("m0",)))
    assert ["no record at all" in text_of(lab_lines(each, None, 300)) for each in runs] == [True, False]


@pytest.mark.parametrize(
    ("read_back", "accepts_writes", "code"), [(("m0",), True, 0), (("m0",), False, 1), ((), True, 1)]
)
def test_a_patched_run_may_leave_the_trace_but_must_keep_records_and_accept_writes(read_back, accepts_writes, code):
    patch = Patch(Path("fixed"), {"controller": 100, "B": 2}, {"kafka/cluster/Partition$1.class": b""})
    result = replace(result_with(leader=None), observed=Records(("m0",), read_back), _accepts_writes=accepts_writes)
    result = replace(result, settings=replace(result.settings, _patch=patch))
    document = json.loads(json.dumps(lab_document(result)))
    schema("result").validate(document)
    assert (result._exit_code, document["accepts_writes"]) == (code, accepts_writes)
    assert (document["patch"]["nodes"], document["patch"]["classes"]) == (
        ["controller", "B"],
        ["kafka.cluster.Partition"],
    )
    text = text_of(lab_lines(result, None, 300))
    assert all(each in text for each in ("controller, B", "Partition", "fixed"))
    assert "as predicted" not in text.lower()


def test_a_scenario_reports_no_predictions():
    result = replace(result_with(), predicted=None, _is_scenario=True)
    document = json.loads(json.dumps(lab_document(result)))
    schema("result").validate(document)
    assert (document["steps"], [list(each) for each in document["scenario"]]) == ([], [["step", "observed"]])
    assert "no prediction" not in text_of(lab_lines(result, None, 80))


def test_a_control_run_passes_only_without_loss():
    result = result_with(leader=None)
    control = replace(result, settings=replace(result.settings, controls={"acks": "all"}))
    assert not control.passed
    assert replace(control, observed=Records(("m0",), ("m0",))).passed
