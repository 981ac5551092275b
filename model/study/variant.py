"""Defines the versions of Kafka's protocol that a spec can name, such as "kraft/kafka-4".

The model has a switch, called a feature, for each behaviour in which versions differ. A `Variant` is one choice for
every switch. The defaults are what the published model of KIP-320 does, so a named variant lists only what it changes.
For example, `named_variant("brokers/kip-320").changed({"truncation": "none"})` is KIP-320 with followers that never cut
their logs.

`SHIPPED_FEATURES` describes each switch. Its first choice is the default, and a choice may require certain choices of
other switches. Creating a variant raises an error if such a requirement is unmet.

But a newer switch must not break a caller who has never heard of it. For example, "kraft/kafka-4-messages" has
`isr_messages="separate"`, which needs KRaft. If a caller chooses ZooKeeper, that switch silently returns to its
default. This happens in two places: in `changed`, and in `__post_init__` for callers of `dataclasses.replace`.
"""

from __future__ import annotations

import dataclasses
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Final, TypeVar

from tidegauge.model.errors import UsageError, nearest
from tidegauge.model.study.assembly.features import AS_RELEASED, HIDEABLE, MESSAGES, SHIPPED_FEATURES, Inherited
from tidegauge.model.study.core.whole_logs import want_usable
from tidegauge.model.study.extension.features import Features
from tidegauge.model.user_code import SUFFIX

Class = TypeVar("Class", bound=type)


def _with_features(cls: Class) -> Class:
    """Give the class a dataclass field for each registered feature."""
    for name, feature in SHIPPED_FEATURES.items():
        metadata = {key: getattr(feature, key) for key in ("choices", "doc", "needs", "choice_needs")}
        cls.__annotations__[name] = "str"
        # "own" says whether a user may supply a function in place of the listed choices.
        setattr(cls, name, field(default=feature.choices[0], metadata={**metadata, "own": feature.custom is not None}))
    return cls


@dataclass(frozen=True, slots=True)
@_with_features
class Variant(Features):
    """A version of Kafka's protocol, given by one rule for each feature. Its fields are the features that a spec's
    `[features]` and `--set` may change."""

    if TYPE_CHECKING:

        def __init__(self, *in_order: str, **by_name: str) -> None: ...

    def __post_init__(self) -> None:
        chosen = {name: getattr(self, name) for name in SHIPPED_FEATURES}
        for name, feature in SHIPPED_FEATURES.items():
            # Here there is no telling which choices the caller has passed. So those that may give way, which come from
            # the table `MESSAGES`, are marked by being strings of the subclass `Inherited`.
            if isinstance(chosen[name], Inherited) and feature._unmet(chosen):
                chosen[name] = feature.choices[0]
                object.__setattr__(self, name, chosen[name])
        for feature in SHIPPED_FEATURES.values():
            feature.check(chosen)
        # Refuse a truncation rule that reads what followers cannot see in this variant: whole logs, or epoch caches.
        want_usable(self.truncation, self.truncates, self.uses_epoch_caches)
        # `uses_epoch_caches` follows from `truncates`, and `has_positions` (leaders track fetch offsets) from
        # `synchrony`. The model has either both or neither.
        if self.uses_epoch_caches != self.has_positions:
            what = f"synchrony={self.synchrony} cannot be combined with truncates={self.truncates}"
            instead = "synchrony=position and truncates=by-asking or on-fetch require each other"
            raise UsageError(what, key="synchrony", instead=instead)

    @property
    def is_shipped(self) -> bool:
        """Whether it has no custom rule or truncation policy."""
        # A custom choice names a Python file, so it contains that file's suffix.
        return not any(SUFFIX in choice for choice in dataclasses.astuple(self))

    def changed(self, features: dict[str, Any]) -> Variant:
        """Return this variant with some choices replaced. Raise `UsageError` for an unknown feature or choice."""
        for name in features:
            if name not in SHIPPED_FEATURES:
                raise UsageError(f"there is no feature {name!r}", key=name, instead=nearest(name, SHIPPED_FEATURES))
        chosen = {name: getattr(self, name) for name in SHIPPED_FEATURES} | features
        # Here the caller's choices are known, so any other of the newer features (`HIDEABLE`) may give way to them.
        for name, feature in SHIPPED_FEATURES.items():
            if name in HIDEABLE and name not in features and feature._unmet(chosen):
                chosen[name] = feature.choices[0]
        return dataclasses.replace(self, **chosen)


