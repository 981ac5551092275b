"""Decides the verdicts of a spec, by running searches and proofs in a fixed order.

`check.py` is the entry point. It splits the spec's properties into checks (`../checks/`), and runs a plan on each. A
plan (`plans/`) is a table that says which search or proof (`../methods/`) runs when. The methods yield evidence, such
as a counterexample, and `outcome/` turns the evidence into an outcome. `../review/` asks what a pass may hide, and
`finish.py` judges the result. Start reading at `plans/`.

`policy.py` and `unbounded.py` turn two special questions into ordinary checks. `ahead.py` starts the later parts of
a check on spare cores.
"""
