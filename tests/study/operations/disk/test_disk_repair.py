"""`disk` keeps every record that is still on a disk, and its commands do what it says."""

import json
import random
import re
import shutil
import subprocess
from dataclasses import replace
from itertools import takewhile
from pathlib import Path

import pytest
from command_line import elsewhere, schema, tidegauge
from disk_cases import cluster_records, partition_record, printed_commands, setting, write_controller
from forced_losses import ARCHIVE, LOSSES, require_kept, require_kept_throughout
from kafka_files import checkpoint, log, write_broker
from source_tree import ROOT
from whole_documents import disk_document

from tidegauge.checker.study.operations.disk.archives import unpack
from tidegauge.checker.study.operations.disk.diagnosis import Question, diagnose
from tidegauge.checker.study.operations.disk.inventory import Inventory
from tidegauge.checker.study.operations.disk.report_summary import sections

DATA = ROOT / "tests/data/disk"
SEGMENT = f"{0:020}.log"


@pytest.fixture(autouse=True)
def _elsewhere(tmp_path, monkeypatch):
    elsewhere(tmp_path, tmp_path / "cache", monkeypatch)
    Path("defaults").write_text("process.roles=controller\nmin.insync.replicas=2\n")


@pytest.fixture(scope="module")
def forced(tmp_path_factory):
    folder = tmp_path_factory.mktemp("forced")
    unpack(ARCHIVE, folder)
    return folder


@pytest.mark.parametrize("loss", LOSSES)
def test_a_loss_that_lab_forced(forced, loss):
    require_kept_throughout(forced / loss)
    root = shutil.copytree(forced / loss / "stopped", Path("clean"))  # as if every broker had shut down cleanly
    for broker, registration in Inventory(diagnose([root], Question()).directories).cluster.brokers.items():
        (root / f"broker-{broker}/.kafka_cleanshutdown").write_text(json.dumps({"brokerEpoch": registration.epoch}))
    require_kept(root)


def test_a_cleanly_stopped_member_of_the_elr_can_lack_an_acknowledged_record():
    (found,) = (findings := diagnose([DATA / "re-election-4.3.tar.xz"], Question("lab"))).partitions
    assert (findings.exit_code, [each.parent.name for each in findings.plan.backups]) == (3, ["n1"])
    assert (found.leading[1].unconfirmed, findings.plan.unconfirmed) == (((1, 2),), ())


def prepare(*arguments):
    """Runs the printed commands up to the second run of `disk`, and returns the document of that run."""
    for command in printed_commands(tidegauge("disk", *arguments).out):
        if command.startswith("tidegauge"):
            script = f'tidegauge() {{ printf "%s\\0" "$@"; }}; {command}'
            words = subprocess.run(["bash", "-c", script], capture_output=True, check=True).stdout
            return json.loads(tidegauge(*words.decode().split("\0")[:-1], "--json", "-").out)
        subprocess.run(["bash", "-c", command], check=True)
    raise AssertionError("the plan does not say when to run disk again")


def test_two_lost_tails_are_repaired_by_copying():
    arguments = str(DATA / "two-lost-tails-4.3.tar.xz"), "--config", "defaults", "--topic", "orders"
    document = json.loads(tidegauge("disk", *arguments, "--json", "-").out)
    schema("result").validate(document)
    plan, repair = document["plan"], document["repair"]
    assert ([each["offsets"] for each in plan["losses"]], plan["copies"]) == ([[[1042, 1168]]], [])
    copies = [(each["partition"], each["from_broker"], each["to_broker"]) for each in repair["copies"]]
    assert copies == [("orders-0", 2, 1), ("orders-1", 1, 2), ("orders-2", 2, 1)]
    assert repair["losses"] == repair["unconfirmed"] == repair["undecided"] == []
    assert all(each["commands"] for each in document["instructions"])
    again = prepare(*arguments)
    assert (again["exit_code"], again["left_out"]) == (0, 19)


def records(epochs):
    return log(*((offset, epoch, "x") for offset, epoch in enumerate(epochs)))


def cluster(root, logs, marks=None, clean=(), isr=None):
    """`logs` has, for each broker, the epochs of the records of each partition."""
    brokers = tuple(logs)
    partitions = [partition_record(brokers, isr or brokers, partition_id=at) for at in range(len(logs[1]))]
    settings = setting("t", "unclean.leader.election.enable", "false")
    write_controller(root, [*cluster_records(brokers), settings, *partitions])
    for broker, own in logs.items():
        named = {f"t-{at}": epochs for at, epochs in enumerate(own)}
        caches = {name: [(each, epochs.index(each)) for each in sorted(set(epochs))] for name, epochs in named.items()}
        stored = {name: marks[broker] if marks else len(epochs) for name, epochs in named.items()}
        content = {name: records(epochs) for name, epochs in named.items()}
        write_broker(root / str(broker), broker, content, stored, caches, broker if broker in clean else None)
    return root


