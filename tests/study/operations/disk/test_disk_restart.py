"""Small clusters, each showing one rule by which Kafka loads logs, resolves settings or commits metadata."""

import json
import shutil
from pathlib import Path

import pytest
from command_line import elsewhere, tidegauge
from disk_cases import cluster_records, partition_record, setting, write_controller
from kafka_files import TOPIC_ID, checkpoint, log, metadata, write_broker

from tidegauge.checker.study.operations.configuration import MIN_ISR, UNCLEAN_ELECTION
from tidegauge.checker.study.operations.disk.diagnosis import Question, diagnose
from tidegauge.checker.study.operations.disk.metadata_records import Kind

ROOT = Path("cluster")
COMPACT = setting("t", "cleanup.policy", "delete, compact")


@pytest.fixture(autouse=True)
def _elsewhere(tmp_path, monkeypatch):
    elsewhere(tmp_path, tmp_path / "cache", monkeypatch)


def records(*offsets, epoch=0):
    return log(*((offset, epoch, "x") for offset in offsets))


def segment(base, broker=2, suffix=""):
    return ROOT / f"{broker}/t-0/{base:020}.log{suffix}"


def store(name, offset):
    (ROOT / f"2/{name}-offset-checkpoint").write_text(checkpoint([("t", 0, offset)]))


def cluster(*more, clean=True, mark=6, voters=(100,), elr=False):
    """Two brokers in the ISR, with offsets 0 to 5 in three segments."""
    for broker in (1, 2):
        write_broker(
            ROOT / str(broker), broker, {"t-0": b""}, {"t-0": mark}, {"t-0": [(0, 0)]}, broker if clean else None
        )
        for base in (0, 2, 4):
            segment(base, broker).write_bytes(records(base, base + 1))
    written = [*cluster_records((1, 2), (1, 2), elr), partition_record((1, 2), (1, 2), 1), *more]
    write_controller(ROOT, written, voters=voters)
    return written


def first(**question):
    return diagnose([ROOT], Question(**question)).partitions[0]


def verdict():
    """The exit code, and what broker 2 lacks."""
    found = diagnose([ROOT], Question())
    return found.exit_code, found.partitions[0].leading[1].lost


@pytest.mark.parametrize("base", [0, 2, 4])
def test_a_missing_segment(base):
    cluster()
    segment(base).unlink()
    assert verdict() == (1, ((base, base + 2),))
    ended = tidegauge("disk", str(ROOT), "--spec", "t.toml")
    assert ended.code == (1 if base == 4 else 2)  # the model has no holes
    assert ("  missing  " in tidegauge("disk", str(ROOT)).out) == (base != 4)


@pytest.mark.parametrize("reason", ["epoch cache", "checkpoint", "tiered"])
def test_a_first_segment_that_was_deleted_on_purpose(reason):
    cluster(setting("t", "remote.storage.enable", str(reason == "tiered")))
    segment(0).unlink()
    if reason == "epoch cache":
        (ROOT / "2/t-0/leader-epoch-checkpoint").write_text(checkpoint([(0, 2)]))
    if reason == "checkpoint":
        store("log-start", 2)
    assert verdict() == (0, ())
    segment(4).unlink()
    assert verdict() == (1, ((4, 6),))


@pytest.mark.parametrize(("clean", "recovery_point", "end"), [(True, 0, 6), (False, 2, 6), (False, 1, 1)])
def test_recovery_runs_only_from_the_recovery_point_after_a_crash(clean, recovery_point, end):
    cluster(clean=clean)
    store("recovery-point", recovery_point)
    segment(0).write_bytes(records(0, 1)[:-1])
    assert first().partition.replicas[2].log.end == end
    assert verdict() == (1, ((1, 2 if end == 6 else 6),))
    assert ROOT / "2/t-0" in first().backups


def test_a_swap_file_counts_unless_the_cleaner_had_not_finished():
    cluster(clean=False)
    segment(0).unlink()
    segment(0, suffix=".swap").write_bytes(records(0, 1, 2, 3))
    assert verdict() == (0, ())
    segment(0).with_suffix(".index.cleaned").touch()
    assert verdict() == (1, ((0, 2),))


