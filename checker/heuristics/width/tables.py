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
#: step had a model error, or 0. The last two count the plain walks, and those of them that end in a deadlock.
STORED_COUNT, ROW_COUNT, UNMET_TARGETS, DROPPED_COUNT, FIRST_ERROR_STATE, WALK_COUNT, DEADLOCK_COUNT = range(7)
#: The indices into `walk_rules`. A walk begins in one of the first `START_COUNT` states, and has at most `MAX_STEPS`
#: steps. A batch expands at most `MAX_EXPANSIONS` states. `PLAIN_WALKS` is 0 for weighted walks. Otherwise it is the
#: most plain walks of the batch, which ends after one that meets a predicate in the mask `STOP_TARGETS`.
START_COUNT, MAX_STEPS, MAX_EXPANSIONS, PLAIN_WALKS, STOP_TARGETS = range(5)
#: The bits for the index of a state, where one word packs it with the state's depth.
INDEX_BITS: Final = 24
#: The low bits of a partition are its number of false lemmas, and the others a hash of which they are.
FALSE_COUNT_MASK: Final = 2**16 - 1
#: A link is the index of a state's parent, followed by these bits for the step.
STEP_BITS: Final = 16
STEP_MASK: Final = 2**STEP_BITS - 1
#: The steps of all weighted walks in one batch.
WALK_BATCH_STEPS: Final = 10_000
#: A batch of plain walks begins no further walk once it has expanded states of so many words. That is enough work for
#: threads to wait seldom for Python.
PLAIN_BATCH_WORDS: Final = 2**17
#: The weightings that the walks of one batch go through. A weighting says how rarely each step is taken.
WEIGHTINGS: Final = 256


class SharedTables(NamedTuple):
    """The first argument of each native loop: three function pointers, six sizes, and the addresses of arrays."""

    expand: int  # computes the successors of a state
    violated_by_any: int  # tests the sought predicates in eight states
    violated: int  # tests them in one state

    words: int  # the number of 64-bit words in a state
    row_words: int  # the number of words in a row of atoms
    instructions: int  # the length of `code`
    lemmas: int  # the length of `results`
    seen_size: int  # the length of `seen`, a power of two
    slots_size: int  # the length of `slots`, likewise

    code: int  # the program that evaluates the lemmas
    results: int  # for each lemma, the register that gets its value
    registers: int  # the working memory of that program
    counts: int  # the counters that are listed above
    parents: int  # the indices of the states to expand
    successors: int  # the successors of one state
    steps: int  # the step that leads to each of those successors
    allowed: int  # for each step, whether the search may take it
    rarities: int  # for each step and each weighting, how rarely a walk takes the step, where 0 means never
    action_keys: int  # for each step, a random number that it shares with the other steps of its action
    walk_rules: int  # the settings of a batch of walks, which are listed above
    taken: int  # for each step, whether the search has taken it, or how often plain walks have
    shallowest: int  # for each predicate, the depth and index of the shallowest state where a plain walk meets it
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
