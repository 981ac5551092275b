"""Makes versions of a design without its original's shortcuts, since an edit may rely on one.

`undoing` builds them, from `harsher_crashes` and `lost_messages`. `unchecked` leaves open what none of them covers.
"""