@pytest.mark.parametrize(("cleaned", "code"), [(4, 0), (2, 3)])
def test_compaction_explains_gaps_below_the_cleaner_checkpoint(cleaned, code):
    cluster(COMPACT)
    store("cleaner", cleaned)
    segment(2).write_bytes(records(2))
    assert verdict() == (code, ())


def test_compacted_logs_diverge_where_their_epochs_do():
    cluster(COMPACT)
    store("cleaner", 4)
    segment(2).unlink()
    segment(4).write_bytes(records(4, 5, epoch=2))
    (ROOT / "2/t-0/leader-epoch-checkpoint").write_text(checkpoint([(0, 0), (2, 2)]))
    assert verdict() == (1, ((2, 6),))


def test_a_stale_record_does_not_stand_in_for_a_lost_one():
    cluster(clean=False, mark=4)
    store("replication", 6)
    segment(4).unlink()
    (ROOT / "2/t-0/leader-epoch-checkpoint").write_text(checkpoint([(0, 0), (2, 4)]))
    assert [each.lost for each in first().leading] == [((4, 6),)] * 2


def test_a_record_that_is_gone_anyway_does_not_outweigh_one_that_survives():
    cluster(partition_record((1, 2), (1,), 1), clean=False)
    segment(4, 1).unlink()
    (ROOT / "1/t-0/leader-epoch-checkpoint").write_text(checkpoint([(0, 0), (2, 4)]))
    assert [(each.leaders, each.sources) for each in diagnose([ROOT], Question()).plan.losses] == [((2,), ())]


@pytest.mark.parametrize("clean", [True, False])
def test_a_longer_log_may_have_acknowledged_records(clean):
    cluster(clean=clean, mark=4)
    segment(4).unlink()
    assert verdict() == (3, ())


@pytest.mark.parametrize("name", ["t-0", f"t-0.{'a' * 32}-stray", f"t-0.{'a' * 32}-delete"])
@pytest.mark.parametrize(
    ("content", "only_there"),
    [(records(0, 1), []), (records(*range(8)), [(6, 8)]), (records(0) + records(1, epoch=1), [(1, 2)])],
)
def test_a_removed_replica_may_have_the_only_copy(name, content, only_there):
    cluster()
    write_broker(ROOT / "3", 3, {name: content})
    found = diagnose([ROOT], Question())
    judged = [each.offsets for each in found.partitions[0].judgements if each.kind.name == "only-in-stray-folder"]
    assert (judged, found.exit_code) == (only_there, 3 if only_there else 0)
    assert (ROOT / "3" / name in found.plan.backups) == bool(only_there)


def test_a_folder_without_a_topic_id_is_a_stray_to_back_up():
    cluster()
    (ROOT / "2/t-0/partition.metadata").unlink()
    assert verdict() == (1, ((0, 6),))
    assert ROOT / "2/t-0" in first().backups


@pytest.mark.parametrize(
    ("settings", "flag", "expected"),
    [({"t": 1, 100: 2}, 2, 1), ({100: 1, "": 2}, 2, 1), ({1: 2, "": 1}, 2, 1), ({}, 2, 2), ({"t": 3}, None, 2)],
)
def test_min_isr_as_the_controller_resolves_it(settings, flag, expected):
    cluster(*(setting(where, MIN_ISR, str(value)) for where, value in settings.items()), elr=True)
    found = first(min_insync=flag)
    assert {found.rules.min_isr, *(rules.min_isr for rules, _ in found.alternatives)} == {expected}


def test_a_recreated_topic_has_none_of_the_old_settings():
    again = metadata(Kind.TOPIC, 0, {"name": "t", "topic_id": TOPIC_ID})
    cluster(setting("t", UNCLEAN_ELECTION, "true"), metadata(Kind.REMOVE_TOPIC, 0, {"topic_id": TOPIC_ID}), again)
    assert not first().rules.unclean


