"""Caches Python objects between runs, such as learned lemmas or the fact that a search found nothing.

`remember` pickles an object into the cache, and `recall` loads it. The searches and proofs of a check use them, and so
does the gate. A key must include the hash of the source files that make its entry, since pickled classes may change.
"""

from __future__ import annotations

import pickle
from typing import Final, TypeVar

from tidegauge.checker.base.cache import Cache

CACHE_KIND: Final = "decided"
_Entry = TypeVar("_Entry")


def recall(cache: Cache, key: str | None, kind: type[_Entry]) -> _Entry | None:
    """Load the entry for this key. Return None if the entry is missing, is damaged or is not of the type `kind`."""
    pickled_entry = cache.load(CACHE_KIND, key) if key else None
    try:
        entry = pickle.loads(pickled_entry) if pickled_entry else None
    except (pickle.UnpicklingError, AttributeError, EOFError, ImportError, LookupError, TypeError, ValueError):
        return None
    return entry if isinstance(entry, kind) else None


def remember(cache: Cache, key: str | None, entry: object) -> None:
    """Store an entry, unless it has no key."""
    if key:
        cache.store(CACHE_KIND, key, pickle.dumps(entry))
