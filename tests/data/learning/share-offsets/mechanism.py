"""KIP-932: a leader hands out records, and writes the share-partition start offset to a coordinator, late."""

from tidegauge.model.kafka import Feature, Replica
from tidegauge.model.language import Option, action, all_of, implies, invariant, none, require, when

FEATURES = [Feature("twin", ["no", "yes"])]


def install(model):
    @action
    def load_share(state, leader: Replica):
        own = state.replicas[leader]
        require(own.leader == leader, own.spso == none, own.leader_epoch >= state.share_epoch)
        own.spso = state.stored
        state.share_epoch = own.leader_epoch

    @action
    def consume(state, leader: Replica):
        own = state.replicas[leader]
        end = own.high_watermark if model.features.twin == "no" else own.log.length
        require(own.leader == leader, own.spso != none, own.spso < end, state.write_epoch == none)
        own.spso = own.spso + 1
        state.write_offset = own.spso
        state.write_epoch = own.leader_epoch

    @action
    def persist(state):
        require(state.write_epoch != none)
        with when(state.write_epoch >= state.share_epoch):
            state.stored = state.write_offset
        state.write_epoch = none
        state.write_offset = 0

    @invariant
    def start_in_log(state):
        return all_of(
            implies((own.leader == r) & (own.spso != none), own.spso <= own.log.length)
            for r, own in state.replicas.items()
        )

    def unload(state, replica):
        state.replicas[replica].spso = none

    model.replica_variables(spso=Option(model.offset))
    model.variables(
        stored=model.offset, write_offset=model.offset, write_epoch=Option(model.epoch), share_epoch=Option(model.epoch)
    )
    model.on("become_leader", unload)
    model.add(load_share, consume, persist, start_in_log)
