"""Checks that an edit does not rely on a simplification in its original.

`undone` searches the design without the shortcuts that can be undone, and `larger_sizes` says which of them a proof for
all sizes must undo. `erasures` lists the messages that the original erases, which `erasure_checks` shows to be
harmless. `unchecked` leaves open what none of these covers.
"""
