"""Finds the edits of a Kafka state machine that change what its verdict means.

An edit can make a property hold without fixing anything. For example, if a commit no longer sets the history variable
`acknowledged`, then no acknowledged record is ever lost. A spec must declare such an edit.

`pair` has the user's edited copy and the shipped original. `../restrictions/` finds the original's steps that the
copy blocks. The rules here are for the steps that the copy takes, including new steps. Each finding has the states from
which a step would break a rule, as an expression over cells (the scalars of a state). The caller asks SAT whether there
is such a state, reachable or not.

`find_changed_assumptions` applies `rules.py`, and the further rules below, to each edited step. A finding
names a variable as a spec would declare it (`declared_name`: "replicas.log"), while some tests need a cell's exact
field (`path._variable`: "replicas.log.id").
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Set
from dataclasses import replace
from typing import Final, cast

from tidegauge.checker.core.result.difference import Cause
from tidegauge.checker.kafka.machine.assumptions.assigned_replicas import check_assignment
from tidegauge.checker.kafka.machine.comparison.cells import (
    assignments_of,
    has_no_error,
    list_assigning_updates,
    reset_value,
    value_after,
)
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair, declared_name
from tidegauge.checker.kafka.machine.comparison.relevance import find_checked_cells
from tidegauge.checker.kafka.machine.comparison.simple_invariants import exclude_unsent_messages
from tidegauge.checker.kafka.machine.comparison.source_diff import SourceDiff
from tidegauge.checker.kafka.machine.originals.description import (
    ActionKind,
    Role,
)
from tidegauge.checker.kafka.machine.originals.rules import (
    RULES,
    STORAGE_RULES,
    Breach,
    commits_are_acknowledged,
    new_records_have_new_ids,
)
from tidegauge.checker.review.changed_assumption import ChangedAssumption
from tidegauge.checker.review.rules.message_provenance import HOLDERS, MessageProvenance
from tidegauge.checker.review.rules.storage_rules import StorageRules
from tidegauge.checker.spec.keys import ELECTION, START
from tidegauge.model.language import expr as ex
from tidegauge.model.language import invariant, protocol
from tidegauge.model.language.messages.messages import networks
from tidegauge.model.language.protocol import Step
from tidegauge.model.language.staging.step_invariants import StepInvariant, substitute_cells

_INVENTION: Final = "invention"
#: The rule that a step gives a protected variable the original's value.
PROTECTED: Final = "protected"
#: `elections_are_announced` makes the four variables of an election change together.
ELECTING: Final = Cause(ELECTION, "elect other than the original does, and so differ from it in {}")
_ELECTION_VARIABLES: Final = ("quorum.leader", "quorum.leader_epoch", "requests.leader", "next_epoch")


def find_changed_assumptions(pair: MachinePair, source_diff: SourceDiff) -> Iterator[ChangedAssumption]:
    """Yield each way in which the copy may change the verdict's meaning, with the states in which it would."""
    copy = pair.copy
    rules = pair.base.rules
    # To get the rules as expressions on the copy's cells, make them the invariants of a protocol without actions.
    rule_protocol = protocol("rules", variables=copy.variables, actions=[], invariants=[*map(invariant, rules)])
    # Each of these is a function from a step to the states from which that step breaks the rule.
    violations = [cast("StepInvariant", rule).violations() for rule in rule_protocol.invariants]
    cells_by_name = defaultdict(set)
    for cell in copy.cells:
        cells_by_name[declared_name(cell)].add(cell.number)
    own_history = {cell.number for cell in pair.added_cells} - find_checked_cells(pair)
    provenance = MessageProvenance(pair)
    is_possible = exclude_unsent_messages(pair)
    storage = StorageRules(pair)
    yield from _check_initial_values(pair, source_diff)
    for step in copy.steps:
        # A crash within a step, or a failed `assert`, only adds to what the checked steps can do.
        role = pair.get_role(step)
        if step.action not in pair.edited_actions or (role and role.is_fault):
            continue
        # The twin is the original's step with the same action and arguments. A new step has none.
        original_step = pair.twin(step)
        breaches: list[Breach] = []
        if original_step:
            breaches += _check_against_original(pair, step, original_step)
        precedent = pair.twin(pair.as_written(step))
        # A crash may happen in more states than the original's, since it must do the same in them all.
        if precedent and step.action in pair.base.crashes:
            precedent = replace(precedent, guard=())
        for rule, violation in zip(rules, violations, strict=True):
            name, description = RULES.get(rule) or STORAGE_RULES[rule]
            # The original's step breaks a rule in some unreachable states, and the edit is not blamed for those.
            # (`erasures.py` checks that the copy cannot reach them either.)
            states = ex.conjunction((violation(step), ex.negate(violation(precedent)) if precedent else ex.TRUE))
            # In an unreachable state a user's message may hold garbage, so a broker that honestly copies a record or a
            # high watermark from it seems to invent one. Excuse the states that are proved not to occur.
            if rule in (commits_are_acknowledged, new_records_have_new_ids):
                states = ex.conjunction((states, provenance.blamable_states(step, name)))
            breaches.append((rule.__name__, name, description, states))
        # The rules on commits watch leaders. This finds a follower that gets a record or a high watermark from nowhere.
        breaches += ((_INVENTION, *invention) for invention in provenance.find_inventions(step))
        breaches += _check_crash_effects(pair, step)
        breaches += (*storage.check_memory(step), *check_assignment(pair, step))
        for rule_name, name, description, states in breaches:
            elects = rule_name == PROTECTED and name in _ELECTION_VARIABLES and step.action not in pair.base.crashes
            variables = [cells_by_name[variable] for variable in _list_blamed_variables(rule_name, name)]
            yield ChangedAssumption(
                step.action,
                ELECTION if elects else rule_name,
                name,
                description,
                source_diff.blame_effect(step, original_step, _select_blamed_cells(step, original_step, variables)),
                ex.conjunction((states, is_possible)),
                cause=ELECTING if elects else None,
                step=step,
            )
        for finding in storage.check_deleted_entries(step, source_diff):
            yield finding._replace(states=ex.conjunction((finding.states, is_possible)))
        yield from _check_history_reads(pair, step, source_diff, own_history)


