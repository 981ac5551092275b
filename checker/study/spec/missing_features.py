"""Suggests further settings when the command line's choice of Kafka features and bounds is refused.

Features (the model's options) depend on each other. For example, `--crashes 2` is refused for a variant in which
brokers never crash. The error message can then name a value of the feature `crash` that makes the request valid.
"""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import fields
from typing import Final, TypeAlias

from tidegauge.checker.spec.spec import Spec
from tidegauge.checker.study.spec.settings import split_settings
from tidegauge.checker.study.spec.source import KafkaSource
from tidegauge.model.errors import UsageError
from tidegauge.model.kafka import Variant

#: A spec, with the features and bounds that were asked of it.
Request: TypeAlias = tuple[Spec, Mapping[str, str], Mapping[str, int | str]]

# The most combinations of settings that are tried.
MOST_TRIED: Final = 5_000

# The features that decide whether a bound has any effect.
_FEATURES_BY_BOUND: Final = {"crashes": ("crash",), "losses": ("crash", "controller"), "min_insync": ("acks",)}
#: Tried first, so that a suggestion does not bring in an old bug.
_PREFERRED_CHOICES: Final = ("kip-279", "matching-prefix")


def missing_features(requests: Sequence[Request]) -> Iterator[dict[str, str]]:
    """Yield further settings with which every request is valid, the fewest first. Requested features never change.

    The search is breadth-first, and changes only the features that the latest refusal is about.
    """
    requested_names = {name for _, features, _ in requests for name in features}
    # A `Variant` is a dataclass with a field for each feature, whose metadata lists the possible values.
    choices = {
        feature.name: feature.metadata.get("choices", ())
        for feature in fields(Variant)
        if feature.name not in requested_names
    }
    queue: deque[dict[str, str]] = deque([{}])
    seen: set[frozenset[tuple[str, str]]] = set()
    for _ in range(MOST_TRIED):
        if not queue:
            return
        extra_settings = queue.popleft()
        blamed_features = next(
            filter(None, (_find_blamed_features(request, extra_settings) for request in requests)), ()
        )
        if extra_settings and not blamed_features:
            yield extra_settings
        for name in (name for name in blamed_features if name in choices and name not in extra_settings):
            for choice in sorted(choices[name], key=lambda choice: choice not in _PREFERRED_CHOICES):
                if (key := frozenset({*extra_settings.items(), (name, choice)})) not in seen:
                    seen.add(key)
                    queue.append({**extra_settings, name: choice})


def _find_blamed_features(request: Request, extra_settings: Mapping[str, str]) -> Sequence[str]:
    """Return the features of which one has to change, or none if the request is valid with the extra settings."""
    spec, features, bounds = request
    if not isinstance(spec.protocol_source, KafkaSource):
        # Only the configurable Kafka model has features.
        return ()
    try:
        # A setting may use one of Kafka's own names, and may really give a bound, as `min.insync.replicas` does.
        chosen_features, implied_bounds = split_settings({**features, **extra_settings}, {}, spec.protocol_source.rules)
        rules = spec.protocol_source.rules.changed(chosen_features)
    except UsageError as error:
        # The error's advice names features, as in `crash=process`, and its key is the feature that was refused.
        suspects = (*re.findall(r"(\w+) ?=", error.instead), error.key)
        if error.key in ("synchrony", "truncation"):  # these must fit the way in which followers truncate
            return (*suspects, "truncates")
        return suspects
    # The features fit together, but a requested bound may have no effect under them.
    unused_bounds = (bound for bound in (*bounds, *implied_bounds) if bound in rules.unused_bounds)
    return [name for bound in unused_bounds for name in _FEATURES_BY_BOUND.get(bound, ())]
