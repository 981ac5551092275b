"""An initial state that is given, in place of the model's own: what stopped brokers and their controller have left.

Only what cannot be derived has to be given: the next epoch and the next record follow, and so does the ledger from
which records are committed.
"""

from __future__ import annotations

import inspect
from collections.abc import Callable, Collection, Iterator
from contextlib import ExitStack
from dataclasses import dataclass
from itertools import pairwise
from typing import Any, Final

from tidegauge.model.errors import UsageError
from tidegauge.model.kafka._extension.features import Features
from tidegauge.model.kafka._extension.handlers import OF_ACTIONS, announce, as_step_of, run_handler
from tidegauge.model.kafka._extension.loader import is_custom
from tidegauge.model.kafka.bounds import Bounds
from tidegauge.model.kafka.core.rules import Brokers, Positions
from tidegauge.model.kafka.core.state import Replica, ReplicaState, State, enter_epoch
from tidegauge.model.kafka.hooks import fire
from tidegauge.model.language import Record, Truth, declares, none, record
from tidegauge.model.language._internal.conditional import unguarded
from tidegauge.model.language._internal.draft import draft_of
from tidegauge.model.language.domains import individual_name
from tidegauge.model.language.shapes import leaves_of


@dataclass(frozen=True, slots=True)
class InitialReplica:
    """`log` has the record and its epoch at each offset, `epoch_cache` epochs with their start offsets. A replica that
    is `up` has just started, and has yet to hear who leads. `clean`: it was stopped in good order."""

    log: tuple[tuple[int, int], ...] = ()
    high_watermark: int = 0
    epoch_cache: tuple[tuple[int, int], ...] = ()
    up: bool = False
    clean: bool = False


@dataclass(frozen=True, slots=True)
class Initial:
    """`leader_epoch` is the last that the controller gave, with this `leader` or none. Replicas are numbered from 0;
    `eligible` and `last_leader` are those of KIP-966; `removed` are no longer assigned, `adding` in
    place of another that is to be removed. `committed` records were acknowledged, and could be read."""

    replicas: tuple[InitialReplica, ...]
    leader_epoch: int = 0
    leader: int | None = None
    isr: tuple[int, ...] = ()
    eligible: tuple[int, ...] = ()
    last_leader: int | None = None
    fenced: tuple[int, ...] = ()
    removed: tuple[int, ...] = ()
    adding: tuple[int, ...] = ()
    committed: tuple[int, ...] = ()

    @property
    def offsets(self) -> dict[int, int]:
        """The offset of each record that is in a log."""
        return {written: offset for replica in self.replicas for offset, (written, _) in enumerate(replica.log)}


def starting_from(initial: Initial) -> Callable[..., None]:
    """The function that makes this initial state."""

    def begin(state: State, *, epochs: int, crashes: int, losses: int) -> None:
        replicas = list(state.replicas)
        for replica, found in zip(replicas, initial.replicas, strict=True):
            _restore(state.replicas[replica], found, initial.leader_epoch)
        _register(state, initial, replicas, epochs)
        state.next_record = max(initial.offsets, default=-1) + 1
        for written in initial.committed:
            offset = initial.offsets[written]
            state.acknowledged[written] = offset
            state.visible[offset] = written
        fire("start", state, initial=initial, crashes=crashes, losses=losses)
        _announce_history(state, initial.committed)

    return begin


def _restore(own: ReplicaState, found: InitialReplica, leader_epoch: int) -> None:
    for written, epoch in found.log:
        own.log.append(record(id=written, epoch=epoch))
    for epoch, start in found.epoch_cache:
        own.epoch_cache[epoch] = start
    own.high_watermark = found.high_watermark
    if found.up:
        own.registration = leader_epoch
    if declares(own, "flushed"):
        own.flushed = len(found.log)
    if declares(own, "clean"):
        own.clean = found.clean


def _register(state: State, initial: Initial, replicas: list[Replica], epochs: int) -> None:
    quorum = state.quorum
    for field in ("isr", "eligible", "fenced", "removed", "adding"):
        for member in getattr(initial, field):
            getattr(quorum, field).add(replicas[member])
    if initial.last_leader is not None:
        quorum.last_leader = replicas[initial.last_leader]
    state.next_epoch = initial.leader_epoch
    enter_epoch(state, epochs, none if initial.leader is None else replicas[initial.leader], quorum.isr)


def want_possible(initial: Initial, variant: Features, bounds: Bounds) -> None:
    """Raise `UsageError` unless there can be such a state; its key is that of a field: `isr`, or `A.log`."""
    for problem in _problems(initial, variant, bounds):
        raise problem


