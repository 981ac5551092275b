"""Turns the notes from one symbolic run of an action into a `Step`: a guard, and the updates of the state.

    require(state.n < 3)
    state.n = state.n + 1

For n in 0..3, this gives the guard `n < 3` and one update. The guard narrows n to 0..2, so the update is marked as
`proved` to stay in range. Without the guard, a search would check its range whenever the step is taken.

That range check is the only way in which a search notices a model error. So any other error that occurs in some states
only (a `Clash`), such as popping from an empty list, is signalled by assigning an out-of-range value in those states.

`staging` calls `step_of` with the notes, a `Draft`. If n is cell 0, then `draft.cells[0]` is `n + 1`,
`draft.assigned[0]` is that source line, and `leaves[0]` has n's name and domain.

`facts` turns the guard into a dict of `Known` ranges, here with `n: (0, 2)`. A condition counts as 0 or 1, so the dict
also has `n < 3: (1, 1)`. From those ranges, `span` bounds `n + 1` to 1..3.

An invalid key, as in `logs[leader]` without a leader, has no cell that could go out of range. So the model is refused
unless the ranges rule that out: by `check_reliances` for assignments, and by `want_no_gap` for reads. Plain
Python records such a key as a `Clash` instead.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from tidegauge.model.errors import ModelError
from tidegauge.model.language import expr as ex
from tidegauge.model.language.calls.roles import get_written_name
from tidegauge.model.language.domains import BOOL, INT, Leaf, Record, shown_outside
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.missing_values import gap_below
from tidegauge.model.language.plain.files import name_branch_statements
from tidegauge.model.language.protocol import (
    Step,
    Update,
)
from tidegauge.model.language.ranges import Known, facts, span
from tidegauge.model.language.shapes import leaves_of
from tidegauge.model.language.staging.clashes import NO_CELL, Clash, error_text
from tidegauge.model.language.staging.draft import Draft, Reliance
from tidegauge.model.language.staging.step_errors import may_hold


def step_of(record: Record, draft: Draft, name: str, arguments: tuple[int, ...]) -> Step:
    """Build the step of the action `name` with these arguments. `record` is the type of the whole state."""
    known_ranges = facts(condition.expr for condition in draft.guard)
    check_reliances(draft, known_ranges)
    leaves = leaves_of(record)
    errors = _group_by_signalling_cell(possible_errors(draft, leaves, known_ranges), leaves)
    # A cell needs an update if it gets a new value, or if it must signal an error.
    changed_cells = sorted(
        {*errors, *(index for index in draft.assigned if not _is_unchanged(draft.cells[index], index))}
    )
    # In `log.pop(); require(ready)`, a false `ready` must not hide a pop from an empty log. Such a step has to run even
    # then, to signal the error. Its updates cannot assume the guard, so `trusted` returns no ranges for it.
    known_ranges = draft._faults.trusted(known_ranges)
    updates = tuple(
        _make_signalling_update(draft, cell, leaves[cell], errors[cell])
        if cell in errors
        else _make_update(draft, cell, leaves[cell], known_ranges, is_derived=get_written_name(name) != name)
        for cell in changed_cells
    )
    # To let that step run, `ready` becomes "the action has failed before this line, or `ready`". The condition's
    # `formula`, the structure that the user wrote, then no longer matches and is dropped.
    guard = tuple(
        conjunct
        if has_failed is ex.FALSE
        else replace(conjunct, expr=ex.disjunction((has_failed, conjunct.expr)), formula=None)
        for conjunct, has_failed in zip(draft.guard, draft._failed_before, strict=True)
    )
    # Neither of these affects what the step does. Coverage reports count the branches, and the lines of overwritten
    # assignments show whether a user's code has touched a cell.
    branch_conditions = tuple(dict.fromkeys(draft.choices))
    overwritten_lines = tuple(draft._overwritten)
    # The step's number is 0 until `staging` numbers all steps.
    return Step(
        0,
        name,
        arguments,
        guard,
        updates,
        choices=branch_conditions,
        _branches=tuple(dict.fromkeys(draft.branches)),
        _overwritten=overwritten_lines,
    )


def possible_errors(draft: Draft, leaves: tuple[Leaf, ...], known: Known) -> list[tuple[int, Clash]]:
    """List the errors that interval analysis does not rule out, each with the number of its cell."""
    # First come the errors that belong to no cell, and then those of each assigned cell. `_faults.of` leaves out an
    # error that the cell's own range check is sure to catch.
    errors = [(NO_CELL, clash) for clash in draft.clashes.get(NO_CELL, ()) if draft._faults.is_possible(clash, known)]
    for cell in draft.assigned:
        errors += [(cell, clash) for clash in draft._faults.of(cell, draft.cells[cell], leaves[cell].domain, known)]
    return errors


def _group_by_signalling_cell(
    errors: list[tuple[int, Clash]], leaves: tuple[Leaf, ...]
) -> dict[int, list[tuple[int, Clash]]]:
    """Group the errors by the cell that will signal them.

    A Boolean has no value outside its domain, and some errors have no cell. Such an error is signalled by all the
    non-Boolean cells that its condition reads or, failing that, by all there are. One fixed cell would not do: if it
    were replica A's, the steps of A and B would no longer mirror each other, and searches could not use that symmetry.
    """
    errors_by_cell: dict[int, list[tuple[int, Clash]]] = {}
    for cell, clash in errors:
        signalling_cells = [cell]
        if cell == NO_CELL or leaves[cell].domain.sort == BOOL:
            non_boolean_cells = [index for index, leaf in enumerate(leaves) if leaf.domain.sort != BOOL]
            signalling_cells = (
                sorted(set(non_boolean_cells).intersection(ex.cells_read(clash.occurs))) or non_boolean_cells
            )
        if not signalling_cells:
            problem = f"there may be a state in which this {error_text(clash.what, cell, leaves)}"
            raise ModelError(problem, where=clash._place, instead="Rule that out first")
        for signalling_cell in signalling_cells:
            errors_by_cell.setdefault(signalling_cell, []).append((cell, clash))
    return errors_by_cell


def _make_signalling_update(draft: Draft, cell: int, leaf: Leaf, errors: list[tuple[int, Clash]]) -> Update:
    """Build an update that goes below the cell's domain where an error occurs, with what a report needs to name it."""
    invalid_value = ex.constant(leaf.domain.low - 1, leaf.domain.sort)
    value = ex.choose(ex.disjunction(clash.occurs for _, clash in errors), invalid_value, draft.cells[cell])
    texts = tuple((clash.occurs, clash.what) for _, clash in errors)
    sites = tuple((error_cell, clash._place) for error_cell, clash in errors)
    # If the action does not assign this cell, the update gets the line of the first error.
    return Update(cell, value, draft.assigned.get(cell, sites[0][1]), proved=False, errors=texts, _sites=sites)


