"""Brokers crash, and may lose what they had not flushed.

A broker that is down does nothing. It has forgotten its leader epoch, its leader and the ISR; its log, its epoch cache
and its high watermark checkpoint are what the crash left.

Source: KAFKA-10432 (recovery), KIP-101 (checkpointed high watermark).
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.kafka import epoch_cache
from tidegauge.model.kafka._display import failures as text
from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._extension.features import CACHES, CRASHING, Feature, rule_feature
from tidegauge.model.kafka._extension.loader import ACTION, NOTHING, OFFSET, RuleKind
from tidegauge.model.kafka.core.initial import Initial
from tidegauge.model.kafka.core.rules import Checkpoint, Recovery
from tidegauge.model.kafka.core.state import Offset, Replica, ReplicaState, State, is_active
from tidegauge.model.kafka.hooks import fire
from tidegauge.model.language import (
    Bool,
    Number,
    Range,
    Truth,
    action,
    any_of,
    minimum,
    none,
    reachable,
    require,
    where,
)
from tidegauge.model.language._internal.sizeless import in_turn


@action(describe=text.tell_crash, draws=text.draw_crash)
def crash(state: State, replica: Replica, *, recovery: Recovery, checkpoint: Checkpoint) -> None:
    """The process dies. What it had written to the log stays, and is scanned when it comes back."""
    recovery(state, replica)
    _crash(state, replica, checkpoint)


@action(describe=text.tell_lose_power, draws=text.draw_lose_power)
def lose_power(
    state: State, replica: Replica, kept: Offset, *, recovery: Recovery, flushing: bool, checkpoint: Checkpoint
) -> None:
    """The machine dies, and any suffix of the log that was not flushed is gone."""
    own = state.replicas[replica]
    require(kept <= own.log.length)
    if flushing:
        require(own.flushed <= kept)
        own.flushed = kept
    fire("power_loss", state, replica, kept)
    own.log.truncate(kept)
    recovery(state, replica)
    _crash(state, replica, checkpoint)


def _crash(state: State, replica: Replica, checkpoint: Checkpoint) -> None:
    require(state.crashes_left > 0)
    state.crashes_left = state.crashes_left - 1
    go_down(state, replica, checkpoint)
    fire("crash", state, replica)


def go_down(state: State, replica: Replica, checkpoint: Checkpoint) -> None:
    own = state.replicas[replica]
    require(own.up)
    own.up = False
    own.high_watermark = minimum(checkpoint(state, replica), own.log.length)
    forget_view(own)


def forget_view(own: ReplicaState) -> None:
    """What lives in memory only."""
    own.leader_epoch = none
    own.leader = none
    own.isr = set()
    own.truncating = False
    fire("forget", own)


def is_up(state: State, replica: Replica) -> Truth:
    return state.replicas[replica].up


def may_lead(state: State, replica: Replica) -> Truth:
    """The controller elects brokers that are up and not about to stop."""
    return is_up(state, replica) & is_active(state, replica)


def start_brokers(state: State, *, initial: Initial | None = None) -> None:
    for replica in in_turn(state.replicas):
        state.replicas[replica].up = initial is None or initial.replicas[replica.position].up


def allow_crashes(state: State, *, crashes: int) -> None:
    state.crashes_left = crashes


@reachable
def crash_happened(state: State) -> Truth:
    """Some broker is down."""
    return any_of(~state.replicas[replica].up for replica in state.replicas)


# What an unclean shutdown leaves of the high watermark and the epoch cache


def exact_checkpoint(state: State, replica: Replica) -> Number:
    return state.replicas[replica].high_watermark


def no_checkpoint(_state: State, _replica: Replica) -> int:
    """The file replication-offset-checkpoint is lost: the broker starts from nothing committed."""
    return 0


def _last_checkpoint(state: State, replica: Replica) -> Number:
    checkpointed: Number = state.replicas[replica].checkpointed
    return checkpointed


def drop_beyond_end(state: State, replica: Replica) -> None:
    """Loading the cache drops entries at or beyond the recovered log end."""
    own = state.replicas[replica]
    own.epoch_cache = epoch_cache.truncated(own.epoch_cache, own.log.length)


def keep_everything(_state: State, _replica: Replica) -> None:
    """A mutation: the file is believed as it is, ahead of the log or not."""


def rebuild_from_log(state: State, replica: Replica) -> None:
    """The segments are scanned; the cache holds the epochs of the records that are left."""
    own = state.replicas[replica]
    own.epoch_cache = epoch_cache.of_log(own.epoch_cache, own.log)


def rebuild_skipping_epoch_zero(state: State, replica: Replica) -> None:
    """KAFKA-10432: the scan took epoch 0 for no epoch at all."""
    own = state.replicas[replica]
    rebuilt = epoch_cache.of_log(own.epoch_cache, own.log)
    own.epoch_cache = rebuilt.mapped(lambda epoch, start: where(epoch == 0, none, start))


RECOVERY: Final[dict[str, Recovery]] = {
    "drop-beyond-end": drop_beyond_end,
    "keep-everything": keep_everything,
    "rebuild": rebuild_from_log,
    "rebuild-skipping-epoch-zero": rebuild_skipping_epoch_zero,
}
CRASHES: Final = {"process": crash, "power": lose_power}
CHECKPOINTS: Final[dict[str, Checkpoint]] = {
    "exact": exact_checkpoint,
    "lost": no_checkpoint,
    "periodic": _last_checkpoint,
}

_CRASH: Final = Feature(
    "crash",
    ("none", *CRASHES),
    "what a crash loses: memory only, or unflushed records too",
    CACHES,
    custom=RuleKind(CRASHES, "process", ("state", "replica"), ACTION),
)
_RECOVERY: Final = rule_feature(
    "recovery",
    "how the epoch cache is recovered after an unclean shutdown",
    CRASHING,
    RECOVERY,
    "state replica",
    NOTHING,
)
_CHECKPOINT: Final = rule_feature(
    "checkpoint",
    "the high watermark that a restarting broker finds on disk",
    CRASHING,
    CHECKPOINTS,
    "state replica",
    OFFSET,
)
FEATURES: Final = (_CRASH, _RECOVERY, _CHECKPOINT)


def install(model: Model) -> None:
    model.provide(recovery=model.chosen(_RECOVERY), checkpoint=model.chosen(_CHECKPOINT))
    if model.features.crash == "none":
        return
    model.variables(crashes_left=(Range(0, model.bounds.crashes), "How many more crashes may happen."))
    model.replica_variables(up=(Bool(), "The broker is running."))
    model.override("brokers.works", is_up)
    model.override("brokers.electable", may_lead)
    model.on("start", start_brokers)
    model.on("start", allow_crashes)
    model.provide(crash=model.chosen(_CRASH))
    model.add(model.rule("crash"), crash_happened)
