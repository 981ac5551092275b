"""Adds the history variable `visible`, which has the record that was first committed at each offset.

If a step moves a high watermark from 0 to 2 over the log `[m0, m1]`, an empty `visible` becomes `{0: m0, 1: m1}`. Those
entries stay, even if the records are later lost. Kafka's lemmas need the variable, but no step or property depends on
it. So a user's edited copy of the Kafka state machine leaves it out, and its updates are derived here.

Only a step that assigns `acknowledged` (each record's committed offset) gets updates. Every commit must assign that,
as `changed_assumptions.py` checks, whereas a follower moves its high watermark without committing anything. Which
records such a step commits is read off the high watermarks.

All this is written twice. `with_visible` is for fixed bounds, where steps are expressions over cells.
`add_visible_updates` is for the proof with symbolic bounds. That proof checks by SAT that the two agree at small
bounds.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import wraps
from typing import Any, Final

from tidegauge.checker.kafka.machine.comparison.cells import assignments_of, cells_of, value_after
from tidegauge.checker.kafka.machine.comparison.rewriting import add_variable
from tidegauge.model.language import Map, Option, Range, copy_of, first, where
from tidegauge.model.language import expr as ex
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.language.protocol import Protocol, Step, Update
from tidegauge.model.language.symbolic import Op
from tidegauge.model.language.symbolic.scalars import wrap

VISIBLE: Final = "visible"


def make_record_domain(bounds: Mapping[str, Any]) -> Range:
    return Range(0, bounds["records"] - 1, label="m{}")


def make_visible_domain(bounds: Mapping[str, Any]) -> Map:
    return Map(Range(0, bounds["log_size"] - 1), Option(make_record_domain(bounds)))


def with_visible(copy: Protocol, bounds: Mapping[str, int]) -> Protocol:
    """Return the copy with the variable, and with its updates in each step that assigns `acknowledged`."""
    extended_copy = add_variable(copy, VISIBLE, make_visible_domain(bounds))
    visible = extended_copy.cells[len(copy.cells) :]  # one cell for each offset
    acknowledged = cells_of(copy, "acknowledged")  # one cell for each record
    high_watermarks = cells_of(copy, "replicas.high_watermark")
    by_path = {cell.path.names: cell for cell in copy.cells}

    def commit_cases(step: Step, offset: int) -> Iterator[tuple[ex.Expr, ex.Expr]]:
        """Yield the conditions that the step commits the offset, each with its record. The last that holds counts."""
        offset_expr = ex.constant(offset)
        for watermark in reversed(high_watermarks):  # so the first broker counts, as in the symbolic form
            passes = ex.conjunction(
                (ex.at_most(watermark.read(), offset_expr), ex.less(offset_expr, value_after(step, watermark)))
            )
            record = by_path[*watermark.path.names[:2], "log", str(offset), "id"]  # in the same broker's log
            yield passes, value_after(step, record)

    def visible_updates(step: Step) -> Iterator[Update]:
        """Yield the updates of `visible`. An offset that has a record keeps it."""
        if assignments_of(step).keys().isdisjoint(cell.number for cell in acknowledged):
            return
        for offset, cell in enumerate(visible):
            no_record = ex.constant(cell.domain.low)
            committed_record = no_record
            for condition, record in commit_cases(step, offset):
                committed_record = ex.choose(condition, record, committed_record)
            value = ex.choose(ex.equal(cell.read(), no_record), committed_record, cell.read())
            # The update has no source line. Its value is a record's id or None, so its range needs no check.
            yield Update(cell.number, value, None, proved=True)

    steps = tuple(replace(step, updates=(*step.updates, *visible_updates(step))) for step in copy.steps)
    return replace(extended_copy, steps=steps)


def repeats_acknowledged(protocol: Protocol) -> ex.Expr:
    """Return the condition that `visible` says no more than `acknowledged`, so that a report need not show it.

    That is, `visible[offset] == record` just if `acknowledged[record] == offset`.
    """
    return ex.conjunction(
        ex.equal(ex.equal(entry.read(), ex.constant(record)), ex.equal(acked_offset.read(), ex.constant(offset)))
        for offset, entry in enumerate(cells_of(protocol, VISIBLE))
        for record, acked_offset in enumerate(cells_of(protocol, "acknowledged"))
    )


def add_visible_updates(action: ActionFunction) -> ActionFunction:
    """Wrap an action of the symbolic form, so that it also updates `visible`, as the steps of `with_visible` do.

    The wrapper runs once on symbolic values, each of which holds its formula in `_term`. `where(c, a, b)` is their `a
    if c else b`, and `mapped(entry)` gives a map with `entry(key, old value)` at every key.
    """

    @wraps(action.function)
    def step(state: Any, *arguments: Any, **rules: Any) -> None:
        acknowledged = copy_of(state.acknowledged)
        before = copy_of(state.replicas)
        action.function(state, *arguments, **rules)
        if state.acknowledged._term is acknowledged._term:  # the same formula, so the action has not assigned it
            return
        if before._domain.key._has_unknown_size:  # the number of brokers
            _note_commits_of_any_broker(state, before)
        else:
            for replica in list(before):
                _note_commits_of_broker(state, before[replica].high_watermark, state.replicas[replica])

    return replace(action, function=step)


# In each of these, `entry` gives the new value of `visible` at an offset, from the `old` value.


def _note_commits_of_broker(state: Any, start: Any, broker: Any) -> None:
    """Note the records that one broker's high watermark has passed since it was at `start`."""

    def entry(offset: Any, old: Any) -> Any:
        return where(old.is_none & (start <= offset) & (offset < broker.high_watermark), broker.log[offset].id, old)

    state.visible = state.visible.mapped(entry)


def _note_commits_of_any_broker(state: Any, before: Any) -> None:
    """Note what any broker has committed, when their number is unknown. `before` is the brokers before the step."""

    def commit(replica: Any, offset: Any) -> tuple[Any, Any]:
        broker = state.replicas[replica]
        return (before[replica].high_watermark <= offset) & (offset < broker.high_watermark), broker.log[offset].id

    def entry(offset: Any, old: Any) -> Any:
        # `first` takes pairs of a condition and a value, and gives the value of the first whose condition holds. Inside
        # it, the loop does not list the brokers: it runs once, with a quantified variable that stands for any of them.
        return where(old.is_none, first((commit(replica, offset) for replica in before), otherwise=old), old)

    # If the action changed just one broker, the new map's formula is `PUT(old map, broker, new value)`. Only that
    # broker can have committed, so the solver is spared a quantifier over all brokers.
    replicas_formula = state.replicas._term
    if replicas_formula.op is Op.PUT and replicas_formula.args[0] is before._term:
        # `wrap` turns the formula for that broker into a symbolic value that can index a map.
        broker = wrap(replicas_formula.args[1])
        _note_commits_of_broker(state, before[broker].high_watermark, state.replicas[broker])
    else:
        state.visible = state.visible.mapped(entry)
