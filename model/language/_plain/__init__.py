"""Python's own syntax on symbolic values, for files that import from `tidegauge.model.plain`.

`rewriting` gives each function a second body, which runs while it is staged and calls `runtime` for every operation.
Both stagings run that body. It keeps Python's meaning by four rules:

1. Where a condition depends on the state, both sides run, each under its condition (`paths`).
2. Where paths join, their locals are merged (`flow`). Values that have no common form stay apart (`values.Either`).
3. No Python object changes, so running both sides has no effect but on the state (`access`, `calls`).
4. Where Python would raise, a step has a model error, and a property is refused (`paths.fail_if`).

Whatever is not known to keep that meaning is refused. `identity` serves the other files, and `queries` the queries.
"""
