"""Finds the edited steps that use what their actor cannot know. `locality.py` has the rules."""
