"""A replica that had flushed its idle log stays in the ELR after a power loss.

It writes a marker after the flush, and removes it before the next append. With the marker, a crash loses no record,
just like a clean shutdown. The twin removes the marker only for a leader's appends.
"""

from tidegauge.model.kafka import Feature, Replica
from tidegauge.model.language import Bool, action, minimum, require

FEATURES = [Feature("twin", ["no", "yes"])]


def install(model):
    is_correct = model.features.twin == "no"

    register = model.get("register_uncleanly")

    @action
    def flush_idle_log(state, replica: Replica):
        own = state.replicas[replica]
        require(own.leader.is_some, ~own.marker)
        own.synced = own.log.length
        own.marker = True

    def appended(state, replica, offset):
        own = state.replicas[replica]
        own.marker = False if is_correct else own.marker & (own.leader != replica)

    def truncated(own):
        own.synced = minimum(own.synced, own.log.length)

    def keep_flushed(state, replica, kept):
        require(kept >= state.replicas[replica].synced)

    @action
    def register_with_marker(state, replica: Replica):
        require(state.replicas[replica].marker, state.quorum.eligible.has(replica))
        register(state, replica)
        state.quorum.eligible.add(replica)

    model.replica_variables(marker=Bool(), synced=model.offset)
    model.on("append", appended)
    model.on("truncate", truncated)
    model.on("power_loss", keep_flushed)
    model.add(flush_idle_log, register_with_marker)
