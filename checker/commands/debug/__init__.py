"""Lets a user run a design as ordinary Python: `tidegauge.Run` in `run.py`, and `replay --python` in `replay.py`.

Both drive `model/runtime/`, and add what that package may not import: the reader of users' files, and the errors.
"""
