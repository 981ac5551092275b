"""Finds mistakes (slips) in a user's model that Python would accept silently, by reading the source before it runs.

An action that does nothing by mistake breaks no invariant, so the check would pass. There are four tests:

    an `@action` that is never given to `protocol(...)`        `_find_unused_functions`
    `acknowledged = True` for `state.acknowledged = True`      `_find_unread_locals`
    `state.n == 1` as a statement, for `state.n = 1`           `_find_discarded_values`
    `state.n == 1 & ready` for `(state.n == 1) & ready`        `_find_precedence_errors`

The last arises because a model's values are formulas (symbolic), which are joined with `&` and `|`. A file that imports
from `tidegauge.model.plain` can use `and` and `or` instead, and callers pass `_is_plain` for it.
"""

from __future__ import annotations

import ast
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Final, TypeAlias

from tidegauge.model.errors import ModelError, SourceLocation

# The decorators (marks) that make a function part of a protocol.
_MARKS: Final = ("action", "invariant", "reachable")
_STATE: Final = "state"

#: Pure functions: a call whose result is unused does nothing.
_PURE: Final = frozenset(
    (
        *("all_of", "any_of", "count", "first", "implies", "maximum", "minimum", "record", "where"),
        *("all", "any", "get", "has", "including", "is_just", "just", "mapped", "minus", "union", "without"),
    )
)

_Function: TypeAlias = ast.FunctionDef | ast.AsyncFunctionDef


@dataclass(frozen=True, slots=True)
class Slip:
    """What is wrong with a node of the text, and what to write instead."""

    node: ast.AST
    what: str
    instead: str

    @property
    def line(self) -> int:
        return getattr(self.node, "lineno", 0)


def want_no_slip(tree: ast.Module, file: str, *, _is_plain: bool = False) -> None:
    """Raise `ModelError`, with the line, for the first error in a file's functions of the language."""
    slip = min(slips(tree, _is_plain=_is_plain), key=lambda slip: slip.line, default=None)
    if slip is not None:
        raise ModelError(slip.what, where=SourceLocation(file, slip.line), instead=slip.instead)


def slips(tree: ast.Module, *, _is_plain: bool = False) -> Iterator[Slip]:
    """The errors in functions of the language, in no particular order."""
    functions = [node for node in ast.walk(tree) if isinstance(node, _Function)]
    yield from _find_unused_functions(tree, functions)
    for function in functions:
        # A helper has no mark, and is recognised by its parameter `state`.
        if _find_mark(function) or _STATE in _parameters(function):
            yield from _find_unread_locals(function)
            yield from _find_discarded_values(function, _is_plain)
            yield from _find_precedence_errors(function, _is_plain)


def _find_mark(function: _Function) -> str:
    """The mark above the function, `action` say; empty if there is none."""
    for decorator in function.decorator_list:
        mark = decorator.func if isinstance(decorator, ast.Call) else decorator
        name = mark.attr if isinstance(mark, ast.Attribute) else getattr(mark, "id", "")
        if name in _MARKS:
            return str(name)
    return ""


def _parameters(function: _Function) -> list[str]:
    return [parameter.arg for parameter in (*function.args.posonlyargs, *function.args.args)]


def _collect_read_names(tree: ast.AST) -> set[str]:
    """The names that are read somewhere below."""
    return {node.id for node in ast.walk(tree) if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Load)}


# Unused functions


def _find_unused_functions(tree: ast.Module, functions: list[_Function]) -> Iterator[Slip]:
    """Yield the marked functions that a file never uses, although it calls `protocol`."""
    read_names = _collect_read_names(tree)
    # A file that uses `globals()` or the like may pass its functions on without naming them.
    if "protocol" not in read_names or read_names & {"globals", "locals", "vars"}:
        return
    for function in functions:
        if (mark := _find_mark(function)) and function.name not in read_names:
            what = f"{function.name} is marked with @{mark} but never used"
            yield Slip(function, what, "Give it to protocol(...), or remove its mark")


