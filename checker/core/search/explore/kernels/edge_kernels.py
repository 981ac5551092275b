"""The compiled loops that recompute, filter and follow the edges of a finished search, for liveness checking.

To find the states that can never elect a leader again, a liveness check needs the graph of all steps. But a search
keeps only one edge into each state. So `find_edges` takes the steps of stored states again, and looks up where they
lead. `choose_edges` cuts out the subgraph in which to look for cycles. `mark_sources` works backwards from the states
that have a leader, to find all that can get one.

A graph is two arrays, and the edges of node i lead to `targets[starts[i] : starts[i + 1]]`. So the edges 0 -> 1, 0 -> 2
and 2 -> 0 are `starts = [0, 2, 2, 3]` and `targets = [1, 2, 0]`. The caller, `core/edges.py`, allocates all arrays.

This code never runs as Python. Each `@kernel` is translated to machine code, with each `@part` inlined. An array is an
address, so `read_32(a, i)` is `a[i]` for items of 32 bits. `EMPTY` and `ONE` are the unsigned 0 and 1, and `len(width)`
is the number of words in a state.
"""

from __future__ import annotations

from typing import Any, Final

import numpy as np

from tidegauge.checker.core.search.compile.translator.functions import kernel, part, text_of
from tidegauge.checker.core.search.explore.core.arrays import Choice, Links, Ways
from tidegauge.checker.core.search.explore.kernels.intrinsics import (
    call_expand,
    memory,
    read,
    read_16,
    read_32,
    write,
    write_16,
    write_32,
)
from tidegauge.checker.core.search.explore.kernels.kernels import (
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
    """Compute the edges from the states `links.sources[first:end]`, and return their number.

    A step that changes nothing is no progress, and gives no edge.

    functions     the model's compiled code, whose `expand` writes a state's successors
    table, rows   the search's hash table and stored states, which must include every successor
    batch         scratch arrays, in which about `most` successors are looked up together
    links         gets each edge in `targets` and `steps`, and each source's number of edges in `counts` (zero on entry)
    each          a limit on the steps of one source; by default the caller sets it so high that none is dropped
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
    """Copy a subgraph of a graph with this many `nodes`, and return the number of its edges.

    Of several edges from one node to another, only the first is kept, since scipy's search for strongly connected
    components would not terminate on them. `choice` has these arrays:

    starts, targets                 the whole graph
    nodes, wanted                   a flag for each node and for each edge, set if it is to be kept
    met                             for each target, the last node with an edge to it; on entry 2**32 - 1, for none
    chosen_starts, chosen_targets   the result, in which nodes keep their numbers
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
                    # A second edge to the same target is not counted, so the next edge overwrites it.
                    edge_count += np.int64(read_32(choice.met, np.uint64(target)) != node_index)
                    write_32(choice.met, np.uint64(target), np.uint32(node))
    write(choice.chosen_starts, np.uint64(nodes), np.uint64(edge_count))
    return edge_count


@kernel
def mark_sources(ways: Any, place: Any, direction: Any, count: Any) -> Any:
    """Make one pass that marks each state with an edge to a marked state, and return the number of new marks.

    `ways.marked` flags the states that are known to reach the goal. `ways.starts` and `ways.targets` have the edges of
    the states in `ways.sources`. The pass visits `count` of those, from index `place` on, in the `direction` 1 or -1.

    In the chain 0 -> 1 -> 2 with 2 marked, a backward pass marks both others, and a forward pass only 1. Edges also
    lead to lower numbers, so the caller alternates the direction.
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
    links = Links(sources=0, counts=0, targets=0, steps=0)
    choice = Choice(*[0] * len(Choice._fields))
    ways = Ways(sources=0, starts=0, targets=0, marked=0)
    find_signature = {find_edges: (functions, table, rows, batch, 0, links, 0, 0, 0)}
    return text_of({**find_signature, choose_edges: (choice, 0), mark_sources: (ways, 0, 0, 0)})
