"""Future logs and ELRs that outlive their purpose, in directories that real brokers wrote (see `stopped_losses.py`)."""

import json
import os
import shutil
import subprocess
import tarfile
from itertools import permutations, product
from pathlib import Path

import pytest
from command_line import elsewhere, tidegauge
from disk_cases import cluster_records, partition_record, printed_commands, setting, write_controller
from kafka_files import batch, checkpoint, log, metadata, write_broker
from stopped_losses import ARCHIVE, lose_tail

from tidegauge.checker.study.operations.disk.batches import batches
from tidegauge.checker.study.operations.disk.cluster import Registration
from tidegauge.checker.study.operations.disk.controller import situation
from tidegauge.checker.study.operations.disk.diagnosis import Question, diagnose
from tidegauge.checker.study.operations.disk.elections import Rules, all_fenced, started
from tidegauge.checker.study.operations.disk.findings import Step
from tidegauge.checker.study.operations.disk.metadata_records import Kind
from tidegauge.checker.study.operations.disk.settings import StaticConfig
from tidegauge.checker.study.operations.disk.text_files import identity

ROOT = Path("data")
SEGMENT = f"{0:020}.log"
#: How many records the clusters with a future log acknowledged.
WRITTEN = 13


@pytest.fixture(autouse=True)
def _elsewhere(tmp_path, monkeypatch):
    elsewhere(tmp_path, tmp_path / "cache", monkeypatch)


def unpack(name):
    with tarfile.open(ARCHIVE) as archive:
        for member in archive:
            if member.name.startswith(f"{name}/"):
                (file := ROOT / member.name.removeprefix(f"{name}/")).parent.mkdir(parents=True, exist_ok=True)
                file.write_bytes(archive.extractfile(member).read())


def diagnosed(**question):
    findings = diagnose([ROOT], Question(configs=[StaticConfig({})], **question))
    return findings, findings.partitions[0]


def kinds(found):
    return {each.kind.name for each in found.judgements}


def steps(plan):
    return [(each.broker, bool(each.elect)) for each in plan.steps]


def make_copies(path=ROOT):
    """Runs the printed commands up to the first that is not about files."""
    for command in printed_commands(tidegauge("disk", str(path)).out):
        if command.startswith("tidegauge"):
            return
        subprocess.run(["bash", "-c", command], check=True)


# Future logs


def moving(name="future-log"):
    """The current and the future folder of broker 2."""
    unpack(name)
    return next(ROOT.glob("broker-2-disk-*/lab-0")), next(ROOT.glob("broker-2-disk-*/lab-0.*-future"))


def end_of(folder):
    return max((each.end_offset for each in batches(folder / SEGMENT)), default=0)


@pytest.mark.parametrize(("name", "needs_election"), [("future-log", False), ("future-log-3.9", True)])
def test_a_shorter_future_log_must_not_lead(name, needs_election):
    current, future = moving(name)
    findings, found = diagnosed()
    assert (findings.exit_code, found.leading[1].lost) == (1, ((end_of(future), WRITTEN),))
    assert [each.files for each in found.judgements if each.kind.name == "abandoned-future-log"] == [(future, current)]
    assert (2,) in [each.brokers for each in found.losing_starts]
    assert steps(findings.plan)[0] == (1, needs_election)
    assert (findings.plan.losses, findings.plan.undecided, findings.repair) == ((), (), None)
    assert current in findings.plan.backups


@pytest.mark.parametrize("is_stored", [True, False], ids=["committed", "above-high-watermarks"])
def test_records_that_only_the_current_log_has_are_copied(is_stored):
    current, future = moving()
    lose_tail(ROOT / "broker-1")
    (ROOT / "broker-1/replication-offset-checkpoint").write_text(checkpoint([("lab", 0, 1)]))
    (current.parent / "replication-offset-checkpoint").write_text(checkpoint([("lab", 0, WRITTEN if is_stored else 1)]))
    findings, found = diagnosed(acknowledged={"lab-0": [WRITTEN - 1] * is_stored})
    (loss,) = findings.plan.losses if is_stored else findings.plan.unconfirmed
    assert (loss.offsets[-1][1], loss.sources, loss.is_certain) == (WRITTEN, (2,), True)
    assert "acknowledged-records-in-no-log" not in kinds(found)
    assert (findings.repair.losses, findings.repair.unconfirmed, findings.repair.undecided) == ((), (), ())
    make_copies()
    assert (future / SEGMENT).read_bytes() == (current / SEGMENT).read_bytes()
    assert (diagnosed()[0].repair, diagnosed()[1].leading[1].unconfirmed, diagnosed()[1].leading[1].lost) == (
        None,
        (),
        (),
    )


