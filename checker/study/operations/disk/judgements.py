"""The findings that `tidegauge disk` can report about a stopped cluster's logs, and their wording.

The analysis creates a `Judgement` for each finding, with the brokers, offsets, epochs and files that it rests on. Its
`Kind`, one of the constants below, gives the severity and the sentence that the reports print.
"""

from __future__ import annotations

import enum
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from tidegauge.checker.base.text import listed


class Weight(enum.Enum):
    """The severity of a judgement."""

    WORRY = "worry"  # a loss or a divergence is there, or will come
    INCONCLUSIVE = "doubt"  # something could not be judged
    REMARK = "remark"  # as it should be, or harmless


class Certainty(enum.Enum):
    """How far a judgement can be trusted."""

    CERTAIN = "certain"
    LOWER_BOUND = "a lower bound"  # checkpoints are up to some seconds old
    IF_COMPLETE = "if the metadata log is complete"


@dataclass(frozen=True, slots=True)
class Kind:
    """A kind of judgement: its name in documents, its weight, its certainty, its sentence and its heading."""

    name: str
    weight: Weight
    certainty: Certainty
    sentence: Callable[[Judgement], str]
    title: str = ""


@dataclass(frozen=True, slots=True)
class Judgement:
    """One finding. `offsets` is a half-open range, and `detail` is free text for the kind's sentence."""

    kind: Kind
    brokers: tuple[int, ...]
    files: tuple[Path, ...] = ()
    offsets: tuple[int, int] | None = None
    epochs: tuple[int, ...] = ()
    detail: str = ""

    @property
    def text(self) -> str:
        """The finding as a sentence."""
        return self.kind.sentence(self)

    @property
    def first(self) -> int:
        return self.offsets[0] if self.offsets else 0

    @property
    def end(self) -> int:
        return self.offsets[1] if self.offsets else 0


def offsets_text(first: int, end: int) -> str:
    """Format a half-open range, as in `offset 3` or `offsets 3–4`."""
    return ranges_text([(first, end)])


def ranges_text(ranges: Sequence[tuple[int, int]]) -> str:
    """Format half-open ranges, as in `offsets 3–4 and 9`."""
    parts = [f"{start:,}" if end == start + 1 else f"{start:,}–{end - 1:,}" for start, end in ranges]
    return f"{'offset' if sum(end - start for start, end in ranges) == 1 else 'offsets'} {listed(parts)}"


def brokers_text(brokers: tuple[int, ...]) -> str:
    """Format broker ids, as in `broker 1` or `brokers 1 and 2`."""
    return f"{'broker' if len(brokers) == 1 else 'brokers'} {listed([str(broker) for broker in brokers])}"


def sentence(text: str) -> str:
    """Give a clause a capital letter and a full stop."""
    return f"{text[:1].upper()}{text[1:]}."


def inconclusive(text: str) -> Judgement:
    """Return a finding that something could not be determined. `text` is a sentence without its full stop."""
    return Judgement(NOT_JUDGED, (), detail=text)


def _define_kind(
    name: str, weight: Weight, title: str, template: str, certainty: Certainty = Certainty.CERTAIN
) -> Kind:
    def format_sentence(judgement: Judgement) -> str:
        epoch_phrases = [
            f"epoch {epoch} on {broker}" for epoch, broker in zip(judgement.epochs, judgement.brokers, strict=False)
        ]
        clause = template.format(
            brokers=brokers_text(judgement.brokers),
            offsets=offsets_text(judgement.first, judgement.end),
            first=f"{judgement.first:,}",
            end=f"{judgement.end:,}",
            epochs=judgement.epochs,
            held=listed(epoch_phrases),
            file=judgement.files[0] if judgement.files else "",
            detail=judgement.detail,
        )
        return f"{clause}." if template.startswith(("{file", "{detail")) else sentence(clause)

    return Kind(name, weight, certainty, format_sentence, title)


