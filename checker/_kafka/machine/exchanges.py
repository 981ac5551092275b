"""The original's steps that merge a request with its handling, as a model for new ones. This is trusted code.

For example, one step of the original is a follower's fetch, the leader's handling of it, and the response. The follower
is its *actor*, and the leader its *partner*. All such steps of one actor with one partner are an *exchange*.

A new action has only an actor. So if it calls `serve_fetch`, `locality.py` finds each variable of the leader that it
uses. Those findings have one cause, and `ACTION:merged-request` under `restricts` declares them all. That admits a
further exchange like the original's, and no more. The partner must be ready to serve, and only two sorts of its
variables are covered: those that the original's exchange uses, and those that the copy adds.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from tidegauge.checker._core.trace.stuck import conjuncts
from tidegauge.checker._kafka.machine.actors import CONTROLLER
from tidegauge.checker._kafka.machine.cells import effect, read_by
from tidegauge.checker._kafka.machine.original import Pair
from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import Step


class Exchange(NamedTuple):
    """What the original's merged steps of one actor use of one partner. The sets have the numbers of cells."""

    actor: str
    is_connected: ex.Expr  # what all those steps require of the partner
    read: set[int]
    written: set[int]


def exchanges(pair: Pair, owners: Mapping[int, str | None]) -> Iterator[Exchange]:
    """Yield the exchanges that require something of the partner.

    `owners` has the broker or controller that owns each cell, by the cell's number. It has no cells of messages.
    """
    by_parties: dict[tuple[str, ...], list[Step]] = defaultdict(list)
    for step in pair.twins():  # all the original's steps, on the copy's cells
        if len(pair.parties(step)) == 2:
            by_parties[*pair.parties(step)].append(step)

    for (actor, partner), steps in by_parties.items():
        of_partner = {at for at in owners if owners[at] == partner}
        # The conditions on the partner that the guards of all these steps have in common.
        conditions = [each for each in conjuncts(steps[0].enabled) if of_partner & read_by([each])]
        for step in steps:
            conditions = [each for each in conditions if each in conjuncts(step.enabled)]
        written = {each.number for each in pair.added}.union(*map(effect, steps))
        read = read_by(each for step in steps for each in (step.enabled, *effect(step).values()))
        # A registration requires only that its broker is fenced, which would open the controller to any such broker.
        if conditions and partner != CONTROLLER:
            yield Exchange(actor, ex.conjunction(conditions), of_partner & (read | written), of_partner & written)
