"""Evaluates a user's Python expression in one state, for the explorer's `eval` and a scenario's `then` condition.

The text must mean the same as a query on the command line, so it is translated in the same way, by staging: it is run
on symbolic values, which gives a formula over all states. `stage_for_state` departs from a query in two ways:

- A query may not raise in any state. Here, `log[0]` is fine as long as this state's log is not empty.
- If staging fails, as for a list of unknown length, a second attempt uses this state's concrete values.

In each attempt, `spec._compile_condition` opens a draft (`drafts[-1]`), which holds the symbolic state and collects the
possible errors. It calls our `compute_and_check` with a function that runs the text, and turns any `ModelError` into a
`UsageError` with the column.

Within an attempt, staging may also test for missing entries. For example, `replicas[leader]` finds no entry if there is
no leader. So `compute_and_check` is called again, with a draft that `shows_gaps`: the missing entry reads as an unknown
value (a gap), and a result that depends on that value is refused.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import Any

from tidegauge.checker.spec.spec import Spec
from tidegauge.model.errors import ModelError, UsageError
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.expr import Expr, constant
from tidegauge.model.language.formula import Formula
from tidegauge.model.language.plain.items import Items, fixed
from tidegauge.model.language.protocol import State
from tidegauge.model.language.scalars import Scalarlike
from tidegauge.model.language.staging.draft import drafts
from tidegauge.model.language.staging.updates import want_no_gap
from tidegauge.model.language.values.composites import Composite, lift_composite
from tidegauge.model.language.values.trees import show_value, tree_of


def stage_for_state(
    state: State, spec: Spec, text: str, label: str, to_condition: Callable[[Any], Any] = lambda x: x
) -> Formula:
    """Return the text as a formula that is valid in this state only.

    `to_condition` turns the text's value into the condition that staging expects. The explorer, whose text may have any
    type, passes a function that saves the result of `format_value_in` and returns True.

    Raise `UsageError`, with the column, for an error in the text or if Python would raise in this state.
    """

    def compute_and_check(compute: Callable[[], Any], *, is_concrete: bool) -> Any:
        """Compute the text's value during staging, and raise only the errors that occur in this state."""
        draft = drafts[-1]
        if is_concrete:
            # Replace each scalar variable (cell) by its value in this state. `cell.value` is the variable's index.
            draft.cells[:] = [constant(state[cell.value], cell.sort) for cell in draft.cells]
        condition = to_condition(compute())
        # Staging has recorded each exception that Python could raise, with the condition under which it occurs.
        # Take them off the list, or staging would report those of other states too.
        while draft._raises:
            possible_error: Any = draft._raises.pop(0)
            # A condition with a gap cannot be evaluated. The earlier call, without gaps, has tested these errors.
            if not draft.shows_gaps and evaluate(possible_error.occurs, state):
                raise ModelError(
                    f"this {possible_error.what}", where=possible_error._place, instead=possible_error.what.instead
                )
        return condition

    with suppress(UsageError):
        return spec._compile_condition(text, label, partial(compute_and_check, is_concrete=False))
    return spec._compile_condition(text, label, partial(compute_and_check, is_concrete=True))


def format_value_in(state: State, value: object) -> str:
    """Format a symbolic value as a trace would show it in this state. Call this while staging is still under way."""

    def evaluate_scalar(expr: Expr) -> int:
        # Staging looks for gaps only in the final condition, so test the printed value here. If it may have one in any
        # state, this raises, and `stage_for_state` tries again with the concrete values.
        want_no_gap(drafts[-1], [expr], known={})
        return evaluate(expr, state)

    match value:
        case int() | str() | None:
            return str(value)
        case Scalarlike():
            # A scalar evaluates to an integer code, which its domain (its type) turns into a name or a number.
            return value.domain.show(evaluate_scalar(value.expr))
        case Composite(_domain=domain):
            # Flatten a record, map, set or sequence to its scalars, evaluate those, and put the structure back
            # together.
            codes = map(evaluate_scalar, lift_composite(value, domain))
            return show_value(tree_of(domain, codes, lambda scalar, code: scalar.show(code)), domain)
        case set():
            return f"{{{', '.join(sorted(map(str, value)))}}}"
        case list() | tuple() | Items():
            # `Items` is a collection that the text has built, and `fixed` returns its members as a real list.
            return f"[{', '.join(format_value_in(state, element) for element in fixed(value))}]"
    raise ModelError("this cannot be printed", instead="Ask for a variable, a number, a condition, a set or a list")
