"""The work behind `tidegauge certify` and `tidegauge lemmas`, which accept only an inductive proof as a pass."""
