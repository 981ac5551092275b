"""The one store for what was decided in earlier runs. A key must include the sources that make its entry, so that the
classes in it are today's. Anything odd about an entry counts as absent."""

from __future__ import annotations

import pickle
from typing import Final, TypeVar

from tidegauge.checker._base.cache import Cache

KIND: Final = "decided"
_Entry = TypeVar("_Entry")


def recall(cache: Cache, key: str | None, kind: type[_Entry]) -> _Entry | None:
    stored = cache.load(KIND, key) if key else None
    try:
        entry = pickle.loads(stored) if stored else None
    except (pickle.UnpicklingError, AttributeError, EOFError, ImportError, LookupError, TypeError, ValueError):
        return None
    return entry if isinstance(entry, kind) else None


def remember(cache: Cache, key: str | None, entry: object) -> None:
    if key:
        cache.store(KIND, key, pickle.dumps(entry))
