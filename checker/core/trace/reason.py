"""Explains why an invariant or a guard is false in a state, for reports of traces and for the explorer.

Take "every replica in the ISR has every committed offset". Its `Reason` has the bindings of the quantified variables
(`replica = B, offset = 0`), the source of the part that fails, the values that it reads, and the false comparison.
That comparison is worded in one of two styles:

    formula   replicas[B].log.length > 0, which would be 0 > 0
    quoted    `offset < len(own.log)` is false: replicas[B].log is []

The quoted style is for a plain file: a model in ordinary Python, with `if` and `and`, which imports the module `PLAIN`.
Its author never sees the formulas into which it is translated (staged).

`reason_for` explains an invariant. For a disabled step, three functions build on each other: `obstacle` gives the
`Reason`, `explain_guard_as_written` improves its quotation, and `unmet_requirement` makes a sentence of that.

A `Formula` keeps the structure in which a condition was written, and its `expr` is the simplified expression over
cells, the integers of a state. The formula is walked from the top down to the part that is to blame. The innermost part
on the way that binds a variable, here the body for B and offset 0, is the scope of the failure.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import astuple, dataclass, replace
from functools import lru_cache
from itertools import starmap
from typing import Final, assert_never

from tidegauge.checker.core.trace.execution import Execution, describe_value
from tidegauge.checker.spec.one_line import join_source_lines
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.calls.pauses import list_last_slots
from tidegauge.model.language.calls.roles import StepRole
from tidegauge.model.language.calls.wording import name_step
from tidegauge.model.language.domains import Record, shown_outside
from tidegauge.model.language.evaluate import Memo, evaluate
from tidegauge.model.language.expr import Expr, Op, cells_read, constant, walk
from tidegauge.model.language.formula import Binding, Formula, Shape
from tidegauge.model.language.plain.files import PLAIN
from tidegauge.model.language.protocol import NO_DEADLOCK, Condition, Predicate, Protocol, State, Step
from tidegauge.model.language.show import show_expr, show_state
from tidegauge.model.language.staging.step_invariants import StepInvariant
from tidegauge.model.sources import source_text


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
    def _is_quoted(self) -> bool:
        """Whether `comparison` is in the quoted style, the only one that begins with a backtick."""
        return self.comparison.startswith("`")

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
        # The checker may have added variables to a machine since the invariant was staged.
        staged_names = dict.fromkeys(cell.path.names[0] for cell in predicate.cells)
        state_record = Record(**{name: protocol.variables[name] for name in staged_names})
        pair_protocol = replace(protocol, variables={"before": state_record, "after": state_record})
        relation = Predicate(predicate.name, predicate.relation, predicate.place, predicate.summary)
        return reason_for(pair_protocol, relation, predicate.pair(before, state))
    if evaluate(predicate.expr, state):
        raise ValueError(f"{predicate.name} holds in this state")
    reason = _explain_formula(protocol, predicate.formula, predicate.place, state)
    if predicate.name == NO_DEADLOCK:
        return replace(reason, missing=tuple(_explain_deadlock(protocol, state)))
    for template in protocol._presentation.invariant_parts.get(predicate.name, ()):
        with suppress(KeyError):  # the template is about a part with other variables
            words = template.format_map({binding.name: binding.shown for binding in reason.bindings})
            return replace(reason, condition=words, comparison=quote_false_condition(words, reason))
    return reason


def obstacle(protocol: Protocol, step: Step, state: State) -> Reason:
    """Explain why a step is disabled in a state, by the first false condition of its guard."""
    condition = _first_false_condition(step, state)
    formula = condition.formula or Formula(Shape.ATOM, condition.expr)
    return _explain_formula(protocol, replace(formula, place=condition.place), condition.place, state)


def explain_guard_as_written(protocol: Protocol, step: Step, state: State) -> Reason:
    """Like `obstacle`, but for a plain file, quote only the false argument of `require`, with the file's local names.

    Finding those takes some milliseconds.
    """
    reason = obstacle(protocol, step, state)
    if not reason._is_quoted:
        return reason
    # The formula has lost the names of locals, so run the step's Python again and record what each line reads.
    execution = Execution(protocol, step, state)
    if not execution.false_argument:
        return reason
    place, column, index = execution.false_argument
    text = source_text(place.file)
    argument = _find_argument(text, place.line, column, index)
    if argument is None:
        return reason
    source = join_source_lines(ast.get_source_segment(text, argument) or "")
    # Other conditions may share its lines. Keep the values whose names, up to any bracket or space, are in this one.
    values = [
        (name, value)
        for line in range(argument.lineno, (argument.end_lineno or 0) + 1)
        for name, value in execution.lines.get(replace(place, line=line), ())
        if value and re.search(r"(?<![\w.])" + re.escape(re.split(r"[\[…, ]", name)[0]), source)
    ]
    return replace(
        reason, where=place.portable, condition=source, comparison=quote_false_condition(source, reason, values)
    )


def quote_false_condition(source: str, reason: Reason, values: Iterable[tuple[str, str]] = ()) -> str:
    """Quote a false invariant, guard or condition of a scenario, as in "`own.up` is false: own.up is False".

    `values` has the names and values that the source reads. Without them, the reason's variables are listed, with
    the names and spellings that they have in a trace.
    """
    phrases = dict.fromkeys(starmap(describe_value, values or map(astuple, reason.readings)))
    return f"`{source}` is false: {', '.join(phrases)}".removesuffix(": ")


def _find_argument(text: str, line: int, column: int | None, index: int) -> ast.expr | None:
    """Find an argument of the call that begins at this line and column. If the call has a `*`, return the call."""
    with suppress(SyntaxError, IndexError):  # the file has changed since it was staged
        for node in ast.walk(ast.parse(text)):
            if isinstance(node, ast.Call) and (node.lineno, node.col_offset) == (line, column):
                return node if ast.Starred in map(type, node.args) else node.args[index]
    return None


def deciding_paths(protocol: Protocol, state: State, conditions: Iterable[Expr]) -> list[str]:
    """Return the variables that decide these conditions in this state, as `show_state` names them."""
    shown_values = dict(show_state(protocol, state))
    cells = sorted({cell for condition in conditions for cell in find_deciding_cells(condition, state)})
    return [*dict.fromkeys(find_enclosing_path(str(protocol.cells[cell].path), shown_values) for cell in cells)]


def _explain_formula(protocol: Protocol, formula: Formula, start: SourceLocation | None, state: State) -> Reason:
    """Why the formula that was written at `start` is false."""
    bindings, premises, scope, part = descend_to_false_part(formula, state)
    place = _choose_quoted_line(scope, part, start)
    reason = Reason(
        bindings=bindings,
        where=place.portable if place else "",
        text=place.source() if place else "",
        condition=quote_expression(place) if place else "",
        comparison="",
        readings=_list_values_read(protocol, [*premises, scope], state),
    )
    if not _is_about_plain_file(protocol, place):
        return replace(reason, comparison=_describe_comparison(protocol, part.expr, state))
    if not (place and reason.condition):
        return reason
    source, line = _name_false_condition(source_text(place.file), place.line, reason.condition)
    place = SourceLocation(place.file, line)
    reason = replace(reason, where=place.portable, text=place.source(), condition=source)
    return replace(reason, comparison=quote_false_condition(source, reason))


def _is_about_plain_file(protocol: Protocol, place: SourceLocation | None) -> bool:
    """Whether a plain file has the condition at `place`, or has the actions that a shipped invariant is checked on."""
    places = [place, *(action.place for action in protocol.actions[:1])]
    return any(f"from {PLAIN} import" in source_text(location.file) for location in places if location)


@lru_cache(maxsize=256)
def _name_false_condition(text: str, line: int, source: str) -> tuple[str, int]:
    """Return what to call false, and its line: the `source`, or else the function around it, such as `safe(…)`.

    Staging merges the results of several `return`s on a line whose own expression need not be false, such as a final
    `return True`. It may also merge them on a decorator or on the header of a block, which is no condition at all.
    """
    with suppress(ValueError, SyntaxError):  # the line is in no function, or in a spec's file
        *_, function = (  # the innermost
            node
            for node in ast.walk(ast.parse(text))
            if isinstance(node, ast.FunctionDef)
            and node.lineno - len(node.decorator_list) <= line <= (node.end_lineno or 0)
        )
        if ast.dump(function).count("Return(value") > 1 or re.match("@|(def|for|if|elif|match|case) ", source):
            return f"{function.name}(…)", function.lineno
    return source.removeprefix("and "), line  # a line within a long conjunction


def _explain_deadlock(protocol: Protocol, state: State) -> Iterator[str]:
    """For each action, what disables it, judged by its step that is nearest to being enabled."""
    nearest_steps: dict[str, tuple[int, Step]] = {}
    for step in protocol.steps:
        false_count = sum(not evaluate(condition.expr, state) for condition in step.guard)
        if step.action not in nearest_steps or false_count < nearest_steps[step.action][0]:
            nearest_steps[step.action] = false_count, step
    for _, step in nearest_steps.values():
        condition = _first_false_condition(step, state)
        reason = explain_guard_as_written(protocol, step, state)
        requirement = quote_expression(condition.place) if condition.place else "a condition that has no line"
        # The formula style is kept short: "require(x > 0); false condition: x > 0, which would be 0 > 0". A missing
        # message may have neither a line nor a comparison, and then needs the full sentence.
        has_nothing_to_show = not (condition.place or reason.comparison)
        if reason._is_quoted or has_nothing_to_show:
            requirement = unmet_requirement(protocol, step, state)
        elif comparison := _describe_comparison(protocol, condition.expr, state):
            requirement += f"; false condition: {comparison}"
        yield f"{name_step(protocol, step)}: {requirement}"


def unmet_requirement(protocol: Protocol, step: Step, state: State) -> str:
    """A sentence on why a step is disabled: its first false condition, with its line and its false comparison."""
    condition = _first_false_condition(step, state)
    action = protocol.action_named[step.action]
    message_kinds = action._messages.values()
    reason = explain_guard_as_written(protocol, step, state)
    # A condition without a line is the one that the language adds: that the step's message is in flight. Its
    # comparison is shown if it has one, except for queued (`per_pair`) messages, where it is about a queue's slots.
    is_message_missing = condition.place is None
    if is_message_missing and any(kind.per_pair or not reason.comparison for kind in message_kinds):
        return "No such message is in flight"
    if action._role is StepRole.END and not is_message_missing:
        return "No require after the await is false"
    if any(cell.number in cells_read(condition.expr) for cell in list_last_slots(protocol)):
        return f"At {reason.where}, the queue of waiting calls is full"
    if reason._is_quoted:
        return f"At {reason.where}, {reason.comparison}"
    comparison = _describe_comparison(protocol, condition.expr, state)
    parts = []
    if condition.place:
        parts.append(f"The failing guard is {quote_expression(condition.place)} in {condition.place.portable}")
    if comparison:
        parts.append(f"false condition: {comparison}")
    return ", ".join(parts)


def _first_false_condition(step: Step, state: State) -> Condition:
    return next(condition for condition in step.guard if not evaluate(condition.expr, state))


def descend_to_false_part(
    formula: Formula, state: State
) -> tuple[tuple[Binding, ...], list[Formula], Formula, Formula]:
    """Walk down to the innermost part that makes a formula false.

    Returns the bindings on the way, the premises above the first binding, the scope, and that innermost part. Without
    any binding, the scope is the innermost part too.
    """
    bindings = list(formula.bindings)
    scope = formula
    premises: list[Formula] = []
    while (part := _failing_part(formula, state)) is not None:
        if formula.shape is Shape.IMPLIES and not bindings:
            # The two parts of an implication are its premise and its consequence.
            premises.append(formula.parts[0])
        formula = part
        bindings += part.bindings
        if part.bindings:
            scope = part
    return tuple(bindings), premises, scope if bindings else formula, formula


def _choose_quoted_line(scope: Formula, part: Formula, start: SourceLocation | None) -> SourceLocation | None:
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


def _list_values_read(protocol: Protocol, parts: list[Formula], state: State) -> tuple[Reading, ...]:
    """The variables that the parts read, with their values. A sequence or set is always shown whole."""
    shown_values = dict(show_state(protocol, state))
    cells = {cell for part in parts for expr in _exprs_worth_listing(part) for cell in cells_read(expr)}
    variable_paths = {find_enclosing_path(str(protocol.cells[cell].path), shown_values) for cell in cells}
    return tuple(Reading(path, value) for path, value in shown_values.items() if path in variable_paths)


def _exprs_worth_listing(formula: Formula) -> Iterator[Expr]:
    """Yield the formula's expressions, except those about enabled steps, which read nearly every variable."""
    if _asks_about_steps(formula):
        yield from (expr for part in formula.parts for expr in _exprs_worth_listing(part))
    else:
        yield formula.expr


