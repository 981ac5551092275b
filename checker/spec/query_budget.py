"""Limits the work of evaluating a query, which is a Python expression such as the argument of `--never`.

Stored traces carry queries, and opening a trace with `[0] * 9999999999` in it must not hang. So `expression.py`
rewrites the query with `Metered`, and runs it with the hooks of a `Budget`. Every value is charged by its size, so the
limit does not depend on wall time.
"""

from __future__ import annotations

import ast
from collections.abc import Callable
from typing import Any, Final

from tidegauge.model.errors import ModelError
from tidegauge.model.language.formula import Formula
from tidegauge.model.language.plain.items import Items
from tidegauge.model.language.plain.values import Either
from tidegauge.model.language.scalars import Truth

MAX_OPERATIONS: Final = 20_000
#: Visiting an element of a value is much cheaper than a symbolic operation.
_ELEMENTS_PER_OPERATION: Final = 10

# The names of the hooks are not identifiers, so a query cannot rebind them.
_VALUE_HOOK = "<value>"
_LEFT_FACTOR_HOOK = "<left>"
_RIGHT_FACTOR_HOOK = "<right>"
_DIVIDEND_HOOK = "<dividend>"


class Metered(ast.NodeTransformer):
    """Passes the value of every subexpression through the hooks of a `Budget`.

    For example, `a + b` becomes `<value>(<value>(a) + <value>(b))`. The operators `*` and `%` can build a huge value in
    one operation, so their operands get further hooks, which run before it is built.
    """

    def visit(self, node: ast.AST) -> ast.AST:
        self.generic_visit(node)
        match node:
            case ast.BinOp(op=ast.Mult()):
                node.left = _wrap_in_hook(_LEFT_FACTOR_HOOK, node.left)
                node.right = _wrap_in_hook(_RIGHT_FACTOR_HOOK, node.right)
            case ast.BinOp(op=ast.Mod()):
                node.left = _wrap_in_hook(_DIVIDEND_HOOK, node.left)
            # A later rewriting must find these nodes unwrapped. Their elements are charged anyway.
            case ast.Starred() | ast.Set():
                return node
        if isinstance(node, ast.expr) and not isinstance(getattr(node, "ctx", None), ast.Store):
            return _wrap_in_hook(_VALUE_HOOK, node)
        return node


def _wrap_in_hook(hook: str, node: ast.expr) -> ast.expr:
    return ast.copy_location(ast.Call(ast.copy_location(ast.Name(hook, ast.Load()), node), [node], []), node)


class Budget:
    """The work that one query may still do. Its hooks raise `ModelError` once that is used up.

    `_is_plain` says that the query is ordinary Python, in which `a if condition else b` may depend on the symbolic
    state and give an `Either` of both values. The older dialect of queries has no such values.
    """

    def __init__(self, *, _is_plain: bool = False) -> None:
        self._is_plain = _is_plain
        self._remaining = MAX_OPERATIONS * _ELEMENTS_PER_OPERATION
        self._left_factors: list[Any] = []

    def hooks(self) -> dict[str, Callable[[Any], Any]]:
        """Return the globals that a `Metered` expression needs."""
        if self._is_plain:
            return {_VALUE_HOOK: self._charge_value} | dict.fromkeys(
                (_LEFT_FACTOR_HOOK, _RIGHT_FACTOR_HOOK, _DIVIDEND_HOOK), _require_number
            )
        return {
            _VALUE_HOOK: self._charge_value,
            _LEFT_FACTOR_HOOK: self._remember_left_factor,
            _RIGHT_FACTOR_HOOK: self._charge_repetition,
            _DIVIDEND_HOOK: _refuse_formatting,
        }

    def _spend(self, amount: int) -> None:
        self._remaining -= max(amount, 0)
        if self._remaining < 0:
            raise ModelError(
                f"the condition exceeds the limit of {MAX_OPERATIONS:,} operations",
                instead="Use smaller ranges, or define it in a file named by own_invariants",
            )

    def _charge_value(self, value: Any) -> Any:
        """Charge for one operation and for everything that the value contains, and pass the value on."""
        self._spend(_ELEMENTS_PER_OPERATION)
        pending = [value]
        while pending:
            match pending.pop():
                case range(start=start, stop=stop, step=step):
                    self._spend((stop - start) // step * _ELEMENTS_PER_OPERATION)
                case int(number):
                    self._spend(number.bit_length() // 8)
                case str(text) | bytes(text):
                    self._spend(len(text))
                case Truth(formula=formula):
                    # This is a symbolic condition, which is charged by the parts of its formula.
                    pending.append(formula)
                case Either(then=then, otherwise=otherwise):
                    pending.append([then, otherwise])
                case Items(is_iterator=False) as items:
                    # This is a list whose elements depend on the state.
                    pending.append(items.make(None))
                case dict(entries) if self._is_plain:
                    pending.append([*entries.items()])
                case list(parts) | tuple(parts) | set(parts) | Formula(parts=parts):
                    self._spend(len(parts))
                    pending.extend(parts)
        return value

    def _remember_left_factor(self, factor: Any) -> Any:
        """Keep the left operand of `*` until the right one is known. Products can nest, so this is a stack."""
        self._left_factors.append(factor)
        return factor

    def _charge_repetition(self, factor: Any) -> Any:
        """Charge for `[x] * n` before it is allocated."""
        left_factor = self._left_factors.pop()
        for items, times in ((factor, left_factor), (left_factor, factor)):
            if isinstance(items, str | bytes | list | tuple) and isinstance(times, int):
                self._spend(len(items) * times)
        return factor


def _require_number(value: Any) -> Any:
    """Refuse a sequence as an operand. The state may choose the operands, so a repetition cannot be charged in
    advance.
    """
    if isinstance(value, str | bytes | list | tuple):
        raise ModelError("in a plain query, * and % take only numbers", instead="Write the items out")
    if isinstance(value, Either):
        _require_number(value.then)
        _require_number(value.otherwise)
    return value


def _refuse_formatting(value: Any) -> Any:
    # A field width such as `%9999999999d` could allocate without limit.
    if isinstance(value, str | bytes):
        raise ModelError("a condition cannot format strings with %", instead="Write the string itself")
    return value
