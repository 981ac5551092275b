"""Gives an async action one body, in which each call of a handler, pause and disk is a `Wait`.

An awaited helper is replaced by its statements. Blocks are expanded from their end, so that each `Wait` knows all that
follows it. An early `return` in a helper becomes an assignment and a `Leave`, so that no statement is repeated.

A `try` is replaced by its body. Its `except` becomes the rest of a pause that is not in the body, and that only the
timeout of a call leads to.
"""

from __future__ import annotations

import ast
from collections.abc import Callable, Mapping, Sequence
from copy import copy, deepcopy
from typing import Final, TypeAlias

from tidegauge.model.language.calls.design import Design, list_asserts_around
from tidegauge.model.language.calls.roles import DISK
from tidegauge.model.language.calls.syntax import (
    Function,
    Inlined,
    Leave,
    catches_only_timeout,
    find_await,
    list_blocks,
    list_bound_names,
    list_locals,
    list_parameters,
    list_read_names,
    make_inlined,
    parse_at,
    walk_statements,
)

#: Given a `return`, gives the statements that take its place.
_Leave: TypeAlias = Callable[[ast.Return], list[ast.stmt]]
#: How many statements the helpers may add to one action. Helpers that await others twice double it at each level.
MOST_INLINED: Final = 500
#: Among the statements that follow an await, this marks where a `Leave` goes on.
_HELPER_END: Final = ast.Pass()


class Wait(ast.stmt):
    """An await that stays after inlining. It has no child nodes."""

    handler: ast.AsyncFunctionDef | None = None  # None for a pause and for the disk
    is_disk: bool = False
    arguments: Mapping[str, ast.expr] = {}  # by the handler's parameter, without the state
    result: str = ""  # the local that gets the result, if any
    result_type: ast.expr | None = None  # if the assignment of the result has an annotation
    rest: list[ast.stmt]  # all that can follow, ending in `return`
    asserts: tuple[Sequence[ast.Assert], Sequence[ast.Assert]] = (), ()  # those directly before it, and directly after
    on_timeout: Wait | None = None  # for a call under `try`, the pause before its `except`
    follows_timeout: bool = False  # whether it is such a pause

    @property
    def is_never_lost(self) -> bool:
        """A pause must end, and a call under `try` must end in its answer or its `except`."""
        return not self.handler or self.on_timeout is not None


