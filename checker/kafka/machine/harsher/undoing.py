"""Makes a harsher version of a user's edited machine, in which shortcuts of its original are undone.

The small machine never loses the response to a fetch. That is safe for its own rules, but it also lets a leader count a
record as soon as it sends it. So `_lose_messages` adds a step that has only the leader's half of each fetch.

The changes here are made to the formulas at fixed bounds. `symbolic_faults.py` has those for all sizes, and both take
the faults of `added_faults.py`. `pair` has the copy as it is written. `variant` has the same cells, and then those that
the checker adds. Added names have two underscores, to keep them apart from the user's.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import replace
from functools import partial
from typing import Final

from tidegauge.checker.core.trace.stuck import conjuncts
from tidegauge.checker.kafka.machine.assumptions.assigned_replicas import stage_assignment
from tidegauge.checker.kafka.machine.assumptions.fault_model import FaultModel
from tidegauge.checker.kafka.machine.comparison.actors import get_broker_names
from tidegauge.checker.kafka.machine.comparison.cells import (
    assignments_of,
    cells_of,
    cells_read_by_any,
    is_any_set,
    reset_value,
    value_after,
)
from tidegauge.checker.kafka.machine.comparison.in_flight import (
    sends_isr_request,
)
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair, declared_name
from tidegauge.checker.kafka.machine.comparison.relevance import list_formulas, list_own_properties
from tidegauge.checker.kafka.machine.comparison.rewriting import add_fault, add_variable, derive_faults, with_values
from tidegauge.checker.kafka.machine.comparison.staging import list_action_functions, stage_further_action
from tidegauge.checker.kafka.machine.harsher.added_faults import DesignParts, list_added_faults
from tidegauge.checker.kafka.machine.harsher.harsher_crashes import ignore_unassigned, limit_log_start
from tidegauge.checker.kafka.machine.harsher.lost_messages import Loss, analyse_losses
from tidegauge.checker.kafka.machine.originals.description import (
    CONTROLLER,
    ActionKind,
    Treatment,
    Undoing,
)
from tidegauge.checker.spec.keys import UNDONE_PREFIX
from tidegauge.model.kafka.lemmas.restated import ASSIGNED
from tidegauge.model.language import expr as ex
from tidegauge.model.language.calls.roles import get_written_name
from tidegauge.model.language.domains import Bool, Map
from tidegauge.model.language.protocol import Condition, Predicate, Protocol, Step
from tidegauge.model.language.staging.step_invariants import substitute_cells

#: What the name of an action gains if its ISR request is sure to be refused.
REFUSED: Final = "__refused"
_OUTDATED: Final = "positions__outdated"
_SIMPLIFIED_VARIABLES: Final = {
    Treatment.KEEP_POSITIONS: "replicas.positions",
    Treatment.KEEP_REQUESTS: "replicas.proposal",
    Treatment.SEND_OUTDATED: "replicas.proposal",
}


def list_undoings(pair: MachinePair, further_properties: Iterable[Predicate]) -> Iterator[Undoing]:
    """Yield the shortcuts to undo. Some are undone only if an edited step or a user's property depends on them."""
    edited_steps = [*filter(pair.is_custom, pair.copy.steps)]
    properties = (*list_own_properties(pair.copy, pair.base), *further_properties)
    formulas = [formula for predicate in properties for formula in list_formulas(predicate)]
    is_used = {
        Treatment.KEEP_POSITIONS: any(_uses(pair, step, "replicas.positions") for step in edited_steps),
        Treatment.KEEP_REQUESTS: any(_handles_request(pair, step) for step in edited_steps),
        Treatment.SEND_OUTDATED: any(
            _list_senders(pair, step) or _uses(pair, step, "replicas.proposal") for step in edited_steps
        ),
    }
    for treatment, variable in _SIMPLIFIED_VARIABLES.items():
        is_used[treatment] |= _reads(pair, formulas, variable)
    yield from (undoing for undoing in _list_possible(pair) if is_used.get(Treatment(undoing.bound), True))


def list_provable_undoings(
    pair: MachinePair,
    further_properties: Iterable[Predicate],
    edited_actions: Collection[str],
    needed: Collection[Treatment] = (),
) -> list[Undoing]:
    """Return the shortcuts that a proof undoes. An edit may depend on one only at other sizes, so nearly all count.

    Requests that outlive a crash cost two of Kafka's lemmas. So they count only if the controller handles requests in
    another way, a property reads them, or `larger_sizes.py` finds them `needed`.
    """
    undoings = [undoing for undoing in _list_possible(pair, needed) if not undoing.assumption]
    handlers = pair.base.list_actions(ActionKind.ACCEPTANCE, ActionKind.REFUSAL)
    if Treatment.KEEP_REQUESTS not in needed and {*handlers}.isdisjoint(map(get_written_name, edited_actions)):
        used_undoings = [*list_undoings(pair, further_properties)]
        return [undoing for undoing in undoings if undoing.bound != Treatment.KEEP_REQUESTS or undoing in used_undoings]
    return undoings


