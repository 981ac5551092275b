"""Says what each action of a design with `await` stands for."""

from __future__ import annotations

import enum
import re
from typing import Final, NamedTuple

PAUSE: Final = "pause"
DISK: Final = "disk"
#: The variable that holds the requests, the responses and the paused actions.
CALLS: Final = "calls"
#: The parameter by which a step takes one of those. A scenario names its fields, as in `m_sender`.
MESSAGE: Final = "m"
#: The bound on how many calls can wait at one await, for each pair of actors.
WAITING_CALLS: Final = "waiting_calls"


class StepRole(enum.StrEnum):
    PROMPT = "prompt"  # the whole action, with each call answered at once
    START = "start"  # up to the first call or pause
    HANDLE = "handle"  # a handler takes a request
    RESUME = "resume"  # from a response or a pause, up to the next call or pause
    END = "end"  # a `require` after a pause or a call under `try` is false, which ends the action
    TIMEOUT = "timeout"  # the caller gives up a call under `try`, and pauses before its `except`
    TEAR = "tear"  # the power fails at `await disk()`
    ASSERT = "assert"  # enabled only where an `assert` beside an await is false, to report that

    @property
    def is_fault(self) -> bool:
        return self in (StepRole.TEAR, StepRole.ASSERT)

    @property
    def is_repetition(self) -> bool:
        """Whether it only repeats what the steps between the action's awaits do, or runs none of its lines."""
        return self in (StepRole.PROMPT, StepRole.END, StepRole.TIMEOUT) or self.is_fault

    @property
    def runs_action(self) -> bool:
        """Whether it runs a part of the action's own lines, and no handler."""
        return self in (StepRole.START, StepRole.RESUME, StepRole.END)


#: The steps that bring a waiting action nearer to its end, without a timeout.
DELIVERIES: Final = (StepRole.HANDLE, StepRole.RESUME, StepRole.END)


class DerivedAction(NamedTuple):
    """The origin of an action."""

    action: str  # the name that the user has written
    role: StepRole
    #: The await that the step handles or goes on from, counted from 1 in its action. It is 0 for the action's start.
    number: int = 0
    handler: str = ""  # of that await, unless it is a pause
    #: Whether the request that it sends or handles gets no response. Only such a request outlives its sender's stop.
    is_abandoned: bool = False
    disk: int = 0  # the `await disk()` at which the power fails, counted from 1 in this step

    @property
    def name(self) -> str:
        """The name of the action in a stored trace, which never changes. A variant adds an ending to it."""
        return f"{self.action}__await{self.number}_{self.role}"


class MessageRole(enum.StrEnum):
    REQUEST = "request"
    RESPONSE = "response"
    ABANDONED = "abandoned_request"  # a request that gets no response
    PAUSE = PAUSE

    @property
    def noun(self) -> str:
        return self.rpartition("_")[2]


class Call(NamedTuple):
    """What a kind of message in `calls` stands for, in the design's own names."""

    action: str
    role: MessageRole
    handler: str  # empty for a pause
    wait: str  # what the action waits for, such as `read`, `read #2` or `a timeout`
    is_awaited: bool  # false for a one-way call
    #: The field that has each parameter of the action, each argument of a request, and the result in a response.
    parameters: dict[str, str]
    arguments: dict[str, str]
    result: str

    @property
    def noun(self) -> str:
        return f"{self.wait} {self.role.noun}" if self.handler else PAUSE


def get_written_name(action: str) -> str:
    """Return the name that the user has given to an action, or to the one from which it is derived."""
    return re.sub(r"__await\d+_\w+$", "", action)