class Inliner:
    def __init__(self, design: Design, action: ast.AsyncFunctionDef) -> None:
        self._design = design
        self._state_name = list_parameters(action)[0].arg if list_parameters(action) else ""
        #: The names that a helper's locals must avoid.
        self._used_names = _list_all_names(action)
        self._local_names = list_locals(action)
        self._callers = [action.name]
        self._inlined_count = 0
        self._on_timeout: Wait | None = None
        self.waits: list[Wait] = []
        #: The statements of every `except`, which are not in `body`.
        self.except_statements: list[ast.stmt] = []
        end = parse_at(action, "return")
        self.body = [*self._expand_block(action.body, end, lambda statement: [statement]), *end]
        self.waits.reverse()

    def _expand_block(self, block: list[ast.stmt], after: list[ast.stmt], leave: _Leave) -> list[ast.stmt]:
        """Return the block with its awaits replaced. `after` is what runs when the block ends."""
        expanded: list[ast.stmt] = []
        for index in reversed(range(len(block))):
            expanded = [*self._expand_statement(block, index, [*expanded, *after], leave), *expanded]
        return expanded

    def _expand_statement(
        self, block: list[ast.stmt], index: int, after: list[ast.stmt], leave: _Leave
    ) -> list[ast.stmt]:
        statement = block[index]
        match statement:
            case ast.Try() if catches_only_timeout(statement):
                return self._expand_try(statement, after, leave)
            case ast.Expr(ast.Await(call)):
                return self._expand_await(statement, call, "", after, list_asserts_around(block, index))
            case ast.Assign([ast.Name(name)], ast.Await(call)) | ast.AnnAssign(ast.Name(name), _, ast.Await(call)):
                return self._expand_await(statement, call, name, after, list_asserts_around(block, index))
            case ast.Assign(value=ast.Await(call)) | ast.Return(ast.Await(call)):
                # Python evaluates the target after the await, so the result can wait in a local.
                (assignment,) = parse_at(statement, f"{self._make_name('result')} = None")
                use = copy(statement)
                use.value = ast.copy_location(ast.Name(assignment.targets[0].id, ast.Load()), call)  # type: ignore[attr-defined]
                assignment.value = statement.value  # type: ignore[attr-defined]
                return self._expand_block([assignment, use], after, leave)
        statement = copy(statement)
        if isinstance(statement, ast.Match):
            statement.cases = [*map(copy, statement.cases)]
        for node, field in reversed(list_blocks(statement)):
            setattr(node, field, self._expand_block(getattr(node, field), after, leave))
        if misplaced_await := find_await(statement):
            instead = "Write it on a line of its own, as in `answer = await ask(state)`, and then use that name"
            self._design.refuse(misplaced_await, "an await must be a whole statement, or all that is assigned", instead)
        return leave(statement) if isinstance(statement, ast.Return) else [statement]

    def _expand_try(self, statement: ast.Try, after: list[ast.stmt], leave: _Leave) -> list[ast.stmt]:
        (clause,) = statement.handlers
        else_block = self._expand_block(statement.orelse, after, leave)
        except_block = self._expand_block(clause.body, after, leave)
        self.except_statements += except_block
        pause = ast.copy_location(Wait(), clause)
        pause.follows_timeout = True
        pause.rest = _nest_helpers(statement, [*except_block, *after])
        self.waits.append(pause)
        outer_pause = self._on_timeout
        self._on_timeout = pause
        body = self._expand_block(statement.body, [*else_block, *after], leave)
        self._on_timeout = outer_pause
        if all(wait.on_timeout is not pause for wait in self.waits):
            instead = "Await a handler there, or remove the `try`"
            self._design.refuse(statement, "no call under this `try` can time out", instead)
        return [*body, *else_block]

    def _expand_await(
        self,
        statement: ast.stmt,
        call: ast.expr,
        result: str,
        after: list[ast.stmt],
        asserts: tuple[list[ast.Assert], list[ast.Assert]],
    ) -> list[ast.stmt]:
        assert isinstance(call, ast.Call)
        design = self._design
        callee = design.find_callee(call)
        if callee and not design.is_handler(callee):
            return self._inline_helper(statement, callee, self._bind(callee, call), result, after)
        if not callee and (call.args or call.keywords or result):
            design.refuse(call, f"{ast.unparse(call.func)} has no arguments and no result", "Await it by itself")
        wait = ast.copy_location(Wait(), statement)
        wait.handler = callee
        wait.is_disk = design.get_imported_name(call) == DISK
        if callee:
            (_, state), *arguments = self._bind(callee, call).items() or [("", call)]
            if ast.unparse(state) != self._state_name:
                design.refuse(call, f"{callee.name} is not given the state", "Pass the state as its first argument")
            if list_bound_names(call):
                design.refuse(call, f"an argument of {callee.name} assigns a local", "Do that on a line of its own")
            wait.arguments = dict(arguments)
            wait.on_timeout = self._on_timeout
        wait.result = result
        wait.result_type = getattr(statement, "annotation", None)
        wait.rest = _nest_helpers(statement, after)
        wait.asserts = asserts
        self.waits.append(wait)
        return [wait]

    def _bind(self, callee: Function, call: ast.Call) -> dict[str, ast.expr]:
        """Return the argument for each parameter."""
        names = [parameter.arg for parameter in list_parameters(callee)]
        arguments = dict(zip(names, call.args, strict=False)) | {str(word.arg): word.value for word in call.keywords}
        is_starred = any(isinstance(argument, ast.Starred) for argument in call.args)
        if is_starred or sorted(arguments) != sorted(names) or len(call.args) + len(call.keywords) != len(names):
            problem = f"{callee.name} needs one argument for each parameter, without a default or a star"
            self._design.refuse(call, problem, f"Pass {', '.join(names)}")
        return {name: arguments[name] for name in names}

    def _inline_helper(
        self, origin: ast.stmt, helper: Function, arguments: dict[str, ast.expr], result: str, after: list[ast.stmt]
    ) -> list[ast.stmt]:
        design = self._design
        if helper.name in self._callers or helper in design.actions:
            design.refuse(origin, f"{helper.name} is an action, or awaits itself", "Await a helper that does neither")
        for name in sorted(self._local_names & _list_globals(helper)):
            design.refuse(origin, f"the local {name} hides the {name} that {helper.name} uses", "Rename the local")
        self._inlined_count += len([*walk_statements(helper.body)])
        if self._inlined_count > MOST_INLINED:
            problem = f"the helpers that {self._callers[0]} awaits have more than {MOST_INLINED} statements in all"
            design.refuse(origin, problem, "Move the lines between awaits to ordinary functions, or await less often")
        new_names, assignments = self._pass_arguments(origin, helper, arguments)
        body = _rename(helper, new_names)
        annotation = getattr(origin, "annotation", None) or helper.returns

        def assign_result(statement: ast.Return) -> list[ast.stmt]:
            value = statement.value or ast.copy_location(ast.Constant(None), statement)
            return [
                _assign(statement, result, annotation, value)
                if result
                else ast.copy_location(ast.Expr(value), statement)
            ]

        last_return = (
            body.pop() if isinstance(body[-1], ast.Return) and not isinstance(body[-1].value, ast.Await) else None
        )
        ending = assign_result(last_return or parse_at(origin, "return")[0])  # type: ignore[arg-type]
        returns_early = any(isinstance(statement, ast.Return) for statement in walk_statements(body))
        self._callers.append(helper.name)
        expanded = self._expand_block(
            [*body, *ending],
            [_HELPER_END, *after] if returns_early else after,
            lambda statement: [*assign_result(statement), ast.copy_location(Leave(), statement)],
        )
        self._callers.pop()
        return [*assignments, make_inlined(origin, expanded)] if returns_early else [*assignments, *expanded]

    def _pass_arguments(
        self, origin: ast.stmt, helper: Function, arguments: dict[str, ast.expr]
    ) -> tuple[dict[str, str], list[ast.stmt]]:
        """Return the name that each of the helper's locals gets, and the assignments of its parameters."""
        new_names = _find_shared_names(helper, arguments)
        inner_names = list_locals(helper) | _list_inner_bindings(helper)
        self._used_names |= _list_all_names(helper) - inner_names
        new_names |= {name: self._make_name(name) for name in sorted(inner_names - new_names.keys())}
        annotations = {parameter.arg: parameter.annotation for parameter in list_parameters(helper)}
        in_written_order = sorted(arguments.items(), key=lambda entry: (entry[1].lineno, entry[1].col_offset))
        assignments = [
            _assign(origin, new_names[name], annotations[name], argument)
            for name, argument in in_written_order
            if ast.unparse(argument) != new_names[name]
        ]
        return new_names, assignments

    def _make_name(self, name: str) -> str:
        """Return a new local that is called like this, or nearly so."""
        while name in self._used_names:
            name += "_"
        self._used_names.add(name)
        self._local_names.add(name)
        return name


