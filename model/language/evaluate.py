"""The reference interpreter, which defines what a protocol's expressions, guards and updates mean.

A state is a tuple of integers, called cells. A step is an action with fixed arguments: a guard, and a new value for
some cells. The other back ends (machine code and solvers) are tested against this file, and it replays every
counterexample before anyone sees it. Here, cell 0 ranges over 0..3 and holds 2:

    >>> from tidegauge.model.language.expr import add, constant, read
    >>> evaluate(add(read(0, "int", 0, 3), constant(1)), (2,))
    3
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TypeAlias, assert_never

from tidegauge.model.errors import ModelFault
from tidegauge.model.language.calls.wording import format_call, name_step
from tidegauge.model.language.domains import shown_outside
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.plain.files import name_branch_statements
from tidegauge.model.language.protocol import Protocol, State, Step, Update
from tidegauge.model.language.staging.clashes import NO_CELL, REPLACED, STRAY, Misuse, Raised, error_text

#: Values already known in one state, so that shared nodes are computed once.
Memo: TypeAlias = dict[Expr, int]


def evaluate(expr: Expr, state: State, memo: Memo | None = None) -> int:
    """The value of `expr` in `state`; truth is 0 or 1. Branches that do not matter are not evaluated."""
    memo = {} if memo is None else memo
    value = memo.get(expr)
    if value is None:
        value = memo[expr] = _compute(expr, state, memo)
    return value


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
            return _evaluate_if_chain(expr, state, memo)
        case _:
            assert_never(expr.op)


def _evaluate_if_chain(expr: Expr, state: State, memo: Memo) -> int:
    """Evaluate nested conditionals in a loop, since a read from a long sequence would exhaust Python's stack."""
    chain = []
    while expr.op is Op.IF and expr not in memo:
        chain.append(expr)
        condition, then, otherwise = expr.args
        expr = then if evaluate(condition, state, memo) else otherwise
    value = evaluate(expr, state, memo)
    memo.update(dict.fromkeys(chain, value))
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
            raise _build_model_error(protocol, step, update, state, memo)
        after[update.cell] = value
    return tuple(after)


def _build_model_error(protocol: Protocol, step: Step, update: Update, state: State, memo: Memo) -> ModelFault:
    """Explain why an update leaves its domain.

    A step also signals other errors, such as a bad index, by a value out of range. `Update.errors` lists their
    conditions and texts, and `_sites` their cells and lines. Such an error is reported first, since it may be the
    cause.
    """
    cell_number = update.cell
    location = update.place
    value = evaluate(update.value, state, memo)
    problem = f"assigns {shown_outside(protocol.cells[cell_number].domain, value)} to"
    for candidate in (update, *step.updates):
        if occurring := [index for index, (occurs, _) in enumerate(candidate.errors) if evaluate(occurs, state, memo)]:
            cell_number, location = (
                candidate._sites[occurring[0]] if candidate._sites else (candidate.cell, candidate.place)
            )
            _, problem = candidate.errors[occurring[0]]
            value = evaluate(candidate.value, state, memo)
            break
    # `error_text` adds the cell's path to the problem. An error in a computed value has `NO_CELL` as its cell.
    assignment = f"{name_step(protocol, step)} {error_text(problem, cell_number, protocol.cells)}"
    cell = protocol.cells[update.cell if cell_number == NO_CELL else cell_number]
    # The cell's range is irrelevant to a write through a stale reference, and to a set with a foreign member.
    message = assignment if problem in (REPLACED, STRAY) else f"{assignment}, which ranges over {cell.domain}"
    branch = name_branch_statements(location)
    instead = f"Widen the domain, or make the change only where the value fits, under {branch}"
    # In a user's handler, `require` would disable the shipped action that calls it, and so hide runs.
    action_location = protocol.action_named[step.action].place
    if action_location and not action_location.is_ours:
        instead += " or after `require`"
    if problem == REPLACED:
        instead = "Look it up again after the assignment that replaces it"
    if isinstance(problem, Misuse):  # a text that brings its own advice
        message = assignment
        instead = problem.instead
    path_names = cell.path.names
    if isinstance(problem, Raised):  # a Python exception, which is about no cell
        path_names = ()
    return ModelFault(message, assignment=assignment, cell=path_names, value=value, where=location, instead=instead)


def changes(protocol: Protocol, step: Step, state: State) -> bool:
    """Whether the step can be taken and leads to another state."""
    return enabled(step, state) and apply(protocol, step, state) != state


def awaited(protocol: Protocol, step: Step, state: State) -> bool:
    """Return whether the step is fairly enabled: fairness applies to it in this state, and it would change the
    state.
    """
    is_fair = protocol.action_named[step.action].fairness is not None and evaluate(step.fair_where, state)
    return bool(is_fair) and changes(protocol, step, state)


def successors(protocol: Protocol, state: State) -> Iterator[tuple[Step, State]]:
    """Every enabled step with the state after it, in the order of the steps' numbers."""
    memo: Memo = {}
    for step in protocol.steps:
        if enabled(step, state, memo):
            yield step, apply(protocol, step, state, memo)


def step_text(protocol: Protocol, step: Step) -> str:
    """Format a step as a call, such as `replicate(follower=B, leader=A)`."""
    return format_call(step.action, protocol.arguments(step))
