"""Code that runs in some states only. A condition is a Python bool or a symbolic one, of either staging."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final, NoReturn

from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.clashes import NO_CELL, Clash, Effect, Raised
from tidegauge.model.language._internal.conditional import only_if
from tidegauge.model.language._internal.draft import Impossible, drafts, known_so_far, require, symbolic_draft
from tidegauge.model.language._internal.faults import may_hold
from tidegauge.model.language._internal.sizeless import is_symbolic
from tidegauge.model.language._internal.source_location import here
from tidegauge.model.language._symbolic import terms as t
from tidegauge.model.language._symbolic.scalars import Refused, term_of, wrap
from tidegauge.model.language.scalars import Truth, as_truth

#: The result of code that no enabled step runs.
DISABLED: Final[Any] = object()


def refuse(what: str, instead: str, where: SourceLocation | None = None) -> NoReturn:
    """Symbolic staging first tries again, with a value for each variable that has few."""
    draft = symbolic_draft()
    error = Refused(what, instead, *draft.sites) if draft else ModelError(what, instead=instead)
    error.where = where or here()
    raise error


def decided(condition: Any) -> Any:
    """A Python bool, if staging knows the answer."""
    if isinstance(condition, bool):
        return condition
    if is_symbolic(condition):
        return bool(condition) if condition._term.op is t.Op.CONSTANT else wrap(condition._term)
    return bool(condition) if condition.expr.is_constant else condition


def negated(condition: Any) -> Any:
    if isinstance(condition, bool):
        return not condition
    return wrap(t.negate(condition._term)) if is_symbolic(condition) else ~condition


def both(one: Any, other: Any) -> Any:
    if one is True:
        return other
    return one if other is True else one & other


def either(one: Any, other: Any) -> Any:
    if one is False:
        return other
    return one if other is False else one | other


def under(condition: Any, run: Callable[[], Any]) -> Any:
    """Runs code whose effects count only where the condition holds."""
    if isinstance(condition := decided(condition), bool):
        return run() if condition else DISABLED
    with only_if(condition):  # which ends the code at a `require` that always fails
        try:
            return run()
        except Impossible:
            if drafts[-1].is_ruled_out:  # otherwise it has failed before, and its guards say where
                raise
    return DISABLED


def demand(condition: Any) -> None:
    """`require`. A bool may stem from the ranges of the state, so it does not excuse an action that never runs."""
    require(Truth(as_truth(condition).formula) if isinstance(condition, bool) else condition)


def is_possible(condition: Any) -> bool:
    """False if the conditions so far plainly rule it out."""
    if isinstance(condition := decided(condition), bool):
        return condition
    if draft := symbolic_draft():
        known = t.both(*draft.guard, draft._scope)
        return t.both(known, t.negate(condition._term)) is not known
    joint = ex.conjunction((condition.expr, *(each.expr for each in drafts[-1].guard)))
    return joint is not ex.FALSE and may_hold(condition.expr, known_so_far())


def fail_if(condition: Any, what: str, instead: str) -> None:
    """Python would raise where the condition holds. `what` completes "the step …"."""
    if not is_possible(condition):
        return
    if draft := symbolic_draft():
        draft.check(term_of(negated(condition), t.BOOLEAN), what)
    else:
        clash = Clash(as_truth(condition).expr, 1, Raised(what, instead), _effect=Effect.STOPS, _place=here())
        drafts[-1].forbid(NO_CELL, clash)
        drafts[-1]._raises.append(clash.under(drafts[-1]._scope))


def state_now() -> object:
    """To notice a change. Ranges are left out, since `only_if` may widen that of a cell which keeps its value."""
    if draft := symbolic_draft():
        return draft.state, len(draft.writes)
    cells = drafts[-1].cells
    return {at: (cells[at].op, cells[at].args, cells[at].value) for at in drafts[-1].assigned}, drafts[-1]._time


def effects() -> object:
    return state_now(), len(drafts[-1].guard)
