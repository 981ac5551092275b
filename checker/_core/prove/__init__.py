"""The proofs that justify pruning, and the certificates that record them."""
