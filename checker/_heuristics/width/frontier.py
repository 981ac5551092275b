"""The order in which states are expanded."""

from __future__ import annotations

from collections import defaultdict, deque
from collections.abc import Iterable
from heapq import heappop, heappush, heapreplace

from tidegauge.checker._heuristics.width.tables import FALSE_LEMMAS


class Frontier:
    """The numbers of false lemmas take turns. Each gives the lowest entry of its least expanded partition."""

    def __init__(self) -> None:
        self._entries: defaultdict[int, list[int]] = defaultdict(list)
        self._expanded: dict[int, int] = {}
        self._levels: defaultdict[int, list[tuple[int, int]]] = defaultdict(list)
        self._turns: deque[list[tuple[int, int]]] = deque()

    @property
    def partitions(self) -> int:
        return len(self._entries)

    def add(self, partitions: Iterable[int], entries: Iterable[int]) -> None:
        for partition, entry in zip(partitions, entries, strict=True):
            waiting = self._entries[partition]
            if not waiting:
                level = self._levels[partition & FALSE_LEMMAS]
                if not level:
                    self._turns.append(level)
                heappush(level, (self._expanded.get(partition, 0), partition))
            heappush(waiting, entry)

    def take(self, most: int) -> list[int]:
        taken: list[int] = []
        while self._turns and len(taken) < most:
            level = self._turns.popleft()
            expanded, partition = level[0]
            waiting = self._entries[partition]
            taken.append(heappop(waiting))
            if waiting:
                heapreplace(level, (expanded + 1, partition))
            else:
                self._expanded[partition] = heappop(level)[0] + 1
            if level:
                self._turns.append(level)
        return taken
