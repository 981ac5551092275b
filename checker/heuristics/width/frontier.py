"""The queue of states that wait to be expanded in width search, the heuristic search for deep counterexamples.

`search_pass.py` groups states into partitions by the set of lemmas that are false in them, since more lemmas fail on
the way to a violation. Partitions with the same number of false lemmas form a level. The queue shares the work evenly
among levels and then among their partitions, so that a few promising states are not swamped by many ordinary states.
"""

from __future__ import annotations

from collections import defaultdict, deque
from collections.abc import Iterable
from heapq import heappop, heappush, heapreplace

from tidegauge.checker.heuristics.width.tables import FALSE_COUNT_MASK


class Frontier:
    """A priority queue of integer entries, in which a lower entry stands for a shallower state.

    A partition is an integer too, whose low bits hold its number of false lemmas.
    """

    def __init__(self) -> None:
        # A heap of entries for each partition.
        self._entries: defaultdict[int, list[int]] = defaultdict(list)
        # How many states a partition had expanded when it last ran empty.
        self._saved_expansion_counts: dict[int, int] = {}
        # For each level, a heap of its nonempty partitions as (states expanded, partition).
        self._levels: defaultdict[int, list[tuple[int, int]]] = defaultdict(list)
        # The nonempty levels, in the order of their turns. These are the same lists as in `_levels`.
        self._round_robin: deque[list[tuple[int, int]]] = deque()

    @property
    def partition_count(self) -> int:
        return len(self._entries)

    def add(self, partitions: Iterable[int], entries: Iterable[int]) -> None:
        for partition, entry in zip(partitions, entries, strict=True):
            partition_entries = self._entries[partition]
            # An empty partition rejoins its level with its old count, so that running empty gains it no extra turns.
            if not partition_entries:
                level = self._levels[partition & FALSE_COUNT_MASK]
                if not level:
                    self._round_robin.append(level)
                heappush(level, (self._saved_expansion_counts.get(partition, 0), partition))
            heappush(partition_entries, entry)

    def take(self, limit: int) -> list[int]:
        """Remove up to `limit` entries. Each level in turn gives the lowest entry of its least expanded partition."""
        entries: list[int] = []
        while self._round_robin and len(entries) < limit:
            level = self._round_robin.popleft()
            expansion_count, partition = level[0]
            partition_entries = self._entries[partition]
            if self._round_robin or len(level) > 1:
                turns = 1
                entries.append(heappop(partition_entries))
            else:  # the only partition gets every turn, as in a design that breaks no lemma
                turns = min(limit - len(entries), len(partition_entries))
                entries += map(heappop, [partition_entries] * turns)
            if partition_entries:
                heapreplace(level, (expansion_count + turns, partition))
            else:
                self._saved_expansion_counts[partition] = heappop(level)[0] + turns
            if level:
                self._round_robin.append(level)
        return entries
