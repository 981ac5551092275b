"""Works out what a waiting action must keep, and so what each of its messages carries.

A local that is read after an await is one of three things. A parameter is also a parameter of the step that resumes. A
name for an actor, such as `own = state.replicas[leader]`, is looked up again. Any other local is stored, and needs a
type: its annotation, or that of the handler's parameter or result that it is, or that of the field that it holds.
"""

from __future__ import annotations

import ast
import re
from collections import Counter
from collections.abc import Iterator, Sequence, Set
from functools import lru_cache, partial
from typing import Final, NamedTuple

from tidegauge.model.language.calls.design import BROKER, Design, End
from tidegauge.model.language.calls.inlining import MOST_INLINED, Inliner, Wait
from tidegauge.model.language.calls.roles import MESSAGE
from tidegauge.model.language.calls.syntax import (
    Inlined,
    Leave,
    list_blocks,
    list_bound_names,
    list_parameters,
    list_read_names,
    walk_statements,
)
from tidegauge.model.language.messages.messages import COPIES, OVERTAKES, RECEIVER, SENDER

_TAKEN_FIELDS: Final = (SENDER, RECEIVER, COPIES, OVERTAKES, "payload")


class Field(NamedTuple):
    """A field of a message."""

    name: str
    type_text: str
    value: ast.expr  # with which the action sends it
    local: str = ""  # the action's local or parameter that has this value, if any


class Frame(NamedTuple):
    """The messages of one call or pause."""

    wait: Wait
    number: int
    name: str  # with which the names of its kinds of message begin
    caller: End
    callee: End  # the caller again, for a pause
    #: What the request has. Its first fields are its two ends.
    request: list[Field]
    #: The field that has each argument of the handler.
    arguments: dict[str, Field]
    #: The fields of the request that the rest of the action needs.
    kept: list[Field]
    #: The fields of the request that have the action's parameters. Each choice of them has a queue of its own.
    choice: list[Field]
    result: Field | None
    #: Whether the action goes on after the response, and whether a request can arrive whose caller no longer waits.
    is_awaited: bool
    can_be_abandoned: bool


def list_live_names(
    statements: Sequence[ast.stmt], live_after: Set[str], after_helper: Set[str] = frozenset()
) -> set[str]:
    """Return the names that these statements, or what follows them, may read before they assign them.

    `after_helper` has the names that are live where a `Leave` goes on.
    """
    live = {*live_after}
    list_in_block = partial(list_live_names, after_helper=after_helper)
    for statement in reversed(statements):
        match statement:
            case Wait():
                live = (live - {statement.result}).union(*map(list_read_names, statement.arguments.values()))
                live |= _list_live_at_timeout(statement)
            case ast.Return():
                live = list_read_names(statement)
            case Inlined():
                live = list_live_names(statement.body, live, after_helper=live)
            case Leave():
                live = {*after_helper}
            case ast.If(test, body, orelse):
                live = list_read_names(test) | list_in_block(body, live) | list_in_block(orelse, live)
            case ast.For(target, items, body, orelse):
                in_turn = list_in_block(body, live) - {*list_bound_names(target)}
                live = list_read_names(items) | in_turn | list_in_block(orelse, live) | live
            case ast.Match(subject, cases):
                live = live.union(
                    *(list_in_block(getattr(case, field), live) for case, field in list_blocks(statement))
                )
                live = live.union(
                    list_read_names(subject), *(list_read_names(case.guard) for case in cases if case.guard)
                )
            case _:
                live = (live - {*list_bound_names(statement)}) | list_read_names(statement)
    return live


@lru_cache(maxsize=MOST_INLINED)
def _list_live_at_timeout(wait: Wait) -> set[str]:
    """Cached, since each `except` is followed by all later ones."""
    return list_live_names(wait.on_timeout.rest, set()) if wait.on_timeout else set()


