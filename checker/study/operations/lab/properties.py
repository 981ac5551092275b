"""Decides whether clients saw a property violated on the real cluster, at the end of `tidegauge lab run`.

Only Kafka's responses count, and never the model or a broker's disk. A reproduced violation is therefore one that an
application could notice.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Final, Literal

from tidegauge.checker.base.text import listed

CONSUMER_PROPERTY: Final = "NoUndetectedTruncation"


@dataclass(frozen=True, slots=True)
class Read:
    """The records, by offset, that a consumer's fetch from the log start got from one broker. `step` is 0 before the
    first step and None after recovery. `latest` is the current leader's response to ListOffsets, or an error's name."""

    step: int | None
    broker: str
    records: Mapping[int, str]
    high_watermark: int
    latest: int | str | None = None

    @property
    def place(self) -> str:
        if self.step is None:
            when = "recovery"
        elif self.step:
            when = f"step {self.step}"
        else:
            when = "setup"
        return f"from {self.broker} after {when}"


@dataclass(slots=True)
class Consumed:
    """What the Java consumer gave its application: the records before its position, and the exception that ended it.
    `resumed_at` is the offset at which it read a record that was written after recovery."""

    records: dict[int, str] = field(default_factory=dict)
    error: str | None = None
    resumed_at: int | None = None


@dataclass(slots=True)
class History:
    """The last of the `reads` is from the leader after recovery. `deleted` has the records that consumers could read
    until a DeleteRecords request removed them, and `deleted_below` the highest offset of such a request. `offsets` are
    those in the acknowledgements."""

    reads: list[Read] = field(default_factory=list)
    acknowledged: tuple[str, ...] = ()
    deleted: tuple[str, ...] = ()
    consumer: Consumed | None = None
    offsets: Mapping[str, int] = field(default_factory=dict)
    deleted_below: int = 0


@dataclass(frozen=True, slots=True)
class Violation:
    """What became of the violation that a trace claims. `evidence` is a sentence without its full stop."""

    property: str
    outcome: Literal["observed", "not-observed", "not-checked"]
    evidence: str


def judge(name: str, history: History) -> Violation:
    if name not in OBSERVERS:
        return Violation(name, "not-checked", "none of the requests that lab sends as a client can show it")
    observer, no_evidence_text = OBSERVERS[name]
    evidence = next(observer(history), None)
    return Violation(name, "observed", evidence) if evidence else Violation(name, "not-observed", no_evidence_text)


def _find_lost_records(history: History) -> Iterator[str]:
    accounted_for = {*history.reads[-1].records.values(), *history.deleted}
    if lost := [value for value in history.acknowledged if value not in accounted_for]:
        evidence = f"Kafka acknowledged {listed(lost)}, which a consumer did not find after recovery"
        end = history.deleted_below
        if deleted := [
            f"{value} at offset {offset}" for value in lost if (offset := history.offsets.get(value, end)) < end
        ]:
            evidence += (
                f". It acknowledged {listed(deleted)}, and DeleteRecords was asked to remove everything below offset "
                f"{end}. But the leader that did so had {listed(history.deleted)} there"
            )
        yield evidence


def _find_replaced_records(history: History) -> Iterator[str]:
    first_read_by_offset: dict[int, Read] = {}
    for read in history.reads:
        for offset, value in read.records.items():
            earlier = first_read_by_offset.setdefault(offset, read)
            if (old_value := earlier.records[offset]) != value:
                yield f"at offset {offset}, consumers read {old_value} {earlier.place}, and {value} {read.place}"


def _find_rollbacks(history: History) -> Iterator[str]:
    yield from _find_replaced_records(history)
    final_records = history.reads[-1].records
    for read in history.reads:
        for offset, value in read.records.items():
            if offset not in final_records and value not in history.deleted:
                yield f"a consumer read {value} {read.place}, and did not find it after recovery"


def _find_uncommitted_reads(history: History) -> Iterator[str]:
    for read in history.reads:
        for offset, value in read.records.items():
            if offset >= read.high_watermark:
                yield f"a consumer read {value} {read.place}, though the high watermark was {read.high_watermark}"
    yield from _find_replaced_records(history)


def _find_offset_regressions(history: History) -> Iterator[str]:
    end = 0
    for read in history.reads:
        if isinstance(read.latest, int) and read.latest < end:
            yield f"consumers had read offset {end - 1}, and ListOffsets {read.place} gave {read.latest} as the latest"
        end = max(end, max(read.records, default=-1) + 1)


def _find_missed_truncations(history: History) -> Iterator[str]:
    consumer = history.consumer
    log = history.reads[-1].records
    if consumer is None or consumer.error or consumer.resumed_at is None:
        return
    for offset, value in consumer.records.items():
        if log.get(offset, value) != value:
            yield (
                f"the Java consumer read {value} at offset {offset}, where the log now has {log[offset]}, and went "
                f"on to read offset {consumer.resumed_at} without an exception or a rewind"
            )


#: For each property, what yields the evidence of a violation, and what is reported if there is none.
OBSERVERS: Final[Mapping[str, tuple[Callable[[History], Iterator[str]], str]]] = {
    "NoAcknowledgedLoss": (_find_lost_records, "no acknowledged record was lost"),
    "Durability": (_find_lost_records, "no acknowledged record was lost"),
    "NoVisibleRollback": (_find_rollbacks, "no record that a consumer had read was lost or replaced"),
    "OnlyCommittedIsRead": (
        _find_uncommitted_reads,
        "consumers read nothing beyond a high watermark, and no two records at one offset",
    ),
    "LatestOffsetNeverBack": (
        _find_offset_regressions,
        "no leader reported a latest offset below what consumers had read",
    ),
    CONSUMER_PROPERTY: (
        _find_missed_truncations,
        "the Java consumer did not read on past a record that had been replaced",
    ),
}
