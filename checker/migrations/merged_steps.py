"""Lets a trace or a checkpoint open although late messages bypass its custom code.

Before 0.15.0, Kafka's model then merged those messages into other steps, where today it raises an error. Whatever
loads a spec for a stored trace or checkpoint does so within `allow_merging`. The spec's source remembers that, and its
reports warn of the merged steps, so that a resumed search cannot pass.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from tidegauge.model.internal.switches import MAY_MERGE, switched


@contextmanager
def allow_merging(is_stored: bool = True) -> Iterator[None]:
    """Within this block, custom code gets the merged steps that it needs, if it is loaded for what `is_stored`."""
    with switched(MAY_MERGE, is_stored):
        yield
