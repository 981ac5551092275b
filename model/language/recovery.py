"""The data that represents the property `Recoverability`: the cluster can always get back to working order.

Suppose that follower B has dropped out of Kafka's ISR. Recovery then has subgoals such as "a leader is elected", "B
catches up", "B rejoins the ISR" and, last, "the leader accepts a write". Fetches and elections may lead there,
but crashes may not. A state is stuck if no run of such fault-free steps reaches all subgoals at once.

`model/kafka/recovery/recoverability.py` builds these objects, as expressions over the state. The checker reads them to
search for a stuck state, or to prove that there is none.
"""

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
    """The claim that from every reachable state that `qualifies`, some fault-free run meets all subgoals at once."""

    # The subgoals. The summary of each says what never happens if it is missed.
    milestones: tuple[Predicate, ...]
    # Each step that may help, with the condition under which it counts as fault-free.
    benign: tuple[tuple[Step, Expr], ...]
    qualifies: Expr = TRUE
    # Where this holds, a fault-free step may be disabled only because a bound of the model is used up.
    at_bound: Expr = FALSE
    #: How a report of a stuck state begins, such as "While the stopped brokers stay down".
    setting: str = ""
    #: The steps by which a client writes a record, each with the condition that it extends the leader's log. If only
    #: the last subgoal is missed, the report looks here for the guard that refuses the write.
    writes: tuple[tuple[Step, Expr], ...] = ()
    #: The user's steps that are marked neither as fair nor as faults. They are not used where they act like a fault,
    #: as by deposing a leader. If one would help a stuck state, the report suggests marking it as fair.
    unmarked: tuple[Step, ...] = ()
    #: By step number, the states in which a real system might not take a fault-free step. No proof uses the step there,
    #: but a state that it helps is not reported as stuck. This follows from the steps, so the content hash omits it.
    unclear: Mapping[int, Expr] = field(default_factory=dict)
    #: For prompt runs, the numbers of the steps that take no time, and of those that wait until these have settled.
    prompt_steps: frozenset[int] = frozenset()
    slow_steps: frozenset[int] = frozenset()

    @cached_property
    def goal(self) -> Expr:
        return conjunction(subgoal.expr for subgoal in self.milestones)

    @cached_property
    def for_proofs(self) -> Clause:
        """The same clause, with each step counting only where it is not `unclear`."""
        certain_steps = tuple(
            (step, conjunction((condition, negate(self.unclear.get(step.number, FALSE)))))
            for step, condition in self.benign
        )
        return replace(self, benign=certain_steps, unclear={}) if self.unclear else self


@dataclass(frozen=True, slots=True)
class Recovery(LivenessProperty):
    """The whole property, whose `clauses` must all hold.

    Kafka has two: in the first every broker restarts, and in the second stopped brokers stay down. Like any property,
    this inherits a single `formula`. That is the first clause's goal, full recovery, which no stuck state satisfies.
    """

    clauses: tuple[Clause, ...] = field(default=(), compare=False, repr=False)
    # Recovery may need an election, which is impossible once the model's epochs are used up. So a proof raises bounds
    # by `spare`, such as (("epochs", 2),), and covers the states that have enough left, which `has_room` tests.
    has_room: Expr = TRUE
    spare: tuple[tuple[str, int], ...] = ()
    # The names of the fault-free actions that are not Kafka's.
    custom: tuple[str, ...] = ()
    # Pairs of the name of one of Kafka's actions and what a recovery assumes by using that action.
    caveats: tuple[tuple[str, str], ...] = ()
    inherited_caveats: tuple[str, ...] = ()  # those that the unedited protocol needs too
    #: If the design gives the same leader new epochs, a stronger property that may be easier to prove.
    renewing_first: Recovery | None = field(default=None, compare=False, repr=False)
    #: In that stronger property, the actions that must no longer be due.
    renewals: frozenset[str] = frozenset()
    #: If time passes or a call can time out, the `clauses` again for prompt runs. No proof covers these.
    prompt_clauses: tuple[Clause, ...] = field(default=(), compare=False, repr=False)

    def expressions(self) -> Iterator[Expr]:
        """Yield the expressions that define the property, for the protocol's content hash."""
        yield self.has_room
        for clause in self.clauses:
            yield from (clause.goal, clause.qualifies, clause.at_bound)
            yield from (conjunction((step.enabled, counts)) for step, counts in clause.benign)


class RecoveryCondition(LivenessProperty):
    """A staged function with the mark `@recovered`. A machine makes it a subgoal, and other protocols refuse it."""


class _StagedProtocol(Protocol):
    """Stands in for the language's `Protocol`, which cannot be imported because its module imports this one."""

    # `progress` lists a protocol's liveness properties.
    @property
    def progress(self) -> tuple[LivenessProperty, ...]: ...


def recovery_of(protocol: _StagedProtocol) -> Recovery:
    return next(liveness for liveness in protocol.progress if isinstance(liveness, Recovery))
