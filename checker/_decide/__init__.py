"""The one way to a verdict. Start with `plans.py`, which says what runs when."""
