"""Guesses at traces, lemmas and plans. `_core` confirms each, and imports nothing from here."""
