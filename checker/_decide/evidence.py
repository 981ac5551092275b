"""What a method can establish, and the one function that makes a verdict of it."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from tidegauge.checker.options import SEARCH
from tidegauge.checker.outcome import PROOF, InvariantOutcome
from tidegauge.checker.spec import Spec
from tidegauge.checker.trace import Trace
from tidegauge.checker.verdict import Verdict
from tidegauge.model.errors import InternalError
from tidegauge.model.language.protocol import LivenessProperty, Predicate, Protocol

if TYPE_CHECKING:
    from tidegauge.checker.prove.induction import InductionCertificate


@dataclass(frozen=True)
class Scope:
    """The runs that a question or some evidence is about. Which properties are selected is no part of it."""

    protocol: tuple[object, ...] = field(repr=False)
    bounds: tuple[tuple[str, int | str], ...]
    assumption: str

    @classmethod
    def of(cls, protocol: Protocol, spec: Spec | None = None) -> Scope:
        """If the spec is unbounded, `protocol` is its window."""
        runs = protocol.variables, protocol.initial, protocol.steps, protocol.rewrites
        return cls(runs, tuple(spec.stated_bounds().items()) if spec else (), protocol._assumes)

    def require(self, evidence: Evidence) -> None:
        """Raise `InternalError` for evidence about other runs."""
        for part, own in vars(self).items():
            if own != getattr(evidence.scope, part):
                raise InternalError(f"{type(evidence).__name__} evidence does not match the {part} of the question")


@dataclass(frozen=True)
class Evidence:
    scope: Scope
    goals: Sequence[Predicate]

    def covers(self, goal: Predicate) -> bool:
        return any(each.name == goal.name and each.expr is goal.expr for each in self.goals)


@dataclass(frozen=True)
class Reached(Evidence):
    """A replayed trace that violates the goal, or reaches it if it is a witness. Only the method `search` gives a
    shortest one."""

    trace: Trace
    method: str = SEARCH
    trap: int | None = None


@dataclass(frozen=True)
class Exhausted(Evidence):
    """A search has seen every reachable state, and no violation of the goals."""

    remark: str = ""


@dataclass(frozen=True)
class Inductive(Evidence):
    """The goals are true in every state that is reached without a model error. `in_domains` rules such errors out."""

    in_domains: bool

    @classmethod
    def of(cls, certificate: InductionCertificate, protocol: Protocol, spec: Spec | None) -> Inductive:
        certificate.require_for(protocol)
        return cls(Scope.of(protocol, spec and spec.window()), certificate.proved, certificate.in_domains)


@dataclass(frozen=True)
class Ran(Evidence):
    """These actions were taken in reachable states."""

    actions: frozenset[str]


def judged(scope: Scope, goal: Predicate, evidence: Iterable[Evidence]) -> InvariantOutcome:
    """The verdict on a property. Raises `InternalError` for evidence that is out of scope or contradictory."""
    name, is_live = goal.name, isinstance(goal, LivenessProperty)
    relevant = [each for each in evidence if each.covers(goal)]
    for each in relevant:
        scope.require(each)
    proofs = [each for each in relevant if isinstance(each, Inductive) and not is_live]
    searches = [each for each in relevant if isinstance(each, Exhausted)]
    if found := best_trace(goal, relevant):
        if proofs or searches:
            raise InternalError(f"{name} has both a proof and a counterexample")
        return InvariantOutcome(name, Verdict.VIOLATED, found.trace, None, found.trap, is_live, method=found.method)
    if any(each.in_domains for each in proofs):
        return InvariantOutcome(name, Verdict.HOLDS, method=PROOF)
    if searches:
        return InvariantOutcome(name, Verdict.HOLDS, is_about_runs=is_live, remark=searches[0].remark)
    return InvariantOutcome(name, Verdict.INCONCLUSIVE, is_about_runs=is_live)


def best_trace(goal: Predicate, evidence: Iterable[Evidence]) -> Reached | None:
    """The latest of those that are known to be shortest, else the shortest."""
    found = [each for each in evidence if isinstance(each, Reached) and each.covers(goal)]
    return min(reversed(found), key=lambda each: (each.method != SEARCH, len(each.trace.steps)), default=None)
