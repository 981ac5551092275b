"""Translates Kafka's configuration names into the model's own options, for `--set` and for real clusters.

The model has numbers, called bounds, and choices of behaviour, called features. A feature's value is called a rule. For
example, `split_settings` turns `min.insync.replicas=2` into the bound `min_insync`, and
`controlled.shutdown.enable=true` into the rule `controlled` for the feature `shutdown`.

One setting may touch several features, depending on the `current` rules, so each has a `_translate_…` function that
returns the features to set. Above all, eligible leader replicas (ELR, KIP-966) are spread over two features: `election`
says who can become the leader, and `restart` how the controller treats a restarted broker.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import asdict, fields
from typing import Final, TypeVar

from tidegauge.model.errors import UsageError, nearest
from tidegauge.model.kafka import Bounds, Variant

T = TypeVar("T")

BOUND_NAMES: Final = {
    "min.insync.replicas": "min_insync",
    "replication.factor": "replicas",
    "default.replication.factor": "replicas",
}

#: Boolean setting -> the feature, its rule for true, and the rule that false replaces that one with.
SWITCHES: Final = {
    "unclean.leader.election.enable": ("election", "unclean", "clean"),
    "controlled.shutdown.enable": ("shutdown", "controlled", "none"),
}


def canonical_rule(feature: str, rule: T) -> T | str:
    """The model's name for a rule. For Kafka's producer, `acks=-1` and `acks=all` are the same."""
    return {"-1": "all", "all": "all", "1": "1"}.get(str(rule).lower(), rule) if feature == "acks" else rule


def split_settings(
    settings: Mapping[str, str], bounds: Mapping[str, int], rules: Variant
) -> tuple[dict[str, str], dict[str, int]]:
    """Return the features that `settings` choose, and `bounds` with those that they add. Raises `UsageError`."""
    features: dict[str, str] = {}
    new_bounds = dict(bounds)
    bound_names = {field.name: field.name for field in fields(Bounds)} | BOUND_NAMES
    for name, value in settings.items():
        if name in bound_names:
            if not re.fullmatch(r"-?\d{1,9}", str(value)):
                raise UsageError(f"{name} is {value!r}", key=name, instead="Use an integer")
            _set_without_conflict(new_bounds, bound_names[name], int(value))
        # only Kafka's names have dots, so this is a feature of the model
        elif "." not in name:
            _set_without_conflict(features, name, canonical_rule(name, value))
        elif name not in _TRANSLATORS:
            suggestion = nearest(name, [*BOUND_NAMES, *_TRANSLATORS, "acks"])
            raise UsageError(f"the Kafka setting {name!r} is not modelled", key=name, instead=suggestion)
    # Kafka's settings come last, since their meaning depends on the features chosen above.
    implied_features: dict[str, str] = {}
    for name, translate in _TRANSLATORS.items():
        if name in settings:
            implied_features |= translate(name, str(settings[name]), asdict(rules) | features | implied_features)
    for name, rule in implied_features.items():
        _set_without_conflict(features, name, rule)
    return features, new_bounds


def _translate_switch(name: str, value: str, current: Mapping[str, str]) -> dict[str, str]:
    """Translate a Boolean setting. False undoes only the rule for true, since a feature may have further rules."""
    feature, rule_if_true, rule_if_false = SWITCHES[name]
    if value.lower() not in ("true", "false"):
        raise UsageError(f"{name} is {value!r}", key=name, instead="Write true or false")
    return (
        {feature: rule_if_true}
        if value.lower() == "true"
        else _replace_rule(name, current, feature, (rule_if_true,), rule_if_false)
    )


def _translate_unclean_election(name: str, value: str, current: Mapping[str, str]) -> dict[str, str]:
    """With ELR, add unclean elections to the current rule instead of replacing it.

    Kafka's `PartitionChangeBuilder.electAnyLeader` still tries the eligible replicas and the last known leader first.
    """
    # ELR is on if the rule for restarts says so. `election_by_hand` allows a forced unclean election in addition to
    # those of `election`, which therefore stays as it is.
    if value.lower() == "true" and current["controller"] == "kraft" and current["restart"] in _ELR_RESTARTS:
        return {"election_by_hand": "unclean"}
    return _translate_switch(name, value, current)


def _translate_shutdown(name: str, value: str, current: Mapping[str, str]) -> dict[str, str]:
    """Translate the switch. Under KRaft, it also lets a leader without a successor stop."""
    is_kraft = value.lower() == "true" and current["controller"] == "kraft"
    return _translate_switch(name, value, current) | ({"clean_stops": "any"} if is_kraft else {})


def _translate_elr_version(name: str, value: str, current: Mapping[str, str]) -> dict[str, str]:
    """Return the rules in which Kafka 4 differs with and without ELR. Unclean elections stay enabled."""
    if value not in ("0", "1"):
        raise UsageError(f"{name} is {value!r}", key=name, instead="Write 0 or 1")
    if current["controller"] != "kraft":
        raise UsageError(f"{name} needs the KRaft controller", key=name, instead="Use a spec in kraft/ or releases/")
    if value == "0":
        # Without ELR, only members of the ISR are elected, and a restarted broker just leaves the ISR.
        election = _replace_rule(name, current, "election", _ELR_ELECTIONS, "clean")
        return election | _replace_rule(name, current, "restart", _ELR_RESTARTS, "leaves-isr")
    # With ELR, elections fall back on eligible replicas and then the last known leader. That overwrites the rule
    # `unclean`, so such elections move to their own feature.
    election = _replace_rule(name, current, "election", ("clean", "unclean"), "last-known")
    unclean = {"election_by_hand": "unclean"} if current["election"] == "unclean" else {}
    return election | unclean | _replace_rule(name, current, "restart", ("leaves-isr",), _ELR_RESTARTS[0])


def _translate_flush_interval(name: str, value: str, current: Mapping[str, str]) -> dict[str, str]:
    """Treat every interval above one record as background flushing, since it guarantees nothing."""
    if not re.fullmatch(r"[1-9][0-9]{0,18}", value):
        raise UsageError(f"{name} is {value!r}", key=name, instead="Use a positive integer")
    # Under this rule, a record counts towards a commit only once it is flushed.
    rule = "before-it-counts"
    return {"flush": rule} if value == "1" else _replace_rule(name, current, "flush", (rule,), "background")


def _replace_rule(
    name: str, current: Mapping[str, str], feature: str, old: tuple[str, ...], new: str
) -> dict[str, str]:
    """Set the feature to `new` if it has one of the `old` rules. Any other shipped rule stays."""
    # a user's rule, written `file.py:function`
    if ":" in current[feature]:
        message = f"{name} cannot change the custom rule {current[feature]}"
        raise UsageError(message, key=name, instead=f"To replace the rule, write {feature}={new}")
    return {feature: new if current[feature] in old else current[feature]}


# The rules of `restart` and of `election` that belong to ELR.
_ELR_RESTARTS: Final = ("leaves-isr-and-elr", "as-stopped")
_ELR_ELECTIONS: Final = ("eligible", "last-known", "longest-log", "longest-log-of-all")

#: Setting -> the features for its value, given the current rules. Applied in this order: ELR changes what an unclean
#: election is, and a topic's setting overrides the broker's.
_TRANSLATORS: Final[dict[str, Callable[[str, str, Mapping[str, str]], dict[str, str]]]] = {
    "eligible.leader.replicas.version": _translate_elr_version,
    "unclean.leader.election.enable": _translate_unclean_election,
    "controlled.shutdown.enable": _translate_shutdown,
    "log.flush.interval.messages": _translate_flush_interval,
    "flush.messages": _translate_flush_interval,
}


def _set_without_conflict(values: dict[str, T], name: str, value: T) -> None:
    if values.setdefault(name, value) != value:
        raise UsageError(f"{name} is set to both {values[name]} and {value}", key=name, instead="Set it once")
