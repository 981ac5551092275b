"""The trusted core: searches, proofs, the replay of traces, and the code that turns their evidence into a verdict.

A bug in this package can give a wrong verdict.
"""