def test_a_move_is_finished_even_if_other_brokers_are_not_given():
    current, future = moving()
    shutil.rmtree(ROOT / "broker-1")
    assert [(each.source, each.target) for each in diagnosed()[0].repair.copies] == [(current, future)]


@pytest.mark.parametrize("is_longer", [False, True])
def test_a_future_log_with_every_record_is_the_replica(is_longer):
    current, future = moving()
    shutil.copy(current / SEGMENT, future)
    if is_longer:
        os.truncate(current / SEGMENT, next(batches(current / SEGMENT)).size)
    findings, found = diagnosed()
    assert (findings.exit_code, found.partition.replicas[2].folder, found.leading[1].lost) == (0, future, ())


def test_a_diverging_future_log_loses_records_despite_its_length():
    current, future = moving()
    first = (current / SEGMENT).read_bytes()[: next(batches(current / SEGMENT)).size]
    (future / SEGMENT).write_bytes(first + b"".join(batch(offset, 1) for offset in range(1, WRITTEN + 1)))
    (future / "leader-epoch-checkpoint").write_text(checkpoint([(0, 0), (1, 1)]))
    (future.parent / "replication-offset-checkpoint").write_text(checkpoint([("lab", 0, 1)]))
    findings, found = diagnosed()
    assert (findings.exit_code, found.leading[1].lost) == (1, ((1, WRITTEN),))
    assert "abandoned-future-log" in kinds(found)
    assert (findings.repair or findings.plan).losses == ()
    assert {current, future} <= set((findings.repair or findings.plan).backups)


@pytest.mark.parametrize("damage", ["older-lineage", "hole"])
def test_a_worse_current_log_is_not_copied_over_the_only_good_copy(damage):
    current, future = moving()
    shutil.rmtree(ROOT / "broker-1/lab-0")
    if damage == "hole":
        shutil.copy(current / SEGMENT, future)
        os.truncate(current / SEGMENT, next(batches(current / SEGMENT)).size)
        (current / f"{WRITTEN:020}.log").write_bytes(batch(WRITTEN, 0))
    else:
        (current / SEGMENT).write_bytes(batch(0, 0) + batch(1, 0))
        for directory in (current.parent, ROOT / "broker-1"):
            (directory / "replication-offset-checkpoint").write_text(checkpoint([("lab", 0, 1)]))
        (future / SEGMENT).write_bytes(b"".join(batch(offset, min(offset, 1)) for offset in range(WRITTEN)))
        (future / "leader-epoch-checkpoint").write_text(checkpoint([(0, 0), (1, 1)]))
        (future.parent / "replication-offset-checkpoint").write_text(checkpoint([("lab", 0, WRITTEN)]))
    findings, found = diagnosed()
    plan = findings.repair or findings.plan
    assert ("abandoned-future-log" in kinds(found), plan.losses, current in plan.backups) == (True, (), True)
    assert future not in [each.target for each in plan.copies]


@pytest.mark.parametrize("has_metadata", [False, True])
def test_a_future_log_is_inconclusive_unless_its_assignment_is_confirmed(has_metadata):
    """One of three controllers has the record that takes the assignment back."""
    here, there, whole = "B" + "A" * 21, "C" + "A" * 21, log((0, 0, "x"), (1, 0, "x"))
    future = f"t-0.{0:032}-future"
    for directory, name, content in ((here, "t-0", whole), (there, future, log((0, 0, "x")))):
        folder = write_broker(ROOT / directory, 1, {name: content}, {"t-0": 1}, {name: [(0, 0)]}, 1)
        with (folder / "meta.properties").open("a") as file:
            file.write(f"directory.id={directory}\n")
    records = [*cluster_records((1,)), *(partition_record((1,), (1,), directories=[at]) for at in (there, here))]
    for node in (100, 101, 102) * has_metadata:
        write_controller(ROOT, records if node == 100 else records[:-1], node, (100, 101, 102))
    findings, found = diagnosed()
    assert findings.exit_code == 3
    assert (ROOT / there / future,) in [each.files for each in found.judgements if each.kind.name == "not-judged"]
    assert ROOT / here / "t-0" in findings.plan.backups


