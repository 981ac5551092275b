"""Lemmas and reductions. The checker proves each before it uses it."""
