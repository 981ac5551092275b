"""Gives an async action one body, in which each call of a handler, pause and disk is a `Wait`.

An awaited helper is replaced by its statements. Blocks are expanded from their end, so that each `Wait` knows all that
follows it. A `return` in a helper becomes an assignment, followed by whatever comes after the helper's call.
"""

from __future__ import annotations

import ast
from collections.abc import Callable, Sequence
from copy import copy, deepcopy
from typing import TypeAlias

from tidegauge.model.language._calls.design import Design, list_asserts_around
from tidegauge.model.language._calls.roles import DISK
from tidegauge.model.language._calls.syntax import (
    Function,
    list_blocks,
    list_bound_names,
    list_parameters,
    list_read_names,
    parse_at,
)

#: Given a `return`, gives the statements that take its place.
_Leave: TypeAlias = Callable[[ast.Return], list[ast.stmt]]


class Wait(ast.stmt):
    """An await that stays after inlining. It has no child nodes."""

    handler: ast.AsyncFunctionDef | None  # None for a pause and for the disk
    is_disk: bool
    arguments: dict[str, ast.expr]  # by the handler's parameter, without the state
    result: str  # the local that gets the result, if any
    result_type: ast.expr | None  # if the assignment of the result has an annotation
    rest: list[ast.stmt]  # all that can follow, ending in `return`
    asserts: tuple[list[ast.Assert], list[ast.Assert]]  # those directly before it, and those directly after it


class Inliner:
    def __init__(self, design: Design, action: ast.AsyncFunctionDef) -> None:
        self._design = design
        self._state_name = list_parameters(action)[0].arg if list_parameters(action) else ""
        #: The names that a helper's locals must avoid.
        self._used_names = _list_all_names(action)
        self._local_names = _list_locals(action)
        self._callers = [action.name]
        self.waits: list[Wait] = []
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
        if node := next((node for node in ast.walk(statement) if isinstance(node, ast.Await)), None):  # type: ignore[assignment]
            instead = "Write it on a line of its own, as in `answer = await ask(state)`, and then use that name"
            self._design.refuse(node, "an await must be a whole statement, or all that is assigned", instead)
        return leave(statement) if isinstance(statement, ast.Return) else [statement]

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
        wait.arguments = {}
        if callee:
            (_, state), *arguments = self._bind(callee, call).items() or [("", call)]
            if ast.unparse(state) != self._state_name:
                design.refuse(call, f"{callee.name} is not given the state", "Pass the state as its first argument")
            wait.arguments = dict(arguments)
        wait.result = result
        wait.result_type = getattr(statement, "annotation", None)
        wait.rest = after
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
        for name in sorted(self._local_names & list_read_names(ast.FunctionDef(**dict(ast.iter_fields(helper))))):
            design.refuse(origin, f"the local {name} hides the {name} that {helper.name} uses", "Rename the local")
        new_names, assignments = self._pass_arguments(origin, helper, arguments)
        body = [_rename(statement, new_names) for statement in helper.body]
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
        self._callers.append(helper.name)
        expanded = self._expand_block([*body, *ending], after, lambda statement: [*assign_result(statement), *after])
        self._callers.pop()
        return [*assignments, *expanded]

    def _pass_arguments(
        self, origin: ast.stmt, helper: Function, arguments: dict[str, ast.expr]
    ) -> tuple[dict[str, str], list[ast.stmt]]:
        """Return the name that each of the helper's locals gets, and the assignments of its parameters."""
        bound_names = {name for statement in helper.body for name in list_bound_names(statement)}
        # A parameter that keeps its value is the caller's local itself, which then keeps its type or its actor.
        new_names = {
            name: argument.id
            for name, argument in arguments.items()
            if isinstance(argument, ast.Name) and name not in bound_names
        }
        inner_names = _list_locals(helper) | {
            name
            for node in ast.walk(helper)
            for name in (getattr(node, "arg", None), _get_stored_name(node))
            if name and not isinstance(node, ast.keyword)
        }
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


def _get_stored_name(node: ast.AST) -> str:
    return node.id if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store) else ""


def _list_locals(function: Function) -> set[str]:
    return {parameter.arg for parameter in list_parameters(function)}.union(*map(list_bound_names, function.body))


def _list_all_names(function: Function) -> set[str]:
    return _list_locals(function) | {node.id for node in ast.walk(function) if isinstance(node, ast.Name)}


def _assign(origin: ast.stmt, name: str, annotation: ast.expr | None, value: ast.expr) -> ast.stmt:
    (assignment,) = parse_at(origin, f"{name}: {ast.unparse(annotation)} = None" if annotation else f"{name} = None")
    assignment.value = value  # type: ignore[attr-defined]
    return assignment


def _rename(statement: ast.stmt, new_names: dict[str, str]) -> ast.stmt:
    renamed = deepcopy(statement)
    for node in ast.walk(renamed):
        for field in {ast.Name: ["id"], ast.arg: ["arg"], ast.FunctionDef: ["name"]}.get(type(node), ()):
            setattr(node, field, new_names.get(getattr(node, field), getattr(node, field)))
    return renamed


def list_reached(statements: Sequence[ast.stmt]) -> tuple[list[ast.stmt], bool]:
    """Return the simple statements that one step can reach in a block, and whether it can reach the block's end."""
    reached: list[ast.stmt] = []
    for statement in statements:
        blocks = [list_reached(getattr(node, field)) for node, field in list_blocks(statement)]
        reached += [inner for block, _ in blocks for inner in block] if blocks else [statement]
        ends_step = isinstance(statement, ast.Return) or (isinstance(statement, Wait) and not statement.is_disk)
        if ends_step or (isinstance(statement, ast.If) and not any(goes_on for _, goes_on in blocks)):
            return reached, False
    return reached, True
