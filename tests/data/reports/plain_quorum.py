"""The rule of quorum.py, with several returns."""

from tidegauge.model.plain import Replica


def waits_for(state, leader: Replica):
    me = state.replicas[leader]
    have = {r for r in me.isr if r == leader or (me.positions[r] is not None and me.positions[r] > me.high_watermark)}
    if len(me.isr) == 1:
        return me.isr
    if len(have) >= 2:
        return have
    return me.isr


def install(model):
    model.override("commitment.waits_for", waits_for)
