"""The searches, replays and proofs that a check can run. They are called methods, and `plans/` says which runs when.

A method's first argument is the running check: usually a `BoundedCheck`, and in `findings/` the `Conclusion`. Any
further arguments come from the plan: a spec at other bounds, a budget, and a nested plan. A method yields evidence,
such as a counterexample or a proof, and may leave notes for the report.
"""
