"""Explains why an invariant fails in a state: which part of its formula is false, and what that part reads.

The formula is walked from the top. The walk enters the first false part of a conjunction, the consequence of an
implication, and a disjunction that has only one part. On the way it collects the values of quantified variables, such
as a replica or an offset. The result lists what the failing part reads, and what the invariant's premise reads.

A condition is quoted as its author wrote it, however many lines it takes. The false comparison in it is stated in the
names of the protocol's variables.

A `Formula` is a condition with the structure in which it was written, and its `expr` is the simplified expression. A
*binding* is the value of one quantified variable. The *scope* of a failure is the innermost part that binds one.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Final, assert_never

from tidegauge.checker._core.trace.own_names import OwnNames, chosen
from tidegauge.model._sources import source_text
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language._internal.step_invariants import StepInvariant
from tidegauge.model.language.domains import Record, shown_outside
from tidegauge.model.language.evaluate import Memo, evaluate, step_text
from tidegauge.model.language.expr import Expr, Op, cells_read, constant, walk
from tidegauge.model.language.formula import Binding, Formula, Shape
from tidegauge.model.language.protocol import NO_DEADLOCK, Condition, Predicate, Protocol, State, Step
from tidegauge.model.language.show import show_expr, show_state


@dataclass(frozen=True, slots=True)
class Reading:
    """A variable that is read where the invariant fails, with its value in the violating state."""

    path: str
    value: str


@dataclass(frozen=True, slots=True)
class Reason:
    """Why a condition is false.

    bindings     the values of the quantified variables
    where        the file, relative to its package, and the line on which the failing part begins
    text         that line
    condition    the whole failing part, on one line
    comparison   the false comparison in it, with its values; empty if no single one is to blame
    readings     the variables that it reads
    missing      for a deadlock, what each action lacks; for a run without progress, the guard in the way
    """

    bindings: tuple[Binding, ...]
    where: str
    text: str
    condition: str
    comparison: str
    readings: tuple[Reading, ...]
    missing: tuple[str, ...] = ()

    @property
    def bindings_text(self) -> str:
        """The bindings as text, such as `replica = B, offset = 1`. One that an inner loop repeats is shown once."""
        return ", ".join(dict.fromkeys(f"{binding.name} = {binding.shown}" for binding in self.bindings))


def reason_for(protocol: Protocol, predicate: Predicate, state: State, before: State | None = None) -> Reason:
    """Explain why `predicate` is false in `state`. Raises `ValueError` if it is true.

    A step invariant is explained for the step from `before` to `state`.
    """
    if isinstance(predicate, StepInvariant) and before is not None:
        # It is an ordinary invariant of a protocol whose state is a pair of states.
        one = Record(**protocol.variables)
        both = replace(protocol, variables={"before": one, "after": one})
        relation = Predicate(predicate.name, predicate.relation, predicate.place, predicate.summary)
        return reason_for(both, relation, predicate.pair(before, state))
    if evaluate(predicate.expr, state):
        raise ValueError(f"{predicate.name} holds in this state")
    reason = _reason(protocol, predicate.formula, predicate.place, state)
    if predicate.name == NO_DEADLOCK:
        return replace(reason, missing=tuple(_missing(protocol, state)))
    return reason


def obstacle(protocol: Protocol, step: Step, state: State) -> Reason:
    """Why a step is not enabled in a state: the first condition of its guard that is false."""
    unmet = _unmet(step, state)
    formula = unmet.formula or Formula(Shape.ATOM, unmet.expr)
    return _reason(protocol, replace(formula, place=unmet.place), unmet.place, state)


def obstacle_as_written(protocol: Protocol, step: Step, state: State) -> Reason:
    """As `obstacle`, but a machine's false condition is in the names of its file. That takes some milliseconds."""
    reason = obstacle(protocol, step, state)
    unmet = _unmet(step, state)
    if not (protocol._edited_step and unmet.place):
        return reason
    names = OwnNames(protocol, step, state, [unmet.expr])
    values = ", ".join(values_behind(protocol, state, [unmet.expr], names))
    return replace(reason, comparison=f"`{_argument(quoted(unmet.place), names.argument)}` is false: {values}")


def _argument(call: str, number: int) -> str:
    """Return one condition of a call of `require`, or all the text if it is no such call."""
    with suppress(SyntaxError):
        match ast.parse(call, mode="eval").body:
            case ast.Call(ast.Name("require"), arguments) if "*" not in call:
                return ast.unparse(arguments[number % len(arguments)])
    return call


def values_behind(protocol: Protocol, state: State, conditions: Iterable[Expr], names: OwnNames) -> list[str]:
    """Return the locals and the variables that decide these conditions, each with its value."""
    shown = dict(show_state(protocol, state))
    return [*names.numbers, *(names.value(path, shown[path]) for path in deciding_paths(protocol, state, conditions))]


def deciding_paths(protocol: Protocol, state: State, conditions: Iterable[Expr]) -> list[str]:
    """Return the variables that decide these conditions in this state, as `show_state` names them."""
    shown = dict(show_state(protocol, state))
    cells = sorted({cell for each in conditions for cell in deciding(each, state)})
    return [*dict.fromkeys(unit_of(str(protocol.cells[cell].path), shown) for cell in cells)]


