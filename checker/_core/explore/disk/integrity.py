"""Detect damage in a checkpoint. Resuming from wrong rows would skip states, and could report a false `holds`.

A `Mark` says how many bytes of each file count. The visited states are in one file for each *shard*. The *frontier* is
the level that is being expanded, which has a file of its own too.
"""

from __future__ import annotations

import zlib
from bisect import bisect_left
from pathlib import Path
from typing import Any, Final

from tidegauge.checker._core.explore.disk.marks import Mark

_CHUNK: Final = 2**20


def checksums(folder: Path, mark: Mark, seed: int, previous: Mark | None = None) -> tuple[int, ...]:
    """A CRC-32 of each file, as far as the mark counts it.

    Files only grow, so only what was added since the `previous` mark is read.
    """
    known = {}
    if previous is not None and previous.checksums:
        for (name, size), crc in zip(previous.sizes.items(), previous.checksums, strict=True):
            known[name] = size, crc
    crcs = []
    for name, size in mark.sizes.items():
        start, crc = known.get(name, (0, seed))
        crcs.append(_extended(folder / name, start, crc, size))
    return tuple(crcs)


def _extended(path: Path, start: int, crc: int, end: int) -> int:
    """Extend a CRC by the file's bytes from `start` up to `end`."""
    with path.open("rb") as file:
        file.seek(start)
        for position in range(start, end, _CHUNK):
            crc = zlib.crc32(file.read(min(_CHUNK, end - position)), crc)
    return crc


def damage(folder: Path, mark: Mark, seed: int) -> str | None:
    """What is wrong with the files of a mark, if anything is."""
    if mark.checksums:
        files = zip(mark.sizes, mark.checksums, checksums(folder, mark, seed), strict=True)
        return next((f"{name} does not match its checksum" for name, wanted, actual in files if wanted != actual), None)
    # Only the mark of a cluster's member has `whole`. Its frontier is in other members' shards, and cannot be checked.
    if mark.whole or _frontier_is_in_shards(folder, mark):
        return None
    return f"frontier-{mark.start} does not match the visited states"


def _frontier_is_in_shards(folder: Path, mark: Mark) -> bool:
    """Whether the frontier equals the last rows of the shards. Format 1 has no checksums, but has this redundancy."""
    import numpy as np

    def rows(name: str, count: int) -> Any:
        """Map a file, with each state as one string of bytes, so that states can be sorted."""
        return np.memmap(folder / name, f"S{8 * mark.words}", "r", shape=count)

    def is_in_frontier(row: bytes) -> bool:
        return bool(frontier.searchsorted(row) < frontier.searchsorted(row, "right"))

    frontier = np.sort(rows(f"frontier-{mark.start}", mark.end - mark.start))
    shards = [rows(f"states-{number}", kept) for number, kept in enumerate(mark.kept) if kept]
    # A shard's rows are in the order of their levels, so bisection finds where those of the frontier begin.
    tails = np.concatenate([shard[bisect_left(shard, True, key=is_in_frontier) :] for shard in shards])
    tails.sort()
    return bool(np.array_equal(frontier, tails))
