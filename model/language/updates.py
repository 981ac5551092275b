"""From the draft of an action to a step: its updates, and whether ranges show that they are well defined."""

from __future__ import annotations

from collections.abc import Iterable

from tidegauge.model.errors import ModelError
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import INT, Leaf, Record, shown_outside
from tidegauge.model.language.draft import Draft, Reliance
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
    changed = sorted(n for n in draft.assigned if not _unchanged(draft.cells[n], n) or draft.errors(n, known))
    updates = tuple(_update(draft, number, leaves[number], known) for number in changed)
    return Step(0, name, arguments, tuple(draft.guard), updates, choices=tuple(dict.fromkeys(draft.choices)))


def _update(draft: Draft, number: int, leaf: Leaf, known: Known) -> Update:
    value, place = draft.cells[number], draft.assigned[number]
    if errors := draft.errors(number, known):
        outside = ex.constant(leaf.domain.low - 1, value.sort)
        value = ex.choose(ex.disjunction(occurs for occurs, _ in errors), outside, value)
        return Update(number, value, place, proved=False, errors=errors)
    if leaf.domain.covers(value.low, value.high):
        return Update(number, value, place, proved=True)
    low, high = span(value, known)
    if low <= high and (high < leaf.domain.low or leaf.domain.high < low):
        shown = shown_outside(leaf.domain, low) if low == high else f"{low}..{high}"
        raise ModelError(f"{shown} is assigned to {leaf.path}, which ranges over {leaf.domain}", where=place)
    return Update(number, value, place, leaf.domain.covers(low, high))


def check_reliances(draft: Draft, known: Known) -> None:
    for relied in draft.reliances:
        _want_inside(relied, known)


def _want_inside(relied: Reliance, known: Known) -> None:
    if relied.is_met(known):
        return
    low, high = span(relied.value, known)
    outside = low if low < relied.domain.low else high
    verb = "is" if relied.value.is_constant else "may be"
    first = "First require that it is in range" if relied.domain.sort == INT else "First require(value.is_some)"
    raise ModelError(
        f"{relied.what} {verb} {shown_outside(relied.domain, outside)}, which is outside {relied.domain}",
        where=relied.place,
        instead=relied.instead or first,
    )


def want_no_gap(draft: Draft, values: Iterable[Expr], known: Known) -> None:
    found = gap_below(values, known, lambda number, facts: draft.reads[number - 1].is_met(facts))
    if found is not None:
        number, known_there = found
        _want_inside(draft.reads[number - 1], known_there)


def _unchanged(value: Expr, number: int) -> bool:
    return value.op is ex.Op.READ and value.value == number
