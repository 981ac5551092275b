"""Finds the edits that make a property hold without fixing anything.

`changed_assumptions` checks the rules on steps, `locality` what an actor can know, and `fault_model` what is assumed of
crashes, the disk and the network.

A step is not blamed for breaking a rule of `changed_assumptions` in a state where the original's step breaks it too.
Such states must therefore be unreachable, and `shortcuts` says what has to be proved of each copy to show that.
"""
