"""The inner loops that help to guess a proof's missing lemmas, by evaluating conditions in 256 states at once.

A good lemma is true in all sampled reachable states, and false in the states from which the proof fails
(counterexamples to induction, or CTIs).

    below                 finds the gates that some conditions need
    on_table, on_state    evaluate those conditions
    sweep                 samples states by random walks
    scatter               varies a few CTIs into many
    extend                scores conditions that tell CTIs from samples
    novel                 picks the samples that show something new

Conditions are outputs (roots) of a circuit whose inputs are the bits of a state. Its `code` has rows of four 8-byte
words `(gate, condition, then, otherwise)`, so `(9, 4, -5, 6)` means `g9 = (not g5) if g4 else g6`. A gate's number with
such a sign is a literal. Most gates have one row, but an AND of many arguments has several. A `cone` is the code that
some roots need, with a row for each input first.

These functions are compiled through LLVM and called by `BatchCircuit.call_kernel`, so arrays are raw addresses:

    words_at(code)[4 * i]       the gate of row i
    load_block(values, gate)    that gate's 256 bits, of which each position (lane) belongs to another state
    broadcast(word)             a block of four copies of the word
"""

from __future__ import annotations

from typing import Any

from tidegauge.checker.core.search.compile.translator.functions import kernel, part, text_of
from tidegauge.checker.heuristics.learn.intrinsics import (
    broadcast,
    bytes_at,
    load_block,
    popcount_block,
    popcount_word,
    store_block,
    words_at,
)

_ROW_BYTES = 32
_STEP_BYTES = 48
# These must agree with `atoms.py` and `cubes.py`.
_MIN_ATOM_COST = 1000
_CTI_WORDS = 8  # one block for each of the two sets of counterexamples
_SOLVER_CTI_LANES = 255  # a mask of the first eight lanes, which hold the solver's own, unvaried CTIs
_PENALTIES_PER_SET = 257  # for 0 to 256 covered states


@part
def _literal_value(values: int, literal: int) -> Any:
    # The shift gives all ones for a negative literal, which inverts the block.
    return load_block(values, abs(literal)) ^ broadcast(literal >> 63)


@part
def _select_bits(condition: Any, then: Any, otherwise: Any) -> Any:
    """Return `then if condition else otherwise`, separately for each bit."""
    return otherwise ^ condition & (then ^ otherwise)


@part
def _evaluate_rows(values: int, code: int, begin: int, end: int) -> None:
    for index in range(begin, end):
        row = words_at(code + _ROW_BYTES * index)
        store_block(
            values,
            row[0],
            _select_bits(
                _literal_value(values, row[1]), _literal_value(values, row[2]), _literal_value(values, row[3])
            ),
        )


@kernel
def below(code: int, first_rows: int, roots: int, root_count: int, visited: int, out_rows: int) -> int:
    """List in `out_rows` the rows of code on which the roots depend, and return their number.

    `visited` is scratch space with a flag for each gate, and is left clear.

    This is a breadth-first search with `out_rows` as its queue. `first_rows` says where each gate's code begins.
    """
    row_count = 0
    cursor = -root_count
    while cursor < 4 * row_count:
        # The cursor first runs over the roots: -2 and -1 stand for roots 1 and 0, which is `~cursor`. From 0 on, it
        # stands for word `cursor % 4` of the row at position `cursor // 4` of the queue.
        literal = (
            words_at(roots)[~cursor]
            if cursor < 0
            else words_at(code)[4 * words_at(out_rows)[cursor >> 2] + (cursor & 3)]
        )
        gate = abs(literal)
        cursor += 1
        if not bytes_at(visited)[gate]:
            bytes_at(visited)[gate] = 1
            for row in range(words_at(first_rows)[gate], words_at(first_rows)[gate + 1]):
                words_at(out_rows)[row_count] = row
                row_count += 1
    # Clear the flags for the next call.
    for index in range(row_count):
        bytes_at(visited)[words_at(code)[4 * words_at(out_rows)[index]]] = 0
    return row_count


@kernel
def on_table(values: int, cone: Any, table: int, block_count: int, out: int) -> int:
    """Evaluate the roots in a table of states, 256 states at a time. `out` gets a row of blocks for each root."""
    code, input_count, row_count, roots, root_count = cone
    for block in range(block_count):
        # Load the inputs of the next 256 states. The table has a row of blocks for each input.
        for index in range(input_count):
            store_block(
                values, words_at(code)[4 * index], load_block(table, words_at(code)[4 * index] * block_count + block)
            )
        _evaluate_rows(values, code, input_count, row_count)
        for index in range(root_count):
            store_block(out, index * block_count + block, _literal_value(values, words_at(roots)[index]))
    return 0