def test_only_a_majority_of_voters_confirms_metadata():
    voters = (100, 101, 102)
    written = cluster(setting("t", UNCLEAN_ELECTION, "false"), partition_record((1, 2), (1,), 1), voters=voters)
    assert verdict()[0] == 3
    write_controller(ROOT, written[:-1], 101, voters)
    assert verdict()[0] == 0
    segment(4).unlink()  # now it matters whether broker 2 left the ISR
    store("replication", 4)
    write_controller(ROOT, written, 1, voters)  # an observer
    assert verdict()[0] == 3
    write_controller(ROOT, written, 102, voters)
    assert verdict()[0] == 0


def test_an_exact_topic_name_wins_and_an_unknown_topic_is_inconclusive():
    cluster()
    write_broker(ROOT / "deep/down/3", 3, {"t-0-0": records(0)}, {"t-0-0": 1}, {"t-0-0": [(0, 0)]})
    found = diagnose([ROOT], Question("t-0"))
    assert ([each.name for each in found.partitions], found.exit_code) == (["t-0-0"], 3)


def test_one_plan_for_many_brokers():
    """Each broker has records that the one before it has lost."""
    brokers, numbers = range(1, 9), range(35)
    pairs = {number: (number % 7 + 1, number % 7 + 2) for number in numbers}
    partitions = [partition_record(pair, pair[:1], partition_id=number) for number, pair in pairs.items()]
    write_controller(ROOT, [*cluster_records(brokers), *partitions])
    for broker in brokers:
        logs = {
            f"t-{number}": records(*range(pair.index(broker) + 1)) for number, pair in pairs.items() if broker in pair
        }
        write_broker(ROOT / str(broker), broker, logs, dict.fromkeys(logs, 2), dict.fromkeys(logs, ((0, 0),)))
    plan = diagnose([ROOT], Question()).plan
    assert ([step.broker for step in plan.steps], plan.losses) == ([8, 7, 6, 5, 4, 3, 2, 1], ())
    ended = tidegauge("disk", str(ROOT), "--report", "page")
    assert {str(folder.parent) for folder in plan.backups} <= set(ended.out.split())
    elected = json.loads(Path("page/elect-after-broker-8.json").read_text())["partitions"]
    assert elected == [{"topic": "t", "partition": number} for number in numbers[6::7]]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_text_files_saved_on_windows(encoding):
    cluster()
    for file in ROOT.rglob("*"):
        if file.is_file() and file.suffix != ".log":
            file.write_text(file.read_text(), encoding=encoding, newline="\r\n")
    assert verdict() == (0, ())
    for line, code in {"t 0 5": 0, "t 0 9": 1, '"t" 0 9': 1, "T 0 9": 3, "t 1 9": 3}.items():
        Path("acked").write_text(f"{line}\n", encoding=encoding, newline="\r\n")
        ended = tidegauge("disk", str(ROOT), "--acknowledged", "acked")
        assert (ended.code, "acknowledged" in ended.out) == (code, code != 0)


@pytest.mark.parametrize("text", ["", "acks=all", f"{UNCLEAN_ELECTION}=yes", f"{MIN_ISR}=2 # safe"])
def test_an_unusable_config_file_is_refused(text):
    cluster()
    Path("server").write_text(text)
    ended = tidegauge("disk", str(ROOT), "--config", "server")
    assert (ended.code, "server:" in ended.err) == (2, True)


@pytest.mark.parametrize("clean", [True, False])
@pytest.mark.parametrize("brokers", [(1,), (1, 2)])
def test_a_gap_between_segments_needs_a_sign_of_compaction(clean, brokers):
    cluster(COMPACT, clean=clean)
    for broker in brokers:
        segment(2, broker).write_bytes(b"")
    found = diagnose([ROOT], Question())
    assert (found.exit_code, found.plan.steps[0].broker) == (3, 1 if 2 in brokers else 2)
    for broker in brokers:
        segment(4, broker).write_bytes(records(5))
    assert verdict() == (0, ())


@pytest.mark.parametrize(("earlier", "code"), [([COMPACT], 0), ([], 1)])
def test_an_earlier_cleanup_policy_explains_gaps(earlier, code):
    cluster(*earlier, setting("t", "cleanup.policy", "delete"))
    segment(2).write_bytes(records(3))
    assert verdict()[0] == code


