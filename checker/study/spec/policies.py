"""Finds the full model's spec for a truncation policy, and warns of short spec names that are easily confused."""

from __future__ import annotations

from dataclasses import asdict

from tidegauge.checker.kafka.machine.originals.description import MACHINE_POLICY
from tidegauge.checker.kafka.policy import POLICIES, swap_policy
from tidegauge.checker.spec import Spec, load_spec
from tidegauge.checker.study.spec.source import KafkaSource
from tidegauge.model.study.releases import CURRENT


def load_policy_spec(policy: str) -> Spec:
    """Return the spec in `POLICIES`, or else KIP-279's spec with the policy swapped in, to be proved for all sizes."""
    if (name := policy.lower()) in POLICIES:
        return load_spec(POLICIES[name])
    safe_spec = load_spec(POLICIES[MACHINE_POLICY])
    return swap_policy(safe_spec, policy)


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


def find_machine_policy(source: KafkaSource) -> tuple[str, bool] | None:
    """Return the policy, and whether it truncates on a fetch, if the rules are otherwise the small machine's."""
    on_fetch = source.rules.truncates == "on-fetch"
    equivalent = load_spec(POLICIES["kip-279-on-fetch" if on_fetch else MACHINE_POLICY]).variant
    has_same_rules = asdict(source.rules) | {"truncation": MACHINE_POLICY} == asdict(equivalent)
    if has_same_rules and source.initial is None and not source.mechanisms.paths:
        return source.variant.truncation, on_fetch
    return None
