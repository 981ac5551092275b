"""Rewrites the syntax tree of a model in plain Python, so that its functions can run on symbolic values.

Running a function on symbolic values, once for all states, is called staging. Python cannot overload `if`, `and` or
`is`, so every operation becomes a call of a helper in the module `runtime`:

    a.up and n > 0      becomes      junction(True, field(a, "up"), lambda: compare(n, "Gt", lambda: 0))

Each helper means what the syntax that it replaces means in Python, but returns a formula where the result depends on
the state. An operand that Python might skip is passed as a lambda. Blocks likewise become lists of closures, which a
`Flow` runs under their conditions, as `_rewrite_body` shows.

Helpers may return objects that only other helpers understand, such as a lazy list. So each function's result passes
through `Flow.result`, which makes it an ordinary value, such as a real list, if the caller is not rewritten code.

Each function also keeps its original body, which runs outside staging, when the stack `drafts` is empty. Most
unsupported syntax becomes a call of `unsupported`, so it is refused only if staging reaches it.
"""

from __future__ import annotations

import ast
import copy
import itertools
from collections.abc import Callable, Iterable, Iterator
from typing import Any, Final

from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language.plain.files import RUNTIME
from tidegauge.model.language.plain.values import SEE_VALUES

_FLOW: Final = "__flow__"
_SUBJECT: Final = "<subject>"  # holds the subject of a `match`, and cannot be the name of a user's variable
_PATTERN_ADVICE: Final = "Write a literal, a dotted name or _, and test the rest in a guard, as in `case _ if x > 1:`"
_PASS_AS_ARGUMENT: Final = "Pass the value as an argument and return the new one, or keep it in the state"
#: These change the meaning of the whole function, so they are refused even where they are not reached.
_REFUSED_ANYWHERE: Final[dict[type, tuple[str, str]]] = {
    ast.Global: ("`global`", _PASS_AS_ARGUMENT),
    ast.Nonlocal: ("`nonlocal`", _PASS_AS_ARGUMENT),
    ast.Yield: ("`yield`", "Return a list comprehension"),
    ast.YieldFrom: ("`yield`", "Return a list comprehension"),
}
_REFUSED: Final[dict[type, tuple[str, str]]] = {
    ast.While: ("`while`", "Write `for` over a range, with `break`"),
    ast.Try: ("`try`", "Test for the case with `if`, or write d.get(key, default) or max(items, default=0)"),
    ast.With: ("`with`", "Write `if condition:` for a conditional update"),
    ast.Raise: ("`raise`", "Write `assert condition`"),
    ast.DictComp: ("a dict comprehension", "Write a list of pairs, or assign to the state's entries in a loop"),
    ast.FunctionDef: ("a decorator", "Move the decorated function to the top level"),
    ast.AnnAssign: ("an annotation without a value", "Leave it out, or assign a value"),
    ast.Assign: ("unpacking in a chained assignment", "Write two assignments"),
}
_WALRUS_REFUSAL: Final = (ast.NamedExpr, "`:=` is not supported in this position", "Assign in a statement of its own")
#: A delayed operand becomes a lambda, in which `:=` would bind a different variable. A class may have no methods, since
#: staging would bypass a special method.
_FORBIDDEN_IN_SCOPE: Final[dict[type, tuple[Any, str, str]]] = {
    **dict.fromkeys((ast.Lambda, ast.arguments), _WALRUS_REFUSAL),
    ast.ClassDef: (ast.FunctionDef | ast.Assign, "a plain class can only declare fields", "Move this out of it"),
}
#: These mean the same once their parts are rewritten.
_UNCHANGED_NODES: Final = (
    *(ast.Expr, ast.Pass, ast.Delete, ast.Import, ast.ImportFrom),
    *(ast.Constant, ast.Name, ast.Tuple, ast.List, ast.JoinedStr, ast.NamedExpr),
)


