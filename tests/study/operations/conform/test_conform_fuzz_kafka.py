"""Walks and stored runs on Kafka's classes, as released and with the proposed fixes."""

from __future__ import annotations

import contextlib
import hashlib
import json

import pytest
from command_line import schema, tidegauge
from kafka_sources import fixed_classes, jars, mutant, replaced, source
from source_tree import ROOT

from tidegauge.checker.base.text import text_of
from tidegauge.checker.study.operations.conform import fuzzing, run_files
from tidegauge.checker.study.operations.conform.fixes import patches, sources
from tidegauge.checker.study.operations.conform.jars import DEFAULT, kafka_jars
from tidegauge.checker.study.operations.conform.report_fuzz import run_lines
from tidegauge.model.errors import MissingError

pytestmark = pytest.mark.kafka

#: By cause.
RUNS = {
    path.stem: run_files.stored_run(json.loads(path.read_text(encoding="utf-8")), path)[1]
    for path in sorted((ROOT / "tests/data/kafka-runs").glob("*.json"))
}
#: Further routes to the same causes.
MORE = {
    "cluster-min-isr": ("NoAcknowledgedLoss", "raised-min-isr"),
    "controller-exception": ("NoException", "removed-last-leader"),
    "enabled-elr": ("NoAcknowledgedLoss", "raised-min-isr"),
    "lowered-without-elr": ("NoAcknowledgedLoss", "disabled-elr"),
    "raised-before-elr": ("NoAcknowledgedLoss", "raised-min-isr"),
    "reused-offset": ("NoDivergenceBelowHighWatermark", "trimmed-epoch"),
}
#: B catches up on a new disk and enters the ELR before it reports that disk. It must stay eligible.
_LATE = ROOT / "tests/data/kafka-walks/late-directory-report.json"
REPORTED_LATE = run_files.stored_run(json.loads(_LATE.read_bytes()), _LATE)[1]
#: B is elected and deletes m0. C restarts its log while it is in the ISR, and is elected next.
RESTARTED_IN_SYNC = """write A, fetch-request B, fetch-response B, fetch-request C, fetch-response C, fetch-request B,
    fetch-request C, fetch-response B, fetch-request B, fetch-response B, fence A, metadata B,
    delete-records B, metadata C, fetch-request C, fetch-response C, fence B, metadata C"""
SEED, WALKS = 301, 160
#: As the release table has it: from 1 to 2, with one election. The stored run needs makeLeader to see the old value.
RAISED_BY_ONE = """set-min-isr A 0, fence C, metadata A, set-min-isr A 1, write A, clock, isr-timer A, alter-request A,
    alter-response A, fence A, metadata B"""
#: B forgets that it proposed A, but commits m1 without A only after A has been elected and replaced.
COMMITTED_WHEN_DEPOSED = """fence A, heartbeat A, metadata A, metadata B, metadata C, fetch-request A, alter-request B,
    alter-response B, clock, fetch-request C, fetch-disconnect A, write B, isr-timer B, alter-request B,
    fetch-response C, alter-response B, fetch-request A, metadata B, fetch-response A, write B, alter-disconnect B,
    fetch-request A, fetch-request C, fetch-response C, fetch-request C, late-alter B, fence B, metadata A, metadata C,
    fetch-request C, write A, fetch-response C, clock, fetch-request C, fetch-response C, fetch-request C, fence A,
    metadata A, write B"""
#: C's expansion is accepted and its retry gets INVALID_UPDATE_VERSION, so it is pending with no request under way.
FORGOTTEN_WHEN_ANSWERED = """fence B, heartbeat B, fence A, heartbeat A, metadata B, metadata C, metadata A,
    fetch-request A, alter-request C, alter-response C, fetch-request B, alter-request C, alter-disconnect C,
    alter-request C, alter-response C, preferred-election, metadata C 2, write C, fetch-wakeup A, clock,
    fetch-response A, fetch-request A, fence A, metadata B"""