def _asks_about_steps(formula: Formula) -> bool:
    return formula.shape is Shape.STEPS or any(map(_asks_about_steps, formula.parts))


def find_deciding_cells(root: Expr, state: State) -> frozenset[int]:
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
            decisive_parts = (part for part in parts if memo[part] == value)
            parts = (min(decisive_parts, key=lambda part: len(cells[part])),)
        cells[node] = frozenset().union(*(cells[part] for part in parts))
        # A `READ` is a leaf that reads one cell, and its `value` is that cell's number.
        if node.op is Op.READ:
            cells[node] |= {node.value}
    return cells[root]


def find_enclosing_path(path: str, variable_paths: Iterable[str]) -> str:
    """Return the path of the variable, such as a whole set or sequence, to which the cell at `path` belongs."""
    return max(
        (prefix for prefix in variable_paths if path == prefix or path.startswith((f"{prefix}[", f"{prefix}."))),
        key=len,
    )


# The condition as it was written


def quote_expression(place: SourceLocation) -> str:
    """The source of the expression that begins on this line, joined into one line. Without one, the line itself."""
    try:
        text = _unparse_expression_at(source_text(place.file), place.line)
    except (ValueError, SyntaxError):  # the file has changed since the call that staged it
        text = ""
    text = text or place.source()
    # In tidegauge's own rules, drop what is private: `_leads(…)` and `_rules.leads(…)` both become `leads(…)`.
    return re.sub(r"(?<![\w.])_(\w+\.(?=\w+\())?(?=[a-z])", "", text) if place.is_ours else text


