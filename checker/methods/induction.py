"""Proves invariants at fixed bounds by induction: they hold initially, and no step breaks them.

An invariant such as `Durability` is seldom inductive alone, so the protocol has handwritten lemmas. The prover drops
the claims that some step breaks, until the rest are inductive (the Houdini algorithm, Flanagan and Leino, 2001). Its
first round tries only the lemmas, and the next adds the invariants. Its certificate lists what was proved and what was
dropped. A dropped invariant need not be false, since a lemma may just be missing.

The plans call one of five functions, which yield what they prove:

    prove_by_induction       the ordinary attempt, whose result is cached
    prove_optimistically     an early, cheap attempt for a spec that is expected to hold
    prove_with_certificate   for a report on each lemma, which a cached result cannot give
    prove_fail_fast          the same for a huge model, where it stops at the first failure
    prove_actions_dead       after a proof, to show that the user's code keeps some actions from ever running

Each takes the running `check`, whose `protocol` has the selected properties, and whose `full_protocol` has them all.
`check.compute_once(SomeClass)` returns the check's single instance of that class, through which later searches and
proofs see earlier work. `TooWide` means that a number has too many values for the SAT encoding.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from itertools import islice
from typing import TYPE_CHECKING

from tidegauge.checker.base.cache import code_hash, key_of, version_of
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.store import recall, remember
from tidegauge.checker.core.result.evidence.verdict import CachedProof, InductiveProof
from tidegauge.checker.methods.action_coverage import ActionCoverage
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.errors import ModelFault
from tidegauge.model.language.evaluate import successors
from tidegauge.model.language.protocol import Predicate, Protocol

if TYPE_CHECKING:
    from tidegauge.checker.core.prove.induction import InductionCertificate


@dataclass
class InductionAttempt:
    """An attempt to prove goals by induction. `check.compute_once(InductionAttempt)` is the check's latest attempt."""

    check: BoundedCheck
    goals: Sequence[Predicate] = ()
    #: What became of each candidate. None after a cache hit, since the cache only names the proved goals.
    certificate: InductionCertificate | None = None

    def run_rounds(self, protocol: Protocol) -> Iterator[InductiveProof]:
        """Yield what each round proves. The protocol's other invariants may serve as lemmas. Raises `TooWide`."""
        from tidegauge.checker.core.prove.rounds import certificates

        for certificate in certificates(protocol, self.goals, self.check.options, self.check.clock):
            self.certificate = certificate
            yield InductiveProof.of(certificate, protocol, self.check.spec)

    def run_fail_fast(self) -> Iterator[InductiveProof]:
        """Prove all goals, or give up at the first step that breaks a goal or a lemma."""
        from tidegauge.checker.core.prove.circuit import TooWide
        from tidegauge.checker.core.prove.rounds import InductionFailed, certificates

        check = self.check
        with suppress(InductionFailed, TooWide):  # the prover raises at the first failure
            *_, certificate = certificates(check.full_protocol, self.goals, check.options, check.clock, is_hasty=True)
            # `in_domains` says that no step takes a value out of its range, and `dropped` has the failed candidates.
            if certificate.in_domains and not certificate.dropped:
                self.certificate = certificate
                yield InductiveProof.of(certificate, check.full_protocol, check.spec)

    def run_unless_cached(
        self, lazy_proofs: Iterator[InductiveProof], protocol: Protocol, label: str
    ) -> Iterator[InductiveProof]:
        """Run the proofs and cache the result, unless an earlier check has cached a result under this label."""
        from tidegauge.checker.core.prove.circuit import TooWide

        key = key_of(self.cache_key(protocol), label)
        # On a hit, the generator `lazy_proofs` never starts. The stored proof is tied to this protocol and its bounds.
        if receipt := recall(self.check.cache, key, CachedProof):
            yield receipt.to_evidence(self.check.scope_of(protocol), self.goals)
            return
        with suppress(TooWide):
            yield from lazy_proofs
        if self.certificate:
            remember(self.check.cache, key, CachedProof(self.certificate, self.goals))

    def ensure_certificate(self) -> InductionCertificate | None:
        """Return the attempt's certificate, and run the proof if there is none yet. None if induction does not
        apply.
        """
        from tidegauge.checker.core.prove.circuit import TooWide

        if self.certificate is None and self.goals:
            with suppress(TooWide):
                list(self.run_rounds(self.check.full_protocol))
        return self.certificate

    def cache_key(self, protocol: Protocol) -> str:
        """Return a cache key that covers the protocol, the goals, the lemmas and the prover."""
        # Reading the lemmas stages them: their Python is run to get formulas, and its prints go to standard error.
        with self.check.clock.phase("staging"), prints_aside():
            # The key must change with the lemmas, but `content_hash` omits them. So put them in the field `witnesses`,
            # which is hashed, and whose usual contents (conditions to reach) no proof reads.
            hashed_protocol = replace(
                protocol, invariants=(*self.goals, *protocol.invariants), witnesses=protocol.lemmas
            )
            question = hashed_protocol.content_hash, str(len(self.goals)), self.check.options.symmetry
        return key_of(code_hash(__name__), version_of("python-sat"), *question)


