"""Holds `_guessing`, the rules for machines below strictness 5."""
