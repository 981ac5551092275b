"""The controller accepts a request and the response is lost."""

from tidegauge.model.kafka.core.state import Replica
from tidegauge.model.language import action


def install(model):
    usual = model.get("controller_alters_isr").function

    @action
    def accept_unanswered(state, leader: Replica, *, membership):
        usual(state, leader, membership=membership)
        state.replicas[leader].isr_response = "pending"

    model.add(accept_unanswered)