def _list_blamed_variables(rule_name: str, name: str) -> list[str]:
    """Return the variables whose assignment may be to blame for a finding about `name`, the likeliest first."""
    # A step that assigns no history can break a rule on it by raising a high watermark, or by filling a log.
    holder = HOLDERS.get(name, name)
    return [holder] if rule_name == _INVENTION else [name, holder]


def _select_blamed_cells(step: Step, original_step: Step | None, variables: Iterable[set[int]]) -> set[int]:
    """Return the cells of the first variable that either step assigns, or else all that the step assigns."""
    assigned_cells = {*assignments_of(step), *assignments_of(original_step)}
    return next((cells for cells in variables if cells & assigned_cells), {*assignments_of(step)})


def _check_initial_values(pair: MachinePair, source_diff: SourceDiff) -> Iterator[ChangedAssumption]:
    """Yield a finding for each cell of history or of a counter that can start with a value that the original lacks."""
    # `shared_cells` has the copy's number for each of the original's cells.
    for in_original, in_copy in enumerate(pair.shared_cells):
        name = declared_name(pair.copy.cells[in_copy])
        new_values = {state[in_copy] for state in pair.copy.initial}
        new_values -= {state[in_original] for state in pair.original.initial}
        if new_values and name in (*pair.base.history, *pair.base.list_variables(Role.BUDGET)):
            yield ChangedAssumption(
                START,
                "initial value",
                name,
                f"set another initial value of {name}",
                source_diff.blame_line("initial", []),
                ex.TRUE,
            )


