"""Proofs that the reductions which a model declares change no verdict and no counterexample length."""
