"""Python's own syntax on symbolic values."""
