"""Decides the verdicts of a spec, by running searches and proofs in a fixed order.

`check.py` is the entry point. It splits the spec's properties into groups (`groups/`), and runs a plan on each group. A
plan (`plans/`) is a table that says which search or proof (`methods/`) runs when. The methods yield evidence, such as a
counterexample, and `outcome/` turns the evidence into the result that reports print. Start reading at `plans/`.

Unless the spec expects a violation, `background.py` starts later work early. With two workers or more, a second process
proves `Recoverability`. If a machine's proof needs the history of epochs, that process then searches other
clusters. For a policy, another process starts on the proof for all sizes and the search for a stuck state, if there is
a further worker and the cache is on. Neither process starts under `--memory-limit`, or in a container with less than
2 GiB free.

If a gate has only one or two specs, and they expect no violation, they share up to four cores and start such processes
too. `--workers` or `--memory-limit` turns off both the sharing and the extra processes, except that a single machine
gets its second process if `--workers` allows two.
"""
