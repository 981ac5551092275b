"""Gives each function of a plain file a second body for staging. Outside staging it runs as it was written."""

from __future__ import annotations

import ast
import copy
import itertools
from collections.abc import Callable, Iterable, Iterator
from typing import Any, Final

from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language._plain.files import RUNTIME
from tidegauge.model.language._plain.values import SEE_VALUES

_FLOW: Final = "__flow__"
_PASS_IT: Final = "Pass the value as an argument and return the new one, or keep it in the state"
#: These change what the whole function is.
_OF_FUNCTIONS: Final[dict[type, tuple[str, str]]] = {
    ast.Global: ("`global`", _PASS_IT),
    ast.Nonlocal: ("`nonlocal`", _PASS_IT),
    ast.Yield: ("`yield`", "Return a list comprehension"),
    ast.YieldFrom: ("`yield`", "Return a list comprehension"),
}
_REFUSED: Final[dict[type, tuple[str, str]]] = {
    ast.While: ("`while`", "Write `for` over a range, with `break`"),
    ast.Try: ("`try`", "Test for the case with `if`, or write d.get(key, default) or max(items, default=0)"),
    ast.Match: ("`match`", "Write `if` and `elif`"),
    ast.With: ("`with`", "Write `if condition:` for a conditional update"),
    ast.Raise: ("`raise`", "Write `assert condition`"),
    ast.DictComp: ("a dict comprehension", "Write a list of pairs, or assign to the state's entries in a loop"),
    ast.FunctionDef: ("a decorator", "Move the decorated function to the top level"),
    ast.AnnAssign: ("an annotation without a value", "Leave it out, or assign a value"),
    ast.Assign: ("unpacking in a chained assignment", "Write two assignments"),
}
_LATE: Final = (ast.NamedExpr, "`:=` is not supported in this position", "Assign in a statement of its own")
#: A part that runs later becomes a lambda, where `:=` would bind another name. Staging would bypass a special method.
_NOT_WITHIN: Final[dict[type, tuple[Any, str, str]]] = {
    **dict.fromkeys((ast.Lambda, ast.arguments), _LATE),
    ast.ClassDef: (ast.FunctionDef | ast.Assign, "a plain class can only declare fields", "Move this out of it"),
}
#: These mean the same once their parts are rewritten.
_KEPT: Final = (
    *(ast.Expr, ast.Pass, ast.Delete, ast.Import, ast.ImportFrom),
    *(ast.Constant, ast.Name, ast.Tuple, ast.List, ast.JoinedStr, ast.NamedExpr),
)


def rewritten(tree: ast.Module, file: str) -> ast.Module:
    """A new tree, whose code needs the module `runtime` under the name `RUNTIME`."""
    made: ast.Module = _with_both_bodies(tree)
    # Test the original first, since the new tree is far larger.
    if not any(isinstance(each, ast.NamedExpr | ast.ClassDef) for each in ast.walk(tree)):
        return ast.fix_missing_locations(made)
    for scope in (each for each in ast.walk(made) if type(each) in _NOT_WITHIN):
        kinds, what, instead = _NOT_WITHIN[type(scope)]
        for node in (each for each in _in_scope(ast.iter_child_nodes(scope)) if isinstance(each, kinds)):
            raise ModelError(what, where=SourceLocation(file, node.lineno), instead=instead)
    return ast.fix_missing_locations(made)


def _with_both_bodies(node: Any) -> Any:
    made = _with_parts(node, _with_both_bodies)
    if isinstance(node, ast.Lambda):
        made.body = ast.IfExp(_runtime("drafts"), _staged(node).body, made.body)
    elif isinstance(node, ast.FunctionDef):
        docstring = node.body[: ast.get_docstring(node) is not None]
        made.body = [*docstring, ast.If(ast.UnaryOp(ast.Not(), _runtime("drafts")), made.body, _body(node))]
    return made


