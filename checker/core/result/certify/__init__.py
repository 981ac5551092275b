"""Inductive proofs of a spec's invariants, and the diagnosis of a proof that fails."""
