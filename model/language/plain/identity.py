"""Catches `is` and `case None` where they would silently give the wrong answer in a user's model.

A model's functions run on placeholder objects that stand for a variable's value in every state. So `state.leader is
None` is always false, even for states without a leader. The user should get an error that advises `== none`, but `is`
cannot be overloaded. (Files that are rewritten as plain Python do not come here.)

So before a file is compiled, `instrument_identity_tests` turns `a is b` into a comparison of two `_Operand`s. When that
runs, it calls `_check_identity_test`, and then gives Python's usual result.

But a user may also mean Python's own None, as a sentinel for "no value yet". So if x holds `state.leader`, the response
to `x is None` depends on what else is known about x:

    x really was None earlier (`has_held_none`)             a warning, since the test is probably right
    the source sets x to None or a bool (`has_sentinel`)    a warning that also makes the check inconclusive
    neither                                                 an error

To tell the first case, assignments to locals are instrumented too.
"""

from __future__ import annotations

import ast
import operator
from collections.abc import Callable, Iterator
from contextlib import suppress
from copy import copy
from dataclasses import dataclass, replace
from typing import Any, Final

from tidegauge.model.errors import ModelError
from tidegauge.model.language.domains import Option
from tidegauge.model.language.scalars import Number, Scalarlike, none
from tidegauge.model.language.staging.draft import note_ambiguity, symbolic_draft
from tidegauge.model.language.staging.source_location import here
from tidegauge.model.language.symbolic.scalars import PYTHON, Refused, Value
from tidegauge.model.language.values.composites import Composite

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
_USE_EQUALITY: Final = "Write == and !=, with none for nothing, or .is_none and .is_some"
_NEVER_SAME: Final = (
    "a value of the state is never the Python object None, True or False. To compare values, write ==. To mark a "
    "missing value, use an object of your own."
)
_SCOPES: Final = (ast.FunctionDef, ast.Lambda, ast.ClassDef, ast.GeneratorExp, ast.ListComp, ast.SetComp, ast.DictComp)


@dataclass
class _LocalHistory:
    """A local variable, over all calls of its function."""

    has_held_none: bool = False

    def note(self, value: object) -> None:
        self.has_held_none |= value is None


def require_known_identity(operand: Any) -> Any:
    """Return an operand of `is`. Refuse an unknown bound, since `log_size is ONE` would be false at every size."""
    if isinstance(operand, Value) and operand._origin is PYTHON:
        raise Refused("`is` and `id` need the value of a bound", "Write ==", operand._term)
    return operand


def _check_identity_test(lhs: _Operand, rhs: _Operand) -> None:
    """Refuse two objects that may stand for the same value.

    A run with unknown bounds checks only those bounds, since a run with known bounds comes first.
    """
    if lhs.value is not None and rhs.value is not None:
        require_known_identity(lhs.value)
        require_known_identity(rhs.value)
    if lhs.value is rhs.value or symbolic_draft():
        return
    has_sentinel = lhs.has_sentinel or rhs.has_sentinel
    for value, local, counterpart in ((lhs.value, lhs.local, rhs.value), (rhs.value, rhs.local, lhs.value)):
        means_unset = counterpart is None and local is not None and local.has_held_none
        may_mean_sentinel = has_sentinel and isinstance(counterpart, bool | None)
        # `none` is the language's value of an empty option, which a user who writes None may have meant.
        may_mean_empty_option = counterpart is none or (counterpart is None and not has_sentinel)
        if _may_equal(value, none if counterpart is None else counterpart):
            if not (means_unset or may_mean_sentinel):
                raise ModelError(
                    "`is` compares Python objects, not symbolic values", where=here(), instead=_USE_EQUALITY
                )
            note_ambiguity(_NEVER_SAME, only_warns=means_unset)
        elif _may_come_from_option(value) and may_mean_empty_option:
            note_ambiguity(_NEVER_SAME, only_warns=means_unset)


def _may_come_from_option(value: object) -> bool:
    """Return whether a number can be negative. `maximum(a, b)` of two empty options is no option, but it is -1."""
    return isinstance(value, Number) and value.expr.low < 0


def _possible_positions(container: Composite) -> set[int]:
    """Return where in the state a container may begin. `state.logs[state.leader]` has a position for each replica."""
    return set(container._source._addresses(container._base))


