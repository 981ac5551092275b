"""Gives leaders one more action, which has no `@late` condition."""

from tidegauge.model.kafka.state import Replica
from tidegauge.model.language import Bool, action, require


@action
def set_flag(state, leader: Replica):
    require(state.replicas[leader].leader == leader)
    state.replicas[leader].flag = True


def install(model):
    model.replica_variables(flag=Bool())
    model.add(set_flag)
