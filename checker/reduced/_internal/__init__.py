"""Advice on unbounded searches."""
