"""Checks liveness on the state graph of a complete search: whether a goal stays reachable, and whether fair runs reach
it.

`findings.py` is the entry point.
"""
