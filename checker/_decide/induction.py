"""Methods that prove invariants by induction, with the protocol's own lemmas."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from itertools import islice
from typing import TYPE_CHECKING, Final

from tidegauge.checker._decide.actions import Survey
from tidegauge.checker._decide.deep import HUGE, before_search
from tidegauge.checker._decide.inquiry import Inquiry
from tidegauge.checker._decide.known_runs import known_runs, stored_runs
from tidegauge.checker._decide.replayer import Replayer
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker._evidence.verdict import Evidence, Inductive, Receipt
from tidegauge.checker.cache import code_hash, key_of, version_of
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.errors import ModelFault
from tidegauge.model.language.evaluate import successors
from tidegauge.model.language.protocol import Predicate, Protocol

if TYPE_CHECKING:
    from tidegauge.checker.prove.induction import InductionCertificate

_SMALL: Final = 10_000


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

    def at_once(self) -> InductionCertificate | None:
        """The certificate, unless a step breaks a goal or a lemma."""
        from tidegauge.checker.prove._internal.rounds import Setback, certificates
        from tidegauge.checker.prove.circuit import TooWide

        inquiry = self.inquiry
        with suppress(Setback, TooWide):
            *_, last = certificates(inquiry.whole, self.goals, inquiry.options, inquiry.clock, is_hasty=True)
            return last if last.in_domains and not last.dropped else None
        return None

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


def expected_proof(inquiry: Inquiry) -> Iterator[Inductive]:
    """What a spec expects to hold usually does, and then needs no compiler if stored runs reach its witnesses. A small
    model is searched sooner, and a huge one has too long a proof to risk."""
    spec, whole, goals, watched = inquiry.spec, inquiry.whole, inquiry.provable, inquiry.watched
    is_expected = spec and all(name in spec.expect for name in spec.invariants) and not inquiry.expected_violated
    is_searched = inquiry.is_shipped or inquiry.sought or watched.progress or not _SMALL <= inquiry.size < HUGE
    if is_searched or not (is_expected and goals and whole.lemma_sources and _can_move(whole)):
        return
    with inquiry.clock.phase("replaying"):
        if len([*Replayer(watched).traces(stored_runs(), watched.witnesses)]) < len(watched.witnesses):
            return
    proof, cache = Proof(inquiry, goals), inquiry.options.kept()
    if stored := recall(cache, key := key_of(proof.key(whole), "at once"), Receipt):
        yield stored.proof(inquiry.scope_of(whole), goals)
    elif certificate := proof.at_once():
        remember(cache, key, Receipt(certificate, goals))
        yield Inductive.of(certificate, whole, spec)
    inquiry.is_suspect = bool(inquiry.provable)


def proof_or_bug(inquiry: Inquiry) -> Iterator[Evidence]:
    """In a huge design, a bug is found sooner than what is left of the lemmas once one has failed."""
    if inquiry.size < HUGE or not (inquiry.spec and inquiry.spec.code and inquiry.is_searchable):
        return
    proof = inquiry.shared(Proof)
    proof.goals = inquiry.protocol.invariants
    proof.certificate = proof.at_once()
    if proof.certificate:
        yield Inductive.of(proof.certificate, inquiry.whole, inquiry.spec)
    else:
        yield from known_runs(inquiry)
        yield from before_search(inquiry)


def idle_induction(inquiry: Inquiry) -> Iterator[Inductive]:
    if goals := inquiry.shared(Survey).goals:
        yield from _stored_or_proved(inquiry, inquiry.whole, goals, None)


def certified(inquiry: Inquiry) -> Iterator[Inductive]:
    """With a certificate that says what became of each lemma. Raises `TooWide`."""
    proof = inquiry.shared(Proof)
    proof.goals = inquiry.protocol.invariants
    yield from () if proof.certificate else proof.rounds(inquiry.whole)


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
