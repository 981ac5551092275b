"""Says what `tidegauge check --policy` asks, whichever model it runs on.

A policy is the rule by which a follower truncates its log after a change of leader. It is either shipped, such as
`kip-101`, or in a user's Python file.
"""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Final

from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import ALL_SIZES
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.errors import ModelError, SourceLocation, UsageError, is_slip, nearest
from tidegauge.model.kafka.truncation import ON_EPOCH_CACHES, is_user_policy
from tidegauge.model.kafka.truncation.loading import FUNCTIONS, read_policy
from tidegauge.model.kafka.truncation.policies import kip_279
from tidegauge.model.language.recovery import RECOVERABILITY

#: The name of the spec of each policy that `tidegauge overview` has a row for.
POLICIES: Final = {
    "none": "strong/policy-none",
    "high-watermark": "strong/policy-high-watermark",
    "kip-101": "strong/policy-kip-101",
    "kip-279-unfenced": "strong/policy-unfenced",
    "kip-279": "strong/policy-kip-279",
    "kip-279-on-fetch": "strong/policy-on-fetch",
}


def swap_policy(safe_spec: Spec, policy: str) -> Spec:
    """Return KIP-279's spec with another policy. Raises `UsageError` for an unknown name, and `ModelError` for a
    faulty file.
    """
    if not is_user_policy(policy) and policy not in ON_EPOCH_CACHES:
        name = policy.lower()
        general_advice = f"Give a Python file, such as policy.py, or one of {', '.join(POLICIES)}"
        advice = nearest(name, POLICIES) if is_slip(name, POLICIES) else general_advice  # correct a likely typo
        raise UsageError(f"there is no policy {policy!r}", instead=advice)
    # Such a policy might never finish truncating, so that is checked too.
    spec = safe_spec.changed(features={"truncation": policy}, invariants=(*safe_spec.invariants, "TruncationEnds"))
    require_cut(spec.policy)
    # KIP-279's citation (`source`) and its heading in the list of specs (`section`) no longer apply.
    spec = replace(spec, name=Path(policy).stem, title=f"Followers truncate by {policy}", source="", section="")
    return _leave_sizes_open(spec)


@prints_aside()
def require_cut(path: Path | None) -> None:
    """Refuse to prove a user's policy without the function `cut`, since KIP-279's would be proved in its place."""
    if path and "cut" not in read_policy(path):
        instead = f"Define cut({', '.join(FUNCTIONS['cut'])}), or import Kafka's from {kip_279.__name__}"
        raise ModelError("the policy has no function cut", where=SourceLocation(str(path), 0), instead=instead)


def ask_for_all_sizes(spec: Spec) -> Spec:
    """Return what `check --policy` asks without other flags. A policy that is known to be wrong keeps its bounds."""
    if not spec._expects_all_to_hold:
        return spec
    return _leave_sizes_open(replace(spec, invariants=(*spec.invariants, RECOVERABILITY), proof=None, notes=""))


def _leave_sizes_open(spec: Spec) -> Spec:
    """Set the method `all-sizes`, both in the spec and in its TOML."""
    document = replace(spec.document, data={**spec.document.data, "method": ALL_SIZES})
    return replace(spec, method=ALL_SIZES, document=document)
