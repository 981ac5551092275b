"""Proves invariants by induction with the bounds as unknown integers (docs/proofs.md#proofs-for-all-sizes).

In reading order:

- `lowering` translates the model to `formulas`, and its containers to `trees` of formulas. `system` assembles a
  transition system from them.
- `finite` and `audit` check at concrete bounds that these formulas mean the same as the model that a search explores.
- `proof` runs the induction, for one step of each class that `symmetry` finds. `attempt` chooses the lemmas, and
  `tasks` shares the steps among workers.
- `goals` proves what one step must preserve. It first replays the instantiations that were `recorded` for a similar
  protocol, and otherwise lets a SAT solver pick the premises of each goal at small bounds.
- `solver` gives z3 the quantifier `instances` that rule out its models, until z3 answers `unsat`.

In a parameterized proof, the number of replicas is unknown too. `naming` then splits each goal by which replicas are
equal, `counting` compares the sizes of sets, and `cluster` picks the premises.

The choice of premises and instances only guides the search. A bad choice can make a proof fail, but never succeed.

A model may also give hints, which are small facts about one step, such as "truncation keeps what the leader has". A
hint is used only after it is proved. Kafka's hints spare the step's other goals the costly lemma about epoch caches.
"""