def rewrite_module(tree: ast.Module, file: str) -> ast.Module:
    """Return a new tree, whose code needs the module `runtime` under the name `RUNTIME`."""
    new_tree: ast.Module = _add_staged_bodies(tree)
    # Test the original first, since the new tree is far larger.
    if not any(isinstance(child, ast.NamedExpr | ast.ClassDef) for child in ast.walk(tree)):
        return ast.fix_missing_locations(new_tree)
    for scope in (child for child in ast.walk(new_tree) if type(child) in _FORBIDDEN_IN_SCOPE):
        kinds, problem, instead = _FORBIDDEN_IN_SCOPE[type(scope)]
        for node in (child for child in _walk_scope(ast.iter_child_nodes(scope)) if isinstance(child, kinds)):
            raise ModelError(problem, where=SourceLocation(file, node.lineno), instead=instead)
    return ast.fix_missing_locations(new_tree)


def _add_staged_bodies(node: Any) -> Any:
    """Copy the tree, and give each function a second, rewritten body that runs during staging."""
    new_node = _map_children(node, _add_staged_bodies)
    if isinstance(node, ast.Lambda):
        new_node.body = ast.IfExp(_load_helper("drafts"), _rewrite(node).body, new_node.body)
    elif isinstance(node, ast.Compare) and any(isinstance(op, ast.Is | ast.IsNot) for op in node.ops):
        # This code runs outside staging, but may still meet an unknown bound. Only `bound is None` is always false.
        if [*map(ast.unparse, node.comparators)] != ["None"]:
            operands = (new_node.left, *new_node.comparators)
            new_node.left, *new_node.comparators = (_call_helper("require_known_identity", part) for part in operands)
    elif isinstance(node, ast.FunctionDef):
        docstring = node.body[: ast.get_docstring(node) is not None]
        new_node.body = [
            *docstring,
            ast.If(ast.UnaryOp(ast.Not(), _load_helper("drafts")), new_node.body, _rewrite_body(node)),
        ]
    return new_node


def _map_children(node: Any, transform: Callable[[Any], Any]) -> Any:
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


def _locate_at(source: Any, node: Any) -> Any:
    """Put a new node on the first line of its source, which errors and reports then name."""
    node.lineno = node.end_lineno = source.lineno
    node.col_offset = node.end_col_offset = source.col_offset
    return node


def _load_name(name: str) -> ast.Name:
    return ast.Name(name, ast.Load())


def _load_helper(name: str, owner: str = RUNTIME) -> ast.Attribute:
    return ast.Attribute(_load_name(owner), name, ast.Load())


def _call_helper(name: str, *arguments: Any, owner: str = RUNTIME) -> ast.Call:
    argument_nodes = [argument if isinstance(argument, ast.expr) else ast.Constant(argument) for argument in arguments]
    return ast.Call(_load_helper(name, owner), argument_nodes, [])


def _make_parameters(*names: str) -> ast.arguments:
    return ast.arguments([], [*map(ast.arg, names)], None, [], [], None, [])


def _delay(node: ast.expr) -> ast.Lambda:
    """Wrap an operand in a lambda, so that the helper decides whether, and under which condition, it is evaluated."""
    return ast.Lambda(_make_parameters(), _rewrite(node))


def _type_name(node: ast.AST) -> str:
    return type(node).__name__


# Expressions and simple statements


def _rewrite(node: Any) -> Any:
    """Return a node's form for staging. Each `_rewrite_…` function returns None for syntax that it does not handle."""
    if isinstance(node, _UNCHANGED_NODES) or not isinstance(node, ast.expr | ast.stmt):
        return _map_children(node, _rewrite)
    new_node = (
        _rewrite_statement(node)
        if isinstance(node, ast.stmt)
        else _rewrite_operation(node) or _rewrite_expression(node)
    )
    if new_node is None:
        new_node = _call_helper("unsupported", *_REFUSED.get(type(node), ("this", "Move it out of the function")))
        new_node = ast.Expr(new_node) if isinstance(node, ast.stmt) else new_node
    return new_node if hasattr(new_node, "lineno") else _locate_at(node, new_node)