def _problems(initial: Initial, variant: Features, bounds: Bounds) -> Iterator[UsageError]:
    if variant.controller != "kraft" or variant.crash == "none" or variant.acks == "unobserved":
        what = "[initial] needs the KRaft controller, crashes and acknowledgements"
        yield _error("", what, "Name one of the variants kraft/…")
    if len(initial.replicas) != bounds.replicas:
        what = f"the initial state has {len(initial.replicas)} replicas, and the bounds {bounds.replicas}"
        yield _error("", what, "Say what each replica has")
    yield from _controller_problems(initial, variant, bounds)
    yield from _record_problems(initial, bounds)
    for number, replica in enumerate(initial.replicas):
        yield from _replica_problems(individual_name(number), replica, initial.leader_epoch, variant, bounds)


def _controller_problems(initial: Initial, variant: Features, bounds: Bounds) -> Iterator[UsageError]:
    if initial.leader_epoch >= bounds.epochs:
        what = f"the leader epoch is {initial.leader_epoch}, and the bounds have {bounds.epochs} epochs"
        yield _error("leader_epoch", what, f"Epochs count from 0: set epochs = {initial.leader_epoch + 1} or more")
    if initial.leader is not None and (initial.leader not in initial.isr or initial.leader in initial.fenced):
        yield _error("leader", "the leader is fenced or not in the ISR", "Remove the line if there is no leader")
    if initial.eligible and not variant.has_eligible_replicas:
        yield _error("eligible", "the rules of this variant have no eligible leader replicas", "Remove the line")
    for key in ("removed", "adding"):
        if getattr(initial, key) and variant.reassignment == "none":
            yield _error(key, "replicas are not reassigned in this variant", "Set reassignment = fenced")
    if set(initial.removed) & set(initial.isr):
        yield _error("removed", "a replica is both removed and in the ISR", "Remove it from one of the two")
    if set(initial.eligible) & set(initial.isr):
        yield _error("eligible", "a replica is both in the ISR and eligible", "Eligible are those outside the ISR")
    if initial.last_leader is not None and not variant.has_last_leader:
        yield _error("last_leader", "the rules of this variant have no last known leader", "Remove the line")
    if initial.last_leader is not None and initial.leader is not None:
        yield _error("last_leader", "there is a leader, so there is no last known one", "Remove one of the two")


def _record_problems(initial: Initial, bounds: Bounds) -> Iterator[UsageError]:
    for number, replica in enumerate(initial.replicas):
        for offset, (written, _) in enumerate(replica.log):
            key = f"{individual_name(number)}.log"
            if written >= bounds.records:
                what = f"there is a record m{written}, and the bounds have {bounds.records} records"
                yield _error(key, what, f"Records count from m0: set records = {written + 1} or more")
            if initial.offsets[written] != offset:
                yield _error(key, f"m{written} is at two offsets", "Give each record a name of its own")
    for written in initial.committed:
        if written not in initial.offsets:
            yield _error("committed", f"m{written} is in no log", "Name records that are in one")


def _replica_problems(
    name: str, replica: InitialReplica, leader_epoch: int, variant: Features, bounds: Bounds
) -> Iterator[UsageError]:
    epochs, starts = [epoch for _, epoch in replica.log], dict(replica.epoch_cache)
    if len(epochs) > bounds.log_size:
        what = f"the log of {name} has {len(epochs)} records, and the bounds allow {bounds.log_size}"
        yield _error(f"{name}.log", what, f"Set log_size = {len(epochs)} or more")
    if any(later < epoch for epoch, later in pairwise(epochs)):
        yield _error(f"{name}.log", f"epochs decrease in the log of {name}", "Order the records by epoch")
    for field, known in (("log", epochs), ("epoch_cache", list(starts))):
        if max(known, default=0) > leader_epoch:
            what = f"{name} knows epoch {max(known)}, and the controller's leader epoch is {leader_epoch}"
            yield _error(f"{name}.{field}", what, "Set leader_epoch to the latest epoch")
    if max(starts.values(), default=0) > len(epochs):
        yield _error(f"{name}.epoch_cache", f"an epoch starts beyond the log end on {name}", "Remove it")
    if replica.high_watermark > len(epochs):
        what = f"the high watermark of {name} is {replica.high_watermark}, and its log ends at {len(epochs)}"
        yield _error(f"{name}.high_watermark", what, "Lower it to the log end, as a starting broker does")
    if replica.clean and variant.restart != "as-stopped":
        what = "the rules of this variant do not track clean shutdowns"
        yield _error(f"{name}.clean", what, "Set restart = as-stopped")


def _error(key: str, what: str, instead: str) -> UsageError:
    return UsageError(what, key=key, instead=instead)


