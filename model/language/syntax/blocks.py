"""Detects Python locals that leak out of a `with when(condition):` block, the modelling language's form of `if`.

    count = 0
    with when(state.up):
        count = 1
    state.total = count

The condition is a formula, so the block always runs. Only changes to the model's state become conditional, and `count`
would be 1 even where `up` is false. Without the last line, `count` would be a harmless temporary.

So `when` gets its `Block` from `find_entered_block`, and asks `reads_later` about each local that the block changed.
`_Liveness` answers from the syntax tree: a name is live at a point if some path from there reads it before assigning
it. `when` also asks `is_left_early`, since `return`, `break` or `continue` would ignore the condition too. Code without
source gets a `bytecode.Block`, which answers the same questions.
"""

from __future__ import annotations

import ast
from functools import cache, partial
from types import CodeType, FrameType
from typing import Any, Final, NamedTuple

from tidegauge.model.language.syntax import bytecode
from tidegauge.model.language.syntax.sites import cache_per_site, find_running_nodes

_FUNCTION_NODES: Final = ast.FunctionDef | ast.AsyncFunctionDef | ast.Lambda


@cache_per_site
def find_entered_block(frame: FrameType) -> Block | bytecode.Block | None:
    """Return the `with` statement that the frame is entering, or None if it is not entering one."""
    # The path leads from the module down to the node being run, and is empty for code without source.
    path = find_running_nodes(frame)
    scope_depths = [
        depth for depth, node in enumerate(path) if isinstance(node, _FUNCTION_NODES | ast.ClassDef | ast.Module)
    ]
    if not scope_depths:
        fallback = bytecode.Block(frame.f_code, frame.f_lasti)
        return None if fallback.end is None else fallback
    # Keep the path from the innermost scope down to the statement. Python may attribute the running instruction to the
    # expression `when(...)`, which is two nodes further down.
    path = path[scope_depths[-1] : -2 if isinstance(path[-2], ast.withitem) else None]
    return Block(path, frame.f_code, frame.f_lasti) if isinstance(path[-1], ast.With) else None


class Block:
    """One `with` statement. `path` lists the nodes from the enclosing function down to the statement.

    `entered_at` and `left_at` are the bytecode offsets at which the function entered and left the block.
    """

    def __init__(self, path: list[Any], code: CodeType, entered_at: int) -> None:
        self._path = path
        self._node = path[-1]
        self._jumps = bytecode.Block(code, entered_at) if _may_jump_out(self._node) else None
        self.reads = cache(self._reads)
        self.reads_later = cache(self._reads_later)

    def is_left_early(self, left_at: int) -> bool:
        """Return whether a jump left the block. A jump that was not taken is allowed, and only the bytecode tells."""
        return self._jumps is not None and (self._jumps.end is None or self._jumps.is_left_early(left_at))

    def _reads(self, name: str) -> bool:
        """Return whether the block may read the value that the name had before the block."""
        # The first item, normally the `when(...)` itself, is evaluated before the block.
        return _Liveness(name).is_live_before([self._node.items[1:], self._node.body], False, _LiveAtJumps())

    def _reads_later(self, name: str, is_in_template: bool) -> bool:
        """Return whether the function may read the value that the name has at the end of the block."""
        liveness = _Liveness(name, is_in_template)
        # Analyse the whole function, only to fill in `live_after`.
        liveness.is_live_before(self._path[0].body, False, _LiveAtJumps())
        # A generator or lambda in the head of a loop around the block runs again in the next turn.
        iterable_nodes = (
            node for ancestor in self._path if isinstance(ancestor, ast.For) for node in ast.walk(ancestor.iter)
        )
        lazy_nodes = [child for child in iterable_nodes if isinstance(child, ast.GeneratorExp | ast.Lambda)]
        return self._node in liveness.live_after or any(map(liveness.is_captured, lazy_nodes))


def _may_jump_out(node: ast.AST, jumps: Any = ast.Return | ast.Break | ast.Continue) -> bool:
    """Return whether a node has a jump out of it. In the body of a nested loop, only `return` counts."""
    if isinstance(node, jumps):
        return True
    if isinstance(node, _FUNCTION_NODES | ast.expr):
        return False
    for statement in ast.iter_child_nodes(node):
        is_in_loop = isinstance(node, ast.For | ast.While) and statement in node.body
        if _may_jump_out(statement, ast.Return if is_in_loop else jumps):
            return True
    return False


