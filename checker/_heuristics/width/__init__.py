"""Best-first width search, which reaches deep counterexamples by keeping only the states that show something new.

It discards most states, so it can find a trace but never proves an invariant. Start with `search.py`.
"""
