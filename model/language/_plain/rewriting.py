"""Rewrites the syntax tree of a model in plain Python, so that its functions can run on symbolic values.

Running a function on symbolic values, once for all states, is called staging. Python cannot overload `if`, `and` or
`is`, so every operation becomes a call of a helper in the module `runtime`:

    a.up and n > 0      becomes      junction(True, field(a, "up"), lambda: compare(n, "Gt", lambda: 0))

Blocks become lists of closures, which a `Flow` runs under their conditions. Each function also keeps its original body,
which runs outside staging, when the stack `drafts` is empty. Most unsupported syntax becomes a call that raises an
error, so it is refused only if staging reaches it. `compiling` and `queries` call `rewrite_module`.
"""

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
#: These change the meaning of the whole function, so they are refused even where they are not reached.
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
#: A delayed operand becomes a lambda, in which `:=` would bind a different variable. A class may have no methods, since
#: staging would bypass a special method.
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
    """Return a new tree, whose code needs the module `runtime` under the name `RUNTIME`."""
    new_tree: ast.Module = _with_both_bodies(tree)
    # Test the original first, since the new tree is far larger.
    if not any(isinstance(child, ast.NamedExpr | ast.ClassDef) for child in ast.walk(tree)):
        return ast.fix_missing_locations(new_tree)
    for scope in (child for child in ast.walk(new_tree) if type(child) in _NOT_WITHIN):
        kinds, problem, instead = _NOT_WITHIN[type(scope)]
        for node in (child for child in _in_scope(ast.iter_child_nodes(scope)) if isinstance(child, kinds)):
            raise ModelError(problem, where=SourceLocation(file, node.lineno), instead=instead)
    return ast.fix_missing_locations(new_tree)


def _with_both_bodies(node: Any) -> Any:
    new_node = _with_parts(node, _with_both_bodies)
    if isinstance(node, ast.Lambda):
        new_node.body = ast.IfExp(_runtime("drafts"), _staged(node).body, new_node.body)
    elif isinstance(node, ast.FunctionDef):
        docstring = node.body[: ast.get_docstring(node) is not None]
        new_node.body = [*docstring, ast.If(ast.UnaryOp(ast.Not(), _runtime("drafts")), new_node.body, _body(node))]
    return new_node


def _with_parts(node: Any, transform: Callable[[Any], Any]) -> Any:
    if isinstance(node, ast.Name | ast.Constant) or not node._fields:
        return node
    new_node = copy.copy(node)
    for name, part in ast.iter_fields(node):
        if isinstance(part, list):
            setattr(new_node, name, [transform(child) if isinstance(child, ast.AST) else child for child in part])
        elif isinstance(part, ast.AST):
            setattr(new_node, name, transform(part))
    return new_node


# New nodes


def _at(source: Any, node: Any) -> Any:
    """Put a new node on the first line of its source, which errors and reports then name."""
    node.lineno = node.end_lineno = source.lineno
    node.col_offset = node.end_col_offset = source.col_offset
    return node


def _name(name: str) -> ast.Name:
    return ast.Name(name, ast.Load())


def _runtime(name: str, owner: str = RUNTIME) -> ast.Attribute:
    return ast.Attribute(_name(owner), name, ast.Load())


def _call(name: str, *arguments: Any, owner: str = RUNTIME) -> ast.Call:
    argument_nodes = [argument if isinstance(argument, ast.expr) else ast.Constant(argument) for argument in arguments]
    return ast.Call(_runtime(name, owner), argument_nodes, [])


def _parameters(*names: str) -> ast.arguments:
    return ast.arguments([], [*map(ast.arg, names)], None, [], [], None, [])


def _later(node: ast.expr) -> ast.Lambda:
    return ast.Lambda(_parameters(), _staged(node))


def _kind(node: ast.AST) -> str:
    return type(node).__name__


# Expressions and simple statements


