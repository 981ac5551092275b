"""Has `truncate_log` in the form that users import, which also works in a machine or in another protocol.

The full model knows from its features what depends on a log's end. Any other protocol has no features, so there the
replica's fields decide.
"""

from __future__ import annotations

from typing import Any, Final

from tidegauge.model.kafka import epoch_cache
from tidegauge.model.kafka.layout import get_rule
from tidegauge.model.kafka.state import ReplicaState
from tidegauge.model.language import declares, minimum
from tidegauge.model.language.staging.draft import draft_of

#: The key under which the full model supplies its own version.
FULL_TRUNCATION: Final = "_truncate_log"


def truncate_log(replica: ReplicaState, to: Any) -> None:
    """Truncate the log, and with it the high watermark and whatever else depends on its end."""
    draft = draft_of("truncate_log")
    if FULL_TRUNCATION in draft.mechanisms:
        get_rule(FULL_TRUNCATION)(replica, to)
        return
    replica.log.truncate(to)
    replica.high_watermark = minimum(to, replica.high_watermark)
    # As in the full model, a truncation and its caller may overwrite each other's assignments.
    draft.allow_overwriting()
    if declares(replica, "epoch_cache"):
        replica.epoch_cache = epoch_cache.truncated(replica.epoch_cache, replica.log.length)
    if declares(replica, "flushed"):
        replica.flushed = minimum(replica.flushed, replica.log.length)
    draft.allow_overwriting()