def _may_equal(value: Any, counterpart: Any) -> bool:
    """Return whether two placeholders may stand for the same container, or for equal scalars, in some state."""
    if isinstance(value, Composite) and isinstance(counterpart, Composite) and value._domain == counterpart._domain:
        return bool(_possible_positions(value) & _possible_positions(counterpart))
    with suppress(ModelError):
        # `==` builds a condition, whose `high` is 0 only if it is false in every state.
        return isinstance(value, Scalarlike) and (value == counterpart).expr.high > 0
    # `==` has refused to compare different types. Such values are the same only if both are empty options.
    return all(isinstance(operand, Number) and isinstance(operand.domain, Option) for operand in (value, counterpart))


class _Operand:
    """`a is b < c` runs as `_Operand(a) == _Operand(b, "Is") == _Operand(c, "Lt")`, which keeps its short circuit."""

    __hash__: Any = None

    def __init__(
        self, value: object, relation: str, has_sentinel: bool = False, local: _LocalHistory | None = None
    ) -> None:
        self.value = value
        self.relation = relation
        self.has_sentinel = has_sentinel
        self.local = local
        if local:
            local.note(value)

    def __eq__(self, right: Any) -> Any:
        if right.relation in ("Is", "IsNot"):
            _check_identity_test(self, right)
        return RELATIONS[right.relation](self.value, right.value)


class _SingletonPattern(type):
    """A metaclass that lets `case None` run as a class pattern, whose `isinstance` test sees the subject."""

    value: object
    # whether the subject has a sentinel, and its history
    subject: tuple[bool, _LocalHistory | None]

    def __instancecheck__(cls, value: object) -> bool:
        return bool(_Operand(value, "", *cls.subject) == _Operand(cls.value, "Is"))


def _wrap_identity_operator(function: object) -> object:
    """Return a checking version of `operator.is_` or `operator.is_not`, and any other object unchanged."""
    relation = next((name for name in ("Is", "IsNot") if RELATIONS[name] is function), "")
    return (lambda lhs, rhs: _Operand(lhs, "") == _Operand(rhs, relation)) if relation else function


def _reads_any_name(node: Any, names: set[str]) -> bool:
    return getattr(node, "attr", getattr(node, "id", "")) in names and isinstance(node.ctx, ast.Load)


def instrument_identity_tests(tree: ast.Module, namespace: dict[str, Any]) -> ast.Module:
    """Return an instrumented copy of the tree, and add the helpers that it calls to the namespace.

    The copy is made without recursion, since a generated condition may be thousands of levels deep.
    """
    nodes = list(ast.walk(tree))
    # Find the names under which the file may call `operator.is_`, and leave a file without identity tests alone.
    operator_names = {"is_", "is_not"}
    operator_names |= {
        candidate.asname
        for candidate in nodes
        if isinstance(candidate, ast.alias) and candidate.asname and candidate.name in operator_names
    }
    if not any(
        isinstance(candidate, ast.Is | ast.IsNot | ast.MatchSingleton) or _reads_any_name(candidate, operator_names)
        for candidate in nodes
    ):
        return tree
    scopes: dict[ast.AST, _Scope] = {tree: _Scope(namespace, operator_names, {})}
    for node in nodes:
        scopes |= dict.fromkeys(ast.iter_child_nodes(node), scopes[node].enter(node))
    copies: dict[Any, Any] = {}
    # `ast.walk` lists parents first, so in reverse every child is copied before its parent.
    for node in reversed(nodes):
        new_node = copy(node)
        for name, part in ast.iter_fields(node):
            setattr(
                new_node,
                name,
                [copies.get(child, child) for child in part] if isinstance(part, list) else copies.get(part, part),
            )
        copies[node] = scopes[node].instrument(new_node)
    return ast.fix_missing_locations(copies[tree])  # type: ignore[no-any-return]  # a module


def _list_bound_names(node: ast.AST) -> Iterator[str]:
    """The names that a node binds in its own scope."""
    descendants = list(ast.iter_child_nodes(node))
    outer_names: set[str] = set()
    for child in descendants:
        if isinstance(child, ast.Global | ast.Nonlocal):
            outer_names.update(child.names)
        if not isinstance(child, _SCOPES):
            descendants += ast.iter_child_nodes(child)
        if isinstance(child, ast.Name) and isinstance(child.ctx, ast.Store) and child.id not in outer_names:
            yield child.id