@lru_cache(maxsize=256)  # explaining twenty disabled steps reads the same few files repeatedly
def _unparse_expression_at(text: str, line: int) -> str:
    """The outermost expression that begins with a line; empty if none does."""
    return next(map(ast.unparse, _expressions_at(text, line)), "")


def _expressions_at(text: str, line: int) -> Iterator[ast.expr]:
    """Yield the expressions that begin a line, the outermost first.

    For an assignment or a `return`, that is its value.
    """
    indents = [len(source_line.encode()) - len(source_line.lstrip().encode()) for source_line in text.split("\n")]
    for node in ast.walk(ast.parse(text)):  # breadth first, hence the outermost first
        if isinstance(node, ast.Return | ast.Assign | ast.AnnAssign) and node.lineno == line and node.value:
            yield node.value
        elif isinstance(node, ast.expr) and (node.lineno, node.col_offset) == (line, indents[line - 1]):
            yield node


# The comparison that is false

#: By an operation and the value that it should have, the relation that should hold.
_RELATIONS: Final = {(Op.EQUAL, True): "=", (Op.EQUAL, False): "≠", (Op.LESS, True): "<", (Op.LESS, False): "≥"}
#: The same with its sides exchanged.
_MIRRORED_RELATIONS: Final = {"<": ">", "≥": "≤"}