def _reads_all_locals(call: ast.Call) -> bool:
    match call:
        case ast.Call(func=ast.Name("locals" | "vars"), args=[]):
            return True
        # `eval(text)` and `eval(text, None)` see the caller's locals, while `eval(text, namespace)` does not.
        case ast.Call(func=ast.Name("eval" | "exec"), args=[_] | [_, ast.Constant(None), *_]):
            return True
    return False


class _LiveAtJumps(NamedTuple):
    """Whether the name is live where each kind of jump leads."""

    raised: bool = False
    returned: bool = False
    broken: bool = False
    continued: bool = False

    def after(self, jump: ast.stmt) -> bool:
        if isinstance(jump, ast.Raise):
            return self.raised
        if isinstance(jump, ast.Return):
            return self.returned
        return self.broken if isinstance(jump, ast.Break) else self.continued


class _Liveness:
    """A backward analysis for one name, which collects in `live_after` the `with` statements after which it is live.

    A list of nodes means "first this, then that", so each case lists a node's parts in their order of evaluation.

    `live_after` is filled as a side effect of visiting each `with`. A short circuit would skip such visits, which is
    why the results for branches are listed before `any` sees them.

    `text.format(**locals())` counts as a read only if the name `is_in_template`, that is, in some format string.
    """

    def __init__(self, name: str, is_in_template: bool = True) -> None:
        self._is_in_template = is_in_template
        self._names = {name, "__" + name.partition("__")[2]}  # in a class, `__n` is stored as `_Class__n`
        self.live_after: set[ast.With] = set()

    def is_live_before(self, node: Any, live_out: bool, exits: _LiveAtJumps) -> bool:
        """Whether the name is live before a node, or a list of them, given whether it is live after."""
        live = partial(self.is_live_before, exits=exits)
        match node:
            case list():  # any statement may raise, so a name that a handler reads is live before each statement
                for child in reversed(node):
                    live_out = live(child, live_out) or (exits.raised and isinstance(child, ast.stmt))
                return live_out
            case ast.Name(id=name, ctx=context) if name in self._names:
                # A read makes the name live and an assignment dead. `del` neither uses nor supplies a value.
                return live_out if isinstance(context, ast.Del) else isinstance(context, ast.Load)
            case (
                ast.Call(ast.Attribute(text, "format"), [], [ast.keyword(None, names)])  # text.format(**names)
                | ast.Call(ast.Attribute(text, "format_map"), [names])  # text.format_map(names)
                | ast.BinOp(text, ast.Mod(), names)  # text % names
            ) if ast.unparse(names) in ("locals()", "vars()"):
                return self._is_in_template or live(text, live_out)
            case ast.Call() if _reads_all_locals(node):
                return True
            case ast.Dict(keys, values):
                return live([*map(list, zip(keys, values, strict=True))], live_out)
            case ast.Assign(targets, value):
                return live([value, targets], live_out)
            case ast.AnnAssign(target, _, value) | ast.NamedExpr(target, value):
                return live([value, target], live_out) if value else live_out
            case ast.AugAssign(ast.Name(id=name)) if name in self._names:
                return True
            case ast.If(test, then, otherwise) | ast.IfExp(test, then, otherwise):
                return self._is_live_before_test(test, live(then, live_out), live(otherwise, live_out), exits)
            case ast.BoolOp():
                return self._is_live_before_test(node, live_out, live_out, exits)
            case ast.Compare(head, _, [_, _, *_] as rest) | ast.Assert(head, rest):
                # `a < b < c` may skip c, and `assert` its message, so a `:=` there does not end the name's life.
                return live(head, live_out | live(rest, live_out))
            case ast.Match():
                return self._is_live_before_match(node, live_out, exits)
            case ast.Return() | ast.Raise() | ast.Break() | ast.Continue():
                return live(list(ast.iter_child_nodes(node)), exits.after(node))
            case ast.With():
                return self._is_live_before_with(node, live_out, exits)
            case ast.Try() | ast.TryStar():
                return self._is_live_before_try(node, live_out, exits)
            case ast.For() | ast.While():
                return self._is_live_before_loop(node, live_out, exits)
            case ast.GeneratorExp() | ast.ListComp() | ast.SetComp() | ast.DictComp():
                # Only the first iterable is evaluated in this scope. The rest has a scope of its own.
                return live(node.generators[0].iter, live_out or self.is_captured(node))
            case ast.FunctionDef() | ast.AsyncFunctionDef() | ast.Lambda():
                # `def count` assigns the name. A body that uses the name counts as a read, since it may be called.
                live_out = (live_out and getattr(node, "name", "") not in self._names) or self.is_captured(node)
                return live([getattr(node, "decorator_list", None), node.args], live_out)
            case ast.alias(name, alias):
                return live_out and (alias or name) not in self._names
            case ast.ClassDef():  # an assignment in its body does not touch the function's local, so only reads count
                return live_out or any(live(child, False) for child in ast.iter_child_nodes(node))
            case ast.MatchAs(name=bound_name) | ast.MatchStar(name=bound_name) | ast.ExceptHandler(name=bound_name):
                return bound_name not in self._names and live(list(ast.iter_child_nodes(node)), live_out)
        return live_out if node is None else live(list(ast.iter_child_nodes(node)), live_out)

    def _is_live_before_test(self, node: Any, if_true: bool, if_false: bool, exits: _LiveAtJumps) -> bool:
        """Analyse a test with its short circuits, given whether the name is live after each of its outcomes."""
        match node:
            case ast.Constant(value):
                return if_true if value else if_false
            case ast.BoolOp(operator, [head, *rest]):
                live_in_rest = self._is_live_before_test(
                    ast.BoolOp(operator, rest) if rest[1:] else rest[0], if_true, if_false, exits
                )
                branches = (live_in_rest, if_false) if isinstance(operator, ast.And) else (if_true, live_in_rest)
                return self._is_live_before_test(head, *branches, exits)
        return self.is_live_before(node, if_true or if_false, exits)

    def _is_live_before_match(self, node: ast.Match, live_out: bool, exits: _LiveAtJumps) -> bool:
        live_in_cases = [self.is_live_before(case, live_out, exits) for case in node.cases]
        last = node.cases[-1]
        has_catch_all = isinstance(last.pattern, ast.MatchAs) and not (last.pattern.pattern or last.guard)
        return self.is_live_before(node.subject, any(live_in_cases) or (live_out and not has_catch_all), exits)

    def _is_live_before_with(self, node: ast.With, live_out: bool, exits: _LiveAtJumps) -> bool:
        # The context manager may swallow an exception or pass it on.
        is_live_after = live_out or exits.raised
        if is_live_after:
            self.live_after.add(node)
        live_in_body = self.is_live_before(node.body, live_out, exits._replace(raised=is_live_after))
        return self.is_live_before(node.items, live_in_body, exits)

    def _is_live_before_try(self, node: ast.Try | ast.TryStar, live_out: bool, exits: _LiveAtJumps) -> bool:
        # Every way out passes through `finally`, so analyse that for the normal end and for each kind of jump.
        live_at_end = self.is_live_before(node.finalbody, live_out, exits)
        inner_exits = _LiveAtJumps(*(self.is_live_before(node.finalbody, is_live, exits) for is_live in exits))
        live_in_handlers = [self.is_live_before(handler, live_at_end, inner_exits) for handler in node.handlers]
        live_in_else = self.is_live_before(node.orelse, live_at_end, inner_exits)
        body_exits = inner_exits._replace(raised=inner_exits.raised or any(live_in_handlers))
        return self.is_live_before(node.body, live_in_else, body_exits)

    def _is_live_before_loop(self, node: ast.For | ast.While, live_out: bool, exits: _LiveAtJumps) -> bool:
        # A `for` has no test, and a `while` has no iterable or target, so those are None.
        iterable, target, test = (getattr(node, field, None) for field in ("iter", "target", "test"))
        live_at_head = False
        live_at_end = self.is_live_before(node.orelse, live_out, exits)
        for _ in range(2):  # the second pass knows what the next turn reads
            live_in_body = self.is_live_before(
                [target, node.body], live_at_head, exits._replace(broken=live_out, continued=live_at_head)
            )
            live_at_head = self._is_live_before_test(test, live_in_body, live_at_end, exits)
        return self.is_live_before(iterable, live_at_head, exits)

    def is_captured(self, scope: Any) -> bool:
        """Whether a function or comprehension reads the name, and has no variable of its own that is called so."""
        if isinstance(scope, _FUNCTION_NODES):
            parameters = {child.arg for child in ast.iter_child_nodes(scope.args) if isinstance(child, ast.arg)}
            return not parameters & self._names and self.is_live_before(scope.body, False, _LiveAtJumps())
        first_clause, *later_clauses = scope.generators
        clauses = [
            first_clause.target,
            first_clause.ifs,
            *([clause.iter, clause.target, clause.ifs] for clause in later_clauses),
        ]
        return self.is_live_before(
            [clauses, *(getattr(scope, field, None) for field in ("elt", "key", "value"))], False, _LiveAtJumps()
        )