def _make_update(draft: Draft, cell: int, leaf: Leaf, known_ranges: Known, is_derived: bool) -> Update:
    """Build an ordinary update. Raise `ModelError` if its value is always out of range.

    A step that `is_derived` from an `await` exists also for arguments that no caller sends, so only a run can fail.
    """
    value = draft.cells[cell]
    location = draft.assigned[cell]
    if leaf.domain.covers(value.low, value.high):
        return Update(cell, value, location, proved=True)
    # Try again with the ranges that the guard implies. Refuse the value if they put it wholly outside the domain.
    # An empty range (low > high) is no error: it means that the guard never holds.
    low, high = span(value, known_ranges)
    if not is_derived and low <= high and (high < leaf.domain.low or leaf.domain.high < low):
        value_text = shown_outside(leaf.domain, low) if low == high else f"{low}..{high}"
        raise ModelError(f"{value_text} is assigned to {leaf.path}, which ranges over {leaf.domain}", where=location)
    return Update(cell, value, location, leaf.domain.covers(low, high))


def check_reliances(draft: Draft, known: Known) -> None:
    """Raise `ModelError` for an ambiguous reference, or for a `Reliance` that is not proved."""
    draft._aliases.require_unambiguous_reads()
    for reliance in draft.reliances:
        _require_in_range(reliance, known)


def _require_in_range(reliance: Reliance, known_ranges: Known) -> None:
    if reliance.is_met(known_ranges):
        return
    low, high = span(reliance.value, known_ranges)
    invalid_code = low if low < reliance.domain.low else high
    verb = "is" if reliance.value.is_constant else "may be"
    suggested_test = "it is in range" if reliance.domain.sort == INT else "it is not none"
    raise ModelError(
        f"{reliance.what} {verb} {shown_outside(reliance.domain, invalid_code)}, which is outside {reliance.domain}",
        where=reliance.place,
        instead=reliance.instead
        or f"Put this under {name_branch_statements(reliance.place)}, with the condition that {suggested_test}",
    )


def want_no_gap(draft: Draft, values: Iterable[Expr], known: Known) -> None:
    """Raise `ModelError` if one of the values may depend on reading a map with an invalid key.

    If `leader` may be none, the expression for `logs[leader]` has a placeholder for that case, called a gap. The gap is
    harmless if the read counts only under a condition such as `leader != none`.
    """

    def is_ruled_out(gap_number: int, local_ranges: Known) -> bool:
        # Gaps are numbered from 1. A read finds its entry if its key (`value`) is in the map's domain (`is_met`).
        read = draft.reads[gap_number - 1]
        # Conditions can narrow a variable key into range, but not a constant one, such as -1. That read is harmless
        # only if it is never reached, as under `n == 1` and `n < 1 or n > 1`. Narrowing ranges does not look into the
        # alternatives of an `or`, so test each `or` that is known to be true here.
        if read.value.is_constant:
            true_disjunctions = (
                condition for condition, (low, _) in local_ranges.items() if condition.op is ex.Op.OR and low == 1
            )
            if not all(may_hold(condition, local_ranges) for condition in true_disjunctions):
                return True
        return read.is_met(local_ranges)

    # `gap_below` looks for a gap that can affect a value, and passes the ranges that the conditions around it imply.
    reachable_gap = gap_below(values, known, is_ruled_out)
    if reachable_gap is not None:
        gap_number, ranges_at_gap = reachable_gap
        _require_in_range(draft.reads[gap_number - 1], ranges_at_gap)


def _is_unchanged(value: Expr, cell: int) -> bool:
    return value.op is ex.Op.READ and value.value == cell
