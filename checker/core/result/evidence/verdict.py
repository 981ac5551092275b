"""The kinds of evidence that searches and proofs yield, and `judged`, the one function that turns them into a verdict.

`decide` collects the evidence and asks for the verdicts. No search or prover says by itself that a property holds.
Each piece of evidence names its goals, which are properties or witnesses (conditions that some run must reach). It also
names its scope, the set of runs that it is about: those at fixed bounds, or those at all sizes. `a <= b` says that
scope `b` includes all runs of `a`. So a counterexample with three epochs refutes a property for all sizes, but a
complete search with three epochs leaves that question inconclusive.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from typing import TYPE_CHECKING

from tidegauge.checker.base.text import agreeing, listed
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.result.evidence.scope import Scope
from tidegauge.checker.core.result.outcome import PROOF, InvariantOutcome, Proviso
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.options import SEARCH
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import CLUSTER
from tidegauge.checker.spec.protocol_source import sized_for_proofs
from tidegauge.model.errors import InternalError
from tidegauge.model.language.calls.roles import get_written_name
from tidegauge.model.language.protocol import LivenessProperty, Predicate, Protocol
from tidegauge.model.language.recovery import Recovery, recovery_of

if TYPE_CHECKING:
    from tidegauge.checker.core.prove.all_sizes.attempt import AllSizesCertificate
    from tidegauge.checker.core.prove.all_sizes.ranking import RankingCertificate
    from tidegauge.checker.core.prove.induction import InductionCertificate
    from tidegauge.checker.core.prove.recovery_proof import RecoveryCertificate


@dataclass(frozen=True)
class Evidence:
    """Something that a method has established about these goals, in the runs of this scope."""

    scope: Scope
    goals: Sequence[Predicate]

    def covers(self, goal: Predicate) -> bool:
        """Whether this is about the goal. The formula must match too, since two goals may share a name."""
        return any(covered.name == goal.name and covered.expr is goal.expr for covered in self.goals)

    def carries_to(self, scope: Scope) -> bool:
        """Whether this is also evidence in another scope.

        A run that exists also exists in every wider scope. What is true of all runs is true in every narrower one.
        """
        return self.scope <= scope if isinstance(self, Reached | ActionsTaken) else scope <= self.scope

    def require_for(self, scope: Scope) -> None:
        if not self.carries_to(scope):
            raise InternalError(f"{type(self).__name__} evidence is about other runs than the question")


@dataclass(frozen=True)
class Reached(Evidence):
    """A replayed trace that violates the goal, or reaches the goal if that is a witness.

    Only breadth-first search (`SEARCH`) guarantees a shortest trace.
    """

    trace: Trace
    method: str = SEARCH
    trap: int | None = None  # for a liveness property, the number of states to which every run is then confined

    def placed(self) -> Trace:
        """Return the trace, labelled with the scope's bounds."""
        finite_bounds = tuple((name, value) for name, value in self.scope.bounds if isinstance(value, int))
        return replace(self.trace, bounds=finite_bounds) if finite_bounds == self.scope.bounds else self.trace


@dataclass(frozen=True)
class Exhausted(Evidence):
    """A search has seen every reachable state, and no violation of the goals."""

    remark: str = ""


@dataclass(frozen=True)
class InductiveProof(Evidence):
    """A proof that the goals are true in every state that is reached without a model error.

    A model error is a step that fails, as by assigning a value outside its domain. `in_domains` says that no such error
    can happen. Only this module makes this evidence, and only from a prover's certificate.
    """

    in_domains: bool
    #: Only a proof for all sizes keeps its certificate, on which a proof of recovery can build.
    certificate: AllSizesCertificate | None = field(default=None, repr=False)

    @classmethod
    def of(cls, certificate: InductionCertificate, protocol: Protocol, spec: Spec | None) -> InductiveProof:
        """The evidence of a proof at fixed bounds. Raises `InternalError` if it was made for another protocol."""
        certificate.require_for(protocol)
        # `window` gives any unlimited bounds of the spec finite values, since this proof covers only those.
        return cls(Scope.of(protocol, spec and spec.window()), certificate.proved, certificate.in_domains)

    @classmethod
    def for_all_sizes(cls, certificate: AllSizesCertificate, spec: Spec) -> InductiveProof:
        """The evidence of a proof for all sizes.

        `spec` has the bounds at which the proof began, and the certificate says which of them the proof left unknown.
        """
        # The protocol is built again, under the larger limit on a state's size that proofs have.
        with sized_for_proofs():
            if certificate.model_hash != spec.full_protocol().content_hash:
                raise InternalError(f"the proof for all sizes was made for another protocol than that of {spec.name}")
        return cls(
            Scope.of_any(certificate.symbolic_bounds, spec),
            certificate.proved,
            in_domains=True,
            certificate=certificate,
        )


