"""Puts together the ordinary file that stands for a file with `await`. The loader calls `derive_design`."""

from __future__ import annotations

import ast
from collections.abc import Iterator
from copy import deepcopy

from tidegauge.model.language.calls import steps
from tidegauge.model.language.calls.design import COPY, Design, drop_async_and_await
from tidegauge.model.language.calls.frames import Field, Frame, WaitingAction
from tidegauge.model.language.calls.inlining import Wait
from tidegauge.model.language.calls.roles import CALLS, DISK, PAUSE, WAITING_CALLS, Call, MessageRole
from tidegauge.model.language.calls.steps import NETWORK, RUNTIME, StepWriter, list_kinds
from tidegauge.model.language.calls.syntax import find_await, list_parameters, parse_at
from tidegauge.model.language.calls.wording import number_repetition
from tidegauge.model.language.messages.messages import RECEIVER, SENDER
from tidegauge.model.language.plain.files import PLAIN


def derive_design(tree: ast.Module, file: str) -> ast.Module:
    """Return a file without `await` whose protocol has the derived steps. Raise `ModelError` for what has none."""
    design = Design(deepcopy(tree), file)
    assert_lines = design.list_lemma_asserts()
    actions = [WaitingAction(design, node) for node in design.actions if isinstance(node, ast.AsyncFunctionDef)]
    writers = {action.function.name: StepWriter(action, assert_lines) for action in actions}
    definitions = [
        *_declare_network(design, actions),
        *(line for writer in writers.values() for line in writer.statements),
    ]
    stop = _define_stop(actions)
    definitions += stop
    # The derived steps share nodes with the file, which the lines below change.
    definitions = deepcopy(definitions)
    kept_structs = dict(entry for action in actions for entry in action.list_kept_structs().items())
    _extend_protocol(design, writers, bool(stop), kept_structs)
    body = _PromptSteps(design, assert_lines).visit(design.tree).body
    for function in (action.function for action in actions if action.waits):
        function.decorator_list.append(parse_at(function, f"{RUNTIME}.Prompt")[0].value)  # type: ignore[attr-defined]
    index = body.index(design.statement)
    body[index:index] = definitions
    first = next(index for index, node in enumerate(body) if isinstance(node, ast.AsyncFunctionDef))
    body[first:first] = parse_at(body[first], *_list_imports())
    if not design.declares_bound and any(action.frames for action in actions):
        # A machine's check searches with one more waiting call by itself. Any other protocol gets that from the start.
        bound = f"from {PLAIN} import parameter", f"{WAITING_CALLS} = parameter({1 if design.is_machine else 2})"
        body[first:first] = parse_at(body[first], *bound)
    if design.catches_timeout:
        body = [*_check_star_imports(body)]
    return drop_async_and_await(ast.Module(body, []))


def _check_star_imports(body: list[ast.stmt]) -> Iterator[ast.stmt]:
    """Add a test that `TimeoutError` is still Python's after each `import *`, whose names are not in the text."""
    for statement in body:
        yield statement
        if isinstance(statement, ast.ImportFrom) and statement.names[0].name == "*":
            yield from parse_at(statement, next(_list_imports()), f"{RUNTIME}.require_builtin_timeout(TimeoutError)")


def _list_imports() -> Iterator[str]:
    yield f"from {__package__} import runtime as {RUNTIME}"
    names = {
        COPY: "copy_value",
        steps.REQUIRE: "require",
        steps.IS_REFUSED: "is_refused",
        steps.HOLDS: "holds",
        steps.ONLY_READ: "only_read",
        steps.HAS_ROOM: "has_room",
        steps.MAY_STOP: "may_stop",
        steps.HAS_STOPPED: "has_stopped",
        steps.REFUSE_STOPPED: "refuse_stopped",
    }
    yield from (f"{name} = {RUNTIME}.{function}" for name, function in names.items())


def _declare_network(design: Design, actions: list[WaitingAction]) -> Iterator[ast.stmt]:
    """Yield a line for each kind of message, at its await, and then one that adds them to the state."""
    kinds = {}  # with the fields of a `Call` for each
    never_lost = []
    for action in actions:
        for frame in action.frames.values():
            stored = [field for field in frame.kept if action.is_borrowed(field.local)]
            for name, fields in list_kinds(frame):
                types = ", ".join(f"{field.name!r}: {field.type_text}" for field in fields)
                borrowed = {field.name: field.local for field in stored if field in fields}
                declaration = f"declare_kind({{{types}}}, {borrowed}, {[field.name for field in frame.choice]})"
                yield from parse_at(frame.wait, f"__{name}__ = {RUNTIME}.{declaration}")
                if name in kinds:
                    design.refuse(frame.wait, f"two calls would be called {name}", "Rename an action or a handler")
                kinds[name] = (*map(_to_literal, _describe_kind(action, frame, name, fields)),)
                if frame.wait.is_never_lost and name != frame.name + steps.ABANDONED:
                    never_lost.append(name)
    if kinds:
        table = ", ".join(f"{name!r}: __{name}__" for name in kinds)
        arguments = f"{design.state.name}, {{{table}}}, {kinds}, {never_lost}, {WAITING_CALLS}"
        yield from parse_at(design.statement, f"{NETWORK} = {RUNTIME}.add_network({arguments})")


