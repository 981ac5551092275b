"""Which further features make a refused choice of Kafka features and bounds valid."""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import fields
from typing import Final, TypeAlias

from tidegauge.checker._kafka.spec.settings import split_settings
from tidegauge.checker._kafka.spec.source import KafkaSource
from tidegauge.checker.spec.spec import Spec
from tidegauge.model.errors import UsageError
from tidegauge.model.kafka import Variant

#: A spec, with the features and bounds that were asked of it.
Request: TypeAlias = tuple[Spec, Mapping[str, str], Mapping[str, int | str]]

MOST_TRIED: Final = 5_000

_FOR_BOUND: Final = {"crashes": ("crash",), "losses": ("crash", "controller"), "min_insync": ("acks",)}
#: Tried first, so that a suggestion does not bring in an old bug.
_PREFERRED: Final = ("kip-279", "matching-prefix")


def missing_features(requests: Sequence[Request]) -> Iterator[dict[str, str]]:
    """Settings with which every request is valid, the fewest first. What was asked for is never changed.

    The search is breadth-first and changes only the features that the latest refusal is about."""
    asked = {name for _, features, _ in requests for name in features}
    choices = {rule.name: rule.metadata.get("choices", ()) for rule in fields(Variant) if rule.name not in asked}
    waiting: deque[dict[str, str]] = deque([{}])
    seen: set[frozenset[tuple[str, str]]] = set()
    for _ in range(MOST_TRIED):
        if not waiting:
            return
        extra = waiting.popleft()
        blamed = next(filter(None, (_blamed(request, extra) for request in requests)), ())
        if extra and not blamed:
            yield extra
        for name in (name for name in blamed if name in choices and name not in extra):
            for choice in sorted(choices[name], key=lambda choice: choice not in _PREFERRED):
                if (key := frozenset({*extra.items(), (name, choice)})) not in seen:
                    seen.add(key)
                    waiting.append({**extra, name: choice})


def _blamed(request: Request, extra: Mapping[str, str]) -> Sequence[str]:
    """The features of which one has to change; none if the request is valid."""
    spec, features, bounds = request
    if not isinstance(spec.protocol_source, KafkaSource):
        return ()
    try:
        chosen, sizes = split_settings({**features, **extra}, {}, spec.protocol_source.rules)
        rules = spec.protocol_source.rules.changed(chosen)
    except UsageError as error:
        # The error's advice names features, as in `crash=process`, and its key is the feature that was refused.
        suspects = (*re.findall(r"(\w+) ?=", error.instead), error.key)
        if error.key in ("synchrony", "truncation"):  # these must fit the way in which followers truncate
            return (*suspects, "truncates")
        return suspects
    unused = (bound for bound in (*bounds, *sizes) if bound in rules.unused_bounds)
    return [name for bound in unused for name in _FOR_BOUND.get(bound, ())]
