"""What a checkpoint records about its spec, so that a later release can tell a corrected model from another one."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any


@dataclass(frozen=True, slots=True)
class Subject:
    """Everything that the user chose about a model, as JSON has it.

    `features` are those that differ from their defaults, so that a feature added later changes nothing. `code` has a
    digest of each custom file, and is None for a protocol that no file defines.
    """

    properties: list[str]
    witnesses: list[str]
    protocol: str = ""  # the name of a custom one, or empty for Kafka's
    features: dict[str, str] = field(default_factory=dict)
    bounds: dict[str, int | str] = field(default_factory=dict)
    initial: Any = None
    mechanisms: int = 0  # how many custom ones
    queries: list[str] = field(default_factory=list)
    code: list[str] | None = None

    @property
    def is_kafka(self) -> bool:
        return not self.protocol

    @property
    def has_custom_code(self) -> bool:
        """Whether any code of the user's is part of the model. Only an empty list of files shows that there is none."""
        return self.code != [] or bool(self.queries)

    def sets(self, *features: str) -> bool:
        """Whether one of the features is not at its default."""
        return any(name in self.features for name in features)

    def customises(self, *features: str) -> bool:
        """Whether one of the features has a custom rule; without arguments, whether any has."""
        # A custom rule is given by the name of its Python file.
        return any(".py" in self.features.get(name, "") for name in features or self.features)

    def checks(self, *properties: str) -> bool:
        """Whether one of the properties is selected, or may be used by a query or custom code."""
        return any(name in self.properties or self.has_custom_code for name in properties)

    def differences(self, stored: Mapping[str, Any]) -> list[str]:
        """Return a phrase for each way in which a stored subject differs, such as `epochs=3`.

        Fields and bounds that only one of the two releases knows do not count.
        """

        def differs(name: str) -> bool:
            return name in stored and stored[name] != getattr(self, name)

        if differs("protocol"):
            return [f"the protocol {stored['protocol'] or 'kafka'}"]
        # Each phrase gives the stored value.
        features = stored.get("features", self.features)
        changed = [
            f"{name}={features[name]}" if name in features else f"the default {name}"
            for name in features | self.features
            if features.get(name) != self.features.get(name)
        ]
        for name, value in stored.get("bounds", {}).items():
            if name in self.bounds and self.bounds[name] != value:
                changed.append(f"{name}={value}")
        changed += [f"the {name} [{', '.join(stored[name])}]" for name in ("properties", "witnesses") if differs(name)]
        if differs("initial"):
            changed.append("another initial state")
        if differs("code"):
            changed.append("other custom code")
        return changed
