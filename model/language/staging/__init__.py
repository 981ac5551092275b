"""Staging runs a model's functions on symbolic values to turn them into expressions.

`functions` is the entry. `draft` records what an action requires and assigns, and `updates` turns the finished draft
into a step.

A step's expressions use only the operations of the closed enum `expr.Op`. Each back end for fixed bounds, such as the
evaluator or the compiler, is one `match` that ends in `assert_never`, so a missing operation is a type error. Back ends
know only conditions on one state, so `step_invariants` gives them an invariant of a step as "no step from this state
violates it".
"""
