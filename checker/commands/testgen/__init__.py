"""Generates traces that test an implementation against its design. No verdict depends on this package.

Read it in this order:

- `design` reads the table `[testgen]`, and decides which disabled steps an implementation must refuse.
- `walks` takes many compiled walks side by side, and `vectors` evaluates expressions in all their states at once.
- `conditions` finds the comparisons of a step in the source, and `goals` says what a suite should cover.
- `search` finds short runs that meet the goals, and `selection` puts the most useful ones first.
- `suite` confirms each run with the evaluator and writes it, and `coverage` reports what the files leave untested.
- `folder` replaces an earlier suite, and nothing else.
- `interface` describes the types and methods of a driver, and `driver` fills the files in `templates/` with them.
"""