def _reason(protocol: Protocol, formula: Formula, start: SourceLocation | None, state: State) -> Reason:
    """Why the formula that was written at `start` is false."""
    bindings, premises, scope, part = descend(formula, state)
    place = _readable(scope, part, start)
    return Reason(
        bindings=bindings,
        where=place.portable if place else "",
        text=place.source() if place else "",
        condition=quoted(place) if place else "",
        comparison=_comparison(protocol, part.expr, state),
        readings=_readings(protocol, [*premises, scope], state),
    )


def _missing(protocol: Protocol, state: State) -> Iterator[str]:
    """For each action, what disables it, judged by its step that is nearest to being enabled."""
    nearest: dict[str, tuple[int, Step]] = {}
    for step in protocol.steps:
        unmet = sum(not evaluate(condition.expr, state) for condition in step.guard)
        if step.action not in nearest or unmet < nearest[step.action][0]:
            nearest[step.action] = unmet, step
    for _, step in nearest.values():
        condition = _unmet(step, state)
        required = quoted(condition.place) if condition.place else "a condition that has no line"
        if comparison := _comparison(protocol, condition.expr, state):
            required += f"; false condition: {comparison}"
        yield f"{step_text(protocol, step)}: {required}"


def unmet_requirement(protocol: Protocol, step: Step, state: State) -> str:
    """A sentence on why a step is disabled: its first false condition, with its line and its false comparison."""
    unmet = _unmet(step, state)
    kinds = protocol.action_named[step.action]._messages.values()
    # The language adds the condition that a message is there, so that has no line.
    if unmet.place is None and any(each.per_pair for each in kinds):
        return "No such message is in flight"
    comparison = _comparison(protocol, unmet.expr, state)
    parts = []
    if unmet.place:
        parts.append(f"The failing guard is {quoted(unmet.place)} in {unmet.place.portable}")
    if comparison:
        parts.append(f"false condition: {comparison}")
    return ", ".join(parts)


def _unmet(step: Step, state: State) -> Condition:
    return next(condition for condition in step.guard if not evaluate(condition.expr, state))


def descend(formula: Formula, state: State) -> tuple[tuple[Binding, ...], list[Formula], Formula, Formula]:
    """Walk down to the innermost part that makes a formula false.

    Returns the bindings on the way, the premises above the first binding, the scope, and that innermost part. Without
    any binding, the scope is the innermost part too.
    """
    bindings = list(formula.bindings)
    scope = formula
    premises: list[Formula] = []
    while (part := _failing_part(formula, state)) is not None:
        if formula.shape is Shape.IMPLIES and not bindings:
            premises.append(formula.parts[0])
        formula = part
        bindings += part.bindings
        if part.bindings:
            scope = part
    return tuple(bindings), premises, scope if bindings else formula, formula


def _readable(scope: Formula, part: Formula, start: SourceLocation | None) -> SourceLocation | None:
    """Choose the line to quote: that of the failing part, if it is in the same file as the whole condition.

    Otherwise it is that of the enclosing scope or of the whole, since a helper's line has names that the reader has not
    met.
    """
    if part.place and start and part.place.file == start.file:
        return part.place
    return start if scope is part else scope.place or start


def _failing_part(formula: Formula, state: State) -> Formula | None:
    """The part that makes a false formula false, or None if no single part does."""
    match formula.shape:
        case Shape.ALL:
            return next(part for part in formula.parts if not evaluate(part.expr, state))
        case Shape.IMPLIES:
            return formula.parts[1]
        case Shape.ANY:
            return formula.parts[0] if len(formula.parts) == 1 else None
        case Shape.NOT | Shape.ATOM | Shape.STEPS:
            return None
        case _:
            assert_never(formula.shape)


def _readings(protocol: Protocol, parts: list[Formula], state: State) -> tuple[Reading, ...]:
    """The variables that the parts read, with their values. A sequence or set is always shown whole."""
    shown = dict(show_state(protocol, state))
    cells = {cell for part in parts for expr in _looked_at(part) for cell in cells_read(expr)}
    units = {unit_of(str(protocol.cells[cell].path), shown) for cell in cells}
    return tuple(Reading(path, value) for path, value in shown.items() if path in units)


def _looked_at(formula: Formula) -> Iterator[Expr]:
    """The expressions whose variables are worth listing.

    Those about enabled steps are left out, since they read nearly everything.
    """
    if _asks_about_steps(formula):
        yield from (expr for part in formula.parts for expr in _looked_at(part))
    else:
        yield formula.expr


def _asks_about_steps(formula: Formula) -> bool:
    return formula.shape is Shape.STEPS or any(map(_asks_about_steps, formula.parts))


