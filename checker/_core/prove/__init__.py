"""Proofs by SAT and z3, and their certificates: symmetry, reductions, induction, all sizes and recovery."""