#: The last known leader writes m2 at an offset that A has deleted, so A joins its ISR and leads without m2.
DELETED_OFFSET_REUSED = """fence A, metadata C, set-min-isr A, metadata B, write B, heartbeat A, metadata A,
    metadata B, fetch-request A, fetch-request C, fetch-response A, fetch-response C, fetch-request A,
    fetch-request C, fetch-response A, alter-request B, fetch-request A, fetch-response A, fence B, metadata A,
    write A, power-loss C, delete-records A, fence A, power-loss B, fence C, restart C, heartbeat C, metadata C,
    power-loss A, restart A, write C, heartbeat A, metadata C, fetch-request A, alter-request C, fence C,
    metadata A"""
#: The last reassignment completes with D alone in the ISR, and D loses power.
REASSIGNED_BELOW_MIN_ISR = """fence C, reassign B 0, reassign B 2, preferred-election, metadata B, write B, metadata A,
    metadata D, fetch-request A, fetch-response A, fetch-request A, fetch-request D, fetch-response D, fetch-request D,
    alter-request B, fence A, reassign A 0, power-loss D, fence D, restart D, heartbeat D, metadata D"""
#: The fixes make B the last known leader, because it was the last member of the ISR. A was the last leader.
NEVER_LED = """write A, fetch-request B, fetch-request C, fetch-response B, fetch-response C, fence B, fetch-request B,
    fetch-request C, fence C, heartbeat B, fetch-disconnect B, metadata A, fetch-request B, fail-directory B,
    heartbeat B, alter-request A, disable-elr, fence A, begin-shutdown B, stop B, enable-elr, fence B, restart B,
    assign-directory B, heartbeat B, metadata B"""
#: The controller never learns which directory D has dropped, so the fix does not help.
DROPPED_UNREPORTED = """reassign D 2, metadata D, delay-directory D, metadata A, fetch-request D, alter-request A,
    metadata A, metadata D, fence B, metadata A, write A, fetch-disconnect D, fetch-request D, fetch-response D,
    fetch-request D, fail-directory D, begin-shutdown D, stop D, fence D, fence A, restart D 1, assign-directory D,
    heartbeat D, metadata D"""
#: A and B have a committed record, and B is in the ELR.
ELIGIBLE = """fence C, metadata A, write A, fetch-request B, fetch-response B, fetch-request B, fence B, heartbeat B"""
#: The release elects B from an ELR that could have been stale, and the fixes leave only A.
LUCKY = f"{ELIGIBLE}, disable-elr, set-min-isr A 0, power-loss A"


@pytest.fixture(scope="class")
def kafka():
    jars()
    with fuzzing.cluster(DEFAULT) as ask:
        yield ask


def causes(ask):
    replays = {name: run_files.replay(ask, events) for name, events in RUNS.items()}
    return {name: run.violation.cause if run.violation else run.recovery for name, run in replays.items()}


def more(ask):
    """What each further run violates and why, with none of its events skipped."""
    paths = (ROOT / "tests/data/kafka-runs/more").glob("*.json")
    runs = {
        path.stem: run_files.replay(ask, run_files.stored_run(json.loads(path.read_bytes()), path)[1]) for path in paths
    }
    return {name: (run.violation.invariant, run.violation.cause) for name, run in runs.items() if not run.skipped}


def walks(ask, count, seed=1, groups=fuzzing.GROUPS):
    start = {"do": "start", "seed": seed, "groups": groups}
    return ask([start, *[{"do": "walk", "with_events": True}] * count])[1:]


def events_of(text):
    """Events are separated by commas, each a kind with perhaps a broker and a value."""
    fields = ([*each.split(), "A", "0"] for each in text.split(","))
    return [
        run_files.Event(kind, run_files.BROKERS.index(broker), int(value) if value.isdigit() else 0)
        for kind, broker, value, *_ in fields
    ]


def scripted(ask, text):
    """All the events must happen."""
    events = events_of(text)
    run = run_files.replay(ask, events)
    assert [step.event for step in run.steps] == events
    return run


