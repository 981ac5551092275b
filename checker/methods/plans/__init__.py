"""The nested plans, budgets and conditions that the plans of `decide/` and the rows of `review/` share.

`decide/plans/__init__.py` says how a plan runs.
"""
