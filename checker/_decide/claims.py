"""A proof as a `Certification`, at fixed bounds or for all sizes."""

from __future__ import annotations

from dataclasses import replace

from tidegauge.checker._decide.evidence import Inductive, Scope, judged
from tidegauge.checker.certify._internal.lemma_search import LemmaSearch
from tidegauge.checker.certify.diagnosis import counterexample, root_cause, tested
from tidegauge.checker.certify.result import Certification, Claim, Status
from tidegauge.checker.limits import reason_of
from tidegauge.checker.observer import Clock
from tidegauge.checker.options import Options
from tidegauge.checker.prove.induction import InductionCertificate, Reason
from tidegauge.checker.spec.protocol_source import MOST_BITS
from tidegauge.checker.verdict import Verdict
from tidegauge.model.errors import UsageError
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.protocol import LivenessProperty, Predicate, Protocol

_STATUS = {Reason.INITIAL: Status.FALSE, Reason.NOT_INDUCTIVE: Status.NOT_INDUCTIVE, Reason.UNKNOWN: Status.UNKNOWN}


def want_no_audit(options: Options) -> None:
    if options.symmetry == "audit":
        raise UsageError("--symmetry=audit compares two searches", instead="Use --no-symmetry to check every step")


def diagnosed(
    found: Certification, protocol: Protocol, certificate: InductionCertificate, options: Options, clock: Clock
) -> Certification:
    """With the cause of a failed proof, as far as the limits allow."""
    spec = found.spec
    goals = protocol.selecting(spec.invariants).invariants
    try:
        if cause := root_cause(certificate, protocol.lemmas, goals):
            with clock.phase("minimising"):
                found = replace(found, cause=cause.name, counterexample=counterexample(protocol, cause))
            with clock.phase("small search", to_the_end=True):  # which keeps to the limits by itself
                found = tested(found, options, clock.observer)
            if spec.code and _may_lack_a_lemma(found):
                with clock.phase("guessing lemmas"):
                    search = LemmaSearch(protocol, goals, certificate, options, clock.observer)
                    found = replace(found, suggestion=search.suggestion(spec, cause))
    except KeyboardInterrupt as interruption:
        return replace(found, stopped=reason_of(interruption))
    return found


def _may_lack_a_lemma(found: Certification) -> bool:
    """No lemma helps if the search has found an invariant or the cause false, or has reached a model error."""
    claims = (*found.invariants, *(each for each in found.lemmas if each.name == found.cause))
    is_false = any(each.status is Status.FALSE for each in claims) or bool(found.search and found.search.fault)
    return found.counterexample is not None and not is_false and found.stopped is None


def updated(found: Certification, protocol: Protocol, certificate: InductionCertificate) -> Certification:
    dropped = {each.name: each for each in certificate.dropped}
    # A claim is proved up to model errors, and `Certification.is_proved` asks that there are none.
    proof = replace(Inductive.of(certificate, protocol, found.spec), in_domains=True)
    scope = Scope.of(protocol, found.spec)
    by_name = {each.name: each for each in protocol.properties}

    def claim(predicate: Predicate) -> Claim:
        name, summary = predicate.name, " ".join(predicate.summary.split())
        if isinstance(predicate, LivenessProperty):
            return Claim(name, Status.LIVENESS, summary)
        if name not in dropped:
            holds = judged(scope, predicate, [proof]).verdict is Verdict.HOLDS
            return Claim(name, Status.PROVED if holds else Status.UNKNOWN, summary)
        number = dropped[name].step
        step = "" if number is None else step_text(protocol, protocol.steps[number])
        return Claim(name, _STATUS[dropped[name].reason], summary, step)

    return replace(
        found,
        invariants=tuple(claim(by_name[name]) for name in found.spec.invariants),
        lemmas=tuple(map(claim, protocol.lemmas)),
        in_domains=certificate.in_domains,
        searchable=sum(cell.domain.bits for cell in protocol.cells) <= MOST_BITS,
        steps=len(protocol.steps),
        steps_checked=certificate.steps_checked,
        group=certificate.group.name,
    )
