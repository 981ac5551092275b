"""Models how brokers crash and log directories fail, and what survives on disk.

Suppose that broker A has three records and has flushed one. `crash` kills only the process, and all three stay.
`lose_power` keeps one, two or three (`kept`), and the checker tries each. `fail_directory` keeps none. All end in
`_crash`: the broker is down, forgets its leader epoch, its leader and the ISR, and takes its high watermark from its
checkpoint.

An `@action` is one atomic step, which is possible only where its `require`s hold. `own` is one replica's state, and
`state.quorum` is the controller's view of the partition. `state.crashes_left` and `state.losses_left` bound the crashes
in a run, and those that lose records. The controller fences a broker whose heartbeats stop, and then does not elect it.
The ELR (eligible leader replicas) has replicas that have left the ISR but may still be elected.

One source serves many versions of Kafka. `features` has the spec's settings, and `rules` the functions that they
select, as from `CHECKPOINTS` and `RECOVERY` below. A function marked `@event` does the bookkeeping for an event, which
a user's own action can trigger too. It ends with `hook`, which runs the handlers that extensions have attached.

Source: KAFKA-10432 (recovery), KAFKA-10533 (flushing), KIP-101; UnifiedLog.append, LogLoader.recoverLog,
ReplicaManager.checkpointHighWatermarks, Partition.createLog (4.3.1, read). In such notes, "read" means that the model
follows Kafka's source, and "run" that the behaviour was also reproduced with Kafka's code.
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.kafka import epoch_cache
from tidegauge.model.kafka.display import failures as text
from tidegauge.model.kafka.display.failures import describe_checkpoint
from tidegauge.model.kafka.epoch_cache import trimmed
from tidegauge.model.kafka.state import Offset, Replica, ReplicaState, State
from tidegauge.model.language import Number, Truth, action, minimum, none, require, reset, where
from tidegauge.model.study.core.rules import Checkpoint, Recovery
from tidegauge.model.study.display import operations
from tidegauge.model.study.extension.context import bounds, features, rules
from tidegauge.model.study.extension.handlers import event, hook
from tidegauge.model.study.roles import assumption
from tidegauge.model.study.roles.controller import Successor, enter_epoch, hand_over, leave_leaderless, store_isr
from tidegauge.model.study.roles.fetch import bound_high_watermark
from tidegauge.model.study.roles.follower import lower_log_start, truncate_log
from tidegauge.model.study.roles.leader import forget_leadership
from tidegauge.model.study.roles.state import forget_answers

# Crashes


@action(describe=text.describe_lose_power, draws=text.draw_lose_power)
def lose_power(state: State, replica: Replica, kept: Offset) -> None:
    """The machine dies, and any suffix of the log that was not flushed is gone."""
    own = state.replicas[replica]
    require(kept <= own.log.length)
    if features.page_cache == "until-shutdown":
        own.up = True  # the power can fail even after the process has stopped
    # `rules.flushing` says that the variant tracks a flushed offset. Otherwise any suffix may be lost.
    if rules.flushing:
        require(own.flushed <= kept)
        own.flushed = kept
    count_power_loss(state, replica, kept)
    own.log.truncate(kept)
    rules.recovery(state, replica)
    _crash(state, replica)


@event("power_loss")
def count_power_loss(state: State, replica: Replica, kept: Offset) -> None:
    if features.limits_losses and features.crash == "power":
        count_loss(state, kept < state.replicas[replica].log.length)
    # `recovered` is the length of the log that survived a process crash in the page cache, which is now gone.
    if features.counts_recovered:
        reset(state.replicas[replica], "recovered")
    # Where old records can be deleted, the surviving log must not end below its start offset.
    if features.has_retention:
        keep_log_start(state, replica, kept)
    hook("power_loss", state, replica, kept)


def keep_log_start(state: State, replica: Replica, kept: Offset) -> None:
    require(kept >= state.replicas[replica].log_start)


def count_loss(state: State, is_lost: Truth) -> None:
    require(~is_lost | (state.losses_left > 0))
    state.losses_left = where(is_lost, state.losses_left - 1, state.losses_left)


@action(describe=text.describe_crash, draws=text.draw_crash)
def crash(state: State, replica: Replica) -> None:
    """The process dies. What it had written to the log stays, and is scanned when it comes back."""
    if features.page_cache == "until-shutdown":  # recovery flushes nothing, and leaves no offset beyond the log's end
        truncate_log(state.replicas[replica], state.replicas[replica].log.length)
    rules.recovery(state, replica)
    _crash(state, replica)
    if features.counts_recovered:
        # Recovery does not flush the page cache. So even with flush.messages=1, these records count as flushed although
        # a power loss could still take them.
        state.replicas[replica].recovered = state.replicas[replica].log.length


CRASHES: Final = {"process": crash, "power": lose_power}


def _crash(state: State, replica: Replica) -> None:
    require(state.crashes_left > 0)
    state.crashes_left = state.crashes_left - 1
    go_down(state, replica)
    limit_unclean_stops(state, replica)


@event("crash")
def limit_unclean_stops(state: State, replica: Replica) -> None:
    if features.unclean_stops == "below-min-isr":
        # The assumption: fewer than min.insync.replicas brokers are recovering at any time.
        state.recovering.add(replica)
        limit = state.quorum.min_insync if features.min_insync_change == "any" else bounds.min_insync
        require(state.recovering.size < limit)
    if features.has_retention:
        recover_log_start(state, replica)
    # A spec may instead assume that operators follow a list of rules (clauses), of which the first is a similar limit.
    assumption.count_unclean_stop(state, replica)
    hook("crash", state, replica)


def recover_log_start(state: State, replica: Replica) -> None:
    own = state.replicas[replica]
    # The log start must not exceed the log end, and the epoch cache must not reach below the log start.
    lower_log_start(own)
    own.epoch_cache = trimmed(own.epoch_cache, own.log_start)


def go_down(state: State, replica: Replica) -> None:
    own = state.replicas[replica]
    require(own.up)
    own.up = False
    own.high_watermark = minimum(rules.checkpoint(state, replica), own.log.length)
    forget_view(own)


def forget_view(own: ReplicaState) -> None:
    """Reset the state that a broker keeps only in memory."""
    own.leader_epoch = none
    own.leader = none
    own.isr = set()
    own.truncating = False
    forget_progress(own)


@event("forget")
def forget_progress(own: ReplicaState) -> None:
    # Drop what the broker tracked as a leader, and then any fetch responses that it awaited as a follower.
    forget_leadership(own)
    if features.fetch_answers == "may-be-late":
        forget_answers(own)
    if features.response_records == "several":
        reset(own, "fetched_log")
    if features.has_retention:
        # A lost or old checkpoint must not leave the high watermark below the log start.
        bound_high_watermark(own)
    hook("forget", own)


# The disk


@action(describe=text.describe_flush, fair="weak")
def flush(state: State, replica: Replica) -> None:
    """Everything in the log reaches the disk."""
    own = state.replicas[replica]
    require(own.up, own.flushed < own.log.length)
    own.flushed = own.log.length
    if features.counts_recovered:
        reset(own, "recovered")


@action(describe=describe_checkpoint)
def checkpoint_high_watermark(state: State, replica: Replica) -> None:
    """The broker writes its high watermark to replication-offset-checkpoint."""
    own = state.replicas[replica]
    require(own.up, own.checkpointed != own.high_watermark)
    write_checkpoint(own)


def write_checkpoint(own: ReplicaState) -> None:
    if features.checkpoint == "periodic":
        own.checkpointed = own.high_watermark


# The high watermark after a restart: `rules.checkpoint`


def last_checkpoint(state: State, replica: Replica) -> Number:
    """A truncation does not rewrite the file, so the high watermark may be lower than before the crash, or higher."""
    checkpointed: Number = state.replicas[replica].checkpointed
    return checkpointed


def exact_checkpoint(state: State, replica: Replica) -> Number:
    return state.replicas[replica].high_watermark


def no_checkpoint(_state: State, _replica: Replica) -> int:
    """The file replication-offset-checkpoint is lost: the broker starts from nothing committed."""
    return 0


CHECKPOINTS: Final[dict[str, Checkpoint]] = {
    "exact": exact_checkpoint,
    "lost": no_checkpoint,
    "periodic": last_checkpoint,
}


# The epoch cache after an unclean stop: `rules.recovery`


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


# A log directory fails, on a broker that has others (JBOD). For this partition that is a crash that loses the log.
# Source: ReplicationControlManager.handleDirectoriesOffline, LogManager.readBrokerEpochFromCleanShutdownFiles,
# Partition.createLogInAssignedDirectoryId (4.3.1, read; the loss was run).


@action(describe=operations.describe_fail_directory, draws=operations.draw_fail_directory)
def fail_directory(state: State, replica: Replica) -> None:
    """The log is gone, flushed or not. With a new disk in its place, the broker's next start is unclean."""
    own = state.replicas[replica]
    if features.limits_losses:
        count_loss(state, ~own.log.is_empty)
    truncate_log(own, 0)
    reset(own, "epoch_cache")
    _crash(state, replica)
    # Remember the failure for the actions below: `drop_directory`, and those in which the controller learns of it.
    if features.failed_directory == "dropped":
        own.failed_directory = True
    if features.offline_replicas == "unfenced":
        state.quorum.lost_directories.add(replica)
    write_checkpoint(own)


