"""Compares an edit with its original, for the requirements on restrictions, knowledge, rules and the disk.

`design` gathers the differences at one size, and `fixed_bounds` has its rows. `dismissals` drops those that lemmas rule
out, and `examples` illustrates the others.

`all_sizes` compares beyond those bounds. A solver compares guards, crashes, and the effects on bounds, history and
leaders, for every size. A step that uses only its actors' variables is local at every size, and keeps the rules on
steps if its edit changes nothing that those rules read (`ownership`). Any other step is tested at fixed sizes that
reach its path conditions. There, a comparison of a loop's result counts as one test, unless it has a number above 1.
"""