@pytest.mark.parametrize("why", ["assigned-to-current", "older-topic", "no-topic-id"])
def test_a_future_log_that_kafka_does_not_promote_is_harmless(why):
    current, future = moving()
    if why == "assigned-to-current":
        one, other = (each.parent / "meta.properties" for each in (current, future))
        texts = one.read_text(), other.read_text()
        other.write_text(texts[0])
        one.write_text(texts[1])
    elif why == "older-topic":
        (future / "partition.metadata").write_text("version: 0\ntopic_id: AAAAAAAAAAAAAAAAAAAAAg\n")
    else:
        (future / "partition.metadata").unlink()
    findings, found = diagnosed()
    assert (findings.exit_code, found.partition.replicas[2].folder) == (0, current)


def test_a_future_log_can_lead_without_the_current_directory():
    current, future = moving()
    shutil.rmtree(current.parent)
    findings, found = diagnosed()
    assert (found.offline, found.leading[1].lost) == ((), ((end_of(future), WRITTEN),))
    assert findings.plan.undecided == ("lab-0",)


@pytest.mark.parametrize("failed", ["current", "future"])
def test_a_failed_directory_does_not_keep_a_future_log_from_leading(failed):
    current, future = moving()
    online = identity((future if failed == "current" else current).parent / "meta.properties").directory
    segment = ROOT / "controller/__cluster_metadata-0" / SEGMENT
    *_, last = batches(segment)
    change = metadata(Kind.BROKER_REGISTRATION_CHANGE, 2, {"broker_id": 2, "broker_epoch": 0, "log_dirs": [online]})
    segment.write_bytes(segment.read_bytes() + batch(last.end_offset, last.epoch, [change]))
    findings, found = diagnosed()
    assert (2,) in [each.brokers for each in found.losing_starts]
    assert (findings.plan.undecided, findings.plan.losses) == (("lab-0",) * (failed == "future"), ())


def test_an_unreadable_topic_id_does_not_make_a_future_log_harmless():
    _, future = moving()
    (future / "partition.metadata").write_bytes(b"\xff")
    assert kinds(diagnosed()[1]) == {"abandoned-future-log", "unreadable-file"}


def test_a_move_in_an_archive_is_finished_in_the_unpacked_copy():
    current, future = moving()
    lose_tail(ROOT / "broker-1")
    make_copies(shutil.make_archive("cluster", "tar", ROOT))
    assert ("unpacked-1" / future.relative_to(ROOT) / SEGMENT).read_bytes() == (current / SEGMENT).read_bytes()


@pytest.mark.slow
def test_the_spec_of_a_shorter_future_log_has_the_loss():
    moving()
    assert tidegauge("disk", str(ROOT), "--spec", "t.toml").code == 1
    assert tidegauge("check", "t.toml", "--invariant", "NoAcknowledgedLoss", "--workers", "1").code == 1


# An ELR without the feature


def test_a_leftover_elr_elects_a_broker_that_lost_its_tail():
    unpack("elr-switched-off")
    findings, found = diagnosed()
    (start,) = found.losing_starts
    assert (findings.exit_code, start.brokers, start.elected[0].how.name) == (1, (2,), "ELIGIBLE")
    assert "disabled-elr" in kinds(found)
    assert steps(findings.plan) == [(1, True), (2, False), (3, False)]
    assert (findings.plan.losses, findings.plan.unconfirmed, findings.plan.undecided) == ((), (), ())


def test_a_leftover_elr_is_no_spec():
    unpack("elr-switched-off")
    assert tidegauge("disk", str(ROOT), "--spec", "t.toml").code == 2
    assert not Path("t.toml").exists()


def switched_off(ends, isr=(), elr=(), unfenced=()):
    """Brokers 1 to 3 stopped cleanly, with logs of these lengths."""
    for broker, end in enumerate(ends, start=1):
        content = log(*((offset, 0, "x") for offset in range(end)))
        write_broker(ROOT / str(broker), broker, {"t-0": content}, {"t-0": end}, {"t-0": [(0, 0)]}, broker)
    partition = partition_record((1, 2, 3), isr, isr[0] if isr else -1, eligible_leader_replicas=elr)
    write_controller(ROOT, [*cluster_records((1, 2, 3), unfenced), setting("t", "min.insync.replicas", "2"), partition])
    return diagnosed()


