"""Every operation on messages, for the export. The feature adds an error of sending."""

from tidegauge.model.kafka import Feature
from tidegauge.model.kafka.state import Replica
from tidegauge.model.language import Bool, Messages, Record, Set, action, invariant, require, when

FEATURES = [Feature("slip", ["none", "second-payload", "copy-too-many"])]


def install(model):
    slip = model.features.slip
    net = Messages(
        probe=Record(receiver=model.replica, payload=Record(sender=model.replica, isr=Set(model.replica))),
        end=Record(sender=model.replica, receiver="Controller", offset=model.offset),
        stop=Record(),
    )
    net = net.bag(2, "end").lossy("probe", "stop").duplicating("probe")

    @action
    def probe(state, leader: Replica):
        require(~state.probed | (slip == "second-payload"))
        state.probed = True
        state.net.probe.broadcast(state.quorum.isr.without(leader), sender=leader, isr=state.quorum.isr)
        state.net.probe.send(receiver=leader, sender=leader, isr=state.quorum.isr)

    @action
    def answer(state, m: net.probe):
        require((state.net.end.count(sender=m.receiver) < 2) | (slip == "copy-too-many"), ~state.net.stop.any())
        state.net.probe.discard(m)
        with when(m.isr.has(m.receiver) & (m.sender != m.receiver)):
            state.net.end.send(sender=m.receiver, offset=state.replicas[m.receiver].log.length)

    @action
    def finish(state, replica: Replica):
        require(state.net.end.count() > 1)
        state.net.end.discard(sender=replica)
        state.net.probe.discard(sender=replica)
        state.net.stop.send()

    @invariant
    def ends_are_true(state):
        return state.net.end.all(lambda m: m.offset == state.replicas[m.sender].log.length)

    model.replace("fence")  # to keep it small
    model.replace("propose_shrink")
    model.variables(net=net, probed=Bool())
    model.add(probe, answer, finish, ends_are_true)
