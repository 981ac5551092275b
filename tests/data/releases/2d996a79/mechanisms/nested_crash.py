"""A recovery that truncates, under the imported crash."""

from tidegauge.model.kafka.core.follower import truncate_log
from tidegauge.model.kafka.mechanisms.failures.crashes import crash


def to_hw(state, replica):
    truncate_log(state.replicas[replica], state.replicas[replica].high_watermark)


def install(model):
    model.override("recovery", to_hw)
    model.replace("crash", crash)
