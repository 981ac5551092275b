"""Finds the parts of an edited machine that no check covers, so that they cannot pass unnoticed.

Some shortcuts cannot be undone without storing epochs or queues. Each has a test here of whether the edit touches it,
which yields the step and the cells to blame. A kind of message without both ends escapes the rules of `in_flight.py`.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import product
from typing import Final, TypeAlias

from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, Requirement
from tidegauge.checker.kafka.machine.comparison.cells import (
    assignments_of,
    cells_of,
    cells_read_by_any,
    value_after,
)
from tidegauge.checker.kafka.machine.comparison.in_flight import (
    ANNOUNCED_ISR,
    erases_announcements,
    find_layout,
    list_slots,
)
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair
from tidegauge.checker.kafka.machine.comparison.relevance import (
    list_formulas,
    list_observed_cells,
    list_own_properties,
)
from tidegauge.checker.kafka.machine.comparison.simple_invariants import is_possible
from tidegauge.checker.kafka.machine.comparison.source_diff import SourceDiff
from tidegauge.checker.kafka.machine.originals.description import (
    CONTROLLER,
    ActionKind,
    Treatment,
)
from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import Cell, Predicate, Step

_Touches: TypeAlias = Iterator[tuple[Step, list[Cell]]]


def find_erased_reads(pair: MachinePair, further_properties: Iterable[Predicate]) -> Iterator[Finding]:
    """Leave open each property that may hold only because a new leader erases the ISR that was announced to it."""
    announced = {cell.number for cell in cells_of(pair.copy, ANNOUNCED_ISR)}
    properties = (*list_own_properties(pair.copy, pair.base), *further_properties)
    for name, predicate in {predicate.name: predicate for predicate in properties}.items():
        if announced & cells_read_by_any(list_formulas(predicate)) and erases_announcements(pair):
            text = f"{name} reads {ANNOUNCED_ISR}. A shortcut in become_leader erases that value, so delete that line."
            yield Finding(FindingKind.OPEN, text, "", predicate.place, (Requirement.SHORTCUTS,))


def find_touched_shortcuts(pair: MachinePair, source_diff: SourceDiff) -> Iterator[Finding]:
    """Leave open each shortcut whose test finds a cell that can affect a verdict."""
    influential_cells = list_observed_cells(pair)
    for shortcut in (shortcut for shortcut in pair.base.shortcuts if shortcut.treatment in _TESTS):
        for step, cells in _TESTS[shortcut.treatment](pair):
            if numbers := influential_cells.intersection(cell.number for cell in cells):
                place = source_diff.blame_effect(step, pair.twin(step), numbers)
                yield Finding(
                    FindingKind.OPEN, shortcut.explanation, shortcut.declaration, place, (Requirement.SHORTCUTS,)
                )
                break


def _list_edited_effects(pair: MachinePair, step: Step) -> list[Cell]:
    """Return the cells that the edit treats differently, apart from the original's messages."""
    return [cell for cell in pair.list_edited_cells(step) if not find_layout(pair, cell)]


def _find_edits_of_replay(pair: MachinePair) -> _Touches:
    """Yield what the edit adds to a record of the metadata log, alters in one, or does when a leader reads one."""
    records = {cell.number for cell in pair.copy.cells if cell.path.names[0] == "unread"}
    slots = [slot for slot in list_slots(pair) if slot.cells[0].number in records]
    # The original alters only the last record of a full queue.
    earlier_slots = [slot for slot in slots if slot.cells[0].path.names[2] != slots[-1].cells[0].path.names[2]]
    for step in filter(pair.is_custom, pair.copy.steps):
        if CONTROLLER in pair.participants(step):
            cells = [
                (slot, cell)
                for slot in earlier_slots
                for cell in slot.shipped_cells
                if cell.number in assignments_of(step)
            ]
            changes = (
                ex.conjunction((slot.is_occupied, ex.negate(ex.equal(cell.read(), value_after(step, cell)))))
                for slot, cell in cells
            )
            if cells and is_possible(pair.copy, step.enabled, ex.disjunction(changes)):
                yield step, [cell for _, cell in cells]
        elif records & assignments_of(step).keys():
            yield step, _list_edited_effects(pair, step)
        yield step, [cell for cell in pair.added_cells if cell.number in records & assignments_of(step).keys()]


