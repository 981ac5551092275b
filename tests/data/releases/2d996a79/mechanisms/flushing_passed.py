"""The same, by the keyword of the shipped action."""

from tidegauge.model.kafka.core.state import Offset, Replica
from tidegauge.model.kafka.mechanisms.failures.crashes import lose_power
from tidegauge.model.language import action


@action
def disk_lies(state, replica: Replica, kept: Offset, *, recovery, checkpoint):
    lose_power.function(state, replica, kept, recovery=recovery, flushing=False, checkpoint=checkpoint)


def install(model):
    model.replace("lose_power", disk_lies)
