"""A function's source without the branches whose conditions are fixed. The rest keeps its layout and comments.

It expects formatted code, with one statement on a line.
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
_NEUTRAL: Final = {"all_of": True, "require": True, "any_of": False}


class Pruner(Printer):
    def fixed(self, _node: ast.expr) -> object:
        """The value that the expression always has, or `UNKNOWN`."""
        return UNKNOWN

    def pruned(self, node: ast.FunctionDef) -> list[str]:
        """Its lines, without the variables that only dropped code has read."""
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
        self._bytes = "\n".join(self.lines).encode()  # columns count bytes
        self._starts = [0, 0, *accumulate(len(each.encode()) + 1 for each in self.lines)]
        self.unused: set[str] = set()

    # Statements

    def block(self, body: Sequence[ast.stmt]) -> list[str]:
        lines: list[str] = []
        for each in body:
            kept = self.statement(each)
            if kept:
                lines += [*self._comments_above(each), *kept]
            # If pruning has made a `return` unconditional, the rest of the block is dead.
            if isinstance(each, ast.If) and any(re.match(rf" {{{each.col_offset}}}return\b", line) for line in kept):
                break
        return lines

    def statement(self, node: ast.stmt) -> list[str]:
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
                return lines and [*self._head(node, [each.context_expr for each in items]), *lines]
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
        test = self._truth(node.test)
        chain = [each for each in node.orelse if isinstance(each, ast.If) and each.col_offset == node.col_offset]
        rest: list[str] = []
        if test is not True:
            rest = self.block(node.orelse)
        if test is False:
            return rest if chain else dedented(rest)
        body = self.block(node.body)
        conditions = [] if test else [node.test]
        head = self._head(node, conditions)
        if test:
            comments = [f"{margin(node)}#{each.partition('  #')[2]}" for each in head if "  #" in each]
            return body and [*comments, *dedented(body)]
        head[0] = head[0].replace(f"{margin(node)}elif", f"{margin(node)}if", 1)
        if rest and chain and self._truth(chain[0].test) is None:
            rest = [re.sub(rf"^({margin(node)})if\b", r"\1elif", each) for each in rest]
        elif rest:
            rest = [f"{margin(node)}else:", *(f"    {each}" if chain else each for each in rest)]
        if not body and not rest:
            return []
        body = body or [f"{margin(node)}    pass"]
        return [*head, *body, *rest]

    def _head(self, node: Any, parts: Iterable[ast.expr]) -> list[str]:
        first = node.body[0]
        start = min([first.lineno, *(each.lineno for each in getattr(first, "decorator_list", ()))])
        return self._lines(node.lineno, start - 1 - len(self._comments_above(first)), parts)

    def _comments_above(self, node: ast.stmt) -> list[str]:
        above = reversed(self.lines[: node.lineno - 1])
        return list(takewhile(lambda line: line.lstrip()[:1] in ("#", ""), above))[::-1]

    def _lines(self, first: int, last: int, parts: Iterable[ast.expr]) -> list[str]:
        edits = [(each, self.text(each)) for each in parts]
        return self._edited(self._starts[first], self._starts[last + 1] - 1, edits).split("\n")

    # Expressions

    def text(self, node: ast.expr) -> str:
        if (value := self.fixed(node)) is not UNKNOWN:
            return repr(value).replace("'", '"')
        match node:
            case ast.IfExp(test, body, orelse):
                truth = self._truth(test)
                if truth is not None:
                    taken = body if truth else orelse
                    text = self.text(taken)
                    return f"({text})" if "\n" in text and not isinstance(taken, ast.Call) else text
            case ast.BoolOp(operator, values) if any(self._truth(each) is not None for each in values):
                return self._junction(isinstance(operator, ast.And), values)
            case ast.Call(ast.Name(name), arguments) if name in _NEUTRAL:
                texts = ((each, self.text(each)) for each in arguments)
                text = self.edited(node, [(at, _DROPPED if new == str(_NEUTRAL[name]) else new) for at, new in texts])
                return re.sub(rf"\n *{_DROPPED},.*|{_DROPPED}, |, {_DROPPED}(?=\s*\))|{_DROPPED}", "", text)
        return self.edited(node, [(each, self.text(each)) for each in _parts(node)])

    def _junction(self, is_and: bool, values: list[ast.expr]) -> str:
        deciding_value = not is_and
        evaluated = list(takewhile(lambda operand: self._truth(operand) is not deciding_value, values))
        remaining = [operand for operand in evaluated if self._truth(operand) is None]
        remaining += values[len(evaluated) :][:1]
        remaining = remaining or values[-1:]
        texts = []
        for operand in remaining:
            needs_brackets = len(remaining) > 1 and isinstance(operand, ast.BoolOp | ast.IfExp)
            texts.append(f"({self.text(operand)})" if needs_brackets else self.text(operand))
        return (" and " if is_and else " or ").join(texts)

    def _truth(self, node: ast.expr) -> bool | None:
        if isinstance(node, ast.BoolOp):
            truths = list(map(self._truth, node.values))
            deciding = isinstance(node.op, ast.Or)
            if deciding in truths:
                return deciding
            return None if None in truths else not deciding
        value = self.fixed(node)
        return None if value is UNKNOWN else bool(value)

    def edited(self, node: ast.expr, edits: Iterable[tuple[ast.expr, str]]) -> str:
        return self._edited(*self._span(node), edits)

    def _span(self, node: Any) -> tuple[int, int]:
        return self._starts[node.lineno] + node.col_offset, self._starts[node.end_lineno] + node.end_col_offset

    def _edited(self, start: int, end: int, edits: Iterable[tuple[ast.expr, str]]) -> str:
        text = ""
        for (low, high), new in sorted((self._span(node), new) for node, new in edits):
            text = text + self._bytes[start:low].decode() + new
            start = high
        return text + self._bytes[start:end].decode()


def margin(node: ast.stmt) -> str:
    return " " * node.col_offset


def dedented(lines: list[str]) -> list[str]:
    return [each.removeprefix("    ") for each in lines]


def _parts(node: ast.AST) -> list[ast.expr]:
    """The outermost expressions inside. Those of an f-string have no reliable positions."""
    if isinstance(node, ast.JoinedStr):
        return []
    children = ast.iter_child_nodes(node)
    return [part for each in children for part in ([each] if isinstance(each, ast.expr) else _parts(each))]


def names_in(node: ast.AST) -> set[str]:
    return {each.id for each in ast.walk(node) if isinstance(each, ast.Name)}


def _read(node: ast.AST) -> set[str]:
    return {each.id for each in ast.walk(node) if isinstance(each, ast.Name) and isinstance(each.ctx, ast.Load)}


def _is_plain(node: ast.expr) -> bool:
    """Evaluating it has no effect."""
    return all(ast.unparse(each.func) == "copy_of" for each in ast.walk(node) if isinstance(each, ast.Call))
