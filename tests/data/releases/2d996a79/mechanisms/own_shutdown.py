"""Controlled shutdown for a variant whose restart rule does not admit shutdown=controlled."""

from tidegauge.model.kafka.mechanisms.failures.kraft_shutdown import SHUTDOWNS
from tidegauge.model.kafka.mechanisms.failures.shutdown import end_shutdown
from tidegauge.model.language import Set


def install(model):
    model.controller_variables(shutting_down=Set(model.replica))
    model.on("restart", end_shutdown)
    model.add(*SHUTDOWNS)