def _check_against_original(pair: MachinePair, step: Step, original_step: Step) -> Iterator[Breach]:
    """Yield where the step differs from the original's step in a variable that is not the design's to choose."""
    step_effect = assignments_of(step)
    original_effect = assignments_of(original_step)
    kind = pair.action_roles[step.action].kind
    # A crash must do the same even where the original's guard would refuse it.
    original_runs = ex.TRUE if step.action in pair.base.crashes else original_step.enabled
    both_run = ex.conjunction((step.enabled, original_runs, has_no_error(step)))
    for number in pair.shared_cells:
        # Equal expressions are one object, so this skips the cells that both steps treat alike.
        if step_effect.get(number) is original_effect.get(number):
            continue
        cell = pair.copy.cells[number]
        name = cell.path._variable
        new_value = value_after(step, cell)
        is_harmful = ex.TRUE
        if step.action in pair.base.crashes:
            reason = "which is part of what the fault does"
        elif name in pair.base.protections:
            reason = pair.base.protections[name]
        elif kind is ActionKind.WRITE and name in ("replicas.log", "replicas.log.id"):
            reason = "which holds what the producer sent"
        elif (kind, name) == (ActionKind.LATE_ACCEPTANCE, "quorum.isr"):
            reason = "although the controller cannot tell a late copy from another request"
        elif name == "acknowledged":  # a step may commit more records than the original's, but not fewer
            reason = "which may then lack a record"
            is_harmful = ex.equal(new_value, ex.constant(cell.domain.low))  # the record has no entry
        else:
            continue
        states = ex.conjunction(
            (both_run, ex.negate(ex.equal(new_value, value_after(original_step, cell))), is_harmful)
        )
        yield PROTECTED, declared_name(cell), f"differ from the original in {declared_name(cell)}, {reason}", states


def _check_crash_effects(pair: MachinePair, step: Step) -> Iterator[Breach]:
    """Yield where a crash saves in a new variable what it destroys, or sends a message. No code runs in a crash.

    For example, `own.flag = kept < len(own.log)` tells the broker that it has lost records.
    """
    cells = pair.copy.cells
    # What the step leaves in the original's variables.
    surviving_values = {update.cell: update.value for update in step.updates if update.cell in pair.shared_cells}
    budgets = pair.base.list_variables(Role.CRASH_BUDGET)
    is_counted = any(cells[update.cell].path._variable in budgets for update in list_assigning_updates(pair.copy, step))
    if not (is_counted or step.action in pair.base.crashes):
        return
    for number, value in assignments_of(step).items():
        if number in surviving_values:
            continue
        cell = cells[number]
        name = declared_name(cell)
        # The value must be the same if it is computed from what survives.
        is_same = ex.equal(value, substitute_cells(value, surviving_values))
        yield (
            "saved in a crash",
            name,
            f"save in {name} what the crash destroys",
            ex.conjunction((step.enabled, ex.negate(is_same))),
        )
        if cell.path.names[0] in networks(pair.copy.variables):  # it may keep a message, or lose it
            is_new = (ex.negate(ex.equal(value, allowed)) for allowed in (cell.read(), reset_value(cell)))
            yield "sent in a crash", name, f"send {name} as it crashes", ex.conjunction((step.enabled, *is_new))


def _check_history_reads(
    pair: MachinePair, step: Step, source_diff: SourceDiff, own_history: Set[int]
) -> Iterator[ChangedAssumption]:
    """Yield a finding for each read of history, which no broker knows.

    Only the guard of a crash may read the history of crashes. An assignment to history may read any history, also
    one to the cells of the design's `own_history`.
    """
    history = {cell.number: cell.path._variable for cell in pair.copy.cells if cell.path._variable in pair.base.history}
    guard_may_read: tuple[str, ...] = ()
    if any(history.get(update.cell) in pair.base.list_variables(Role.CRASH_BUDGET) for update in step.updates):
        guard_may_read = tuple(pair.base.fault_limits)
    # Each use is an expression, its line, and the history that it may read.
    uses = [(condition.expr, condition.place, guard_may_read) for condition in step.guard]
    updates = (update for update in step.updates if update.cell not in own_history)
    uses += [(update.value, update.place, ()) for update in updates if update.cell not in history]
    for expr, location, allowed in uses:
        names_read = {history[number] for number in ex.cells_read(expr) if number in history}
        for name in sorted(names_read.difference(allowed)):
            description = f"read {name}, which is history that no broker knows"
            line = source_diff.blame_line(step.action, [location])
            yield ChangedAssumption(step.action, "history", name, description, line, step.enabled, step=step)
