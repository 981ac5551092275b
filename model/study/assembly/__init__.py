"""Puts the variables, rules, actions and properties of a variant into a `Model`."""
