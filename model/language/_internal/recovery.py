"""The staged form of `Recoverability`, which `model/kafka/_protocol/recoverability.py` defines."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Final, Protocol

from tidegauge.model.language.expr import FALSE, TRUE, Expr, conjunction, negate
from tidegauge.model.language.parts import LivenessProperty, Predicate, Step

RECOVERABILITY: Final = "Recoverability"


@dataclass(frozen=True, eq=False)
class Clause:
    """From every reachable state that `qualifies`, some run of benign steps satisfies all `milestones` at once.

    `benign` has each step that may help, with the condition under which it counts. A milestone's summary says what
    never happens if it is missed. Where `at_bound` holds, a benign step may be disabled by a bound alone."""

    milestones: tuple[Predicate, ...]
    benign: tuple[tuple[Step, Expr], ...]
    qualifies: Expr = TRUE
    at_bound: Expr = FALSE
    #: The circumstances, as the start of a sentence.
    setting: str = ""
    #: The last milestone asks that one of these is enabled where its condition holds.
    writes: tuple[tuple[Step, Expr], ...] = ()
    #: For reports: the custom steps that could count in more states if they were fair.
    unmarked: tuple[Step, ...] = ()
    #: By its number, where a real system may not take a benign step. No proof uses it there, and no state that it helps
    #: is stuck. This follows from the steps, so it is no part of the content hash.
    unclear: Mapping[int, Expr] = field(default_factory=dict)

    @cached_property
    def goal(self) -> Expr:
        return conjunction(each.expr for each in self.milestones)

    @cached_property
    def for_proofs(self) -> Clause:
        sure = tuple((e, conjunction((when, negate(self.unclear.get(e.number, FALSE))))) for e, when in self.benign)
        return replace(self, benign=sure, unclear={}) if self.unclear else self


@dataclass(frozen=True, slots=True)
class Recovery(LivenessProperty):
    """Its `clauses` must all hold. Its formula is the first one's goal, and is false in every stuck state.

    A proof raises the bounds by `spare`, and covers the states that then satisfy `has_room`. `custom` names the benign
    actions that are not Kafka's, and `caveats` says what the use of some of Kafka's assumes."""

    clauses: tuple[Clause, ...] = field(default=(), compare=False, repr=False)
    has_room: Expr = TRUE
    spare: tuple[tuple[str, int], ...] = ()
    custom: tuple[str, ...] = ()
    caveats: tuple[tuple[str, str], ...] = ()

    def expressions(self) -> Iterator[Expr]:
        yield self.has_room
        for clause in self.clauses:
            yield from (clause.goal, clause.qualifies, clause.at_bound)
            yield from (conjunction((step.enabled, counts)) for step, counts in clause.benign)


class _Staged(Protocol):
    """A staged protocol, whose module imports this one."""

    @property
    def progress(self) -> tuple[LivenessProperty, ...]: ...


def recovery_of(protocol: _Staged) -> Recovery:
    return next(each for each in protocol.progress if isinstance(each, Recovery))
