"""Properties of whole runs, as opposed to single states: liveness and reachability.

    @always_reachable                                       from every state on, some path leads to where
    def everybody_is_idle(state):                           everybody is idle
        return state.holder == none

    @progress
    def whoever_asks_is_served(state):                      once A has asked, it is served some day
        return leads_to(state.asked.has("A"), state.holder == "A")

A run continues as long as the system does something by itself, and is fair to every action that is marked so. It may
end where the system is quiescent. Properties that are `undisturbed` say what happens once failures stop: they apply to
runs that after some point take only steps that the system takes by itself.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any, ClassVar

from tidegauge.model.errors import ModelError
from tidegauge.model.language._internal.source_location import here
from tidegauge.model.language.formula import Formula
from tidegauge.model.language.lacking import NoCondition, lacks
from tidegauge.model.language.protocol import Course
from tidegauge.model.language.scalars import as_truth


@dataclass(frozen=True, slots=True)
class Claim(NoCondition):
    """What a function marked with `@progress` returns: that a `goal` is met, perhaps after a `premise`."""

    course: Course
    goal: Formula
    premise: Formula | None = None
    undisturbed: bool = False
    further: tuple[Claim, ...] = ()

    instead: ClassVar[str] = "Temporal operators combine only with & and all_of. For p ~> q, write leads_to(p, q)"

    __or__ = __ror__ = __invert__ = __bool__ = lacks(
        "such operator for temporal formulas", "Combine them with & or all_of(...)"
    )

    @property
    def conjuncts(self) -> tuple[Claim, ...]:
        return (replace(self, further=()), *self.further)

    def __and__(self, other: object) -> Claim:
        if not isinstance(other, Claim):
            what = "a temporal formula cannot be combined with a state condition"
            raise ModelError(what, where=here(), instead="Make the condition an @invariant of its own")
        return replace(self, further=(*self.further, *other.conjuncts))

    __rand__ = __and__

    def __repr__(self) -> str:
        return f"{self.course.name.lower()}(…)"


def leads_to(premise: Any, goal: Any, *, undisturbed: bool = False) -> Claim:
    """Whenever the premise holds, the goal holds in the same state or later."""
    return Claim(Course.LEADS_TO, as_truth(goal).formula, as_truth(premise).formula, undisturbed)


def always_eventually(goal: Any, *, undisturbed: bool = False) -> Claim:
    """The goal holds again and again; if a run ends, it holds there."""
    return Claim(Course.ALWAYS_EVENTUALLY, as_truth(goal).formula, undisturbed=undisturbed)


def eventually_always(goal: Any, *, undisturbed: bool = False) -> Claim:
    """The goal holds from some moment on for ever."""
    return Claim(Course.EVENTUALLY_ALWAYS, as_truth(goal).formula, undisturbed=undisturbed)
