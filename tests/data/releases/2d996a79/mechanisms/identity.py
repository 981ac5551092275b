"""Adds a handler wherever the variant has the shipped action."""

from tidegauge.model.kafka.mechanisms.failures.crashes import lose_power


def wipe(state, replica):
    state.replicas[replica].log.truncate(0)
    state.replicas[replica].high_watermark = 0


def install(model):
    if lose_power in model.parts:
        model.after(lose_power, wipe)
