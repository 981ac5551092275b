"""Lets `is` and `case None` in a user's file see their operands, which Python would only compare as objects."""

from __future__ import annotations

import ast
import operator
from collections.abc import Callable, Iterator
from contextlib import suppress
from copy import copy
from dataclasses import dataclass, replace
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
_SCOPES: Final = (ast.FunctionDef, ast.Lambda, ast.ClassDef, ast.GeneratorExp, ast.ListComp, ast.SetComp, ast.DictComp)


@dataclass
class _Local:
    """A local variable, over all calls of its function."""

    has_held_none: bool = False

    def note(self, value: object) -> None:
        self.has_held_none |= value is None


def _check(one: _Operand, other: _Operand) -> None:
    """Refuse two objects that may stand for the same value. Ordinary staging runs first, and knows the domains."""
    if one.value is other.value or symbolic_draft():
        return
    has_sentinel = one.has_sentinel or other.has_sentinel
    for value, local, mark in ((one.value, one.local, other.value), (other.value, other.local, one.value)):
        is_marker = mark is None and local is not None and local.has_held_none  # for "no value yet"
        if _may_equal(value, none if mark is None else mark):
            if not (is_marker or (has_sentinel and isinstance(mark, bool | None))):
                raise ModelError("`is` compares Python objects, not symbolic values", where=here(), instead=_INSTEAD)
            note_ambiguity(_NEVER_SAME, only_warns=is_marker)
        elif isinstance(value, Number) and value.expr.low < 0 and (mark is none or (mark is None and not has_sentinel)):
            note_ambiguity(_NEVER_SAME, only_warns=is_marker)  # it may have been computed from an option


def _may_equal(value: Any, mark: Any) -> bool:
    if isinstance(value, Composite) and isinstance(mark, Composite) and value._domain == mark._domain:
        return bool(value._source._addresses(value._base).keys() & mark._source._addresses(mark._base).keys())
    with suppress(ModelError):  # of different types
        return isinstance(value, Scalarlike) and (value == mark).expr.high > 0
    return all(isinstance(each, Number) and isinstance(each.domain, Option) for each in (value, mark))


class _Operand:
    """`a is b < c` runs as `_Operand(a) == _Operand(b, "Is") == _Operand(c, "Lt")`, which keeps its short circuit."""

    __hash__: Any = None

    def __init__(self, value: object, relation: str, has_sentinel: bool = False, local: _Local | None = None) -> None:
        self.value = value
        self.relation = relation
        self.has_sentinel = has_sentinel
        self.local = local
        if local:
            local.note(value)

    def __eq__(self, right: Any) -> Any:
        if right.relation in ("Is", "IsNot"):
            _check(self, right)
        return RELATIONS[right.relation](self.value, right.value)


class _Singleton(type):
    """`case None` runs as a class pattern."""

    value: object
    subject: tuple[bool, _Local | None]

    def __instancecheck__(cls, value: object) -> bool:
        return bool(_Operand(value, "", *cls.subject) == _Operand(cls.value, "Is"))


def _checked(function: object) -> object:
    relation = next((name for name in ("Is", "IsNot") if RELATIONS[name] is function), "")
    return (lambda one, other: _Operand(one, "") == _Operand(other, relation)) if relation else function


def _is_read(node: Any, names: set[str]) -> bool:
    return getattr(node, "attr", getattr(node, "id", "")) in names and isinstance(node.ctx, ast.Load)


def with_checked_identity(tree: ast.Module, namespace: dict[str, Any]) -> ast.Module:
    """A copy, made without recursion: a generated condition may be thousands of levels deep. What its code refers to
    is added to the namespace."""
    nodes = list(ast.walk(tree))
    names = {"is_", "is_not"}
    names |= {each.asname for each in nodes if isinstance(each, ast.alias) and each.asname and each.name in names}
    if not any(isinstance(each, ast.Is | ast.IsNot | ast.MatchSingleton) or _is_read(each, names) for each in nodes):
        return tree
    scopes: dict[ast.AST, _Scope] = {tree: _Scope(namespace, names, {})}
    for node in nodes:
        scopes |= dict.fromkeys(ast.iter_child_nodes(node), scopes[node].inside(node))
    made: dict[Any, Any] = {}
    for node in reversed(nodes):
        new = copy(node)
        for name, part in ast.iter_fields(node):
            setattr(new, name, [made.get(e, e) for e in part] if isinstance(part, list) else made.get(part, part))
        made[node] = scopes[node].rewritten(new)
    return ast.fix_missing_locations(made[tree])  # type: ignore[no-any-return]  # a module


