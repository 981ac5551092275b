"""Finds and replaces the numbers in a file's syntax tree, so that a search can read 100 as 2."""

from __future__ import annotations

import ast
from collections.abc import Iterator, Mapping
from contextlib import suppress


def find_numbers(node: ast.AST) -> Iterator[tuple[ast.expr, int]]:
    """Yield each constant expression, such as `100` or `4 * 1024`, with its value. A parameter's default is a bound."""
    if isinstance(node, ast.expr) and _is_number(node):
        with suppress(ArithmeticError, ValueError):  # the file reports that itself, if the line runs
            yield node, eval(ast.unparse(node))
    elif not (isinstance(node, ast.Call) and ast.unparse(node.func) == "parameter"):
        for child in ast.iter_child_nodes(node):
            yield from find_numbers(child)


def _is_number(node: ast.expr) -> bool:
    if isinstance(node, ast.BinOp) and not isinstance(node.op, ast.Div):
        return _is_number(node.left) and _is_number(node.right)
    return isinstance(node, ast.Constant) and type(node.value) is int


def replace_numbers(tree: ast.Module, readings: Mapping[int, int]) -> None:
    """Replace these values in the tree. Every node keeps its line, so reports still quote the user's text."""
    new_values: dict[ast.AST, int] = {node: readings[value] for node, value in find_numbers(tree) if value in readings}

    class Replacer(ast.NodeTransformer):
        def visit(self, node: ast.AST) -> ast.AST:
            if node in new_values:
                return ast.copy_location(ast.Constant(new_values[node]), node)
            return self.generic_visit(node)

    Replacer().visit(tree)