@kernel
def on_state(values: int, cone: Any, state: int, out: int) -> int:
    """Evaluate the roots in one state, which has a byte for each input. `out` gets a byte for each root."""
    code, input_count, row_count, roots, root_count = cone
    for index in range(input_count):
        # Multiplying by -1 turns a 1 into all ones, so every lane gets the same state.
        store_block(values, words_at(code)[4 * index], broadcast(-1 * bytes_at(state)[words_at(code)[4 * index]]))
    _evaluate_rows(values, code, input_count, row_count)
    for index in range(root_count):
        # All lanes are equal, so the first word of the gate's block gives its value.
        bytes_at(out)[index] = (words_at(values)[4 * abs(words_at(roots)[index])] != 0) == (words_at(roots)[index] > 0)
    return 0


@kernel
def sweep(
    values: int,
    code: int,
    steps: int,
    order: int,
    step_count: int,
    offered_lanes: int,
    spending_lanes: int,
    next_values: int,
) -> int:
    """Advance 256 random walks by offering them the steps in `order`, one after another.

    `offered_lanes` has a mask for each offer, which is overwritten with the lanes that took the step. Only
    `spending_lanes` take a step that uses up a bounded resource, such as the number of crashes.

    Each entry of `steps` has six words:

        0, 1      the literals "the step is enabled" and "it uses up a resource"
        2 to 3    the range of rows that compute those two literals
        3 to 4    the rows that compute the new values
        4 to 5    the writes, each a row `(input, 0, new value, 0)`
    """
    for index in range(step_count):
        step = words_at(steps + _STEP_BYTES * words_at(order)[index])
        guard = step[0]
        spends_resource = step[1]
        _evaluate_rows(values, code, step[2], step[3])
        affordable_lanes = load_block(spending_lanes, index) | _literal_value(values, -spends_resource)
        # A walk takes the step if it is offered, enabled, and either free or allowed to use up the resource.
        taking_lanes = load_block(offered_lanes, index) & _literal_value(values, guard) & affordable_lanes
        store_block(offered_lanes, index, taking_lanes)
        if popcount_block(taking_lanes):
            _evaluate_rows(values, code, step[3], step[4])
            # The writes are simultaneous, so all are computed before any is stored.
            for write in range(step[4], step[5]):
                row = words_at(code + _ROW_BYTES * write)
                store_block(
                    next_values,
                    row[0],
                    _select_bits(taking_lanes, _literal_value(values, row[2]), load_block(values, row[0])),
                )
            for write in range(step[4], step[5]):
                store_block(values, words_at(code)[4 * write], load_block(next_values, words_at(code)[4 * write]))
    return 0


@kernel
def scatter(
    values: int, cone: Any, cells: int, cell_count: int, random_states: int, variable_lanes: int, mask_buffer: int
) -> int:
    """Vary 256 states at random while the roots stay true, so that a lemma is not fitted to one CTI's accidents.

    The cells (state variables) get random values in turn. A change is undone in the lanes where a root turns false,
    and outside `variable_lanes`. The old values are saved in `random_states`, which is thus overwritten.

    `mask_buffer` has a word for each gate, whose bit `cell + 1` says whether the gate depends on that cell. To fit that
    word, a call takes at most 60 cells. The inputs' words must be 0 on entry, and are left so for the next call.
    """
    code, input_count, row_count, roots, root_count = cone
    masks = words_at(mask_buffer)
    # Each cell has two words here: its first input of the circuit, and the input after its last.
    input_ranges = words_at(cells)
    _evaluate_rows(values, code, input_count, row_count)
    # Work out which gates depend on which cells, so that a change recomputes only those gates.
    for cell in range(cell_count):
        for bit in range(input_ranges[2 * cell], input_ranges[2 * cell + 1]):
            masks[bit] = 2 << cell
    for index in range(input_count, row_count):
        row = words_at(code + _ROW_BYTES * index)
        masks[row[0]] = masks[abs(row[1])] | masks[abs(row[2])] | masks[abs(row[3])]
    for cell in range(cell_count):
        # Swap this cell's bits with the random ones.
        for bit in range(input_ranges[2 * cell], input_ranges[2 * cell + 1]):
            old_value = load_block(values, bit)
            masks[bit] = 0  # for the next call
            store_block(values, bit, load_block(random_states, bit))
            store_block(random_states, bit, old_value)
        for index in range(input_count, row_count):
            # Recompute the gates that depend on this cell, or on the previous cell, whose change was partly undone.
            # `3 << cell` has the bits of those two cells.
            if masks[words_at(code)[4 * index]] & 3 << cell:
                _evaluate_rows(values, code, index, index + 1)
        # Keep the new value where all roots still hold, and restore the old value elsewhere.
        accepted_lanes = load_block(variable_lanes, 0)
        for index in range(root_count):
            accepted_lanes = accepted_lanes & _literal_value(values, words_at(roots)[index])
        for bit in range(input_ranges[2 * cell], input_ranges[2 * cell + 1]):
            store_block(
                values, bit, _select_bits(accepted_lanes, load_block(values, bit), load_block(random_states, bit))
            )
    return 0


