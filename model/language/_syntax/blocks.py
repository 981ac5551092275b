"""Which local names are live in a `with` block and after it: some path reads them before it assigns them."""

from __future__ import annotations

import ast
from functools import cache, partial
from types import CodeType, FrameType
from typing import Any, Final, NamedTuple

from tidegauge.model.language._syntax import bytecode
from tidegauge.model.language._syntax.sites import once_per_site, path_to

_FUNCTION: Final = ast.FunctionDef | ast.AsyncFunctionDef | ast.Lambda


@once_per_site
def block_at(frame: FrameType) -> Block | bytecode.Block | None:
    """The `with` statement that the frame is entering, if it is entering one."""
    path = path_to(frame)
    scopes = [at for at, each in enumerate(path) if isinstance(each, _FUNCTION | ast.ClassDef | ast.Module)]
    if not scopes:
        found = bytecode.Block(frame.f_code, frame.f_lasti)
        return None if found.end is None else found
    path = path[scopes[-1] : -2 if isinstance(path[-2], ast.withitem) else None]
    return Block(path, frame.f_code, frame.f_lasti) if isinstance(path[-1], ast.With) else None


class Block:
    """`path` leads from a function to a `with` statement in it."""

    def __init__(self, path: list[Any], code: CodeType, entered_at: int) -> None:
        self._path = path
        self._node = path[-1]
        self._jumps = bytecode.Block(code, entered_at) if _may_leave(self._node) else None
        self.reads = cache(self._reads)
        self.reads_later = cache(self._reads_later)

    def is_left_early(self, left_at: int) -> bool:
        """A `return` that parameters rule out is allowed, and no source position tells whether it was taken."""
        return self._jumps is not None and (self._jumps.end is None or self._jumps.is_left_early(left_at))

    def _reads(self, name: str) -> bool:
        return _Liveness(name).before([self._node.items[1:], self._node.body], False, _Exits())

    def _reads_later(self, name: str, is_in_template: bool) -> bool:
        flow = _Liveness(name, is_in_template)
        flow.before(self._path[0].body, False, _Exits())
        # A generator or lambda in the head of a loop around the block runs again in the next turn.
        heads = (node for each in self._path if isinstance(each, ast.For) for node in ast.walk(each.iter))
        lazy = [each for each in heads if isinstance(each, ast.GeneratorExp | ast.Lambda)]
        return self._node in flow.live_after or any(map(flow.is_captured, lazy))


def _may_leave(node: ast.AST, jumps: Any = ast.Return | ast.Break | ast.Continue) -> bool:
    if isinstance(node, jumps):
        return True
    if isinstance(node, _FUNCTION | ast.expr):
        return False
    for statement in ast.iter_child_nodes(node):
        is_in_loop = isinstance(node, ast.For | ast.While) and statement in node.body
        if _may_leave(statement, ast.Return if is_in_loop else jumps):
            return True
    return False


class _Exits(NamedTuple):
    """Whether the name is live where each kind of jump leads."""

    raised: bool = False
    returned: bool = False
    broken: bool = False
    continued: bool = False