def deciding(root: Expr, state: State) -> frozenset[int]:
    """A small set of cells whose values alone determine the expression's value in this state.

    One false conjunct decides a conjunction, one true disjunct a disjunction, and only the branch that is taken counts.
    """
    memo: Memo = {}
    cells: dict[Expr, frozenset[int]] = {}
    for node in walk([root]):  # the operands come first
        value = evaluate(node, state, memo)
        parts = node.args
        if node.op is Op.IF:
            condition, then, otherwise = parts
            parts = (condition, then if memo[condition] else otherwise)
        elif node.op is (Op.OR if value else Op.AND):
            decisive = (each for each in parts if memo[each] == value)
            parts = (min(decisive, key=lambda each: len(cells[each])),)
        cells[node] = frozenset().union(*(cells[each] for each in parts))
        if node.op is Op.READ:
            cells[node] |= {node.value}
    return cells[root]


def unit_of(path: str, units: Iterable[str]) -> str:
    """The path of the whole set or sequence that a cell belongs to, among the `units` that `show_state` names."""
    return max((unit for unit in units if path == unit or path.startswith((f"{unit}[", f"{unit}."))), key=len)


# The condition as it was written


def quoted(place: SourceLocation) -> str:
    """The source of the expression that begins on this line, joined into one line. Without one, the line itself."""
    try:
        text = _written_at(source_text(place.file), place.line)
    except (ValueError, SyntaxError):  # the file has changed since the call that staged it
        text = ""
    text = text or place.source()
    # In tidegauge's own rules, drop what is private: `_leads(…)` and `_rules.leads(…)` both become `leads(…)`.
    return re.sub(r"(?<![\w.])_(\w+\.(?=\w+\())?(?=[a-z])", "", text) if place.is_ours else text


@lru_cache(maxsize=256)  # explaining twenty disabled steps reads the same few files repeatedly
def _written_at(text: str, line: int) -> str:
    """The outermost expression that begins with a line; empty if none does."""
    return next(map(ast.unparse, _expressions_at(text, line)), "")


def _expressions_at(text: str, line: int) -> Iterator[ast.expr]:
    """Yield the expressions that begin a line, the outermost first.

    For an assignment or a `return`, that is its value.
    """
    indent = [len(each.encode()) - len(each.lstrip().encode()) for each in text.split("\n")]
    for node in ast.walk(ast.parse(text)):  # breadth first, hence the outermost first
        if isinstance(node, ast.Return | ast.Assign | ast.AnnAssign) and node.lineno == line and node.value:
            yield node.value
        elif isinstance(node, ast.expr) and (node.lineno, node.col_offset) == (line, indent[line - 1]):
            yield node


# The comparison that is false

#: By an operation and the value that it should have, the relation that should hold.
_RELATIONS: Final = {(Op.EQUAL, True): "=", (Op.EQUAL, False): "≠", (Op.LESS, True): "<", (Op.LESS, False): "≥"}
#: The same with its sides exchanged.
_TURNED: Final = {"<": ">", "≥": "≤"}


def _comparison(protocol: Protocol, expr: Expr, state: State) -> str:
    """Describe the false comparison in an expression: `replicas[B].log.length > 0, which would be 0 > 0`."""
    expr, wanted = _blamed(expr, state)
    if expr.op is Op.READ:
        return f"{show_expr(protocol, expr)} is {'false' if wanted else 'true'}, but must be {str(wanted).lower()}"
    relation = _RELATIONS.get((expr.op, wanted))
    if relation is None:
        return ""
    left, right = (chosen(side, state) for side in expr.args)
    if left.op is right.op is Op.CONSTANT:
        return ""
    if relation in _TURNED and left.op is Op.CONSTANT:  # what varies is what a reader looks for
        left, right = right, left
        relation = _TURNED[relation]
    text = f"{_side(protocol, left, right)} {relation} {_side(protocol, right, left)}"
    return f"{text}, which would be {_value(protocol, left, state)} {relation} {_value(protocol, right, state, left)}"


def _blamed(expr: Expr, state: State) -> tuple[Expr, bool]:
    """The smallest part that alone makes the whole false, and whether it should be true."""
    wanted = True
    # One part is to blame for a conjunction that should be true, or for a disjunction that should be false.
    while expr.op is Op.NOT or expr.op is (Op.AND if wanted else Op.OR):
        if expr.op is Op.NOT:
            expr = expr.args[0]
            wanted = not wanted
        else:
            expr = next(part for part in expr.args if bool(evaluate(part, state)) is not wanted)
    return expr, wanted


def _side(protocol: Protocol, expr: Expr, other: Expr) -> str:
    """One side of a comparison. A constant is named as the variable that it is compared with would be."""
    if expr.op is Op.CONSTANT and other.op is Op.READ:
        domain = protocol.cells[other.value].domain
        value = expr.value
        return domain.show(value) if domain.low <= value <= domain.high else shown_outside(domain, value)
    return show_expr(protocol, expr)


def _value(protocol: Protocol, expr: Expr, state: State, other: Expr | None = None) -> str:
    """The value of one side of a comparison, named as the variable on either side would name it."""
    value = evaluate(expr, state)
    if expr.op is Op.READ:
        return protocol.cells[expr.value].domain.show(value)
    return _side(protocol, constant(value, expr.sort), other or expr)
