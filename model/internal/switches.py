"""Context variables that steer staging. They are here so that a custom protocol need not import Kafka's model."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any, Final

#: Set while the model is staged for a checkpoint from before the corrections of 0.5.0.
AS_IN_0_4: Final = ContextVar("as_in_0_4", default=False)
#: 0.3.0 kept the messages for code that assigns a leader's ISR or proposal, and so does what it stored.
AS_IN_0_3: Final = ContextVar("as_in_0_3", default=False)
#: Set for a stored trace or checkpoint. Before 0.15.0, the model merged the messages that did not fit custom code.
MAY_MERGE: Final = ContextVar("may_merge", default=False)
#: While a machine's file runs with unknown bounds, what `protocol` makes of its parts in place of staging them.
UNSTAGED: Final = ContextVar[Any]("unstaged", default=None)
#: While a machine's file runs, what is added to the limit of each `per_pair` kind of message.
MORE_PER_PAIR: Final = ContextVar("more_per_pair", default=0)
#: While a user's file runs for a check, the most bits that the state of its protocol may have.
BIT_LIMIT: Final = ContextVar[int | None]("bit_limit", default=None)
#: Set while code is staged at bounds that the user has not asked for, so that no warning describes those bounds.
IS_QUIET: Final = ContextVar("is_quiet", default=False)
#: While actions are staged, what `protocol` was given as its variables, so that `reset` can see their defaults.
STATE_TYPE: Final = ContextVar[Any]("state_type", default=None)

#: The functions that update the syntax tree of a user's file from an earlier release, before it is checked and run.
SOURCE_MIGRATIONS: Final[list[Callable[[Any, str], None]]] = []


@contextmanager
def switched(variable: ContextVar[Any], value: Any) -> Iterator[Any]:
    token = variable.set(value)
    try:
        yield value
    finally:
        variable.reset(token)
