"""Turns a user's file into a protocol to check.

`source` loads the copy, and `variant` adds Kafka's properties and lemmas, from `claims`.
`symbolic` does the same with unknown bounds, for proofs for all sizes. `sentences` and `cut_text` word the steps of its
traces.
"""