def _with_parts(node: Any, change: Callable[[Any], Any]) -> Any:
    if isinstance(node, ast.Name | ast.Constant) or not node._fields:
        return node
    made = copy.copy(node)
    for name, part in ast.iter_fields(node):
        if isinstance(part, list):
            setattr(made, name, [change(each) if isinstance(each, ast.AST) else each for each in part])
        elif isinstance(part, ast.AST):
            setattr(made, name, change(part))
    return made


# New nodes


def _at(source: Any, node: Any) -> Any:
    """On the first line of its source, which errors and reports then name."""
    node.lineno = node.end_lineno = source.lineno
    node.col_offset = node.end_col_offset = source.col_offset
    return node


def _name(name: str) -> ast.Name:
    return ast.Name(name, ast.Load())


def _runtime(name: str, owner: str = RUNTIME) -> ast.Attribute:
    return ast.Attribute(_name(owner), name, ast.Load())


def _call(name: str, *arguments: Any, owner: str = RUNTIME) -> ast.Call:
    given = [each if isinstance(each, ast.expr) else ast.Constant(each) for each in arguments]
    return ast.Call(_runtime(name, owner), given, [])


def _parameters(*names: str) -> ast.arguments:
    return ast.arguments([], [*map(ast.arg, names)], None, [], [], None, [])


def _later(node: ast.expr) -> ast.Lambda:
    return ast.Lambda(_parameters(), _staged(node))


def _kind(node: ast.AST) -> str:
    return type(node).__name__


# Expressions and simple statements


def _staged(node: Any) -> Any:
    if isinstance(node, _KEPT) or not isinstance(node, ast.expr | ast.stmt):
        return _with_parts(node, _staged)
    made = _statement(node) if isinstance(node, ast.stmt) else _operation(node) or _expression(node)
    if made is None:
        made = _call("unsupported", *_REFUSED.get(type(node), ("this", "Move it out of the function")))
        made = ast.Expr(made) if isinstance(node, ast.stmt) else made
    return made if hasattr(made, "lineno") else _at(node, made)


def _operation(node: ast.expr) -> ast.expr | None:
    match node:
        case ast.BoolOp(operator, [first, *rest]):
            return _call("junction", isinstance(operator, ast.And), _staged(first), *map(_later, rest))
        case ast.UnaryOp(operator, operand):
            return _call("unary", _kind(operator), _staged(operand))
        case ast.BinOp(left, operator, right):
            return _call("binary", _kind(operator), _staged(left), _staged(right))
        case ast.IfExp(test, then, otherwise):
            return _call("choose", _call("decision", _staged(test)), _later(then), _later(otherwise))
        case ast.Compare(left, [ast.In() | ast.NotIn()] as relations, [ast.Set(members)]):
            return _operation(ast.Compare(left, relations, [ast.Tuple(members, ast.Load())]))
        case ast.Compare(left, relations, rights):
            links = zip(map(_kind, relations), map(_later, rights), strict=True)
            return _call("compare", _staged(left), *itertools.chain(*links))
        case ast.Call(function, arguments, keywords):
            return ast.Call(_runtime("call"), [*map(_staged, (function, *arguments))], [*map(_staged, keywords)])
    return None


