"""The layout of the memory that `search_pass.py` shares with the native loops in `kernels.py`.

Together they run a width search, which keeps a successor (a candidate) only if it is novel. A state's partition is the
set of lemmas that are false in it, or only their number if there are too many sets. An atom says that a cell, one
scalar of the state, has a certain value. A row of bits for each partition and step records the atoms seen so far, and a
candidate is novel if it adds an atom to its row. States that differ in the bits of `split` have separate rows.
"""

from __future__ import annotations

from typing import Final, NamedTuple

#: The indices into `counts`. `UNMET_TARGETS` is a mask of the predicates that are still sought, and `DROPPED_COUNT`
#: counts the states that were not novel. `FIRST_ERROR_STATE` is one more than the index of the first state in which a
#: step had a model error, or 0.
STORED_COUNT, ROW_COUNT, UNMET_TARGETS, DROPPED_COUNT, FIRST_ERROR_STATE = range(5)
#: The low bits of a partition are its number of false lemmas, and the others a hash of which they are.
FALSE_COUNT_MASK: Final = 2**16 - 1
#: A link is the index of a state's parent, followed by these bits for the step.
STEP_BITS: Final = 16
STEP_MASK: Final = 2**STEP_BITS - 1
#: The steps of all random walks in one batch.
WALK_BATCH_STEPS: Final = 10_000
#: The weightings that the walks of one batch go through. A weighting says how rarely each step is taken.
WEIGHTINGS: Final = 256


class SharedTables(NamedTuple):
    """The first argument of each native loop: two function pointers, six sizes, and the addresses of arrays."""

    expand: int  # computes the successors of a state
    violated_by_any: int  # tests the sought predicates in eight states

    words: int  # the number of 64-bit words in a state
    row_words: int  # the number of words in a row of atoms
    instructions: int  # the length of `code`
    lemmas: int  # the length of `results`
    seen_size: int  # the length of `seen`, a power of two
    slots_size: int  # the length of `slots`, likewise

    code: int  # the program that evaluates the lemmas
    results: int  # for each lemma, the register that gets its value
    registers: int  # the working memory of that program
    counts: int  # the five counters that are listed above
    parents: int  # the indices of the states to expand
    successors: int  # the successors of one state
    steps: int  # the step that leads to each of those successors
    allowed: int  # for each step, whether the search may take it
    rarities: int  # for each step and each weighting, how rarely a walk takes the step, where 0 means never
    taken: int  # for each step, whether the search has taken it
    seen: int  # the hashes of recent states, to skip duplicates
    states: int  # the stored states, followed by the candidates
    links: int  # for each state, its parent and step
    depths: int  # for each state, the steps that lead to it
    ceilings: int  # for each cell that walks limit: its shift, mask, word and highest value. A mask of 0 ends the list
    partitions: int  # for each candidate, its partition
    lookups: int  # for each candidate, the hash or the address of the entry that has been prefetched for it
    cells: int  # for each bit of a state: its cell's shift, mask, first atom, and mask of the values that have atoms
    last: int  # the previous candidate
    atoms: int  # a bit for each atom, set if the atom is true of the previous candidate
    split: int  # a mask over a state: states that differ in these bits use different rows
    slots: int  # the hash index of the rows, with a tag in a slot's upper half and a row's number in the lower
    rows: int  # the rows of atoms
