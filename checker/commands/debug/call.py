"""`Run.Call`, with which a test lets other steps run while an action waits (docs/calls.md)."""

from __future__ import annotations

import inspect
from copy import copy
from typing import Any

from tidegauge.checker.commands.debug import steps
from tidegauge.model.errors import UsageError
from tidegauge.model.runtime.coroutines import Wait, advance


class Call:
    """Starts an async action, and runs it up to its first call or pause. To lose a message, just do not go on."""

    def __init__(self, run: Any, action: str, /, **arguments: Any) -> None:
        self._run = run
        self._action = steps.find_action(run._design, action)
        if not inspect.iscoroutinefunction(self._action.function):
            raise UsageError(f"{action} is not async", instead=f"Write run.{action}(…)")
        self._arguments = steps.convert_arguments(self._action, arguments)
        self._coroutine = self._action.function(run.state, **self._arguments)
        self._request: Wait | None = None
        self._result: Any = None
        self._is_waiting = True
        self._can_time_out = False
        self._was_down = self._is_down()
        self.resume()
        self._end_if_stopped()
        run._calls.append(self)

    def handle(self) -> None:
        """Let the handler take the request. Raises `Run.Refused` if there is none, or if the handler refuses it."""
        if (request := self._request) is None:
            raise steps.Refused(f"{self._action.name} has no request in flight")
        with steps.report_refusal(request.name), self._run._design.change(self._run.state):
            self._result = request.answer(self._run.state)
        self._request = None
        self._run._end_stopped_calls()

    def time_out(self) -> Call:
        """Give up on the response, so that `resume` raises `TimeoutError` at the await.

        Returns the abandoned request, whose `handle` delivers it late. Raises `Run.Refused` unless a call is awaited.
        """
        if not (self._is_waiting and self._can_time_out):
            raise steps.Refused(f"{self._action.name} is not waiting for a call")
        abandoned = copy(self)
        abandoned._is_waiting = False
        self._can_time_out = False
        self._request = None
        self._result = TimeoutError()
        return abandoned

    def resume(self) -> None:
        """Go on up to the next call or pause. A false `require` raises `Run.Refused`, and ends the action."""
        if self._request or not self._is_waiting:
            raise steps.Refused(f"{self._action.name} has ended, or has no response yet")
        self._is_waiting = False
        name = steps.describe_step(self._action, self._arguments)
        with steps.report_refusal(name), self._run._design.change(self._run.state):
            wait = advance(self._coroutine, self._result)
        self._is_waiting = wait is not None
        self._request = wait if wait and wait.handler else None
        self._can_time_out = self._request is not None
        self._result = None
        self._run._end_stopped_calls()

    def _end_if_stopped(self) -> None:
        """Only a stop ends the action, so one that a broker starts while it is down goes on."""
        if self._is_down() and not self._was_down:
            self._is_waiting = False
        self._was_down = self._is_down()

    def _is_down(self) -> bool:
        caller = next((self._arguments[name] for name in self._action.parameters), None)
        return bool(self._run._design.is_down(self._action, caller))
