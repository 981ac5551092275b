"""Best-first width search, which reaches deep counterexamples by keeping only the states that show something new.

It discards most states, so it can find a trace but never proves an invariant. Start with `search.py`.

`walks.py` starts such searches from random walks. A disturbance there is a step that upsets a healthy partition, and a
user's actions are judged by what they do. `benchmarks/deep_bugs.py` measures how long known bugs take to find.
`plain_walks.py` runs the same walks with equal weights, for `tidegauge simulate`.
"""
