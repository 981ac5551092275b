"""KIP-966's unclean recovery: with no ISR or ELR left, the controller asks all replicas where their logs end."""

# ruff: noqa: F403, F405  # the whole language is in use
from tidegauge.model.kafka import Feature
from tidegauge.model.kafka.rules import is_active
from tidegauge.model.language import *

FEATURES = [Feature("outdated_response", ["rejected", "trusted"])]


def is_stuck(state):
    return state.quorum.leader.is_none & state.quorum.isr.is_empty & state.quorum.eligible.is_empty


def is_outdated(state, response):
    return response.broker_epoch != state.replicas[response.sender].broker_epoch


def has_best_report(state, replica):
    """All have reported, and no log has a later last epoch, or the same one and more records."""
    own, reports = state.quorum.reports[replica], state.quorum.reports.values()
    return is_active(state, replica) & all_of(
        other.end.is_some & where(own.last == other.last, own.end >= other.end, own.last > other.last)
        for other in reports
    )


def restarted(state, replica):
    """A registration gives the broker a new epoch. The controller forgets its report, and asks again."""
    state.replicas[replica].broker_epoch += 1
    reset(state.quorum.reports[replica], "last", "end")
    with when(state.quorum.is_asking & state.quorum.leader_epoch.is_some):
        state.rpc.get_log_info.send(receiver=replica, epoch=state.quorum.leader_epoch)


def install(model):
    Replica, Epoch, BrokerEpoch = model.replica, model.epoch, Range(0, model.bounds.crashes)
    LogEnd = Record(last=Option(Epoch), end=model.offset)  # the last record's epoch, and the log end offset
    Rpc = Messages(
        get_log_info=Record(sender="Controller", receiver=Replica, epoch=Epoch),
        log_info=Record(sender=Replica, receiver="Controller", epoch=Epoch, broker_epoch=BrokerEpoch, payload=LogEnd),
    )

    @action(describe=lambda _before, _after: "No replica is eligible, and the controller begins an unclean recovery.")
    def begin_recovery(state):
        require(is_stuck(state), ~state.quorum.is_asking, state.quorum.leader_epoch.is_some)
        state.quorum.is_asking = True
        state.rpc.get_log_info.broadcast(epoch=state.quorum.leader_epoch)

    @action(describe=lambda _before, _after, m: f"{m.receiver} reports where its log ends.")
    def report_log(state, m: Rpc.get_log_info):
        own = state.replicas[m.receiver]
        require(own.up)
        state.rpc.get_log_info.discard(m)
        log_end = record(last=where(own.log.is_empty, none, own.log.last.epoch), end=own.log.length)
        state.rpc.log_info.send(sender=m.receiver, epoch=m.epoch, broker_epoch=own.broker_epoch, **log_end)

    @action(describe=lambda _before, _after, m: f"The controller gets a report from {m.sender}.")
    def note_report(state, m: Rpc.log_info):
        state.rpc.log_info.discard(m)
        is_trusted = ~is_outdated(state, m) | (model.features.outdated_response == "trusted")
        with when(is_trusted & (m.epoch == state.quorum.leader_epoch)):
            state.quorum.reports[m.sender] = record(last=m.last, end=m.end)

    @reachable
    def response_outdated(state):
        return state.rpc.log_info.any(lambda m: is_outdated(state, m))

    @reachable
    def reports_complete(state):
        return state.quorum.is_asking & any_of(has_best_report(state, each) for each in state.replicas)

    Reports = Map(Replica, Record(last=Option(Epoch), end=Option(model.offset)))
    model.variables(rpc=(Rpc, "GetReplicaLogInfo requests and responses, with the leader epoch of their recovery."))
    model.controller_variables(is_asking=(Bool(), "A recovery is under way."), reports=(Reports, "Log ends so far."))
    model.replica_variables(broker_epoch=(BrokerEpoch, "How often the broker has registered again."))
    model.add(begin_recovery, report_log, note_report, response_outdated, reports_complete)
    model.on("restart", restarted)
    model.on("elect", lambda state, replica: reset(state.quorum, "is_asking", "reports"))
    model.wrap("succession.follows", lambda usual: lambda state, r: usual(state, r) | has_best_report(state, r))
