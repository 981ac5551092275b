"""State-space search.

`breadth_first` drives any `core.store.Store`: one table (`core`), shards (`threads`, with rows in memory or on `disk`)
or a `cluster`. `reference` is the plain Python search that they are tested against.
"""
