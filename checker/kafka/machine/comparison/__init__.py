"""Compares a copy with its original.

`pair` builds the two side by side, and `source_diff` finds the edited lines. `actors` says who takes a step, `parties`
whom it asks, and `in_flight` who may see a message.
"""
