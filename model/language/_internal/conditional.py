"""Parts of a step that take effect in some states only, for code that runs the functions of others."""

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
    """What is assigned or required inside applies only in the states where the condition holds."""
    draft = draft_of("only_if")
    test = condition.expr
    cells = list(draft.cells)
    guards = len(draft.guard)
    reliances = len(draft.reliances)
    unread = {leaf: list(found) for leaf, found in draft._faults.unread.items()}
    draft._failed_before.append(draft._faults.failed(known_so_far))
    draft.guard.append(Condition(test, here()))
    outer = draft._scope
    draft._scope = ex.conjunction((draft._scope, test))
    try:
        yield
    except Impossible:
        draft.is_ruled_out = draft.impossible = False
        draft.cells[:] = cells
        del draft.guard[guards:], draft._failed_before[guards:], draft.reliances[reliances:]
        draft.require(~condition)
    else:
        known = known_so_far() if draft.reliances[reliances:] else {}
        draft._faults.failed(known_so_far)  # while the facts still include the condition
        del draft._failed_before[guards]
        draft.reliances[reliances:] = [each for each in draft.reliances[reliances:] if not each.is_met(known)]
        for leaf in draft.assigned:
            draft.cells[leaf] = ex.choose(test, draft.cells[leaf], cells[leaf])
        draft.guard[guards:] = [
            replace(each, expr=ex.disjunction((ex.negate(test), each.expr)), formula=None)
            for each in draft.guard[guards + 1 :]
        ]
    draft._scope = outer
    for leaf, found in unread.items():  # a read inside says nothing about the other states
        draft._faults.unread[leaf] = list(dict.fromkeys((*found, *draft._faults.unread.get(leaf, ()))))


@or_symbolic
@contextmanager
def unguarded(state: Any) -> Iterator[None]:
    """`require` has no effect inside. For an initial state, whose cells are constants."""
    draft = draft_of("unguarded")
    draft._domains = [leaf.domain for leaf in leaves_of(state._domain)]
    was = draft.ignores_guards
    draft.ignores_guards = True
    try:
        yield
    finally:
        draft.ignores_guards = was


@or_symbolic
@contextmanager
def unless_it_needs_its_guard() -> Iterator[None]:
    """Inside `unguarded`: undoes a part that goes past a false guard, and reads or assigns out of range."""
    draft = draft_of("unguarded")
    saved = _copied(vars(draft))
    faults = _copied(vars(draft._faults))
    ignored = draft._guards_ignored
    errors = _errors(draft)
    try:
        yield
    except ModelError:
        if draft._guards_ignored == ignored:
            raise
    else:
        if draft._guards_ignored == ignored or _errors(draft) == errors:
            return
    vars(draft).update(saved)
    vars(draft._faults).update(faults)


def _errors(draft: Draft) -> int:
    faults = draft._faults
    clashes = (*faults.reported.values(), *faults.unread.values(), *faults._outside.values())
    outside = sum(not domain.covers(*span(cell, {})) for cell, domain in zip(draft.cells, draft._domains, strict=True))
    unmet = sum(not each.is_met({}) for each in draft.reliances)
    return outside + unmet + len(draft.reads) + len(faults.overflows) + sum(map(len, clashes))


def _copied(value: Any) -> Any:
    """Containers are copied, and what they hold is shared."""
    if isinstance(value, dict):
        return {key: _copied(each) for key, each in value.items()}
    return value.copy() if isinstance(value, list | set) else value
