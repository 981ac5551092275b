"""Producers and consumers.

A user's line that assigns a high watermark may commit records. `own_commits` therefore stages such an action again,
with the acknowledgements that follow.
"""
