"""A partition as frames, drawn like those of a trace: as it is on disk, and as truncated under a given leader."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from typing import Final

from tidegauge.checker._explain.frames import DrawnLane, Frame, Timeline
from tidegauge.checker._operations.disk.findings import Diagnosis, Leading
from tidegauge.checker._operations.disk.judgements import brokers_text
from tidegauge.checker._operations.disk.partitions import Block, Partition, Ranks
from tidegauge.checker._operations.disk.wording import leading_text
from tidegauge.model.language.drawing import Badge, CellText, Lane, Mark, Role

PARTED: Final = "≠"
ON_DISK: Final = "On disk."
_DELETED: Final = CellText("deleted")
_MISSING: Final = CellText("missing")


def timeline_of(diagnosis: Diagnosis, partition: Partition, leaders: tuple[int, ...] = ()) -> Timeline:
    """Frame 0 is what there is; each further one is what comes of it if one of `leaders` leads."""
    drawer = _Drawer(diagnosis, partition)
    led = [each for each in diagnosis.leading if each.leader in leaders]
    frames = (
        Frame(0, "", ON_DISK, tuple(map(drawer.on_disk, partition.replicas)), ()),
        *(
            Frame(
                number, "", leading_text(each), tuple(drawer.led_by(each, broker) for broker in partition.replicas), ()
            )
            for number, each in enumerate(led, start=1)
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
        return self.partition.ranks

    @cached_property
    def offsets(self) -> tuple[int, ...]:
        """Where blocks begin, from the first record on that any broker has."""
        first = min(*self.partition.starts.values(), *(replica.start for replica in self.partition.replicas.values()))
        return tuple(offset for offset in self._ranks.offsets if offset >= first)

    def _position(self, offset: int) -> int:
        return sum(start < offset for start in self.offsets)

    def on_disk(self, broker: int) -> DrawnLane:
        """A broker's log, and what the controller had it for."""
        replica = self.partition.replicas[broker]
        start = self.partition.starts[broker]
        gone = (_DELETED if at < start else _MISSING for at in self.offsets if at < replica.start)
        cells = (*gone, *(self._cell(broker, block) for block in self.partition.blocks(broker, self._ranks)))
        return DrawnLane(Lane(str(broker), cells, self._marks(broker), tuple(self._badges(broker))))

    def _cell(self, broker: int, block: Block) -> CellText:
        last = block.end - 1
        text = f"{block.start:,}" if block.start == last else f"{block.start:,}–{last:,}"
        replicas = self.partition.replicas
        if not replicas[broker].holds(block.start, block.end):
            return _MISSING
        holding = [other for other in replicas if other != broker and replicas[other].log.end >= block.end]
        is_apart = any(self.partition.same_until(broker, other) < block.end for other in holding)
        mark, meaning = (PARTED, "differs between replicas") if is_apart else ("", "")
        return CellText(text, self._ranks.epoch(block.epoch), f"e{block.epoch}", mark, meaning)

    def _marks(self, broker: int) -> tuple[Mark, ...]:
        known = self.partition.replicas[broker].high_watermark
        if known is None:
            return ()
        return (Mark(self._position(known), "high watermark", "HW"),)

    def _badges(self, broker: int) -> Iterator[Badge]:
        if self.diagnosis.history:
            now = self.diagnosis.history[-1].registration
            if now.leader == broker:
                yield Badge("leader", Role.LEADER)
            places = {"ISR": now.isr, "ELR": now.elr, "last known leader": now.last_known}
            yield from (Badge(name, Role.MEMBER) for name, members in places.items() if broker in members)
        replica = self.partition.replicas[broker]
        if replica.is_absent or broker in self.diagnosis.offline:
            yield Badge("empty" if replica.is_absent else "offline", Role.STALE)
        is_clean = self.diagnosis.clean.get(broker, replica.clean_stop is not None)
        yield Badge("clean shutdown") if is_clean else Badge("unclean shutdown", Role.STALE)

    def led_by(self, leading: Leading, broker: int) -> DrawnLane:
        """The lane after the broker has started and truncated its log as `leading` predicts."""
        lane = self.on_disk(broker).lane
        cells = lane.cells or ()
        if broker == leading.leader:
            return DrawnLane(Lane(lane.name, cells, lane.marks, (Badge("leader", Role.LEADER),)))
        left = cells[: self._position(leading.cuts[broker])]
        badge = Badge(f"truncates to {leading.cuts[broker]:,}" if len(left) < len(cells) else "no truncation")
        return DrawnLane(Lane(lane.name, left, lane.marks, (badge,)), dropped=cells[len(left) :])
