"""Small edits of a machine's source, each at one place."""

import ast
from typing import NamedTuple

_NEIGHBOURS = {ast.Lt: ast.LtE, ast.LtE: ast.Lt, ast.Gt: ast.GtE, ast.GtE: ast.Gt}
_QUANTIFIERS = {"all": "any", "any": "all"}
_OFFSETS = ("high_watermark", "offset")


class Mutation(NamedTuple):
    """An edited `source`, in which only the steps of `actions` can differ."""

    #: The function, its old code and the new.
    name: str
    actions: tuple[str, ...]
    source: str
    #: Whether it only drops a requirement. Such an edit seldom stalls.
    is_weakening: bool


def mutations(text):
    """Yields every mutation of the actions, and of the functions that they call."""
    tree = ast.parse(text)
    functions = {each.name: each for each in tree.body if isinstance(each, ast.FunctionDef)}
    actions = [name for name, each in functions.items() if any(map(_called, each.decorator_list))]
    reached = {name: _reached_from(name, functions) for name in actions}
    lines = text.splitlines(keepends=True)
    for name, function in functions.items():
        callers = tuple(each for each in actions if name in reached[each])
        if not callers or name == "number":
            continue
        for old, new, is_weakening in _changes(function, name in actions):
            yield Mutation(f"{name}: {ast.unparse(old)} -> {new}", callers, _replaced(lines, old, new), is_weakening)


def _called(node):
    return getattr(node.func, "id", "") if isinstance(node, ast.Call) else ""


def _reached_from(name, functions):
    callees = {_called(each) for each in ast.walk(functions[name])} & functions.keys()
    return {name}.union(*(_reached_from(each, functions) for each in callees))


def _replaced(lines, node, new):
    before = "".join(lines[: node.lineno - 1]) + lines[node.lineno - 1][: node.col_offset]
    after = lines[node.end_lineno - 1][node.end_col_offset :] + "".join(lines[node.end_lineno :])
    return before + (f"({new})" if isinstance(node, ast.expr) else new) + after


def _changes(function, is_action):
    """Yields each node with a text to put in its place, and whether that drops a requirement."""
    nodes = [each for statement in function.body for each in ast.walk(statement)]
    # A comparison has its own mutants that are off by one.
    compared = {part for each in nodes if isinstance(each, ast.Compare) for part in ast.walk(each)}
    if is_action:
        first = function.body[0]
        yield first, f"require(False); {ast.unparse(first)}", False
    for node in nodes:
        is_requirement = isinstance(node, ast.Expr) and _called(node.value) == "require"
        for new in (*_dropped(node), *_one_side(node), *_flipped(node)):
            yield node, ast.unparse(new), is_requirement
        if node not in compared and _is_offset(node):
            yield node, f"max({ast.unparse(node)} - 1, 0)", False
            yield node, f"min({ast.unparse(node)} + 1, log_size)", False


def _without(parts, at):
    return [*parts[:at], *parts[at + 1 :]]


def _dropped(node):
    """Yields a statement without each of its effects and requirements in turn."""
    match node:
        case ast.Expr(ast.Call(ast.Name("require" | "reset" as name) as function, arguments)):
            first = 1 if name == "reset" else 0
            if len(arguments) == first + 1:
                yield ast.Pass()
                return
            for at in range(first, len(arguments)):
                yield ast.Call(function, _without(arguments, at), [])
        case ast.Assign([ast.Tuple([ast.Attribute(), *_] as targets)], ast.Tuple(values)):
            for at in range(len(targets)):
                yield ast.Assign([ast.Tuple(_without(targets, at))], ast.Tuple(_without(values, at)), lineno=0)
        case ast.Expr(ast.Call()) | ast.AugAssign() | ast.Assign([ast.Attribute() | ast.Subscript()]):
            yield ast.Pass()


def _one_side(node):
    match node:
        case ast.BoolOp(operator, values):
            for at in range(len(values)):
                yield ast.BoolOp(operator, _without(values, at))
        case ast.Call(ast.Name("max" | "min"), [left, right]) | ast.BinOp(left, ast.BitOr(), right):
            yield from (left, right)
        case ast.IfExp(_, left, right):
            yield from (left, right)
        case ast.BinOp(left, ast.Add() | ast.Sub()):
            yield left


def _flipped(node):
    match node:
        case ast.Compare(left, [operator], right) if type(operator) in _NEIGHBOURS:
            yield ast.Compare(left, [_NEIGHBOURS[type(operator)]()], right)
        case ast.Call(ast.Name(name), arguments) if name in _QUANTIFIERS:
            yield ast.Call(ast.Name(_QUANTIFIERS[name]), arguments, [])
        case ast.Constant(bool(value)):
            yield ast.Constant(not value)


def _is_offset(node):
    is_read = isinstance(node, ast.Attribute) and node.attr in _OFFSETS and isinstance(node.ctx, ast.Load)
    return is_read or (_called(node) == "len" and ast.unparse(node).endswith(".log)"))