def _list_possible(pair: MachinePair, needed: Collection[Treatment] = ()) -> Iterator[Undoing]:
    """Yield the shortcuts that can make a difference to this copy. Two need an assignment, or more crashes."""
    is_possible = {
        Treatment.IGNORE_UNASSIGNED: bool(stage_assignment(pair)),
        Treatment.ELECT_LAST_LEADER: not FaultModel(pair).has_original_assumption(),
    }
    for shortcut in pair.base.shortcuts:
        treatment = shortcut.treatment
        if treatment in needed or (treatment in UNDOING_BOUNDS and is_possible.get(treatment, True)):
            assumption = shortcut.assumption
            if treatment is Treatment.SHRINK_FURTHER and _may_disable_itself(pair, shortcut.actions):
                assumption = "an ISR request removes only one follower"
            yield Undoing(treatment.value, shortcut.declaration, shortcut.explanation, assumption)


def _may_disable_itself(pair: MachinePair, actions: Collection[str]) -> bool:
    """Whether one of these actions both tests and assigns a new variable, so that no fault can run it twice."""
    shared_cells = {*pair.shared_cells}
    for step in (step for step in pair.copy.steps if step.action in actions):
        assignments = assignments_of(step)
        values = (value for number, value in assignments.items() if number in shared_cells)
        if cells_read_by_any([step.enabled, *values]) & (assignments.keys() - shared_cells):
            return True
    return False


def find_written_step(pair: MachinePair, step: Step) -> Step | None:
    """Return the copy's step from which a step of a harsher version was made, if any."""
    action = re.sub(rf"({'|'.join(Loss)}|{REFUSED})\d*$", "", step.action)
    number = pair.copy.step_numbers.get((action, step.arguments))
    return None if number is None else pair.copy.steps[number]


def _reads(pair: MachinePair, formulas: Iterable[ex.Expr], variable: str) -> bool:
    numbers = cells_read_by_any(formulas)
    return any(declared_name(cell) == variable for cell in pair.copy.cells if cell.number in numbers)


def _uses(pair: MachinePair, step: Step, variable: str) -> bool:
    """Whether a condition or a value that the edit gives this step depends on the variable."""
    conditions = {*conjuncts(step.enabled)}
    if original_step := pair.twin(step):
        conditions -= {*conjuncts(original_step.enabled)}
    values = (value_after(step, cell) for cell in pair.list_edited_cells(step))
    return _reads(pair, (*conditions, *values), variable)


def _handles_request(pair: MachinePair, step: Step) -> bool:
    return [*pair.participants(step)] == [CONTROLLER] and _reads(pair, [step.enabled], "replicas.proposal")


def undo_shortcuts(pair: MachinePair, variant: Protocol, bounds: Collection[str]) -> Protocol:
    """Return the variant without the shortcuts that these bounds name, for a search."""
    variant = _add_faults(pair, variant, {*bounds} - _CHANGES_OF_STEPS)
    for treatment, undo in _UNDOERS.items():
        if treatment in bounds:
            variant = undo(pair, variant)
    return variant


def add_proved_faults(pair: MachinePair, variant: Protocol, bounds: Collection[str]) -> Protocol:
    """Return the variant with the faults that its proof for all sizes has. Its own cells and steps stay as they are."""
    variant = _add_faults(pair, variant, bounds)
    for treatment in (Treatment.SEND_OUTDATED, Treatment.LOSE_MESSAGES):
        if treatment in bounds:
            variant = _UNDOERS[treatment](pair, variant)
    return variant


def _add_faults(pair: MachinePair, variant: Protocol, bounds: Collection[str]) -> Protocol:
    copy = pair.copy
    design = DesignParts(pair.base, list_action_functions(copy), get_broker_names(copy), copy._terms.get(ASSIGNED))
    for shortcut in pair.base.shortcuts:
        if shortcut.treatment in bounds:
            for fault in list_added_faults(design, shortcut):
                variant = add_fault(variant, *stage_further_action(copy, fault))
    return variant


def _keep_positions(pair: MachinePair, variant: Protocol) -> Protocol:
    """Let a position outlive its follower's restart. It is then outdated until the leader notes a new one.

    The controller refuses an ISR request with an old broker epoch (KIP-903), so no request may rest on such a position.
    """
    brokers = cells_of(variant, "replicas.leader")[0].domain.without_none
    variant = add_variable(variant, _OUTDATED, Map(brokers, Map(brokers, Bool())))
    flags = dict(zip(cells_of(variant, "replicas.positions"), cells_of(variant, _OUTDATED), strict=True))
    erased_values = {
        cell.number: ex.choose(flag.read(), reset_value(cell), cell.read()) for cell, flag in flags.items()
    }
    steps = []
    for step in variant.steps:
        values = {}
        for position, flag in flags.items():
            if (value := assignments_of(step).get(position.number)) is None:
                continue
            # Ask whether the machine as it is written would be left without this position.
            is_erased = ex.equal(substitute_cells(value, erased_values), reset_value(position))
            if pair.as_registration(step).action in pair.base.list_actions(ActionKind.REGISTRATION):
                values[position] = value = ex.choose(is_erased, position.read(), value)
            values[flag] = ex.conjunction((is_erased, ex.negate(ex.equal(value, reset_value(position)))))
        sends = sends_isr_request(pair, step)
        is_allowed = ex.disjunction(
            (ex.negate(sends), substitute_cells(ex.conjunction((step.enabled, sends)), erased_values))
        )
        steps.append(with_values(replace(step, guard=(*step.guard, Condition(is_allowed, None))), values))
    return replace(variant, steps=tuple(steps))