@pytest.mark.parametrize("elr", [(2, 3), ()], ids=["left", "cleared"])
def test_after_clean_stops_nothing_is_at_risk_but_the_plan_must_elect(elr):
    findings, found = switched_off((1, 2, 2), elr=elr)
    assert (findings.exit_code, found.losing_starts, kinds(found)) == (3, (), {"disabled-elr"})
    assert (findings.plan.steps[0], findings.plan.undecided) == (Step(2, ("t-0",)), ())
    assert json.loads(tidegauge("disk", str(ROOT), "--json", "-").out)["plan"]["losses"] == []


@pytest.mark.parametrize(
    ("ends", "isr", "unfenced", "code"),
    [
        ((2, 1, 1), (1,), (1,), 1),
        ((2, 1, 1), (1,), (1, 2), 1),
        ((2, 2, 1), (1,), (1,), 0),
        ((2, 1, 2), (1, 3), (1, 3), 0),
    ],
)
def test_a_member_of_a_leftover_elr_can_start_before_the_only_isr_member_is_fenced(ends, isr, unfenced, code):
    findings, found = switched_off(ends, isr=isr, elr=(2,), unfenced=unfenced)
    assert (findings.exit_code, "disabled-elr" in kinds(found)) == (code, bool(code))
    assert (bool(findings.plan.steps), findings.plan.unfenced) == (bool(code), unfenced)


def test_the_plan_clears_a_leftover_elr_to_wait_for_a_broker_that_is_not_given():
    unpack("elr-switched-off")
    shutil.rmtree(ROOT / "broker-1")
    plan = diagnosed()[0].plan
    assert (steps(plan), plan.undecided) == ([(3, False), (2, False)], ("lab-0",))


def test_no_election_is_requested_only_for_a_leader_while_a_stray_folder_has_more():
    switched_off((2, 2, 2))
    stray = shutil.copytree(ROOT / "1/t-0", ROOT / f"1/t-0.{0:032}-stray")
    (stray / SEGMENT).write_bytes(log(*((offset, 0, "x") for offset in range(3))))
    plan = diagnosed()[0].plan
    assert (plan.elect_after, plan.undecided) == ({}, ("t-0",))


def kafka_elects(isr, elr, unfenced, fencing, order, unclean):
    """PartitionChangeBuilder.build with the feature off, and when ReplicationControlManager calls it (4.3.1)."""
    leader, active = min(isr, default=-1), set(unfenced)

    def build(target):
        nonlocal leader, isr, elr
        valid = (target or elr) & active
        leader = leader if leader in valid else min(valid or (active if unclean else ()), default=-1)
        isr, elr = {leader} if leader >= 0 and leader not in target else target or isr, set()

    for broker in fencing:
        active.remove(broker)
        if broker in isr:
            build(isr - {broker})
    for broker in order:
        if broker in isr:
            build(isr - {broker})
        active.add(broker)
        build(isr)
        if leader >= 0:
            break
    return leader


@pytest.mark.parametrize("unclean", [False, True])
def test_elections_from_every_leftover_elr_follow_kafka(unclean):
    rules, brokers = Rules(elr=False, unclean=unclean, min_isr=3), (0, 1, 2)
    for roles in product(("isr", "elr", "elr unfenced", "", "unfenced"), repeat=3):
        isr, elr, others = ({at for at in brokers if name in roles[at]} for name in ("isr", "elr", "unfenced"))
        if not elr or (not isr and (elr & others or (unclean and others))):  # a leader would have been elected
            continue
        now = Registration(brokers, tuple(isr), min(isr, default=-1), 0, elr=tuple(elr))
        found = situation(now, isr | others, dict.fromkeys(brokers, False))
        for order in permutations(brokers):
            outcomes = all_fenced(found, rules)
            for broker in order:
                outcomes = started(found, rules, outcomes, broker)
            expected = {
                kafka_elects(isr, elr, isr | others, each, order, unclean) for each in permutations(isr | others)
            }
            assert {each.quorum.leader for each in outcomes} == expected, (roles, order)
