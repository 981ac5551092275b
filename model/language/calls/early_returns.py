"""Writes an inlined helper's early returns as plain Python, for `steps`.

The helper's statements become a loop of one turn, and each `Leave` a `break`. A `Leave` in a loop of the user's must
end that loop first, so it sets a flag and keeps its result aside:

    for node in Name:               __has_left__, __returned__ = False, None
        if is_up(node):             for node in Name:
            result = node               if is_up(node):
            Leave                           __returned__ = node; __has_left__ = True; break
                                    if __has_left__:
                                        result = __returned__; break
"""

from __future__ import annotations

import ast
from copy import copy
from typing import Any

from tidegauge.model.language.calls.syntax import Inlined, Leave, list_blocks, parse_at


def replace_leaves(block: list[ast.stmt], results: list[Any] | None = None) -> list[ast.stmt]:
    """Return the block without `Inlined` and `Leave`. Its compound statements are changed in place.

    Within a loop of the user's, `results` collects the assignments that have to wait for the loop's end.
    """
    statements: list[Any] = []
    for statement in block:
        if isinstance(statement, Inlined):
            statements += parse_at(statement, "for __once__ in (0,): pass")
            statements[-1].body = replace_leaves(statement.body)
        elif isinstance(statement, Leave):
            if results is not None:
                results.append(statements.pop())
                statements += parse_at(statement, "__returned__ = None", "__has_left__ = True")
                statements[-2].value = results[-1].value
            statements += parse_at(statement, "break")
        elif isinstance(statement, ast.For):
            statements += _replace_in_loop(statement, results)
        else:
            for node, field in list_blocks(statement):
                setattr(node, field, replace_leaves(getattr(node, field), results))
            statements.append(statement)
    return statements


def _replace_in_loop(loop: ast.For, outer_results: list[Any] | None) -> list[ast.stmt]:
    results: list[Any] = []
    loop.body = replace_leaves(loop.body, results)
    loop.orelse = replace_leaves(loop.orelse, outer_results)
    if not results:
        return [loop]
    ending: Any = parse_at(loop, "if __has_left__: __returned__; break")[0]
    if outer_results is None:
        assignment = copy(results[0])
        assignment.value = ending.body[0].value
        ending.body[0] = assignment
    else:
        outer_results += results
    return [*parse_at(loop, "__has_left__, __returned__ = False, None"), loop, ending]