def _find_shared_names(helper: Function, arguments: dict[str, ast.expr]) -> dict[str, str]:
    """Return the caller's name for each parameter that can be that very local, which then keeps its type or its actor.

    Neither may be assigned. And where a comprehension binds the parameter's name anew, it would capture any other use
    of the caller's name: a second parameter that is given the same local, or a global that the helper reads.
    """
    assigned_parameters = {name for statement in helper.body for name in list_bound_names(statement)}
    assigned_arguments = {name for argument in arguments.values() for name in list_bound_names(argument)}
    names = {name: argument.id for name, argument in arguments.items() if isinstance(argument, ast.Name)}
    uses = [*names.values(), *_list_globals(helper)]
    inner_bindings = _list_inner_bindings(helper)
    return {
        parameter: name
        for parameter, name in names.items()
        if parameter not in assigned_parameters and name not in assigned_arguments
        if parameter not in inner_bindings or uses.count(name) == 1
    }


def _list_inner_bindings(function: Function) -> set[str]:
    """Return the names that the body binds, in its own scope or in a nested one."""
    nodes = [node for statement in function.body for node in ast.walk(statement)]
    stored_names = {node.id for node in nodes if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store)}
    return stored_names | {node.arg for node in nodes if isinstance(node, ast.arg)}


