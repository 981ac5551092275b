"""Context managers that make a block of an action take effect in some states only, or ignore its guards.

An action runs once for all states, on a `Draft` that collects its guard and an expression for each cell of the state.
So a conditional block always runs, and its effects are made conditional afterwards. Under `only_if(c)`, `state.x = 1`
becomes `x = 1 if c else x`, and `require(p)` becomes "c implies p". Both `when` and a plain `if` are built on this.

`@or_symbolic` hands a call over to the draft of `_symbolic` when the model is staged with unknown bounds.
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
    old_cells = list(draft.cells)
    guard_count = len(draft.guard)
    reliance_count = len(draft.reliances)
    # `_faults` tracks the model errors that occur in some states. Some wrong values count only once they are read.
    unread_errors = {leaf: list(errors) for leaf, errors in draft._faults.unread.items()}
    # The condition joins the guard while the block runs, so that interval analysis can use it. Each conjunct of the
    # guard has an entry in `_failed_before`: the states in which an error precedes it, which it must not disable.
    draft._failed_before.append(draft._faults.failed(known_so_far))
    draft.guard.append(Condition(test, here()))
    # `_scope` restricts the errors that the block records to the states in which it runs.
    outer_scope = draft._scope
    draft._scope = ex.conjunction((draft._scope, test))
    try:
        yield
    except Impossible:
        # A `require` in the block always fails. Undo the block, and enable the step only where it is skipped.
        draft.is_ruled_out = draft.impossible = False
        draft.cells[:] = old_cells
        del draft.guard[guard_count:], draft._failed_before[guard_count:], draft.reliances[reliance_count:]
        draft.require(~condition)
    else:
        # A reliance is an obligation that a value is in range. Discharge those that the condition implies.
        known_ranges = known_so_far() if draft.reliances[reliance_count:] else {}
        # This call discards the pending errors that the guard rules out.
        draft._faults.failed(known_so_far)  # while the facts still include the condition
        del draft._failed_before[guard_count]
        draft.reliances[reliance_count:] = [
            reliance for reliance in draft.reliances[reliance_count:] if not reliance.is_met(known_ranges)
        ]
        for leaf in draft.assigned:
            draft.cells[leaf] = ex.choose(test, draft.cells[leaf], old_cells[leaf])
        # Remove the condition from the guard, and make it the premise of each conjunct that the block added.
        draft.guard[guard_count:] = [
            replace(conjunct, expr=ex.disjunction((ex.negate(test), conjunct.expr)), formula=None)
            for conjunct in draft.guard[guard_count + 1 :]
        ]
    draft._scope = outer_scope
    for leaf, errors in unread_errors.items():  # a read inside says nothing about the other states
        draft._faults.unread[leaf] = list(dict.fromkeys((*errors, *draft._faults.unread.get(leaf, ()))))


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
    """Inside `unguarded`, undo the block if it goes past a false guard and also reads or assigns out of range."""
    draft = draft_of("unguarded")
    saved_draft = _copy_containers(vars(draft))
    saved_faults = _copy_containers(vars(draft._faults))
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
    vars(draft).update(saved_draft)
    vars(draft._faults).update(saved_faults)


def _count_possible_errors(draft: Draft) -> int:
    """Return a number that grows with each value out of range, read of a missing entry, or other recorded error."""
    faults = draft._faults
    error_lists = (*faults.reported.values(), *faults.unread.values(), *faults._outside.values())
    out_of_range_count = sum(
        not domain.covers(*span(cell, {})) for cell, domain in zip(draft.cells, draft._domains, strict=True)
    )
    unmet_count = sum(not reliance.is_met({}) for reliance in draft.reliances)
    return out_of_range_count + unmet_count + len(draft.reads) + len(faults.overflows) + sum(map(len, error_lists))


def _copy_containers(value: Any) -> Any:
    """Copy nested dicts, and the lists and sets in them. All other objects are shared."""
    if isinstance(value, dict):
        return {key: _copy_containers(entry) for key, entry in value.items()}
    return value.copy() if isinstance(value, list | set) else value