def latest_certificate(check: BoundedCheck) -> InductionCertificate | None:
    """Return the certificate of the check's latest attempt. Later methods build on what it has proved."""
    return check.compute_once(InductionAttempt).ensure_certificate()


def find_dropped_lemmas(check: BoundedCheck, certificate: InductionCertificate) -> list[Predicate]:
    """Return the handwritten lemmas that the certificate does not prove."""
    return [lemma for lemma in check.full_protocol.lemmas if lemma.name not in certificate.names]


def prove_by_induction(check: BoundedCheck, max_rounds: int | None = None) -> Iterator[InductiveProof]:
    """Try to prove the invariants, and that each action that no search has seen to run is never enabled."""
    full_protocol = check.full_protocol
    goals = [*check.invariants_to_prove, *check.compute_once(ActionCoverage).dead_action_goals]
    if not _can_leave_initial_state(full_protocol):
        return
    # For some invariants, the protocol names a few lemmas that usually suffice.
    if len(goals) == 1 and (usual_lemmas := full_protocol._further_lemmas.subsets.get(goals[0].name)):
        yield from _run_shared_attempt(check, replace(full_protocol, lemma_sources=usual_lemmas), goals, max_rounds=1)
        # By now the caller has recorded what was yielded, so a proved invariant has left this list.
        if not check.invariants_to_prove:
            return
    yield from _run_shared_attempt(check, full_protocol, goals, max_rounds)


def prove_optimistically(check: BoundedCheck) -> Iterator[InductiveProof]:
    """Prove the invariants with all written lemmas, or give up at the first failure.

    The attempt is not shared, so later methods do not see that failure."""
    # Unlike `compute_once`, which returns the check's one shared attempt, this creates a private attempt.
    attempt = InductionAttempt(check, check.invariants_to_prove)
    if _can_leave_initial_state(check.full_protocol):
        yield from attempt.run_unless_cached(attempt.run_fail_fast(), check.full_protocol, "at once")


def prove_with_certificate(check: BoundedCheck) -> Iterator[InductiveProof]:
    """Prove the invariants without the cached result, to learn what becomes of each lemma. Raises `TooWide`."""
    attempt = check.compute_once(InductionAttempt)
    attempt.goals = check.protocol.invariants
    yield from attempt.run_rounds(check.full_protocol)


def prove_fail_fast(check: BoundedCheck) -> Iterator[InductiveProof]:
    """Prove the invariants without the cached result, but give up at the first failure."""
    attempt = check.compute_once(InductionAttempt)
    attempt.goals = check.protocol.invariants
    yield from attempt.run_fail_fast()


def prove_actions_dead(check: BoundedCheck) -> Iterator[InductiveProof]:
    """Try to prove that each action that no search has seen to run is never enabled."""
    return _run_shared_attempt(
        check, check.full_protocol, check.compute_once(ActionCoverage).dead_action_goals, max_rounds=None
    )


def _run_shared_attempt(
    check: BoundedCheck, protocol: Protocol, goals: Sequence[Predicate], max_rounds: int | None
) -> Iterator[InductiveProof]:
    """Replace the check's latest attempt with a new attempt at these goals, and run it."""
    attempt = check.compute_once(InductionAttempt)
    attempt.goals = goals
    attempt.certificate = None
    # The number of rounds labels the cache entry, since fewer rounds may prove fewer goals.
    yield from attempt.run_unless_cached(islice(attempt.run_rounds(protocol), max_rounds), protocol, str(max_rounds))


def _can_leave_initial_state(protocol: Protocol) -> bool:
    """Whether a step changes an initial state.

    Where nothing can happen, everything is inductive. Such a model is left to the search, which reports that."""
    try:
        return any(successor != state for state in protocol.initial for _, successor in successors(protocol, state))
    except ModelFault:
        return False
