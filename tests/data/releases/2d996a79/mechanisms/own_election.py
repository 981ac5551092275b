"""Elects any active replica, in the order of the model's rule."""

from tidegauge.model.kafka.core.rules import Succession
from tidegauge.model.kafka.core.state import Replica, is_active
from tidegauge.model.kafka.mechanisms.controller.kraft import elect
from tidegauge.model.language import action, none, require


@action
def force(state, replica: Replica, *, epochs, succession):
    require(state.quorum.leader == none)
    elect(state, replica, epochs, Succession(is_active, succession.is_first))


def install(model):
    model.add(force)
