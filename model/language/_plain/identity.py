"""Lets `is` and `case None` in a user's file see their operands, which Python would only compare as objects."""

from __future__ import annotations

import ast
import operator
from collections.abc import Callable
from contextlib import suppress
from copy import deepcopy
from dataclasses import dataclass
from typing import Any, Final

from tidegauge.model.errors import ModelError
from tidegauge.model.language._internal.composites import Composite
from tidegauge.model.language._internal.draft import note_ambiguity, symbolic_draft
from tidegauge.model.language._internal.source_location import here
from tidegauge.model.language.domains import Option
from tidegauge.model.language.scalars import Number, Scalarlike, none

RELATIONS: Final[dict[str, Callable[[Any, Any], Any]]] = {
    "Eq": operator.eq,
    "NotEq": operator.ne,
    "Is": operator.is_,
    "IsNot": operator.is_not,
    "Lt": operator.lt,
    "LtE": operator.le,
    "Gt": operator.gt,
    "GtE": operator.ge,
    "In": lambda item, items: item in items,
    "NotIn": lambda item, items: item not in items,
}
_INSTEAD: Final = "Write == and !=, with none for nothing, or .is_none and .is_some"
_NEVER_SAME: Final = (
    "a value of the state is never the Python object None, True or False. To compare values, write ==. To mark a "
    "missing value, use an object of your own."
)


def _check(one: Any, other: Any, has_sentinel: bool = False) -> None:
    """Refuse two objects that may stand for the same value. Ordinary staging runs first, and knows the domains."""
    if one is other or symbolic_draft():
        return
    for value, mark in ((one, other), (other, one)):
        if _may_equal(value, none if mark is None else mark):
            if not (has_sentinel and isinstance(mark, bool | None)):
                raise ModelError("`is` compares Python objects, not symbolic values", where=here(), instead=_INSTEAD)
            note_ambiguity(_NEVER_SAME)
        elif isinstance(value, Number) and value.expr.low < 0 and (mark is none or (mark is None and not has_sentinel)):
            note_ambiguity(_NEVER_SAME)  # it may have been computed from an option


def _may_equal(value: Any, mark: Any) -> bool:
    if isinstance(value, Composite) and isinstance(mark, Composite) and value._domain == mark._domain:
        return bool(value._source._addresses(value._base).keys() & mark._source._addresses(mark._base).keys())
    with suppress(ModelError):  # of different types
        return isinstance(value, Scalarlike) and (value == mark).expr.high > 0
    return all(isinstance(each, Number) and isinstance(each.domain, Option) for each in (value, mark))


class _Operand:
    """`a is b < c` runs as `_Operand(a) == _Operand(b, "Is") == _Operand(c, "Lt")`, which keeps its short circuit."""

    __hash__: Any = None

    def __init__(self, value: object, relation: str, has_sentinel: bool) -> None:
        self.value, self.relation, self.has_sentinel = value, relation, has_sentinel

    def __eq__(self, right: Any) -> Any:
        if right.relation in ("Is", "IsNot"):
            _check(self.value, right.value, self.has_sentinel or right.has_sentinel)
        return RELATIONS[right.relation](self.value, right.value)


class _Singleton(type):
    """`case None` runs as a class pattern."""

    operand: _Operand

    def __instancecheck__(cls, value: object) -> bool:
        return bool(_Operand(value, "", False) == cls.operand)


def _checked(function: object) -> object:
    relation = next((name for name in ("Is", "IsNot") if RELATIONS[name] is function), "")
    return (lambda one, other: _Operand(one, "", False) == _Operand(other, relation, False)) if relation else function


def _is_read(node: Any, names: set[str]) -> bool:
    return getattr(node, "attr", getattr(node, "id", "")) in names and isinstance(node.ctx, ast.Load)


#: What the rewritten code refers to.
NAMES: Final = {"__operand__": _Operand, "__checked__": _checked} | {
    f"__{each}_{has_sentinel}__": _Singleton("", (), {"operand": _Operand(each, "Is", has_sentinel)})
    for each in (None, True, False)
    for has_sentinel in (False, True)
}


def with_checked_identity(tree: ast.Module) -> ast.Module:
    nodes, names = list(ast.walk(tree)), {"is_", "is_not"}
    names |= {each.asname for each in nodes if isinstance(each, ast.alias) and each.asname and each.name in names}
    if any(isinstance(each, ast.Is | ast.IsNot | ast.MatchSingleton) or _is_read(each, names) for each in nodes):
        tree = ast.fix_missing_locations(_Rewriting(names).visit(deepcopy(tree)))
    return tree


@dataclass
class _Rewriting(ast.NodeTransformer):
    _operators: set[str]  # the names that `operator.is_` and `is_not` may have
    _with_sentinel: frozenset[str] = frozenset()  # the names in sight that a default or `=` sets to a singleton
    _subject = ""

    def visit(self, node: ast.AST) -> Any:
        made = super().visit(node)
        return ast.Call(ast.Name("__checked__", ast.Load()), [made], []) if _is_read(node, self._operators) else made

    def visit_FunctionDef(self, node: Any) -> ast.AST:
        outer, given = self._with_sentinel, node.args
        names = [each.arg for each in (*given.posonlyargs, *given.args, *given.kwonlyargs)]
        values = [*zip(names[::-1], [*given.defaults, *given.kw_defaults][::-1], strict=False)]
        for each in (each for each in ast.walk(node) if isinstance(each, ast.Assign | ast.AnnAssign)):
            targets = each.targets if isinstance(each, ast.Assign) else [each.target]
            values += [(target.id, each.value) for target in targets if isinstance(target, ast.Name)]
        marked = {name for name, each in values if isinstance(getattr(each, "value", 0), bool | None)}
        self._with_sentinel = outer - {*names} | marked
        self.generic_visit(node)
        self._with_sentinel = outer
        return node  # type: ignore[no-any-return]  # a function or a lambda

    def visit_Lambda(self, node: ast.Lambda) -> ast.AST:
        return self.visit_FunctionDef(node)

    def visit_Compare(self, node: ast.Compare) -> ast.AST:
        self.generic_visit(node)
        if any(isinstance(each, ast.Is | ast.IsNot) for each in node.ops):
            node.left, *node.comparators = map(self._operand, (node.left, *node.comparators), (None, *node.ops))
            node.ops = [ast.Eq() for _ in node.ops]
        return node

    def _operand(self, node: ast.expr, relation: object) -> ast.expr:
        more = ast.Constant(type(relation).__name__), ast.Constant(getattr(node, "id", "") in self._with_sentinel)
        return ast.Call(ast.Name("__operand__", ast.Load()), [node, *more], [])

    def visit_Match(self, node: ast.Match) -> ast.AST:
        outer, self._subject = self._subject, getattr(node.subject, "id", "")
        self.generic_visit(node)
        self._subject = outer
        return node

    def visit_MatchSingleton(self, node: ast.MatchSingleton) -> ast.AST:
        name = ast.Name(f"__{node.value}_{self._subject in self._with_sentinel}__", ast.Load())
        return ast.copy_location(ast.MatchClass(name, [], [], []), node)
