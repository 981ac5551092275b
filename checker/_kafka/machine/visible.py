"""`visible` has the record that was first committed at each offset. Lemmas need it; no step or property depends on it.

Each staging derives it from the copy's steps, and the audit compares the two. A typed machine reads it off the high
watermarks, which also serves a step that commits several records. A copy from 0.6.0 reads it off `acknowledged`, as
its stored traces and checkpoints have it.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import wraps
from typing import Any, Final

from tidegauge.model.language import copy_of, first, maximum, where
from tidegauge.model.language import expr as ex
from tidegauge.model.language._symbolic import Op
from tidegauge.model.language._symbolic.scalars import wrap
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.language.protocol import Protocol, Step, Update

VISIBLE: Final = "visible"


def with_visible(copy: Protocol, kafka: Protocol, is_typed: bool) -> Protocol:
    wider = replace(copy, variables={**copy.variables, VISIBLE: kafka.variables[VISIBLE]}, _hidden=(VISIBLE,))
    visible, named = wider.cells[len(copy.cells) :], {cell.path.names: cell for cell in copy.cells}
    records = [cell for cell in copy.cells if cell.path._variable == "acknowledged"]
    marks = [cell for cell in copy.cells if cell.path._variable == "replicas.high_watermark"]

    def commits(offset: int, then: Mapping[int, ex.Expr]) -> Iterator[tuple[ex.Expr, ex.Expr]]:
        """Each condition with its record. The last that holds counts."""
        at = ex.constant(offset)
        for number, each in () if is_typed else enumerate(records):
            yield ex.equal(then.get(each.number, each.read()), at), ex.constant(number)
        for mark in reversed(marks) if is_typed else ():
            record = named[*mark.path.names[:2], "log", str(offset), "id"]
            passes = ex.negate(ex.less(at, mark.read())), ex.less(at, then.get(mark.number, mark.read()))
            yield ex.conjunction(passes), then.get(record.number, record.read())

    def updates(step: Step) -> Iterator[Update]:
        then = {each.cell: each.value for each in step.updates}
        for offset, cell in enumerate(visible if any(each.number in then for each in records) else ()):
            found = none = ex.constant(cell.domain.low)
            for condition, record in commits(offset, then):
                found = ex.choose(condition, record, found)
            yield Update(cell.number, ex.choose(ex.equal(cell.read(), none), found, cell.read()), None, proved=True)

    steps = tuple(replace(step, updates=(*step.updates, *updates(step))) for step in copy.steps)
    return replace(wider, steps=steps, initial=tuple((*s, *(c.domain.low for c in visible)) for s in copy.initial))


def repeats_acknowledged(protocol: Protocol) -> ex.Expr:
    """The states in which it says no more than `acknowledged`, so that a report need not show it."""
    offsets, records = ([e for e in protocol.cells if e.path._variable == name] for name in (VISIBLE, "acknowledged"))
    return ex.conjunction(
        ex.equal(ex.equal(seen.read(), ex.constant(record)), ex.equal(at.read(), ex.constant(offset)))
        for offset, seen in enumerate(offsets)
        for record, at in enumerate(records)
    )


def noting_visible(action: ActionFunction, is_typed: bool) -> ActionFunction:
    """The same for the symbolic form."""

    def note(state: Any, start: Any, own: Any) -> None:
        def entry(at: Any, seen: Any) -> Any:
            return where(seen.is_none & (start <= at) & (at < own.high_watermark), own.log[at].id, seen)

        state.visible = state.visible.mapped(entry)

    def note_crowd(state: Any, before: Any) -> None:
        def commit(each: Any, at: Any) -> tuple[Any, Any]:
            own = state.replicas[each]
            return (before[each].high_watermark <= at) & (at < own.high_watermark), own.log[at].id

        def entry(at: Any, seen: Any) -> Any:
            return where(seen.is_none, first((commit(each, at) for each in before), otherwise=seen), seen)

        if (now := state.replicas._term).op is Op.PUT and now.args[0] is before._term:  # only one broker has changed
            note(state, before[wrap(now.args[1])].high_watermark, state.replicas[wrap(now.args[1])])
        else:
            state.visible = state.visible.mapped(entry)

    @wraps(action.function)
    def step(state: Any, *arguments: Any, **rules: Any) -> None:
        acknowledged, before = copy_of(state.acknowledged), copy_of(state.replicas)
        action.function(state, *arguments, **rules)
        if (now := state.acknowledged)._term is acknowledged._term:
            return
        if before._domain.key._is_crowd:
            note_crowd(state, before)
            return
        for each in list(before) if is_typed else ():
            note(state, before[each].high_watermark, state.replicas[each])
        if not is_typed:
            state.visible = state.visible.mapped(
                lambda at, seen: where(seen.is_none, maximum(where(now[each] == at, each, -1) for each in now), seen)
            )

    return replace(action, function=step)