def is_lost(state):
    """The invariant, from the reported logs instead of the harness's own bookkeeping."""
    controller = state["controller"]
    leader = state["brokers"][controller["leader"]]
    if controller["leader"] < 0 or (leader["replica"] or {}).get("leader_epoch") != controller["leader_epoch"]:
        return False
    return bool(set(state["acknowledged"]) - set(state["deleted"]) - {record for record, _ in leader["log"]})


class TestAsReleased:
    @pytest.mark.outside_ci
    @pytest.mark.parametrize("cause", sorted(RUNS.keys() - {"trimmed-epoch"}))
    def test_a_stored_run_loses_a_record_at_its_last_event(self, cause, kafka):
        run = run_files.replay(kafka, RUNS[cause])
        assert (run.violation.invariant, run.violation.cause) == ("NoAcknowledgedLoss", cause)
        assert tuple(step.event for step in run.steps) == RUNS[cause]
        assert [is_lost(step.state) for step in run.steps] == [False] * (len(run.steps) - 1) + [True]

    def test_the_constructed_runs_end_in_their_violations(self, kafka):
        assert more(kafka) == MORE

    def test_replay_names_the_cause_of_a_divergence_after_a_deletion(self, kafka, monkeypatch):
        monkeypatch.setattr(fuzzing, "cluster", lambda *_: contextlib.nullcontext(kafka))
        ended = tidegauge("conform", "replay", str(ROOT / "tests/data/kafka-runs/trimmed-epoch.json"))
        assert ended.code == 1
        assert "NoDivergenceBelowHighWatermark" in ended.out
        assert "trimmed-epoch (known bug)" in ended.out

    @pytest.mark.slow("start-without-elr A 1-metadata A,")
    @pytest.mark.parametrize(
        ("before", "after"), [("start-without-elr A 0", ""), ("start-without-elr A 1", "metadata A,")]
    )
    def test_enabling_elr_is_safe_if_the_leader_has_the_controllers_min_isr(self, before, after, kafka):
        text = f"""{before}, fence C, metadata A, enable-elr, {after} write A, clock, isr-timer A, alter-request A,
            alter-response A, fence A, metadata B"""
        run = scripted(kafka, text)
        assert (run.recovery, run.steps[-1].state["acknowledged"]) == ("caught-up", [])

    def test_lowering_min_isr_without_elr_does_not_explain_the_loss_of_an_earlier_record(self, kafka):
        """B's heartbeat both unfences it and reports its failed directory, which makes it lead with an empty ISR."""
        run = scripted(
            kafka,
            """start-without-elr A 1, fence B, fence C, metadata A, write A, heartbeat B, fetch-request B, metadata A,
            fetch-response B, fetch-request B, alter-request A, begin-shutdown A, heartbeat A, fence B,
            fail-directory B, enable-elr, heartbeat B, disable-elr, set-cluster-min-isr A, begin-shutdown B,
            heartbeat B, stop B, restart B 1""",
        )
        controller = run.steps[-1].state["controller"]
        assert (controller["leader"], controller["isr"], run.violation.cause) == (1, [], "dropped-directory")

    def test_the_topics_min_isr_overrides_the_clusters(self, kafka):
        run = scripted(
            kafka, "set-cluster-min-isr A 2, metadata A, set-min-isr A 0, set-cluster-min-isr A 1, metadata A"
        )
        states = [step.state for step in run.steps]
        assert [state["controller"]["min_isr"] for state in states] == [3, 3, 1, 1, 1]
        assert [state["brokers"][0]["replica"]["min_isr"] for state in states] == [2, 3, 3, 3, 1]

    def test_a_failed_directory_counts_only_once_its_late_report_arrives(self, kafka):
        run = scripted(
            kafka,
            """reassign D 2, metadata D, delay-directory D, metadata A, fetch-request D, alter-request A,
            fail-directory D, heartbeat D, late-directory D""",
        )
        assert [3 in step.state["controller"]["isr"] for step in run.steps[-3:]] == [True, True, False]

    @pytest.mark.parametrize(
        "text",
        [
            "fence C, fence B, fence A, disable-elr, heartbeat C",
            "start-without-elr, fence C, fence B, crash A, fence A, enable-elr, restart A",
        ],
    )
    def test_switching_elr_while_offline_can_leave_no_candidate(self, text, kafka):
        assert scripted(kafka, text).recovery == "leaderless"
        assert scripted(kafka, text.replace("disable-elr,", "").replace("enable-elr,", "")).recovery == "caught-up"

    def test_raising_min_isr_loses_a_record_with_one_election(self, kafka):
        run = scripted(kafka, RAISED_BY_ONE)
        assert (run.violation.cause, run.steps[-1].state["controller"]["leader_epoch"]) == ("raised-min-isr", 1)

    def test_a_restart_forgets_an_epoch_without_records(self, kafka):
        """As LogLoader does. With B's epoch 1 in its fetch, C would report a divergence and record no offset."""
        run = scripted(
            kafka,
            """write A, fetch-request B, fetch-response B, fetch-request C, fetch-response C, fence A, metadata B,
            crash B, fence B, metadata C, restart B, fetch-request B""",
        )
        assert run.steps[-1].state["brokers"][2]["replica"]["follower_offsets"][1] == 1

    def test_a_recovery_elects_a_broker_that_returns_with_a_new_disk(self, kafka):
        run = scripted(kafka, "fence C, fence B, crash B, restart B, fail-directory A, crash A, fence A")
        assert run.recovery == "caught-up"

    @pytest.mark.slow
    def test_a_commit_by_a_deposed_leader_is_attributed_to_the_election_before_it(self, kafka):
        violation = scripted(kafka, COMMITTED_WHEN_DEPOSED).violation
        assert (violation.invariant, violation.cause) == ("NoDivergenceBelowHighWatermark", "forgotten-expansion")

    def test_an_expansion_that_is_forgotten_after_its_response_is_attributed(self, kafka):
        assert scripted(kafka, FORGOTTEN_WHEN_ANSWERED).violation.cause == "forgotten-expansion"

    def test_a_loss_below_a_log_start_has_the_cause_by_which_its_offset_was_reused(self, kafka):
        violation = scripted(kafka, DELETED_OFFSET_REUSED).violation
        assert (violation.invariant, violation.cause) == ("NoAcknowledgedLoss", "last-known-leader")

    def test_a_log_start_that_is_lost_with_its_disk_counts_as_damage(self, kafka):
        text = """fence A, fence C, reassign B, set-cluster-min-isr, metadata B, metadata D, write B, fetch-request D,
            fetch-response D, delete-records B, fail-directory B, fence B, crash B, restart B, heartbeat B,
            assign-directory B, heartbeat C, metadata B, write B"""
        violation = scripted(kafka, text).violation
        assert (violation.invariant, violation.cause) == ("NoDivergenceBelowHighWatermark", "last-known-leader")

    def test_a_divergence_at_a_deleted_record_is_attributed(self, kafka):
        violation = scripted(
            kafka,
            """begin-shutdown A, heartbeat A, metadata B, metadata C, write B, fence A, stop A, restart A,
            fetch-request C, fetch-response C, fetch-request C, fetch-request A, fetch-response A, delete-records B,
            power-loss C, set-min-isr A, begin-shutdown B, heartbeat B, fence C, restart C, heartbeat C, metadata C,
            write C""",
        ).violation
        assert (violation.invariant, violation.cause) == ("NoDivergenceBelowHighWatermark", "last-known-leader")

    def test_setting_min_isr_while_offline_leaves_no_candidate(self, kafka):
        offline = "fence C, fence B, fence A"
        assert scripted(kafka, offline).recovery == "caught-up"
        run = scripted(kafka, f"{offline}, set-min-isr A 1")
        controller = run.steps[-1].state["controller"]
        assert (controller["min_isr"], controller["elr"], controller["last_known_elr"]) == (2, [], [])
        assert run.recovery == "leaderless"

    def test_setting_min_isr_lets_one_power_loss_lose_a_record(self, kafka):
        committed = "fence C, metadata A, write A, fetch-request B, fetch-response B, fetch-request B, fence B"
        loses_power = "power-loss A, fence A, restart A, heartbeat A, metadata A"
        assert scripted(kafka, f"{committed}, {loses_power}").recovery == "caught-up"
        assert scripted(kafka, f"{committed}, set-min-isr A 1, {loses_power}").violation.cause == "last-known-leader"

    def test_a_directory_reported_after_unfencing_waits_for_the_next_election(self, kafka):
        text = """fence C, fence B, crash B, restart B, heartbeat B, heartbeat C, fail-directory A, crash A, fence A,
            restart A, heartbeat A, assign-directory A"""
        assert scripted(kafka, text).recovery == "leaderless"
        assert scripted(kafka, f"{text}, preferred-election").recovery == "caught-up"

    def test_a_run_is_reported_step_by_step(self, kafka, snapshot):
        assert text_of(run_lines(DEFAULT, run_files.replay(kafka, RUNS["overtaken-request"]), 80)) == snapshot

    @pytest.mark.slow
    def test_walks_take_every_kind_of_event_and_depend_only_on_the_seed(self, kafka):
        first = walks(kafka, 220)
        assert {event["event"] for walk in first for event in walk["events"]} == set(run_files.KINDS)
        assert walks(kafka, 30) == first[:30]
        assert walks(kafka, 1, seed=2) != first[:1]

    @pytest.mark.slow
    def test_a_seed_keeps_the_walks_of_release_2d996a79_with_its_kinds(self, kafka):
        groups = fuzzing.event_groups("network,shutdown,crash,power-loss,reassign,min-isr,directory,delete-records")
        events = json.dumps([walk["events"] for walk in walks(kafka, 30, groups=groups)])
        assert hashlib.sha256(events.encode()).hexdigest()[:16] == "dc27121f7247d236"

    @pytest.mark.slow
    def test_a_walk_replays_with_the_same_outcome(self, kafka):
        for walk in walks(kafka, 10):
            run = run_files.replay(kafka, [run_files.Event(**event) for event in walk["events"]])
            assert (run.skipped, len(run.steps[-1].state["acknowledged"])) == (0, walk["acknowledged"])
            assert any(is_lost(step.state) for step in run.steps) == bool(walk["violation"])

    @pytest.mark.slow
    def test_a_seeded_search_finds_and_shrinks_a_known_loss(self, kafka):
        search = fuzzing.Search(DEFAULT, SEED, ("network",))
        fuzzing.fuzz(kafka, search, WALKS)
        assert search.findings.keys() == {"forgotten-expansion"}
        events = [step.event for step in search.findings["forgotten-expansion"].run.steps]
        assert len(events) < 40
        for index in range(len(events)):
            fewer = events[:index] + events[index + 1 :]
            run = run_files.replay(kafka, fewer)
            assert not any(is_lost(step.state) for step in run.steps[: len(fewer) - run.skipped])