def _staged(node: Any) -> Any:
    """Return the form of a node for staging. Each `_rewrite_…` function returns None for syntax that it does not
    handle.
    """
    if isinstance(node, _KEPT) or not isinstance(node, ast.expr | ast.stmt):
        return _with_parts(node, _staged)
    new_node = _statement(node) if isinstance(node, ast.stmt) else _operation(node) or _expression(node)
    if new_node is None:
        new_node = _call("unsupported", *_REFUSED.get(type(node), ("this", "Move it out of the function")))
        new_node = ast.Expr(new_node) if isinstance(node, ast.stmt) else new_node
    return new_node if hasattr(new_node, "lineno") else _at(node, new_node)


def _operation(node: ast.expr) -> ast.expr | None:
    match node:
        case ast.BoolOp(operator, [first, *rest]):
            return _call("junction", isinstance(operator, ast.And), _staged(first), *map(_later, rest))
        case ast.UnaryOp(operator, operand):
            return _call("unary", _kind(operator), _staged(operand))
        case ast.BinOp(lhs, operator, rhs):
            return _call("binary", _kind(operator), _staged(lhs), _staged(rhs))
        case ast.IfExp(test, then, otherwise):
            return _call("choose", _call("decision", _staged(test)), _later(then), _later(otherwise))
        case ast.Compare(lhs, [ast.In() | ast.NotIn()] as relations, [ast.Set(members)]):
            return _operation(ast.Compare(lhs, relations, [ast.Tuple(members, ast.Load())]))
        case ast.Compare(lhs, relations, comparators):
            links = zip(map(_kind, relations), map(_later, comparators), strict=True)
            return _call("compare", _staged(lhs), *itertools.chain(*links))
        case ast.Call(function, arguments, keywords):
            return ast.Call(_runtime("call"), [*map(_staged, (function, *arguments))], [*map(_staged, keywords)])
    return None


def _expression(node: ast.expr) -> ast.expr | None:
    match node:
        case ast.Attribute(owner, name, ast.Load()):
            return _call("field", _staged(owner), name)
        case ast.Subscript(owner, key, ast.Load()):
            return _call("entry", _staged(owner), _staged(key))
        case ast.Attribute(owner, name, context):
            return ast.Subscript(_call("Target", _staged(owner), True), ast.Constant(name), context)
        case ast.Subscript(owner, key, context):
            return ast.Subscript(_call("Target", _staged(owner), False), _staged(key), context)
        case ast.Slice(start, stop, step):
            return _call("Slice", *(limit and _staged(limit) for limit in (start, stop, step)))
        case ast.Starred(value, context):
            return ast.Starred(
                _call("fixed", _staged(value)) if isinstance(context, ast.Load) else _staged(value), context
            )
        case ast.FormattedValue(value, conversion, format_spec):
            return ast.FormattedValue(
                _call("concrete", _staged(value), SEE_VALUES), conversion, format_spec and _staged(format_spec)
            )
        case ast.Set(members):
            return _call("set_of", ast.List([*map(_staged, members)], ast.Load()))
        case ast.Dict(keys, values) if None not in keys:
            return ast.Dict([_call("concrete", _staged(dict_key)) for dict_key in keys], [*map(_staged, values)])
        case ast.Lambda(parameters, body):
            result = ast.Call(ast.Attribute(_call("Flow"), "result", ast.Load()), [_staged(body)], [])
            return ast.Lambda(_with_defaults(parameters), result)
        case ast.GeneratorExp(item, clauses):
            return _comprehension(item, clauses)
        case ast.ListComp(item, clauses) | ast.SetComp(item, clauses):
            return _call("list_of" if isinstance(node, ast.ListComp) else "set_of", _comprehension(item, clauses))
    return None


def _with_defaults(parameters: ast.arguments) -> Any:
    return _with_parts(parameters, lambda child: _staged(child) if isinstance(child, ast.expr) else child)


