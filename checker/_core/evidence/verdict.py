"""The kinds of evidence that a method can yield, and `judged`, the one function that turns them into a verdict.

A *goal* is a property or a witness. A *scope* is a set of runs: those at fixed bounds, or those at all sizes. `a <= b`
says that `b` includes all runs of `a`. A *model error* is a step that fails, such as one that leaves a domain.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import TYPE_CHECKING

from tidegauge.checker._base.text import agreeing, listed
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._core.evidence.scope import Scope
from tidegauge.checker._core.results.outcome import PROOF, InvariantOutcome
from tidegauge.checker._core.trace import Trace
from tidegauge.checker.options import SEARCH
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.protocol_source import sized_for_proofs
from tidegauge.model.errors import InternalError
from tidegauge.model.language._internal.recovery import Recovery
from tidegauge.model.language.protocol import LivenessProperty, Predicate, Protocol

if TYPE_CHECKING:
    from tidegauge.checker._core.prove.all_sizes.attempt import SizelessCertificate
    from tidegauge.checker._core.prove.induction import InductionCertificate
    from tidegauge.checker._core.prove.recovery import RecoveryCertificate


@dataclass(frozen=True)
class Evidence:
    """Something that a method has established about these goals, in the runs of this scope."""

    scope: Scope
    goals: Sequence[Predicate]

    def covers(self, goal: Predicate) -> bool:
        """Whether this is about the goal. The formula must match too, since two goals may share a name."""
        return any(each.name == goal.name and each.expr is goal.expr for each in self.goals)

    def carries_to(self, scope: Scope) -> bool:
        """Whether this is also evidence in another scope.

        A run that exists also exists in every wider scope. What is true of all runs is true in every narrower one.
        """
        return self.scope <= scope if isinstance(self, Reached | Ran) else scope <= self.scope

    def require_for(self, scope: Scope) -> None:
        if not self.carries_to(scope):
            raise InternalError(f"{type(self).__name__} evidence is about other runs than the question")


@dataclass(frozen=True)
class Reached(Evidence):
    """A replayed trace that violates the goal, or reaches it if it is a witness.

    Only the method `search` gives a shortest one."""

    trace: Trace
    method: str = SEARCH
    trap: int | None = None  # for a liveness property, the number of states to which every run is then confined

    def placed(self) -> Trace:
        """The trace, labelled with the scope's bounds. A trace of an unbounded search already has its own."""
        numbers = tuple((name, value) for name, value in self.scope.bounds if isinstance(value, int))
        return replace(self.trace, bounds=numbers) if numbers == self.scope.bounds else self.trace


@dataclass(frozen=True)
class Exhausted(Evidence):
    """A search has seen every reachable state, and no violation of the goals."""

    remark: str = ""


@dataclass(frozen=True)
class Inductive(Evidence):
    """A proof that the goals are true in every state that is reached without a model error.

    `in_domains` says that no such error can happen. Only this module makes one, and only from a prover's certificate.
    """

    in_domains: bool

    @classmethod
    def of(cls, certificate: InductionCertificate, protocol: Protocol, spec: Spec | None) -> Inductive:
        """The evidence of a proof at fixed bounds. Raises `InternalError` if it was made for another protocol."""
        certificate.require_for(protocol)
        return cls(Scope.of(protocol, spec and spec.window()), certificate.proved, certificate.in_domains)

    @classmethod
    def for_all_sizes(cls, certificate: SizelessCertificate, spec: Spec) -> Inductive:
        """The evidence of a proof for all sizes.

        `spec` has the bounds at which the proof began, and the certificate says which of them the proof left unknown.
        """
        with sized_for_proofs():
            if certificate.model_hash != spec.full_protocol().content_hash:
                raise InternalError(f"the proof for all sizes was made for another protocol than that of {spec.name}")
        return cls(Scope.of_any(certificate.unknown, spec), certificate.proved, in_domains=True)


@dataclass(frozen=True)
class Recovers(Evidence):
    """A proof that every reachable state can recover. `provisos` are sentences on the limits of that claim."""

    provisos: tuple[str, ...]

    @classmethod
    def of(cls, certificate: RecoveryCertificate, spec: Spec | None, has_qualifying: bool) -> Recovers:
        """The evidence of a proof of recovery, with provisos on the actions that its plan relies on.

        `has_qualifying` says that a state was seen in which the brokers must recover although one of them stays down.
        """
        goal = certificate.goal
        used = certificate.actions
        # The proof has more epochs than the bounds give, since recovery may need elections.
        spare = f"It may take {dict(goal.spare)['epochs']} more elections, and need not write to a full log."
        provisos = [f"Recovery is possible, not guaranteed. {spare}"]
        if custom := [name for name in goal.custom if name in used]:
            provisos.append(f"It assumes that {listed(custom)} eventually {agreeing(len(custom), 'run')}.")
        provisos += [text for name, text in goal.caveats if name in used]
        if not has_qualifying:
            provisos.append("No state was found that qualifies for recovery while a broker stays down.")
        return cls(Scope.of(certificate.protocol, spec), (goal,), tuple(provisos))


