"""Several specs at once: compared, swept over sizes, and checked against their expectations.

The gate reuses the outcome of an earlier check if nothing has changed, so a pass depends on the cache key in
`unchanged.py`. The gate's workers also send what they have decided so far. If a worker is stopped, that partial result
is reported as inconclusive, and is never stored. `judgement.py` only reads a finished outcome, and runs no solver.
"""
