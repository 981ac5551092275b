"""Runs a typed design in CPython, on ordinary values and at any size.

`tidegauge.Run` and `replay --python` offer this runtime to users, and the tests compare staging with it. It can be that
oracle only because the two share no code: the runtime imports only the standard library, and staging never imports it.
For the same reason it raises Python's own exceptions. No verdict depends on it.

Start with `design.py`. It executes a file with the substitutes of `language.py` in place of tidegauge's names. Those
turn the file's types into `domains`, which build a state from `values` and `messages`. Every change of that state goes
through the `journal`.
"""
