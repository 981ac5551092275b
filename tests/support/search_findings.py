"""What a search found, in a form that can be compared across stores."""

from __future__ import annotations

from typing import Any

import numpy as np
from small_systems import (
    PlainSearch,
)

from tidegauge.checker.core.search.explore.breadth_first import Exploration
from tidegauge.checker.core.search.explore.core.visited import VisitedStore
from tidegauge.checker.core.search.explore.threads.sharded_store import ShardedStore


def findings(found: Exploration) -> tuple[Any, ...]:
    """Everything but the time; shards have the states in an order of their own."""
    assert isinstance(found.store, VisitedStore | ShardedStore)
    states = np.concatenate(list(found.store.blocks())).tolist()
    origins = [found.store.origin(number) for number in range(found.distinct)]
    counts = found.level_sizes, found.steps_taken, found.first
    return sorted(map(tuple, states)), origins, counts, found.complete


def expected(search: PlainSearch) -> tuple[Any, ...]:
    counts = tuple(search.level_sizes), tuple(search.steps_taken), tuple(search.first)
    return sorted(search.states), search.origins, counts, search.complete
