"""Says how the steps of a user's code differ from the shipped steps, without asking whether that hides a loss.

`steps` compares them by SAT at fixed bounds. `edited_steps` pairs them as formulas in which the sizes are unknown, and
`paths` tells which sizes reach each of their cases.
"""