CROSSED = {1: [[0, 0], [0]], 2: [[0], [0, 0]]}


@pytest.mark.parametrize("name", ["it's  a $(touch x) `y` *", "-rf", "line\nbreak\x1b", "käfka\\n"])
def test_commands_quote_any_path(name):
    root = cluster(Path(name), CROSSED, clean=(2,))
    for file, content in {"0.index": b"", "0.timeindex": b"", SEGMENT: records([0, 0]) + b"torn"}.items():
        (root / "1/t-0" / file).write_bytes(content)
    assert prepare(f"./{name}", "--config", "defaults")["exit_code"] == 0
    assert not list(root.glob("2/t-0/*index"))
    assert [each.read_bytes() for each in Path().glob(f"replaced-*/*/{SEGMENT}")] == [records([0])] * 2
    assert (len(list(Path().glob("backup-*/t-?"))), len(list(Path().iterdir()))) == (2, 6)


def test_nothing_is_put_into_a_log_directory(monkeypatch):
    monkeypatch.setenv("HOME", str(Path.cwd()))
    monkeypatch.chdir(cluster(Path("cluster"), CROSSED) / "1")
    before = set(Path().iterdir())
    assert (prepare("..")["exit_code"], set(Path().iterdir())) == (0, before)


def test_a_home_directory_can_be_a_log_directory(monkeypatch):
    monkeypatch.chdir(cluster(Path("cluster"), CROSSED) / "1")
    monkeypatch.setenv("HOME", str(Path.cwd()))
    templates = re.findall(r"mktemp -d ([^)]+)", tidegauge("disk", "..").out)
    assert {Path(each).parent for each in templates} == {Path("/var/tmp")}


def file_commands(*arguments):
    commands = printed_commands(tidegauge("disk", *arguments).out)
    return list(takewhile(lambda command: not command.startswith("tidegauge"), commands))


def contents(root):
    return {file: file.read_bytes() for file in root.glob("?/t-?/*")}


@pytest.mark.parametrize("failing", ["cp() { command cp $*; false; }", "rm() { false; }"])
def test_an_interrupted_copy_replaces_nothing_and_is_reported(failing):
    root = cluster(Path("cluster"), CROSSED, clean=(1, 2))
    (root / "1/t-0/0.index").write_bytes(bytes(16))
    before, commands = contents(root), file_commands("cluster")
    subprocess.run(["bash", "-c", "\n".join([failing, *commands])], check=False)
    assert contents(root) == before
    findings, leftovers = diagnose([root], Question()), sorted(root.glob("?/unfinished-copy"))
    assert [file for each in findings.judgements for file in each.files] == leftovers != []
    for folder in leftovers:
        shutil.rmtree(folder)
    for _ in range(2):
        subprocess.run(["bash", "-c", " &&\n".join(commands)], check=True)
        assert diagnose([root], Question()).exit_code == 0


@pytest.mark.parametrize(("other", "clean", "code"), [([0], (), 3), ([0], (1,), 1), ([0, 0, 0], (), 0)])
def test_records_behind_the_damage_in_a_last_segment_count(other, clean, code):
    """A power cut can lose a page and keep the next."""
    root = cluster(Path("cluster"), {1: [[0, 0, 0]], 2: [other]}, {1: 1, 2: 1}, clean, isr=(2,))
    one = len(records([0]))
    (root / "1/t-0" / SEGMENT).write_bytes(records([0]) + bytes(one) + records([0, 0, 0])[2 * one :] + bytes(99))
    findings = diagnose([root], Question())
    assert (findings.exit_code, findings.plan.backups) == (code, (root / "1/t-0",) if code else ())
    assert findings.plan.undecided == (("t-0",) if code else ())


def test_records_behind_the_damage_in_a_stray_folder_count():
    root = cluster(Path("cluster"), {1: [[0]], 2: [[0]]})
    stray = shutil.copytree(root / "1/t-0", root / "1/t-0.0a-delete")
    (stray / SEGMENT).write_bytes(records([0]) + b"torn")
    (stray / f"{2:020}.log").write_bytes(log((2, 0, "x")))
    findings = diagnose([root], Question())
    assert (findings.exit_code, stray in findings.plan.backups) == (3, True)


@pytest.mark.parametrize(("replica", "code"), [([0], 3), ([0, 0, 0], 0)])
def test_records_behind_the_damage_in_a_strays_last_segment_count(replica, code):
    root = cluster(Path("cluster"), {1: [replica], 2: [replica]})
    stray, one = shutil.copytree(root / "1/t-0", root / "1/t-0.0a-delete"), len(records([0]))
    (stray / SEGMENT).write_bytes(records([0]) + bytes(one) + records([0, 0, 0])[2 * one :])
    findings = diagnose([root], Question())
    assert (findings.exit_code, stray in findings.plan.backups) == (code, bool(code))


