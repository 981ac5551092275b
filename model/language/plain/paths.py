"""Lets a piece of the user's code take effect, or fail, only in the states in which Python would reach it.

In `len(log) > 0 and log[0] == x`, staging cannot know whether the log is empty, and must run the right side anyway.
`run_if` runs that side under the path condition `len(log) > 0`. Reading `log[0]` is an error for an empty log, but
`fail_if` sees that the path rules this out, and records nothing. The package builds `if` and loops in the same way.

Most functions have two branches, because there are two kinds of run:

    fixed sizes     for a search; a condition has its formula in `expr`, built with the module `ex`
    unknown sizes   for a proof for all sizes; the formula is in `_term`, built with the module `t`

`is_symbolic(value)` and `symbolic_draft()` detect the second kind, and `wrap` turns a term into a value for the user's
code. In either kind, a condition may also be a Python bool, which `negated`, `both` and `either` allow for.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final, NoReturn

from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language import expr as ex
from tidegauge.model.language.parts import Branch
from tidegauge.model.language.scalars import Truth, as_truth
from tidegauge.model.language.staging.clashes import NO_CELL, Clash, Effect, Raised
from tidegauge.model.language.staging.conditional import only_if
from tidegauge.model.language.staging.draft import Impossible, drafts, known_so_far, require, symbolic_draft
from tidegauge.model.language.staging.source_location import here, instruction
from tidegauge.model.language.staging.step_errors import may_hold
from tidegauge.model.language.symbolic import terms as t
from tidegauge.model.language.symbolic.scalars import Refused, term_of, wrap
from tidegauge.model.language.values.sizeless import is_symbolic

#: What `run_if` returns for code that is never reached, or never gets to its end.
DISABLED: Final[Any] = object()


def refuse(what: str, instead: str, where: SourceLocation | None = None) -> NoReturn:
    """Reject the user's code. With unknown bounds, the function is first retried with its small loops unrolled."""
    draft = symbolic_draft()
    # `sites` has the variables of the loops of known length. An error that names them makes the caller run those loops
    # value by value, which may avoid the problem.
    error = Refused(what, instead, *draft.sites) if draft else ModelError(what, instead=instead)
    error.where = where or here()
    raise error


def fold_condition(condition: Any) -> Any:
    """Return a Python bool if the condition is constant, and otherwise the symbolic condition."""
    if isinstance(condition, bool):
        return condition
    if is_symbolic(condition):
        # A comparison of bounds, such as `log_size > 2`, has a mark that makes it refuse `~`. Wrapping its term anew
        # drops the mark, so that `only_if` can negate the condition.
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
    """Run code whose effects count only where the condition holds. Return its result, or `DISABLED`.

    A `require` that always fails ends the code by raising `Impossible`. There are two cases:

        if c: state.n = 1; require(False)         The block is undone, and the action requires `not c`.
        if c: state.n = log[0]; require(False)    The error for an empty log must still be reported. So `require` has
                                                  put False in the guard, and the block is kept, conditional on c.

    With unknown sizes, errors survive the undoing, so every such block is undone.
    """
    if isinstance(condition := fold_condition(condition), bool):
        return run() if condition else DISABLED
    with only_if(condition):
        try:
            return run()
        except Impossible:
            can_be_undone = drafts[-1].is_ruled_out  # set by `require` in the first case
            if can_be_undone:
                raise  # `only_if` catches this, and undoes the block
    return DISABLED


def note_branches(test: Any) -> None:
    """Record the states in which each side of a user's `if` is taken, so that a check can look for a run to it."""
    place, offset = instruction()
    if place is None or symbolic_draft():
        return
    draft = drafts[-1]
    for is_true, condition in ((True, test), (False, negated(test))):
        draft.branches.append(
            (Branch(place, offset, is_true), ex.conjunction((draft._scope, as_truth(condition).expr)))
        )


def require_condition(condition: Any) -> None:
    """Let the action run only in the states where the condition holds."""
    if isinstance(condition, bool):
        # A bool normally counts as `fixed` by the arguments, as when a broker would fetch from itself, which silences
        # the warning about an action that never runs. This bool may stem from the ranges of the state instead.
        condition = Truth(as_truth(condition).formula, fixed=False)
    require(condition)


def is_possible(condition: Any) -> bool:
    """Return False if the guard and the path condition so far plainly rule the condition out."""
    if isinstance(condition := fold_condition(condition), bool):
        return condition
    if draft := symbolic_draft():
        # `_scope` is the path condition. Equal terms are the same object, so the conjunction stays the same if the
        # negation is already among the assumptions.
        assumptions = t.both(*draft.guard, draft._scope)
        return t.both(assumptions, t.negate(condition._term)) is not assumptions
    # With fixed sizes, `only_if` keeps the path condition in the guard while its block runs, so the guard says it all.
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
        # A `Clash` is an error that occurs where an expression has some value: here, where the condition is 1. `STOPS`
        # says that Python would not go on, so no later `require` can excuse it.
        clash = Clash(as_truth(condition).expr, 1, Raised(what, instead), _effect=Effect.STOPS, _place=here())
        # If this is an action, the error is reported as one of the whole step, and not of a variable (`NO_CELL`).
        drafts[-1].forbid(NO_CELL, clash)
        # If this is a property, it is rejected when an error in this list can occur.
        drafts[-1]._raises.append(clash.under(drafts[-1]._scope))


def fingerprint_state() -> object:
    """Return a value that compares unequal once the state has changed.

    It leaves out the ranges of expressions, since `only_if` may widen the range of a value that stays the same.
    """
    if draft := symbolic_draft():
        return draft.state, len(draft.writes)
    cells = drafts[-1].cells
    assigned_values = {cell: (cells[cell].op, cells[cell].args, cells[cell].value) for cell in drafts[-1].assigned}
    return assigned_values, drafts[-1]._aliases.time


def fingerprint_effects() -> object:
    """Return a value that also changes with the guard. Callers compare it before and after code that may only read."""
    return fingerprint_state(), len(drafts[-1].guard)
