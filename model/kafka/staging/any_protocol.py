"""Has `truncate_log` in the form that users import, which also works in a machine or in another protocol.

The full model knows from its features what depends on a log's end. Any other protocol has no features, so there the
replica's fields decide.
"""

from __future__ import annotations

import functools
from typing import Any

from tidegauge.model.kafka import epoch_cache
from tidegauge.model.kafka.core.state import ReplicaState
from tidegauge.model.kafka.extension.context import SELECTED
from tidegauge.model.kafka.roles import follower
from tidegauge.model.language import declares, minimum
from tidegauge.model.language.internal.draft import draft_of


@functools.wraps(follower.truncate_log)
def truncate_log(replica: ReplicaState, to: Any) -> None:
    draft = draft_of("truncate_log")
    if SELECTED in draft.mechanisms:
        follower.truncate_log(replica, to)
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
