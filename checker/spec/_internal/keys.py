"""Keys of specs and traces that only the Kafka model fills, and that the generic checker passes on."""

from __future__ import annotations

from typing import Final

VARIANT: Final = "variant"
FEATURES: Final = "features"
FALLBACK: Final = "fallback"  # in a trace
INITIAL: Final = "initial"
MECHANISMS: Final = "mechanisms"
RESTRICTS: Final = "restricts"
START: Final = "start"  # under `restricts`: the initial state
ANY_CRASH: Final = "any_crash"  # under `restricts`: a broker's own variables may keep it from crashing
DURABLE: Final = "durable"
RELIABLE: Final = "reliable"
