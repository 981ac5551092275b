"""Asks whether an edit makes a property hold without fixing anything, as a new guard that disables elections does.

Each `Requirement` of a machine's pass has a folder, with its analysis, its methods, their rows and their words:

    properties/    accepted bounds, steps that undo recovery, and stuck states that the spec has not asked about
    restrictions/  steps of the original that the edit removes or blocks
    knowledge/     uses of what no actor can know
    rules/         steps that change what a property means
    disk/          what a crash keeps, and crashes that the edit rules out
    shortcuts/     simplifications of the original on which the edit relies
    network/       lost messages, and more waiting calls
    thresholds/    numbers that the bounds do not reach
    clusters/      other numbers of replicas, and other min ISRs

One comparison with the original decides `restrictions`, `knowledge`, `rules` and most of `disk`. `comparison/` runs it,
at fixed bounds and for all sizes. `code/` finds code that no check uses.

`plan.py` puts the rows in order. `requirements.py` lists the work of each requirement again, so that a row which the
plan lacks leaves its requirement open.

A module with a row is loaded for every spec. So it imports the code for machines, and solvers, only inside functions.
"""
