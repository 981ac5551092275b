"""The user's choices about a model, as a checkpoint records them.

If a search cannot resume because its model's hash has changed, `origin.py` compares the stored choices with the current
choices. That tells whether the user changed something, such as a bound, or whether a later release corrected the model.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any


@dataclass(frozen=True, slots=True)
class ModelChoices:
    """Everything that the user chose about a model. The names of the fields are keys in a checkpoint's JSON.

    `features` has only the settings that differ from their defaults, so that a feature added later changes nothing.
    `code` has a digest of each of the user's Python files, and is None for a protocol that no file defines.
    """

    properties: list[str]
    witnesses: list[str]  # the conditions that some run should reach
    protocol: str = ""  # the name of a custom protocol, or empty for Kafka's
    features: dict[str, str] = field(default_factory=dict)
    bounds: dict[str, int | str] = field(default_factory=dict)
    initial: Any = None  # the spec's own initial state, if it has one
    mechanisms: int = 0  # how many extensions of the model the user has added
    queries: list[str] = field(default_factory=list)  # the names of the user's ad hoc conditions
    code: list[str] | None = None

    @property
    def is_kafka(self) -> bool:
        return not self.protocol

    @property
    def has_custom_code(self) -> bool:
        """Whether any code of the user's is part of the model. Only an empty list of files shows that there is none."""
        return self.code != [] or bool(self.queries)

    def sets_any(self, *features: str) -> bool:
        """Return whether any of these features is not at its default."""
        return any(name in self.features for name in features)

    def has_custom_rule(self, *features: str) -> bool:
        """Return whether any of these features has a rule in the user's Python. Without arguments, test all
        features.
        """
        # A custom rule is given by the name of its Python file.
        return any(".py" in self.features.get(name, "") for name in features or self.features)

    def checks_any(self, *properties: str) -> bool:
        """Return whether any of these properties is selected, or may be used by a query or custom code."""
        return any(name in self.properties or self.has_custom_code for name in properties)

    def describe_differences(self, stored: Mapping[str, Any]) -> list[str]:
        """Return a phrase for each way in which the stored choices differ, such as `epochs=3`.

        Fields and bounds that only one of the two releases knows do not count.
        """

        def differs(name: str) -> bool:
            return name in stored and stored[name] != getattr(self, name)

        if differs("protocol"):
            return [f"the protocol {stored['protocol'] or 'kafka'}"]
        # Each phrase gives the stored value.
        stored_features = stored.get("features", self.features)
        phrases = [
            f"{name}={stored_features[name]}" if name in stored_features else f"the default {name}"
            for name in stored_features | self.features
            if stored_features.get(name) != self.features.get(name)
        ]
        for name, value in stored.get("bounds", {}).items():
            if name in self.bounds and self.bounds[name] != value:
                phrases.append(f"{name}={value}")
        phrases += [f"the {name} [{', '.join(stored[name])}]" for name in ("properties", "witnesses") if differs(name)]
        if differs("initial"):
            phrases.append("another initial state")
        if differs("code"):
            phrases.append("other custom code")
        return phrases
