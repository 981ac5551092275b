"""A tool reads which replica is a safe leader and designates it. The request reaches the controller later."""

from tidegauge.model.kafka import Feature
from tidegauge.model.kafka.rules import is_active
from tidegauge.model.language import *

FEATURES = [Feature("designation", ["unfenced", "with-epochs"])]


def install(model):
    Replica = model.replica
    Rpc = Messages(designate=Record(sender="Admin", receiver="Controller", leader=Replica, epoch=model.epoch))

    @action
    def designate(state, leader: Replica):
        quorum = state.quorum
        require(
            quorum.leader == none,
            quorum.isr.is_empty,
            quorum.leader_epoch.is_some,
            quorum.eligible.has(leader),
            ~state.rpc.designate.any(),
        )
        state.rpc.designate.send(leader=leader, epoch=quorum.leader_epoch)

    def is_designated(state, replica):
        fields = {"epoch": state.quorum.leader_epoch} if model.features.designation == "with-epochs" else {}
        return is_active(state, replica) & state.rpc.designate.any(leader=replica, **fields)

    model.variables(rpc=(Rpc, "ElectLeaders requests."))
    model.add(designate)
    model.wrap("succession.follows", lambda usual: lambda state, r: usual(state, r) | is_designated(state, r))
    model.on("elect", lambda state, replica: state.rpc.designate.discard(leader=replica))
    if model.features.designation == "with-epochs":  # a new broker epoch voids the request too
        model.on("restart", lambda state, replica: state.rpc.designate.discard(leader=replica))
