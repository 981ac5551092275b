"""Untrusted searches that propose counterexamples, lemmas and proofs of recovery to `decide`.

`core` replays each trace and checks each proof, and imports nothing from here. So a bug in this package can leave a
check inconclusive, but cannot make a false invariant hold.
"""