NO_FOLDER: Final = _define_kind(
    "partition-missing",
    Weight.WORRY,
    "The partition is on no disk",
    "the metadata assigns it to {brokers}, but no log directory has it; it will restart empty",
)
NOWHERE: Final = _define_kind(
    "acknowledged-records-in-no-log",
    Weight.WORRY,
    "Acknowledged records are in no log",
    "no given log has the acknowledged {offsets}",
)
FUTURE_LOG: Final = _define_kind(
    "abandoned-future-log",
    Weight.WORRY,
    "An unfinished move between log directories will delete records",
    "when {brokers} starts, it replaces its log with {file}, which lacks {detail}",
)
DIVERGED_BELOW: Final = _define_kind(
    "diverged-below-high-watermark",
    Weight.WORRY,
    "Logs diverge below the high watermark",
    "{brokers} have different records from offset {first}, below both high watermarks ({held})",
)
SAME_EPOCH: Final = _define_kind(
    "different-records-in-one-epoch",
    Weight.WORRY,
    "Different records in one epoch",
    "{brokers} have different records at offset {first} in epoch {epochs[0]}; truncation does not detect this",
)
HOLE: Final = _define_kind(
    "hole-in-log",
    Weight.WORRY,
    "A log has a hole, which replication does not fill",
    "the log of {brokers} has a hole at {offsets}",
)
CORRUPT: Final = _define_kind(
    "corrupt-segment",
    Weight.WORRY,
    "A segment is corrupt and will not be recovered",
    "a segment of {brokers} has {detail}; no recovery runs after a clean shutdown or below the recovery point",
)
MISSING: Final = _define_kind(
    "committed-records-missing",
    Weight.WORRY,
    "A replica has lost committed records",
    "{brokers} has lost the committed {offsets}: its high watermark was {end} and its log ends at {first}",
)
BEHIND: Final = _define_kind(
    "isr-member-behind",
    Weight.WORRY,
    "An ISR member lacks committed records",
    "{brokers} is in the ISR, but its log ends at {first}, below the high watermark {end}",
    Certainty.LOWER_BOUND,
)
CUT_LOG: Final = _define_kind(
    "log-breaks-off",
    Weight.WORRY,
    "Recovery will delete segments",
    "the log of {brokers} has {detail} at offset {first}; recovery deletes all later segments",
)
DIVERGED: Final = _define_kind(
    "diverged",
    Weight.WORRY,
    "Logs diverge above a high watermark",
    "the logs of {brokers} diverge at offset {first} ({held}); the follower will truncate there",
)
CACHE: Final = _define_kind(
    "epoch-cache-differs",
    Weight.WORRY,
    "An epoch cache does not match its log",
    "the log of {brokers} has epoch {epochs[0]} at offset {first}, but {detail}",
)
AHEAD: Final = _define_kind(
    "epoch-ahead-of-controller",
    Weight.WORRY,
    "A log is ahead of the metadata",
    "{brokers} has epoch {epochs[0]} from offset {first}, but the controller's leader epoch is {epochs[1]}",
    Certainty.IF_COMPLETE,
)
DISORDER: Final = _define_kind(
    "log-out-of-order",
    Weight.WORRY,
    "A log is out of order",
    "in the log of {brokers}, the epoch or the offset decreases at offset {first}",
)
NOT_JUDGED: Final = _define_kind("not-judged", Weight.INCONCLUSIVE, "Information is missing", "{detail}")
UNREADABLE: Final = _define_kind(
    "unreadable-file", Weight.INCONCLUSIVE, "A file is unreadable", "{file} of {brokers} cannot be used: {detail}"
)
SETTING: Final = _define_kind(
    "depends-on-setting",
    Weight.INCONCLUSIVE,
    "A setting is unknown; pass the controller's server.properties with --config",
    "{detail}",
)
POSSIBLE_HOLE: Final = _define_kind(
    "possible-hole",
    Weight.INCONCLUSIVE,
    "A compacted log may have a hole",
    "{brokers} lacks {offsets} above the cleaner's checkpoint: either compaction was interrupted, or the end of a"
    " segment was lost",
)
NO_MARK: Final = _define_kind(
    "no-high-watermark",
    Weight.INCONCLUSIVE,
    "No high watermark is stored",
    "no high watermark is stored on {brokers}, so it is unknown what was committed",
)
EITHER: Final = _define_kind(
    "either-may-be-committed",
    Weight.INCONCLUSIVE,
    "It is unknown which records were committed",
    "records were committed at {offsets}, but they may not be those on {brokers}",
)
UNCONFIRMED: Final = _define_kind(
    "may-be-acknowledged",
    Weight.INCONCLUSIVE,
    "Records above the stored high watermark may have been acknowledged",
    "{brokers} can be elected and lacks {offsets}, above the stored high watermark",
)
ONLY_IN_STRAY: Final = _define_kind(
    "only-in-stray-folder",
    Weight.INCONCLUSIVE,
    "Records are only in a folder that Kafka does not use",
    "{file} has {offsets}, which no given replica has and which may have been acknowledged",
)
BEHIND_DAMAGE: Final = _define_kind(
    "only-behind-damage",
    Weight.INCONCLUSIVE,
    "Records are only behind the damage in a segment",
    "{file} has {offsets} behind the damage, which no given replica has and which may have been acknowledged",
)
LEFTOVER_ELR: Final = _define_kind(
    "disabled-elr",
    Weight.INCONCLUSIVE,
    "The ELR feature was switched off while in use",
    "{detail}",
)
TAIL: Final = _define_kind(
    "torn-tail",
    Weight.REMARK,
    "Recovery will truncate an incomplete tail",
    "the log of {brokers} ends at offset {end} with {detail}, which recovery truncates",
)
EMPTY: Final = _define_kind(
    "empty-replica",
    Weight.REMARK,
    "A replica will start empty",
    "{brokers} has no copy of this partition and will start empty",
)
STRAY: Final = _define_kind(
    "stray-replica", Weight.REMARK, "Stray replicas were ignored", "{file} on {brokers} is a stray: it {detail}"
)
PAST_ELECTION: Final = _define_kind(
    "unclean-election",
    Weight.REMARK,
    "An earlier unclean election may have lost records",
    "{brokers} was elected uncleanly at metadata offset {detail}, which may have lost records",
)
REMARK: Final = _define_kind("remark", Weight.REMARK, "Other notes", "{detail}")
#: Damage that replication does not repair.
LASTING: Final = (HOLE, CORRUPT, DISORDER)
#: Unknowns that the choice of a leader settles.
SETTLED_BY_ELECTION: Final = (SETTING, UNCONFIRMED, LEFTOVER_ELR)
#: All kinds, the worst first.
KINDS: Final = (
    *(NO_FOLDER, NOWHERE, FUTURE_LOG, DIVERGED_BELOW, SAME_EPOCH, HOLE, CORRUPT, MISSING),
    *(BEHIND, CUT_LOG, DIVERGED, CACHE, AHEAD, DISORDER),
    *(NOT_JUDGED, UNREADABLE, SETTING, LEFTOVER_ELR, POSSIBLE_HOLE, NO_MARK, EITHER, UNCONFIRMED),
    *(ONLY_IN_STRAY, BEHIND_DAMAGE),
    *(TAIL, EMPTY, STRAY, PAST_ELECTION, REMARK),
)