def _assigned(node: ast.AST) -> Iterator[str]:
    """The names that a node binds in its own scope."""
    parts = list(ast.iter_child_nodes(node))
    outer: set[str] = set()
    for each in parts:
        if isinstance(each, ast.Global | ast.Nonlocal):
            outer.update(each.names)
        if not isinstance(each, _SCOPES):
            parts += ast.iter_child_nodes(each)
        if isinstance(each, ast.Name) and isinstance(each.ctx, ast.Store) and each.id not in outer:
            yield each.id


@dataclass(frozen=True)
class _Scope:
    namespace: dict[str, Any]
    operators: set[str]  # the names that `operator.is_` and `is_not` may have
    variables: dict[str, _Local | None]  # those in sight; None for a parameter
    with_sentinel: frozenset[str] = frozenset()  # the names in sight that a default or `=` sets to a singleton
    subject: str = ""

    def inside(self, node: Any) -> _Scope:
        if isinstance(node, ast.Match):
            return replace(self, subject=_variable(node.subject))
        if not isinstance(node, _SCOPES):
            return self
        variables = self.variables | {name: _Local() for name in _assigned(node)}
        if not isinstance(node, ast.FunctionDef | ast.Lambda):
            return replace(self, variables=variables)
        given = node.args
        names = [each.arg for each in (*given.posonlyargs, *given.args, *given.kwonlyargs)]
        values = [*zip(names[::-1], [*given.defaults, *given.kw_defaults][::-1], strict=False)]
        for each in (each for each in ast.walk(node) if isinstance(each, ast.Assign | ast.AnnAssign)):
            targets = each.targets if isinstance(each, ast.Assign) else [each.target]
            values += [(target.id, each.value) for target in targets if isinstance(target, ast.Name)]
        marked = {name for name, each in values if isinstance(getattr(each, "value", 0), bool | None)}
        return replace(
            self, variables=variables | dict.fromkeys(names), with_sentinel=self.with_sentinel - {*names} | marked
        )

    def rewritten(self, node: ast.AST) -> ast.AST:
        match node:
            case ast.Compare(ops=ops) if any(isinstance(each, ast.Is | ast.IsNot) for each in ops):
                node.left, *node.comparators = map(self._operand, (node.left, *node.comparators), (None, *ops))
                node.ops = [ast.Eq() for _ in ops]
            case ast.MatchSingleton(value=value):
                made = _Singleton("", (), {"value": value, "subject": self._history(self.subject)})
                return ast.copy_location(ast.MatchClass(self._named(made), [], [], []), node)
            case ast.Assign() | ast.AnnAssign(value=ast.expr()):
                targets = node.targets if isinstance(node, ast.Assign) else [node.target]
                names = _assigned(ast.Tuple([*targets]))  # a := in the value may not have run
                held = ((self.variables.get(name), ast.Name(name, ast.Load())) for name in names)
                notes = [ast.Expr(self._call(local.note, name)) for local, name in held if local]
                return ast.copy_location(ast.If(ast.Constant(True), [node, *notes], []), node) if notes else node
            case ast.Name() | ast.Attribute() if _is_read(node, self.operators):
                return self._call(_checked, node)
        return node

    def _history(self, name: str) -> tuple[bool, _Local | None]:
        return name in self.with_sentinel, self.variables.get(name)

    def _operand(self, node: ast.expr, relation: object) -> ast.expr:
        return self._call(_Operand, node, *map(self._named, (type(relation).__name__, *self._history(_variable(node)))))

    def _call(self, function: object, *arguments: ast.expr) -> ast.expr:
        return ast.Call(self._named(function), list(arguments), [])

    def _named(self, value: object) -> ast.expr:
        name = f"__identity_{len(self.namespace)}__"
        self.namespace[name] = value
        return ast.Name(name, ast.Load())


def _variable(node: ast.expr) -> str:
    return getattr(node.target if isinstance(node, ast.NamedExpr) else node, "id", "")
