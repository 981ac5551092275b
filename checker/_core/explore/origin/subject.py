"""What a checkpoint records about its spec, so that a later release can tell a corrected model from another one."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any


@dataclass(frozen=True, slots=True)
class Subject:
    """Everything that the user chose about a model, as JSON has it.

    `features` are those that differ from their defaults, so that a feature added later changes nothing. `code` has a
    digest of each custom file, and is none for a protocol that no file defines."""

    properties: list[str]
    witnesses: list[str]
    protocol: str = ""  # a custom one
    features: dict[str, str] = field(default_factory=dict)
    bounds: dict[str, int | str] = field(default_factory=dict)
    initial: Any = None
    mechanisms: int = 0
    queries: list[str] = field(default_factory=list)
    code: list[str] | None = None

    @property
    def is_kafka(self) -> bool:
        return not self.protocol

    @property
    def has_custom_code(self) -> bool:
        return self.code != [] or bool(self.queries)

    def sets(self, *features: str) -> bool:
        """Whether one of the features is not at its default."""
        return any(name in self.features for name in features)

    def customises(self, *features: str) -> bool:
        """Whether one of the features has a custom rule; without arguments, whether any has."""
        return any(".py" in self.features.get(name, "") for name in features or self.features)

    def checks(self, *properties: str) -> bool:
        """Whether one of the properties is selected, or may be used by a query or custom code."""
        return any(name in self.properties or self.has_custom_code for name in properties)

    def differences(self, stored: Mapping[str, Any]) -> list[str]:
        """In what a stored subject differs. Fields and bounds that only one release knows do not count."""
        if stored.get("protocol", self.protocol) != self.protocol:
            return [f"the protocol {stored['protocol'] or 'kafka'}"]
        features, bounds = stored.get("features", self.features), stored.get("bounds", {})
        changed = [
            f"{name}={features[name]}" if name in features else f"the default {name}"
            for name in features | self.features
            if features.get(name) != self.features.get(name)
        ]
        changed += [f"{name}={value}" for name, value in bounds.items() if self.bounds.get(name, value) != value]
        for name, text in (("properties", "the properties"), ("witnesses", "the witnesses")):
            if stored.get(name, getattr(self, name)) != getattr(self, name):
                changed.append(f"{text} [{', '.join(stored[name])}]")
        for name, text in (("initial", "another initial state"), ("code", "other custom code")):
            if stored.get(name, getattr(self, name)) != getattr(self, name):
                changed.append(text)
        return changed
