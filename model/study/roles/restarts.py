"""Models how brokers shut down cleanly, restart, and register with the controller again.

A restarted broker may have lost records, so what matters is whether it can still be elected. For example, under KRaft a
follower B takes the steps `begin_shutdown` (it leaves the ISR), `stop` (it writes a clean shutdown file, `clean`, and
is fenced) and `register_cleanly`. If the controller (`state.quorum`) had B among the `eligible` leader replicas, the
ELR of KIP-966, then B stays there. After a crash, `register_uncleanly` removes it. Under ZooKeeper, a spec picks one
action from `RESTARTS` instead. Every kind of restart goes through `come_up`.

Kafka gives each registration a new broker epoch, by which it recognises stale requests. The model stores no such
number. A restart instead clears or marks whatever carried the old one. Which of those variables exist depends on the
spec's `features`.

Users' extensions can replace a `@rule`, run an `@event` from their own actions, and add handlers, which `hook` and
`announce` call. A loop over `in_turn(keys)` is a loop over the keys that also works in proofs for all sizes.

Source: KAFKA-1120, KIP-380 (broker epochs), KIP-841, KIP-903, KIP-966; ReplicationControlManager, Kafka 3.9 to 4.x;
BrokerServer.shutdown, LogManager.shutdown, LogLoader.load (4.3.1, read).
"""

from __future__ import annotations

from contextlib import nullcontext
from typing import Final

from tidegauge.model.kafka.conditions import is_active, is_true_leader, keeps_stale_offset
from tidegauge.model.kafka.display import failures as text
from tidegauge.model.kafka.display.failures import describe_last_leader_shutdown, describe_stop_unannounced
from tidegauge.model.kafka.state import Replica, State
from tidegauge.model.language import action, any_of, none, require, where
from tidegauge.model.language.staging.conditional import only_if
from tidegauge.model.language.values.sizeless import in_turn
from tidegauge.model.study.display.variants import draw_restart
from tidegauge.model.study.extension.context import features, rule
from tidegauge.model.study.extension.handlers import announce, as_step_of, event, hook
from tidegauge.model.study.roles.controller import decide, elect, has_successor, leave_leaderless, store_isr
from tidegauge.model.study.roles.failures import drop_beyond_end, go_down, write_checkpoint
from tidegauge.model.study.roles.isr_changes import delayed_fetches

# Controlled shutdown


@action(describe=text.describe_begin_shutdown, draws=text.draw_begin_shutdown)
def begin_shutdown(state: State, replica: Replica) -> None:
    """A follower begins a controlled shutdown, and leaves the ISR without a new leader epoch."""
    quorum = state.quorum
    if features.controller == "kraft":
        require(quorum.leader != replica)
        _shut_down(state, replica)
    else:
        # The ZooKeeper variant has no metadata log to replay, so the leader learns the smaller ISR in this step.
        require(state.replicas[replica].up)
        require(~quorum.shutting_down.has(replica))
        require(quorum.leader != replica)
        require(~quorum.isr.is_just(replica))
        require(quorum.leader_epoch != none)
        quorum.shutting_down.add(replica)
        store_isr(state, quorum.isr.without(replica))
        state.requests[quorum.leader_epoch].isr = quorum.isr  # for brokers that have yet to apply this epoch
        for leader in in_turn(state.replicas):
            own = state.replicas[leader]
            own.isr = where(is_true_leader(state, leader), own.isr.without(replica), own.isr)


@action(describe=text.describe_begin_shutdown, draws=text.draw_begin_shutdown)
def begin_shutdown_and_elect(state: State, replica: Replica, successor: Replica) -> None:
    """The leader begins a controlled shutdown, and the same change elects its successor. Without one, it keeps
    leading, unless clean_stops=any."""
    require(replica != successor)
    require(state.quorum.leader == replica)
    _shut_down(state, replica)
    elect(state, successor)


# This action and `stop_unannounced` exist only with the feature clean_stops=any.
@action(describe=describe_last_leader_shutdown, draws=text.draw_begin_shutdown)
def begin_shutdown_of_last_leader(state: State, replica: Replica) -> None:
    """A leader without a successor begins a controlled shutdown, and the partition has no leader."""
    require(state.quorum.leader == replica)
    _shut_down(state, replica)
    leave_leaderless(state, replica)


