"""The compiled loops that recompute, filter and follow the edges of a finished search, for liveness checking.

A search keeps only one edge into each state. To get the other edges, `find_edges` takes the steps of stored states
again, and looks up the successors in the search's hash table. That costs as much as it did the first time, so only the
requested edges are computed. `core/edges.py` calls these loops.

A graph is in compressed sparse rows: the edges of node i lead to `targets[starts[i] : starts[i + 1]]`.

This code never runs as Python. Each `@kernel` is translated to machine code, with each `@part` inlined. An array is an
address, so `read_32(a, i)` is `a[i]` for items of 32 bits. `EMPTY` and `ONE` are the unsigned 0 and 1, and `len(width)`
is the number of words in a state.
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
    EMPTY,
    LOOKAHEAD,
    LOW_HALF,
    ONE,
    are_states_equal,
    as_candidates,
    canonicalise,
    examples,
    find_slot,
    prefetch_rows,
)

_WORD_BYTES: Final = 8
_read_8, _write_8 = memory(8)


@part
def _find_row(table: Any, rows: Any, batch: Any, candidate: Any, width: Any) -> Any:
    """Return the row in which the search stored a successor, given its index `candidate` in the batch.

    That is nearly always the row that was prefetched because its hash matched (`tagged`).
    """
    word_count = np.uint64(len(width))
    row = read(batch.rows, candidate)
    if read(batch.tagged, candidate) == EMPTY or not are_states_equal(
        rows.words, row * word_count, batch.words, candidate * word_count, width
    ):
        slot_index = find_slot(table, rows, batch, candidate, width)
        # The lower half of a slot has the state's row plus one.
        row = (read(table.slots, slot_index) & LOW_HALF) - ONE
    return row


@kernel
def find_edges(
    functions: Any, table: Any, rows: Any, batch: Any, most: Any, links: Any, first: Any, end: Any, each: Any
) -> Any:
    """Write the edges from `links.sources[first:end]` into `links`, except self-loops, and return their number.

    At most `each` steps of a source are considered, and about `most` successors are looked up at a time.
    """
    width = functions.width
    edge_count = np.int64(0)
    state_bytes = len(width) * _WORD_BYTES
    while first < end:
        # Fill a batch with the successors of the next sources, and then look them all up.
        batch_size = 0
        while first < end and batch_size < most:
            state = rows.words + np.int64(read_32(links.sources, np.uint64(first))) * state_bytes
            successors = batch.words + batch_size * state_bytes
            # The number of a step takes two bytes.
            successor_count = min(call_expand(functions.expand, state, successors, batch.steps + batch_size * 2), each)
            for i in range(successor_count):
                write_32(batch.parents, np.uint64(batch_size + i), first)
            batch_size += successor_count
            first += 1
        # Replace each successor by the representative that the search stored under symmetry, and hash it. The prefetch
        # then leaves each successor's likely row in `batch.rows`.
        canonicalise(functions, batch, batch_size)
        prefetch_rows(table, rows, as_candidates(batch, batch.words, batch_size, width), batch_size, width, LOOKAHEAD)
        for i in range(batch_size):
            candidate = np.uint64(i)
            edge = np.uint64(edge_count)
            parent = np.uint64(read_32(batch.parents, candidate))
            target = _find_row(table, rows, batch, candidate, width)
            write_32(links.targets, edge, target)
            write_16(links.steps, edge, read_16(batch.steps, candidate))
            # A self-loop is not counted, so the next edge overwrites it. That needs no branch.
            is_kept = np.int64(target != np.uint64(read_32(links.sources, parent)))
            write_32(links.counts, parent, np.int64(read_32(links.counts, parent)) + is_kept)
            edge_count += is_kept
    return edge_count


@kernel
def choose_edges(choice: Any, nodes: Any) -> Any:
    """Copy a subgraph to the `chosen_` arrays of `choice`, and return the number of its edges.

    It has the nodes and edges that `choice.nodes` and `choice.wanted` mark, but only the first of any parallel edges.
    """
    edge_count = np.int64(0)
    for node in range(nodes):
        node_index = np.uint64(node)
        write(choice.chosen_starts, node_index, np.uint64(edge_count))
        if _read_8(choice.nodes, node_index) != 0:
            for edge in range(
                np.int64(read(choice.starts, node_index)), np.int64(read(choice.starts, node_index + ONE))
            ):
                target = read_32(choice.targets, np.uint64(edge))
                if _read_8(choice.wanted, np.uint64(edge)) != 0 and _read_8(choice.nodes, np.uint64(target)) != 0:
                    write_32(choice.chosen_targets, np.uint64(edge_count), target)
                    # `met` has the last node with an edge to each target. A parallel edge is not counted.
                    edge_count += np.int64(read_32(choice.met, np.uint64(target)) != node_index)
                    write_32(choice.met, np.uint64(target), np.uint32(node))
    write(choice.chosen_starts, np.uint64(nodes), np.uint64(edge_count))
    return edge_count


@kernel
def mark_sources(ways: Any, place: Any, direction: Any, count: Any) -> Any:
    """Mark each source of the graph `ways` that has an edge to a marked state, and return how many were marked.

    Visit `count` sources from index `place` on, in the `direction` 1 or -1. A new mark counts for the sources that
    follow.
    """
    marked_count = np.int64(0)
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
                marked_count += 1
        place += direction
    return marked_count


def source(words: int) -> str:
    """Return the kernels' LLVM IR for states of this many words. The example arguments only give the types."""
    functions, table, rows, batch, _ = examples(words)
    links = Links(0, 0, 0, 0)
    choice = Choice(*[0] * len(Choice._fields))
    ways = Ways(0, 0, 0, 0)
    find_signature = {find_edges: (functions, table, rows, batch, 0, links, 0, 0, 0)}
    # `compat` wraps `mark_sources` to accept an older keyword, and `py_func` is the kernel itself.
    return text_of({**find_signature, choose_edges: (choice, 0), mark_sources.py_func: (ways, 0, 0, 0)})
