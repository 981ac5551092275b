"""Lists the names of the properties and actions that a spec may use with a variant of the Kafka model.

The spec loader needs them to report a misspelt name. They are read off the protocol itself, built at the smallest
bounds, so that there is no second list to maintain.

A variant chooses a rule for each of the model's options (features), and `is_shipped` if no rule is a user's code. The
rule for log truncation is called a policy, and a user gives one as the name of a Python file.
"""

from __future__ import annotations

from collections.abc import Collection
from functools import cache
from typing import Final

from tidegauge.checker.spec.protocol_source import Vocabulary, vocabulary_of
from tidegauge.model.kafka import Bounds, Variant, kafka
from tidegauge.model.kafka.truncation.loading import DEFAULT
from tidegauge.model.study.staging.build import fitting
from tidegauge.model.user_code import SUFFIX

SMALLEST: Final = Bounds(replicas=1, log_size=1, records=1, epochs=1)


def kafka_vocabulary(variant: Variant, *, _keep: Collection[str] = (), _requested: tuple[str, ...] = ()) -> Vocabulary:
    """Return the variant's names. Parameters have their domains at the smallest bounds.

    Building the protocol takes tens of milliseconds, so the result is cached for shipped rules. A user's truncation
    policy adds no names, and is replaced by the default. A user's other rules are run each time, since their files may
    change.

    `fitting` builds such a protocol, and refuses messages that would bypass the user's code, except for the features in
    `_keep`. `_requested` names properties that are built only on request.
    """
    has_user_policy = variant.truncation.endswith(SUFFIX)
    effective_variant = variant.changed({"truncation": DEFAULT}) if has_user_policy else variant
    if effective_variant.is_shipped:
        return _shipped_vocabulary(effective_variant, _requested)
    return vocabulary_of(fitting(effective_variant, SMALLEST, keep=_keep)._including(_requested))


@cache
def _shipped_vocabulary(variant: Variant, requested: tuple[str, ...]) -> Vocabulary:
    return vocabulary_of(kafka(variant, SMALLEST)._including(requested))
