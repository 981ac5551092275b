"""Gives the full model as releases 0.2.0 to 0.4.0 had it, to open their traces and checkpoints."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import asdict, replace
from typing import Final

from tidegauge.checker.spec.earlier_models import EarlierModels
from tidegauge.checker.spec.protocol_source import ProtocolSource
from tidegauge.checker.spec.user_protocol import UserSource
from tidegauge.checker.study.spec.size import estimate
from tidegauge.checker.study.spec.source import KafkaSource
from tidegauge.model.study.assembly.features import HIDEABLE, SHIPPED_FEATURES
from tidegauge.model.study.staging.fallback import MERGED
from tidegauge.model.study.variant import Variant

MESSAGES_SUFFIX: Final = "-messages"


_MAX_STATE_BITS_IN_0_3: Final = 512


def merged_name(variant: str) -> str:
    """Return the name of the variant with merged steps, which earlier releases' presets had in place of this one."""
    return variant.removesuffix(MESSAGES_SUFFIX)


class EarlierCustomModels(EarlierModels):
    def uncorrected(self) -> ProtocolSource:
        """Return the source without the corrections of release 0.5.0, to open what an older release stored."""
        source = self.source
        # Only custom code and assumptions were corrected. The flag builds the model as release 0.4 did.
        if isinstance(source, KafkaSource) and (source.code or source.rules.assumption != "none"):
            return replace(source, _as_in_0_4=True)
        return replace(source, _as_in_0_4=True) if isinstance(source, UserSource) else source


class EarlierVariants(EarlierCustomModels):
    source: KafkaSource

    def before_messages(self) -> KafkaSource:
        """Return the source without the features that release 0.2.0 lacks, to open what that release stored."""
        default_rules = {name: SHIPPED_FEATURES[name].choices[0] for name in HIDEABLE}
        return replace(self.source, name=self.earlier_name(), rules=self.source.rules.changed(default_rules))

    def earlier_name(self) -> str:
        return merged_name(self.source.name)

    def narrowed_features(self, chosen: Collection[str]) -> dict[str, str]:
        """Return the features that release 0.3.0 would have merged, to fit its limit on the size of a state."""
        source = self.source
        unstated = MERGED.keys() - {*chosen, *source._stated}
        merged = {
            name: rule for name, rule in MERGED.items() if name in unstated and getattr(source.rules, name) != rule
        }
        is_wide = merged and estimate(source.variant, source.size, source.mechanisms).bits > _MAX_STATE_BITS_IN_0_3
        return merged if is_wide else {}

    def default_features(self) -> dict[str, str]:
        return asdict(Variant())
