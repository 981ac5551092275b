"""Learns the lemmas that an inductive proof lacks. Nothing here is trusted: `prove/rounds.py` confirms them.

A lemma forbids a *cube*, which is a conjunction of *atoms*, and the cube's symmetric images. When a step breaks a lemma
from a sampled state, the lemma is false. When it does so only from other states, the learner guesses a cube that covers
many of those and no sample, and then has to prove that guess too. Read `learner.py`, `proof.py`, then `cubes.py`.
"""
