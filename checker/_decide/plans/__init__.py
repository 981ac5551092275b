"""What runs when. Each plan is a table, which `Group.run_plan` reads from the top.

| Input | Plan |
|---|---|
| A machine that leaves its bounds open | `machine.MACHINE` |
| A policy that leaves its bounds open | `policy.POLICY` |
| Any other spec, and the first bounds of a machine | `bounded.BOUNDED` |
| `certify` and `lemmas` | those of `certify` |

`conclusion.py` has what follows in every check: `recovery.RECOVERY` if that is selected, and then the findings.

A row runs its method if all its conditions hold at that moment. `conditions.py` and `budgets.py` say what each name
means. `groups/rows.py` has the other columns. A plan ends early:

- at a limit, or at Ctrl-C;
- once nothing in its group is open. A later plan on that group, such as a search for a stall, then runs no row;
- after a breadth-first search that has decided all that was open;
- at the first counterexample, under the method `quick` and in any check of all sizes;
- at a counterexample in a plan that one of its rows runs, such as an early search for a stall.

A method that finds a counterexample also shortens it. If it is nearly within the short search's depth, that search is
continued for a shortest one.

A machine is checked under `quick`, and expects every property to hold. `TIDEGAUGE_DEBUG=1` logs each row that runs. The
order was measured on whole checks: to run the cheapest method first takes up to three times as long.
"""
