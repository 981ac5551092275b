"""From the draft of an action to a step: its updates, and whether ranges show that they are well defined."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from tidegauge.model.errors import ModelError
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.clashes import NO_CELL, Clash, error_text
from tidegauge.model.language._internal.draft import Draft, Reliance
from tidegauge.model.language._internal.faults import may_hold
from tidegauge.model.language.domains import BOOL, INT, Leaf, Record, shown_outside
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.gaps import gap_below
from tidegauge.model.language.protocol import (
    Step,
    Update,
)
from tidegauge.model.language.ranges import Known, facts, span
from tidegauge.model.language.shapes import leaves_of


def step_of(record: Record, draft: Draft, name: str, arguments: tuple[int, ...]) -> Step:
    known = facts(condition.expr for condition in draft.guard)
    check_reliances(draft, known)
    leaves = leaves_of(record)
    errors = _by_carrier(possible_errors(draft, leaves, known), leaves)
    changed = sorted({*errors, *(n for n in draft.assigned if not _unchanged(draft.cells[n], n))})
    known = draft._faults.trusted(known)
    updates = tuple(
        _failing(draft, number, leaves[number], errors[number])
        if number in errors
        else _update(draft, number, leaves[number], known)
        for number in changed
    )
    guard = tuple(
        each if failed is ex.FALSE else replace(each, expr=ex.disjunction((failed, each.expr)), formula=None)
        for each, failed in zip(draft.guard, draft._failed_before, strict=True)
    )
    choices = tuple(dict.fromkeys(draft.choices))
    return Step(0, name, arguments, guard, updates, choices=choices, _overwritten=tuple(draft._overwritten))


def possible_errors(draft: Draft, leaves: tuple[Leaf, ...], known: Known) -> list[tuple[int, Clash]]:
    """The clashes that ranges do not rule out, each with its cell."""
    found = [(NO_CELL, each) for each in draft.clashes.get(NO_CELL, ()) if draft._faults.is_possible(each, known)]
    for number in draft.assigned:
        found += [
            (number, each) for each in draft._faults.of(number, draft.cells[number], leaves[number].domain, known)
        ]
    return found


def _by_carrier(errors: list[tuple[int, Clash]], leaves: tuple[Leaf, ...]) -> dict[int, list[tuple[int, Clash]]]:
    """The errors by the cell that signals them. A Boolean has no value outside its domain, so the cells that the error
    depends on stand in for it, which keeps a symmetric protocol symmetric."""
    found: dict[int, list[tuple[int, Clash]]] = {}
    for number, clash in errors:
        carriers = [number]
        if number == NO_CELL or leaves[number].domain.sort == BOOL:
            able = [n for n, leaf in enumerate(leaves) if leaf.domain.sort != BOOL]
            carriers = sorted(set(able).intersection(ex.cells_read(clash.occurs))) or able
        if not carriers:
            what = f"there may be a state in which this {error_text(clash.what, number, leaves)}"
            raise ModelError(what, where=clash._place, instead="Rule that out first")
        for carrier in carriers:
            found.setdefault(carrier, []).append((number, clash))
    return found


def _failing(draft: Draft, number: int, leaf: Leaf, errors: list[tuple[int, Clash]]) -> Update:
    outside = ex.constant(leaf.domain.low - 1, leaf.domain.sort)
    value = ex.choose(ex.disjunction(each.occurs for _, each in errors), outside, draft.cells[number])
    texts = tuple((each.occurs, each.what) for _, each in errors)
    sites = tuple((cell, each._place) for cell, each in errors)
    return Update(number, value, draft.assigned.get(number, sites[0][1]), proved=False, errors=texts, _sites=sites)


def _update(draft: Draft, number: int, leaf: Leaf, known: Known) -> Update:
    value = draft.cells[number]
    place = draft.assigned[number]
    if leaf.domain.covers(value.low, value.high):
        return Update(number, value, place, proved=True)
    low, high = span(value, known)
    if low <= high and (high < leaf.domain.low or leaf.domain.high < low):
        shown = shown_outside(leaf.domain, low) if low == high else f"{low}..{high}"
        raise ModelError(f"{shown} is assigned to {leaf.path}, which ranges over {leaf.domain}", where=place)
    return Update(number, value, place, leaf.domain.covers(low, high))


def check_reliances(draft: Draft, known: Known) -> None:
    for use in draft._followed:
        use.want_unambiguous()
    for relied in draft.reliances:
        _want_inside(relied, known)


def _want_inside(relied: Reliance, known: Known) -> None:
    if relied.is_met(known):
        return
    low, high = span(relied.value, known)
    outside = low if low < relied.domain.low else high
    verb = "is" if relied.value.is_constant else "may be"
    test = "it is in range" if relied.domain.sort == INT else "it is not none"
    raise ModelError(
        f"{relied.what} {verb} {shown_outside(relied.domain, outside)}, which is outside {relied.domain}",
        where=relied.place,
        instead=relied.instead or f"Put this under `if` or `with when(...):`, with the condition that {test}",
    )


def want_no_gap(draft: Draft, values: Iterable[Expr], known: Known) -> None:
    def is_ruled_out(number: int, there: Known) -> bool:
        read = draft.reads[number - 1]
        if read.value.is_constant:  # such as the none of a computed set, which `s.has(x)` rules out in every case
            cases = (each for each, (low, _) in there.items() if each.op is ex.Op.OR and low == 1)
            if not all(may_hold(each, there) for each in cases):
                return True
        return read.is_met(there)

    found = gap_below(values, known, is_ruled_out)
    if found is not None:
        number, known_there = found
        _want_inside(draft.reads[number - 1], known_there)


def _unchanged(value: Expr, number: int) -> bool:
    return value.op is ex.Op.READ and value.value == number
