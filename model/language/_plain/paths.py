"""Runs pieces of a model under a path condition, so that their effects and errors count in some states only.

A model in plain Python runs once for all states, on a draft that records its guard and its assignments. The rest of
this package builds `if`, `and` and loops from `run_if`, and Python's exceptions from `fail_if`. For example, `len(log)
> 0 and log[0] == x` reads `log[0]` under the condition `len(log) > 0`, where it cannot fail.

A condition is a Python bool, a `Truth` with an `expr` when the bounds are known, or a `Truth` with a `_term` when they
are unknown. `is_symbolic` and `symbolic_draft` test for that last case.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final, NoReturn

from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.clashes import NO_CELL, Clash, Effect, Raised
from tidegauge.model.language._internal.conditional import only_if
from tidegauge.model.language._internal.draft import Impossible, drafts, known_so_far, require, symbolic_draft
from tidegauge.model.language._internal.sizeless import is_symbolic
from tidegauge.model.language._internal.source_location import here
from tidegauge.model.language._internal.step_errors import may_hold
from tidegauge.model.language._symbolic import terms as t
from tidegauge.model.language._symbolic.scalars import Refused, term_of, wrap
from tidegauge.model.language.scalars import Truth, as_truth

#: The result of code that no enabled step runs.
DISABLED: Final[Any] = object()


def refuse(what: str, instead: str, where: SourceLocation | None = None) -> NoReturn:
    """Reject the user's code. With unknown bounds, the function is first retried with its small loops unrolled."""
    draft = symbolic_draft()
    # `sites` has the variables of those loops. Naming them in `Refused` asks for the retry.
    error = Refused(what, instead, *draft.sites) if draft else ModelError(what, instead=instead)
    error.where = where or here()
    raise error


def fold_condition(condition: Any) -> Any:
    """Return a Python bool if the condition is constant, and otherwise the symbolic condition."""
    if isinstance(condition, bool):
        return condition
    if is_symbolic(condition):
        return bool(condition) if condition._term.op is t.Op.CONSTANT else wrap(condition._term)
    return bool(condition) if condition.expr.is_constant else condition


def negated(condition: Any) -> Any:
    if isinstance(condition, bool):
        return not condition
    return wrap(t.negate(condition._term)) if is_symbolic(condition) else ~condition


def both(condition: Any, other_condition: Any) -> Any:
    if condition is True:
        return other_condition
    return condition if other_condition is True else condition & other_condition


def either(condition: Any, other_condition: Any) -> Any:
    if condition is False:
        return other_condition
    return condition if other_condition is False else condition | other_condition


def run_if(condition: Any, run: Callable[[], Any]) -> Any:
    """Run code whose effects count only where the condition holds. Return its result, or `DISABLED`."""
    if isinstance(condition := fold_condition(condition), bool):
        return run() if condition else DISABLED
    with only_if(condition):  # a `require` that always fails raises `Impossible`, which this absorbs
        try:
            return run()
        except Impossible:
            if drafts[-1].is_ruled_out:  # otherwise an earlier error must be kept, so nothing is undone
                raise
    return DISABLED


def require_condition(condition: Any) -> None:
    """Add a condition to the guard.

    A Python False may stem from the ranges of the state. So it is not marked as fixed by the parameters, which would
    silence the warning about an action that never runs.
    """
    require(Truth(as_truth(condition).formula) if isinstance(condition, bool) else condition)


def is_possible(condition: Any) -> bool:
    """Return False if the guard and the path condition so far plainly rule the condition out."""
    if isinstance(condition := fold_condition(condition), bool):
        return condition
    if draft := symbolic_draft():
        # `_scope` is the path condition. Equal terms are the same object, so the conjunction stays the same if the
        # negation is already among the assumptions.
        assumptions = t.both(*draft.guard, draft._scope)
        return t.both(assumptions, t.negate(condition._term)) is not assumptions
    with_guard = ex.conjunction((condition.expr, *(conjunct.expr for conjunct in drafts[-1].guard)))
    # `may_hold` is interval analysis, within the ranges that the guard implies.
    return with_guard is not ex.FALSE and may_hold(condition.expr, known_so_far())


def fail_if(condition: Any, what: str, instead: str) -> None:
    """Record a model error in the states where Python would raise. `what` completes the sentence "the step …"."""
    if not is_possible(condition):
        return
    if draft := symbolic_draft():
        draft.check(term_of(negated(condition), t.BOOLEAN), what)
    else:
        # The error occurs where the condition is true (1), concerns no variable, and is not hidden by a later
        # `require`. An action reports it through `forbid`. A property is refused if anything in `_raises` can occur.
        clash = Clash(as_truth(condition).expr, 1, Raised(what, instead), _effect=Effect.STOPS, _place=here())
        drafts[-1].forbid(NO_CELL, clash)
        drafts[-1]._raises.append(clash.under(drafts[-1]._scope))


def fingerprint_state() -> object:
    """Return a value that compares unequal once the state has changed.

    It leaves out the ranges of expressions, since `only_if` may widen the range of a value that stays the same.
    """
    if draft := symbolic_draft():
        return draft.state, len(draft.writes)
    # `cells` has an expression for each scalar of the state, and `_time` counts the containers that were replaced.
    cells = drafts[-1].cells
    return {cell: (cells[cell].op, cells[cell].args, cells[cell].value) for cell in drafts[-1].assigned}, drafts[
        -1
    ]._time


def fingerprint_effects() -> object:
    return fingerprint_state(), len(drafts[-1].guard)
