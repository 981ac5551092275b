"""The parts of `certify`: what was requested, the proof for all sizes, and the search for a lemma."""
