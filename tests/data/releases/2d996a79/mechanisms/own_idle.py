"""KAFKA-15510, but only until the next election."""

from tidegauge.model.kafka.core.fetch import note_response, restart_fetcher
from tidegauge.model.language import Bool


def install(model):
    model.replica_variables(idle=Bool())
    model.on("fetch_response", note_response)
    model.on("become_follower", restart_fetcher)
