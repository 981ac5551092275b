"""Makes Python's garbage collector run rarely.

Staging, proving and compiling create millions of long-lived objects. With Python's default threshold, visiting them
again and again would take a twentieth of a check's time.
"""

from __future__ import annotations

import gc
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Final

#: Allocations between garbage collections. Python's default is 700.
WORTH_COLLECTING: Final = 500_000


@contextmanager
def collect_rarely() -> Iterator[None]:
    """Restore the thresholds afterwards, since the process may be a user's own program or pytest."""
    thresholds = gc.get_threshold()
    gc.set_threshold(WORTH_COLLECTING)
    try:
        yield
    finally:
        gc.set_threshold(*thresholds)
