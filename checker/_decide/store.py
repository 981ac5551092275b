"""The store for what was decided in earlier runs.

Entries are pickled. So a key must include the hash of the sources that make its entry, whose classes may change.
"""

from __future__ import annotations

import pickle
from typing import Final, TypeVar

from tidegauge.checker._base.cache import Cache

KIND: Final = "decided"
_Entry = TypeVar("_Entry")


def recall(cache: Cache, key: str | None, kind: type[_Entry]) -> _Entry | None:
    """Return the stored entry. One that is damaged or of another type counts as absent."""
    stored = cache.load(KIND, key) if key else None
    try:
        entry = pickle.loads(stored) if stored else None
    except (pickle.UnpicklingError, AttributeError, EOFError, ImportError, LookupError, TypeError, ValueError):
        return None
    return entry if isinstance(entry, kind) else None


def remember(cache: Cache, key: str | None, entry: object) -> None:
    """Store an entry, unless it has no key."""
    if key:
        cache.store(KIND, key, pickle.dumps(entry))
