"""Lets a model's action have an `if` on the state, although its Python runs only once for all states.

That one run computes with formulas, and records its effects in a `Draft`. So the block under `if c:` always runs, and
`only_if(c)` makes each effect conditional:

    In the block      Recorded in    Under `only_if(c)`
    state.x = 1       `cells`        x becomes `1 if c else x`.
    require(p)        `guard`        p becomes "c implies p".
    state.m[k] = 1    `reliances`    "k is a valid key" is dropped if c proves it.
    state.log.pop()   `_faults`      The error "the log is empty" counts only where c holds.

The other two context managers help to build an initial state. If A is the leader from the start, a user's handler for
elections is run as though A had just been elected. That election is a given, so no `require` may refuse it.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from tidegauge.model.errors import ModelError
from tidegauge.model.language.ranges import span
from tidegauge.model.language.scalars import Truth
from tidegauge.model.language.shapes import leaves_of
from tidegauge.model.language.staging.draft import Draft, Impossible, draft_of, or_symbolic


@or_symbolic
@contextmanager
def only_if(condition: Truth) -> Iterator[None]:
    """Apply what the block assigns or requires only in the states where the condition holds."""
    draft = draft_of("only_if")
    start = draft._begin_block(condition)
    try:
        yield
    except Impossible:
        draft._abandon_block(start)
    else:
        draft._end_block(start)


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
    snapshot = draft._snapshot()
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
    draft._restore(snapshot)


def _count_possible_errors(draft: Draft) -> int:
    """Return a number that grows with each value out of range, read of a missing entry, or other recorded error."""
    faults = draft._faults
    # These are the definite mistakes, the wrong values not yet read, and the out-of-range values that were used.
    error_lists = (*faults.reported.values(), *faults.unread.values(), *faults._outside.values())
    out_of_range_count = sum(
        not domain.covers(*span(cell, {})) for cell, domain in zip(draft.cells, draft._domains, strict=True)
    )
    unmet_count = sum(not reliance.is_met({}) for reliance in draft.reliances)
    return out_of_range_count + unmet_count + len(draft.reads) + len(faults.overflows) + sum(map(len, error_lists))
