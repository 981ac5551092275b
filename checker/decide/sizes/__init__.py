"""The proofs for all sizes and any cluster, and the subchecks at fixed bounds on which they build."""
