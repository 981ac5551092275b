"""The loops that recompute and filter the edges of a finished search.

A search keeps only one edge into each state. To get the others, `find_edges` takes the steps of stored states again,
and looks up where they lead. An edge costs as much as it did the first time, and only the requested ones are computed.

A graph is in *compressed rows*: the edges of node i lead to `targets[starts[i] : starts[i + 1]]`. `core/edges.py` calls
these loops, and `arrays.py` describes their arguments. `kernels.py` says how to read a kernel, and how a state is
looked up.

In short: this is Python only in form, and is translated to machine code. An array is an address, so `read_32(a, i)` is
`a[i]` for items of 32 bits. `EMPTY` and `ONE` are the unsigned 0 and 1. A *candidate* is a successor in the `batch`. A
slot of the hash table has a *tag*, which is half of a hash, and under the mask `INDEX` a state's row plus one.
"""

from __future__ import annotations

from typing import Any, Final

import numpy as np

from tidegauge.checker._core.compile.translator.functions import kernel, part, text_of
from tidegauge.checker._core.explore.core.arrays import Choice, Links, Ways
from tidegauge.checker._core.explore.kernels.intrinsics import (
    call_expand,
    memory,
    read,
    read_16,
    read_32,
    write,
    write_16,
    write_32,
)
from tidegauge.checker._core.explore.kernels.kernels import (
    AHEAD,
    EMPTY,
    INDEX,
    ONE,
    are_equal,
    as_candidates,
    canonicalise,
    examples,
    find_state,
    prefetch_rows,
)

_WORD_BYTES: Final = 8
_read_8, _write_8 = memory(8)


@part
def _row_of(table: Any, rows: Any, batch: Any, candidate: Any, width: Any) -> Any:
    """The row that holds a candidate: nearly always the one that was prefetched."""
    words = np.uint64(len(width))
    row = read(batch.rows, candidate)
    if read(batch.tagged, candidate) == EMPTY or not are_equal(
        rows.words, row * words, batch.words, candidate * words, width
    ):
        place = find_state(table, rows, batch, candidate, width)
        row = (read(table.slots, place) & INDEX) - ONE
    return row


@kernel
def find_edges(
    functions: Any, table: Any, rows: Any, batch: Any, most: Any, links: Any, first: Any, end: Any, each: Any
) -> Any:
    """Write the edges of the sources from `first` up to `end`, except self-loops, and return their number.

    At most `each` steps of a source are considered. A batch has `most` successors.
    """
    width = functions.width
    written = np.int64(0)
    size_of_state = len(width) * _WORD_BYTES
    while first < end:
        # Fill a batch with the successors of the next sources, and then look them all up.
        size = 0
        while first < end and size < most:
            state = rows.words + np.int64(read_32(links.sources, np.uint64(first))) * size_of_state
            successors = batch.words + size * size_of_state
            # The number of a step takes two bytes.
            taken = min(call_expand(functions.expand, state, successors, batch.steps + size * 2), each)
            for i in range(taken):
                write_32(batch.parents, np.uint64(size + i), first)
            size += taken
            first += 1
        canonicalise(functions, batch, size)
        prefetch_rows(table, rows, as_candidates(batch, batch.words, size, width), size, width, AHEAD)
        for i in range(size):
            candidate = np.uint64(i)
            place = np.uint64(written)
            parent = np.uint64(read_32(batch.parents, candidate))
            target = _row_of(table, rows, batch, candidate, width)
            write_32(links.targets, place, target)
            write_16(links.steps, place, read_16(batch.steps, candidate))
            # A self-loop is not counted, so the next edge overwrites it. That needs no branch.
            is_kept = np.int64(target != np.uint64(read_32(links.sources, parent)))
            write_32(links.counts, parent, np.int64(read_32(links.counts, parent)) + is_kept)
            written += is_kept
    return written


@kernel
def choose_edges(choice: Any, nodes: Any) -> Any:
    """Copy the wanted edges among the wanted nodes, only the first of any parallel ones, and return their number."""
    written = np.int64(0)
    for node in range(nodes):
        place = np.uint64(node)
        write(choice.chosen_starts, place, np.uint64(written))
        if _read_8(choice.nodes, place) != 0:
            for edge in range(np.int64(read(choice.starts, place)), np.int64(read(choice.starts, place + ONE))):
                target = read_32(choice.targets, np.uint64(edge))
                if _read_8(choice.wanted, np.uint64(edge)) != 0 and _read_8(choice.nodes, np.uint64(target)) != 0:
                    write_32(choice.chosen_targets, np.uint64(written), target)
                    # `met` has the last node with an edge to each target. A parallel edge is not counted.
                    written += np.int64(read_32(choice.met, np.uint64(target)) != place)
                    write_32(choice.met, np.uint64(target), np.uint32(node))
    write(choice.chosen_starts, np.uint64(nodes), np.uint64(written))
    return written


@kernel
def mark_sources(ways: Any, place: Any, direction: Any, count: Any) -> Any:
    """Mark each source that has an edge to a marked state, and return how many were marked.

    It visits `count` rows from `place` on, in the `direction` 1 or -1. A new mark counts for the rows that follow.
    """
    found = np.int64(0)
    for _ in range(count):
        state = np.uint64(read_32(ways.sources, np.uint64(place)))
        if _read_8(ways.marked, state) == 0:
            edge = np.int64(read(ways.starts, np.uint64(place)))
            end = np.int64(read(ways.starts, np.uint64(place + 1)))
            # Skip to its first edge that leads to a marked state.
            while edge < end and _read_8(ways.marked, np.uint64(read_32(ways.targets, np.uint64(edge)))) == 0:
                edge += 1
            if edge < end:
                _write_8(ways.marked, state, np.uint8(1))
                found += 1
        place += direction
    return found


def source(words: int) -> str:
    """The kernel in LLVM IR, for states of this many words."""
    functions, table, rows, batch, _ = examples(words)
    links = Links(0, 0, 0, 0)
    choice = Choice(*[0] * len(Choice._fields))
    ways = Ways(0, 0, 0, 0)
    finding = {find_edges: (functions, table, rows, batch, 0, links, 0, 0, 0)}
    # `compat` wraps `mark_sources` to accept an older keyword, and `py_func` is the kernel itself.
    return text_of({**finding, choose_edges: (choice, 0), mark_sources.py_func: (ways, 0, 0, 0)})
