"""Explicit-state search: enumerating every reachable state of a compiled protocol.

`breadth_first.py` drives the search through the interface `core.store.Store`, which has three implementations. `core/`
has a single hash table, `threads/` divides the states among shards in memory or on `disk/`, and `cluster/` spreads the
shards over several hosts. Their inner loops are in `kernels/`. All are tested against the plain Python search in
`reference.py`.
"""
