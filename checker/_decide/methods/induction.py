"""Methods that prove invariants by induction, with the protocol's own lemmas."""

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
    """The latest attempt: its goals and, unless the store had its result, its certificate."""

    check: BoundedCheck
    goals: Sequence[Predicate] = ()
    certificate: InductionCertificate | None = None

    def rounds(self, protocol: Protocol) -> Iterator[Inductive]:
        """The protocol's other invariants may serve as lemmas. Raises `TooWide`."""
        from tidegauge.checker._core.prove.rounds import certificates

        for each in certificates(protocol, self.goals, self.check.options, self.check.clock):
            self.certificate = each
            yield Inductive.of(each, protocol, self.check.spec)

    def at_once(self) -> Iterator[Inductive]:
        """Proves all goals, or gives up at the first step that breaks a goal or a lemma."""
        from tidegauge.checker._core.prove.circuit import TooWide
        from tidegauge.checker._core.prove.rounds import Setback, certificates

        check = self.check
        with suppress(Setback, TooWide):
            *_, last = certificates(check.whole, self.goals, check.options, check.clock, is_hasty=True)
            if last.in_domains and not last.dropped:
                self.certificate = last
                yield Inductive.of(last, check.whole, check.spec)

    def stored_or(self, attempt: Iterator[Inductive], protocol: Protocol, label: str) -> Iterator[Inductive]:
        """Makes the attempt and stores its result, unless an earlier run has done so under this label."""
        from tidegauge.checker._core.prove.circuit import TooWide

        cache, key = self.check.options.kept(), key_of(self.key(protocol), label)
        if stored := recall(cache, key, Receipt):
            yield stored.proof(self.check.scope_of(protocol), self.goals)
            return
        with suppress(TooWide):
            yield from attempt
        if self.certificate:
            remember(cache, key, Receipt(self.certificate, self.goals))

    def failed(self) -> InductionCertificate | None:
        """The certificate, made again if the store had only the result. None where induction does not apply."""
        from tidegauge.checker._core.prove.circuit import TooWide

        if self.certificate is None and self.goals:
            with suppress(TooWide):
                list(self.rounds(self.check.whole))
        return self.certificate

    def key(self, protocol: Protocol) -> str:
        with self.check.clock.phase("staging"), prints_aside():
            everything = replace(protocol, invariants=(*self.goals, *protocol.invariants), witnesses=protocol.lemmas)
            question = everything.content_hash, str(len(self.goals)), self.check.options.symmetry
        return key_of(code_hash(__name__), version_of("python-sat"), *question)


def induction(check: BoundedCheck, rounds: int | None = None) -> Iterator[Inductive]:
    """Proves the invariants, and that the actions which were not seen never run. One round uses only lemmas."""
    whole, goals = check.whole, [*check.provable, *check.shared(ActionCoverage).goals]
    if not _can_move(whole):
        return
    if len(goals) == 1 and (few := whole._shortcuts.get(goals[0].name)):
        yield from _stored_or_proved(check, replace(whole, lemma_sources=few), goals, 1)
        if not check.provable:
            return
    yield from _stored_or_proved(check, whole, goals, rounds)


def expected_proof(check: BoundedCheck) -> Iterator[Inductive]:
    proof = Proof(check, check.provable)
    yield from proof.stored_or(proof.at_once(), check.whole, "at once") if _can_move(check.whole) else ()


def hasty_proof(check: BoundedCheck) -> Iterator[Inductive]:
    """As `certified`, but gives up at the first failure."""
    proof = check.shared(Proof)
    proof.goals = check.protocol.invariants
    yield from proof.at_once()


def idle_induction(check: BoundedCheck) -> Iterator[Inductive]:
    return _stored_or_proved(check, check.whole, check.shared(ActionCoverage).goals, None)


def certified(check: BoundedCheck) -> Iterator[Inductive]:
    """With a certificate that says what became of each lemma. Raises `TooWide`."""
    proof = check.shared(Proof)
    proof.goals = check.protocol.invariants
    yield from proof.rounds(check.whole)


def _stored_or_proved(
    check: BoundedCheck, protocol: Protocol, goals: Sequence[Predicate], rounds: int | None
) -> Iterator[Inductive]:
    proof = check.shared(Proof)
    proof.goals, proof.certificate = goals, None
    yield from proof.stored_or(islice(proof.rounds(protocol), rounds), protocol, str(rounds))


def _can_move(protocol: Protocol) -> bool:
    """Where nothing can happen everything is inductive. Such a model is left to the search, which says so."""
    try:
        return any(after != state for state in protocol.initial for _, after in successors(protocol, state))
    except ModelFault:
        return False
