"""Explicit-state search: enumerating every reachable state of a compiled protocol.

`breadth_first.py` drives the search through the interface `core.store.Store`, which has three implementations. `core/`
has a single hash table, `threads/` divides the states among shards in memory or on `disk/`, and `cluster/` spreads the
shards over several hosts. Their inner loops are in `kernels/`. All are tested against the plain Python search in
`reference.py`.

The visited set appends each state to an array of rows, with its parent and the step from there. Address space is
reserved at the start, so rows never move. A hash table finds a state's row. Each 64-bit slot has the row's index and a
tag, which is 32 bits of the state's hash, and eight slots fill a cache line. If a tag matches, the whole states are
compared, so a collision loses no state. The table doubles when it is three quarters full, in one sweep that needs only
the tags.

A lookup mostly waits for memory. So successors are looked up in batches: the loop prefetches their slots, then
prefetches their rows, and then inserts the new states in the order in which they were generated. Each loop is compiled
on first use for a size of state, and cached.
"""
