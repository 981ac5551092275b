"""Computes the leader elections that happen while a partition's stopped brokers restart.

A stopped broker goes through three events, each of which can cause an election. The controller *fences* it when its
session expires, so that it cannot lead. The broker *registers* when it starts, and says whether it shut down cleanly.
The controller then *unfences* it. Sessions expire in an order that the operator cannot control, so each question has a
set of outcomes.

`controller.py` and `plan.py` call this for `tidegauge disk`. The events are steps of tidegauge's Kafka model, so that
the election rules are not written twice. As in the model, a replica is its position in the assignment.
"""

from __future__ import annotations

import enum
from dataclasses import dataclass
from functools import cache
from typing import Final, NamedTuple

from tidegauge.checker.study.operations.disk.metadata_records import NO_LEADER
from tidegauge.model.kafka import Bounds, Variant, kafka
from tidegauge.model.language.domains import individual_name
from tidegauge.model.language.evaluate import apply, enabled
from tidegauge.model.study.releases import CURRENT
from tidegauge.model.study.staging.fallback import MERGED

#: The number of start orders grows too fast beyond this replication factor.
MAX_REPLICAS: Final = 7


class How(enum.Enum):
    """By which rule a leader is elected."""

    IN_SYNC = "from the ISR"
    ELIGIBLE = "from the ELR"
    LAST_KNOWN = "as the last known leader"
    UNCLEAN = "in an unclean election"


@dataclass(frozen=True, slots=True)
class Rules:
    """What decides elections of a topic: eligible leader replicas (KIP-966), unclean.leader.election.enable and
    min.insync.replicas."""

    elr: bool
    unclean: bool
    min_isr: int


class Quorum(NamedTuple):
    """The controller's state of a partition."""

    leader: int
    isr: frozenset[int]
    elr: frozenset[int]
    last_leader: int
    unfenced: frozenset[int]


class Situation(NamedTuple):
    """A stopped partition, as it was found on disk."""

    quorum: Quorum
    # Whether each replica's broker shut down cleanly. None means that its directory was not given: it is not started.
    clean: tuple[bool | None, ...]
    # The replicas in a failed log directory. Their brokers start, but these replicas cannot lead.
    offline: frozenset[int]


class Outcome(NamedTuple):
    """A state during the restart, and how its leader was elected if it has one."""

    quorum: Quorum
    how: How | None = None


def restart_variant(elr: bool) -> Variant:
    """Return the model's rules for a restart. Messages are `MERGED` into atomic steps, or a search takes too long."""
    # "as-stopped" makes the model tell clean shutdowns from crashes, which decides who may stay in the ELR.
    return CURRENT.variant(elr=elr).changed(
        {**MERGED, "election_order": "assignment", **({"restart": "as-stopped"} if elr else {})}
    )


@cache
def all_fenced(found: Situation, rules: Rules) -> frozenset[Outcome]:
    """Return the possible states once every broker's session has expired."""
    quorums = {found.quorum}
    for _ in found.quorum.unfenced:
        quorums = {
            _apply_event(found, rules, quorum, "fence", replica).quorum
            for quorum in quorums
            for replica in quorum.unfenced
        }
    return frozenset(map(Outcome, quorums))


def started(found: Situation, rules: Rules, outcomes: frozenset[Outcome], replica: int) -> frozenset[Outcome]:
    """Return the states after a broker has registered and been unfenced. A leader, once elected, stays."""
    # An offline replica is left fenced, so that the model does not elect it.
    for event in ("register",) if replica in found.offline else ("register", "unfence"):
        outcomes = frozenset(
            outcome if outcome.how else _apply_event(found, rules, outcome.quorum, event, replica)
            for outcome in outcomes
        )
    return outcomes


def elected_uncleanly(found: Situation, rules: Rules, outcome: Outcome) -> Outcome:
    """Return the state after an unclean election, which does nothing if there is a leader."""
    quorum = outcome.quorum
    if quorum.leader != NO_LEADER or not quorum.unfenced:
        return outcome
    # Kafka takes the first unfenced replica of the assignment.
    return Outcome(
        _take_step(_model_for(found, rules), quorum, "elect_by_hand", min(quorum.unfenced), clean=False), How.UNCLEAN
    )