def _rewrite_operation(node: ast.expr) -> ast.expr | None:
    match node:
        case ast.BoolOp(operator, [first, *rest]):
            return _call_helper("junction", isinstance(operator, ast.And), _rewrite(first), *map(_delay, rest))
        case ast.UnaryOp(operator, operand):
            return _call_helper("unary", _type_name(operator), _rewrite(operand))
        case ast.BinOp(lhs, operator, rhs):
            return _call_helper("binary", _type_name(operator), _rewrite(lhs), _rewrite(rhs))
        case ast.IfExp(test, then, otherwise):
            # `decision` turns the test into a condition, and `choose` runs both sides and merges their values.
            return _call_helper("choose", _call_helper("decision", _rewrite(test)), _delay(then), _delay(otherwise))
        case ast.Compare(lhs, [ast.In() | ast.NotIn()] as relations, [ast.Set(members)]):
            # A Python set cannot hold symbolic values, and for `in` a tuple means the same.
            return _rewrite_operation(ast.Compare(lhs, relations, [ast.Tuple(members, ast.Load())]))
        case ast.Compare(lhs, relations, comparators):
            links = zip(map(_type_name, relations), map(_delay, comparators), strict=True)
            return _call_helper("compare", _rewrite(lhs), *itertools.chain(*links))
        case ast.Call():
            return _rewrite_call(node)
    return None


def _rewrite_call(node: ast.Call) -> ast.expr:
    call = ast.Call(_load_helper("call"), [*map(_rewrite, (node.func, *node.args))], [*map(_rewrite, node.keywords)])
    if getattr(node.func, "id", "") not in ("print", "breakpoint"):
        return call
    arguments = [*node.args, *(keyword.value for keyword in node.keywords)]
    values = ast.JoinedStr(arguments)
    has_walrus = any(isinstance(child, ast.NamedExpr) for child in ast.walk(values))
    # Python evaluates arguments in order, so the fingerprint is taken before the values.
    check = _call_helper("check_printed", _call_helper("fingerprint_effects"), _rewrite_printed(values), has_walrus)
    # The file may have a function of its own under either name.
    return ast.IfExp(_call_helper("is_for_debugging", node.func), check, call)


def _rewrite_printed(node: ast.expr) -> Any:
    """Turn an f-string into a tuple of the values that it shows, since a formula has no text."""
    match node:
        case ast.JoinedStr(parts):
            return ast.Tuple([*map(_rewrite_printed, parts)], ast.Load())
        case ast.FormattedValue(value, conversion, ast.JoinedStr([_, *_] as parts) as format_spec):
            # A format with a computed part, as in `{x:>{width}}`, counts as one that any number or name takes.
            texts = [str(part.value) for part in parts if isinstance(part, ast.Constant)]
            spec_text = "".join(texts) if len(texts) == len(parts) else ">1"
            operands = _rewrite_printed(value), _rewrite_printed(format_spec)
            is_text = conversion != -1 or isinstance(value, ast.JoinedStr)  # -1 means no `!r` or `!s`
            if is_text:
                return ast.Tuple([*operands], ast.Load())
            return _call_helper("check_format", spec_text, *operands)
        case ast.FormattedValue(value):
            return _rewrite_printed(value)
    return _rewrite(node)


def _rewrite_expression(node: ast.expr) -> ast.expr | None:
    match node:
        case ast.Attribute(owner, name, ast.Load()):
            return _call_helper("field", _rewrite(owner), name)
        case ast.Subscript(owner, key, ast.Load()):
            return _call_helper("entry", _rewrite(owner), _rewrite(key))
        # The remaining uses assign or delete. `Target` intercepts them, and its flag tells a field from a key.
        case ast.Attribute(owner, name, context):
            return ast.Subscript(_call_helper("Target", _rewrite(owner), True), ast.Constant(name), context)
        case ast.Subscript(owner, key, context):
            return ast.Subscript(_call_helper("Target", _rewrite(owner), False), _rewrite(key), context)
        case ast.Slice(start, stop, step):
            return _call_helper("Slice", *(limit and _rewrite(limit) for limit in (start, stop, step)))
        case ast.Starred(value, context):
            # `fixed` makes a real list, and `concrete` a Python value. Both refuse what the state would decide.
            return ast.Starred(
                _call_helper("fixed", _rewrite(value)) if isinstance(context, ast.Load) else _rewrite(value), context
            )
        case ast.FormattedValue(value, conversion, format_spec):
            return ast.FormattedValue(
                _call_helper("concrete", _rewrite(value), SEE_VALUES), conversion, format_spec and _rewrite(format_spec)
            )
        case ast.Set(members):
            return _call_helper("set_of", ast.List([*map(_rewrite, members)], ast.Load()))
        case ast.Dict(keys, values) if None not in keys:
            return ast.Dict(
                [_call_helper("concrete", _rewrite(dict_key)) for dict_key in keys], [*map(_rewrite, values)]
            )
        case ast.Lambda(parameters, body):
            result = ast.Call(ast.Attribute(_call_helper("Flow"), "result", ast.Load()), [_rewrite(body)], [])
            return ast.Lambda(_rewrite_defaults(parameters), result)
        case ast.GeneratorExp(item, clauses):
            return _rewrite_comprehension(item, clauses)
        case ast.ListComp(item, clauses) | ast.SetComp(item, clauses):
            return _call_helper(
                "list_of" if isinstance(node, ast.ListComp) else "set_of", _rewrite_comprehension(item, clauses)
            )
    return None


