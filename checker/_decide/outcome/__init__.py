"""Makes an `Outcome` of the evidence of a group."""