def _describe_kind(action: WaitingAction, frame: Frame, kind: str, fields: list[Field]) -> Call:
    handler = frame.wait.handler
    role = MessageRole(kind.removeprefix(f"{frame.name}_")) if handler else MessageRole.PAUSE
    names = [_name_wait(wait) for wait in action.frames][: frame.number]
    fields_by_local = {field.local: field.name for field in fields if field is not frame.result}
    is_response = role is MessageRole.RESPONSE
    return Call(
        action=action.function.name,
        role=role,
        handler=handler.name if handler else "",
        wait=number_repetition(names[-1], names.count(names[-1])),
        is_awaited=frame.is_awaited,
        parameters={parameter.arg: fields_by_local[parameter.arg] for parameter in action.parameters},
        arguments={} if is_response else {name: field.name for name, field in frame.arguments.items()},
        result=frame.result.name if frame.result and is_response else "",
    )


def _name_wait(wait: Wait) -> str:
    if wait.handler:
        return wait.handler.name
    return "a timeout" if wait.follows_timeout else "a pause"


def _define_stop(actions: list[WaitingAction]) -> list[ast.stmt]:
    """Return the function that ends the waiting actions of a broker that has just stopped, if a broker can wait."""
    lines = [
        f"      state.{CALLS}.{name}.discard({_select_waiting(frame, name)})"
        for action in actions
        for frame in action.frames.values()
        for name, _ in list_kinds(frame)
        if action.is_brokers and name != frame.name + steps.ABANDONED
    ]
    if not lines:
        return []
    head = (
        "def __end_waiting__(state, brokers):",
        "  for broker in brokers or Replica:",
        f"    if {steps.HAS_STOPPED}(broker, state.replicas[broker].up):",
    )
    return parse_at(actions[0].function, *head, *lines)


def _select_waiting(frame: Frame, kind: str) -> str:
    """Return the fields that select the messages of this kind for which `broker` waits."""
    if not frame.wait.handler:
        return f"{SENDER}=broker, {RECEIVER}=broker"
    return f"{SENDER if kind == frame.name + steps.REQUEST else RECEIVER}=broker"


def _extend_protocol(
    design: Design, writers: dict[str, StepWriter], stops_waiting: bool, kept_structs: dict[str, int]
) -> None:
    """Add the derived actions and lemmas to the file's call of `protocol`."""
    parts = (
        f"({name}, {function}, {by}, {(*map(_to_literal, origin),)})"
        for name, writer in writers.items()
        for function, (origin, by) in writer.origins.items()
    )
    end_waiting = "__end_waiting__" if stops_waiting else "None"
    _wrap(design, "actions", f"{RUNTIME}.add_actions(..., [{', '.join(parts)}], {end_waiting}, {kept_structs})")
    if lemmas := [name for writer in writers.values() for name in writer.lemmas]:
        _wrap(design, "lemmas", f"{RUNTIME}.add_lemmas(..., [{', '.join(lemmas)}])")


def _to_literal(value: object) -> object:
    return str(value) if isinstance(value, str) else value


def _wrap(design: Design, name: str, call_text: str) -> None:
    """Pass an argument of `protocol` through this call, as its first argument."""
    call = parse_at(design.statement, call_text)[0].value  # type: ignore[attr-defined]
    if name not in design.keywords:
        design.keywords[name] = ast.keyword(name, ast.Tuple([], ast.Load()))
        design.call.keywords.append(design.keywords[name])
    call.args[0] = design.keywords[name].value
    design.keywords[name].value = call


class _PromptSteps(ast.NodeTransformer):
    """Makes each call of a handler an ordinary call with copies, and takes out what only the derived steps need."""

    def __init__(self, design: Design, assert_lines: set[int]) -> None:
        self._design = design
        self._assert_lines = assert_lines
        self._handlers = {name for name, function in design.functions.items() if design.is_handler(function)}

    def visit_AsyncFunctionDef(self, node: ast.AsyncFunctionDef) -> ast.AST:
        if node.name in self._handlers:
            node.decorator_list = []
        return self.generic_visit(node)

    def visit_Try(self, node: ast.Try) -> ast.AST | list[ast.stmt]:
        """A call that is answered at once does not time out."""
        has_await = find_await(node)
        self.generic_visit(node)
        return [*node.body, *node.orelse] if has_await else node

    def visit_Assert(self, node: ast.Assert) -> ast.AST:
        return parse_at(node, "pass")[0] if node.lineno in self._assert_lines else node

    def visit_Await(self, node: ast.Await) -> ast.AST:
        call = node.value
        assert isinstance(call, ast.Call)
        if self._design.get_imported_name(call) in (PAUSE, DISK):
            return ast.copy_location(ast.Constant(None), node)
        if ast.unparse(call.func) not in self._handlers:
            return call
        call.args[1:] = map(_copy, call.args[1:])
        parameters = list_parameters(self._design.functions[ast.unparse(call.func)])
        for keyword in call.keywords:
            if keyword.arg != parameters[0].arg:  # the state is not copied
                keyword.value = _copy(keyword.value)
        return _copy(call)


def _copy(value: ast.expr) -> ast.expr:
    return ast.copy_location(ast.Call(ast.copy_location(ast.Name(COPY, ast.Load()), value), [value], []), value)