def _apply_event(situation: Situation, rules: Rules, old_quorum: Quorum, event: str, replica: int) -> Outcome:
    is_clean = event == "register" and bool(situation.clean[replica])
    quorum = _take_step(_model_for(situation, rules), old_quorum, event, replica, is_clean)
    if old_quorum.elr and not rules.elr:
        quorum = _with_leftover_elr(old_quorum, quorum, event, replica)
    if quorum.leader == NO_LEADER:
        return elected_uncleanly(situation, rules, Outcome(quorum)) if rules.unclean else Outcome(quorum)
    if quorum.leader in old_quorum.isr:
        return Outcome(quorum, How.IN_SYNC)
    return Outcome(quorum, How.ELIGIBLE if quorum.leader in old_quorum.elr else How.LAST_KNOWN)


def _with_leftover_elr(old_quorum: Quorum, new_quorum: Quorum, event: str, replica: int) -> Quorum:
    """Correct a step of the model, which has no ELR once that feature is switched off.

    Kafka leaves the ELR in place, and an unclean restart no longer shrinks it. The next change of the partition can
    elect from it, and clears it in any case (PartitionChangeBuilder.isValidNewLeader and maybeUpdateRecordElr, 4.3.1).
    Running that release confirms this.
    """
    if event == "unfence":  # the controller revisits only the partitions that have no leader
        changes_partition = old_quorum.leader == NO_LEADER
        remaining_isr = old_quorum.isr
    else:  # fencing and registering take the broker out of the ISR
        changes_partition = replica in old_quorum.isr
        remaining_isr = old_quorum.isr - {replica}
    if not changes_partition:
        return new_quorum._replace(elr=old_quorum.elr)
    if not remaining_isr and (eligible := old_quorum.elr & new_quorum.unfenced):
        return new_quorum._replace(leader=min(eligible), isr=frozenset([min(eligible)]))
    return new_quorum


class _Model:
    """The Kafka model, with the conversion between `Quorum` and a model state, which has one integer per variable."""

    def __init__(self, replicas: int, elr: bool, min_isr: int) -> None:
        variant = restart_variant(elr).changed({"election_by_hand": "unclean"})
        bounds = Bounds(replicas=replicas, log_size=1, records=1, epochs=2, min_insync=min_isr)
        self.protocol = kafka(variant, bounds)
        self._names = [individual_name(replica) for replica in range(replicas)]
        self._paths = [tuple(cell.path.names) for cell in self.protocol.cells]

    def encode_state(self, quorum: Quorum, down: int | None, clean: bool) -> tuple[int, ...]:
        values = dict(zip(self._paths, self.protocol.initial[0], strict=True))
        values["quorum", "leader"] = quorum.leader
        values["quorum", "last_leader"] = quorum.last_leader
        for replica, name in enumerate(self._names):
            values["quorum", "isr", name] = replica in quorum.isr
            values["quorum", "eligible", name] = replica in quorum.elr
            values["quorum", "fenced", name] = replica not in quorum.unfenced
            values["replicas", name, "up"] = replica != down
            values["replicas", name, "clean"] = clean and replica == down
        return tuple(int(values[path]) for path in self._paths)

    def decode_quorum(self, state: tuple[int, ...]) -> Quorum:
        values = dict(zip(self._paths, state, strict=True))

        def replicas_with(field: str, value: int) -> frozenset[int]:
            return frozenset(
                replica for replica, name in enumerate(self._names) if values.get(("quorum", field, name)) == value
            )

        last_leader = values.get(("quorum", "last_leader"), NO_LEADER)
        return Quorum(
            values["quorum", "leader"],
            replicas_with("isr", 1),
            replicas_with("eligible", 1),
            last_leader,
            replicas_with("fenced", 0),
        )


_cached_model = cache(_Model)


def _model_for(situation: Situation, rules: Rules) -> _Model:
    replicas = len(situation.clean)
    # Min ISR affects elections only through the ELR, so without ELR one model serves all values.
    return _cached_model(replicas, rules.elr, min(rules.min_isr, replicas) if rules.elr else 1)


class NoSuchState(Exception):
    """The metadata describes a state from which the model's controller has no single next step."""


@cache
def _take_step(model: _Model, quorum: Quorum, event: str, replica: int, clean: bool) -> Quorum:
    """The model splits an event into several actions, such as `fence` and `fence_leader`, of which one is enabled."""
    state = model.encode_state(quorum, replica if event == "register" else None, clean)
    steps = (step for step in model.protocol.steps if step.action.startswith(event) and step.arguments[0] == replica)
    successors = {model.decode_quorum(apply(model.protocol, step, state)) for step in steps if enabled(step, state)}
    if len(successors) != 1:
        raise NoSuchState(event, replica, quorum)
    return successors.pop()