@action(describe=operations.describe_drop_directory, draws=operations.draw_drop_directory)
def drop_directory(state: State, replica: Replica) -> None:
    """An operator stops the broker cleanly and removes the failed directory from log.dirs. Each remaining directory has
    the mark of a clean shutdown, so the next start counts as clean."""
    own = state.replicas[replica]
    require(own.failed_directory, state.quorum.fenced.has(replica))
    own.failed_directory = False
    if features.has_clean_mark:
        own.clean = True
    if features.has_shutdowns:
        state.quorum.shutting_down.remove(replica)
    # This step breaks one of the rules that a spec may assume operators to follow.
    assumption.break_clause(state, "dropped-directory")


@action(describe=operations.describe_promote_future_log, draws=operations.draw_promote_future_log)
def promote_future_log(state: State, replica: Replica, kept: Offset) -> None:
    """A broker that stopped during a move between log directories starts with the copy, which may be any prefix of its
    log. A clean stop still counts as clean (LogManager.recoverAbandonedFutureLogs, 4.3.1, read; the loss was run)."""
    own = state.replicas[replica]
    require(~own.up, kept < own.log.length)
    truncate_log(own, kept)


# With offline_replicas=unfenced, the controller's view of a failed directory is modelled too. Say that A's fails:
#
# 1. For this partition A is down, and is in `lost_directories`. But it still sends heartbeats, and so is not fenced.
# 2. A heartbeat reports the failure, and the controller takes A out of the ISR (`remove_offline_*`).
#
# The other actions are races around that report. The model does not store which directories a broker has reported, so
# from step 1 on, any election may either choose A or pass over it.
# Source: ReplicationControlManager.processBrokerHeartbeat, LeaderAcceptor (4.3.1, run).


