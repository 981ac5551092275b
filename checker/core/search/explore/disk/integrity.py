"""Detects damage in a checkpoint's files. Resuming from wrong data would skip states, and could miss a violation.

`checkpoint.py` stores `checksums` in each `Mark`, the record of a search's progress that says how many bytes of each
file count. Before it resumes from a mark, it asks for the `damage`.

The visited states are divided into shards, with a file each. The frontier, the level that is being expanded, is stored
again in a file of its own. The first checkpoint format had no checksums, so there the two copies are compared instead.
"""

from __future__ import annotations

import zlib
from bisect import bisect_left
from pathlib import Path
from typing import Any, Final

from tidegauge.checker.core.search.explore.disk.marks import Mark

_CHUNK_BYTES: Final = 2**20


def checksums(folder: Path, mark: Mark, seed: int, previous: Mark | None = None) -> tuple[int, ...]:
    """Return a CRC-32 of each file, beginning with `seed`, as far as the mark counts the file.

    Files only grow, so only what was added since the `previous` mark is read.
    """
    previous_by_file = {}
    if previous is not None and previous.checksums:
        for (name, size), crc in zip(previous.sizes.items(), previous.checksums, strict=True):
            previous_by_file[name] = size, crc
    crcs = []
    for name, size in mark.sizes.items():
        start, crc = previous_by_file.get(name, (0, seed))
        crcs.append(_extend_crc(folder / name, start, crc, size))
    return tuple(crcs)


def _extend_crc(path: Path, start: int, crc: int, end: int) -> int:
    """Extend a CRC by the file's bytes from `start` up to `end`."""
    with path.open("rb") as file:
        file.seek(start)
        for position in range(start, end, _CHUNK_BYTES):
            crc = zlib.crc32(file.read(min(_CHUNK_BYTES, end - position)), crc)
    return crc


def damage(folder: Path, mark: Mark, seed: int) -> str | None:
    """Describe what is wrong with the files of a mark, or return None if no damage is found."""
    if mark.checksums:
        files = zip(mark.sizes, mark.checksums, checksums(folder, mark, seed), strict=True)
        return next(
            (f"{name} does not match its checksum" for name, expected, actual in files if expected != actual), None
        )
    # `mark.whole` is set only in a distributed search. There the frontier's states are in the shards of other
    # processes, so they cannot be compared.
    if mark.whole or _frontier_is_in_shards(folder, mark):
        return None
    return f"frontier-{mark.start} does not match the visited states"


def _frontier_is_in_shards(folder: Path, mark: Mark) -> bool:
    """Return whether the frontier has the same states as the last rows of the shards."""
    import numpy as np

    def map_states(name: str, count: int) -> Any:
        """Map a file, with each state as one string of bytes, so that states can be sorted."""
        return np.memmap(folder / name, f"S{8 * mark.words}", "r", shape=count)

    def is_in_frontier(row: bytes) -> bool:
        return bool(frontier.searchsorted(row) < frontier.searchsorted(row, "right"))

    # The frontier has the states from `start` up to `end`, and `kept` has the number of states in each shard.
    frontier = np.sort(map_states(f"frontier-{mark.start}", mark.end - mark.start))
    shards = [map_states(f"states-{number}", shard_size) for number, shard_size in enumerate(mark.kept) if shard_size]
    # A shard's rows are in the order of their levels, so bisection finds where those of the frontier begin.
    tails = np.concatenate([shard[bisect_left(shard, True, key=is_in_frontier) :] for shard in shards])
    tails.sort()
    return bool(np.array_equal(frontier, tails))
