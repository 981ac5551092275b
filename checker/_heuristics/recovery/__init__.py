"""Finds a stuck state, or plans a proof that there is none. `_core/prove/recovery.py` checks it."""
