"""Finds and replaces the numbers in a file's syntax tree, so that a search can read 100 as 2."""

from __future__ import annotations

import ast
from collections import Counter
from collections.abc import Iterator, Mapping
from contextlib import suppress


def find_numbers(tree: ast.Module, parameters: Mapping[str, int] | None = None) -> Iterator[tuple[ast.expr, int]]:
    """Yield each constant expression, such as `4 * 1024` or `MOST - LEAST`, with its value.

    A parameter's default is left out, since it is a bound. The given `parameters` count as constants.
    """
    constants = dict(parameters or {})

    def is_number(node: ast.AST) -> bool:
        if isinstance(node, ast.BinOp) and not isinstance(node.op, ast.Div):
            return all(is_number(side) or ast.unparse(side) in constants for side in (node.left, node.right))
        return isinstance(node, ast.Constant) and type(node.value) is int

    def search(node: ast.AST) -> Iterator[tuple[ast.expr, int]]:
        if isinstance(node, ast.expr) and is_number(node):
            with suppress(ArithmeticError, ValueError):  # the file reports that itself, if the line runs
                yield node, eval(ast.unparse(node), {**constants})
        elif not (isinstance(node, ast.Call) and ast.unparse(node.func) == "parameter"):
            for child in ast.iter_child_nodes(node):
                yield from search(child)

    bindings = Counter(node.arg for node in ast.walk(tree) if isinstance(node, ast.arg))
    bindings.update(
        node.id for node in ast.walk(tree) if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store)
    )
    for statement in tree.body:
        match statement:
            case ast.Assign([ast.Name(name)], value) | ast.AnnAssign(ast.Name(name), _, ast.expr() as value):
                if bindings[name] == 1 and is_number(value):
                    constants.update((name, number) for _, number in search(value))
    return search(tree)


def replace_numbers(tree: ast.Module, readings: Mapping[int, int]) -> None:
    """Replace these values in the tree. Every node keeps its line, so reports still quote the user's text."""
    # A small quotient of large numbers is replaced too, since it must keep its value.
    new_values: dict[ast.AST, int] = {node: readings.get(value, value) for node, value in find_numbers(tree)}

    class Replacer(ast.NodeTransformer):
        def visit(self, node: ast.AST) -> ast.AST:
            if node in new_values:
                return ast.copy_location(ast.Constant(new_values[node]), node)
            return self.generic_visit(node)

    Replacer().visit(tree)
