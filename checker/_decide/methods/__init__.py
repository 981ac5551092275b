"""What a row of a plan does. A method yields evidence, and may note what the report should say of its work.

A method's first argument is its group, which documents what the methods here read. Mostly that is a `BoundedCheck`
(`groups/bounded.py`), and in `findings/` it is the `Conclusion`. Any further arguments are the row's bounds, budget and
plan.
"""
