"""Runs an unchanged `machine.py` in CPython, on ordinary values, as an oracle for the package `translation`.

The runtime imports only the standard library, so that it shares no code with staging. Start with `machine.py`.

It lacks networks without `per_pair`, queries and broadcasts of messages, dicts of Booleans, and policies other than
KIP-279. Sets are Python's own, so a set with a number above 7 may not iterate in ascending order.
"""