def _list_globals(function: Function) -> set[str]:
    return list_read_names(ast.FunctionDef(**dict(ast.iter_fields(function))))


def _nest_helpers(origin: ast.stmt, statements: list[ast.stmt]) -> list[ast.stmt]:
    """Put what is left of each helper around an await into an `Inlined`."""
    nested: list[ast.stmt] = []
    for statement in statements:
        if statement is _HELPER_END:
            nested = [make_inlined(origin, nested)]
        else:
            nested.append(statement)
    return nested


def _list_all_names(function: Function) -> set[str]:
    return list_locals(function) | {node.id for node in ast.walk(function) if isinstance(node, ast.Name)}


def _assign(origin: ast.stmt, name: str, annotation: ast.expr | None, value: ast.expr) -> ast.stmt:
    (assignment,) = parse_at(origin, f"{name}: {ast.unparse(annotation)} = None" if annotation else f"{name} = None")
    assignment.value = value  # type: ignore[attr-defined]
    return assignment


def _rename(helper: Function, new_names: dict[str, str]) -> list[ast.stmt]:
    """Return a copy of the body with these names. The keywords in a call of a nested function follow its parameters."""
    renamed = deepcopy(helper.body)
    nodes = [node for statement in renamed for node in ast.walk(statement)]
    definitions = (node for node in nodes if isinstance(getattr(node, "value", node), ast.FunctionDef | ast.Lambda))
    nested_functions = {name for definition in definitions for name in list_bound_names(definition)}
    for call in (node for node in nodes if isinstance(node, ast.Call) and ast.unparse(node.func) in nested_functions):
        for keyword in call.keywords:
            keyword.arg = keyword.arg and new_names.get(keyword.arg, keyword.arg)
    for node in nodes:
        for field in {ast.Name: ["id"], ast.arg: ["arg"], ast.FunctionDef: ["name"]}.get(type(node), ()):
            setattr(node, field, new_names.get(getattr(node, field), getattr(node, field)))
    return renamed


def list_reached(statements: Sequence[ast.stmt]) -> tuple[list[ast.stmt], bool]:
    """Return the simple statements that one step can reach in a block, and whether it can reach the block's end."""
    reached: list[ast.stmt] = []
    for statement in statements:
        blocks = [list_reached(getattr(node, field)) for node, field in list_blocks(statement)]
        inner_statements = [inner for block, _ in blocks for inner in block] if blocks else [statement]
        can_go_on = any(goes_on for _, goes_on in blocks)
        if isinstance(statement, Inlined):
            can_go_on |= any(isinstance(inner, Leave) for inner in inner_statements)
            inner_statements = [inner for inner in inner_statements if not isinstance(inner, Leave)]
        reached += inner_statements
        ends_block = isinstance(statement, ast.Return | Leave) or (
            isinstance(statement, Wait) and not statement.is_disk
        )
        if ends_block or (isinstance(statement, ast.If | Inlined) and not can_go_on):
            return reached, False
    return reached, True
