"""Finds the behaviour that a user's code takes away from the shipped protocol.

An invariant can hold merely because a new guard disables elections, and the report must then say so. `steps` compares
the protocol with and without the user's code by SAT, and gives each `difference`. `lines` finds the user's line behind
a difference, and `design` collects the findings and words them.
"""