def _shut_down(state: State, replica: Replica) -> None:
    require(state.replicas[replica].up)
    require(is_active(state, replica))
    state.quorum.shutting_down.add(replica)
    store_isr(state, state.quorum.isr.without(replica))


@action(describe=text.describe_stop, draws=text.draw_stop, fair="weak")
def stop(state: State, replica: Replica) -> None:
    """The broker stops, having written everything to disk. The KRaft controller then fences it."""
    # This saves the high watermark. A step is atomic, so a false `require` also cancels the lines above it.
    write_checkpoint(state.replicas[replica])
    require(state.quorum.shutting_down.has(replica))
    go_down(state, replica)
    if features.controller == "kraft":
        state.quorum.shutting_down.remove(replica)
        state.quorum.fenced.add(replica)
    finish_stop(state, replica)


@action(describe=describe_stop_unannounced, draws=text.draw_stop)
def stop_unannounced(state: State, replica: Replica) -> None:
    """A broker stops cleanly without the controller's consent: it is fenced already, or its shutdown times out."""
    write_checkpoint(state.replicas[replica])
    require(~state.quorum.shutting_down.has(replica))
    # Users' handlers of `stop` run for this step too.
    with as_step_of("stop", state, replica):
        go_down(state, replica)
        finish_stop(state, replica)


@event("stop")
def finish_stop(state: State, replica: Replica) -> None:
    # Only with "as-stopped" does the controller tell clean restarts from unclean ones, so only then is there a file.
    if features.restart == "as-stopped":
        state.replicas[replica].clean = True
    # Other variants leave the flush out, which only lets a later power loss take more.
    if features.page_cache == "until-shutdown":
        state.replicas[replica].flushed = state.replicas[replica].log.length
    # In this variant, the epoch cache may end with an epoch in which the broker wrote nothing.
    if features.empty_epoch == "kept" and features.shutdown == "controlled":
        drop_beyond_end(state, replica)  # as the cache will be when it is loaded again
    hook("stop", state, replica)


# Under KRaft, a registration waits until the previous broker epoch is fenced


@action(describe=text.describe_register, draws=text.draw_register, fair="weak")
def register_uncleanly(state: State, replica: Replica) -> None:
    """KIP-966: without the file of a clean shutdown the broker may have lost records, and is no longer eligible."""
    # The registration leaves the partition as it is if the ELR is switched off, or the broker is not in it. The model
    # has these two cases only in variants in which an operator can switch the ELR off.
    is_unchanged = any_of(
        state.quorum.elr_off if features.has_elr_switch else False,
        ~state.quorum.eligible.has(replica) if features.has_idle_registrations else False,
    )
    _register_uncleanly(state, replica)
    # This action elects no one. So there must be a leader already, or no candidate, or no change to start an election.
    require((state.quorum.leader != none) | ~has_successor(state) | is_unchanged)


@action(describe=text.describe_register, draws=text.draw_register, fair="weak")
def register_uncleanly_and_elect(state: State, replica: Replica, successor: Replica) -> None:
    """An unclean restart empties the ELR, and the same change elects a waiting replica."""
    require(replica != successor)
    require(state.quorum.leader == none)
    _register_uncleanly(state, replica)
    elect(state, successor)


def _register_uncleanly(state: State, replica: Replica) -> None:
    require(state.quorum.fenced.has(replica))
    # The variable `clean` exists with restart="as-stopped", or if a user's extension declares it.
    if features.has_clean_mark:
        require(~state.replicas[replica].clean)
    store_isr(state, state.quorum.isr.without(replica))
    # While an operator has the ELR switched off, a registration leaves the ELR alone.
    with only_if(~state.quorum.elr_off) if features.has_elr_switch else nullcontext():
        state.quorum.eligible.remove(replica)
    come_up(state, replica)


@action(describe=text.describe_register, draws=text.draw_register, fair="weak")
def register_cleanly(state: State, replica: Replica) -> None:
    """After a clean shutdown, a broker registers and stays in the ELR."""
    require(state.replicas[replica].clean)
    register(state, replica)


@action(describe=text.describe_register, draws=text.draw_register, fair="weak")
def register(state: State, replica: Replica) -> None:
    """A restarted broker registers. It stays in the ELR, whether or not its shutdown was clean."""
    require(state.quorum.fenced.has(replica))
    come_up(state, replica)


