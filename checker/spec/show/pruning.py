"""Prints a function without the branches that a spec never takes, for `tidegauge show`.

Kafka's model has an `if` wherever its versions differ. For one spec those conditions are constant, so `if has_epochs:
a()` with `else: b()` can be shown as just `a()`. The subclass in `study/printer.py` says which expressions are
constant.

The source is edited as text, at the positions of its syntax tree, so that layout and comments survive. This expects
formatted code, with one statement on a line.
"""

from __future__ import annotations

import ast
import re
import textwrap
from collections.abc import Iterable, Sequence
from itertools import accumulate, takewhile
from typing import Any, Final

from tidegauge.checker.spec.show.functions import Printer, index_source
from tidegauge.model.sources import source_text

UNKNOWN: Final = object()
_REMOVAL_MARKER: Final = "\0"
# An argument with this value has no effect on the call, and is removed.
_NEUTRAL_ARGUMENTS: Final = {"all_of": True, "require": True, "any_of": False}


class Pruner(Printer):
    """Renders the function `called`, which the base class holds. Each `render` method returns a node's new source."""

    def constant_value(self, _node: ast.expr) -> object:
        """Return the value that the expression always has, or `UNKNOWN`."""
        return UNKNOWN

    def prune_function(self, node: ast.FunctionDef) -> list[str]:
        """Return the function's pruned lines. Repeat until no variable is left that only removed code has read."""
        self.read_file()
        while True:
            lines = textwrap.dedent("\n".join(self.render_statement(node))).split("\n")
            unused = _names_read(node) - _names_read(ast.parse("\n".join(lines)))
            if unused <= self.unused_names:
                return lines
            self.unused_names |= unused

    def read_file(self) -> None:
        file = self.called.code.co_filename
        self.lines = index_source(file, source_text(file))[0]
        self._bytes = "\n".join(self.lines).encode()  # The columns of a syntax tree count bytes.
        # Lines count from 1, so the first entry is padding.
        self._line_offsets = [0, 0, *accumulate(len(line.encode()) + 1 for line in self.lines)]
        self.unused_names: set[str] = set()

    # Statements

    def render_block(self, body: Sequence[ast.stmt]) -> list[str]:
        lines: list[str] = []
        for statement in body:
            statement_lines = self.render_statement(statement)
            if statement_lines:
                lines += [*self._comments_above(statement), *statement_lines]
            # If pruning has made a `return` unconditional, the rest of the block is dead.
            if isinstance(statement, ast.If) and any(
                re.match(rf" {{{statement.col_offset}}}return\b", line) for line in statement_lines
            ):
                break
        return lines

    def render_statement(self, node: ast.stmt) -> list[str]:
        """Return the pruned lines of a statement, or no lines if nothing is left of it."""
        match node:
            case ast.If():
                return self._render_if(node)
            case ast.FunctionDef(body=body):
                return [*self._render_header(node, []), *(self.render_block(body) or [f"{indent_of(body[0])}pass"])]
            case ast.For(body=body, orelse=[]):
                lines = self.render_block(body)
                return lines and [*self._render_header(node, [node.iter]), *lines]
            case ast.With(items=[ast.withitem(optional_vars=ast.Name(name))]) if name in self.unused_names:
                return dedent_once(self.render_block(node.body))
            case ast.With(items=items, body=body):
                lines = self.render_block(body)
                return lines and [*self._render_header(node, [with_item.context_expr for with_item in items]), *lines]
            case ast.Assign([target], value) if (
                names_in(target) & self.unused_names and not _names_read(target) and _has_no_side_effect(value)
            ):
                if names_in(target) <= self.unused_names:
                    return []
                if isinstance(target, ast.Tuple) and isinstance(value, ast.Tuple):
                    # Turn `a, b = x, y` into `a = x` if `b` is unused.
                    pairs = zip(target.elts, value.elts, strict=True)
                    used_pairs = [pair for pair in pairs if names_in(pair[0]) - self.unused_names]
                    sides = (", ".join(map(self.render_expression, side)) for side in zip(*used_pairs, strict=True))
                    return [indent_of(node) + " = ".join(sides)]
        return self._render_lines(node.lineno, node.end_lineno or 0, _child_expressions(node))

    def _render_if(self, node: ast.If) -> list[str]:
        """Return only the branch that is taken if the condition is constant, and else the statement with pruned
        branches.
        """
        truth = self._constant_truth(node.test)
        # The syntax tree has an `elif` as an `if` inside the `else`. Only its column tells the two apart.
        elif_nodes = [
            child for child in node.orelse if isinstance(child, ast.If) and child.col_offset == node.col_offset
        ]
        else_lines: list[str] = []
        if truth is not True:
            else_lines = self.render_block(node.orelse)
        if truth is False:
            return else_lines if elif_nodes else dedent_once(else_lines)
        body = self.render_block(node.body)
        conditions = [] if truth else [node.test]
        header = self._render_header(node, conditions)
        if truth:
            # The line with the `if` disappears, but its trailing comment still describes the body.
            comments = [f"{indent_of(node)}#{line.partition('  #')[2]}" for line in header if "  #" in line]
            return body and [*comments, *dedent_once(body)]
        # An `elif` is rendered as `if`, since the branches before it may vanish. A surviving parent changes it back.
        header[0] = header[0].replace(f"{indent_of(node)}elif", f"{indent_of(node)}if", 1)
        if else_lines and elif_nodes and self._constant_truth(elif_nodes[0].test) is None:
            else_lines = [re.sub(rf"^({indent_of(node)})if\b", r"\1elif", line) for line in else_lines]
        elif else_lines:
            else_lines = [f"{indent_of(node)}else:", *(f"    {line}" if elif_nodes else line for line in else_lines)]
        if not body and not else_lines:
            return []
        body = body or [f"{indent_of(node)}    pass"]
        return [*header, *body, *else_lines]

    def _render_header(self, node: Any, expressions: Iterable[ast.expr]) -> list[str]:
        """Return the lines of a compound statement that come before its body."""
        first_statement = node.body[0]
        start = min(
            [
                first_statement.lineno,
                *(decorator.lineno for decorator in getattr(first_statement, "decorator_list", ())),
            ]
        )
        return self._render_lines(node.lineno, start - 1 - len(self._comments_above(first_statement)), expressions)

    def _comments_above(self, node: ast.stmt) -> list[str]:
        above = reversed(self.lines[: node.lineno - 1])
        return list(takewhile(lambda line: line.lstrip()[:1] in ("#", ""), above))[::-1]

    def _render_lines(self, first_line: int, last_line: int, expressions: Iterable[ast.expr]) -> list[str]:
        edits = [(expression, self.render_expression(expression)) for expression in expressions]
        return self._splice(self._line_offsets[first_line], self._line_offsets[last_line + 1] - 1, edits).split("\n")

    # Expressions

    def render_expression(self, node: ast.expr) -> str:
        """Return an expression's source with its constant parts folded."""
        if (value := self.constant_value(node)) is not UNKNOWN:
            return repr(value).replace("'", '"')
        match node:
            case ast.IfExp(test, body, orelse):
                truth = self._constant_truth(test)
                if truth is not None:
                    branch = body if truth else orelse
                    text = self.render_expression(branch)
                    # A branch that spans lines needs brackets to stand alone, unless it is a call, which has its own.
                    return f"({text})" if "\n" in text and not isinstance(branch, ast.Call) else text
            case ast.BoolOp(operator, values) if any(self._constant_truth(operand) is not None for operand in values):
                return self._render_and_or(isinstance(operator, ast.And), values)
            case ast.Call(ast.Name(name), arguments) if name in _NEUTRAL_ARGUMENTS:
                texts = ((argument, self.render_expression(argument)) for argument in arguments)
                text = self.replace_parts(
                    node,
                    [
                        (argument, _REMOVAL_MARKER if new_text == str(_NEUTRAL_ARGUMENTS[name]) else new_text)
                        for argument, new_text in texts
                    ],
                )
                # Remove each marked argument with its comma, or with its whole line.
                return re.sub(
                    rf"\n *{_REMOVAL_MARKER},.*|{_REMOVAL_MARKER}, |, {_REMOVAL_MARKER}(?=\s*\))|{_REMOVAL_MARKER}",
                    "",
                    text,
                )
        return self.replace_parts(node, [(child, self.render_expression(child)) for child in _child_expressions(node)])

    def _render_and_or(self, is_and: bool, operands: list[ast.expr]) -> str:
        """Drop the constant operands that have no effect, and all operands after a constant that short-circuits."""
        deciding_value = not is_and
        evaluated = list(takewhile(lambda operand: self._constant_truth(operand) is not deciding_value, operands))
        remaining = [operand for operand in evaluated if self._constant_truth(operand) is None]
        # Keep the constant that short-circuits, if any. If nothing is left, the last operand gives the value.
        remaining += operands[len(evaluated) :][:1]
        remaining = remaining or operands[-1:]
        texts = []
        for operand in remaining:
            needs_brackets = len(remaining) > 1 and isinstance(operand, ast.BoolOp | ast.IfExp)
            texts.append(f"({self.render_expression(operand)})" if needs_brackets else self.render_expression(operand))
        return (" and " if is_and else " or ").join(texts)

    def _constant_truth(self, node: ast.expr) -> bool | None:
        """Return whether a condition is always true or always false, or None if that is unknown."""
        if isinstance(node, ast.BoolOp):
            truths = list(map(self._constant_truth, node.values))
            deciding_value = isinstance(node.op, ast.Or)
            if deciding_value in truths:
                return deciding_value
            return None if None in truths else not deciding_value
        value = self.constant_value(node)
        return None if value is UNKNOWN else bool(value)

    def replace_parts(self, node: ast.expr, edits: Iterable[tuple[ast.expr, str]]) -> str:
        return self._splice(*self._span(node), edits)

    def _span(self, node: Any) -> tuple[int, int]:
        return self._line_offsets[node.lineno] + node.col_offset, self._line_offsets[
            node.end_lineno
        ] + node.end_col_offset

    def _splice(self, start: int, end: int, edits: Iterable[tuple[ast.expr, str]]) -> str:
        """Return the source between two byte offsets, with some nodes replaced by new text."""
        text = ""
        for (edit_start, edit_end), new_text in sorted((self._span(node), new_text) for node, new_text in edits):
            text = text + self._bytes[start:edit_start].decode() + new_text
            start = edit_end
        return text + self._bytes[start:end].decode()


def indent_of(node: ast.stmt) -> str:
    return " " * node.col_offset


def dedent_once(lines: list[str]) -> list[str]:
    return [line.removeprefix("    ") for line in lines]


def _child_expressions(node: ast.AST) -> list[ast.expr]:
    """Return the outermost expressions inside a node. An f-string is skipped, since its parts have no reliable
    positions.
    """
    if isinstance(node, ast.JoinedStr):
        return []
    children = ast.iter_child_nodes(node)
    return [
        part for child in children for part in ([child] if isinstance(child, ast.expr) else _child_expressions(child))
    ]


def names_in(node: ast.AST) -> set[str]:
    return {child.id for child in ast.walk(node) if isinstance(child, ast.Name)}


def _names_read(node: ast.AST) -> set[str]:
    return {child.id for child in ast.walk(node) if isinstance(child, ast.Name) and isinstance(child.ctx, ast.Load)}


def _has_no_side_effect(node: ast.expr) -> bool:
    """Return whether the expression calls nothing but `copy_of`, which only takes a snapshot of a value."""
    return all(ast.unparse(child.func) == "copy_of" for child in ast.walk(node) if isinstance(child, ast.Call))
