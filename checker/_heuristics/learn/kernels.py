"""The learner's inner loops, which serve every protocol. Arrays are passed as addresses; `net.py` has their layout."""

from __future__ import annotations

from typing import Any

from tidegauge.checker._core.compile.translator.functions import kernel, part, text_of
from tidegauge.checker._heuristics.learn.intrinsics import flags, load, ones, population, repeated, store, words

_ROW_BYTES = 32
_STEP_BYTES = 48
# These must agree with `atoms.py` and `cubes.py`.
_MIN_ATOM_COST = 1000
_CTI_WORDS = 8  # one block for each of the two sets of counterexamples
_SOLVER_CTI_LANES = 255  # the eight counterexamples that were not varied
_PENALTIES_PER_SET = 257  # for 0 to 256 covered states


@part
def _value(values: int, literal: int) -> Any:
    return load(values, abs(literal)) ^ repeated(literal >> 63)


@part
def _where(condition: Any, then: Any, otherwise: Any) -> Any:
    return otherwise ^ condition & (then ^ otherwise)


@part
def _run(values: int, code: int, begin: int, end: int) -> None:
    for at in range(begin, end):
        row = words(code + _ROW_BYTES * at)
        store(values, row[0], _where(_value(values, row[1]), _value(values, row[2]), _value(values, row[3])))


@kernel
def below(code: int, first_rows: int, roots: int, count: int, seen: int, found: int) -> int:
    """Lists the rows on which the roots depend, and counts them. `seen` has a flag for each gate, and is left clear."""
    size = 0
    done = -count
    while done < 4 * size:
        # A negative cursor runs over the roots. After that, it runs over the four literals of each listed row.
        literal = words(roots)[~done] if done < 0 else words(code)[4 * words(found)[done >> 2] + (done & 3)]
        gate = abs(literal)
        done += 1
        if not flags(seen)[gate]:
            flags(seen)[gate] = 1
            for row in range(words(first_rows)[gate], words(first_rows)[gate + 1]):
                words(found)[size] = row
                size += 1
    for at in range(size):
        flags(seen)[words(code)[4 * words(found)[at]]] = 0
    return size


@kernel
def on_table(values: int, cone: Any, table: int, blocks: int, out: int) -> int:
    code, inputs, rows, roots, count = cone
    for block in range(blocks):
        for at in range(inputs):
            store(values, words(code)[4 * at], load(table, words(code)[4 * at] * blocks + block))
        _run(values, code, inputs, rows)
        for at in range(count):
            store(out, at * blocks + block, _value(values, words(roots)[at]))
    return 0


@kernel
def on_state(values: int, cone: Any, state: int, out: int) -> int:
    code, inputs, rows, roots, count = cone
    for at in range(inputs):
        store(values, words(code)[4 * at], repeated(-1 * flags(state)[words(code)[4 * at]]))
    _run(values, code, inputs, rows)
    for at in range(count):
        flags(out)[at] = (words(values)[4 * abs(words(roots)[at])] != 0) == (words(roots)[at] > 0)
    return 0


@kernel
def sweep(values: int, code: int, steps: int, order: int, count: int, willing: int, lavish: int, after: int) -> int:
    """Offers each step to the lanes that are `willing`, which is left with those that took it. Only `lavish` lanes
    spend a budget. A step is its guard, whether it spends, and where its tests, updates and writes are in the code."""
    for at in range(count):
        step = words(steps + _STEP_BYTES * words(order)[at])
        guard = step[0]
        spends_resource = step[1]
        # The other four words delimit three ranges of code: the step's tests, its new values and its writes.
        _run(values, code, step[2], step[3])
        affordable_lanes = load(lavish, at) | _value(values, -spends_resource)
        taking = load(willing, at) & _value(values, guard) & affordable_lanes
        store(willing, at, taking)
        if population(taking):
            _run(values, code, step[3], step[4])
            for each in range(step[4], step[5]):
                row = words(code + _ROW_BYTES * each)
                store(after, row[0], _where(taking, _value(values, row[2]), load(values, row[0])))
            for each in range(step[4], step[5]):
                store(values, words(code)[4 * each], load(after, words(code)[4 * each]))
    return 0