def come_up(state: State, replica: Replica) -> None:
    own = state.replicas[replica]
    require(~own.up)
    own.up = True
    outdate_progress_of(state, replica)
    finish_restart(state, replica)


@rule("brokers.registered")
def outdate_progress_of(state: State, replica: Replica) -> None:
    """KIP-903: once a replica registers or is assigned again, no earlier offset or request takes it into the ISR."""
    if features.has_kip_903:
        if features.isr_messages == "separate":
            # AlterPartition requests can be delayed in this variant. No such request may add this replica any more.
            state.quorum.late_copies.remove(replica)
        # Each leader forgets the replica's fetch offset, which it keeps in `positions`.
        for leader in in_turn(state.replicas):
            own = state.replicas[leader]
            if features.isr_messages == "separate":
                # A leader that has not yet heard that the follower left the ISR still counts its offset.
                counts = keeps_stale_offset(state, leader, replica)
                own.positions[replica] = where(counts, own.positions[replica], none)
            else:
                own.positions[replica] = none
            # A pending AlterPartition request whose ISR has this replica is no longer valid.
            if features.has_proposals:
                own.proposal.stands = own.proposal.stands & ~own.proposal.isr.has(replica)


@event("restart")
def finish_restart(state: State, replica: Replica) -> None:
    own = state.replicas[replica]
    if features.has_broker_epochs:
        # KIP-380: the broker will accept no leader epoch below this one.
        own.registration = state.quorum.leader_epoch
    if features.restart == "as-stopped":
        own.clean = False
    if features.shutdown == "controlled":
        state.quorum.shutting_down.remove(replica)
    # Mark the broker's fetches that are still in the network as sent before the restart. An empty slot has no epoch.
    if features.has_kip_903 and features.fetch_requests == "may-be-late":
        for fetch in delayed_fetches(own):
            fetch.restarted = fetch.epoch.is_some
    # An offset that a leader's stalled request thread has yet to record is forgotten like a recorded one.
    if features.has_kip_903 and features.fetch_recording == "after-check":
        for leader in in_turn(state.replicas):
            stalled = state.replicas[leader].stalled_fetches
            stalled[replica] = where(keeps_stale_offset(state, leader, replica), stalled[replica], none)
    # In this variant, an operator may drop a failed log directory or replace its disk. Dropping it is another action,
    # which clears the flag. So if the flag is still set at a restart, the disk was replaced.
    if features.failed_directory == "dropped":
        own.failed_directory = False  # the disk was replaced
    hook("restart", state, replica)


# Under ZooKeeper


@action(describe=text.describe_restart, draws=draw_restart, fair="weak")
def restart_uncleanly(state: State, replica: Replica) -> None:
    """KIP-966: an unclean restart removes the broker from the ISR and the ELR."""
    require(state.quorum.leader != replica)
    require(~state.quorum.isr.has(replica))
    state.quorum.eligible.remove(replica)
    come_up(state, replica)


@action(describe=text.describe_restart, draws=draw_restart, fair="weak")
def restart_after_fencing(state: State, replica: Replica) -> None:
    """A broker restarts once the controller has removed it as leader and, unless it is the only member, from the
    ISR."""
    require(state.quorum.leader != replica)
    require(~state.quorum.isr.has(replica) | state.quorum.isr.is_just(replica))
    come_up(state, replica)


@action(describe=text.describe_restart, draws=draw_restart, fair="weak")
def restart_in_new_epoch(state: State, replica: Replica) -> None:
    """The controller sees a new registration: the old leadership ends, but the broker stays in the ISR."""
    leads = state.quorum.leader == replica
    # `decide` stores and announces the leader and the ISR in a new leader epoch.
    decide(state, where(leads, none, state.quorum.leader), state.quorum.isr)
    announce("leaderless", state, replica, when=leads)
    come_up(state, replica)


@action(describe=text.describe_restart, draws=draw_restart, fair="weak")
def restart_unnoticed(state: State, replica: Replica) -> None:
    """KAFKA-1120: the broker is back before the controller has seen that it was gone."""
    come_up(state, replica)


RESTARTS: Final = {
    "unnoticed": restart_unnoticed,
    "new-epoch": restart_in_new_epoch,
    "leaves-isr": restart_after_fencing,
    "leaves-isr-and-elr": restart_uncleanly,
}
