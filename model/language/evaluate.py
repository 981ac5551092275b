"""The meaning of a protocol: expressions, guards and updates evaluated in plain Python.

Everything else that computes with a protocol (machine code, z3) is compared with this file, and every counterexample
is replayed by it before anyone sees it.

    >>> from tidegauge.model.language.expr import add, constant, read
    >>> evaluate(add(read(0, "int", 0, 3), constant(1)), (2,))
    3
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TypeAlias, assert_never

from tidegauge.model.errors import ModelFault
from tidegauge.model.language._internal.clashes import NO_CELL, REPLACED, STRAY, Misuse, Raised, error_text
from tidegauge.model.language.domains import shown_outside
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.protocol import Protocol, State, Step, Update

#: Values already known in one state, so that shared nodes are computed once.
Memo: TypeAlias = dict[Expr, int]


def evaluate(expr: Expr, state: State, memo: Memo | None = None) -> int:
    """The value of `expr` in `state`; truth is 0 or 1. Branches that do not matter are not evaluated."""
    memo = {} if memo is None else memo
    known = memo.get(expr)
    if known is None:
        known = memo[expr] = _compute(expr, state, memo)
    return known


def _compute(expr: Expr, state: State, memo: Memo) -> int:
    args = expr.args
    match expr.op:
        case Op.CONSTANT:
            return expr.value
        case Op.READ:
            return state[expr.value]
        case Op.NOT:
            return 1 - evaluate(args[0], state, memo)
        case Op.AND:
            return int(all(evaluate(arg, state, memo) for arg in args))
        case Op.OR:
            return int(any(evaluate(arg, state, memo) for arg in args))
        case Op.EQUAL:
            return int(evaluate(args[0], state, memo) == evaluate(args[1], state, memo))
        case Op.LESS:
            return int(evaluate(args[0], state, memo) < evaluate(args[1], state, memo))
        case Op.ADD:
            return evaluate(args[0], state, memo) + evaluate(args[1], state, memo)
        case Op.SUBTRACT:
            return evaluate(args[0], state, memo) - evaluate(args[1], state, memo)
        case Op.MULTIPLY:
            return evaluate(args[0], state, memo) * evaluate(args[1], state, memo)
        case Op.IF:
            return _chosen(expr, state, memo)
        case _:
            assert_never(expr.op)


def _chosen(expr: Expr, state: State, memo: Memo) -> int:
    """The value at the end of a cascade of conditions: a loop, as reading from a long sequence would exhaust Python's
    stack."""
    cascade = []
    while expr.op is Op.IF and expr not in memo:
        cascade.append(expr)
        condition, then, otherwise = expr.args
        expr = then if evaluate(condition, state, memo) else otherwise
    value = evaluate(expr, state, memo)
    memo.update(dict.fromkeys(cascade, value))
    return value


def enabled(step: Step, state: State, memo: Memo | None = None) -> bool:
    """Whether every conjunct of the step's guard holds."""
    memo = {} if memo is None else memo
    return all(evaluate(condition.expr, state, memo) for condition in step.guard)


def apply(protocol: Protocol, step: Step, state: State, memo: Memo | None = None) -> State:
    """The state after an enabled step. Raises `ModelFault` when a value leaves its cell's domain."""
    memo = {} if memo is None else memo
    after = list(state)
    for update in step.updates:
        value = evaluate(update.value, state, memo)
        cell = protocol.cells[update.cell]
        if not cell.domain.low <= value <= cell.domain.high:
            raise _fault(protocol, step, update, state, memo)
        after[update.cell] = value
    return tuple(after)


def _fault(protocol: Protocol, step: Step, update: Update, state: State, memo: Memo) -> ModelFault:
    """Why an update leaves its domain. An error that the step signals comes first: it may be the cause."""
    number = update.cell
    place = update.place
    value = evaluate(update.value, state, memo)
    what = f"assigns {shown_outside(protocol.cells[number].domain, value)} to"
    for each in (update, *step.updates):
        if found := [at for at, (occurs, _) in enumerate(each.errors) if evaluate(occurs, state, memo)]:
            number, place = each._sites[found[0]] if each._sites else (each.cell, each.place)
            _, what = each.errors[found[0]]
            value = evaluate(each.value, state, memo)
            break
    assignment = f"{step_text(protocol, step)} {error_text(what, number, protocol.cells)}"
    cell = protocol.cells[update.cell if number == NO_CELL else number]
    message = assignment if what in (REPLACED, STRAY) else f"{assignment}, which ranges over {cell.domain}"
    instead = "Widen the domain, or make the change only where the value fits, under `if` or `with when(...):`"
    if what == REPLACED:
        instead = "Look it up again after the assignment that replaces it"
    if isinstance(what, Misuse):  # a text that brings its own advice
        message = assignment
        instead = what.instead
    names = cell.path.names
    if isinstance(what, Raised):  # a Python exception, which is about no cell
        names = ()
    return ModelFault(message, assignment=assignment, cell=names, value=value, where=place, instead=instead)


def changes(protocol: Protocol, step: Step, state: State) -> bool:
    """Whether the step can be taken and leads to another state."""
    return enabled(step, state) and apply(protocol, step, state) != state


def awaited(protocol: Protocol, step: Step, state: State) -> bool:
    """Whether the system would take the step by itself, and change something by it: its action is fair, here too."""
    is_fair = protocol.action_named[step.action].fairness is not None and evaluate(step.fair_where, state)
    return bool(is_fair) and changes(protocol, step, state)


def successors(protocol: Protocol, state: State) -> Iterator[tuple[Step, State]]:
    """Every enabled step with the state after it, in the order of the steps' numbers."""
    memo: Memo = {}
    for step in protocol.steps:
        if enabled(step, state, memo):
            yield step, apply(protocol, step, state, memo)


def step_text(protocol: Protocol, step: Step) -> str:
    """`replicate(follower=B, leader=A)`."""
    arguments = ", ".join(f"{name}={shown}" for name, shown in protocol.arguments(step).items())
    return f"{step.action}({arguments})"
