"""Whole clusters written by Kafka 3.9.2 and 4.3.1. tests/study/README.md says what a restart did to each."""

import json
import shutil
from pathlib import Path

import kafka_files
import pytest
from command_line import elsewhere, schema, tidegauge
from source_tree import ROOT

from tidegauge.checker.spec import load_spec
from tidegauge.checker.study.operations.disk.archives import unpack
from tidegauge.checker.study.operations.disk.batches import batches
from tidegauge.checker.study.operations.disk.diagnosis import Question, diagnose
from tidegauge.checker.study.operations.disk.directories import open_directory
from tidegauge.checker.study.operations.disk.metadata_records import Kind


@pytest.fixture(autouse=True)
def _elsewhere(tmp_path, monkeypatch):
    elsewhere(tmp_path, tmp_path / "cache", monkeypatch)
    monkeypatch.setenv("COLUMNS", "80")
    Path("defaults").write_text("process.roles=controller\nmin.insync.replicas=2\n")


def archive(name):
    return str(ROOT / f"tests/data/disk/{name}.tar.gz")


def unpacked(name):
    unpack(Path(archive(name)), Path())
    return Path(name)


def run(*arguments):
    document = json.loads(tidegauge("disk", *map(str, arguments), "--json", "-").out)
    return document, {each["partition"]: each for each in document["partitions"]}


def at_risk(partitions):
    listed = {name: each["if_leads"] for name, each in partitions.items() if each["weight"] != "remark"}
    return {name: {each["leader"]: each["lost"] for each in leads if each["loses"]} for name, leads in listed.items()}


def kinds(found):
    return {each["kind"] for each in found["judgements"]}


def backups(document):
    return {(Path(each).parent.name[:2], Path(each).name) for each in document["plan"]["backups"]}


@pytest.mark.slow
@pytest.mark.parametrize("name", ["healthy-clean-4.3", "healthy-killed-3.9"])
def test_a_healthy_cluster_passes_in_thirty_lines(name):
    ended = tidegauge("disk", archive(name), "--verify")
    assert (ended.code, ended.out.split()[0]) == (0, "129")
    assert len(ended.out.splitlines()) <= 30


@pytest.mark.slow
def test_power_cut():
    document, partitions = run(archive("power-cut-4.3"))
    assert at_risk(partitions) == {
        "audit-0": {3: [[23, 28]]},
        "single-0": {3: [[0, 6]]},
        "orders.eu-west-1-0": {2: [[7, 10]], 3: [[7, 10]]},
        "orders.eu-west-1-1": {1: [[7, 10]], 3: [[7, 10]]},
        "profiles-0": {3: [[49, 50]]},
        "__consumer_offsets-9": {3: [[70, 145]]},
    }
    assert backups(document) >= {("b1", "orders.eu-west-1-0"), ("b2", "orders.eu-west-1-1")}
    losses = [(each["partition"], each["certain"]) for each in document["plan"]["losses"]]
    assert losses == [("single-0", True), ("orders.eu-west-1-1", False)]
    assert document["plan"]["rebuild"] == [
        {"broker": 3, "folder": f"{archive('power-cut-4.3')}/power-cut-4.3/b3-a/audit-0"}
    ]


@pytest.mark.slow
def test_the_hole_survives_a_restart():
    document, partitions = run(archive("power-cut-restarted-4.3"))
    assert (document["exit_code"], at_risk(partitions)) == (1, {"audit-0": {3: [[23, 28]]}})


def test_after_an_unclean_election_both_lineages_are_committed():
    document, partitions = run(archive("unclean-election-4.3"), "--config", "defaults")
    schema("result").validate(document)
    both = {1: [[20, 28]], 2: [[20, 25]]}
    assert at_risk(partitions) == {"ledger-0": both, "profiles-0": both}
    assert backups(document) == {(broker, name) for broker in ("b1", "b2") for name in ("ledger-0", "profiles-0")}
    assert "stray-replica" in kinds(partitions["again-0"]) & kinds(partitions["moved-0"])
    tidegauge("disk", archive("unclean-election-4.3"), "--topic", "ledger", "--spec", "ledger.toml")
    initial = load_spec("ledger.toml").protocol_source.initial
    assert set(initial.committed) == {record for replica in initial.replicas for record, _ in replica.log}


def test_a_past_unclean_election_is_named():
    document, partitions = run(archive("unclean-election-restarted-4.3"))
    assert (document["exit_code"], len(document["judgements"])) == (0, 2)
    (election,) = (each for each in partitions["ledger-0"]["judgements"] if each["kind"] == "unclean-election")
    assert "259" in election["text"]
    first, *_, last = partitions["ledger-0"]["history"]
    assert (first["from_snapshot"], first["timestamp"], last["from_snapshot"]) == (True, -1, False)


