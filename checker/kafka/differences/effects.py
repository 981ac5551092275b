"""Tells whether a user's code changes what a shipped step does, which can disable actions that have none of it."""

from __future__ import annotations

from contextlib import suppress

from tidegauge.checker.base.limits import room_for_depth
from tidegauge.checker.core.result.difference import CHANGES
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.model.errors import TidegaugeError


def changes_effects(spec: Spec) -> bool:
    """Whether custom code changes what one of Kafka's steps does, at the spec's bounds. `design_of` asks far more."""
    from tidegauge.checker.kafka.differences.steps import compare_steps

    traits = traits_of(spec.window().protocol_source)
    with suppress(TidegaugeError), prints_aside(), sized_for_proofs(), room_for_depth():
        if base := traits.without_code(spec.document):
            step_differences = compare_steps(spec.window().full_protocol(), base.protocol(), traits.bookkeeping)
            return any(difference.kind == CHANGES for difference in step_differences)
    return False
