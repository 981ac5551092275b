"""Kafka's files, written by the tests and read back: every field, and whatever else can stand in them."""

from __future__ import annotations

import contextlib
from pathlib import Path
from typing import Any

import kafka_files
import pytest
from hypothesis import given
from hypothesis import strategies as st
from source_tree import ROOT

from tidegauge.checker.study.operations.disk import text_files
from tidegauge.checker.study.operations.disk.batches import Batch, Ending, Record, Tail, batches, records, with_records
from tidegauge.checker.study.operations.disk.checksums import crc32c
from tidegauge.checker.study.operations.disk.encoding import Decoder, Malformed
from tidegauge.checker.study.operations.disk.metadata_log import entries, open_log
from tidegauge.checker.study.operations.disk.metadata_records import FIELDS, Kind, MetadataRecord, metadata_record

FIXTURES = ROOT / "tests/data/disk"


def signed(bits: int) -> st.SearchStrategy[int]:
    return st.integers(-(2 ** (bits - 1)), 2 ** (bits - 1) - 1)


# Batches

OFFSETS = st.integers(0, 2**62)
OPTIONAL_BYTES = st.none() | st.binary(max_size=20)
HEADERS = st.builds(
    Batch,
    base_offset=OFFSETS,
    length=st.just(0),
    epoch=signed(32),
    magic=st.just(2),
    crc=st.just(0),
    attributes=st.integers(0, 2**7 - 1).map(lambda bits: bits & ~7),
    last_offset_delta=st.integers(0, 2**31 - 1),
    base_timestamp=st.integers(0, 2**60),
    max_timestamp=signed(64),
    producer_id=signed(64),
    producer_epoch=signed(16),
    base_sequence=signed(32),
    record_count=st.just(0),
)
RECORDS = st.lists(
    st.tuples(
        st.integers(0, 2**31 - 1),
        st.integers(-(2**40), 2**40),
        OPTIONAL_BYTES,
        OPTIONAL_BYTES,
        st.lists(st.tuples(st.binary(max_size=5), OPTIONAL_BYTES), max_size=2).map(tuple),
    ),
    max_size=3,
)


