"""Lets a model's action have an `if` on the state, although its Python runs only once for all states.

That one run computes with formulas, and records its effects in a `Draft`. So the block under `if c:` always runs, and
`only_if(c)` makes each effect conditional:

    In the block      Recorded in the draft's                              Under `only_if(c)`
    state.x = 1       `cells`, a formula for each scalar (leaf)            x becomes `1 if c else x`.
    require(p)        `guard`, the conditions for the step to run          p becomes "c implies p".
    state.m[k] = 1    `reliances`, demands such as "k is a valid key"      The demand is dropped if c proves it.
    state.log.pop()   `_faults`, mistakes such as "the log is empty"       The mistake counts only where c holds.

A `require` must not hide an earlier mistake by disabling the step. So for each entry of `guard`, the list
`_failed_before` has the states in which the action has gone wrong by then. The two lists must stay aligned.

The other two context managers help to build an initial state. If A is the leader from the start, a user's handler for
elections is run as though A had just been elected. That election is a given, so no `require` may refuse it.

`@or_symbolic` switches to another implementation if the model's sizes are unknown, as in a proof for all sizes.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from typing import Any

from tidegauge.model.errors import ModelError
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.draft import Draft, Impossible, draft_of, known_so_far, or_symbolic
from tidegauge.model.language._internal.source_location import here
from tidegauge.model.language.parts import Condition
from tidegauge.model.language.ranges import span
from tidegauge.model.language.scalars import Truth
from tidegauge.model.language.shapes import leaves_of


@or_symbolic
@contextmanager
def only_if(condition: Truth) -> Iterator[None]:
    """Apply what the block assigns or requires only in the states where the condition holds."""
    draft = draft_of("only_if")
    test = condition.expr
    # Remember the draft as it is, to tell later what the block has added.
    old_cells = list(draft.cells)
    guard_count = len(draft.guard)
    reliance_count = len(draft.reliances)
    unread_errors = {leaf: list(errors) for leaf, errors in draft._faults.unread.items()}
    # Put the condition in the guard for now, so that under `if k < 3` the range of k is known (`known_so_far`).
    draft._failed_before.append(draft._faults.failed(known_so_far))
    draft.guard.append(Condition(test, here()))
    # `_scope` restricts the errors that the block records to the states in which it runs.
    outer_scope = draft._scope
    draft._scope = ex.conjunction((draft._scope, test))
    try:
        yield
    except Impossible:
        # The block has a `require` that always fails, which has set these flags to drop the whole step. But
        # `if c: require(False)` only means `require(not c)`, so undo the block and require that.
        draft.is_ruled_out = draft.impossible = False
        # `_faults` is not undone, since mistakes before that `require` did happen.
        draft.cells[:] = old_cells
        del draft.guard[guard_count:], draft._failed_before[guard_count:], draft.reliances[reliance_count:]
        draft.require(~condition)
    else:
        _drop_checks_proved_by_guard(draft, first_reliance=reliance_count)
        _make_block_conditional(draft, test, old_cells, test_index=guard_count)
    draft._scope = outer_scope
    # A wrong value that was stored in x before the block derails the action only once x is read. If the block has read
    # x, that error has left the list `unread`. But x is still unread where the block is skipped, so list it again.
    for leaf, errors in unread_errors.items():
        draft._faults.unread[leaf] = list(dict.fromkeys((*errors, *draft._faults.unread.get(leaf, ()))))


def _drop_checks_proved_by_guard(draft: Draft, first_reliance: int) -> None:
    """Settle what the block's condition proves, while that condition is still in the guard.

    For example, `state.m[k] = 1` adds a reliance, a demand that k is a valid key, which `if k < 3` may meet.
    """
    block_reliances = draft.reliances[first_reliance:]
    known_ranges = known_so_far() if block_reliances else {}
    # The result is not needed. The call also forgets the suspected mistakes that the guard rules out.
    draft._faults.failed(known_so_far)
    draft.reliances[first_reliance:] = [reliance for reliance in block_reliances if not reliance.is_met(known_ranges)]


def _make_block_conditional(draft: Draft, test: ex.Expr, old_cells: list[ex.Expr], test_index: int) -> None:
    """Take `test` out of the guard, and let the block's assignments and requirements apply only where it holds."""
    for leaf in draft.assigned:
        draft.cells[leaf] = ex.choose(test, draft.cells[leaf], old_cells[leaf])
    del draft._failed_before[test_index]
    # A `formula` has a condition's structure as the user wrote it, which no longer matches the new expression.
    draft.guard[test_index:] = [
        replace(conjunct, expr=ex.disjunction((ex.negate(test), conjunct.expr)), formula=None)
        for conjunct in draft.guard[test_index + 1 :]
    ]


@or_symbolic
@contextmanager
def unguarded(state: Any) -> Iterator[None]:
    """Ignore `require` in the block. This is for building an initial state, whose cells are constants."""
    draft = draft_of("unguarded")
    # `_count_possible_errors` needs the domain of each cell.
    draft._domains = [leaf.domain for leaf in leaves_of(state._domain)]
    was_ignoring = draft.ignores_guards
    draft.ignores_guards = True
    try:
        yield
    finally:
        draft.ignores_guards = was_ignoring


@or_symbolic
@contextmanager
def unless_it_needs_its_guard() -> Iterator[None]:
    """Inside `unguarded`, undo a user's handler that goes wrong after a false `require` was ignored.

    For example, `require(state.n > 0); state.n -= 1` would otherwise take a counter from 0 to -1.
    """
    draft = draft_of("unguarded")
    snapshot = draft.snapshot()
    # The draft counts each ignored `require` that did not hold. If the count stays, any error is the block's own.
    ignored_before = draft._guards_ignored
    errors_before = _count_possible_errors(draft)
    try:
        yield
    except ModelError:
        if draft._guards_ignored == ignored_before:
            raise
    else:
        if draft._guards_ignored == ignored_before or _count_possible_errors(draft) == errors_before:
            return
    # The block has both passed a false `require` and gone wrong, so restore the draft.
    draft.restore(snapshot)


def _count_possible_errors(draft: Draft) -> int:
    """Return a number that grows with each value out of range, read of a missing entry, or other recorded error."""
    faults = draft._faults
    # These are the definite mistakes, the wrong values not yet read, and the out-of-range values that were used.
    error_lists = (*faults.reported.values(), *faults.unread.values(), *faults._outside.values())
    # `span` gives a formula's least and greatest value, and `{}` says that nothing further is known.
    out_of_range_count = sum(
        not domain.covers(*span(cell, {})) for cell, domain in zip(draft.cells, draft._domains, strict=True)
    )
    unmet_count = sum(not reliance.is_met({}) for reliance in draft.reliances)
    return out_of_range_count + unmet_count + len(draft.reads) + len(faults.overflows) + sum(map(len, error_lists))
