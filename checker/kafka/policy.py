"""Finds the spec for `tidegauge check --policy`, and warns of short spec names that are easily confused.

A policy is the rule by which a follower truncates its log after a change of leader. It is either shipped, such as
`kip-101`, or in a user's Python file.
"""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Final

from tidegauge.checker.spec import Spec, load_spec
from tidegauge.checker.spec.internal.choice import traits_of
from tidegauge.checker.spec.proof import SIZELESS
from tidegauge.model.errors import UsageError, is_slip, nearest
from tidegauge.model.kafka.releases import CURRENT
from tidegauge.model.kafka.truncation import ON_EPOCH_CACHES, is_user_policy
from tidegauge.model.language.internal.recovery import RECOVERABILITY

#: The spec of each policy that `tidegauge overview` has a row for.
POLICIES: Final = {
    "none": "strong/policy-none",
    "high-watermark": "strong/policy-high-watermark",
    "kip-101": "strong/policy-kip-101",
    "kip-279-unfenced": "strong/policy-unfenced",
    "kip-279": "strong/policy-kip-279",
    "kip-279-on-fetch": "strong/policy-on-fetch",
}
_SAFE_POLICY_SPEC: Final = POLICIES["kip-279"]


def policy_spec(policy: str) -> Spec:
    """Return the spec in `POLICIES`, or else KIP-279's spec with the policy swapped in, to be proved for all sizes.

    Raises `UsageError` for an unknown name, and `ModelError` for a faulty file.
    """
    if (name := policy.lower()) in POLICIES:
        return load_spec(POLICIES[name])
    # `ON_EPOCH_CACHES` has the shipped policies that work on leader epoch caches.
    if not is_user_policy(policy) and policy not in ON_EPOCH_CACHES:
        general_advice = f"Give a Python file, such as policy.py, or one of {', '.join(POLICIES)}"
        advice = nearest(name, POLICIES) if is_slip(name, POLICIES) else general_advice  # correct a likely typo
        raise UsageError(f"there is no policy {policy!r}", instead=advice)
    safe_spec = load_spec(_SAFE_POLICY_SPEC)
    # Such a policy might never finish truncating, so that is checked too.
    spec = safe_spec.changed(features={"truncation": policy}, invariants=(*safe_spec.invariants, "TruncationEnds"))
    # This refuses a file without the function `cut`, for which KIP-279's would silently be proved.
    traits_of(spec.protocol_source).require_all_sizes_support()
    # KIP-279's citation (`source`) and its heading in the list of specs (`section`) no longer apply.
    spec = replace(spec, name=Path(policy).stem, title=f"Followers truncate by {policy}", source="", section="")
    return _leave_sizes_open(spec)


def ask_for_all_sizes(spec: Spec) -> Spec:
    """Return what `check --policy` asks without other flags. A policy that is known to be wrong keeps its bounds."""
    if not spec._expects_all_to_hold:
        return spec
    return _leave_sizes_open(replace(spec, invariants=(*spec.invariants, RECOVERABILITY), proof=None, notes=""))


def _leave_sizes_open(spec: Spec) -> Spec:
    """Set the method `all-sizes`, both in the spec and in its TOML."""
    document = replace(spec.document, data={**spec.document.data, "method": SIZELESS})
    return replace(spec, method=SIZELESS, document=document)


def warn_of_ambiguous_name(typed_name: str, spec: Spec) -> str:
    """Return a warning if the name that loaded `spec` means another spec in the documentation, and otherwise "".

    For example, `check kip-279` loads the published TLA+ model, and not the overview's row of that name. The warning's
    second line is the command that the user may have meant.
    """
    if typed_name in POLICIES and spec.name != POLICIES[typed_name]:
        warning = "This is the published TLA+ model, which has no epoch fencing (KIP-320)."
        return f"{warning} For the overview's row, run:\ntidegauge check --policy {typed_name}"
    if typed_name in ("kafka-3", "kafka-4"):
        release = CURRENT.preset if typed_name == "kafka-4" else "releases/kafka-3.9"
        return f"For Kafka as released, run:\ntidegauge check {release}"
    # The name may also be that of a known bug in the current release, which another spec reproduces.
    for bug in (bug for bug in CURRENT.bugs if bug.name == typed_name and bug.spec not in ("", spec.name)):
        if not spec.name.startswith("losses/"):
            return f"This spec is not the known loss {typed_name}. For that, run:\ntidegauge check {bug.spec}"
    return ""