@pytest.mark.parametrize(
    ("config", "static"),
    [
        (None, "doubt"),
        ("unclean.leader.election.enable=TRUE", "worry"),
        ("process.roles=broker,controller", "remark"),
        ("process.roles=broker", "doubt"),  # the controller's setting decides
    ],
)
def test_a_lagging_follower_and_the_static_setting(config, static):
    Path("server").write_text(f"{config}\nssl.key.password=hunter2\n")
    document, partitions = run(archive("lagging-follower-3.9"), *(("--config", "server") if config else ()))
    weights = {name: each["weight"] for name, each in partitions.items()}
    assert weights == {"lower-0": "worry", "upper-0": "worry", "safe-0": "remark", "static-0": static}
    assert ("depends-on-setting" in kinds(partitions["static-0"])) == (static == "doubt")
    assert (document["plan"]["steps"][0]["broker"], document["plan"]["losses"]) == (1, [])
    assert "hunter2" not in json.dumps(document)


def test_a_formatted_disk_is_an_empty_replica():
    document, partitions = run(archive("replaced-disk-3.9"), "--topic", "safe")
    assert (document["exit_code"], at_risk(partitions)["safe-0"][1]) == (1, [[0, 7]])
    assert [each["leader"] for start in partitions["safe-0"]["starts"] for each in start["elected"]] == [1]
    assert document["plan"]["steps"][0] == {"broker": 2, "elect": ["safe-0"]}


def test_a_formatted_disk_with_a_copied_folder_still_replaces_the_old_one():
    root = unpacked("replaced-disk-3.9")
    shutil.copytree(next(root.glob("b2-*/safe-0")), root / "b1-a/safe-0")
    found = diagnose([root], Question("safe"))
    assert (found.judgements, found.partitions[0].whole) == ((), (1, 2))


@pytest.mark.parametrize("given", ["c100", "b*", "[bc][12]*", "*[a0]"])
def test_incomplete_input_is_inconclusive(given):
    document, _ = run(*unpacked("unclean-election-restarted-4.3").glob(given))
    assert document["exit_code"] == 3


def test_a_clean_shutdown_needs_the_marker_in_every_log_directory():
    root = unpacked("unclean-election-restarted-4.3")
    (root / "b2-b/.kafka_cleanshutdown").unlink()
    (root / "b1-metadata").mkdir()  # a separate metadata.log.dir never has one
    (root / "b1-a/__cluster_metadata-0").rename(root / "b1-metadata/__cluster_metadata-0")
    identity = (root / "b1-a/meta.properties").read_text()
    (root / "b1-metadata/meta.properties").write_text(identity.replace("directory.id=", "directory.id=x"))
    found = diagnose([root, root / "b1-a"], Question())
    assert {item for each in found.partitions for item in each.clean.items()} == {(1, True), (2, False), (3, True)}


@pytest.mark.parametrize("is_given", [True, False])
def test_a_replica_in_an_offline_directory_is_not_elected(is_given):
    root = unpacked("lagging-follower-3.9")
    online = {"broker_id": 1, "broker_epoch": 24, "log_dirs": [open_directory(root / "b1-b").identity.directory]}
    log = open_directory(root / "c100").metadata
    with log.segments[-1].open("ab") as file:
        file.write(
            kafka_files.batch(
                log.end, log.last_epoch, [kafka_files.metadata(Kind.BROKER_REGISTRATION_CHANGE, 2, online)]
            )
        )
    if not is_given:
        shutil.rmtree(root / "b1-a")
    (found,) = diagnose([root], Question("lower")).partitions
    assert (found.offline, [each.leader for each in found.leaders(found.starts)]) == ((1,), [2, 3])


def test_a_missing_metadata_segment_is_noticed():
    root = unpacked("unclean-election-restarted-4.3")
    (root / f"c100/__cluster_metadata-0/{238:020}.log").unlink()
    assert diagnose([root], Question()).exit_code == 3


@pytest.mark.parametrize("lost", ["half", "footer", "all"])
def test_the_newest_snapshot_must_be_complete(lost):
    root = unpacked("unclean-election-restarted-4.3")
    file = max(root.glob("c100/*/*.checkpoint"))
    content, footer = file.read_bytes(), list(batches(file))[-1]
    file.write_bytes(content[: {"half": len(content) // 2, "footer": -footer.size, "all": 0}[lost]])
    found = diagnose([root], Question())
    assert found.exit_code == 3
    assert (file,) in [each.files for each in found.judgements]


def test_verify_covers_the_metadata():
    root = unpacked("unclean-election-restarted-4.3")
    file = max(root.glob("c100/*/*.log"))
    content = bytearray(file.read_bytes())
    content[18] ^= 1  # in the first checksum
    file.write_bytes(content)
    assert [run(root, *flags)[0]["exit_code"] for flags in ((), ("--verify",))] == [0, 3]


def test_details_fit_eighty_columns_and_leave_out_healthy_partitions():
    lines = tidegauge("disk", str(unpacked("power-cut-restarted-4.3")), "--verbose").out.splitlines()
    assert max(map(len, lines)) <= 80
    assert len(lines) < 200
