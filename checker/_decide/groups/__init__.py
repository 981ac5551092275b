"""The state of a running check. Each class holds a group of properties that are decided together, and their evidence.

`group.py` has the base class, with the loop that runs a plan's searches and proofs on a group.
"""
