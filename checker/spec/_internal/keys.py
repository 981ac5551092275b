"""Keys of specs and traces that are no public names. Most are filled only by the Kafka model."""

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
MERGED_REQUEST: Final = "merged-request"  # under `restricts`, after an action; no variable can have this name
DURABLE: Final = "durable"
RELIABLE: Final = "reliable"
SCENARIOS: Final = "scenarios"
TESTGEN: Final = "testgen"
