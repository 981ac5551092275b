"""Compares the formulas of a proof for all sizes with what the same `machine.py` does in `model/runtime/`.

A solver cannot notice that it was given the wrong formulas, and the audit compares two stagings that share code.
`sampling.py` chooses bounds, states and steps, and `comparison.py` compares each step. To test a form of the language,
add an entry to `forms.py`.
"""
