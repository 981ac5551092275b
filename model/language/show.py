"""Text and JSON forms: states, steps, differences, expressions."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import partial
from types import SimpleNamespace
from typing import Any, TypeAlias, TypeVar, assert_never

from tidegauge.model.errors import ModelError
from tidegauge.model.language import telling
from tidegauge.model.language._internal.arguments import arguments_of, plain_value, without_keys
from tidegauge.model.language._internal.arguments import individuals as individuals
from tidegauge.model.language._internal.messages import Messages, networks
from tidegauge.model.language._internal.traffic import Letter, actors, parameters, traffic
from tidegauge.model.language._internal.trees import Fields, beside, listing, message_text, shown_message, tree_of
from tidegauge.model.language._internal.trees import ScalarForm as ScalarForm
from tidegauge.model.language._internal.trees import show_value as show_value
from tidegauge.model.language.domains import (
    Domain,
    Json,
    Map,
    Record,
    Scalar,
    Sequence,
    Set,
    leaf_count,
    leaves,
)
from tidegauge.model.language.domains import Option as Option  # released, through `import *`
from tidegauge.model.language.domains import Range as Range
from tidegauge.model.language.drawing import Lane
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.protocol import Protocol, State, Step
from tidegauge.model.language.sequence_diagram import Drawn, Note

__all__ = ["from_json", "sentence", "show_state", "to_json"]

Answer = TypeVar("Answer")


@dataclass(frozen=True, slots=True)
class Change:
    """One variable, or part of one, that differs between two states."""

    path: str
    before: str
    after: str


# Whole states


def to_json(protocol: Protocol, state: State) -> dict[str, Json]:
    """A state as plain JSON: records and maps are objects, sets and sequences are arrays, none is null."""
    tree: dict[str, Json] = tree_of(
        Record(**protocol.variables), iter(state), lambda domain, code: domain.to_json(code)
    )
    return tree


def from_json(protocol: Protocol, data: object) -> State:
    """The inverse of `to_json`. Raises `ValueError`, naming the variable, for anything else."""
    return tuple(_codes(Record(**protocol.variables), data, "the state"))


#: A state, or a record in it, as the functions that describe and draw steps see it.
Snapshot: TypeAlias = SimpleNamespace


def snapshot(protocol: Protocol, state: State) -> Snapshot:
    """A state for the functions that describe steps: attributes for fields, dictionaries for maps, lists for sequences
    and sets; integers, None, or the shown name for scalars."""
    made: Snapshot = _as_namespace(tree_of(Record(**protocol.variables), iter(state), plain_value))
    return made


def _as_namespace(tree: Any) -> Any:
    if isinstance(tree, Fields):
        return tree.namespace(**{name: _as_namespace(value) for name, value in tree.items()})
    if isinstance(tree, dict):
        return {key: _as_namespace(value) for key, value in tree.items()}
    if isinstance(tree, list):
        return [_as_namespace(value) for value in tree]
    return tree


def _codes(domain: Domain, data: object, name: str) -> Iterator[int]:
    match domain:
        case Messages(_kinds=kinds):
            if not isinstance(data, dict) or set(data) != set(kinds):
                raise ValueError(f"{name} needs exactly the keys {', '.join(kinds)}")
            for kind in kinds.values():
                path = f"{name}.{kind.name}"
                items = _list(data[kind.name], path, leaf_count(kind.table) * kind.most)
                yield from kind.packed([tuple(_codes(kind.record, each, path)) for each in items], path)
        case Record(fields=fields):
            yield from _object_codes(dict(fields), data, name)
        case Map(key, value):
            yield from _object_codes({key.show(code): value for code in key.codes()}, data, name)
        case Set(element):
            present = {_code(element, item, name) for item in _list(data, name, element.size)}
            yield from (int(code in present) for code in element.codes())
        case Sequence(capacity=capacity, slot=slot):
            items = _list(data, name, capacity)
            yield len(items)
            for position, item in enumerate(items):
                yield from _codes(slot, item, f"{name}[{position}]")
            for _ in range(capacity - len(items)):
                yield from (leaf.domain.low for leaf in leaves(slot))
        case Scalar():
            yield _code(domain, data, name)


def _object_codes(parts: dict[str, Domain], data: object, name: str) -> Iterator[int]:
    if not isinstance(data, dict) or set(data) != set(parts):
        raise ValueError(f"{name} needs exactly the keys {', '.join(parts)}")
    for key, part in parts.items():
        yield from _codes(part, data[key], key if name == "the state" else f"{name}.{key}")


def _list(data: object, name: str, limit: int) -> list[Any]:
    if not isinstance(data, list) or len(data) > limit:
        raise ValueError(f"{name} needs a list of at most {limit}")
    return data


def _code(domain: Scalar, data: Any, name: str) -> int:
    try:
        return domain.code_of(data)
    except ValueError as error:
        raise ValueError(f"{name}: {error}") from None


# Differences


def differences(protocol: Protocol, before: State, after: State) -> tuple[Change, ...]:
    """What changed, in the order of declaration: whole sequences and sets, single scalars."""
    units = zip(_units(protocol, before, True), _units(protocol, after, True), strict=True)
    return tuple(Change(path, beside(old, new), beside(new, old)) for (path, old), (_, new) in units if old != new)


def _units(protocol: Protocol, state: State, only_declared: bool) -> Iterator[tuple[str, str]]:
    def form(scalar: Scalar, code: int) -> str:
        return protocol._shown_as.get((scalar, scalar.show(code)), scalar.show(code))

    codes = iter(state)
    for name, domain in protocol.variables.items():
        units = [*_units_of(domain, codes, name, form)]  # which uses up the variable's codes
        if not (only_declared and name in protocol._hidden):
            yield from units


def _units_of(domain: Domain, codes: Iterator[int], path: str, form: ScalarForm) -> Iterator[tuple[str, str]]:
    match domain:
        case Messages(_kinds=kinds):
            tree = tree_of(domain, codes, form)
            yield from ((f"{path}.{name}", listing(kind, tree[name])) for name, kind in kinds.items())
        case Record(fields=fields):
            for name, part in fields.items():
                yield from _units_of(part, codes, f"{path}.{name}", form)
        case Map(key, value):
            for code in key.codes():
                yield from _units_of(value, codes, f"{path}[{key.show(code)}]", form)
        case Set() | Sequence() | Scalar():
            yield path, show_value(tree_of(domain, codes, form), domain)


def shown_values(protocol: Protocol, state: State) -> dict[str, Any]:
    """The value of each variable, with its scalars as text: what `show_value` takes."""
    values: dict[str, Any] = tree_of(Record(**protocol.variables), iter(state), lambda scalar, code: scalar.show(code))
    return values


def show_state(protocol: Protocol, state: State, *, _declared: bool = False) -> list[tuple[str, str]]:
    """Every variable with its value, as `(path, text)`. `_declared` leaves out those that only proofs need."""
    return [(path, str(text)) for path, text in _units(protocol, state, _declared)]


def drawn_as_declared(protocol: Protocol, state: State) -> tuple[Lane, ...]:
    """What the protocol's own function draws. Raises `ModelError` for an error in it."""
    assert protocol.draws_state is not None
    return telling.answer("draws_state", protocol.draws_state, telling.lanes, (snapshot(protocol, state),))