# What the published models from before KIP-320 share. A follower counts as caught up if it names the right leader, in
# whatever epoch. Truncation checks no epoch either, and reaching the high watermark is enough to join the ISR.
_UNFENCED: Final = {"synchrony": "leader", "truncation_fencing": "none", "isr_expansion": "high-watermark"}

#: Brokers as they are: epoch caches, positions learned from fetches, acknowledged records, and all of KIP-320.
_BROKERS: Final = {
    "start": "epoch-0-led",  # the initial state already has a leader
    "truncation": "kip-279",  # where a follower cuts its log
    "truncates": "by-asking",  # when it does so: after an OffsetsForLeaderEpoch request, rather than on a fetch
    "synchrony": "position",  # a leader judges a follower by its last fetch offset
    "isr_expansion": "fetched-epoch-start",  # to join the ISR, a follower must reach the start of the leader's epoch
    "acks": "all",
}
_BEFORE_320: Final = {**_BROKERS, "truncation_fencing": "none", "fetch_fencing": "none"}
#: Brokers under KRaft's controller, before there were eligible leader replicas.
_KAFKA_3: Final = {
    **_BROKERS,
    "truncates": "on-fetch",
    "fetch_answers": "may-be-lost",
    "controller": "kraft",
    "isr_change": "in-flight",
    "commit_waits_for": "maximal-isr",
    "commit_allowed": "min-insync",
    "crash": "power",
}
# With eligible leader replicas (KIP-966).
_WITH_ELR: Final = {**_KAFKA_3, "restart": "leaves-isr-and-elr"}

# `AS_RELEASED` adds a behaviour of the releases that no KIP describes: a re-elected leader may keep its followers' old
# offsets. `MESSAGES` adds to that the releases' messages, as steps of their own.
NAMED_VARIANTS: Final[dict[str, Variant]] = {
    "published/truncate-to-high-watermark": Variant(truncation="high-watermark", **_UNFENCED),
    "published/kip-101": Variant(truncation="published-kip-101", **_UNFENCED),
    "published/kip-279": Variant(truncation="matching-prefix", **_UNFENCED),
    "published/kip-320-first-try": Variant(truncates="lazily", synchrony="record-epoch", truncation_fencing="none"),
    "published/kip-320": Variant(),
    "brokers/no-truncation": Variant(**{**_BEFORE_320, "truncation": "none"}),
    "brokers/high-watermark": Variant(**{**_BEFORE_320, "truncation": "high-watermark"}),
    "brokers/kip-101": Variant(**{**_BEFORE_320, "truncation": "kip-101", "epoch_cache": "at-first-append"}),
    "brokers/kip-279": Variant(**_BEFORE_320),
    "brokers/kip-320": Variant(**_BROKERS),
    "brokers/truncate-on-fetch": Variant(**{**_BROKERS, "truncates": "on-fetch"}),
    "kraft/kafka-3": Variant(**{**_KAFKA_3, **AS_RELEASED}),
    "kraft/kip-966": Variant(**{**_WITH_ELR, "election": "eligible"}),
    "kraft/kafka-4": Variant(**{**_WITH_ELR, **AS_RELEASED, "election": "last-known"}),
    "kraft/kafka-3-messages": Variant(**{**_KAFKA_3, **MESSAGES}),
    "kraft/kafka-4-messages": Variant(**{**_WITH_ELR, **MESSAGES, "election": "last-known"}),
}


def named_variant(name: str) -> Variant:
    if name not in NAMED_VARIANTS:
        raise UsageError(f"there is no variant {name!r}", instead=nearest(name, NAMED_VARIANTS))
    return NAMED_VARIANTS[name]
