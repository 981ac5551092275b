"""Recognises a guard such as `require(node.term >= 0)`, which no bound can make false.

`comparisons.py` rebuilds a protocol at larger bounds to see whether a comparison that is always true could become
false. It skips that costly work if all such comparisons are sign tests. A wrong "no" here only costs time, so the
patterns below accept only the plainest code.

The formulas that are built from the user's Python cannot show a sign test alone, since `term + (2 - terms)` is folded
into `term` while `terms` is 2. So the source must also show that the field is read as it is stored, and that no range
starts at a computed or negative number.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Iterable
from pathlib import Path
from typing import Final

from tidegauge.model.language.expr import Op
from tidegauge.model.language.margins import Site, Uses
from tidegauge.model.sources import source_text

_SIGN_TEST: Final = re.compile(r"require\([\w.]+\.\w+ >= 0\)")
# This matches a statement such as `node = state.nodes[n]`.
_ALIAS: Final = re.compile(r"\w+ = state[.\[][\w.\[\]]+")
_GUARD: Final = re.compile(r"require\((?!.*([\w\])]\(|:=)).*\)")  # without a call, which could assign
# This matches a `Range` that does not start at a literal number from 0 up, a renaming of `Range` that could hide such a
# range, and a `Literal` of anything but strings.
_MAY_BE_NEGATIVE: Final = re.compile(r"""\bRange\s*(\((?!\d+,)|as\b)|= Range\b(?!\()|Literal\[(?!["'])""")


def is_sign_test(site: Site, uses: Uses, files: Iterable[Path]) -> bool:
    """Whether an action compares a stored field with a literal 0, after nothing but aliases and simple guards."""
    # `site[1]` is the comparison's call stack, innermost first. A helper's callers could pass it any value.
    (file, line, _instruction), *callers = site[1]
    if callers or any(_MAY_BE_NEGATIVE.search(source_text(path)) for path in files):
        return False
    for function in ast.walk(ast.parse(source_text(file))):
        if isinstance(function, ast.FunctionDef):
            body = function.body[1:] if ast.get_docstring(function) else function.body
            # Take the statements up to the comparison. It must be alone on its line, and not in a nested block.
            statements = [ast.unparse(statement) for statement in body if statement.lineno <= line]
            on_line = [statement for statement in body if line in (statement.lineno, statement.end_lineno)]
            if len(on_line) == 1 and function.lineno < line and _SIGN_TEST.fullmatch(statements[-1]):
                # Each use is one evaluation of the comparison, and begins with its left side. That must be a plain read
                # of a variable whose lowest value is not negative.
                is_stored = all(field.op is Op.READ and field.low >= 0 for field, *_ in uses)
                return is_stored and all(_ALIAS.fullmatch(text) or _GUARD.fullmatch(text) for text in statements)
    return False
