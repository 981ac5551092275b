"""Switches under which Kafka's model is staged as an earlier release staged it."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Final

#: Set while the model is staged for a checkpoint from before the corrections of 0.5.0.
AS_IN_0_4: Final = ContextVar("as_in_0_4", default=False)
#: 0.3.0 kept the messages for code that assigns a leader's ISR or proposal, and so does what it stored.
AS_IN_0_3: Final = ContextVar("as_in_0_3", default=False)


@contextmanager
def as_in_0_4(is_wanted: bool) -> Iterator[None]:
    token = AS_IN_0_4.set(is_wanted)
    try:
        yield
    finally:
        AS_IN_0_4.reset(token)
