"""Methods that follow the verdicts on the invariants, and find what qualifies them."""