def _expression(node: ast.expr) -> ast.expr | None:
    match node:
        case ast.Attribute(owner, name, ast.Load()):
            return _call("field", _staged(owner), name)
        case ast.Subscript(owner, key, ast.Load()):
            return _call("entry", _staged(owner), _staged(key))
        case ast.Attribute(owner, name, use):
            return ast.Subscript(_call("Target", _staged(owner), True), ast.Constant(name), use)
        case ast.Subscript(owner, key, use):
            return ast.Subscript(_call("Target", _staged(owner), False), _staged(key), use)
        case ast.Slice(start, stop, step):
            return _call("Slice", *(each and _staged(each) for each in (start, stop, step)))
        case ast.Starred(value, use):
            return ast.Starred(_call("fixed", _staged(value)) if isinstance(use, ast.Load) else _staged(value), use)
        case ast.FormattedValue(value, conversion, form):
            return ast.FormattedValue(_call("concrete", _staged(value), SEE_VALUES), conversion, form and _staged(form))
        case ast.Set(members):
            return _call("set_of", ast.List([*map(_staged, members)], ast.Load()))
        case ast.Dict(keys, values) if None not in keys:
            return ast.Dict([_call("concrete", _staged(each)) for each in keys], [*map(_staged, values)])
        case ast.Lambda(parameters, body):
            result = ast.Call(ast.Attribute(_call("Flow"), "result", ast.Load()), [_staged(body)], [])
            return ast.Lambda(_with_defaults(parameters), result)
        case ast.GeneratorExp(item, clauses):
            return _comprehension(item, clauses)
        case ast.ListComp(item, clauses) | ast.SetComp(item, clauses):
            return _call("list_of" if isinstance(node, ast.ListComp) else "set_of", _comprehension(item, clauses))
    return None


def _with_defaults(parameters: ast.arguments) -> Any:
    return _with_parts(parameters, lambda each: _staged(each) if isinstance(each, ast.expr) else each)


def _comprehension(item: ast.expr, clauses: list[ast.comprehension]) -> ast.expr:
    """Each clause becomes a function from one of its items to the items of the result."""
    made: ast.expr = ast.List([_staged(item)], ast.Load())
    parts = item, *clauses[1:]
    if any(isinstance(each, ast.Lambda | ast.GeneratorExp) for part in parts for each in ast.walk(part)):
        made = _call("computed", made)
    for clause in reversed(clauses):
        for test in reversed(clause.ifs):
            made = _call("only", _staged(test), ast.Lambda(_parameters(), made))
        target = clause.target
        binding = ast.comprehension(_staged(target), ast.List([_unpacked(target, _name("<item>"))], ast.Load()), [], 0)
        body = ast.Lambda(_parameters("<item>"), ast.ListComp(made, [binding]))
        names = tuple(getattr(each, "id", "") for each in getattr(target, "elts", [target]))
        made = _call("generator", _staged(clause.iter), body, names)
    return made


def _unpacked(target: ast.expr, value: ast.expr) -> ast.expr:
    if any(isinstance(each, ast.Starred) for each in ast.walk(target)):
        return _call("unsupported", "`*` in a target", "Take [0] or [-1]")
    return value if _shape(target) is None else _call("fixed", value, _shape(target))


def _shape(target: ast.expr) -> tuple[Any, ...] | None:
    return tuple(map(_shape, target.elts)) if isinstance(target, ast.Tuple | ast.List) else None


def _statement(node: ast.stmt) -> ast.stmt | None:
    match node:
        case ast.Assign([target], value) | ast.AnnAssign(target, _, ast.expr() as value):
            return ast.Assign([_staged(target)], _unpacked(target, _staged(value)))
        case ast.Assign(targets, value) if all(_shape(each) is None for each in targets):
            return ast.Assign([*map(_staged, targets)], _staged(value))
        case ast.AugAssign(ast.Name(name) as target, operator, value):
            return ast.Assign([target], _call("augmented", _kind(operator), _name(name), _staged(value)))
        case ast.AugAssign(target, operator, value):
            place = _staged(target)
            return ast.Expr(_call("update", place.value, place.slice, _kind(operator), _later(value)))
        case ast.Assert(test):
            return ast.Expr(_call("check", _staged(test)))
        case ast.Return(result):
            return ast.Return(_call("result", result and _staged(result), owner=_FLOW))
        case ast.FunctionDef(decorator_list=[]):
            made = copy.copy(node)
            made.args = _with_defaults(node.args)
            made.body = _body(node)
            return made
    return None


# Control flow