@dataclass(frozen=True)
class Recovers(Evidence):
    """A proof that every reachable state can recover from faults. `provisos` are sentences on the limits of that
    claim.
    """

    provisos: tuple[Proviso, ...]

    @classmethod
    def of(cls, certificate: RecoveryCertificate, spec: Spec | None, has_qualifying: bool) -> Recovers:
        """The evidence of a proof of recovery, with provisos on the actions that its plan relies on.

        `has_qualifying` says that a state was seen in which the brokers must recover although one of them stays down.
        """
        goal = certificate.goal
        # The proof has more epochs than the bounds give, since recovery may need elections.
        bounds_proviso = (
            f"It may take {dict(goal.spare)['epochs']} more elections, "
            "and is not asked to commit a write once the log is full."
        )
        scope = Scope.of(certificate.protocol, spec)
        return cls._with_provisos(scope, goal, certificate.actions, has_qualifying, bounds_proviso)

    @classmethod
    def for_all_sizes(
        cls, certificate: RankingCertificate, invariants: InductiveProof, spec: Spec, has_qualifying: bool
    ) -> Recovers:
        """The evidence for the spec's cluster. Raises `InternalError` unless the `invariants` are proved there."""
        scope = Scope.of_any({*certificate.invariants.symbolic_bounds} - {*CLUSTER}, spec)
        invariants.require_for(scope)
        if certificate.invariants is not invariants.certificate:
            raise InternalError("the proof of recovery has assumed other invariants than those that are proved")
        return cls._with_provisos(scope, recovery_of(certificate.protocol), certificate.actions, has_qualifying)

    @classmethod
    def _with_provisos(
        cls, scope: Scope, goal: Recovery, used_actions: Collection[str], has_qualifying: bool, bounds_proviso: str = ""
    ) -> Recovers:
        provisos = [Proviso(f"Recovery is possible, not guaranteed. {bounds_proviso}".strip(), is_inherited=True)]
        # `goal.custom` names the fault-free actions that are not Kafka's, and `goal.caveats` says what it assumes to
        # use certain actions of Kafka's. Either matters only if the proof takes that action.
        if user_actions := [name for name in goal.custom if name in used_actions]:
            names = [*dict.fromkeys(map(get_written_name, user_actions))]
            provisos.append(Proviso(f"It assumes that {listed(names)} eventually {agreeing(len(names), 'run')}."))
        provisos += [
            Proviso(text, text in goal.inherited_caveats) for name, text in goal.caveats if name in used_actions
        ]
        if not has_qualifying:
            provisos.append(Proviso("No state was found that qualifies for recovery while a broker stays down."))
        return cls(scope, (goal,), tuple(provisos))


class CachedProof:
    """What the cache keeps of a certificate.

    That is only the names of the proved goals, so the cache key must include their formulas."""

    def __init__(self, certificate: InductionCertificate, goals: Sequence[Predicate]) -> None:
        proved = {(claim.name, claim.expr) for claim in certificate.proved}
        self._proved_names = {goal.name for goal in goals if (goal.name, goal.expr) in proved}
        self._in_domains = certificate.in_domains

    def to_evidence(self, scope: Scope, goals: Sequence[Predicate]) -> InductiveProof:
        return InductiveProof(scope, [goal for goal in goals if goal.name in self._proved_names], self._in_domains)


@dataclass(frozen=True)
class ActionsTaken(Evidence):
    """These actions were taken in reachable states."""

    actions: frozenset[str]


