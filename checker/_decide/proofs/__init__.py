"""`certify` and `lemmas`, which accept only a proof."""
