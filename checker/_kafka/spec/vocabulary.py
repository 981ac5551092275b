"""The names that a spec may use with a variant of the Kafka protocol: invariants, witnesses, actions.

They are read off the protocol itself, staged at the smallest bounds, so that there is no second list to keep.
"""

from __future__ import annotations

from collections.abc import Collection
from functools import cache
from typing import Final

from tidegauge.checker.spec.protocol_source import Vocabulary, vocabulary_of
from tidegauge.model.kafka import Bounds, Variant, kafka
from tidegauge.model.kafka._extension.loader import DEFAULT
from tidegauge.model.kafka._protocol.controller import is_active
from tidegauge.model.kafka._protocol.leader import follows, is_true_leader, presumes_leadership
from tidegauge.model.kafka._staging.build import fitting
from tidegauge.model.kafka.truncation.whole_logs import holds_the_same
from tidegauge.model.user_code import SUFFIX

#: Functions of the state that say who is who; queries may call them.
HELPERS: Final = {
    each.__name__: each for each in (follows, holds_the_same, is_active, is_true_leader, presumes_leadership)
}

SMALLEST: Final = Bounds(replicas=1, log_size=1, records=1, epochs=1)


def kafka_vocabulary(variant: Variant, *, _keep: Collection[str] = (), _requested: tuple[str, ...] = ()) -> Vocabulary:
    """What the protocol of this variant has; parameters have their domains at the smallest bounds. Cost: some ten
    milliseconds the first time.

    A truncation policy of the user's own is not asked: it adds no names. Other rules of the user's own are read each
    time: what they say may change.
    """
    is_own = variant.truncation.endswith(SUFFIX)
    asked = variant.changed({"truncation": DEFAULT}) if is_own else variant
    if asked.is_shipped:
        return _vocabulary(asked, _requested)
    return vocabulary_of(fitting(asked, SMALLEST, keep=_keep)._including(_requested))


@cache
def _vocabulary(variant: Variant, requested: tuple[str, ...]) -> Vocabulary:
    return vocabulary_of(kafka(variant, SMALLEST)._including(requested))
