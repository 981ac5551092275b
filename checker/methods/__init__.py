"""The searches, replays and proofs that a check can run. They are called methods, and a plan says which runs when.

A method's first argument is the running check: usually a `BoundedCheck`, and in `review/` the `Conclusion`. Any
further arguments come from the plan: a spec at other bounds, a budget, and a nested plan. A method yields evidence,
diagnostics and caveats, which the check records. At fixed bounds, it may also say how it got its result with
`update_notes`.

The lemmas that `guessing.py` adds are proved from the Python source that the report prints, so they can be stated for
all sizes too. So can learned lemmas, if they are few enough to print. A machine with such lemmas and with history
variables is a second protocol, which serves only the proof. `core/prove/erasure.py` checks that it has every run of
the user's machine. So the certificate is about the user's machine, and only that machine's encodings for fixed and for
unknown bounds need to be compared.
"""
