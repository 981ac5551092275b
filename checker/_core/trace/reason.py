"""Why an invariant fails in a state: the failing part of its formula, and what that part looks at.

The formula is walked from the top: of a conjunction the first false part, of an implication the false consequence, of a
disjunction (all parts false) as far down as it stays a single path. On the way the values of quantified variables are
collected: which replica, which offset. What the part reads for these values is reported with it, and so is what the
premise of the whole invariant reads.

A condition is quoted as its author wrote it, however many lines it takes. Which comparison in it is false is stated in
the names of the protocol's variables.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Final, assert_never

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
    """`where` is the line on which the failing part begins (file relative to its package), `text` the line itself,
    `condition` the whole part on one line. `comparison` is what in it is false, with its values; empty if nothing so
    small can be named. Of a deadlock, `missing` says of each action what it would take; of a run without progress,
    which guard is in the way."""

    bindings: tuple[Binding, ...]
    where: str
    text: str
    condition: str
    comparison: str
    readings: tuple[Reading, ...]
    missing: tuple[str, ...] = ()

    @property
    def bindings_text(self) -> str:
        """`replica = B, offset = 1`. A variable of an outer loop counts as bound again in an inner one."""
        return ", ".join(dict.fromkeys(f"{binding.name} = {binding.shown}" for binding in self.bindings))


def reason_for(protocol: Protocol, predicate: Predicate, state: State, before: State | None = None) -> Reason:
    """Why `predicate` is false in `state` or, if it is a step invariant, of the step from `before` to `state`. Raises
    `ValueError` if it is true."""
    if isinstance(predicate, StepInvariant) and before is not None:
        one = Record(**protocol.variables)
        both = replace(protocol, variables={"before": one, "after": one})
        relation = Predicate(predicate.name, predicate.relation, predicate.place, predicate.summary)
        return reason_for(both, relation, predicate.pair(before, state))
    if evaluate(predicate.expr, state):
        raise ValueError(f"{predicate.name} holds in this state")
    reason = _reason(protocol, predicate.formula, predicate.place, state)
    return replace(reason, missing=tuple(_missing(protocol, state))) if predicate.name == NO_DEADLOCK else reason


def obstacle(protocol: Protocol, step: Step, state: State) -> Reason:
    """Why a step is not enabled in a state: the first condition of its guard that is false."""
    unmet = _unmet(step, state)
    formula = unmet.formula or Formula(Shape.ATOM, unmet.expr)
    return _reason(protocol, replace(formula, place=unmet.place), unmet.place, state)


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
        if unmet < nearest.get(step.action, (unmet + 1, step))[0]:
            nearest[step.action] = unmet, step
    for _, step in nearest.values():
        condition = _unmet(step, state)
        required = quoted(condition.place) if condition.place else "a condition that has no line"
        comparison = _comparison(protocol, condition.expr, state)
        yield f"{step_text(protocol, step)}: {required}{f'; false condition: {comparison}' if comparison else ''}"


def unmet_requirement(protocol: Protocol, step: Step, state: State) -> str:
    """The requirement of a step that a state does not meet: the first false condition, its line, and what in it is
    false."""
    unmet = _unmet(step, state)
    comparison = _comparison(protocol, unmet.expr, state)
    required = f"The failing guard is {quoted(unmet.place)} in {unmet.place.portable}" if unmet.place else ""
    return ", ".join(filter(None, (required, f"false condition: {comparison}" if comparison else "")))


def _unmet(step: Step, state: State) -> Condition:
    return next(condition for condition in step.guard if not evaluate(condition.expr, state))


def descend(formula: Formula, state: State) -> tuple[tuple[Binding, ...], list[Formula], Formula, Formula]:
    """The bindings met during the descent, the premises above them all, the part with the last binding, and the part
    where the descent ends."""
    bindings = list(formula.bindings)
    scope = formula
    premises: list[Formula] = []
    while (part := _failing_part(formula, state)) is not None:
        if formula.shape is Shape.IMPLIES and not bindings:
            premises.append(formula.parts[0])
        formula = part
        bindings += part.bindings
        scope = part if part.bindings else scope
    return tuple(bindings), premises, scope if bindings else formula, formula


def _readable(scope: Formula, part: Formula, start: SourceLocation | None) -> SourceLocation | None:
    """The line of the part if it stands in the file where all begins, else that of a scope around it, or where it
    begins: a line of a helper speaks of names that no reader has met."""
    if part.place and start and part.place.file == start.file:
        return part.place
    return start if scope is part else scope.place or start


def _failing_part(formula: Formula, state: State) -> Formula | None:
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
    """The variables that the parts read; of a sequence or set always the whole."""
    shown = dict(show_state(protocol, state))
    cells = {cell for part in parts for expr in _looked_at(part) for cell in cells_read(expr)}
    units = {unit_of(str(protocol.cells[cell].path), shown) for cell in cells}
    return tuple(Reading(path, value) for path, value in shown.items() if path in units)


def _looked_at(formula: Formula) -> Iterator[Expr]:
    """The parts of a formula that are worth listing: what steps can be taken depends on nearly everything."""
    if _asks_about_steps(formula):
        yield from (expr for part in formula.parts for expr in _looked_at(part))
    else:
        yield formula.expr


def _asks_about_steps(formula: Formula) -> bool:
    return formula.shape is Shape.STEPS or any(map(_asks_about_steps, formula.parts))


def deciding(root: Expr, state: State) -> frozenset[int]:
    """Few cells whose values alone give the expression its value: one false conjunct is enough, and one branch."""
    memo: Memo = {}
    found: dict[Expr, frozenset[int]] = {}
    for node in walk([root]):
        value = evaluate(node, state, memo)
        parts = node.args
        if node.op is Op.IF:
            parts = (parts[0], parts[1] if memo[parts[0]] else parts[2])
        elif node.op is (Op.OR if value else Op.AND):
            parts = (min((each for each in parts if memo[each] == value), key=lambda each: len(found[each])),)
        found[node] = frozenset([node.value] if node.op is Op.READ else ()).union(*(found[each] for each in parts))
    return found[root]


def unit_of(path: str, units: Iterable[str]) -> str:
    """Of the paths that `show_state` names, that of the whole set or sequence that a cell belongs to."""
    return max((unit for unit in units if path == unit or path.startswith((f"{unit}[", f"{unit}."))), key=len)


# The condition as it was written


def quoted(place: SourceLocation) -> str:
    """The expression that begins with this line, on one line; the line as it stands if none does."""
    try:
        found = _written_at(source_text(place.file), place.line)
    except (ValueError, SyntaxError):  # the file has changed since the call that staged it
        found = ""
    found = found or place.source()
    # In tidegauge's own rules, `_leads(…)` is `leads(…)` to a reader.
    return re.sub(r"(?<![\w.])_(\w+\.(?=\w+\())?(?=[a-z])", "", found) if place.is_ours else found


@lru_cache(maxsize=256)  # explaining twenty disabled steps reads the same few files repeatedly
def _written_at(text: str, line: int) -> str:
    """The outermost expression that begins with a line; empty if none does."""
    return next(map(ast.unparse, _expressions_at(text, line)), "")


def _expressions_at(text: str, line: int) -> Iterator[ast.expr]:
    """The expressions that a line begins with, the outermost first; of a statement its value."""
    indent = [len(each.encode()) - len(each.lstrip().encode()) for each in text.split("\n")]
    for node in ast.walk(ast.parse(text)):  # breadth first, hence the outermost first
        if isinstance(node, ast.Return | ast.Assign | ast.AnnAssign) and node.lineno == line and node.value:
            yield node.value
        elif isinstance(node, ast.expr) and (node.lineno, node.col_offset) == (line, indent[line - 1]):
            yield node


# The comparison that is false

_RELATIONS: Final = {(Op.EQUAL, True): "=", (Op.EQUAL, False): "≠", (Op.LESS, True): "<", (Op.LESS, False): "≥"}
_TURNED: Final = {"<": ">", "≥": "≤"}


def _comparison(protocol: Protocol, expr: Expr, state: State) -> str:
    """`replicas[B].log.length > 0, which would be 0 > 0`."""
    expr, wanted = _blamed(expr, state)
    if expr.op is Op.READ:
        return f"{show_expr(protocol, expr)} is {'false' if wanted else 'true'}, but must be {str(wanted).lower()}"
    relation = _RELATIONS.get((expr.op, wanted))
    if relation is None:
        return ""
    left, right = (_chosen(side, state) for side in expr.args)
    if left.op is right.op is Op.CONSTANT:
        return ""
    if relation in _TURNED and left.op is Op.CONSTANT:  # what varies is what a reader looks for
        left, right, relation = right, left, _TURNED[relation]
    text = f"{_side(protocol, left, right)} {relation} {_side(protocol, right, left)}"
    return f"{text}, which would be {_value(protocol, left, state)} {relation} {_value(protocol, right, state, left)}"


def _blamed(expr: Expr, state: State) -> tuple[Expr, bool]:
    """The smallest part that alone makes the whole false, and whether it should be true."""
    wanted = True
    while expr.op is Op.NOT or expr.op is (Op.AND if wanted else Op.OR):
        if expr.op is Op.NOT:
            expr = expr.args[0]
            wanted = not wanted
        else:
            expr = next(part for part in expr.args if bool(evaluate(part, state)) is not wanted)
    return expr, wanted


def _chosen(expr: Expr, state: State) -> Expr:
    """What an index or condition that depends on the state comes to in it."""
    while expr.op is Op.IF:
        condition, then, otherwise = expr.args
        expr = then if evaluate(condition, state) else otherwise
    return expr


def _side(protocol: Protocol, expr: Expr, other: Expr) -> str:
    """One side of a comparison. A constant is named as the variable that it is compared with would be."""
    if expr.op is Op.CONSTANT and other.op is Op.READ:
        domain = protocol.cells[other.value].domain
        value = expr.value
        return domain.show(value) if domain.low <= value <= domain.high else shown_outside(domain, value)
    return show_expr(protocol, expr)


def _value(protocol: Protocol, expr: Expr, state: State, other: Expr | None = None) -> str:
    value = evaluate(expr, state)
    if expr.op is Op.READ:
        return protocol.cells[expr.value].domain.show(value)
    return _side(protocol, constant(value, expr.sort), other or expr)
