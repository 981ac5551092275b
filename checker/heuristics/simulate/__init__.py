"""Random walks through a spec that is too large to search: they find counterexamples, and never prove anything."""
