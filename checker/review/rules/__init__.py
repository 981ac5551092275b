"""Finds the edited steps that change what a verdict means, as a commit does that no longer sets `acknowledged`.

A step is not blamed for breaking a rule in a state where the original's step breaks it too. Such states must therefore
be unreachable, and `shortcuts/erasures.py` says what has to be proved of each copy to show that.
"""
