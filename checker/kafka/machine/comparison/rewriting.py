"""Helpers that add variables, assignments and faults to a staged machine."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from tidegauge.model.language import expr as ex
from tidegauge.model.language.calls.roles import get_written_name
from tidegauge.model.language.domains import Domain
from tidegauge.model.language.protocol import Action, Cell, Protocol, Step, Update


def add_variable(protocol: Protocol, name: str, domain: Domain) -> Protocol:
    """Add a variable that starts at its lowest value, and that reports leave out. Other cells keep their numbers."""
    extended = replace(
        protocol,
        variables={**protocol.variables, name: domain},
        _presentation=replace(protocol._presentation, hidden=(*protocol._presentation.hidden, name)),
    )
    values = [cell.domain.low for cell in extended.cells[len(protocol.cells) :]]
    return replace(extended, initial=tuple((*state, *values) for state in protocol.initial))


def with_values(step: Step, values: Mapping[Cell, ex.Expr]) -> Step:
    """Return the step with these assignments, in place of any that it has for the same cells."""
    updates = {update.cell: update for update in step.updates}
    updates |= {cell.number: Update(cell.number, value, None, proved=False) for cell, value in values.items()}
    return replace(step, updates=tuple(updates[number] for number in sorted(updates)))


def add_fault(protocol: Protocol, action: Action, steps: Iterable[Step]) -> Protocol:
    """Add an action with these steps, on which no recovery may rely."""
    action = replace(action, fairness=None, _is_fault=True, _is_copied=True)
    steps = (replace(step, number=number, action=action.name) for number, step in enumerate(steps, len(protocol.steps)))
    return replace(protocol, actions=(*protocol.actions, action), steps=(*protocol.steps, *steps))


def derive_faults(
    copy: Protocol, variant: Protocol, derive: Callable[[Step], Iterable[Step]], suffix: str, sentence: str
) -> Protocol:
    """Add the faults that are derived from the copy's steps. Further faults of one step get numbered names."""
    for action in copy.actions:
        faults = defaultdict(list)
        for step in (step for step in variant.steps if step.action == action.name):
            for number, fault in enumerate(derive(step), start=1):
                faults[f"{action.name}{suffix}{number if number > 1 else ''}"].append(fault)
        describe = partial(_describe_fault, sentence, get_written_name(action.name))
        for name, steps in faults.items():
            variant = add_fault(variant, replace(action, name=name, describe=describe, draws=None), steps)
    return variant


def _describe_fault(sentence: str, action: str, _before: Any, _after: Any, /, *arguments: Any, **keywords: Any) -> str:
    return sentence.format(f"{action}({', '.join(map(str, (*arguments, *keywords.values())))})")