@dataclass(frozen=True)
class _Scope:
    """What is known about the names that are visible at one node of the syntax tree."""

    namespace: dict[str, Any]
    operators: set[str]  # the names that `operator.is_` and `is_not` may have
    # A parameter has no history: that one caller passes None says nothing about what another caller means.
    variables: dict[str, _LocalHistory | None]
    with_sentinel: frozenset[str] = frozenset()  # names that a default or `=` sets to None or a bool
    # The variable that the enclosing `match` tests.
    subject: str = ""

    def enter(self, node: Any) -> _Scope:
        """Return the scope for a node's children. A function, class or comprehension has locals of its own."""
        if isinstance(node, ast.Match):
            return replace(self, subject=_get_variable_name(node.subject))
        if not isinstance(node, _SCOPES):
            return self
        variables = self.variables | {name: _LocalHistory() for name in _list_bound_names(node)}
        if not isinstance(node, ast.FunctionDef | ast.Lambda):
            return replace(self, variables=variables)
        parameters = node.args
        parameter_names = [
            parameter.arg for parameter in (*parameters.posonlyargs, *parameters.args, *parameters.kwonlyargs)
        ]
        # Defaults belong to the last parameters, so pair them from the end.
        bindings = [*zip(parameter_names[::-1], [*parameters.defaults, *parameters.kw_defaults][::-1], strict=False)]
        for statement in (
            statement for statement in ast.walk(node) if isinstance(statement, ast.Assign | ast.AnnAssign)
        ):
            targets = statement.targets if isinstance(statement, ast.Assign) else [statement.target]
            bindings += [(target.id, statement.value) for target in targets if isinstance(target, ast.Name)]
        # Keep the names that are given the literal None, True or False. The 0 rejects nodes that have no value.
        sentinel_names = {name for name, value in bindings if isinstance(getattr(value, "value", 0), bool | None)}
        return replace(
            self,
            variables=variables | dict.fromkeys(parameter_names),
            with_sentinel=self.with_sentinel - {*parameter_names} | sentinel_names,
        )

    def instrument(self, node: ast.AST) -> ast.AST:
        """Return the replacement for one node, whose children have already been replaced."""
        match node:
            case ast.Compare(ops=ops) if any(isinstance(op, ast.Is | ast.IsNot) for op in ops):
                node.left, *node.comparators = map(self._wrap_operand, (node.left, *node.comparators), (None, *ops))
                node.ops = [ast.Eq() for _ in ops]
            case ast.MatchSingleton(value=value):
                pattern_class = _SingletonPattern("", (), {"value": value, "subject": self._get_history(self.subject)})
                return ast.copy_location(ast.MatchClass(self._inject_global(pattern_class), [], [], []), node)
            case ast.Assign() | ast.AnnAssign(value=ast.expr()):
                # After `x = …`, call `note(x)` on the history of x, to record whether it is None.
                targets = node.targets if isinstance(node, ast.Assign) else [node.target]
                names = _list_bound_names(ast.Tuple([*targets]))  # a := in the value may not have run
                histories = ((self.variables.get(name), ast.Name(name, ast.Load())) for name in names)
                notes = [ast.Expr(self._call(local.note, name)) for local, name in histories if local]
                # `if True:` lets several statements take the place of one.
                return ast.copy_location(ast.If(ast.Constant(True), [node, *notes], []), node) if notes else node
            case ast.Name() | ast.Attribute() if _reads_any_name(node, self.operators):
                return self._call(_wrap_identity_operator, node)
        return node

    def _get_history(self, name: str) -> tuple[bool, _LocalHistory | None]:
        return name in self.with_sentinel, self.variables.get(name)

    def _wrap_operand(self, node: ast.expr, relation: object) -> ast.expr:
        return self._call(
            _Operand,
            node,
            *map(self._inject_global, (type(relation).__name__, *self._get_history(_get_variable_name(node)))),
        )

    def _call(self, function: object, *arguments: ast.expr) -> ast.expr:
        return ast.Call(self._inject_global(function), list(arguments), [])

    def _inject_global(self, value: object) -> ast.expr:
        """Store an object in a new global and return its name, since a syntax tree can hold only literals."""
        name = f"__identity_{len(self.namespace)}__"
        self.namespace[name] = value
        return ast.Name(name, ast.Load())


def _get_variable_name(node: ast.expr) -> str:
    return getattr(node.target if isinstance(node, ast.NamedExpr) else node, "id", "")
