"""Induction with the bounds as unknown integers (docs/proofs.md#proofs-for-all-sizes).

In reading order:

- `lowering` turns the symbolic form into `formulas`, and `trees` of them. `system` makes steps and claims of those.
- `finite` and `audit` check that these mean the same as ordinary staging does at small bounds. That is the *audit*.
- `proof` runs the induction, for one step of each class that `symmetry` finds. `attempt` chooses its lemmas.
- `goals` proves what one step must preserve. It first tries what was `recorded`, and otherwise lets `finite` pick the
  premises of each goal at small bounds.
- `solver` gives z3 the `instances` of these premises that its models call for.

In a *crowd*, the number of replicas is unknown too. `naming` then splits the goals, `counting` compares the sizes of
sets, and `cluster` picks the premises.

*Advice* is whatever only guides the search for a proof. Wrong advice can make a proof fail, but never succeed.
"""
