"""Methods that prove invariants by induction, with the protocol's own lemmas."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from itertools import islice
from typing import TYPE_CHECKING

from tidegauge.checker._decide.actions import Survey
from tidegauge.checker._decide.inquiry import Inquiry
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker._evidence.verdict import Inductive, Receipt
from tidegauge.checker.cache import code_hash, key_of, version_of
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.errors import ModelFault
from tidegauge.model.language.evaluate import successors
from tidegauge.model.language.protocol import Predicate, Protocol

if TYPE_CHECKING:
    from tidegauge.checker.prove.induction import InductionCertificate


@dataclass
class Proof:
    """The latest attempt: its goals and, unless the store had its result, its certificate."""

    inquiry: Inquiry
    goals: Sequence[Predicate] = ()
    certificate: InductionCertificate | None = None

    def rounds(self, protocol: Protocol) -> Iterator[Inductive]:
        """The protocol's other invariants may serve as lemmas. Raises `TooWide`."""
        from tidegauge.checker.prove._internal.rounds import certificates

        for each in certificates(protocol, self.goals, self.inquiry.options, self.inquiry.clock):
            self.certificate = each
            yield Inductive.of(each, protocol, self.inquiry.spec)

    def failed(self) -> InductionCertificate | None:
        """The certificate, made again if the store had only the result. None where induction does not apply."""
        from tidegauge.checker.prove.circuit import TooWide

        if self.certificate is None and self.goals:
            with suppress(TooWide):
                list(self.rounds(self.inquiry.whole))
        return self.certificate

    def key(self, protocol: Protocol) -> str:
        with self.inquiry.clock.phase("staging"), prints_aside():
            everything = replace(protocol, invariants=(*self.goals, *protocol.invariants), witnesses=protocol.lemmas)
            question = everything.content_hash, str(len(self.goals)), self.inquiry.options.symmetry
        return key_of(code_hash(__name__), version_of("python-sat"), *question)


def induction(inquiry: Inquiry, rounds: int | None = None) -> Iterator[Inductive]:
    """Of the invariants, and that the actions which were not seen never run. One round uses the lemmas alone."""
    whole, goals = inquiry.whole, [*inquiry.provable, *inquiry.shared(Survey).goals]
    if not goals or not _can_move(whole):
        return
    if len(goals) == 1 and (few := whole._shortcuts.get(goals[0].name)):
        yield from _stored_or_proved(inquiry, replace(whole, lemma_sources=few), goals, 1)
        if not inquiry.provable:
            return
    yield from _stored_or_proved(inquiry, whole, goals, rounds)


def idle_induction(inquiry: Inquiry) -> Iterator[Inductive]:
    if goals := inquiry.shared(Survey).goals:
        yield from _stored_or_proved(inquiry, inquiry.whole, goals, None)


def certified(inquiry: Inquiry) -> Iterator[Inductive]:
    """With a certificate that says what became of each lemma. Raises `TooWide`."""
    proof = inquiry.shared(Proof)
    proof.goals = inquiry.protocol.invariants
    yield from proof.rounds(inquiry.whole)


def _stored_or_proved(
    inquiry: Inquiry, protocol: Protocol, goals: Sequence[Predicate], rounds: int | None
) -> Iterator[Inductive]:
    from tidegauge.checker.prove.circuit import TooWide

    proof, cache = inquiry.shared(Proof), inquiry.options.kept()
    proof.goals, proof.certificate = goals, None
    key = key_of(proof.key(protocol), str(rounds))
    if stored := recall(cache, key, Receipt):
        yield stored.proof(inquiry.scope_of(protocol), goals)
        return
    with suppress(TooWide):
        yield from islice(proof.rounds(protocol), rounds)
    if proof.certificate:
        remember(cache, key, Receipt(proof.certificate, goals))


def _can_move(protocol: Protocol) -> bool:
    """Where nothing can happen everything is inductive. Such a model is left to the search, which says so."""
    try:
        return any(after != state for state in protocol.initial for _, after in successors(protocol, state))
    except ModelFault:
        return False
