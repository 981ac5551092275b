"""Recognises constant comparisons that hide nothing, so that the test for thresholds can stop at its budget.

`term >= 0` is always true, and stays true at larger bounds, since those only add larger terms. Two things can spoil
that argument. The 0 may be computed from a bound, as in `term >= terms - 1`. Or a number may fall as a bound rises,
as in `2 - term >= 0`. Staging folds such arithmetic away, so both are looked for in the source.
"""

from __future__ import annotations

import ast
from collections.abc import Iterable
from pathlib import Path

from tidegauge.model._sources import source_text
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language._margins import Uses
from tidegauge.model.language.expr import constant


def is_sign_test(location: SourceLocation, uses: Uses) -> bool:
    """Whether a comparison only asks if a number that is never negative is below a literal 0."""
    for left, operator, right, _guard in uses:
        if operator != "<" or left.low < 0 or right is not constant(0):
            return False
    # The location has no column, so every comparison on its line must have a literal.
    has_literal = []
    for node in ast.walk(ast.parse(source_text(location.file))):
        if isinstance(node, ast.Compare) and node.lineno <= location.line <= (node.end_lineno or node.lineno):
            operands = [node.left, *node.comparators]
            has_literal.append(sum(not isinstance(operand, ast.Constant) for operand in operands) == 1)
    return bool(has_literal) and all(has_literal)


def has_falling_number(files: Iterable[Path]) -> bool:
    """Whether the code has arithmetic whose result may fall as a bound rises. `x - 1` and `nodes - {me}` do not."""
    for file in files:
        for node in ast.walk(ast.parse(source_text(file))):
            match node:
                case ast.USub() | ast.Mod():
                    return True
                case ast.BinOp(op=operator, right=operand) | ast.AugAssign(op=operator, value=operand):
                    is_decreasing = isinstance(operator, ast.Sub | ast.Div | ast.FloorDiv | ast.RShift)
                    if is_decreasing and not isinstance(operand, ast.Constant | ast.Set):
                        return True
    return False
