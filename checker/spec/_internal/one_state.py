"""Plain Python on one state, as `eval` and a scenario's `then` have it.

The text is staged over all states, and so has the meaning of a plain query. Unlike a query, it may raise in other
states. What cannot be staged so, such as a list of unknown length, is staged again over the state's own values.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import Any

from tidegauge.checker.spec.spec import Spec
from tidegauge.model.errors import ModelError, UsageError
from tidegauge.model.language._internal.composites import Composite, lift_composite
from tidegauge.model.language._internal.draft import drafts
from tidegauge.model.language._internal.trees import show_value, tree_of
from tidegauge.model.language._internal.updates import want_no_gap
from tidegauge.model.language._plain.items import Items, fixed
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.expr import Expr, constant
from tidegauge.model.language.formula import Formula
from tidegauge.model.language.protocol import State
from tidegauge.model.language.scalars import Scalarlike


def formula_in(state: State, spec: Spec, text: str, label: str, use: Callable[[Any], Any] = lambda x: x) -> Formula:
    """Stage a condition that is valid in this state only. `use` makes it of the text's value. Raises `UsageError`,
    with the column, for an error in the text, and where Python would raise in this state."""

    def run(is_concrete: bool, compute: Callable[[], Any]) -> Any:
        draft = drafts[-1]
        if is_concrete:
            draft.cells[:] = [constant(state[cell.value], cell.sort) for cell in draft.cells]
        result = use(compute())
        while draft._raises:
            clash: Any = draft._raises.pop(0)
            if not draft.shows_gaps and evaluate(clash.occurs, state):
                raise ModelError(f"this {clash.what}", where=clash._place, instead=clash.what.instead)
        return result

    with suppress(UsageError):
        return spec._condition(text, label, partial(run, False))
    return spec._condition(text, label, partial(run, True))


def shown_in(state: State, value: object) -> str:
    """Write a value as a trace would. Call it while the value is staged."""

    def code(expr: Expr) -> int:
        want_no_gap(drafts[-1], [expr], {})
        return evaluate(expr, state)

    match value:
        case int() | str() | None:
            return str(value)
        case Scalarlike():
            return value.domain.show(code(value.expr))
        case Composite(_domain=domain):
            codes = map(code, lift_composite(value, domain))
            return show_value(tree_of(domain, codes, lambda scalar, each: scalar.show(each)), domain)
        case set():
            return f"{{{', '.join(sorted(map(str, value)))}}}"
        case list() | tuple() | Items():
            return f"[{', '.join(shown_in(state, each) for each in fixed(value))}]"
    raise ModelError("this cannot be printed", instead="Ask for a variable, a number, a condition, a set or a list")
