"""The specs behind `check --policy`, and the short names that could be taken for them or for a known loss."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Final

from tidegauge.checker.spec import Spec, load_spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec.proof import SIZELESS
from tidegauge.model.errors import UsageError, is_slip, nearest
from tidegauge.model.kafka.releases import CURRENT
from tidegauge.model.kafka.truncation import ON_EPOCH_CACHES, is_user_policy

#: The overview's policy rows.
POLICIES: Final = {
    "none": "strong/policy-none",
    "high-watermark": "strong/policy-high-watermark",
    "kip-101": "strong/policy-kip-101",
    "kip-279-unfenced": "strong/policy-unfenced",
    "kip-279": "strong/policy-kip-279",
    "kip-279-on-fetch": "strong/policy-on-fetch",
}
_SAFE: Final = POLICIES["kip-279"]


def policy_spec(policy: str) -> Spec:
    """A row's spec, or the safe row with another policy. Raises `UsageError`, and `ModelError` for a faulty file."""
    if (name := policy.lower()) in POLICIES:
        return load_spec(POLICIES[name])
    if not is_user_policy(policy) and policy not in ON_EPOCH_CACHES:
        known = f"Give a Python file, such as policy.py, or one of {', '.join(POLICIES)}"
        advice = nearest(name, POLICIES) if is_slip(name, POLICIES) else known  # correct a likely typo
        raise UsageError(f"there is no policy {policy!r}", instead=advice)
    safe = load_spec(_SAFE)
    spec = safe.changed(features={"truncation": policy}, invariants=(*safe.invariants, "TruncationEnds"))
    traits_of(spec.protocol_source).require_sizeless()
    document = replace(safe.document, data={**safe.document.data, "method": SIZELESS})
    spec = replace(spec, title=f"Followers truncate by {policy}", source="", section="", document=document)
    return replace(spec, name=Path(policy).stem, method=SIZELESS)


def other_meaning(given: str, spec: Spec) -> str:
    """What to say if the README or the page of losses means another spec by this short name."""
    if given in POLICIES and spec.name != POLICIES[given]:
        lacks = "This is the published TLA+ model, which has no epoch fencing (KIP-320)."
        return f"{lacks} For the overview's row, run:\ntidegauge check --policy {given}"
    if given in ("kafka-3", "kafka-4"):
        release = CURRENT.preset if given == "kafka-4" else "releases/kafka-3.9"
        return f"For Kafka as released, run:\ntidegauge check {release}"
    for bug in (bug for bug in CURRENT.bugs if bug.name == given and bug.spec not in ("", spec.name)):
        if not spec.name.startswith("losses/"):
            return f"This spec is not the known loss {given}. For that, run:\ntidegauge check {bug.spec}"
    return ""
