"""Searches for a state from which a protocol cannot recover, or for a proof that there is no such state.

Start with `engine.py`. The proof is only a candidate until `core/prove/recovery_proof.py` has checked it.
"""
