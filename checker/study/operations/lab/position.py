"""A step with the trace around it, which `tidegauge lab` needs to force the step on real brokers."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, TypeAlias

from tidegauge.checker.study.operations.lab.fitting import Step
from tidegauge.checker.study.operations.lab.predictions import ModelState
from tidegauge.checker.study.operations.lab.settings import broker_id

Operations: TypeAlias = list[Callable[[Any], None]]


class CannotForce(Exception):
    """Real brokers cannot be made to take a step of the model. The message says why."""


@dataclass(frozen=True, slots=True)
class Position:
    """Step `number` of a trace, counted from 1. `controls` holds the user's --control options, such as acks=all."""

    states: Sequence[ModelState]
    steps: Sequence[Step]
    number: int
    controls: Mapping[str, str]

    @property
    def action(self) -> str:
        return self.steps[self.number - 1][0]

    @property
    def given(self) -> Mapping[str, Any]:
        """The step's arguments, by the names of its action's parameters."""
        return self.steps[self.number - 1][1]

    @property
    def before(self) -> ModelState:
        return self.states[self.number - 1]

    @property
    def earlier(self) -> Sequence[Step]:
        return self.steps[: self.number - 1]

    @property
    def later(self) -> Sequence[Step]:
        return self.steps[self.number :]

    def broker(self, parameter: str) -> int:
        return broker_id(self.given[parameter])
