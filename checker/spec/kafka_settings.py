"""Translates `--set NAME=VALUE` into bounds and features. NAME may be one of Kafka's own configuration names."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import fields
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
    """The features that `settings` choose, and `bounds` with those that they add. Raises `UsageError`."""
    features: dict[str, str] = {}
    sizes = dict(bounds)
    bound_names = {each.name: each.name for each in fields(Bounds)} | BOUND_NAMES
    for name, value in settings.items():
        if name in bound_names:
            if not re.fullmatch(r"-?\d{1,9}", str(value)):
                raise UsageError(f"{name} is {value!r}", key=name, instead="Use an integer")
            _assign(sizes, bound_names[name], int(value))
        elif name in SWITCHES:
            feature = SWITCHES[name][0]
            _assign(features, feature, _switched(name, value, settings.get(feature) or getattr(rules, feature)))
        elif "." in name:
            known = nearest("", [*BOUND_NAMES, *SWITCHES, "acks"])
            raise UsageError(f"the Kafka setting {name!r} is not modelled", key=name, instead=known)
        else:
            _assign(features, name, canonical_rule(name, value))
    return features, sizes


def _switched(name: str, value: str, current: str) -> str:
    feature, on, off = SWITCHES[name]
    if str(value).lower() not in ("true", "false"):
        raise UsageError(f"{name} is {value!r}", key=name, instead="Write true or false")
    if str(value).lower() == "true":
        return on
    if ":" in current:
        what = f"{name} cannot change the custom rule {current}"
        raise UsageError(what, key=name, instead=f"To replace the rule, write {feature}={off}")
    return off if current == on else current


def _assign(chosen: dict[str, T], name: str, value: T) -> None:
    if chosen.setdefault(name, value) != value:
        raise UsageError(f"{name} is set to both {chosen[name]} and {value}", key=name, instead="Set it once")
