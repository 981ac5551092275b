"""The temporal operators with which a model states liveness properties, which are about whole runs.

    @progress
    def whoever_asks_is_served(state):
        return leads_to(state.asked.has("A"), state.holder == "A")

In TLA+, `leads_to` is `~>`, `always_eventually` is `[]<>` and `eventually_always` is `<>[]`. Each returns a `Claim`,
which `protocol(...)` turns into a property. `@always_reachable` needs no operator, since its function returns a
condition to which some path must lead from every state.

A run is fair to every action that is marked as fair, and may end where no such action changes anything. A property that
is `undisturbed` says what happens once failures stop: it applies only to runs that eventually take only fair steps.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any, ClassVar

from tidegauge.model.errors import ModelError
from tidegauge.model.language.formula import Formula
from tidegauge.model.language.protocol import Course
from tidegauge.model.language.scalars import as_truth
from tidegauge.model.language.staging.source_location import here
from tidegauge.model.language.unsupported import NoCondition, lacks


@dataclass(frozen=True, slots=True)
class Claim(NoCondition):
    """A temporal formula. `course` is its operator, and `further` has the formulas that were joined to it with `&`."""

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
            problem = "a temporal formula cannot be combined with a state condition"
            raise ModelError(problem, where=here(), instead="Make the condition an @invariant of its own")
        return replace(self, further=(*self.further, *other.conjuncts))

    __rand__ = __and__

    def __repr__(self) -> str:
        return f"{self.course.name.lower()}(…)"


def leads_to(premise: Any, goal: Any, *, undisturbed: bool = False) -> Claim:
    """Return the claim that whenever the premise holds, the goal holds in the same state or later.

    With `undisturbed`, the claim applies only once failures stop: to runs that eventually take only fair steps.
    """
    return Claim(Course.LEADS_TO, as_truth(goal).formula, as_truth(premise).formula, undisturbed)


def always_eventually(goal: Any, *, undisturbed: bool = False) -> Claim:
    """Return the claim that the goal holds infinitely often, or in the last state of a run that ends.

    With `undisturbed`, the claim applies only once failures stop: to runs that eventually take only fair steps.
    """
    return Claim(Course.ALWAYS_EVENTUALLY, as_truth(goal).formula, undisturbed=undisturbed)


def eventually_always(goal: Any, *, undisturbed: bool = False) -> Claim:
    """Return the claim that the goal eventually holds and then stays true.

    With `undisturbed`, the claim applies only once failures stop: to runs that eventually take only fair steps.
    """
    return Claim(Course.EVENTUALLY_ALWAYS, as_truth(goal).formula, undisturbed=undisturbed)