def test_records_that_are_gone_are_no_reason_to_copy():
    root = cluster(Path("cluster"), {1: [[0, 0], [0], [0]], 2: [[0], [0, 0], [0]]})
    for broker, marks in {1: (2, 1, 9), 2: (1, 2, 9)}.items():
        rows = [("t", number, mark) for number, mark in enumerate(marks)]
        (root / f"{broker}/replication-offset-checkpoint").write_text(checkpoint(rows))
    findings = diagnose([root], Question())
    moved = [replace(each, leaders=(9,)) for each in findings.plan.losses]
    *_, saved = sections(replace(findings, plan=replace(findings.plan, losses=tuple(moved))), full=True)
    assert {name for item in saved.items for name in item.partitions} in ({"t-0"}, {"t-1"})


def test_no_step_both_stops_a_broker_and_moves_its_folders():
    """Steps are pasted whole, and the stop script does not wait."""
    findings = diagnose([cluster(Path("cluster"), CROSSED)], Question())
    rebuild = tuple((2, Path(f"cluster/2/t-{number}")) for number in (0, 1))
    plan = replace(findings.plan, rebuild=rebuild, combined=(1,))
    steps = disk_document(replace(findings, plan=plan, repair=None), False)["instructions"]
    programs = [[command.split()[0] for command in each["commands"]] for each in steps]
    stopping = [each for each in programs if "kafka-server-stop.sh" in each]
    assert [(each[each.index("kafka-server-stop.sh") + 1], "mv" in each) for each in stopping] == [("while", False)] * 2
    assert [each.count("mv") for each in programs if "mv" in each] == [2]


def test_a_missing_folder_is_created():
    root = cluster(Path("cluster"), CROSSED)
    shutil.rmtree(root / "2/t-0")
    assert prepare("cluster")["exit_code"] == 0


def copies(root):
    repair = diagnose([root], Question()).repair
    return [(each.partition, each.to_broker) for each in repair.copies] if repair else None


@pytest.mark.parametrize("obstacle", ["committed", "log start", "stray", "damaged source"])
def test_what_is_not_copied(obstacle):
    root = cluster(Path("cluster"), {1: [[0, 2, 2], [0], [0, 0]], 2: [[0], [0, 0], [0]]})
    assert copies(root) == [("t-0", 2), ("t-1", 1), ("t-2", 2)]
    if obstacle == "committed":
        (root / "2/t-0" / SEGMENT).write_bytes(records([0, 0]))
        (root / "2/replication-offset-checkpoint").write_text(checkpoint([("t", 0, 2), ("t", 1, 2), ("t", 2, 1)]))
    elif obstacle == "log start":
        (root / "2/log-start-offset-checkpoint").write_text(checkpoint([("t", 0, 4)]))
    elif obstacle == "stray":
        (root / "2/t-0/partition.metadata").unlink()
    else:
        (root / "1/t-0/leader-epoch-checkpoint").write_text(checkpoint([(0, 0)]))
    assert copies(root) == [("t-1", 1), ("t-2", 2)]


def test_no_copy_is_offered_where_the_order_suffices_or_a_replica_is_unseen():
    assert copies(cluster(Path("one"), {1: [[0, 0]], 2: [[0]]})) is None
    root = cluster(Path("two"), {**CROSSED, 3: [[0], [0]]})
    shutil.rmtree(root / "3")
    assert copies(root) is None


def test_many_elections_come_with_their_file():
    cluster(Path("cluster"), {1: [[0, 0]] * 5, 2: [[0]] * 5}, isr=(2,))
    (command,) = (each for each in printed_commands(tidegauge("disk", "cluster", "--verbose").out) if "printf" in each)
    subprocess.run(["bash", "-c", command], check=True)
    expected = [{"topic": "t", "partition": number} for number in range(5)]
    assert json.loads(Path("elect-after-broker-1.json").read_text()) == {"partitions": expected}


@pytest.mark.slow("200")
@pytest.mark.parametrize("cases", [8, 200])
def test_lost_tails_of_one_lineage_never_lose_a_surviving_record(cases):
    repaired = 0
    for seed in range(cases):
        rng, whole = random.Random(seed), [0, 0, 1, 3, 3]
        logs = {broker: [whole[: rng.randint(1, 5)] for _ in range(3)] for broker in (1, 2, 3)}
        marks = {broker: rng.randint(1, min(map(len, own))) for broker, own in logs.items()}
        isr = rng.sample(list(logs), rng.randint(1, 3))
        root = cluster(Path(str(seed)), logs, marks, rng.sample(list(logs), rng.randint(0, 3)), isr)
        findings = diagnose([root], Question())
        plan = findings.repair or findings.plan
        assert plan.losses == plan.unconfirmed == plan.undecided == ()
        if findings.repair:
            repaired += 1
            assert prepare(str(root))["exit_code"] == 0
            for number in range(3):
                longest = records(max(own[number] for own in logs.values()))
                assert {(root / f"{each}/t-{number}" / SEGMENT).read_bytes() for each in isr} == {longest}
    assert repaired >= cases // 4
