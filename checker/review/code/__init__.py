"""Finds the parts of a user's code and spec that no check has used, and the lines that may be misread."""
