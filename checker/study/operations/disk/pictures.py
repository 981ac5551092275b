"""Draws a partition's logs for the reports of `tidegauge disk`: as they are on disk, and after a given broker is
elected.

Real logs are too long to draw record by record. So all are cut into blocks at the same offsets, wherever something
changes in any of them. If two brokers agree on 500 records and then differ, the picture is roughly:

    1   [0–499 e0] [500–599 e1 ≠]
    2   [0–499 e0] [500–599 e0 ≠]

Here e0 is epoch 0. A second picture, for the election of broker 1, says that broker 2 "truncates to 500".

The result is a `Timeline`, so that the renderers of counterexamples can show it. A `Frame` is one picture, a `Lane` is
a broker's row, and a `Badge` is a label on that row. The `Partition` has the logs as read from disk. The `Diagnosis`
has the predictions: a `Leading` for each possible leader, whose `cuts` say where the followers truncate.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from typing import Final

from tidegauge.checker.explain.frames import DrawnLane, Frame, Timeline
from tidegauge.checker.study.operations.disk.findings import Diagnosis, Leading
from tidegauge.checker.study.operations.disk.judgements import brokers_text
from tidegauge.checker.study.operations.disk.partitions import Block, Partition, Ranks
from tidegauge.checker.study.operations.disk.wording import leading_text
from tidegauge.model.language.drawing import Badge, CellText, Lane, Mark, Role

# marks a block in which the logs differ
PARTED: Final = "≠"
ON_DISK: Final = "On disk."
_DELETED: Final = CellText("deleted")
_MISSING: Final = CellText("missing")


def timeline_of(diagnosis: Diagnosis, partition: Partition, leaders: tuple[int, ...] = ()) -> Timeline:
    """Return frame 0 with the logs on disk, and a further frame for the election of each of `leaders`."""
    drawer = _Drawer(diagnosis, partition)
    elections = [election for election in diagnosis.leading if election.leader in leaders]
    # The empty arguments of `Frame` and `Timeline` are parts that only a counterexample has.
    frames = (
        Frame(0, "", ON_DISK, tuple(map(drawer.draw_on_disk, partition.replicas)), ()),
        *(
            Frame(
                number,
                "",
                leading_text(election),
                tuple(drawer.draw_after_election(election, broker) for broker in partition.replicas),
                (),
            )
            for number, election in enumerate(elections, start=1)
        ),
    )
    heading = f"{diagnosis.name} on {brokers_text(tuple(partition.replicas))}"
    return Timeline(heading, diagnosis.name, frames, "", "", None, drawer.offsets)


@dataclass(frozen=True)
class _Drawer:
    diagnosis: Diagnosis
    partition: Partition

    @cached_property
    def _ranks(self) -> Ranks:
        """The sorted offsets at which blocks begin or end, and the sorted epochs of all logs."""
        return self.partition.ranks

    @cached_property
    def offsets(self) -> tuple[int, ...]:
        """Where blocks begin, from the first record on that any broker has."""
        first_offset = min(
            *self.partition.starts.values(), *(replica.start for replica in self.partition.replicas.values())
        )
        return tuple(offset for offset in self._ranks.offsets if offset >= first_offset)

    def _position(self, offset: int) -> int:
        """Return the number of blocks that begin below the offset."""
        return sum(start < offset for start in self.offsets)

    def draw_on_disk(self, broker: int) -> DrawnLane:
        """Draw a broker's log, with its high watermark and its roles according to the controller."""
        replica = self.partition.replicas[broker]
        # Fill the row up to the log's first record. Records below this offset were removed on purpose.
        deleted_below = self.partition.starts[broker]
        absent_cells = (
            _DELETED if offset < deleted_below else _MISSING for offset in self.offsets if offset < replica.start
        )
        cells = (
            *absent_cells,
            *(self._draw_block(broker, block) for block in self.partition.blocks(broker, self._ranks)),
        )
        return DrawnLane(Lane(str(broker), cells, self._marks(broker), tuple(self._badges(broker))))

    def _draw_block(self, broker: int, block: Block) -> CellText:
        """Label a block with its offsets and epoch, or as missing if it is a hole in the log."""
        last_offset = block.end - 1
        text = f"{block.start:,}" if block.start == last_offset else f"{block.start:,}–{last_offset:,}"
        replicas = self.partition.replicas
        if not replicas[broker].holds(block.start, block.end):
            return _MISSING
        # Mark the block if another log is long enough to have it, but diverges from this log before the block ends.
        peers = [peer for peer in replicas if peer != broker and replicas[peer].log.end >= block.end]
        differs = any(self.partition.same_until(broker, peer) < block.end for peer in peers)
        mark, meaning = (PARTED, "differs between replicas") if differs else ("", "")
        return CellText(text, self._ranks.epoch(block.epoch), f"e{block.epoch}", mark, meaning)

    def _marks(self, broker: int) -> tuple[Mark, ...]:
        high_watermark = self.partition.replicas[broker].high_watermark
        if high_watermark is None:
            return ()
        return (Mark(self._position(high_watermark), "high watermark", "HW"),)

    def _badges(self, broker: int) -> Iterator[Badge]:
        if self.diagnosis.history:
            # The partition's latest state in the controller's metadata. ELR stands for eligible leader replicas.
            registration = self.diagnosis.history[-1].registration
            if registration.leader == broker:
                yield Badge("leader", Role.LEADER)
            roles = {"ISR": registration.isr, "ELR": registration.elr, "last known leader": registration.last_known}
            yield from (Badge(name, Role.MEMBER) for name, members in roles.items() if broker in members)
        replica = self.partition.replicas[broker]
        if replica.is_absent or broker in self.diagnosis.offline:
            yield Badge("empty" if replica.is_absent else "offline", Role.STALE)
        # Prefer the prediction of how the shutdown will count. Without one, go by what the disk says.
        is_clean = self.diagnosis.clean.get(broker, replica.clean_stop is not None)
        yield Badge("clean shutdown") if is_clean else Badge("unclean shutdown", Role.STALE)

    def draw_after_election(self, election: Leading, broker: int) -> DrawnLane:
        """Draw a broker's log after the broker has started and truncated."""
        lane = self.draw_on_disk(broker).lane
        cells = lane.cells or ()
        if broker == election.leader:
            return DrawnLane(Lane(lane.name, cells, lane.marks, (Badge("leader", Role.LEADER),)))
        kept_cells = cells[: self._position(election.cuts[broker])]
        badge = Badge(f"truncates to {election.cuts[broker]:,}" if len(kept_cells) < len(cells) else "no truncation")
        return DrawnLane(Lane(lane.name, kept_cells, lane.marks, (badge,)), dropped=cells[len(kept_cells) :])
