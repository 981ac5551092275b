"""Lays out a finished `Result` for people and programs. Nothing here decides anything.

Each command's module yields `blocks`, and `layouts/` draws them for the terminal, Markdown or HTML. The reports share
`headline.py`, `verdicts.py`, the labelled lines in `facts.py`, and the table of several checks in `table.py`.
`result.py`, `gate.py`, `junit.py` and `sarif.py` write the documents for programs.
"""
