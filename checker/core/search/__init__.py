"""Compiles a protocol, explores all its states, and checks liveness. Start with `exhaustive.py`."""