class WaitingAction:
    """An async action with its locals, and a frame for each of its calls and pauses."""

    def __init__(self, design: Design, function: ast.AsyncFunctionDef) -> None:
        self.design = design
        self.function = function
        inliner = Inliner(design, function)
        self.body = inliner.body
        self.waits = inliner.waits
        self.caller = design.find_end(function)
        self.is_brokers = design.is_machine and self.caller.name == BROKER
        state, *self.parameters = list_parameters(function)
        self.state_name = state.arg
        self._statements = statements = [*walk_statements([*self.body, *inliner.except_statements])]
        self._assignments = [assignment for statement in statements for assignment in _list_assignments(statement)]
        self._counts = Counter(name for statement in statements for name in _list_own_bindings(statement))
        self._refuse_unfit_parameters()
        self.aliases = {
            name: value
            for name, _, value in self._assignments
            if value and self._counts[name] == 1 and design.is_struct_of_state(value, self.state_name)
            if all(self._counts[key] <= 1 and not self._share_loop(name, key) for key in list_read_names(value))
        }
        self._refuse_unassigned_aliases()
        self.types: dict[str, ast.expr] = {}  # of the locals at the await whose frame is being made
        suspensions = (wait for wait in self.waits if not wait.is_disk)
        self.frames = {wait: self._make_frame(wait, number) for number, wait in enumerate(suspensions, start=1)}

    def _share_loop(self, alias: str, key: str) -> bool:
        """Whether one loop binds both names, so that a later turn may assign the key and not the alias."""
        loops = (statement for statement in self._statements if isinstance(statement, ast.For))
        return any({alias, key} <= {*list_bound_names(loop)} for loop in loops)

    def _refuse_unassigned_aliases(self) -> None:
        """Staging refuses an unassigned local in the prompt step, but that step never times out."""
        unassigned = self.list_aliases(list_live_names(self.body, set())).keys()
        for pause in (wait for wait in self.waits if wait.follows_timeout):
            for name in sorted(unassigned & list_live_names(pause.rest, set())):
                instead = "Assign it before the `try`, and outside any `if`"
                self.design.refuse(pause, f"{name} is used after this timeout, but may be unassigned", instead)

    def _refuse_unfit_parameters(self) -> None:
        refuse = self.design.refuse
        for parameter in list_parameters(self.function):
            if self._counts[parameter.arg]:
                refuse(parameter, f"an async action assigns its parameter {parameter.arg}", "Use another name")
        for parameter in self.parameters:
            is_message = self.design.is_struct(parameter.annotation) or isinstance(parameter.annotation, ast.Attribute)
            if is_message or parameter in self.function.args.kwonlyargs or not parameter.annotation:
                instead = "Let an ordinary action take a message, and give this one parameters such as a Replica"
                refuse(parameter, f"an async action cannot wait with the parameter {parameter.arg}", instead)
        global_names = (name for node in self.design.tree.body for name in list_bound_names(node))
        if MESSAGE in (*self._counts, *global_names, *(parameter.arg for parameter in self.parameters)):
            refuse(self.function, f"an async action needs the name {MESSAGE} for its messages", "Rename that variable")
        for wait in (wait for wait in self.waits if wait.is_disk):
            if not self.is_brokers or "lose_power" not in self.design.functions:
                refuse(wait, "only a broker of a machine can await the disk", "Write a fault, or await pause()")

    def _collect_types(self, last_wait: Wait) -> dict[str, ast.expr]:
        """Return the type of each local that has one by this await. A later source overrides an earlier one."""
        # An `except` may run before any later call under its `try` has.
        last_wait = next((wait for wait in self.waits if wait.on_timeout is last_wait), last_wait)
        sources: list[tuple[str, ast.expr | None]] = [(name, self._find_field_type(name)) for name in self._counts]
        waits = self.waits[: self.waits.index(last_wait) + 1]
        for wait, handler in ((wait, wait.handler) for wait in waits if wait.handler):
            sources += (
                (ast.unparse(wait.arguments[parameter.arg]), parameter.annotation)
                for parameter in _list_request_parameters(handler)
            )
        sources += ((wait.result, wait.result_type or getattr(wait.handler, "returns", None)) for wait in waits[:-1])
        sources += ((name, annotation) for name, annotation, _ in self._assignments)
        sources += ((parameter.arg, parameter.annotation) for parameter in self.parameters)
        return {name: annotation for name, annotation in sources if annotation}

    def _find_field_type(self, name: str) -> ast.expr | None:
        """Return the type of the local, if it is only ever assigned fields of the state that have that type."""
        values = (value for target, _, value in self._assignments if target == name and value)
        types = [self.design.find_field_type(value, self.state_name, self.aliases) for value in values]
        is_uniform = len({found and ast.unparse(found) for found in types}) == 1
        return types[0] if is_uniform and len(types) == self._counts[name] else None

    def list_aliases(self, names: set[str]) -> dict[str, ast.expr]:
        """Return those of the names that stand for an actor, each with the expression that looks it up."""
        return {name: value for name, value in self.aliases.items() if name in names}

    def list_kept_structs(self) -> dict[str, int]:
        """Return each field of the state whose structs a local stands for during an await, with their depth."""
        live = set().union(*(list_live_names(wait.rest, set()) for wait in self.frames))
        places = (ast.unparse(place) for place in self.list_aliases(live).values())
        return {re.split(r"\W", place)[1]: 1 + place.count("[") for place in places}

    def list_stored_names(self, names: set[str]) -> set[str]:
        """Return the locals whose values are needed to give these names a meaning."""
        keys = (list_read_names(value) for value in self.list_aliases(names).values())
        own_names = {*self._counts, *(parameter.arg for parameter in self.parameters)}
        return (names.union(*keys) - self.aliases.keys()) & own_names

    def is_borrowed(self, name: str, seen: frozenset[str] = frozenset()) -> bool:
        """Whether the local may be a part of the state itself, which Python would not copy."""

        def is_copy(value: ast.expr | None) -> bool:
            if isinstance(value, ast.Name):
                return (
                    value.id in self._counts and value.id not in seen and not self.is_borrowed(value.id, seen | {name})
                )
            return value is not None and self.design.get_imported_name(value) == "copy_of"

        copies = sum(is_copy(value) for target, _, value in self._assignments if target == name)
        return copies + sum(wait.result == name for wait in self.waits) < self._counts[name]

    def _make_frame(self, wait: Wait, number: int) -> Frame:
        design = self.design
        handler = wait.handler
        self.types = self._collect_types(wait)
        callee = design.find_end(handler) if handler else self.caller
        is_awaited = wait.is_never_lost or not is_idle(wait.rest)
        live = list_live_names(wait.rest, set())
        parameters = {parameter.arg for parameter in self.parameters}
        names = self.list_stored_names((live - {wait.result}) | _list_live_at_timeout(wait)) | parameters
        receiver = wait.arguments[callee.key.arg] if handler and callee.key else _read_key(callee)
        request = [
            self._make_end(SENDER, self.caller, _read_key(self.caller)),
            self._make_end(RECEIVER, callee, receiver),
        ]
        arguments = {}
        for parameter in _list_request_parameters(handler):
            if not parameter.annotation:
                design.refuse(parameter, f"{parameter.arg} has no type", "Annotate each parameter of a handler")
            value = wait.arguments[parameter.arg]
            is_key = parameter is callee.key
            arguments[parameter.arg] = (
                request[1] if is_key else self._add_field(request, parameter.arg, parameter.annotation, value)
            )
        kept = []
        for name in sorted(names):
            if name not in self.types:
                instead = f"Write `{name}: TYPE = …`, as for a field. If it stands for an actor, look that up again"
                if name == wait.result:
                    instead = f"A timeout leaves it unassigned, so write `{name}: TYPE = …` before the `try`"
                design.refuse(wait, f"{name} is used after this await, but has no type", instead)
            kept.append(self._add_field(request, name, self.types[name], ast.Name(name, ast.Load())))
        result = None
        if handler and wait.result in live:
            if not handler.returns or ast.unparse(handler.returns) == "None":
                design.refuse(wait, f"{handler.name} does not say what it returns", "Annotate it, as in `-> Offset`")
            if re.match(r"tuple\b", ast.unparse(handler.returns)):
                design.refuse(handler, f"{handler.name} returns a tuple", "Return a Struct, which names its fields")
            name = _name_field(wait.result, request)
            result = Field(name, ast.unparse(handler.returns), ast.Name(name, ast.Load()), wait.result)
        can_be_abandoned = bool(handler and (not is_awaited or self.is_brokers or wait.on_timeout))
        return Frame(
            wait,
            number,
            self._name_frame(wait),
            self.caller,
            callee,
            request,
            arguments,
            kept,
            [field for field in request if field.local in parameters],
            result,
            is_awaited,
            can_be_abandoned,
        )

    def _make_end(self, name: str, end: End, value: ast.expr) -> Field:
        return Field(name, end.type_text, value, self._get_local(value, end.type_text))

    def _get_local(self, value: ast.expr, type_text: str) -> str:
        """Return the local that this value is, if it has this type."""
        name = getattr(value, "id", "")
        return name if name in self.types and ast.unparse(self.types[name]) == type_text else ""

    def _add_field(self, fields: list[Field], name: str, annotation: ast.expr, value: ast.expr) -> Field:
        """Return the field that carries this value. A local that is an argument too is carried once."""
        type_text = ast.unparse(annotation)
        local = self._get_local(value, type_text)
        if field := next((field for field in fields if local and field.local == local), None):
            return field
        fields.append(Field(_name_field(local or name, fields), type_text, value, local))
        return fields[-1]

    def _name_frame(self, wait: Wait) -> str:
        """Return such as `consume_read`, with a number from the second call of one handler on."""
        peers = [other for other in self.waits if other.handler is wait.handler and not other.is_disk]
        name = f"{self.function.name}_{wait.handler.name if wait.handler else 'pause'}"
        return name if wait is peers[0] else f"{name}{peers.index(wait) + 1}"