@pytest.mark.outside_ci
def test_the_stored_runs_lose_the_same_on_4_4():
    try:
        kafka_jars("4.4.0")
    except MissingError as error:
        pytest.skip(str(error))
    with fuzzing.cluster("4.4.0") as ask:
        assert causes(ask) == {name: name for name in RUNS}
        assert more(ask) == MORE
        assert scripted(ask, RAISED_BY_ONE).violation.cause == "raised-min-isr"


@pytest.mark.outside_ci
def test_a_planted_bug_is_reported_as_new_and_replays(tmp_path):
    """A controller that may elect any replica."""
    builder = ("kafka-metadata", "org.apache.kafka.controller.PartitionChangeBuilder")
    classes = str(mutant(tmp_path, *builder, "(targetIsr.isEmpty() && targetElr.contains(replica))", "true"))
    options = ("--walks", "15", "--events", "basic", "--classes", classes, "--output", str(tmp_path), "--json", "-")
    ended = tidegauge("conform", "fuzz", *options)
    document = json.loads(ended.out)
    schema("result").validate(document)
    assert (ended.code, {each["standing"] for each in document["findings"]}) == (1, {"new"})
    assert tidegauge("conform", "replay", document["findings"][0]["stored"], "--classes", classes).code == 1


@pytest.mark.outside_ci
def test_a_new_bug_that_resembles_a_known_one_does_not_get_its_name(tmp_path):
    """A controller that keeps the ELR when min ISR changes, takes every shutdown for unclean, and elects the last known
    leader despite an ELR."""
    module, package = "kafka-metadata", "org.apache.kafka.controller"
    clearing = "record.name().equals(MIN_IN_SYNC_REPLICAS_CONFIG)) {\n                    if (Type.forId"
    mutant(tmp_path, module, f"{package}.ConfigurationControlManager", clearing, f"false && {clearing}")
    is_clean = "storedBrokerEpoch == request.previousBrokerEpoch()"
    mutant(tmp_path, module, f"{package}.ClusterControlManager", is_clean, "false")
    classes = mutant(
        tmp_path, module, f"{package}.PartitionChangeBuilder", "!targetElr.isEmpty() || !targetIsr", "!targetIsr"
    )
    committed = "fence C, metadata A, write A, fetch-request B, fetch-response B, fetch-request B, fence B"
    returns = "assign-directory A, heartbeat A, metadata A"
    loses_power = "power-loss A, fence A, restart A, heartbeat A, metadata A"
    runs = {
        "raised-min-isr": "fence C, fence B, set-min-isr A 0, metadata A, write A, heartbeat B, fence A, metadata B",
        "last-known-leader": f"{committed}, {loses_power}",
        "last-known-leader with an empty ELR": f"{committed}, begin-shutdown B, stop B, restart B, {loses_power}",
        "dropped-directory": f"{committed}, fail-directory A, crash A, fence A, restart A 1, {returns}",
    }
    with fuzzing.cluster(DEFAULT, classes) as ask:
        found = {name: scripted(ask, text).violation.cause for name, text in runs.items()}
    assert found == dict.fromkeys(runs, run_files.UNKNOWN)