# Steps and expressions


def sentence(protocol: Protocol, step: Step, before: State, after: State) -> str:
    """What a step does, in the protocol's own words; its name and parameters by default, and together with the error if
    the protocol's function fails. The messages that it receives and sends follow."""
    said = _own_sentence(protocol, step, before, after)
    if not networks(protocol.variables):
        return said
    found = traffic(protocol, step, before, after)
    if found.fault:
        return f"The network {found.fault}s {_letters(found.received)}."
    dropped = list((Counter(found.removed) - Counter([*found.received, *found.read])).elements())
    evicted = [each for each in dropped if each.kind.per_pair and any(e.region == each.region for e in found.sent)]
    dropped = [each for each in dropped if each not in evicted]
    parts = {"receives": found.received, "reads": found.read, "discards": dropped, "sends": found.sent}
    parts["the network loses"] = evicted
    text = "; ".join(f"{verb} {_letters(letters)}" for verb, letters in parts.items() if letters)
    if not text:
        return said
    if said.endswith("."):
        return f"{said} {text.capitalize()[0]}{text[1:]}."
    return f"{said} {text}"


def _letters(letters: list[Letter]) -> str:
    return ", ".join(message_text(each.kind, shown_message(each.kind, each.codes)) for each in letters)


def _own_sentence(protocol: Protocol, step: Step, before: State, after: State) -> str:
    action = protocol.action_named[step.action]
    edited = protocol._edited_step
    edit = edited and edited(step, before, after)
    actor, usual, further = edit or ("", after, "")
    if action.describe is None or usual is None:
        shown = without_keys(action, protocol.arguments(step))
        call = f"{step.action}({', '.join(f'{name}={each}' for name, each in shown.items())})"
        if not edit:
            return call
        who = "The controller" if actor == "Controller" else actor
        name = call.removesuffix("()")
        return (f"{who} runs {name}." if who else f"{name} happens.") + further
    try:
        return _said(protocol, step, before, usual, "describe", telling.text) + further
    except ModelError as slip:
        return f"{step_text(protocol, step)} ({telling.remark(slip)}){further}"


