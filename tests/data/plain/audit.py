"""A new leader notes its last record of an older epoch."""

from tidegauge.model.plain import Option, invariant


def note(state, leader):
    own = state.replicas[leader]
    state.inherited = None
    for offset in reversed(range(len(own.log))):
        if own.log[offset].epoch != own.leader_epoch and any(each != leader for each in own.isr):
            state.inherited = offset
            return


@invariant
def epochs_are_cached(state):
    return all(each.epoch in own.epoch_cache for own in state.replicas.values() for each in own.log)


def install(model):
    model.variables(inherited=Option(model.offset))
    model.on("become_leader", note)
    model.add(epochs_are_cached)
