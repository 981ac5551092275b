"""Inspects the Python code that calls the language, to refuse code that would be wrong on symbolic values.

For example, a `with when(...)` block runs whether or not its condition holds, so it must not assign a local that is
read later. `sites` finds the caller in its syntax tree, `blocks` analyses such a block, and `bytecode` is the fallback.

The fallback is needed where there is no source, or where source positions do not identify the call.
"""
