"""Several specs at once: compared, swept over sizes, and checked against their expectations.

The gate reuses the outcome of an earlier check if nothing has changed, so a pass depends on `result_cache.py` and its
keys. The gate's workers also send what they have decided so far. If a worker is stopped, that partial result is
reported as inconclusive, and is never stored.
"""
