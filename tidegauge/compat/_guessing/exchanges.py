"""Describes the shipped steps that merge a request with its handling, so that a user's new action may do likewise.

In the shipped Kafka state machine (the original), one step is a follower's fetch, the leader's handling of it, and the
response. The follower is the step's actor, and the leader its partner. An `Exchange` sums up all such steps of one
actor with one partner.

A user's new action has no partner. So if it calls `serve_fetch`, `locality.py` reports each variable of the leader that
it uses. The user can accept all those reports at once, with `ACTION:merged-request` under `restricts` in the spec. That
must admit no more than the original does. So the partner must be ready to serve, and only two sorts of its variables
are covered: those that the original's exchange uses, and those that the user adds.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from tidegauge.checker._core.trace.stuck import conjuncts
from tidegauge.checker._kafka.machine.comparison.actors import find_participants
from tidegauge.checker._kafka.machine.comparison.cells import assignments_of, cells_read_by_any
from tidegauge.checker._kafka.machine.comparison.pair import MachinePair
from tidegauge.checker._kafka.machine.originals.description import (
    CONTROLLER,
)
from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import Step


class Exchange(NamedTuple):
    """The cells (scalars of the state) of one partner that an actor's merged steps may read and write, by number."""

    actor: str
    is_connected: ex.Expr  # what all those steps require of the partner
    readable_cells: set[int]
    writable_cells: set[int]


def find_exchanges(pair: MachinePair, owners: Mapping[int, str | None]) -> Iterator[Exchange]:
    """Yield the exchanges that require something of the partner.

    `owners` has the broker or controller that owns each cell, by the cell's number. It has no cells of messages.
    """
    steps_by_participants: dict[tuple[str, ...], list[Step]] = defaultdict(list)
    for step in pair.twins():  # all the original's steps, on the cells of the user's machine
        # The participants are the actor and then any partner, so a step with two is a merged request.
        # They are the original's, since the copy's action may have other parameters.
        participants = find_participants(pair.original, pair.action_roles, step)
        if len(participants) == 2:
            steps_by_participants[*participants].append(step)

    for (actor, partner), steps in steps_by_participants.items():
        partner_cells = {number for number in owners if owners[number] == partner}
        # The conditions on the partner that the guards of all these steps have in common.
        conditions = [
            condition for condition in conjuncts(steps[0].enabled) if partner_cells & cells_read_by_any([condition])
        ]
        for step in steps:
            conditions = [condition for condition in conditions if condition in conjuncts(step.enabled)]
        # The cells that the user has added count as written, and so as readable too.
        written_cells = {cell.number for cell in pair.added_cells}.union(*map(assignments_of, steps))
        read_cells = cells_read_by_any(
            expr for step in steps for expr in (step.enabled, *assignments_of(step).values())
        )
        # A registration requires only that its broker is fenced, which would open the controller to any such broker.
        if conditions and partner != CONTROLLER:
            yield Exchange(
                actor,
                ex.conjunction(conditions),
                partner_cells & (read_cells | written_cells),
                partner_cells & written_cells,
            )
