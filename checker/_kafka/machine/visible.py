"""Adds the history variable `visible`, which has the record that was first committed at each offset.

Kafka's lemmas need it, and no step or property depends on it. Both stagings derive it from the copy's steps, and the
audit compares the two. A typed machine reads it off the high watermarks, which also serves a step that commits several
records. A copy from 0.6.0 reads it off `acknowledged`, as its stored traces and checkpoints have it.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from functools import wraps
from typing import Any, Final

from tidegauge.checker._kafka.machine.cells import cells_of, effect, value_after
from tidegauge.model.language import copy_of, first, maximum, where
from tidegauge.model.language import expr as ex
from tidegauge.model.language._symbolic import Op
from tidegauge.model.language._symbolic.scalars import wrap
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.language.protocol import Protocol, Step, Update

VISIBLE: Final = "visible"


def with_visible(copy: Protocol, kafka: Protocol, is_typed: bool) -> Protocol:
    """Return the staged copy with the variable, and with its updates in each step that assigns `acknowledged`."""
    wider = replace(copy, variables={**copy.variables, VISIBLE: kafka.variables[VISIBLE]}, _hidden=(VISIBLE,))
    visible = wider.cells[len(copy.cells) :]  # one cell for each offset
    acknowledged = cells_of(copy, "acknowledged")  # one cell for each record
    high_watermarks = cells_of(copy, "replicas.high_watermark")
    by_path = {cell.path.names: cell for cell in copy.cells}

    def commits(step: Step, offset: int) -> Iterator[tuple[ex.Expr, ex.Expr]]:
        """Yield the conditions that the step commits the offset, each with its record. The last that holds counts."""
        at = ex.constant(offset)
        if is_typed:
            for mark in reversed(high_watermarks):  # so the first broker counts, as in the symbolic form
                passes = ex.conjunction((ex.at_most(mark.read(), at), ex.less(at, value_after(step, mark))))
                record = by_path[*mark.path.names[:2], "log", str(offset), "id"]  # in the same broker's log
                yield passes, value_after(step, record)
        else:
            for number, cell in enumerate(acknowledged):
                yield ex.equal(value_after(step, cell), at), ex.constant(number)

    def updates(step: Step) -> Iterator[Update]:
        """Yield the updates of `visible`. An offset that has a record keeps it."""
        if effect(step).keys().isdisjoint(cell.number for cell in acknowledged):
            return
        for offset, cell in enumerate(visible):
            none = ex.constant(cell.domain.low)
            committed = none
            for condition, record in commits(step, offset):
                committed = ex.choose(condition, record, committed)
            value = ex.choose(ex.equal(cell.read(), none), committed, cell.read())
            yield Update(cell.number, value, None, proved=True)

    steps = tuple(replace(step, updates=(*step.updates, *updates(step))) for step in copy.steps)
    empty = [cell.domain.low for cell in visible]
    return replace(wider, steps=steps, initial=tuple((*state, *empty) for state in copy.initial))


def repeats_acknowledged(protocol: Protocol) -> ex.Expr:
    """Return the condition that `visible` says no more than `acknowledged`, so that a report need not show it.

    That is, `visible[offset] == record` just if `acknowledged[record] == offset`.
    """
    return ex.conjunction(
        ex.equal(ex.equal(entry.read(), ex.constant(record)), ex.equal(at.read(), ex.constant(offset)))
        for offset, entry in enumerate(cells_of(protocol, VISIBLE))
        for record, at in enumerate(cells_of(protocol, "acknowledged"))
    )


def noting_visible(action: ActionFunction, is_typed: bool) -> ActionFunction:
    """Wrap an action of the symbolic form, so that it also updates `visible`, as the steps of `with_visible` do."""

    @wraps(action.function)
    def step(state: Any, *arguments: Any, **rules: Any) -> None:
        acknowledged = copy_of(state.acknowledged)
        before = copy_of(state.replicas)
        action.function(state, *arguments, **rules)
        if state.acknowledged._term is acknowledged._term:  # the same formula, so the action has not assigned it
            return
        if before._domain.key._is_crowd:  # the number of brokers is unknown, so no loop can list them
            _note_crowd(state, before)
        elif is_typed:
            for each in list(before):
                _note_broker(state, before[each].high_watermark, state.replicas[each])
        else:
            _note_acknowledged(state)

    return replace(action, function=step)


# In each of these, `entry` gives the new value of `visible` at the offset `at`, from the `old` one.


def _note_broker(state: Any, start: Any, broker: Any) -> None:
    """Note the records that one broker's high watermark has passed since it was at `start`."""

    def entry(at: Any, old: Any) -> Any:
        return where(old.is_none & (start <= at) & (at < broker.high_watermark), broker.log[at].id, old)

    state.visible = state.visible.mapped(entry)


def _note_crowd(state: Any, before: Any) -> None:
    """Note what any broker has committed, when their number is unknown. `before` is the brokers before the step."""

    def commit(each: Any, at: Any) -> tuple[Any, Any]:
        broker = state.replicas[each]
        return (before[each].high_watermark <= at) & (at < broker.high_watermark), broker.log[at].id

    def entry(at: Any, old: Any) -> Any:
        return where(old.is_none, first((commit(each, at) for each in before), otherwise=old), old)

    # `PUT(before, broker, value)` is the formula for a change of one broker. That needs no quantifier.
    now = state.replicas._term
    if now.op is Op.PUT and now.args[0] is before._term:
        broker = wrap(now.args[1])
        _note_broker(state, before[broker].high_watermark, state.replicas[broker])
    else:
        state.visible = state.visible.mapped(entry)


def _note_acknowledged(state: Any) -> None:
    """Note at each offset the last record that `acknowledged` has there. -1 stands for none."""
    offsets = state.acknowledged

    def entry(at: Any, old: Any) -> Any:
        return where(old.is_none, maximum(where(offsets[each] == at, each, -1) for each in offsets), old)

    state.visible = state.visible.mapped(entry)