def judged(scope: Scope, goal: Predicate, evidence: Iterable[Evidence], up_to_errors: bool = False) -> InvariantOutcome:
    """Return the verdict on a property, given all the evidence.

    A trace makes it `violated`, and a complete search or a proof that covers the scope makes it `holds`. Otherwise it
    is `inconclusive`. With `up_to_errors`, only runs without a model error count. Raises `InternalError` for evidence
    that is out of scope or contradictory.
    """
    is_liveness = isinstance(goal, LivenessProperty)
    relevant = [fact for fact in evidence if _is_about(fact, goal, scope)]
    # Induction is about single states, so it says nothing about liveness.
    proofs = [fact for fact in relevant if isinstance(fact, InductiveProof) and not is_liveness]
    # A search cannot show recovery: its steps include faults, and it may run out of epochs for elections.
    exhaustive_kind = Recovers if isinstance(goal, Recovery) else Exhausted
    exhaustive: list[Evidence] = [fact for fact in relevant if isinstance(fact, exhaustive_kind)]
    traces = [fact for fact in relevant if isinstance(fact, Reached)]
    if any(trace.carries_to(proof.scope) for trace in traces for proof in (*proofs, *exhaustive)):
        raise InternalError(f"{goal.name} has both a proof and a counterexample")

    # A proof that has not ruled out model errors says nothing about the runs that have such an error.
    complete_proofs = [*(proof for proof in proofs if proof.in_domains or up_to_errors), *exhaustive]
    deciding_evidence = _shortest_trace(traces) or next(
        (proof for proof in complete_proofs if proof.carries_to(scope)), None
    )
    # If the checker chose the bounds, the verdict states them. An inconclusive one states where the property holds.
    best_evidence = deciding_evidence or next(iter(complete_proofs), None)
    bounds: tuple[tuple[str, int | str], ...] = ()
    if best_evidence and scope.is_chosen:
        bounds = best_evidence.scope.bounds

    # `is_about_runs` marks a liveness property for the report.
    make_outcome = partial(InvariantOutcome, goal.name, is_about_runs=is_liveness, _bounds=bounds)
    if isinstance(deciding_evidence, Reached):
        reported_trace = deciding_evidence.placed() if bounds else deciding_evidence.trace
        return make_outcome(
            Verdict.VIOLATED, reported_trace, trap=deciding_evidence.trap, method=deciding_evidence.method
        )
    if isinstance(deciding_evidence, Recovers):
        return make_outcome(Verdict.HOLDS, method=PROOF, _provisos=deciding_evidence.provisos)
    if isinstance(deciding_evidence, Exhausted):
        return make_outcome(Verdict.HOLDS, remark=deciding_evidence.remark)
    # What is left is an inductive proof.
    if deciding_evidence:
        return make_outcome(Verdict.HOLDS, method=PROOF)
    return make_outcome(Verdict.INCONCLUSIVE)


def _is_about(evidence: Evidence, goal: Predicate, scope: Scope) -> bool:
    """Whether the evidence is about the goal. Raises `InternalError` if it is, but in an unrelated scope."""
    # `staged` is None in a scope for all sizes. A property has another formula at each size, so across sizes only its
    # name identifies it.
    is_across_sizes = scope.staged is None or evidence.scope.staged is None
    is_about = (
        any(covered.name == goal.name for covered in evidence.goals) if is_across_sizes else evidence.covers(goal)
    )
    # A proof at fixed bounds does not decide a question about all sizes, but it is no error there.
    is_partial = scope.staged is None and evidence.scope <= scope
    if is_about and not is_partial:
        evidence.require_for(scope)
    return is_about


def best_trace(goal: Predicate, evidence: Iterable[Evidence]) -> Reached | None:
    """The best of the traces that the evidence has for this goal, if there is any."""
    return _shortest_trace([fact for fact in evidence if isinstance(fact, Reached) and fact.covers(goal)])


def _shortest_trace(traces: Sequence[Reached]) -> Reached | None:
    """Return the shortest trace, and the latest of equals. A trace from breadth-first search beats all others."""
    return min(reversed(traces), key=lambda reached: (reached.method != SEARCH, len(reached.trace.steps)), default=None)
