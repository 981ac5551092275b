"""A trace or checkpoint from an earlier release of tidegauge fits only the model that it was made with.

Only the full model has changed, so the study overrides these answers.
"""

from __future__ import annotations

from collections.abc import Collection

from tidegauge.checker.spec.protocol_source import ProtocolSource


class EarlierModels:
    def __init__(self, source: ProtocolSource) -> None:
        self.source = source

    def before_messages(self) -> ProtocolSource:
        """Return the source without the features that release 0.2.0 lacks."""
        return self.source

    def uncorrected(self) -> ProtocolSource:
        """Return the source without the corrections of release 0.5.0."""
        return self.source

    def earlier_name(self) -> str:
        """Return the name that the protocol had in earlier releases."""
        return self.source.name

    def narrowed_features(self, _chosen: Collection[str]) -> dict[str, str]:
        """Return the merged choices to which 0.3.0 fell back for a state of over 512 bits, except `_chosen` ones."""
        return {}

    def default_features(self) -> dict[str, str]:
        """Return the default rule of each feature."""
        return {}