@kernel
def scatter(values: int, cone: Any, cells: int, count: int, noise: int, free: int, reads: int) -> int:
    """Gives each of up to 60 cells its value from `noise`, in the `free` lanes in which all roots then stay true."""
    code, inputs, rows, roots, wanted = cone
    masks = words(reads)  # For each gate, bit `cell + 1` says whether the gate depends on that cell.
    bounds = words(cells)
    _run(values, code, inputs, rows)
    for cell in range(count):
        for bit in range(bounds[2 * cell], bounds[2 * cell + 1]):
            masks[bit] = 2 << cell
    for at in range(inputs, rows):
        row = words(code + _ROW_BYTES * at)
        masks[row[0]] = masks[abs(row[1])] | masks[abs(row[2])] | masks[abs(row[3])]
    for cell in range(count):
        for bit in range(bounds[2 * cell], bounds[2 * cell + 1]):
            old = load(values, bit)
            masks[bit] = 0
            store(values, bit, load(noise, bit))
            store(noise, bit, old)
        for at in range(inputs, rows):
            if masks[words(code)[4 * at]] & 3 << cell:  # this cell, or the one before, which was partly put back
                _run(values, code, at, at + 1)
        accepted = load(free, 0)
        for at in range(wanted):
            accepted = accepted & _value(values, words(roots)[at])
        for bit in range(bounds[2 * cell], bounds[2 * cell + 1]):
            store(values, bit, _where(accepted, load(values, bit), load(noise, bit)))
    return 0


@kernel
def extend(rows: int, count: int, width: int, costs: int, loss: int, cube: int, most: int, out: int) -> int:
    """For each atom, what adding it to a cube costs and how many samples are left, or -1 if it is of no use. The cube
    and the atoms' rows each have a block for both clouds and then the samples; see `cubes.py`."""
    own = words(cube)
    places = words(out + 16 * count)
    used = 0
    before = 0
    for at in range(_CTI_WORDS, width):
        places[used] = at
        used = used + (own[at] != 0)
        before = before + ones(own[at])
    for atom in range(count):
        row = rows + 8 * width * atom
        left = -1
        tight = population(load(cube, 0) & load(row, 0))
        loose = population(load(cube, 1) & load(row, 1))
        price = words(costs)[atom] + words(loss)[tight] + words(loss)[_PENALTIES_PER_SET + loose]
        if price <= most and own[0] & words(row)[0] & _SOLVER_CTI_LANES:
            left = 0
            allowed = 0 if price > most - _MIN_ATOM_COST else before - 1
            for at in range(used):
                left += ones(own[places[at]] & words(row)[places[at]])
                if left > allowed:
                    left = -1
                    break
        words(out)[atom] = price
        words(out)[count + atom] = left
    return 0


@kernel
def novel(values: int, pairs: int, count: int, kept: int) -> int:
    """Marks a lane for each pair of literals that occurs. Moves the other pairs to the front, and counts them."""
    left = 0
    pair = words(pairs)
    marks = words(kept)
    for at in range(count):
        both = _value(values, pair[2 * at]) & _value(values, pair[2 * at + 1])
        if not population(both):
            pair[2 * left] = pair[2 * at]
            pair[2 * left + 1] = pair[2 * at + 1]
            left += 1
            continue
        store(kept, 1, both)
        for word in range(4):
            if not population(both & load(kept, 0)):
                marks[word] |= marks[4 + word] & -marks[4 + word]
    return left


def source(names: tuple[str, ...]) -> str:
    """These kernels in LLVM IR."""
    parameters = {globals()[name]: list(globals()[name].__annotations__)[:-1] for name in names}
    return text_of({each: [(0,) * 5 if name == "cone" else 0 for name in own] for each, own in parameters.items()})
