"""The memory that an attempt shares with the kernels."""

from __future__ import annotations

from typing import Final, NamedTuple

#: The slots of the two hash tables.
SEEN: Final = 2**20
INDEX: Final = 2**22
#: The places in `counts`. `UNMET` is a mask of predicates, and `DROPPED` counts the states that were not novel.
#: `FAULTY` is one more than the index of the first state in which a step has failed, or 0.
KEPT, ROWS, UNMET, DROPPED, FAULTY = range(5)
#: The low bits of a partition are its number of false lemmas, and the others a hash of which they are.
FALSE_LEMMAS: Final = 2**16 - 1
#: A link is the index of a state's parent, followed by these bits for the step.
STEP_BITS: Final = 16
STEP: Final = 2**STEP_BITS - 1


class Tables(NamedTuple):
    """Two functions, four sizes, and the addresses of arrays. An atom says that a cell has a certain value."""

    expand: int
    violated_by_any: int
    words: int
    row_words: int
    instructions: int
    lemmas: int
    code: int
    results: int
    registers: int
    counts: int
    parents: int  # the indices of the states to expand
    successors: int  # of one state
    steps: int  # that lead to them
    allowed: int  # by step
    taken: int  # by step
    seen: int  # hashes of recent states
    states: int  # those that are kept, followed by the candidates
    links: int  # by state
    partitions: int  # by candidate
    cells: int  # by bit of a state: its cell's shift, mask, first atom, and mask of the values that atoms tell apart
    last: int  # the last candidate
    atoms: int  # a bit for each, set if it is true of the last candidate
    split: int  # a mask of a state: states that differ in it use different rows
    slots: int  # a tag in the upper half, and the number of a row in the lower
    rows: int  # the atoms that have been true after a step in a partition