@pytest.mark.outside_ci
def test_a_wrong_election_is_not_blamed_on_deletion_or_on_the_lack_of_elr(tmp_path):
    """A controller that may elect any replica, and throws at a last known leader that is one."""
    builder = ("kafka-metadata", "org.apache.kafka.controller.PartitionChangeBuilder")
    throws = "private boolean canElectLastKnownLeader() {"
    text = replaced(source(*builder), "(targetIsr.isEmpty() && targetElr.contains(replica))", "true")
    text = replaced(
        text, throws, f"{throws} if (partition.lastKnownElr.length > 0) throw new IllegalArgumentException();"
    )
    sources.compile_into(tmp_path / "classes", {"PartitionChangeBuilder.java": text}, jars())
    committed = "fence C, metadata A, write A, fetch-request B, fetch-response B, fetch-request B"
    returns = "power-loss B, fence B, restart B, heartbeat B, fence A, metadata B"
    runs = {
        "last-replica-standing": events_of(f"start-without-elr, {committed}, {returns}"),
        "disabled-elr": events_of(f"{committed}, disable-elr, {returns}"),
        "trimmed-epoch": [
            *events_of("set-min-isr A 0"),
            *(each for each in RUNS["trimmed-epoch"] if each.event != "alter-request"),
        ],
        "removed-last-leader": events_of("fence C, fence B, crash A, fence A, restart A"),
    }
    with fuzzing.cluster(DEFAULT, tmp_path / "classes") as ask:
        found = {name: run_files.replay(ask, events).violation for name, events in runs.items()}
    assert {name: violation and violation.cause for name, violation in found.items()} == dict.fromkeys(
        runs, run_files.UNKNOWN
    )