def _keep_requests(pair: MachinePair, variant: Protocol) -> Protocol:
    """Let an ISR request outlive its sender's crash, for as long as it stands. A registration outdates it."""
    steps = [*variant.steps]
    for up, stands in zip(cells_of(variant, "replicas.up"), cells_of(variant, "replicas.proposal.stands"), strict=True):
        request = [cell for cell in variant.cells if cell.path.names[:3] == stands.path.names[:3]]
        for number, step in enumerate(steps):
            if step.action in pair.base.stops and up.number in assignments_of(step):
                values = {cell: ex.choose(stands.read(), cell.read(), value_after(step, cell)) for cell in request}
            elif CONTROLLER in pair.participants(step) and stands.number in assignments_of(step):
                stays = ex.disjunction((up.read(), value_after(step, stands)))
                values = {cell: ex.choose(stays, value_after(step, cell), reset_value(cell)) for cell in request}
            else:
                continue
            steps[number] = with_values(step, values)
    return replace(variant, steps=tuple(steps))


def _list_senders(pair: MachinePair, step: Step) -> list[str]:
    """Return the brokers that may send or repeat an ISR request in a step that the controller takes no part in."""
    participants = [*pair.participants(step)]
    if step.action in pair.base.list_actions(ActionKind.RETRY):
        return participants
    if CONTROLLER in participants or sends_isr_request(pair, step) is ex.FALSE:
        return []
    flags = cells_of(pair.copy, "replicas.proposal.stands")
    return [flag.path.names[1] for flag in flags if flag.number in assignments_of(step)]


def _send_outdated(pair: MachinePair, variant: Protocol) -> Protocol:
    """Let a leader send an ISR request wherever it would if its view of the partition were true. That never stands."""
    cells = {cell.path.names: cell for cell in map(pair.copy.cells.__getitem__, pair.shared_cells)}

    def send_in_vain(step: Step) -> Iterator[Step]:
        for sender in _list_senders(pair, step)[:1]:
            # The sender has its own copy of the leader, the epoch and the ISR. It knows of no fencing or unread record.
            view = {}
            for (variable, *fields), cell in cells.items():
                if variable == "quorum" and (belief := cells.get(("replicas", sender, *fields))):
                    view[cell.number] = belief.read()
                elif declared_name(cell) in ("quorum.fenced", "quorum.shutting_down", "unread.isr"):
                    view[cell.number] = reset_value(cell)
            stands = cells["replicas", sender, "proposal", "stands"]
            view[stands.number] = is_any_set(
                [cell for path, cell in cells.items() if path[:3] == stands.path.names[:3]]
            )
            guard = ex.conjunction((substitute_cells(step.enabled, view), ex.negate(step.enabled)))
            yield with_values(replace(step, guard=(Condition(guard, None),)), {stands: stands.read()})

    sentence = "{} sends an outdated request, which will be refused."
    return derive_faults(pair.copy, variant, send_in_vain, REFUSED, sentence)


def _lose_messages(pair: MachinePair, variant: Protocol) -> Protocol:
    losses = analyse_losses(pair)
    for loss in Loss:  # `cut_text.py` has the full sentences
        variant = derive_faults(pair.copy, variant, partial(losses.lose, loss), loss, "{} loses a message.")
    return variant


#: Steps are changed before others are derived from them.
_UNDOERS: Final[Mapping[Treatment, Callable[[MachinePair, Protocol], Protocol]]] = {
    Treatment.KEEP_POSITIONS: _keep_positions,
    Treatment.KEEP_REQUESTS: _keep_requests,
    Treatment.SEND_OUTDATED: _send_outdated,
    Treatment.LOSE_MESSAGES: _lose_messages,
    Treatment.LOWER_LOG_START: limit_log_start,
    Treatment.IGNORE_UNASSIGNED: ignore_unassigned,
}
#: A search changes the design's own steps for these, where a proof adds faults.
_CHANGES_OF_STEPS: Final = frozenset({Treatment.KEEP_REQUESTS, Treatment.IGNORE_UNASSIGNED})
UNDOING_BOUNDS: Final = tuple(treatment.value for treatment in Treatment if treatment.startswith(UNDONE_PREFIX))