def _rewrite_defaults(parameters: ast.arguments) -> Any:
    return _map_children(parameters, lambda child: _rewrite(child) if isinstance(child, ast.expr) else child)


def _rewrite_comprehension(item: ast.expr, clauses: list[ast.comprehension]) -> ast.expr:
    """Turn each clause into a function from one of its items to the items of the result.

    `f(x) for x in xs if p(x)` becomes the following, where the inner comprehension only binds the target:

        generator(xs, lambda item: [only(p(x), lambda: [f(x)]) for x in [item]], ("x",))
    """
    new_node: ast.expr = ast.List([_rewrite(item)], ast.Load())
    parts = item, *clauses[1:]
    if any(isinstance(child, ast.Lambda | ast.GeneratorExp) for part in parts for child in ast.walk(part)):
        # `computed` refuses a closure as a result, which in Python would see the variables of the last iteration.
        new_node = _call_helper("computed", new_node)
    for clause in reversed(clauses):
        for test in reversed(clause.ifs):
            new_node = _call_helper("only", _rewrite(test), ast.Lambda(_make_parameters(), new_node))
        target = clause.target
        binding = ast.comprehension(
            _rewrite(target), ast.List([_prepare_unpacking(target, _load_name("<item>"))], ast.Load()), [], 0
        )
        body = ast.Lambda(_make_parameters("<item>"), ast.ListComp(new_node, [binding]))
        # With these names, a report can say for which x an `all(...)` is false.
        target_names = tuple(getattr(child, "id", "") for child in getattr(target, "elts", [target]))
        new_node = _call_helper("generator", _rewrite(clause.iter), body, target_names)
    return new_node


def _prepare_unpacking(target: ast.expr, value: ast.expr) -> ast.expr:
    """Wrap a value that is assigned to a tuple of targets, so that it becomes a real list of known length."""
    if any(isinstance(child, ast.Starred) for child in ast.walk(target)):
        return _call_helper("unsupported", "`*` in a target", "Take [0] or [-1]")
    return value if _target_shape(target) is None else _call_helper("fixed", value, _target_shape(target))


def _target_shape(target: ast.expr) -> tuple[Any, ...] | None:
    """Return the nesting of an assignment's target: `a, (b, c)` gives `(None, (None, None))`."""
    return tuple(map(_target_shape, target.elts)) if isinstance(target, ast.Tuple | ast.List) else None


def _rewrite_statement(node: ast.stmt) -> ast.stmt | None:
    match node:
        case ast.Assign([target], value) | ast.AnnAssign(target, _, ast.expr() as value):
            return ast.Assign([_rewrite(target)], _prepare_unpacking(target, _rewrite(value)))
        case ast.Assign(targets, value) if all(_target_shape(child) is None for child in targets):
            return ast.Assign([*map(_rewrite, targets)], _rewrite(value))
        case ast.AugAssign(ast.Name(name) as target, operator, value):
            return ast.Assign(
                [target], _call_helper("augmented", _type_name(operator), _load_name(name), _rewrite(value))
            )
        case ast.AugAssign(target, operator, value):
            # `a.b += c` must evaluate `a` only once, so `update` gets the owner and the key, and both reads and
            # assigns.
            subscript = _rewrite(target)
            return ast.Expr(
                _call_helper("update", subscript.value, subscript.slice, _type_name(operator), _delay(value))
            )
        case ast.Assert(test):
            return ast.Expr(_call_helper("check", _rewrite(test)))
        case ast.Return(result):  # only in a body without branches or loops; `_BlockSplitter` handles the others
            return ast.Return(_call_helper("result", result and _rewrite(result), owner=_FLOW))
        case ast.FunctionDef(decorator_list=[]):
            new_node = copy.copy(node)
            new_node.args = _rewrite_defaults(node.args)
            new_node.body = _rewrite_body(node)
            return new_node
    return None


