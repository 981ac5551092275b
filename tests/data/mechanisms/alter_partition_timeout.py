"""KAFKA-14144: an AlterPartition request times out, and the leader cannot know whether it was applied."""

from tidegauge.model.kafka import Feature
from tidegauge.model.kafka.state import Replica
from tidegauge.model.language import Bool, action, reachable, require, reset

FEATURES = [Feature("on_timeout", ["keep-maximal-isr", "revert"], needs=["isr_change=in-flight"])]


@action(describe=lambda _before, _after, leader: f"{leader}'s AlterPartition request times out.")
def time_out(state, leader: Replica):
    require(~state.timed_out, ~state.replicas[leader].proposal.isr.is_empty)
    state.timed_out = True


def revert(state, leader):
    """The bug: the retry fails, and the leader concludes that the ISR is unchanged."""
    reset(state.replicas[leader], "proposal")


@reachable
def request_timed_out(state):
    return state.timed_out


def install(model):
    model.variables(timed_out=Bool())
    model.add(time_out, request_timed_out)
    if model.features.on_timeout == "revert":
        model.after("time_out", revert)
