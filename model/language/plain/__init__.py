"""Lets a model use Python's own `if`, `for`, `and` and `is None` on values that depend on the state.

A model's functions are staged: they run once, on symbolic values that stand for all states. Python cannot branch on
such a value. So in a plain file, which is one that imports from `tidegauge.model.plain`, `rewriting` gives each
function a second body that calls `runtime` for every operation. That body runs during staging, whether the bounds are
known or unknown (`_symbolic`). It keeps Python's meaning by four rules:

1. Where a condition depends on the state, both branches run, each under its condition (`paths`).
2. Where paths join, their locals are merged (`flow`). Values that have no common form stay apart (`values.Either`).
3. No Python object may change, so running both branches affects nothing but the state (`access`, `calls`).
4. Where Python would raise, a step has a model error, and a property is refused (`paths.fail_if`).

Whatever is not known to keep that meaning is refused. `identity` checks `is` in files that are not plain, and `queries`
prepares the conditions that users give as text.

Staging with known and with unknown bounds runs the same rewritten body, so comparing the two cannot show a fault in
this package. Its oracle is CPython instead, on random programs in the tests and on each user's truncation policy.
"""