def _list_request_parameters(handler: ast.AsyncFunctionDef | None) -> list[ast.arg]:
    if handler is None:  # a pause has none
        return []
    return list_parameters(handler)[1:]


def _read_key(end: End) -> ast.expr:
    return ast.Name(end.key.arg, ast.Load()) if end.key else ast.Constant(end.name)


def _name_field(name: str, fields: list[Field]) -> str:
    name = name.lstrip("_") or "value"
    while name in (*_TAKEN_FIELDS, *(field.name for field in fields)):
        name += "_"
    return name


def is_idle(rest: list[ast.stmt]) -> bool:
    """Whether the action ends here without doing anything."""
    statement = next(
        statement
        for statement in _flatten_helpers(rest)
        if not isinstance(getattr(statement, "value", None), ast.Constant)
        or isinstance(statement, ast.Return | ast.Assign | ast.AnnAssign | ast.AugAssign)
    )
    return isinstance(statement, ast.Return) and statement.value is None


def _flatten_helpers(block: list[ast.stmt]) -> Iterator[ast.stmt]:
    """Yield the statements of a block in the order in which they run, with a helper's in the place of its `Inlined`."""
    for statement in block:
        if isinstance(statement, Leave):
            return
        yield from _flatten_helpers(statement.body) if isinstance(statement, Inlined) else [statement]


def _list_own_bindings(statement: ast.stmt) -> list[str]:
    """Return the names that a statement binds, apart from those that its blocks bind."""
    match statement:
        case Wait():
            return [*filter(None, [statement.result])]
        case ast.For(target):
            return list_bound_names(target) * 2  # it is assigned again in each turn
        case ast.If(test) | ast.Match(test):
            return list_bound_names(test)
    return list_bound_names(statement)


def _list_assignments(statement: ast.stmt) -> Iterator[tuple[str, ast.expr | None, ast.expr | None]]:
    """Yield each name to which the statement plainly assigns a value, with its annotation and that value."""
    match statement:
        case ast.AnnAssign(ast.Name(name), annotation, value):
            yield name, annotation, value
        case ast.Assign([ast.Name(name)], value):
            yield name, None, value
        case ast.Assign([ast.Tuple(targets)], ast.Tuple(values)) if len(targets) == len(values):
            pairs = zip(targets, values, strict=True)
            yield from ((target.id, None, part) for target, part in pairs if isinstance(target, ast.Name))
