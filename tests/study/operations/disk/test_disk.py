"""`tidegauge disk` on directories that Kafka 4.3.0 wrote, and on small ones that show one thing each."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from browser import running_browser
from command_line import elsewhere, schema, tidegauge
from disk_cases import DIVERGED, LAST_KNOWN, SAME, controller_log, two
from kafka_files import log, write_broker
from source_tree import ROOT
from syrupy.assertion import SnapshotAssertion

from tidegauge.checker.commands.export.svg import svg_of
from tidegauge.checker.study.operations.disk.diagnosis import Diagnosis, Findings, Question, diagnose
from tidegauge.checker.study.operations.disk.judgements import EITHER, KINDS
from tidegauge.checker.study.operations.disk.pictures import timeline_of


@pytest.fixture(autouse=True)
def _elsewhere(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    elsewhere(tmp_path, tmp_path / "cache", monkeypatch)
    Path("stopped").symlink_to(ROOT / "tests/data/disk")


# What Kafka left


@pytest.mark.parametrize("width", ["80", "120"])
@pytest.mark.parametrize("stopped", [LAST_KNOWN, DIVERGED])
def test_the_report(stopped: str, width: str, monkeypatch: pytest.MonkeyPatch, snapshot: SnapshotAssertion) -> None:
    monkeypatch.setenv("COLUMNS", width)
    ended = tidegauge("disk", stopped, "--if-leads", "1", "--verify")
    assert (ended.code, ended.err) == (1, "")
    assert max(map(len, ended.out.splitlines())) <= int(width)
    assert ended.out == snapshot


def test_the_last_known_leader_is_elected_and_loses_two_records() -> None:
    """As it then happened: broker 1 was elected, and all logs ended at 3."""
    (found,) = diagnose([Path(LAST_KNOWN)], Question()).partitions
    missing, _unknown_setting = found.judgements
    assert (missing.kind.name, missing.brokers, missing.offsets) == ("committed-records-missing", (1,), (3, 5))
    assert [(each.leader, each.keeps, each.cuts) for each in found.leading] == [
        (1, 3, {2: 3, 3: 3}),
        (2, 5, {1: 3, 3: 3}),
        (3, 3, {1: 3, 2: 3}),
    ]
    (start,) = found.starts
    assert (start.brokers, [each.leader for each in start.elected]) == ((1, 2), [1])
    assert found.losing_starts == found.starts
    assert found.whole == (2,)


def test_the_replica_that_diverged_cuts_and_nothing_committed_is_lost() -> None:
    (found,) = diagnose([Path(DIVERGED)], Question()).partitions
    assert [(each.kind.name, each.brokers, each.first, each.epochs) for each in found.judgements] == [
        ("diverged", (1, 2), 2, (0, 1)),
        ("diverged", (1, 3), 2, (0, 1)),
        ("depends-on-setting", (), 0, ()),
        ("may-be-acknowledged", (2,), 2, ()),
        ("may-be-acknowledged", (3,), 2, ()),
    ]
    assert [(each.leader, each.keeps, each.cuts) for each in found.leading] == [
        (1, 2, {2: 2, 3: 2}),
        (2, 3, {1: 2, 3: 3}),
        (3, 3, {1: 2, 2: 3}),
    ]
    assert [[each.leader for each in start.elected] for start in found.starts] == [[2, 3]]
    assert not found.losing_starts


def test_an_older_rule_cuts_elsewhere() -> None:
    """Under KIP-101, the followers of a leader that diverged kept what it does not have (KIP-279)."""
    ended = tidegauge("disk", DIVERGED, "--rule", "kip-101", "--json", "-")
    (partition,) = json.loads(ended.out)["partitions"]
    assert partition["if_leads"][0]["others_keep"] == {"2": 3, "3": 3}


@pytest.mark.parametrize("stopped", [LAST_KNOWN, DIVERGED])
def test_the_document_fits_its_schema(stopped: str) -> None:
    ended = tidegauge("disk", stopped, "--json", "-")
    document = json.loads(ended.out)
    schema("result").validate(document)
    assert document["exit_code"] == ended.code == 1


def test_a_picture_has_what_every_leader_costs() -> None:
    (found,) = diagnose([Path(LAST_KNOWN)], Question()).partitions
    assert found.partition
    picture = svg_of(timeline_of(found, found.partition, (1, 2, 3)))
    assert picture.count(">truncates to 3</text>") == 2
    assert picture.count(">HW 5</text>") == 4


# Small ones, of two brokers


def kinds(found: Findings) -> list[str]:
    every = (found.judgements, *(part.judgements for part in found.partitions))
    return [each.kind.name for judgements in every for each in judgements]


def test_nothing_to_worry_about() -> None:
    found = two([SAME, SAME], [2, 2])
    assert (found.exit_code, kinds(found)) == (0, [])
    ended = tidegauge("disk", "two")
    assert (ended.code, "1 healthy" in ended.out) == (0, True)


@pytest.mark.parametrize(
    ("other", "marks", "cache", "expected"),
    [
        (log((0, 0, "a"), (1, 1, "x")), (2, 2), ((0, 0), (1, 1)), ["diverged-below-high-watermark"]),
        (log((0, 0, "a"), (1, 1, "x")), (2, 1), ((0, 0), (1, 1)), ["diverged", "may-be-acknowledged"]),
        (log((0, 0, "a"), (1, 0, "x")), (2, 2), ((0, 0),), ["different-records-in-one-epoch"]),
        (SAME, (2, 3), ((0, 0),), ["committed-records-missing", "isr-member-behind", "isr-member-behind"]),
        (SAME, (2, 2), (), ["epoch-cache-differs"]),
        (SAME, (2, 2), ((0, 0), (1, 1)), ["epoch-cache-differs"]),
        (SAME, (2, 2), ((0, 1),), []),  # trimmed by DeleteRecords
        (SAME, (2, 2), ((0, 0), (1, 2)), []),  # the leader noted its epoch, and wrote nothing in it
        (log((0, 0, "a")), (2, 1), ((0, 0),), ["isr-member-behind"]),
        (SAME + log((2, 7, "c")), (2, 2), ((0, 0), (7, 2)), ["epoch-ahead-of-controller", "may-be-acknowledged"]),
        (SAME + log((1, 0, "b")), (2, 2), ((0, 0),), ["log-out-of-order"]),
        (SAME + b"\0\0\0", (2, 2), ((0, 0),), ["corrupt-segment"]),  # no recovery after a clean shutdown
        (SAME + log((5, 0, "c")), (2, 2), ((0, 0),), ["hole-in-log", "may-be-acknowledged"]),
    ],
)
def test_each_judgement(
    other: bytes, marks: tuple[int, int], cache: tuple[tuple[int, int], ...], expected: list[str]
) -> None:
    found = two([SAME, other], marks, [((0, 0),), cache])
    assert kinds(found) == expected
    for part in found.partitions:
        assert all(judgement.text.endswith(".") for judgement in part.judgements)


def test_without_a_high_watermark_the_committed_offset_is_unknown() -> None:
    found = two([SAME, SAME], [0, 0])
    assert (found.exit_code, kinds(found)) == (3, ["no-high-watermark"])


def test_logs_that_diverge_at_an_acknowledged_offset() -> None:
    two([SAME, log((0, 0, "a"), (1, 1, "x"))], [1, 1], [((0, 0),), ((0, 0), (1, 1))])
    (found,) = diagnose([Path("two")], Question(acknowledged={"t-0": [1]})).partitions
    (either,) = [each for each in found.judgements if each.kind is EITHER]
    assert (either.brokers, either.offsets, found.whole, len(found.backups)) == ((1, 2), (1, 2), (), 2)


def test_every_judgement_is_explained() -> None:
    page = (ROOT / "docs/study/disk.md").read_text(encoding="utf-8")
    assert not [kind.name for kind in KINDS if f"`{kind.name}`" not in page]


def test_a_log_that_breaks_off_before_its_last_segment() -> None:
    two([SAME, SAME], [2, 2])
    Path("two/n2/t-0", f"{2:020}.log").write_bytes(log((2, 0, "c")))
    Path("two/n2/t-0", f"{0:020}.log").write_bytes(SAME[:-1])
    Path("two/n2/.kafka_cleanshutdown").unlink()
    assert "log-breaks-off" in kinds(diagnose([Path("two")], Question()))


def test_without_the_metadata_log_nobody_knows_who_will_lead() -> None:
    found = two([SAME, SAME], [2, 2], metadata_log=b"")
    assert (found.exit_code, set(kinds(found)), found.plan.steps) == (3, {"not-judged"}, ())


def test_a_broker_whose_directory_is_missing() -> None:
    two([SAME, SAME], [2, 2])
    found = diagnose([Path("two/n1")], Question())
    assert found.exit_code == 3
    assert (found.plan.not_given, found.plan.undecided, found.plan.combined) == ((2,), ("t-0",), (1,))


def test_folders_that_are_no_replicas_are_named() -> None:
    two([SAME, SAME], [2, 2])
    for name in ("t-1.0123abcd-delete", "t-2.0123abcd-future", "t-3.0123abcd-stray"):
        Path("two/n1", name).mkdir()
    Path("two/n1/replication-offset-checkpoint.tmp").write_text("half", encoding="utf-8")
    found = diagnose([Path("two")], Question())
    assert (found.exit_code, kinds(found)) == (0, ["remark"] * 3)


def test_acknowledged_records() -> None:
    """Offset 1 was acknowledged and is on broker 1 only, offset 5 is nowhere."""
    two([SAME, log((0, 0, "a"))], [1, 1])
    Path("acks").write_text("# from the producer's log\nt 0 0\nt 0 1\nt 0 5\n", encoding="utf-8")
    ended = tidegauge("disk", "two", "--acknowledged", "acks")
    assert ended.code == 1
    assert "acknowledged offset 5" in ended.unwrapped


# Elections


def leaders(found: Diagnosis) -> list[tuple[tuple[int, ...], list[tuple[int, str]]]]:
    return [(start.brokers, [(each.leader, each.how.name) for each in start.elected]) for start in found.starts]


@pytest.mark.parametrize(
    ("isr", "unclean", "expected"),
    [
        ((1,), "false", [((1,), [(1, "IN_SYNC")])]),
        ((2,), "false", [((2,), [(2, "IN_SYNC")])]),
        ((1,), "true", [((1,), [(1, "IN_SYNC"), (1, "UNCLEAN")]), ((2,), [(2, "IN_SYNC"), (2, "UNCLEAN")])]),
    ],
)
def test_who_leads_without_eligible_leader_replicas(
    isr: tuple[int, ...], unclean: str, expected: list[tuple[tuple[int, ...], list[tuple[int, str]]]]
) -> None:
    """The last member of the ISR stays in it, and nobody else leads unless elections may be unclean. Then 2 leads for a
    moment if the controller misses 1 first, and 1 comes back to an ISR without it."""
    settings = {"unclean.leader.election.enable": unclean}
    found = two([SAME, SAME], [2, 2], metadata_log=controller_log(isr, isr[0], configs=settings))
    assert leaders(found.partitions[0]) == expected


# The page


@pytest.mark.slow
def test_the_page_fits_a_phone_and_a_desk(tmp_path: Path) -> None:
    ended = tidegauge("disk", LAST_KNOWN, "--report", "page")
    assert ended.code == 1
    assert sorted(path.name for path in Path("page").iterdir()) == [
        "elect-after-broker-2.json",
        "index.html",
        "t-0.svg",
    ]
    with running_browser(tmp_path / "browser") as browser:
        for width in (1280, 390):
            browser.look(width)
            browser.open(Path("page/index.html"))
            assert browser.value("document.documentElement.scrollWidth") <= width
            assert "COMMITTED RECORDS WILL BE LOST" in browser.text("section h2")
        assert browser.complaints == []


# Mistakes


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (("nowhere",), "there is no directory 'nowhere'."),
        (("empty",), "meta.properties: No such file"),
        ((LAST_KNOWN, "--topic", "tt"), "'tt'. Did you mean 't'?"),
        (
            (LAST_KNOWN, "--if-leads", "4"),
            "1, 2, 3",
        ),
        ((LAST_KNOWN, "--rule", "kip-297"), "there is no truncation policy 'kip-297'. Did you mean 'kip-279'?"),
        ((LAST_KNOWN, "--acknowledged", "nowhere"), "No such file or directory."),
        ((LAST_KNOWN, "other"), "g6da19gTTSy6yY4rn1VNJg and c."),
    ],
)
def test_a_usage_error_is_one_sentence(arguments: tuple[str, ...], message: str) -> None:
    write_broker(Path("other"), 7, {})
    Path("empty").mkdir()
    ended = tidegauge("disk", *arguments)
    assert (ended.code, ended.out) == (2, "")
    assert message in ended.err


def test_a_line_that_is_no_acknowledged_record_is_named() -> None:
    Path("acks").write_text("t 0 1\nt 0\n", encoding="utf-8")
    ended = tidegauge("disk", LAST_KNOWN, "--acknowledged", "acks")
    assert ended.code == 2
    assert "acks:2:" in ended.err


def test_without_the_library_checksums_are_said_not_to_be_compared(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("tidegauge.checker.study.operations.disk.cli.crc32c", lambda: None)
    ended = tidegauge("disk", LAST_KNOWN, "--verify")
    assert ended.code == 1
    assert "crc32c" in ended.unwrapped