def _in_scope(nodes: Iterable[ast.AST]) -> Iterator[Any]:
    for node in nodes:
        yield node
        if not isinstance(node, ast.FunctionDef | ast.Lambda | ast.ClassDef | ast.comprehension):
            yield from _in_scope(ast.iter_child_nodes(node))


def _assigned(nodes: Iterable[ast.AST]) -> tuple[str, ...]:
    names = set()
    for node in _in_scope(nodes):
        match node:
            case ast.Name(name, ast.Store() | ast.Del()) | ast.FunctionDef(name):
                names.add(name)
            case ast.alias(name, other):
                names.add(other or name.partition(".")[0])
    return tuple(sorted(names))


def _body(function: ast.FunctionDef) -> list[ast.stmt]:
    for node in _in_scope(function.body):
        if type(node) in _OF_FUNCTIONS:
            return [_at(node, ast.Expr(_call("unsupported", *_OF_FUNCTIONS[type(node)])))]
        if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Del):
            return [_at(node, ast.Expr(_call("unsupported", "`del` of a name", "Leave it out")))]
    flow = ast.Name(_FLOW, ast.Store())
    if not any(isinstance(each, ast.If | ast.For) for each in function.body):
        return [ast.Assign([flow], _call("Flow")), *map(_staged, function.body)]
    names = _assigned(function.body)
    blocks = _Blocks(names)
    steps = blocks.steps([*function.body, _at(function.body[-1], ast.Return(None))])
    declared = (ast.AnnAssign(ast.Name(each, ast.Store()), ast.Constant(None), None, 1) for each in names)
    start = ast.Assign([flow], _call("Flow", _later(ast.List([*map(_name, names)], ast.Load()))))
    return [*declared, start, *blocks.functions, _at(function.body[-1], ast.Return(_call("run", steps, owner=_FLOW)))]


class _Blocks:
    """A block is a list of steps: functions that share the locals, and end with a branch, a loop or a jump."""

    def __init__(self, names: tuple[str, ...]) -> None:
        self._shared: list[ast.stmt] = []
        if names:
            self._shared.append(ast.Nonlocal([*names]))
        self.functions: list[ast.stmt] = []

    def steps(self, block: list[ast.stmt]) -> ast.expr:
        steps = []
        statements = []
        for node in block:
            ending = self._ending(node)
            statements.append(_at(node, ast.Return(ending)) if ending else _staged(node))
            if ending or node is block[-1]:
                steps.append(self._function(statements))
                statements = []
            if isinstance(node, ast.Return):
                steps[-1] = _call("returning", steps[-1], owner=_FLOW)
        return ast.List(steps, ast.Load())

    def _ending(self, node: ast.stmt) -> ast.expr | None:
        match node:
            case ast.If(test, then, otherwise):
                test = _call("decision", _staged(test))
                return _call("branch", test, self.steps(then), self.steps(otherwise), owner=_FLOW)
            case ast.For(target, items, body, otherwise):
                bind = self._function([_staged(_at(node, ast.Assign([target], _name("<item>"))))], "<item>")
                blocks = self.steps(body), self.steps(otherwise)
                return _call("loop", _staged(items), bind, *blocks, _assigned([target, *body]), owner=_FLOW)
            case ast.Return(ast.expr() as value):
                return _call("end", "Return", _staged(value), owner=_FLOW)
            case ast.Return() | ast.Break() | ast.Continue():
                return _call("end", _kind(node), owner=_FLOW)
        return None

    def _function(self, statements: list[ast.stmt], *parameters: str) -> ast.expr:
        name = f"<step {len(self.functions)}>"  # like `<lambda>`, which the tools that watch calls skip
        end = _at(statements[-1], ast.Return(_call("end", owner=_FLOW)))
        made = ast.FunctionDef(name, _parameters(*parameters), [*self._shared, *statements, end], [], None)
        self.functions.append(_at(statements[0], made))
        return _name(name)