@action(describe=operations.describe_remove_offline_follower, draws=operations.draw_remove_offline)
def remove_offline_follower(state: State, replica: Replica) -> None:
    """A follower reports its failed directory, and leaves the ISR."""
    require(state.quorum.leader != replica)
    _report(state, replica)


@action(describe=operations.describe_remove_offline_leader, draws=operations.draw_remove_offline)
def remove_offline_leader(state: State, replica: Replica, successor: Successor) -> None:
    """The leader reports its failed directory, and the same change elects its successor, if there is one."""
    require(successor != replica, state.quorum.leader == replica)
    _report(state, replica)
    if features.has_elr_switch:
        # While an operator has the ELR switched off, `_report` does not remove the ISR's last member. It must go after
        # all if the successor comes from what is left of the ELR.
        is_eligible = state.quorum.eligible.any(lambda candidate: successor == candidate)
        state.quorum.isr = where(is_eligible, state.quorum.isr.without(replica), state.quorum.isr)
    hand_over(state, successor)


def _report(state: State, replica: Replica) -> None:
    # The controller hears that an ISR member's directory has failed, and removes it. Without an ELR, `store_isr` keeps
    # the last member.
    quorum = state.quorum
    require(quorum.lost_directories.has(replica), ~state.replicas[replica].up, quorum.isr.has(replica))
    store_isr(state, quorum.isr.without(replica))


@action(describe=operations.describe_depose_offline_leader, draws=operations.draw_remove_offline)
def depose_offline_leader(state: State, replica: Replica) -> None:
    """Some partition change finds that the leader's directory is offline. It stays in the ISR, but not as leader."""
    require(state.quorum.leader == replica)
    require(~state.replicas[replica].up)
    require(state.quorum.lost_directories.has(replica))
    leave_leaderless(state, replica)


@action(describe=operations.describe_repeat_election, draws=operations.draw_repeat_election)
def repeat_election(state: State) -> None:
    """One heartbeat of a leader both begins its shutdown and reports its directory. Each makes the same change."""
    quorum = state.quorum
    # This step is the second change. The first has already replaced that leader, and the state does not say who it was.
    # So any broker that is down with a failed directory will do.
    require(quorum.lost_directories.any(lambda replica: ~state.replicas[replica].up))
    # The second change begins another leader epoch, with the same leader and ISR.
    enter_epoch(state, quorum.leader, quorum.isr)


@action(describe=operations.describe_keep_offline_leader, draws=operations.draw_remove_offline)
def keep_offline_leader(state: State, replica: Replica) -> None:
    """The last ISR member of a partition that went offline without ELR sends a heartbeat after ELR is enabled. That
    elects it and reports its failed directory, in two changes that do not see each other: it leads an empty ISR."""
    # 1. While the ELR is off, A is fenced, and stays in the ISR as its last member.
    # 2. An operator switches the ELR on. A's next heartbeat elects A, which is an earlier step of the model.
    # 3. In this step, that heartbeat's report removes A from the ISR, unaware that A now leads.
    # Step 1 broke a rule for operators. If the spec tracks those, this guard disables the step unless one is broken.
    assumption.is_already_broken(state)
    require(state.quorum.leader == replica, state.quorum.isr.is_just(replica), ~state.quorum.elr_off)
    _report(state, replica)


@action(describe=operations.describe_fence_kept_leader)
def fence_kept_leader(state: State, replica: Replica) -> None:
    """Fencing changes only the partitions that have the broker in their ISR, so such a leader stays."""
    assumption.is_already_broken(state)
    quorum = state.quorum
    require(quorum.leader == replica, ~quorum.isr.has(replica), ~quorum.fenced.has(replica))
    quorum.fenced.add(replica)


@action(describe=operations.describe_unfence_offline, draws=operations.draw_unfence_offline)
def unfence_offline(state: State, replica: Replica) -> None:
    """A heartbeat unfences a broker whose directory has failed, or that has stopped since it sent the heartbeat."""
    require(state.quorum.fenced.has(replica), ~state.replicas[replica].up)
    state.quorum.fenced.remove(replica)