def _compare_with_late_copies(pair: MachinePair) -> _Touches:
    """Yield where the controller answers a request in one way, and a late copy of that request in another."""
    timely_steps, late_steps, refusals = (
        [step for step in pair.copy.steps if step.action in pair.base.list_actions(kind)]
        for kind in (ActionKind.ACCEPTANCE, ActionKind.LATE_ACCEPTANCE, ActionKind.REFUSAL)
    )
    yield from ((step, _list_edited_effects(pair, step)) for step in refusals)  # no step refuses a late copy
    isr = cells_of(pair.copy, "quorum.isr")
    leader = cells_of(pair.copy, "quorum.leader")[0].read()
    for steps in product(timely_steps, late_steps):
        timely, late = steps
        twins = [*filter(None, map(pair.twin, steps))]
        if len(twins) < 2 or not any(map(pair.is_custom, steps)):
            continue
        # The original would accept both, from the current leader and with the same result.
        same_request = [ex.equal(*(value_after(twin, cell) for twin in twins)) for cell in isr]
        same_request += [
            twins[1].enabled,
            timely.enabled,
            ex.equal(leader, ex.constant(timely.arguments[0], leader.sort)),
        ]
        if is_possible(pair.copy, *same_request, ex.negate(late.enabled)):
            yield late, isr
        for step in steps:
            records = (cell for cell in pair.list_edited_cells(step) if cell.path.names[0] == "unread")
            for cell in (*_list_edited_effects(pair, step), *records):
                if is_possible(
                    pair.copy, *same_request, ex.negate(ex.equal(value_after(timely, cell), value_after(late, cell)))
                ):
                    yield step, [cell]


def _find_restarts_that_keep_requests(pair: MachinePair) -> _Touches:
    """Yield each restart that may begin no partition epoch. A request from before the crash could then still stand."""
    steps = [*filter(pair.is_custom, pair.copy.steps)]
    leader = cells_of(pair.copy, "quorum.leader")[0]
    members = cells_of(pair.copy, "replicas.proposal.isr")
    names_itself = [cell for cell in members if cell.path.names[1] == cell.path.names[-1]]
    variables = (cells_of(pair.copy, name) for name in ("replicas.up", "quorum.fenced", "replicas.proposal.stands"))
    for broker, (up, fenced, stands) in enumerate(zip(*variables, strict=True)):
        # A fenced broker has no standing request, as long as fencing outdates it and ends the broker's leadership.
        may_have_request = ex.negate(fenced.read())
        for step in (step for step in steps if fenced.number in assignments_of(step)):
            leads = ex.equal(value_after(step, leader), ex.constant(broker, leader.domain.sort))
            if _may_set(pair, step, fenced, ex.disjunction((leads, value_after(step, stands)))):
                may_have_request = ex.TRUE
        for step in (step for step in steps if up.number in assignments_of(step)):
            if _may_set(pair, step, up, may_have_request, names_itself[broker].read(), value_after(step, stands)):
                yield step, [up]


def _may_set(pair: MachinePair, step: Step, flag: Cell, *conditions: ex.Expr) -> bool:
    return is_possible(pair.copy, step.enabled, ex.negate(flag.read()), value_after(step, flag), *conditions)


_TESTS: Final = {
    Treatment.KEEP_REQUESTS: _find_restarts_that_keep_requests,  # `undoing.py` keeps a request only until the restart
    Treatment.OPEN_IF_COPIES_DIFFER: _compare_with_late_copies,
    Treatment.OPEN_IF_REPLAY_IS_EDITED: _find_edits_of_replay,
}
