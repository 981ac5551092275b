"""Leader elections while stopped brokers restart, computed by taking the steps of the model's KRaft controller.

Replicas are positions in the assignment. The controller first fences every stopped broker, in an order that the
operator cannot control, so each question has a set of outcomes.
"""

from __future__ import annotations

import enum
from dataclasses import dataclass
from functools import cache
from typing import Final, NamedTuple

from tidegauge.checker._operations.disk.metadata_records import NO_LEADER
from tidegauge.model.kafka import Bounds, Variant, kafka
from tidegauge.model.kafka._staging.fallback import MERGED
from tidegauge.model.kafka.releases import CURRENT
from tidegauge.model.language.domains import individual_name
from tidegauge.model.language.evaluate import apply, enabled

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
    """A stopped partition. `clean` says how each broker shut down; one with `None` is not started."""

    quorum: Quorum
    clean: tuple[bool | None, ...]
    offline: frozenset[int]


class Outcome(NamedTuple):
    """A state during the restart, and how its leader was elected if it has one."""

    quorum: Quorum
    how: How | None = None


def restart_variant(elr: bool) -> Variant:
    """The model's rules for restarting a real cluster. With separate messages, a search of them takes too long."""
    return CURRENT.variant(elr=elr).changed(
        {**MERGED, "election_order": "assignment", **({"restart": "as-stopped"} if elr else {})}
    )


@cache
def all_fenced(found: Situation, rules: Rules) -> frozenset[Outcome]:
    """The states once every broker's session has expired."""
    quorums = {found.quorum}
    for _ in found.quorum.unfenced:
        quorums = {_after(found, rules, each, "fence", replica).quorum for each in quorums for replica in each.unfenced}
    return frozenset(map(Outcome, quorums))


def started(found: Situation, rules: Rules, outcomes: frozenset[Outcome], replica: int) -> frozenset[Outcome]:
    """The states after a broker has registered and been unfenced. A leader, once elected, stays."""
    for event in ("register",) if replica in found.offline else ("register", "unfence"):
        outcomes = frozenset(
            each if each.how else _after(found, rules, each.quorum, event, replica) for each in outcomes
        )
    return outcomes


def elected_uncleanly(found: Situation, rules: Rules, outcome: Outcome) -> Outcome:
    """The state after an unclean election, which does nothing if there is a leader."""
    quorum = outcome.quorum
    if quorum.leader != NO_LEADER or not quorum.unfenced:
        return outcome
    return Outcome(_take(_model_for(found, rules), quorum, "elect_by_hand", min(quorum.unfenced), False), How.UNCLEAN)


def _after(found: Situation, rules: Rules, before: Quorum, event: str, replica: int) -> Outcome:
    quorum = _take(_model_for(found, rules), before, event, replica, event == "register" and bool(found.clean[replica]))
    if before.elr and not rules.elr:
        quorum = _with_leftover_elr(before, quorum, event, replica)
    if quorum.leader == NO_LEADER:
        return elected_uncleanly(found, rules, Outcome(quorum)) if rules.unclean else Outcome(quorum)
    if quorum.leader in before.isr:
        return Outcome(quorum, How.IN_SYNC)
    return Outcome(quorum, How.ELIGIBLE if quorum.leader in before.elr else How.LAST_KNOWN)


def _with_leftover_elr(before: Quorum, after: Quorum, event: str, replica: int) -> Quorum:
    """Corrects a step of the model without ELR. Switching the feature off leaves the ELR in place, and an unclean
    restart no longer shrinks it. The next change of the partition can elect from it, and clears it in any case
    (PartitionChangeBuilder.isValidNewLeader and maybeUpdateRecordElr, 4.3.1, read and run)."""
    is_changed = before.leader == NO_LEADER if event == "unfence" else replica in before.isr
    if not is_changed:
        return after._replace(elr=before.elr)
    staying = before.isr if event == "unfence" else before.isr - {replica}
    if not staying and (eligible := before.elr & after.unfenced):
        return after._replace(leader=min(eligible), isr=frozenset([min(eligible)]))
    return after


class _Model:
    """The staged protocol, with the conversion between its states and `Quorum`."""

    def __init__(self, replicas: int, elr: bool, min_isr: int) -> None:
        variant = restart_variant(elr).changed({"election_by_hand": "unclean"})
        bounds = Bounds(replicas=replicas, log_size=1, records=1, epochs=2, min_insync=min_isr)
        self.protocol = kafka(variant, bounds)
        self._names = [individual_name(replica) for replica in range(replicas)]
        self._paths = [tuple(cell.path.names) for cell in self.protocol.cells]

    def state(self, quorum: Quorum, down: int | None, clean: bool) -> tuple[int, ...]:
        cells = dict(zip(self._paths, self.protocol.initial[0], strict=True))
        cells["quorum", "leader"] = quorum.leader
        cells["quorum", "last_leader"] = quorum.last_leader
        for replica, name in enumerate(self._names):
            cells["quorum", "isr", name] = replica in quorum.isr
            cells["quorum", "eligible", name] = replica in quorum.elr
            cells["quorum", "fenced", name] = replica not in quorum.unfenced
            cells["replicas", name, "up"] = replica != down
            cells["replicas", name, "clean"] = clean and replica == down
        return tuple(int(cells[path]) for path in self._paths)

    def quorum(self, state: tuple[int, ...]) -> Quorum:
        cells = dict(zip(self._paths, state, strict=True))

        def having(field: str, value: int) -> frozenset[int]:
            return frozenset(at for at, name in enumerate(self._names) if cells.get(("quorum", field, name)) == value)

        last = cells.get(("quorum", "last_leader"), NO_LEADER)
        return Quorum(cells["quorum", "leader"], having("isr", 1), having("eligible", 1), last, having("fenced", 0))


_model = cache(_Model)


def _model_for(found: Situation, rules: Rules) -> _Model:
    replicas = len(found.clean)
    return _model(replicas, rules.elr, min(rules.min_isr, replicas) if rules.elr else 1)


class NoSuchState(Exception):
    """The metadata describes a state from which the model's controller has no single next step."""


@cache
def _take(model: _Model, quorum: Quorum, event: str, replica: int, clean: bool) -> Quorum:
    """The model splits an event into several actions, such as `fence` and `fence_leader`, of which one is enabled."""
    state = model.state(quorum, replica if event == "register" else None, clean)
    steps = (step for step in model.protocol.steps if step.action.startswith(event) and step.arguments[0] == replica)
    after = {model.quorum(apply(model.protocol, step, state)) for step in steps if enabled(step, state)}
    if len(after) != 1:
        raise NoSuchState(event, replica, quorum)
    return after.pop()
