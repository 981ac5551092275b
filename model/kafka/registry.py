"""The shipped features by name, and the modules that install them."""

from tidegauge.model.kafka._assembly.features import MODULES, SHIPPED_FEATURES

__all__ = ["MODULES", "SHIPPED_FEATURES"]
