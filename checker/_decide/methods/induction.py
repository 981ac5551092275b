"""Methods that prove invariants by induction, with the protocol's own lemmas.

An attempt has *rounds*, each of which drops the claims that some step breaks until the rest are inductive. The first
has only the lemmas, and the next also the invariants. The *store* is the cache, which only names the proved goals.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from itertools import islice
from typing import TYPE_CHECKING

from tidegauge.checker._base.cache import code_hash, key_of, version_of
from tidegauge.checker._core.evidence.verdict import Inductive, Receipt
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.methods.actions import ActionCoverage
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.errors import ModelFault
from tidegauge.model.language.evaluate import successors
from tidegauge.model.language.protocol import Predicate, Protocol

if TYPE_CHECKING:
    from tidegauge.checker._core.prove.induction import InductionCertificate


@dataclass
class Proof:
    """An attempt to prove goals by induction. The methods of a check share the latest one."""

    check: BoundedCheck
    goals: Sequence[Predicate] = ()
    #: What became of each claim. None if the attempt was not made, because the store had its result.
    certificate: InductionCertificate | None = None

    def rounds(self, protocol: Protocol) -> Iterator[Inductive]:
        """Yield what each round proves. The protocol's other invariants may serve as lemmas. Raises `TooWide`."""
        from tidegauge.checker._core.prove.rounds import certificates

        for each in certificates(protocol, self.goals, self.check.options, self.check.clock):
            self.certificate = each
            yield Inductive.of(each, protocol, self.check.spec)

    def at_once(self) -> Iterator[Inductive]:
        """Prove all goals, or give up at the first step that breaks a goal or a lemma."""
        from tidegauge.checker._core.prove.circuit import TooWide
        from tidegauge.checker._core.prove.rounds import Setback, certificates

        check = self.check
        with suppress(Setback, TooWide):  # a step breaks a claim, or a number has too many values for SAT
            *_, last = certificates(check.whole, self.goals, check.options, check.clock, is_hasty=True)
            if last.in_domains and not last.dropped:
                self.certificate = last
                yield Inductive.of(last, check.whole, check.spec)

    def stored_or(self, attempt: Iterator[Inductive], protocol: Protocol, label: str) -> Iterator[Inductive]:
        """Make the attempt and store its result, unless an earlier run has done so under this label."""
        from tidegauge.checker._core.prove.circuit import TooWide

        key = key_of(self.key(protocol), label)
        if stored := recall(self.check.cache, key, Receipt):
            yield stored.proof(self.check.scope_of(protocol), self.goals)
            return
        with suppress(TooWide):
            yield from attempt
        if self.certificate:
            remember(self.check.cache, key, Receipt(self.certificate, self.goals))

    def failed(self) -> InductionCertificate | None:
        """Return the certificate of an attempt that has left goals open. None where induction does not apply.

        If the store had only the result, the attempt is made again."""
        from tidegauge.checker._core.prove.circuit import TooWide

        if self.certificate is None and self.goals:
            with suppress(TooWide):
                list(self.rounds(self.check.whole))
        return self.certificate

    def key(self, protocol: Protocol) -> str:
        """Return a cache key that covers the protocol, the goals, the lemmas and the prover."""
        with self.check.clock.phase("staging"), prints_aside():
            # A content hash omits the lemmas, so they take the place of the witnesses, which no proof reads.
            everything = replace(protocol, invariants=(*self.goals, *protocol.invariants), witnesses=protocol.lemmas)
            question = everything.content_hash, str(len(self.goals)), self.check.options.symmetry
        return key_of(code_hash(__name__), version_of("python-sat"), *question)


def failed_proof(check: BoundedCheck) -> InductionCertificate | None:
    """Return the certificate of the check's latest attempt. Later methods build on what it has proved."""
    return check.shared(Proof).failed()


def lost_lemmas(check: BoundedCheck, certificate: InductionCertificate) -> list[Predicate]:
    """Return the written lemmas that the certificate does not prove."""
    return [each for each in check.whole.lemmas if each.name not in certificate.names]


def induction(check: BoundedCheck, rounds: int | None = None) -> Iterator[Inductive]:
    """Prove the invariants, and that the actions which were not seen never run. The first round uses only lemmas."""
    whole = check.whole
    goals = [*check.provable, *check.shared(ActionCoverage).goals]
    if not _can_move(whole):
        return
    # For some invariants, the protocol names a few lemmas that usually suffice.
    if len(goals) == 1 and (few := whole._shortcuts.get(goals[0].name)):
        yield from _stored_or_proved(check, replace(whole, lemma_sources=few), goals, rounds=1)
        if not check.provable:
            return
    yield from _stored_or_proved(check, whole, goals, rounds)


def expected_proof(check: BoundedCheck) -> Iterator[Inductive]:
    """Prove the invariants with all written lemmas, or give up at the first failure.

    The attempt is not shared, so later methods do not see that failure."""
    proof = Proof(check, check.provable)
    if _can_move(check.whole):
        yield from proof.stored_or(proof.at_once(), check.whole, "at once")


def certified(check: BoundedCheck) -> Iterator[Inductive]:
    """Prove the invariants without the store, so that a certificate says what became of each lemma.

    Raises `TooWide`."""
    proof = check.shared(Proof)
    proof.goals = check.protocol.invariants
    yield from proof.rounds(check.whole)


def hasty_proof(check: BoundedCheck) -> Iterator[Inductive]:
    """Prove the invariants without the store, but give up at the first failure."""
    proof = check.shared(Proof)
    proof.goals = check.protocol.invariants
    yield from proof.at_once()


def idle_induction(check: BoundedCheck) -> Iterator[Inductive]:
    """Prove that the actions which were not seen never run."""
    return _stored_or_proved(check, check.whole, check.shared(ActionCoverage).goals, rounds=None)


def _stored_or_proved(
    check: BoundedCheck, protocol: Protocol, goals: Sequence[Predicate], rounds: int | None
) -> Iterator[Inductive]:
    """Begin a new shared attempt, of at most so many rounds."""
    proof = check.shared(Proof)
    proof.goals = goals
    proof.certificate = None
    yield from proof.stored_or(islice(proof.rounds(protocol), rounds), protocol, str(rounds))


def _can_move(protocol: Protocol) -> bool:
    """Whether a step changes an initial state.

    Where nothing can happen, everything is inductive. Such a model is left to the search, which reports that."""
    try:
        return any(after != state for state in protocol.initial for _, after in successors(protocol, state))
    except ModelFault:
        return False
