"""Opens a copy of the machine of 0.6.0, which is one function, has no stamp and names no actors.

`kafka/plugin.py` sends such a file here, and the rest of the checker takes it for any other copy. Its steps are
compared with the original's, but no review can tell what its actors know. So an edit gets one open finding, and never
passes.
"""
