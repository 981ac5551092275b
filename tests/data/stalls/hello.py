"""A restarted broker joins once the controller has its report, which may be lost. The repair sends it again."""

from tidegauge.model.kafka import Feature, Replica
from tidegauge.model.language import *

FEATURES = [Feature("repaired", ["no", "yes"])]


def restarted(state, replica):
    state.quorum.silent.add(replica)
    state.rpc.hello.send(sender=replica)


def install(model):
    Rpc = Messages(hello=Record(sender=model.replica, receiver="Controller")).lossy()

    @action
    def note_hello(state, m: Rpc.hello):
        state.rpc.hello.discard(m)
        state.quorum.silent.remove(m.sender)

    @action
    def resend(state, replica: Replica):
        require(state.replicas[replica].up, state.quorum.silent.has(replica))
        state.rpc.hello.send(sender=replica)

    model.variables(rpc=Rpc)
    model.controller_variables(silent=Set(model.replica))
    model.on("restart", restarted)
    model.before("propose_expansion", lambda state, leader, follower: require(~state.quorum.silent.has(follower)))
    model.add(note_hello, *[resend] * (model.features.repaired == "yes"))
