"""The state of a running check. Each class holds a group of properties that are decided together, and their evidence.

`group.py` has the base class, with the loop that runs a plan's searches and proofs on a group.

`BoundedCheck` decides properties at fixed bounds, and `MachineCheck` for all sizes. `RecoveryCheck` has
`Recoverability`, and `Conclusion` merges the results.

A group also keeps the caveats and diagnostics (`diagnostics.py`) that its methods yield. `announcer.py` tells the user
each verdict at once, but only if the group `is_announced`, so that a check of a side question stays silent.
"""
