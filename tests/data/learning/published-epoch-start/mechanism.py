"""Followers truncate to an epoch start offset that the controller stores.

A record of an older epoch at or above that offset is not in the leader's log, so a fetch would remove it too. The
follower needs no contact with the leader. The twin also removes records of the current epoch.
"""

from tidegauge.model.kafka import Feature, Replica, truncate_log
from tidegauge.model.language import Option, action, none, require

FEATURES = [Feature("twin", ["no", "yes"])]


def install(model):
    is_correct = model.features.twin == "no"

    def report(state, leader):
        own = state.replicas[leader]
        own.report_epoch = own.leader_epoch
        own.report_start = own.log.length

    @action
    def store_start(state, leader: Replica):
        sent, quorum = state.replicas[leader], state.quorum
        require(sent.report_epoch.is_some, sent.report_epoch == quorum.leader_epoch)
        quorum.start_epoch = sent.report_epoch
        quorum.start_offset = sent.report_start
        sent.report_epoch = none
        sent.report_start = 0

    @action
    def cut_to_start(state, follower: Replica):
        own, quorum = state.replicas[follower], state.quorum
        require(own.leader.is_some, own.leader != follower, own.leader_epoch == quorum.start_epoch)
        require(own.log.length > quorum.start_offset)
        if is_correct:
            require(own.log.last.epoch < quorum.start_epoch)
        truncate_log(own, quorum.start_offset)

    model.replica_variables(report_epoch=Option(model.epoch), report_start=model.offset)
    model.controller_variables(start_epoch=Option(model.epoch), start_offset=model.offset)
    model.on("become_leader", report)
    model.add(store_start, cut_to_start)
