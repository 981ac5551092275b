"""The order in which a check runs its searches and proofs. Each plan is a list of rows, which `Group.run_plan` runs.

| Input | Plan |
|---|---|
| A machine or a truncation policy that leaves its bounds open | `machine.MACHINE` |
| Any other spec, and a machine at the bounds in its spec | `bounded.BOUNDED` |
| The commands `certify` and `lemmas` | the plans in `certify.py` |
| A mutant of a machine's edit | `mutant.MUTANT` |

Two phases follow in every check: `recovery_phase.py` if `Recoverability` is selected, and then `review/plan.py`.

A row (`checks/rows.py`) calls a method if all its conditions hold at that moment, and passes it a limit on its work. A
condition is a function of the check, or one of its properties. `methods/plans/` has the budgets, and the conditions
and nested plans that several plans share.

A plan ends early:

- at a resource limit, or at Ctrl-C;
- once its check has nothing left to decide, in which case a later plan on that check runs no row either;
- after a breadth-first search that has decided all that was open;
- at the first counterexample, under `--method quick` and in any check for all sizes;
- at a counterexample in a nested plan, such as an early search for a state that cannot recover.

A row that finds a counterexample also shortens it. If the counterexample is barely deeper than the initial
breadth-first search got, a longer search looks for a shortest one.

A machine is checked under `quick`, and expects every property to hold. `TIDEGAUGE_DEBUG=1` logs each row that runs. The
order was measured on whole checks: always running the cheapest row first takes up to three times as long.

Some rows run a nested plan at other bounds. Kafka's bounds for those rows are in `kafka/bounds_table.py`.

A machine's random walks have a fixed seed. They take turns with the attempts at a proof, and their budget roughly
doubles with each turn. If ordinary runs make several of Kafka's lemmas false, as in a design that elects by votes, the
lemmas give no direction. The lemma learner, which finds bugs too, then starts before the costly guesses and the longer
searches. After the walks, a machine is searched at growing bounds if its written lemmas hold only at small bounds, or
if a walk has met a model error.
"""
