"""`tidegauge.Run`, with which a test or a REPL takes the steps of a design (docs/debugging.md)."""

from __future__ import annotations

import re
from collections.abc import Callable
from pathlib import Path
from types import ModuleType
from typing import Any

from tidegauge.checker.commands.debug import call, steps
from tidegauge.model.errors import UsageError


class Run:
    """Runs a typed design as ordinary Python, at any size.

        run = Run("machine.py", log_size=300, records=300)
        run.initial(leader="A")
        run.write(leader="A")
        assert run.module.durability(run.state)

    The keywords set the file's parameters. If the file has several protocols, write "FILE.py:NAME". Each action is a
    method, which works as `step` does. Raises `TidegaugeError` if the file cannot be run at these bounds.
    """

    Refused = steps.Refused
    Call = call.Call

    def __init__(self, file: str | Path, /, **parameters: Any) -> None:
        reference = re.fullmatch(r"(?i)(?P<path>.+\.py)(:(?P<name>\w+))?", str(file))
        if reference is None:
            raise UsageError(f"{file} is not a Python file", instead='Name the design, as in Run("machine.py")')
        self._design = steps.load_design(Path(reference["path"]), reference["name"] or "", parameters)
        self._has_started = False
        self._calls: list[call.Call] = []
        if not self._design.initial.parameters:
            self.initial()

    @property
    def state(self) -> Any:
        """The current state, which steps change in place. A test may assign to it, and `copy.deepcopy` keeps it."""
        if not self._has_started:
            arguments = ", ".join(f"{name}=…" for name in self._design.initial.parameters)
            raise UsageError("the run has not started", instead=f"Choose an initial state: run.initial({arguments})")
        return self._design.state

    @property
    def module(self) -> ModuleType:
        """The file's functions, types and constants."""
        return self._design.module

    def initial(self, /, **arguments: Any) -> None:
        """Start, or start again, in the initial state with these arguments."""
        state = self._design.domain.make_default()
        steps.take_step(self._design, self._design.initial, arguments, state)
        self._design.state = state
        self._has_started = True
        for waiting_call in self._calls:
            waiting_call._is_waiting = False

    def step(self, action: str, /, **arguments: Any) -> None:
        """Take a step, whose arguments are named as in a scenario. Raises `Run.Refused` if it is not enabled.

        A model error raises Python's own exception, such as `AssertionError`. Any exception leaves the state unchanged.
        """
        steps.take_step(self._design, steps.find_action(self._design, action), arguments, self.state)
        self._end_stopped_calls()

    def _end_stopped_calls(self) -> None:
        self._calls = [waiting_call for waiting_call in self._calls if waiting_call._is_waiting]
        for waiting_call in self._calls:
            waiting_call._end_if_stopped()

    def __getattr__(self, action: str) -> Callable[..., None]:
        if action.startswith("_") or action not in self._design.actions:
            raise AttributeError(f"there is no action {action!r}", name=action, obj=self)

        def take_step(*unnamed: Any, **arguments: Any) -> None:
            if unnamed:
                names = ", ".join(self._design.actions[action].parameters)
                raise UsageError(f"{action} takes no state, and only named arguments: {names or 'none'}")
            self.step(action, **arguments)

        return take_step

    def __dir__(self) -> list[str]:
        return [*super().__dir__(), *self._design.actions]
