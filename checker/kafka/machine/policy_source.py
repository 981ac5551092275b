"""The small machine under a truncation policy, as the protocol of `check --policy` and of its traces.

Its one setting is the feature `truncation`. A report treats it as a shipped model, and not as an edit.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any, cast

from tidegauge.checker.kafka.machine.comparison.source_diff import MACHINE_FUNCTION
from tidegauge.checker.kafka.machine.loading.source import GivenPolicy, MachineSource, read_given_policy
from tidegauge.checker.kafka.machine.originals.description import MACHINE_POLICY
from tidegauge.checker.kafka.machine.originals.small import SMALL
from tidegauge.checker.kafka.machine.traits import MachineTraits
from tidegauge.checker.spec.keys import FEATURES, VARIANT
from tidegauge.checker.spec.toml_file import Document
from tidegauge.checker.spec.traits import OtherRules
from tidegauge.model.kafka.display.mistakes import mistake
from tidegauge.model.kafka.properties import describe_crash_limit
from tidegauge.model.kafka.truncation import is_user_policy
from tidegauge.model.kafka.truncation.ending import truncation_ends
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.staging.functions import adding


@dataclass(frozen=True)
class PolicySource(MachineSource):
    @property
    def given(self) -> GivenPolicy:
        return cast("GivenPolicy", self.given_policy)

    @property
    def features(self) -> dict[str, str]:
        name = self.given.name
        truncation = Path(name).name if is_user_policy(name) else name
        return {"truncation": truncation} | ({"truncates": "on-fetch"} if self.given.on_fetch else {})

    @property
    def code(self) -> tuple[Path, ...]:
        return (self.policy,) if self.policy else ()

    def document(self) -> dict[str, Any]:
        return {VARIANT: self.name, FEATURES: self.features}

    def with_settings(self, changes: Mapping[str, str]) -> PolicySource:
        name = changes.get("truncation", self.given.name)
        return replace(self, given_policy=read_given_policy(name, self.given.on_fetch))

    def protocol(self) -> Protocol:
        machine = super().protocol()
        extensions = machine._extension_cache
        if truncation_ends.name not in extensions:
            extensions[truncation_ends.name] = adding(
                replace(machine, _presentation=replace(machine._presentation, edited_step=None)), [truncation_ends]
            )
        return extensions[truncation_ends.name]


def make_policy_source(policy: str, on_fetch: bool, bounds: Mapping[str, int]) -> PolicySource:
    given = read_given_policy(policy, on_fetch)
    return PolicySource(SMALL.name, SMALL.path, MACHINE_FUNCTION, (*bounds.items(),), given_policy=given)


class PolicyTraits(MachineTraits):
    source: PolicySource
    is_machine = False
    is_shipped = True
    is_policy = True
    describe_mistake = staticmethod(mistake)

    def find_machine_policy(self) -> tuple[str, bool]:
        return self.source.given.name, self.source.given.on_fetch

    def other_choices(self) -> Iterator[OtherRules]:
        if self.source.given.name != MACHINE_POLICY:
            yield OtherRules(f"truncation={MACHINE_POLICY}", self.source.with_settings({"truncation": MACHINE_POLICY}))

    def assumption(self) -> str:
        return describe_crash_limit(self.source.size["min_insync"])

    # It has no edit to ask about.

    def edits(self) -> Any:
        return None

    def without_code(self, _document: Document) -> Any:
        return None

    def with_edited_invariants(self) -> PolicySource:
        return self.source

    def describe_limits(self) -> tuple[str, str]:
        return "", ""