#: The rule that has the variables of the shipped mechanisms.
_SHIPPED: Final = "_shipped_variables"
_ADOPTING: Final = (("brokers", "adopted"), ("positions", "start_epoch"))


# The events that led to an initial state. Custom handlers get them after the hook `start`, without their guards.


def _announce_epoch_zero(state: State, leader: Replica) -> None:
    """The leader was elected and adopted epoch 0, and then the others did."""
    if not _is_observed(draft_of("epoch 0").mechanisms):
        return
    with unguarded(state):
        announce("elect", state, leader)
        for replica in (leader, *(each for each in state.replicas if each != leader)):
            if state.replicas[replica].leader == leader:  # unless a `start` handler has changed that
                run_handler(_adopt_epoch_zero, state, replica, leader)


def _is_observed(rules: Any) -> bool:
    """Whether a custom handler or rule would hear of epoch 0."""
    handlers = [each for listed in rules.get("hooks", {}).values() for each in listed]
    bundled = [getattr(rules[name], part) for name, part in _ADOPTING if rules.get(name) is not None]
    return bool(rules.get(OF_ACTIONS)) or any(map(is_custom, handlers)) or not all(map(_is_shipped, bundled))


def _adopt_epoch_zero(
    state: State,
    replica: Replica,
    leader: Replica,
    *,
    brokers: Brokers | None = None,
    positions: Positions | None = None,
) -> None:
    own = state.replicas[replica]
    epoch, isr = own.leader_epoch, own.isr.union(own.isr)
    own.leader_epoch, own.leader, own.isr = none, none, set()  # as handlers before the step see it
    leads = bool(replica == leader)
    with ExitStack() as step:
        for action in ("become_leader",) if leads else ("become_follower", "adopt_leader", "follow"):
            step.enter_context(as_step_of(action, state, *(() if leads else (replica,)), leader, epoch))
        draft_of("epoch 0").allow_overwriting()
        own.leader_epoch, own.leader, own.isr = epoch, leader, isr
        # The shipped rules would only reset what a `start` handler has assigned.
        if brokers is not None and not _is_shipped(brokers.adopted):
            brokers.adopted(own)
        if leads and positions is not None and not _is_shipped(positions.start_epoch):
            positions.start_epoch(own)
        announce("become_leader" if leads else "become_follower", state, replica)


def _is_shipped(rule: object) -> bool:
    return inspect.isfunction(rule) and not is_custom(rule)


def _announce_history(state: State, committed: Collection[int]) -> None:
    """What stopped brokers have left: their records were written, fetched and committed, they went down, some have
    restarted, and the controller has made its last decision."""
    recall = _recalling(state)
    with unguarded(state):
        _announce_logs(state, committed, recall)
        for replica, own in ((each, state.replicas[each]) for each in state.replicas):
            is_up = bool(own.up)
            recall("forget", own)
            recall("stop" if declares(own, "clean") and own.clean else "crash", state, replica)
            recall("restart", state, replica, when=is_up)
        for replica in state.replicas:
            recall("elect", state, replica, when=state.quorum.leader == replica)
            if declares(state.quorum, "last_leader"):
                recall("leaderless", state, replica, when=state.quorum.last_leader == replica)


def _announce_logs(state: State, committed: Collection[int], recall: Callable[..., None]) -> None:
    """Who wrote a record is not known: the first replica that has it stands for its leader."""
    for offset in state.visible:
        for written in state.acknowledged:
            logs = ((each, state.replicas[each].log) for each in state.replicas)
            holders = [each for each, log in logs if log.has(offset) and log[offset].id == written]
            if holders:
                recall("produce", state, holders[0], written, offset)
            for holder in holders:
                recall("append", state, holder, offset)
            if holders and any(written == each for each in committed):
                recall("commit", state, holders[0], offset)


def _recalling(state: State) -> Callable[..., None]:
    """Like `announce`, for events whose outcome is given: a handler changes only the variables of custom mechanisms,
    and causes no further event."""
    draft = draft_of("a given initial state")
    rules: Any = draft.mechanisms
    hooks = {hook: list(filter(is_custom, handlers)) for hook, handlers in rules.get("hooks", {}).items()}
    shipped = {leaf.path for leaf in leaves_of(Record(**rules[_SHIPPED]))} if any(hooks.values()) else set()
    given = {at: draft.cells[at] for at, leaf in enumerate(leaves_of(state._domain)) if leaf.path in shipped}

    def recall(hook: str, *arguments: Any, when: Truth | bool = True) -> None:
        for handler in hooks.get(hook, ()) if when else ():
            run_handler(handler, *arguments, hooks=dict.fromkeys(hooks, ()))
            for at, value in given.items():
                draft.cells[at] = value

    return recall
