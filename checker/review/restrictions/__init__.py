"""Finds the behaviour that a user's code takes away from the shipped protocol, and the line that does so."""
