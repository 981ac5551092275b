"""What a design's proofs need besides its steps: history variables, candidate lemmas, and the question of recovery."""
