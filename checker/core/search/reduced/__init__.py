"""Searches that skip states by proved reductions, such as partial-order and dead-variable reduction.

`search.py` decides when reductions pay off, and replays every trace on the unreduced protocol. The proofs
themselves are in `prove/reductions/`.
"""
