"""The implementation of staging, which runs a model's functions on symbolic values to turn them into expressions.

Begin with `draft`, which records what an action requires and assigns. `composites`, `containers` and `sets` define the
values that the action sees, and `updates` turns the finished draft into a step.
"""