def test_a_hole_is_rebuilt_although_other_records_are_lost():
    cluster(clean=False, mark=8)
    segment(2).unlink()
    plan = diagnose([ROOT], Question()).plan
    assert (plan.rebuild, [each.offsets for each in plan.losses]) == (((2, ROOT / "2/t-0"),), [((6, 8),)])


def test_the_only_copy_of_a_record_is_not_rebuilt():
    cluster()
    segment(0, 1).write_bytes(records(0))
    segment(2).unlink()
    plan = diagnose([ROOT], Question()).plan
    assert (plan.rebuild, plan.undecided) == ((), ("t-0",))


def test_an_old_shutdown_marker_is_no_evidence():
    cluster(mark=4)
    (ROOT / "2/.kafka_cleanshutdown").write_text('{"brokerEpoch": 0}')
    assert verdict()[0] == 0
    (ROOT / "1/.kafka_cleanshutdown").write_text('{"brokerEpoch": 0}')
    assert verdict()[0] == 3
    (ROOT / "1/.kafka_cleanshutdown").unlink()
    segment(4).unlink()
    assert (verdict()[0], first().leading[1].unconfirmed) == (3, ((4, 6),))


def test_without_uploads_a_missing_first_segment_may_not_be_remote():
    cluster(setting("t", "remote.storage.enable", "true"), setting("t", "remote.log.copy.disable", "true"))
    segment(0, 1).unlink()
    assert verdict()[0] == 3
    assert ROOT / "2/t-0" in first().backups


@pytest.mark.parametrize("suffix", ["stray", "delete", "future"])
def test_a_renamed_folder_of_the_same_topic_is_backed_up(suffix):
    cluster()
    folders = [(ROOT / f"{each}/t-0").rename(ROOT / f"{each}/t-0.{'a' * 32}-{suffix}") for each in (1, 2)]
    (folders[1] / "partition.metadata").write_text("topic_id: older")
    assert first().backups == (folders[0],)


@pytest.mark.parametrize(("level", "elr", "undecided"), [(25, True, ("t-0",)), (25, False, ()), (27, True, ())])
def test_elections_of_kafka_4_0_with_elr_are_not_trusted(level, elr, undecided):
    cluster(metadata(Kind.FEATURE_LEVEL, 0, {"name": "metadata.version", "feature_level": level}), elr=elr)
    assert verdict()[0] == 0
    segment(4).unlink()
    assert diagnose([ROOT], Question()).plan.undecided == undecided


@pytest.mark.parametrize(("ran", "code"), [(False, 0), (True, 3)])
def test_a_marker_is_old_only_if_the_broker_ran_again(ran, code):
    fields = {"incarnation_id": TOPIC_ID, "end_points": (), "features": (), "rack": None, "fenced": True}
    events = (Kind.REGISTER_BROKER, Kind.UNFENCE_BROKER)[: 1 + ran]
    cluster(
        *(metadata(kind, 0, {**fields, "broker_id": each, "broker_epoch": 9}) for kind in events for each in (1, 2))
    )
    assert verdict()[0] == code


def test_a_swap_file_explains_the_gap_after_it():
    cluster(COMPACT, clean=False)
    segment(0, suffix=".swap").write_bytes(records(0))
    assert verdict() == (0, ())


def test_a_lagging_and_a_formatted_controller_can_forget_a_partition():
    voters = (100, 101, 102)
    write_controller(ROOT, cluster(voters=voters)[:-1], 101, voters)
    assert verdict()[0] == 3
    write_broker(ROOT / "c102", 102, {})
    found = diagnose([ROOT], Question())
    assert (found.exit_code, "102" in found.judgements[0].text) == (3, True)


def test_a_formatted_node_of_a_dynamic_quorum_is_an_empty_replica():
    cluster()
    shutil.rmtree(ROOT / "2")
    (write_broker(ROOT / "2", 2, {}) / "__cluster_metadata-0").mkdir()
    assert verdict() == (1, ((0, 6),))


def test_a_renamed_folder_is_backed_up_when_the_partition_cannot_be_read():
    cluster()
    stray = (ROOT / "1/t-0").rename(ROOT / f"1/t-0.{'a' * 32}-stray")
    segment(6).symlink_to("nowhere")
    assert (first().partition, first().backups) == (None, (ROOT / "2/t-0", stray))
