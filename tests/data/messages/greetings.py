"""Messages whose key is one epoch. Each slip begins at epoch 5, beyond the bounds of the ordinary proof."""

from tidegauge.model.kafka import Feature
from tidegauge.model.kafka.state import Replica
from tidegauge.model.language import Messages, Option, Record, action, invariant, require, when

FEATURES = [Feature("slip", ["none", "second-payload", "false-claim"])]


def install(model):
    slip = model.features.slip
    net = Messages(hello=Record(epoch=model.epoch, receiver="Controller", payload=Record(sender=model.replica))).lossy()

    @action
    def greet(state, replica: Replica):
        now = state.quorum.leader_epoch
        require(now.is_some)
        is_free = ~state.net.hello.any(epoch=now)
        with when(is_free | (now >= 5) if slip == "second-payload" else is_free):
            state.net.hello.send(epoch=now, sender=replica)

    @action
    def hear(state, m: net.hello):
        state.net.hello.discard(m)
        with when(m.epoch > state.heard):
            state.heard = m.epoch

    @invariant
    def not_ahead(state):
        most = 4 if slip == "false-claim" else state.quorum.leader_epoch
        return state.net.hello.all(lambda m: m.epoch <= most) & (state.heard <= most)

    model.variables(net=net, heard=Option(model.epoch))
    model.add(greet, hear, not_ahead)