class _Liveness:
    """A backward analysis for one name. `text.format(**locals())` reads it only if it `is_in_template`."""

    def __init__(self, name: str, is_in_template: bool = True) -> None:
        self._is_in_template = is_in_template
        self._names = {name, "__" + name.partition("__")[2]}  # in a class, `__n` is stored as `_Class__n`
        self.live_after: set[ast.With] = set()

    def before(self, node: Any, after: bool, exits: _Exits) -> bool:
        """Whether the name is live before a node, or a list of them, given whether it is live after."""
        live = partial(self.before, exits=exits)
        match node:
            case list():
                for each in reversed(node):
                    after = live(each, after) or (exits.raised and isinstance(each, ast.stmt))
                return after
            case ast.Name(id=name, ctx=use) if name in self._names:
                return after if isinstance(use, ast.Del) else isinstance(use, ast.Load)
            case (
                ast.Call(ast.Attribute(text, "format"), [], [ast.keyword(None, names)])
                | ast.Call(ast.Attribute(text, "format_map"), [names])
                | ast.BinOp(text, ast.Mod(), names)
            ) if ast.unparse(names) in ("locals()", "vars()"):
                return self._is_in_template or live(text, after)
            case ast.Call(ast.Name("locals" | "vars"), []) | ast.Call(
                ast.Name("eval" | "exec"), [_] | [_, ast.Constant(None), *_]
            ):
                return True
            case ast.Dict(keys, values):
                return live([*map(list, zip(keys, values, strict=True))], after)
            case ast.Assign(targets, value):
                return live([value, targets], after)
            case ast.AnnAssign(target, _, value) | ast.NamedExpr(target, value):
                return live([value, target], after) if value else after
            case ast.AugAssign(ast.Name(id=name)) if name in self._names:
                return True
            case ast.If(test, then, otherwise) | ast.IfExp(test, then, otherwise):
                return self._before_test(test, live(then, after), live(otherwise, after), exits)
            case ast.BoolOp():
                return self._before_test(node, after, after, exits)
            case ast.Compare(head, _, [_, _, *_] as rest) | ast.Assert(head, rest):
                return live(head, after | live(rest, after))
            case ast.Match(subject, cases):
                bodies = [live(each, after) for each in cases]
                last = cases[-1].pattern
                is_total = isinstance(last, ast.MatchAs) and not (last.pattern or cases[-1].guard)
                return live(subject, any(bodies) or (after and not is_total))
            case ast.Return() | ast.Raise() | ast.Break() | ast.Continue():
                after = exits[(ast.Raise, ast.Return, ast.Break, ast.Continue).index(type(node))]
            case ast.For() | ast.While() | ast.With() | ast.Try() | ast.TryStar():
                return self._before_compound(node, after, exits)
            case ast.GeneratorExp() | ast.ListComp() | ast.SetComp() | ast.DictComp():
                return live(node.generators[0].iter, after or self.is_captured(node))
            case ast.FunctionDef() | ast.AsyncFunctionDef() | ast.Lambda():
                after = (after and getattr(node, "name", "") not in self._names) or self.is_captured(node)
                return live([getattr(node, "decorator_list", None), node.args], after)
            case ast.alias(name, other):
                return after and (other or name) not in self._names
            case ast.ClassDef():
                return after or any(live(each, False) for each in ast.iter_child_nodes(node))
            case ast.MatchAs(name=bound) | ast.MatchStar(name=bound) | ast.ExceptHandler(name=bound):
                return bound not in self._names and live(list(ast.iter_child_nodes(node)), after)
        return after if node is None else live(list(ast.iter_child_nodes(node)), after)

    def _before_test(self, node: Any, if_true: bool, if_false: bool, exits: _Exits) -> bool:
        match node:
            case ast.Constant(value):
                return if_true if value else if_false
            case ast.BoolOp(operator, [head, *rest]):
                later = self._before_test(ast.BoolOp(operator, rest) if rest[1:] else rest[0], if_true, if_false, exits)
                branches = (later, if_false) if isinstance(operator, ast.And) else (if_true, later)
                return self._before_test(head, *branches, exits)
        return self.before(node, if_true or if_false, exits)

    def _before_compound(self, node: Any, after: bool, exits: _Exits) -> bool:
        if isinstance(node, ast.With):  # which may swallow an exception
            self.live_after |= {node} if after or exits.raised else set()
            inside = self.before(node.body, after, exits._replace(raised=after or exits.raised))
            return self.before(node.items, inside, exits)
        if isinstance(node, ast.Try | ast.TryStar):
            after, *finished = (self.before(node.finalbody, each, exits) for each in (after, *exits))
            exits = _Exits(*finished)
            caught = [self.before(each, after, exits) for each in node.handlers]
            after = self.before(node.orelse, after, exits)
            return self.before(node.body, after, exits._replace(raised=exits.raised or any(caught)))
        iterable, target, test = (getattr(node, each, None) for each in ("iter", "target", "test"))
        head = False
        ended = self.before(node.orelse, after, exits)
        for _ in range(2):  # the second pass knows what the next turn reads
            turn = self.before([target, node.body], head, exits._replace(broken=after, continued=head))
            head = self._before_test(test, turn, ended, exits)
        return self.before(iterable, head, exits)

    def is_captured(self, scope: Any) -> bool:
        """Whether a function or comprehension reads the name, and has no variable of its own that is called so."""
        if isinstance(scope, _FUNCTION):
            own = {each.arg for each in ast.iter_child_nodes(scope.args) if isinstance(each, ast.arg)}
            return not own & self._names and self.before(scope.body, False, _Exits())
        first, *later = scope.generators
        clauses = [first.target, first.ifs, *([each.iter, each.target, each.ifs] for each in later)]
        return self.before(
            [clauses, *(getattr(scope, each, None) for each in ("elt", "key", "value"))], False, _Exits()
        )
