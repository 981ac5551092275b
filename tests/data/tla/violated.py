"""An invariant that a few steps violate."""

from tidegauge.model.language import all_of, invariant


@invariant
def nothing_committed(state):
    return all_of(state.replicas[each].high_watermark == 0 for each in state.replicas)