# Control flow


def _walk_scope(nodes: Iterable[ast.AST]) -> Iterator[Any]:
    """Like `ast.walk`, but do not enter nested functions, classes or the clauses of comprehensions."""
    for node in nodes:
        yield node
        if not isinstance(node, ast.FunctionDef | ast.Lambda | ast.ClassDef | ast.comprehension):
            yield from _walk_scope(ast.iter_child_nodes(node))


def _list_assigned_names(nodes: Iterable[ast.AST]) -> tuple[str, ...]:
    names = set()
    for node in _walk_scope(nodes):
        match node:
            case ast.Name(name, ast.Store() | ast.Del()) | ast.FunctionDef(name):
                names.add(name)
            case ast.alias(name, alias):
                names.add(alias or name.partition(".")[0])
    return tuple(sorted(names))


def _rewrite_body(function: ast.FunctionDef) -> list[ast.stmt]:
    """Return the body that runs during staging, when both sides of an `if` may have to run.

    The body on the left becomes roughly the nested functions (steps) on the right:

        for x in log:         bind(item):  x = item; return flow.end()
            if x:             test():      return flow.branch(decision(x), [flow.returning(found)], [])
                return x      found():     return flow.end("Return", x)
        return 0              scan():      return flow.loop(log, bind, [test], [], ("x",))
                              last():      return flow.end("Return", 0)
                              return flow.run([scan, flow.returning(last)])

    A `return` cannot leave the function, since the other paths have yet to run. So `end` only reports how a step was
    left, and with which locals. `run` merges the values that all paths return, and passes that to `Flow.result`.

    If the log's capacity is unknown, `loop` runs the body once for an arbitrary x, to get a formula for the first x
    that returns, and then again for that x. `returning` marks the steps that only the second run may execute. `("x",)`
    lists the locals that the loop assigns, so that `loop` can refuse to read one left by an earlier iteration.
    """
    for node in _walk_scope(function.body):
        if type(node) in _REFUSED_ANYWHERE:
            return [_locate_at(node, ast.Expr(_call_helper("unsupported", *_REFUSED_ANYWHERE[type(node)])))]
        if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Del):
            return [_locate_at(node, ast.Expr(_call_helper("unsupported", "`del` of a name", "Leave it out")))]
    flow = ast.Name(_FLOW, ast.Store())
    # A body without branches or loops has no locals to merge, and runs as it stands.
    if not any(isinstance(child, ast.If | ast.For | ast.Match) for child in function.body):
        return [ast.Assign([flow], _call_helper("Flow")), *map(_rewrite, function.body)]
    names = _list_assigned_names(function.body)
    blocks = _BlockSplitter(names)
    steps = blocks.split_block([*function.body, _locate_at(function.body[-1], ast.Return(None))])
    # A bare annotation makes each name a local of the function, so that the closures can declare it `nonlocal`.
    declarations = (ast.AnnAssign(ast.Name(name, ast.Store()), ast.Constant(None), None, 1) for name in names)
    # The lambda is never called. `Flow` saves and restores the locals through its closure.
    create_flow = ast.Assign([flow], _call_helper("Flow", _delay(ast.List([*map(_load_name, names)], ast.Load()))))
    return [
        *declarations,
        create_flow,
        *blocks.functions,
        _locate_at(function.body[-1], ast.Return(_call_helper("run", steps, owner=_FLOW))),
    ]