def _comprehension(item: ast.expr, clauses: list[ast.comprehension]) -> ast.expr:
    """Each clause becomes a function from one of its items to the items of the result."""
    new_node: ast.expr = ast.List([_staged(item)], ast.Load())
    parts = item, *clauses[1:]
    if any(isinstance(child, ast.Lambda | ast.GeneratorExp) for part in parts for child in ast.walk(part)):
        new_node = _call("computed", new_node)
    for clause in reversed(clauses):
        for test in reversed(clause.ifs):
            new_node = _call("only", _staged(test), ast.Lambda(_parameters(), new_node))
        target = clause.target
        binding = ast.comprehension(_staged(target), ast.List([_unpacked(target, _name("<item>"))], ast.Load()), [], 0)
        body = ast.Lambda(_parameters("<item>"), ast.ListComp(new_node, [binding]))
        names = tuple(getattr(child, "id", "") for child in getattr(target, "elts", [target]))
        new_node = _call("generator", _staged(clause.iter), body, names)
    return new_node


def _unpacked(target: ast.expr, value: ast.expr) -> ast.expr:
    """Wrap a value that is assigned to a tuple of targets, so that it becomes a real list of known length."""
    if any(isinstance(child, ast.Starred) for child in ast.walk(target)):
        return _call("unsupported", "`*` in a target", "Take [0] or [-1]")
    return value if _shape(target) is None else _call("fixed", value, _shape(target))


def _shape(target: ast.expr) -> tuple[Any, ...] | None:
    return tuple(map(_shape, target.elts)) if isinstance(target, ast.Tuple | ast.List) else None


def _statement(node: ast.stmt) -> ast.stmt | None:
    match node:
        case ast.Assign([target], value) | ast.AnnAssign(target, _, ast.expr() as value):
            return ast.Assign([_staged(target)], _unpacked(target, _staged(value)))
        case ast.Assign(targets, value) if all(_shape(child) is None for child in targets):
            return ast.Assign([*map(_staged, targets)], _staged(value))
        case ast.AugAssign(ast.Name(name) as target, operator, value):
            return ast.Assign([target], _call("augmented", _kind(operator), _name(name), _staged(value)))
        case ast.AugAssign(target, operator, value):
            subscript = _staged(target)
            return ast.Expr(_call("update", subscript.value, subscript.slice, _kind(operator), _later(value)))
        case ast.Assert(test):
            return ast.Expr(_call("check", _staged(test)))
        case ast.Return(result):
            return ast.Return(_call("result", result and _staged(result), owner=_FLOW))
        case ast.FunctionDef(decorator_list=[]):
            new_node = copy.copy(node)
            new_node.args = _with_defaults(node.args)
            new_node.body = _body(node)
            return new_node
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
            case ast.alias(name, alias):
                names.add(alias or name.partition(".")[0])
    return tuple(sorted(names))


def _body(function: ast.FunctionDef) -> list[ast.stmt]:
    for node in _in_scope(function.body):
        if type(node) in _OF_FUNCTIONS:
            return [_at(node, ast.Expr(_call("unsupported", *_OF_FUNCTIONS[type(node)])))]
        if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Del):
            return [_at(node, ast.Expr(_call("unsupported", "`del` of a name", "Leave it out")))]
    flow = ast.Name(_FLOW, ast.Store())
    if not any(isinstance(child, ast.If | ast.For) for child in function.body):
        return [ast.Assign([flow], _call("Flow")), *map(_staged, function.body)]
    names = _assigned(function.body)
    blocks = _Blocks(names)
    steps = blocks.steps([*function.body, _at(function.body[-1], ast.Return(None))])
    # A bare annotation makes each name a local of the function, so that the closures can declare it `nonlocal`.
    declarations = (ast.AnnAssign(ast.Name(name, ast.Store()), ast.Constant(None), None, 1) for name in names)
    create_flow = ast.Assign([flow], _call("Flow", _later(ast.List([*map(_name, names)], ast.Load()))))
    return [
        *declarations,
        create_flow,
        *blocks.functions,
        _at(function.body[-1], ast.Return(_call("run", steps, owner=_FLOW))),
    ]


class _Blocks:
    """Cuts blocks into steps: closures that share the function's locals, and end at a branch, a loop or a jump."""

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
        new_node = ast.FunctionDef(name, _parameters(*parameters), [*self._shared, *statements, end], [], None)
        self.functions.append(_at(statements[0], new_node))
        return _name(name)
