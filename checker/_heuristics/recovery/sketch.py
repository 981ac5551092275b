"""An unchecked proof of recovery. It names its steps and cells, so that it can be stored and survives edits."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from tidegauge.checker._base.shapes import has_shape, read_object
from tidegauge.checker._core.prove.recovery import Plans
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.protocol import Protocol


@dataclass(frozen=True)
class Sketch:
    plans: Mapping[tuple[int, int], Sequence[Sequence[str]]] = field(default_factory=dict)
    lemmas: object = None  # as `Learned.stored`
    has_qualifying: bool = field(default=False, compare=False)  # as `Engine.has_qualifying`

    @classmethod
    def of(cls, protocol: Protocol, plans: Plans, lemmas: object) -> Sketch:
        names = [step_text(protocol, step) for step in protocol.steps]
        return cls({key: [[names[step] for step in plan] for plan in own] for key, own in plans.items()}, lemmas)

    @classmethod
    def read(cls, path: Path) -> Sketch:
        """Gives an empty sketch for a file that is missing or damaged. Any value will do for its lemmas."""
        stored = read_object(path)
        if not has_shape(stored.get("plans"), list[tuple[int, int, list[list[str]]]]):
            return cls()
        return cls({(clause, rung): plans for clause, rung, plans in stored["plans"]}, stored.get("lemmas"))

    def plans_in(self, protocol: Protocol) -> Plans:
        """Without the steps that it lacks."""
        numbers = {step_text(protocol, step): step.number for step in protocol.steps}
        return {
            key: [tuple(numbers[name] for name in plan if name in numbers) for plan in own]
            for key, own in self.plans.items()
        }
