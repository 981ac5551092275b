"""The public names of the shipped features, and of the modules that install them."""

from tidegauge.model.kafka._assembly.features import MODULES, SHIPPED_FEATURES

__all__ = ["MODULES", "SHIPPED_FEATURES"]
