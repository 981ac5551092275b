"""Prints a function without the branches that a spec never takes, for `tidegauge show`.

Kafka's model has an `if` wherever its versions differ. For one spec those conditions are constant, so `if has_epochs:
a()` with `else: b()` can be shown as just `a()`. The subclass in `_kafka/printer.py` says which expressions are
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

from tidegauge.checker.spec._show.functions import Printer, parsed
from tidegauge.model._sources import source_text

UNKNOWN: Final = object()
_DROPPED: Final = "\0"
# An argument with this value has no effect on the call, and is removed.
_NEUTRAL: Final = {"all_of": True, "require": True, "any_of": False}


class Pruner(Printer):
    def fixed(self, _node: ast.expr) -> object:
        """Return the value that the expression always has, or `UNKNOWN`."""
        return UNKNOWN

    def pruned(self, node: ast.FunctionDef) -> list[str]:
        """Return the function's pruned lines. Repeat until no variable is left that only removed code has read."""
        self.read_file()
        while True:
            lines = textwrap.dedent("\n".join(self.statement(node))).split("\n")
            unused = _read(node) - _read(ast.parse("\n".join(lines)))
            if unused <= self.unused:
                return lines
            self.unused |= unused

    def read_file(self) -> None:
        file = self.called.code.co_filename
        self.lines = parsed(file, source_text(file))[0]
        self._bytes = "\n".join(self.lines).encode()  # The columns of a syntax tree count bytes.
        self._starts = [0, 0, *accumulate(len(line.encode()) + 1 for line in self.lines)]
        self.unused: set[str] = set()

    # Statements

    def block(self, body: Sequence[ast.stmt]) -> list[str]:
        lines: list[str] = []
        for statement in body:
            statement_lines = self.statement(statement)
            if statement_lines:
                lines += [*self._comments_above(statement), *statement_lines]
            # If pruning has made a `return` unconditional, the rest of the block is dead.
            if isinstance(statement, ast.If) and any(
                re.match(rf" {{{statement.col_offset}}}return\b", line) for line in statement_lines
            ):
                break
        return lines

    def statement(self, node: ast.stmt) -> list[str]:
        """Return the pruned lines of a statement, or no lines if nothing is left of it."""
        match node:
            case ast.If():
                return self._if(node)
            case ast.FunctionDef(body=body):
                return [*self._head(node, []), *(self.block(body) or [f"{margin(body[0])}pass"])]
            case ast.For(body=body, orelse=[]):
                lines = self.block(body)
                return lines and [*self._head(node, [node.iter]), *lines]
            case ast.With(items=[ast.withitem(optional_vars=ast.Name(name))]) if name in self.unused:
                return dedented(self.block(node.body))
            case ast.With(items=items, body=body):
                lines = self.block(body)
                return lines and [*self._head(node, [with_item.context_expr for with_item in items]), *lines]
            case ast.Assign([target], value) if (
                names_in(target) & self.unused and not _read(target) and _is_plain(value)
            ):
                if names_in(target) <= self.unused:
                    return []
                if isinstance(target, ast.Tuple) and isinstance(value, ast.Tuple):
                    # Turn `a, b = x, y` into `a = x` if `b` is unused.
                    pairs = zip(target.elts, value.elts, strict=True)
                    used_pairs = [pair for pair in pairs if names_in(pair[0]) - self.unused]
                    sides = (", ".join(map(self.text, side)) for side in zip(*used_pairs, strict=True))
                    return [margin(node) + " = ".join(sides)]
        return self._lines(node.lineno, node.end_lineno or 0, _parts(node))

    def _if(self, node: ast.If) -> list[str]:
        """Return only the branch that is taken if the condition is constant, and else the statement with pruned
        branches.
        """
        truth = self._truth(node.test)
        elif_nodes = [
            child for child in node.orelse if isinstance(child, ast.If) and child.col_offset == node.col_offset
        ]
        else_lines: list[str] = []
        if truth is not True:
            else_lines = self.block(node.orelse)
        if truth is False:
            return else_lines if elif_nodes else dedented(else_lines)
        body = self.block(node.body)
        conditions = [] if truth else [node.test]
        header = self._head(node, conditions)
        if truth:
            comments = [f"{margin(node)}#{line.partition('  #')[2]}" for line in header if "  #" in line]
            return body and [*comments, *dedented(body)]
        # An `elif` is rendered as `if`, since the branches before it may vanish. A surviving parent changes it back.
        header[0] = header[0].replace(f"{margin(node)}elif", f"{margin(node)}if", 1)
        if else_lines and elif_nodes and self._truth(elif_nodes[0].test) is None:
            else_lines = [re.sub(rf"^({margin(node)})if\b", r"\1elif", line) for line in else_lines]
        elif else_lines:
            else_lines = [f"{margin(node)}else:", *(f"    {line}" if elif_nodes else line for line in else_lines)]
        if not body and not else_lines:
            return []
        body = body or [f"{margin(node)}    pass"]
        return [*header, *body, *else_lines]

    def _head(self, node: Any, parts: Iterable[ast.expr]) -> list[str]:
        """Return the lines of a compound statement that come before its body."""
        first_statement = node.body[0]
        start = min(
            [
                first_statement.lineno,
                *(decorator.lineno for decorator in getattr(first_statement, "decorator_list", ())),
            ]
        )
        return self._lines(node.lineno, start - 1 - len(self._comments_above(first_statement)), parts)

    def _comments_above(self, node: ast.stmt) -> list[str]:
        above = reversed(self.lines[: node.lineno - 1])
        return list(takewhile(lambda line: line.lstrip()[:1] in ("#", ""), above))[::-1]

    def _lines(self, first_line: int, last: int, parts: Iterable[ast.expr]) -> list[str]:
        edits = [(expression, self.text(expression)) for expression in parts]
        return self._edited(self._starts[first_line], self._starts[last + 1] - 1, edits).split("\n")

    # Expressions

    def text(self, node: ast.expr) -> str:
        """Return an expression's source with its constant parts folded."""
        if (value := self.fixed(node)) is not UNKNOWN:
            return repr(value).replace("'", '"')
        match node:
            case ast.IfExp(test, body, orelse):
                truth = self._truth(test)
                if truth is not None:
                    branch = body if truth else orelse
                    text = self.text(branch)
                    return f"({text})" if "\n" in text and not isinstance(branch, ast.Call) else text
            case ast.BoolOp(operator, values) if any(self._truth(operand) is not None for operand in values):
                return self._junction(isinstance(operator, ast.And), values)
            case ast.Call(ast.Name(name), arguments) if name in _NEUTRAL:
                texts = ((argument, self.text(argument)) for argument in arguments)
                text = self.edited(
                    node,
                    [
                        (argument, _DROPPED if new_text == str(_NEUTRAL[name]) else new_text)
                        for argument, new_text in texts
                    ],
                )
                # Remove each marked argument with its comma, or with its whole line.
                return re.sub(rf"\n *{_DROPPED},.*|{_DROPPED}, |, {_DROPPED}(?=\s*\))|{_DROPPED}", "", text)
        return self.edited(node, [(child, self.text(child)) for child in _parts(node)])

    def _junction(self, is_and: bool, operands: list[ast.expr]) -> str:
        """Drop the constant operands that have no effect, and all operands after a constant that short-circuits."""
        deciding_value = not is_and
        evaluated = list(takewhile(lambda operand: self._truth(operand) is not deciding_value, operands))
        remaining = [operand for operand in evaluated if self._truth(operand) is None]
        remaining += operands[len(evaluated) :][:1]
        remaining = remaining or operands[-1:]
        texts = []
        for operand in remaining:
            needs_brackets = len(remaining) > 1 and isinstance(operand, ast.BoolOp | ast.IfExp)
            texts.append(f"({self.text(operand)})" if needs_brackets else self.text(operand))
        return (" and " if is_and else " or ").join(texts)

    def _truth(self, node: ast.expr) -> bool | None:
        """Return whether a condition is always true or always false, or None if that is unknown."""
        if isinstance(node, ast.BoolOp):
            truths = list(map(self._truth, node.values))
            deciding_value = isinstance(node.op, ast.Or)
            if deciding_value in truths:
                return deciding_value
            return None if None in truths else not deciding_value
        value = self.fixed(node)
        return None if value is UNKNOWN else bool(value)

    def edited(self, node: ast.expr, edits: Iterable[tuple[ast.expr, str]]) -> str:
        return self._edited(*self._span(node), edits)

    def _span(self, node: Any) -> tuple[int, int]:
        return self._starts[node.lineno] + node.col_offset, self._starts[node.end_lineno] + node.end_col_offset

    def _edited(self, start: int, end: int, edits: Iterable[tuple[ast.expr, str]]) -> str:
        """Return the source between two byte offsets, with some nodes replaced by new text."""
        text = ""
        for (edit_start, edit_end), new_text in sorted((self._span(node), new_text) for node, new_text in edits):
            text = text + self._bytes[start:edit_start].decode() + new_text
            start = edit_end
        return text + self._bytes[start:end].decode()


def margin(node: ast.stmt) -> str:
    return " " * node.col_offset


def dedented(lines: list[str]) -> list[str]:
    return [line.removeprefix("    ") for line in lines]


def _parts(node: ast.AST) -> list[ast.expr]:
    """Return the outermost expressions inside a node. An f-string is skipped, since its parts have no reliable
    positions.
    """
    if isinstance(node, ast.JoinedStr):
        return []
    children = ast.iter_child_nodes(node)
    return [part for child in children for part in ([child] if isinstance(child, ast.expr) else _parts(child))]


def names_in(node: ast.AST) -> set[str]:
    return {child.id for child in ast.walk(node) if isinstance(child, ast.Name)}


def _read(node: ast.AST) -> set[str]:
    return {child.id for child in ast.walk(node) if isinstance(child, ast.Name) and isinstance(child.ctx, ast.Load)}


def _is_plain(node: ast.expr) -> bool:
    return all(ast.unparse(child.func) == "copy_of" for child in ast.walk(node) if isinstance(child, ast.Call))