@kernel
def extend(
    rows: int, atom_count: int, row_words: int, costs: int, penalties: int, cube: int, max_price: int, out: int
) -> int:
    """Score each way to add one simple condition (atom), such as `hw[A] > 0`, to a conjunction (`cube`).

    `cubes.py` wants a conjunction that is true in (covers) many CTIs and no reachable sample, since its negation is
    then a likely lemma. The cube and each atom's row have a bit for each state: a block of strict CTIs, in which the
    other lemmas hold, a block of relaxed CTIs, in which they need not, and then the samples.

    `out` gets each atom's price, and then for each atom the number of samples still covered, or -1 if it is useless.
    """
    cube_words = words_at(cube)
    # List the words in which the cube covers any sample, so that each atom need visit only those. The list is kept in
    # `out`, after the two 8-byte results of every atom.
    nonzero_indices = words_at(out + 16 * atom_count)
    nonzero_count = 0
    covered_before = 0
    for index in range(_CTI_WORDS, row_words):
        nonzero_indices[nonzero_count] = index
        nonzero_count = nonzero_count + (cube_words[index] != 0)
        covered_before = covered_before + popcount_word(cube_words[index])
    for atom in range(atom_count):
        row = rows + 8 * row_words * atom
        covered_after = -1
        strict_count = popcount_block(load_block(cube, 0) & load_block(row, 0))
        relaxed_count = popcount_block(load_block(cube, 1) & load_block(row, 1))
        # The price is the atom's own cost, plus penalties that grow as fewer CTIs stay covered.
        price = (
            words_at(costs)[atom]
            + words_at(penalties)[strict_count]
            + words_at(penalties)[_PENALTIES_PER_SET + relaxed_count]
        )
        # Count samples only if the atom is cheap enough, and one of the solver's own CTIs stays covered.
        if price <= max_price and cube_words[0] & words_at(row)[0] & _SOLVER_CTI_LANES:
            # The atom must exclude some sample, and all samples if no further atom is affordable.
            covered_after = 0
            max_covered = 0 if price > max_price - _MIN_ATOM_COST else covered_before - 1
            for index in range(nonzero_count):
                covered_after += popcount_word(
                    cube_words[nonzero_indices[index]] & words_at(row)[nonzero_indices[index]]
                )
                if covered_after > max_covered:
                    covered_after = -1
                    break
        words_at(out)[atom] = price
        words_at(out)[atom_count + atom] = covered_after
    return 0


@kernel
def novel(values: int, pairs: int, pair_count: int, out_lanes: int) -> int:
    """Select states that together show every listed pair of literals that is true in some lane.

    A pair is two facts that no earlier sample has had together, such as `hw[A] >= 1` and `not up[B]`.

    The first block of `out_lanes` gets the selected lanes, and the second is scratch space. The pairs that no state
    shows are moved to the front of `pairs`, and their number is returned.
    """
    unseen_count = 0
    literals = words_at(pairs)
    mask_words = words_at(out_lanes)
    for index in range(pair_count):
        both_true = _literal_value(values, literals[2 * index]) & _literal_value(values, literals[2 * index + 1])
        if not popcount_block(both_true):
            literals[2 * unseen_count] = literals[2 * index]
            literals[2 * unseen_count + 1] = literals[2 * index + 1]
            unseen_count += 1
            continue
        store_block(out_lanes, 1, both_true)
        for word in range(4):
            if not popcount_block(both_true & load_block(out_lanes, 0)):
                # No selected lane shows this pair yet, so select the lowest lane that does. Words 4 to 7 are
                # `both_true`, and `x & -x` is the lowest set bit of x.
                mask_words[word] |= mask_words[4 + word] & -mask_words[4 + word]
    return unseen_count


def kernels_as_llvm(names: tuple[str, ...]) -> str:
    """Return the named kernels as LLVM IR. A `cone` is five integers, and any other parameter is one integer."""
    # The last annotation is the return type. `text_of` takes each parameter's type from an example value.
    parameters = {globals()[name]: list(globals()[name].__annotations__)[:-1] for name in names}
    return text_of(
        {
            function: [(0,) * 5 if name == "cone" else 0 for name in parameter_names]
            for function, parameter_names in parameters.items()
        }
    )
