"""Builds the spec of `check --policy` on the small machine, and finds it again for a stored trace.

The specs of the full model that have the same names ask the same questions, as a test shows.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any, Final, NamedTuple

from tidegauge.checker.kafka.machine.originals.description import MACHINE_POLICY, MAIN_INVARIANTS, MAIN_WITNESS
from tidegauge.checker.kafka.machine.originals.small import IDLE_WITHOUT_REQUESTS, SMALL
from tidegauge.checker.kafka.machine.policy_source import PolicySource, make_policy_source
from tidegauge.checker.kafka.policy import POLICIES, swap_policy
from tidegauge.checker.options import AUTO
from tidegauge.checker.spec import Expectation, Spec
from tidegauge.checker.spec.keys import FEATURES
from tidegauge.checker.spec.protocol_source import unknown_code
from tidegauge.checker.spec.toml_file import Document
from tidegauge.model.errors import SourceLocation, TraceError
from tidegauge.model.kafka.truncation import ON_EPOCH_CACHES, is_user_policy

_SAFE_BOUNDS: Final = {
    "replicas": 3,
    "log_size": 2,
    "records": 2,
    "epochs": 8,
    "crashes": 8,
    "min_insync": 2,
    "losses": 8,
}
#: These are just enough to show the loss under each wrong policy.
_FAILING_BOUNDS: Final = _SAFE_BOUNDS | {"log_size": 1, "epochs": 4, "crashes": 1, "losses": 1}


class _ShippedPolicy(NamedTuple):
    title: str
    source: str
    notes: str = ""
    #: The steps of the shortest counterexamples to `Durability` and `Agreement`. A safe policy has none.
    lengths: tuple[int, int] | None = None
    idle_actions: Sequence[str] = SMALL.idle_actions


_SHIPPED: Final = {
    "none": _ShippedPolicy(
        "Followers never truncate",
        "KIP-101, motivation",
        "A follower keeps its uncommitted records and is counted as holding those of the new leader.",
        (9, 9),
        IDLE_WITHOUT_REQUESTS,
    ),
    "high-watermark": _ShippedPolicy(
        "Followers truncate to their high watermark",
        "before KIP-101",
        "A follower's high watermark lags the leader's, so it truncates committed records.",
        (10, 15),
        IDLE_WITHOUT_REQUESTS,
    ),
    "kip-101": _ShippedPolicy(
        "Followers truncate to the leader's end offset for their last epoch",
        "KIP-101, KAFKA-6361",
        "The response does not name the epoch it is about, so a follower can keep records of an epoch the leader never "
        "had.",
        (12, 12),
    ),
    "kip-279": _ShippedPolicy(
        "KIP-279 truncation is safe while few brokers recover from an unclean stop", "KIP-279, KIP-320, KIP-966"
    ),
    "kip-279-on-fetch": _ShippedPolicy(
        "Truncation on a fetch response is safe while few brokers recover from an unclean stop", "KIP-595"
    ),
}


def build_policy_spec(policy: str) -> Spec | None:
    """Return None for the shipped policy that also changes a rule which the machine has no setting for."""
    name = policy.lower()
    if name in _SHIPPED:
        return _build_shipped_spec(name)
    return None if name in POLICIES else swap_policy(_build_shipped_spec(MACHINE_POLICY), policy)


def _build_shipped_spec(name: str) -> Spec:
    shipped = _SHIPPED[name]
    truncation = name.removesuffix("-on-fetch")
    source = make_policy_source(truncation, truncation != name, _FAILING_BOUNDS if shipped.lengths else _SAFE_BOUNDS)
    lengths = shipped.lengths or (None, None)
    # These keys count as inherited from a shipped file.
    place = SourceLocation(str(SMALL.path), 0)
    return Spec(
        POLICIES[name],
        source,
        title=shipped.title,
        source=shipped.source,
        notes=shipped.notes,
        written_source=source,
        invariants=MAIN_INVARIANTS,
        reachable=(MAIN_WITNESS,),
        never_enabled=tuple(shipped.idle_actions),
        expect={name: Expectation(steps) for name, steps in zip(MAIN_INVARIANTS, lengths, strict=True)},
        document=Document(POLICIES[name], lines={("never_enabled",): place, ("bounds", "replicas"): place}),
        method=AUTO,
    )


def find_spec_of_trace(name: str) -> Spec | None:
    return next((_build_shipped_spec(policy) for policy in _SHIPPED if POLICIES[policy] == name), None)


def read_source_of_trace(document: Mapping[str, Any], policy_file: Path | None) -> PolicySource:
    """A trace never loads code by itself, so a user's policy must be given as `policy_file`."""
    features = document.get(FEATURES)
    policy = features.get("truncation") if isinstance(features, dict) else None
    if not isinstance(policy, str) or not (is_user_policy(policy) or policy in ON_EPOCH_CACHES):
        raise TraceError(f"{FEATURES} must give a known truncation", instead="Store it again with check")
    if is_user_policy(policy):
        if policy_file is None:
            raise unknown_code("a custom truncation policy", policy, ", or the file: --policy path/to/policy.py")
        policy = str(policy_file)
    return make_policy_source(policy, document[FEATURES].get("truncates") == "on-fetch", _SAFE_BOUNDS)
