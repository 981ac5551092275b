"""With no ISR or ELR left, brokers report their logs one by one and the best report wins."""

from tidegauge.model.kafka import Feature
from tidegauge.model.kafka.rules import is_active
from tidegauge.model.kafka.state import Replica
from tidegauge.model.language import *

FEATURES = [Feature("recovery_waits", ["for-all", "until-timeout"])]


def stuck(state):
    return (state.quorum.leader == none) & state.quorum.isr.is_empty & state.quorum.eligible.is_empty


@action
def report_log(state, replica: Replica):
    own = state.replicas[replica]
    require(stuck(state), own.up)
    state.reports[replica] = record(length=own.log.length, epoch=where(own.log.length > 0, own.log.last.epoch, none))


def install(model):
    def wins(state, replica):
        mine = state.reports[replica]
        best = all_of(
            (mine.epoch > o.epoch) | ((mine.epoch == o.epoch) & (mine.length >= o.length))
            for o in state.reports.values()
        )
        heard = (
            all_of(o.length.is_some for o in state.reports.values())
            if model.features.recovery_waits == "for-all"
            else mine.length.is_some
        )
        return stuck(state) & is_active(state, replica) & heard & best

    def restarted(state, replica):
        state.reports[replica] = record(length=none, epoch=none)

    model.variables(reports=Map(model.replica, Record(length=Option(model.offset), epoch=Option(model.epoch))))
    model.add(report_log)
    model.on("elect", lambda state, replica: reset(state, "reports"))
    model.on("restart", restarted)
    model.wrap("succession.follows", lambda usual: lambda state, replica: usual(state, replica) | wins(state, replica))