class Receipt:
    """What the cache keeps of a certificate.

    That is only the names of the proved goals, so the cache key must include their formulas."""

    def __init__(self, certificate: InductionCertificate, goals: Sequence[Predicate]) -> None:
        proved = {(each.name, each.expr) for each in certificate.proved}
        self._names = {each.name for each in goals if (each.name, each.expr) in proved}
        self._in_domains = certificate.in_domains

    def proof(self, scope: Scope, goals: Sequence[Predicate]) -> Inductive:
        """The stored proof as evidence again."""
        return Inductive(scope, [each for each in goals if each.name in self._names], self._in_domains)


@dataclass(frozen=True)
class Ran(Evidence):
    """These actions were taken in reachable states."""

    actions: frozenset[str]


def judged(scope: Scope, goal: Predicate, evidence: Iterable[Evidence], up_to_errors: bool = False) -> InvariantOutcome:
    """Return the verdict on a property, given all the evidence.

    A trace makes it `violated`, and a complete search or a proof that covers the scope makes it `holds`. Otherwise it
    is `inconclusive`. With `up_to_errors`, only runs without a model error count. Raises `InternalError` for evidence
    that is out of scope or contradictory.
    """
    is_liveness = isinstance(goal, LivenessProperty)
    relevant = [each for each in evidence if _is_about(each, goal, scope)]
    # Induction is about single states, so it says nothing about liveness.
    proofs = [each for each in relevant if isinstance(each, Inductive) and not is_liveness]
    # A search cannot show recovery: its steps include faults, and it has no spare epochs.
    exhaustive_kind = Recovers if isinstance(goal, Recovery) else Exhausted
    exhaustive: list[Evidence] = [each for each in relevant if isinstance(each, exhaustive_kind)]
    traces = [each for each in relevant if isinstance(each, Reached)]
    if any(trace.carries_to(each.scope) for trace in traces for each in (*proofs, *exhaustive)):
        raise InternalError(f"{goal.name} has both a proof and a counterexample")

    complete = [*(each for each in proofs if each.in_domains or up_to_errors), *exhaustive]
    deciding = _best(traces) or next((each for each in complete if each.carries_to(scope)), None)
    # If the checker chose the bounds, the verdict states them. An inconclusive one states where the property holds.
    known = deciding or next(iter(complete), None)
    bounds: tuple[tuple[str, int | str], ...] = ()
    if known and scope.is_chosen:
        bounds = known.scope.bounds

    outcome = partial(InvariantOutcome, goal.name, is_about_runs=is_liveness, _bounds=bounds)
    if isinstance(deciding, Reached):
        shown = deciding.placed() if bounds else deciding.trace
        return outcome(Verdict.VIOLATED, shown, trap=deciding.trap, method=deciding.method)
    if isinstance(deciding, Recovers):
        return outcome(Verdict.HOLDS, method=PROOF, _provisos=deciding.provisos)
    if isinstance(deciding, Exhausted):
        return outcome(Verdict.HOLDS, remark=deciding.remark)
    if deciding:
        return outcome(Verdict.HOLDS, method=PROOF)
    return outcome(Verdict.INCONCLUSIVE)


def _is_about(evidence: Evidence, goal: Predicate, scope: Scope) -> bool:
    """Whether the evidence is about the goal. Raises `InternalError` if it is, but in an unrelated scope."""
    # A property has another formula at each size, so across sizes only its name identifies it.
    is_across = scope.staged is None or evidence.scope.staged is None
    is_about = any(each.name == goal.name for each in evidence.goals) if is_across else evidence.covers(goal)
    # A proof at fixed bounds does not decide a question about all sizes, but it is no error there.
    is_partial = scope.staged is None and evidence.scope <= scope
    if is_about and not is_partial:
        evidence.require_for(scope)
    return is_about


def best_trace(goal: Predicate, evidence: Iterable[Evidence]) -> Reached | None:
    """The best of the traces that the evidence has for this goal, if there is any."""
    return _best([each for each in evidence if isinstance(each, Reached) and each.covers(goal)])


def _best(traces: Sequence[Reached]) -> Reached | None:
    """The shortest trace, and the latest of equals. One from the method `search` beats all others."""
    return min(reversed(traces), key=lambda each: (each.method != SEARCH, len(each.trace.steps)), default=None)