@pytest.mark.slow
def test_electing_the_last_known_leader_does_not_explain_the_loss_of_a_later_record(tmp_path):
    """A controller that keeps a broker in an ELR of two after an unclean shutdown."""
    builder = ("kafka-metadata", "org.apache.kafka.controller.PartitionChangeBuilder")
    is_kept = "uncleanShutdownReplicas == null ||"
    classes = mutant(tmp_path, *builder, is_kept, f"partition.elr.length > 1 || {is_kept}")
    returns = "fence A, restart A, heartbeat A, metadata A"
    fetches = "fetch-request B, fetch-response B, fetch-request B, fetch-response B"
    text = f"""set-min-isr A 0, fence C, fence B, crash A, {returns}, heartbeat B, metadata A, metadata B, {fetches},
        alter-request A, alter-response A, set-min-isr A 1, metadata A, write A, {fetches}, fence B, power-loss A,
        {returns}"""
    with fuzzing.cluster(DEFAULT, classes) as ask:
        violation = scripted(ask, text).violation
    assert (violation.invariant, violation.cause) == ("NoAcknowledgedLoss", run_files.UNKNOWN)


@pytest.mark.outside_ci
def test_with_the_fixes_nothing_is_lost_and_every_replica_catches_up(tmp_path):
    with fuzzing.cluster(DEFAULT, fixed_classes(tmp_path)) as ask:
        for path in (ROOT / "tests/data/kafka-runs").rglob("*.json"):
            run = run_files.replay(ask, run_files.stored_run(json.loads(path.read_bytes()), path)[1])
            ending = run.violation.cause if run.violation else run.recovery
            assert ending == (path.stem if path.stem in fuzzing.TRADE_OFFS else "caught-up"), path
        assert run_files.replay(ask, events_of(COMMITTED_WHEN_DEPOSED)).recovery == "caught-up"
        assert run_files.replay(ask, events_of(FORGOTTEN_WHEN_ANSWERED)).recovery == "caught-up"
        assert scripted(ask, REASSIGNED_BELOW_MIN_ISR).violation.cause == "last-known-leader"
        assert scripted(ask, NEVER_LED).violation.cause == "last-known-leader"
        assert scripted(ask, DROPPED_UNREPORTED).violation.cause == "dropped-directory"
        assert scripted(ask, f"{ELIGIBLE}, disable-elr, enable-elr, power-loss A").recovery == "caught-up"
        assert run_files.replay(ask, events_of(LUCKY)).violation.cause == "last-replica-standing"
        assert run_files.replay(ask, REPORTED_LATE).recovery == "caught-up"
        restarted = scripted(ask, RESTARTED_IN_SYNC)
        assert (restarted.recovery, restarted.steps[-1].state["brokers"][2]["log_start"]) == ("caught-up", 1)
        leads_alone = f"heartbeat A, {'metadata A, ' * 9}write A, fence A, heartbeat B"
        for change in (*(f"set-min-isr A {n}" for n in range(3)), "disable-elr, set-min-isr A 0, enable-elr"):
            offline = events_of(f"fence C, fence B, fence A, {change}, {leads_alone}")
            assert run_files.replay(ask, offline).recovery == "caught-up", change
        search = fuzzing.Search(DEFAULT, SEED, ("network",))
        fuzzing.fuzz(ask, search, WALKS)
    assert (search.findings, search.recoveries) == ({}, {"caught-up": WALKS})


@pytest.mark.slow
def test_the_release_can_recover_by_electing_from_an_elr_that_the_fixes_drop(kafka):
    assert scripted(kafka, LUCKY).recovery == "caught-up"
    assert run_files.replay(kafka, REPORTED_LATE).recovery == "caught-up"


@pytest.mark.outside_ci
@pytest.mark.parametrize("fix", patches.NAMES)
def test_each_fix_cures_the_runs_that_are_attributed_to_its_bug(fix, tmp_path):
    with fuzzing.cluster(DEFAULT, fixed_classes(tmp_path, [fix])) as ask:
        cured = {fix, *(name for name, by in {**patches.SHARED, "re-election": "late-offset"}.items() if by == fix)}
        assert causes(ask) == {name: "caught-up" if name in cured else name for name in RUNS}