def _rewrite_pattern(pattern: ast.pattern) -> ast.expr:
    """Return the condition that the subject of a `match` fits the pattern."""
    test: ast.expr
    match pattern:
        case ast.MatchValue(value):
            test = _call_helper("compare", _load_name(_SUBJECT), "Eq", _delay(value))
        case ast.MatchSingleton(value):
            test = _call_helper("is_singleton", _load_name(_SUBJECT), value)
        case ast.MatchOr([first, *rest]):
            alternatives = (ast.Lambda(_make_parameters(), _rewrite_pattern(alternative)) for alternative in rest)
            test = _call_helper("junction", False, _rewrite_pattern(first), *alternatives)
        case ast.MatchAs(name=None):
            test = ast.Constant(True)
        case _:
            test = _call_helper("unsupported", "a pattern that binds a name or unpacks a value", _PATTERN_ADVICE)
    _locate_at(pattern, test)
    return test


class _BlockSplitter:
    """Cuts blocks into steps: closures that share the function's locals, and end at a branch, a loop or a jump."""

    def __init__(self, names: tuple[str, ...]) -> None:
        self._nonlocals: list[ast.stmt] = []
        if names:
            self._nonlocals.append(ast.Nonlocal([*names]))
        self.functions: list[ast.stmt] = []

    def split_block(self, block: list[ast.stmt]) -> ast.expr:
        """Add the block's steps to `functions`, and return the expression that lists them."""
        steps = []
        statements = []
        for node in block:
            ending = self._rewrite_control_flow(node)
            statements.append(_locate_at(node, ast.Return(ending)) if ending else _rewrite(node))
            if ending or node is block[-1]:
                steps.append(self._define_step(statements))
                statements = []
            if isinstance(node, ast.Return):
                steps[-1] = _call_helper("returning", steps[-1], owner=_FLOW)
        return ast.List(steps, ast.Load())

    def _rewrite_control_flow(self, node: ast.stmt) -> ast.expr | None:
        """Return the call of the `Flow` that replaces a branch, a loop or a jump, or None for any other statement."""
        match node:
            case ast.If(test, then, otherwise):
                test = _call_helper("decision", _rewrite(test))
                return _call_helper("branch", test, self.split_block(then), self.split_block(otherwise), owner=_FLOW)
            case ast.Match():
                return self._rewrite_match(node)
            case ast.For(target, items, body, otherwise):
                # This step assigns one item to the loop's variables. No user's variable can have the name `<item>`.
                bind = self._define_step(
                    [_rewrite(_locate_at(node, ast.Assign([target], _load_name("<item>"))))], "<item>"
                )
                blocks = self.split_block(body), self.split_block(otherwise)
                return _call_helper(
                    "loop", _rewrite(items), bind, *blocks, _list_assigned_names([target, *body]), owner=_FLOW
                )
            case ast.Return(ast.expr() as value):
                return _call_helper("end", "Return", _rewrite(value), owner=_FLOW)
            case ast.Return() | ast.Break() | ast.Continue():
                return _call_helper("end", _type_name(node), owner=_FLOW)
        return None

    def _rewrite_match(self, node: ast.Match) -> ast.expr:
        """Turn the cases into the branches of `if` and `elif`, inside a lambda that gets the subject's value once."""
        later_cases: list[ast.expr] = []
        for case in reversed(node.cases):
            test = _rewrite_pattern(case.pattern)
            if case.guard:
                test = _call_helper("junction", True, test, _delay(case.guard))
            blocks = self.split_block(case.body), ast.List(later_cases, ast.Load())
            branch = _call_helper("branch", _call_helper("decision", test), *blocks, owner=_FLOW)
            later_cases = [ast.Lambda(_make_parameters(), _locate_at(case.pattern, branch))]
        return ast.Call(ast.Lambda(_make_parameters(_SUBJECT), branch), [_rewrite(node.subject)], [])

    def _define_step(self, statements: list[ast.stmt], *parameters: str) -> ast.expr:
        name = f"<step {len(self.functions)}>"  # like `<lambda>`, which the tools that watch calls skip
        end = _locate_at(statements[-1], ast.Return(_call_helper("end", owner=_FLOW)))
        new_node = ast.FunctionDef(name, _make_parameters(*parameters), [*self._nonlocals, *statements, end], [], None)
        self.functions.append(_locate_at(statements[0], new_node))
        return _load_name(name)