@pytest.fixture(scope="module")
def segment(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("segments") / f"{0:020}.log"


@given(st.lists(st.tuples(HEADERS, RECORDS), max_size=3))
def test_every_field_of_batches_and_records_comes_back(segment: Path, written: list[tuple[Batch, Any]]) -> None:
    expected = [
        (
            head._replace(record_count=len(found)),
            [Record(head.base_offset + delta, head.base_timestamp + time, *rest) for delta, time, *rest in found],
        )
        for head, found in written
    ]
    encoded = [
        kafka_files.batch_bytes(
            head, b"".join(kafka_files.record(each, head.base_offset, head.base_timestamp) for each in found)
        )
        for head, found in expected
    ]
    segment.write_bytes(b"".join(encoded))
    tails: list[Tail] = []
    read = [(batch, list(records(batch, data))) for batch, data in with_records(segment, tails)]
    assert [(batch._replace(length=0, crc=0), found) for batch, found in read] == expected
    assert [batch.size for batch, _ in read] == list(map(len, encoded))
    assert list(batches(segment, tails, crc32c())) == [batch for batch, _ in read]
    assert not tails


@pytest.mark.parametrize(
    ("behind", "ending"),
    [
        (bytes(300), Ending.ZEROS),
        (kafka_files.batch(1, 0)[:-1], Ending.CUT_OFF),
        (kafka_files.batch(1, 0)[:40], Ending.CUT_OFF),
        (b"\xff" * 100, Ending.NONSENSE),
        (kafka_files.batch(1, 0)[:16] + b"\1" + kafka_files.batch(1, 0)[17:], Ending.OLD_FORMAT),
    ],
)
def test_what_follows_the_last_batch_is_reported(tmp_path: Path, behind: bytes, ending: Ending) -> None:
    file, whole = tmp_path / "x.log", kafka_files.batch(0, 0)
    file.write_bytes(whole + behind)
    tails: list[Tail] = []
    assert [batch.base_offset for batch in batches(file, tails)] == [0]
    assert tails == [Tail(file, len(whole), len(behind), ending)]


def test_a_checksum_finds_what_headers_do_not_show(tmp_path: Path) -> None:
    file, good = tmp_path / "x.log", kafka_files.log((0, 0, "a"), (1, 0, "b"))
    file.write_bytes(good[:-2] + bytes([good[-2] ^ 1]) + good[-1:])
    tails: list[Tail] = []
    assert len(list(batches(file, tails))) == 2
    assert not tails
    assert len(list(batches(file, tails, crc32c()))) == 1
    assert [tail.ending for tail in tails] == [Ending.CHECKSUM]


# Metadata records

TEXT = st.text(max_size=10)
UUID = st.binary(min_size=16, max_size=16).map(lambda data: Decoder(data).uuid())
NUMBER = {"b": signed(8), "h": signed(16), "i": signed(32), "q": signed(64), "H": st.integers(0, 2**16 - 1)}
VALUES: dict[str, st.SearchStrategy[Any]] = {
    **NUMBER,
    "text": TEXT,
    "uuid": UUID,
    "flag": st.booleans(),
    "int32s": st.none() | st.lists(NUMBER["i"], max_size=3).map(tuple),
    "uuids": st.none() | st.lists(UUID, max_size=3).map(tuple),
    "end_points": st.lists(
        st.fixed_dictionaries({"name": TEXT, "host": TEXT, "port": NUMBER["H"], "security_protocol": NUMBER["h"]}),
        max_size=2,
    ).map(tuple),
    "features": st.lists(
        st.fixed_dictionaries(
            {"name": TEXT, "min_supported_version": NUMBER["h"], "max_supported_version": NUMBER["h"]}
        ),
        max_size=2,
    ).map(tuple),
}


@st.composite
def metadata_records(draw: st.DrawFn) -> MetadataRecord:
    kind = draw(st.sampled_from(list(Kind)))
    version = draw(st.integers(0, 4))
    known = [field for field in FIELDS[kind] if version >= field.since]
    written = [field for field in known if field.tag is None or draw(st.booleans())]
    return MetadataRecord(
        kind, version, {field.name: draw(VALUES[kafka_files.type_of(kind, field.name)]) for field in written}
    )


@pytest.mark.slow
@given(metadata_records(), st.dictionaries(st.integers(50, 60), st.binary(max_size=5), max_size=2))
def test_every_field_of_metadata_records_comes_back(record: MetadataRecord, unknown: dict[int, bytes]) -> None:
    """Tagged fields of a later version are passed over."""
    written = kafka_files.metadata(record.kind, record.version, record.fields, unknown)
    assert metadata_record(written) == record


def test_records_of_other_kinds_are_passed_over() -> None:
    assert metadata_record(b"\x01\x1b\x00whatever") is None


@given(st.binary(max_size=60))
def test_nonsense_is_malformed_and_nothing_worse(value: bytes) -> None:
    for start in (b"", *(bytes([1, kind.value, 2]) for kind in Kind)):
        with contextlib.suppress(Malformed):
            metadata_record(start + value)


@pytest.mark.parametrize(
    "folder", sorted(FIXTURES.glob("*/*/__cluster_metadata-0")), ids=lambda path: str(path.parent)[-12:]
)
def test_everything_in_the_logs_of_a_real_cluster_can_be_read(folder: Path) -> None:
    (file,) = folder.glob("*.log")
    tails: list[Tail] = []
    assert len(list(batches(file, tails, crc32c()))) > 50
    assert not tails
    kinds = {entry.record.kind for entry in entries(open_log(folder, 1), tails)}
    assert {Kind.FEATURE_LEVEL, Kind.CONFIG, Kind.TOPIC, Kind.PARTITION, Kind.REGISTER_BROKER} <= kinds


def test_a_log_whose_beginning_was_deleted_starts_with_a_snapshot(tmp_path: Path) -> None:
    """Records below the snapshot's offset are in both; what a transaction took back never happened."""

    def topic(name: str) -> bytes:
        return kafka_files.metadata(Kind.TOPIC, 0, {"name": name, "topic_id": kafka_files.TOPIC_ID})

    marks = Kind.BEGIN_TRANSACTION, Kind.ABORT_TRANSACTION, Kind.END_TRANSACTION
    begin, abort, end = (kafka_files.metadata(kind, 0, {}) for kind in marks)
    (tmp_path / f"{12:020}-{3:010}.checkpoint").write_bytes(kafka_files.batch(0, 3, [topic("old")]))
    values = [topic("in the snapshot"), topic("in it too"), begin, topic("taken back"), abort, begin, topic("new"), end]
    (tmp_path / f"{10:020}.log").write_bytes(kafka_files.batch(10, 3, values))
    log = open_log(tmp_path, 1)
    assert (log.start, log.end, log.is_whole) == (10, 18, True)
    assert [(entry.offset, entry.record.fields["name"]) for entry in entries(log, [])] == [(11, "old"), (16, "new")]
    (tmp_path / f"{12:020}-{3:010}.checkpoint").unlink()
    assert not open_log(tmp_path, 1).is_whole


# Small text files


@pytest.mark.slow
@given(st.lists(st.tuples(st.from_regex(r"[a-zA-Z0-9._-]{1,20}", fullmatch=True), st.integers(0, 99), OFFSETS)))
def test_checkpoints_come_back(segment: Path, rows: list[tuple[str, int, int]]) -> None:
    segment.write_text(kafka_files.checkpoint(rows), encoding="utf-8")
    assert text_files.offsets_by_partition(segment) == {f"{topic}-{number}": offset for topic, number, offset in rows}


@pytest.mark.parametrize(
    ("text", "why"),
    [
        ("1\n0\n", "its first line should be 0, the version, and is '1'"),
        ("0\n2\nt 0 5\n", "it announces 2 entries and has 1"),
        ("0\n1\nt 5\n", "an entry is not of the form `topic partition offset`"),
        ("0\n1\nt 0 x\n", "'x' is not a number"),
        ("0", "it announces 0 entries and has 0"),
    ],
)
def test_a_broken_checkpoint_says_how(tmp_path: Path, text: str, why: str) -> None:
    (tmp_path / "c").write_text(text, encoding="utf-8")
    with pytest.raises(Malformed) as caught:
        text_files.offsets_by_partition(tmp_path / "c")
    assert str(caught.value) == why


def test_a_checkpoint_that_was_never_written_is_empty(tmp_path: Path) -> None:
    (tmp_path / "c").touch()
    assert text_files.checkpoint(tmp_path / "c") == ()


def test_small_files_of_a_real_broker() -> None:
    node = FIXTURES / "diverged/n2"
    assert text_files.identity(node / "meta.properties") == text_files.Identity(
        2, "g6da19gTTSy6yY4rn1VNJg", "LcmU433aq4wKZZ6jEDdy4g"
    )
    assert text_files.broker_epoch_of_clean_stop(node / ".kafka_cleanshutdown") == 67
    assert text_files.parse_epoch_starts(text_files.content_of(node / "t-0/leader-epoch-checkpoint")) == (
        (0, 0),
        (1, 2),
    )
    assert text_files.topic_id(node / "t-0/partition.metadata") == "1sqNhrcpRj6eCRJgkpw4ag"
    state = text_files.quorum_state(node / "__cluster_metadata-0/quorum-state")
    assert state == text_files.QuorumState(100, 1, (100,))
