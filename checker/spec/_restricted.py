"""Actions of the Kafka model that may stay idle, unless a custom mechanism could be the reason."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from tidegauge.checker.spec.kafka_source import KafkaSource
from tidegauge.checker.spec.protocol_source import ProtocolSource, prints_aside
from tidegauge.checker.spec.user_mechanisms import UserMechanisms
from tidegauge.model.errors import TidegaugeError
from tidegauge.model.kafka._custom_code import _extended
from tidegauge.model.kafka.protocol import assemble


@prints_aside()
def restricted(source: ProtocolSource) -> list[str]:
    """Of the actions that are not `possible`, those that a mechanism leaves no step, or names and adds a guard to."""
    if not isinstance(source, KafkaSource) or not source.mechanisms.paths:
        return []
    with suppress(TidegaugeError):  # a file has changed, or a custom rule needs the mechanism
        source = source._as_staged()
        staged, mine = source.protocol(), source.mechanisms
        model = assemble(source.variant, source.size, source.initial, mine.paths, mine.chosen)
        guarded = {step.action for step in staged.steps for each in step.guard if each.place and not each.place.is_ours}
        usual = {step.action for step in replace(source, mechanisms=UserMechanisms()).protocol().steps}
        emptied = usual - {step.action for step in staged.steps}
        excused = (each.name for each in staged.actions if not each.possible)
        return [name for name in excused if name in emptied or (name in guarded and _extended(model, [name]))]
    return []
