"""Searches, proofs, replay and the judge. A fault here can give a wrong verdict."""