def _describe_comparison(protocol: Protocol, expr: Expr, state: State) -> str:
    """Describe the false comparison in an expression: `replicas[B].log.length > 0, which would be 0 > 0`."""
    expr, expected = _find_blamed_part(expr, state)
    if expr.op is Op.READ:
        return f"{show_expr(protocol, expr)} is {'false' if expected else 'true'}, but must be {str(expected).lower()}"
    relation = _RELATIONS.get((expr.op, expected))
    if relation is None:
        return ""
    left, right = (_resolve_conditionals(side, state) for side in expr.args)
    if left.op is right.op is Op.CONSTANT:
        return ""
    if relation in _MIRRORED_RELATIONS and left.op is Op.CONSTANT:  # what varies is what a reader looks for
        left, right = right, left
        relation = _MIRRORED_RELATIONS[relation]
    text = f"{_format_operand(protocol, left, right)} {relation} {_format_operand(protocol, right, left)}"
    left_value = _format_operand_value(protocol, left, state)
    right_value = _format_operand_value(protocol, right, state, left)
    return f"{text}, which would be {left_value} {relation} {right_value}"


def _resolve_conditionals(expr: Expr, state: State) -> Expr:
    """Resolve the conditionals at the top of an expression to the branches that this state takes."""
    while expr.op is Op.IF:
        condition, then, otherwise = expr.args
        expr = then if evaluate(condition, state) else otherwise
    return expr


def _find_blamed_part(expr: Expr, state: State) -> tuple[Expr, bool]:
    """The smallest part that alone makes the whole false, and whether it should be true."""
    expected = True
    # One part is to blame for a conjunction that should be true, or for a disjunction that should be false.
    while expr.op is Op.NOT or expr.op is (Op.AND if expected else Op.OR):
        if expr.op is Op.NOT:
            expr = expr.args[0]
            expected = not expected
        else:
            expr = next(part for part in expr.args if bool(evaluate(part, state)) is not expected)
    return expr, expected


def _format_operand(protocol: Protocol, expr: Expr, other: Expr) -> str:
    """One side of a comparison. A constant is named as the variable that it is compared with would be."""
    if expr.op is Op.CONSTANT and other.op is Op.READ:
        # States store every value as an integer. The cell's domain turns that back into a name, such as `B`.
        domain = protocol.cells[other.value].domain
        value = expr.value
        return domain.show(value) if domain.low <= value <= domain.high else shown_outside(domain, value)
    return show_expr(protocol, expr)


def _format_operand_value(protocol: Protocol, expr: Expr, state: State, other: Expr | None = None) -> str:
    """The value of one side of a comparison, named as the variable on either side would name it."""
    value = evaluate(expr, state)
    if expr.op is Op.READ:
        return protocol.cells[expr.value].domain.show(value)
    return _format_operand(protocol, constant(value, expr.sort), other or expr)