def _given(protocol: Protocol, step: Step, before: State) -> dict[str, Any]:
    """The arguments of `describe` and `draws`."""
    given = without_keys(protocol.action_named[step.action], arguments_of(protocol, step))
    for name, each in parameters(protocol, step, before).items():
        given[name] = _as_namespace(tree_of(each.kind.record, iter(each.codes), plain_value))
    return given


def _said(
    protocol: Protocol, step: Step, before: State, after: State, role: str, form: Callable[[Any], Answer]
) -> Answer:
    """What the action's function of that role, `describe` or `draws`, says of a step."""
    action = protocol.action_named[step.action]
    given = _given(protocol, step, before)
    snapshots = (snapshot(protocol, before), snapshot(protocol, after))
    return telling.answer(f"{role} of {action.name}", getattr(action, role), form, snapshots, given)


def drawn_step(protocol: Protocol, step: Step, before: State, after: State) -> tuple[Drawn, ...]:
    """What a step is in a sequence diagram; by default a note with its sentence, over the individuals it names."""
    action = protocol.action_named[step.action]
    edited = protocol._edited_step
    actor, usual, _ = (edited and edited(step, before, after)) or ("", after, "")
    remark = ""
    named = (actor,) if actor else actors(protocol, step, before, after)
    if action.draws is not None:
        try:
            drawn = _said(protocol, step, before, after, "draws", telling.steps_drawn)
            if usual == after or action.describe is None:
                return drawn
            named = next((each.over for each in drawn if isinstance(each, Note) and not actor), named)
        except ModelError as slip:
            remark = f" ({telling.remark(slip)})" if usual == after else ""
    return (Note(named, f"{_own_sentence(protocol, step, before, after)}{remark}"),)


def want_tellable(protocol: Protocol) -> None:
    """Raise `ModelError`, with the line, for a function that would fail to describe or draw every state: parameters
    that it does not take, fields and variables that do not exist."""
    state = protocol.initial[0]
    if protocol.draws_state is not None:
        telling.want_callable("draws_state", protocol.draws_state, ("state",))
        telling.rehearse(lambda: drawn_as_declared(protocol, state))
    snapshots = (snapshot(protocol, state), snapshot(protocol, state))
    first_steps = {step.action: step for step in reversed(protocol.steps)}
    for action in protocol.actions:
        for role, function in (("describe", action.describe), ("draws", action.draws)):
            if function is not None:
                names = [*without_keys(action, {each.name: each for each in action.parameters}), *action._messages]
                telling.want_callable(f"{role} of {action.name}", function, ("before", "after"), names)
                if step := first_steps.get(action.name):
                    name = f"{role} of {action.name}"
                    given = _given(protocol, step, state)
                    telling.rehearse(partial(telling.answer, name, function, telling.anything, snapshots, given))


_INFIX = {
    Op.AND: " & ",
    Op.OR: " | ",
    Op.EQUAL: " = ",
    Op.LESS: " < ",
    Op.ADD: " + ",
    Op.SUBTRACT: " - ",
    Op.MULTIPLY: " * ",
}


def show_expr(protocol: Protocol, expr: Expr, most: int | None = None) -> str:
    """An expression over the protocol's cells, for messages and documentation; of a longer one `most` characters. What
    stands in it several times is written several times, so the whole text can be far longer than the expression."""
    if most is None:
        return "".join(_pieces(protocol, expr))
    text = ""
    for piece in _pieces(protocol, expr):
        text += piece
        if len(text) > most:
            return f"{text[:most]}…"
    return text


def _pieces(protocol: Protocol, expr: Expr) -> Iterator[str]:
    match expr.op:
        case Op.CONSTANT:
            yield _show_constant(protocol, expr)
        case Op.READ:
            yield str(protocol.cells[expr.value].path)
        case Op.NOT:
            yield "~"
            yield from _pieces(protocol, expr.args[0])
        case Op.IF:
            yield from _joined(protocol, "where(", expr.args, ", ")
        case Op.AND | Op.OR | Op.EQUAL | Op.LESS | Op.ADD | Op.SUBTRACT | Op.MULTIPLY:
            yield from _joined(protocol, "(", expr.args, _INFIX[expr.op])
        case _:
            assert_never(expr.op)


def _joined(protocol: Protocol, head: str, parts: tuple[Expr, ...], between: str) -> Iterator[str]:
    for number, part in enumerate(parts):
        yield between if number else head
        yield from _pieces(protocol, part)
    yield ")"


def _show_constant(protocol: Protocol, expr: Expr) -> str:
    if expr.sort == "bool":
        return "true" if expr.value else "false"
    named = [domain for domain in protocol.named_domains if domain.sort == expr.sort]
    if not named:
        return str(expr.value)
    return named[0].show(expr.value) if expr.value >= 0 else "none"
