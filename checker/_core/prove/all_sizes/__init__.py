"""Induction with the bounds as unknown integers (docs/proofs.md#proofs-for-all-sizes).

`lowering` turns the symbolic form into `formulas`, of which `system` makes steps and claims. `finite` compares these
with ordinary staging at small bounds, and picks the premises of each goal there. `solver` gives z3 the `instances` of
these premises that its models call for. `goals` joins the two, and first tries what was `recorded`. `proof` runs the
induction, for one step of each class that `symmetry` finds.

In a *crowd*, the number of replicas is unknown too. `naming` then splits the goals, `counting` compares sets, and
`cluster` gives the advice.
"""
