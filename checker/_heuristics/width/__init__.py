"""Width search: finds deep counterexamples and witnesses, and proves nothing. Start with `search.py`."""
