"""Writes the project of `tidegauge new --rule`, which replaces one rule of the full model.

A feature is one configurable point of that model, such as `election`, and a rule is the code that is chosen for it.
"""

from __future__ import annotations

import json
from pathlib import Path
from typing import Final

from tidegauge.checker.base.files import write_folder
from tidegauge.checker.commands.new.start import Started, render_template, require_usable_folder
from tidegauge.model.errors import UsageError, nearest
from tidegauge.model.study.assembly.features import SHIPPED_FEATURES
from tidegauge.model.study.staging.templates import MECHANISMS, rule_text


def start_rule(folder: Path, feature: str) -> Started:
    """Create a project with a renamed copy of a shipped rule for the feature, and a spec that uses the copy.

    Raises `UsageError` if the feature takes no custom rule.
    """
    # Despite its name, `MECHANISMS` has the features for which there is an example of a rule to copy.
    if feature not in MECHANISMS:
        message = f"{feature!r} is not a feature that takes a custom rule"
        raise UsageError(message, instead=nearest(feature, MECHANISMS))
    name = require_usable_folder(folder)
    texts = {"rule.py": rule_text(feature), f"{name}.toml": _render_rule_spec(feature)}
    if recovery := _render_recovery_spec(feature):
        texts[f"{name}-recovery.toml"] = recovery
    write_folder(folder, texts)
    return Started(tuple(texts))


_NO_LATE_FETCHES: Final = """\
# This rule reads the follower as it is now, so it cannot judge a late fetch. The hook fetch_offset can.
fetch_requests = "arrive"
"""


#: These rules are whole actions, so the spec must declare under `restricts` which of Kafka's actions they replace.
_REPLACED_ACTIONS: Final = {
    "crash": '["lose_power"]  # rule.py starts as a process crash, which loses no record',
    "restart": '["register_uncleanly", "register_uncleanly_and_elect"]  # rule.py takes their place',
}


#: For each feature that Kafka 4.4's preset does not use: a shipped spec that does, and the invariants to check.
_OPTIONAL_FEATURE_SPECS: Final = {
    "truncation_fencing": ("brokers/kip-320-two-replicas", "Durability", "Agreement"),
    "retention": ("lifecycle/retention", "Durability", "LogStartInRange"),
    "batches": ("lifecycle/batches", "Durability", "QuietReplicasAgree"),
    "compaction": ("lifecycle/compaction", "Durability", "ReplayMatchesCommits"),
    "tiering": ("lifecycle/tiered-storage", "Durability", "LogIsReadable", "SegmentsCanExpire"),
    "consumer": ("lifecycle/consumer-truncation", "NoUndetectedTruncation", "NoFetchBeyondLogEnd", "PositionIsValid"),
    "retries": ("lifecycle/retries", "NoDuplicateMessage", "NoReorderedMessage", "NoSequenceError"),
    "producer_state": ("lifecycle/kafka-7190-repaired", "NoDuplicateMessage", "NoSequenceError"),
    "follower_sequence": ("lifecycle/kafka-7190-repaired", "QuietReplicasAgree"),
}


#: These get no spec for recovery. That check does not cover a producer that retries, and its proof for tiered storage
#: is too slow for a first example.
_SAFETY_ONLY: Final = ("tiering", "retries", "producer_state", "follower_sequence")


def _find_required_feature(feature: str) -> str:
    """Return the feature itself if it is optional, and otherwise the first feature that it needs, or ""."""
    # A need is written `feature=choice`, so the text before the first `=` names a feature.
    return feature if feature in _OPTIONAL_FEATURE_SPECS else "".join(SHIPPED_FEATURES[feature].needs).partition("=")[0]


def _render_recovery_spec(feature: str) -> str:
    """Return a second spec, which checks that the partition can recover once faults stop, or "" if there is none.

    The specs of optional features can get stuck even with shipped rules. The assumption that prevents this would weaken
    their check of safety, so recovery has a spec of its own.
    """
    if (
        required_feature := _find_required_feature(feature)
    ) not in _OPTIONAL_FEATURE_SPECS or required_feature in _SAFETY_ONLY:
        return ""
    if required_feature == "truncation_fencing":
        # Its usual spec has the ZooKeeper controller, which can empty the ISR even under that assumption.
        base = "strong/policy-kip-279"
        epochs = "4"
    else:
        base = _OPTIONAL_FEATURE_SPECS[required_feature][0]
        epochs = "2"
    return render_template("recovery.toml.txt", {"FEATURE": feature, "BASE": base, "EPOCHS": epochs})


def _render_rule_spec(feature: str) -> str:
    """Return the spec that uses the copied rule. It must extend a shipped spec in which the feature has an effect."""
    if (required_feature := _find_required_feature(feature)) in _OPTIONAL_FEATURE_SPECS:
        base, *invariants = _OPTIONAL_FEATURE_SPECS[required_feature]
        expect = "\n".join(f'{name} = "holds"' for name in invariants)
        substitutions = {"FEATURE": feature, "BASE": base, "INVARIANTS": json.dumps(invariants), "EXPECT": expect}
        return render_template("rule-of-mechanism.toml.txt", substitutions)
    fetch_setting = _NO_LATE_FETCHES if feature == "fetch_fencing" else ""
    return render_template(
        "rule.toml.txt",
        {"FEATURE": feature, "MERGED": fetch_setting, "RESTRICTS": _REPLACED_ACTIONS.get(feature, "[]")},
    )
