"""Searches with proved reductions: when to use them, and how their results read on the unreduced protocol."""