def _find_unread_locals(function: _Function) -> Iterator[Slip]:
    read_names = _collect_read_names(function)
    declared = {
        name for node in ast.walk(function) if isinstance(node, ast.Global | ast.Nonlocal) for name in node.names
    }
    for node in ast.walk(function):
        targets = (
            node.targets if isinstance(node, ast.Assign) else [node.target] if isinstance(node, ast.AnnAssign) else []
        )
        for target in targets:
            if (
                isinstance(target, ast.Name)
                and target.id not in read_names | declared
                and not target.id.startswith("_")
            ):
                what = f"{target.id} is a local variable that is never read"
                yield Slip(node, what, f"Write {_STATE}.{target.id} = … to change the state, or remove the line")


def _find_discarded_values(function: _Function, is_plain: bool) -> Iterator[Slip]:
    branch = "`if`" if is_plain else "`if` or `with when(...):`"
    for node in ast.walk(function):
        if isinstance(node, ast.Expr) and _only_computes(node.value):
            what = "the value of this expression is unused"
            # A function that is no action may be a callback that runs inside one of Kafka's actions. `require` there
            # would disable that whole action, so advise a branch.
            test = "require(...)" if _find_mark(function) == "action" else branch
            yield Slip(node, what, f"Write {test} for a condition, and = to change the state")


def _only_computes(value: ast.expr) -> bool:
    if isinstance(value, ast.Call):
        called = value.func
        return (called.attr if isinstance(called, ast.Attribute) else getattr(called, "id", "")) in _PURE
    return isinstance(
        value, ast.Attribute | ast.BinOp | ast.BoolOp | ast.Compare | ast.Name | ast.Subscript | ast.UnaryOp
    )


# Comparisons that mean something else


def _find_precedence_errors(function: _Function, is_plain: bool) -> Iterator[Slip]:
    symbolic = _infer_symbolic_names(function)
    for node in ast.walk(function):
        if not isinstance(node, ast.Compare) or not _collect_read_names(node) & symbolic:
            continue
        # A plain Python file joins conditions with `and` and `or`, so there `&` and `|` may well be about sets.
        if (junction := _find_bare_junction(node)) and not (is_plain and _may_compare_sets(node, junction)):
            sign = "&" if isinstance(junction.op, ast.BitAnd) else "|"
            what = f"{sign} binds more tightly than a comparison, so this compares {ast.unparse(junction)}"
            yield Slip(node, what, f"Put parentheses around each comparison: (a == b) {sign} (c == d)")


def _may_compare_sets(node: ast.Compare, junction: ast.BinOp) -> bool:
    """Whether this is like `x in a | b` or `a & b == c`, and unlike `x == y | z == w` or `x > 0 & ready`."""
    parts = junction.left, junction.right, *node.comparators
    return len(node.ops) == 1 and not any(isinstance(part, ast.Constant | ast.Compare) for part in parts)


def _infer_symbolic_names(function: _Function) -> set[str]:
    """The names that stand for values of the state or of parameters, as far as the source shows."""
    names = set(_parameters(function)) if _find_mark(function) else {_STATE}
    previous_names: set[str] = set()
    while names != previous_names:
        previous_names = set(names)
        for node in ast.walk(function):
            match node:
                case ast.Assign(targets=targets, value=value) if _collect_read_names(value) & names:
                    names.update(target.id for target in targets if isinstance(target, ast.Name))
                case (
                    ast.comprehension(target=ast.Name(id=name), iter=value)
                    | ast.For(target=ast.Name(id=name), iter=value)
                ) if _collect_read_names(value) & names:
                    names.add(name)
                case _:
                    pass
    return names


def _find_bare_junction(node: ast.Compare) -> ast.BinOp | None:
    """A conjunction or disjunction that stands in a comparison without parentheses of its own."""
    sides = [node.left, *node.comparators]
    for side in sides:
        if isinstance(side, ast.BinOp) and isinstance(side.op, ast.BitAnd | ast.BitOr):
            # The tree has no parentheses. But in `(a & b) == c`, the comparison begins one column before its side.
            begins = (side.lineno, side.col_offset) == (node.lineno, node.col_offset)
            ends = (side.end_lineno, side.end_col_offset) == (node.end_lineno, node.end_col_offset)
            # `a == b & c == d` is a chain, whose implicit `and` fails on formulas even with parentheses around `b & c`.
            is_chain = len(sides) > 2
            if begins or ends or is_chain:
                return side
    return None
