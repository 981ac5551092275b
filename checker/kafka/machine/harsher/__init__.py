"""Makes versions of a design without its original's shortcuts, since an edit may rely on one.

`undoing` builds them at fixed bounds, from `added_faults`, `harsher_crashes` and `lost_messages`. `symbolic_faults`
gives their faults to a proof for all sizes.
"""
