"""Runs a proof at fixed bounds, and makes its `Certification`. A proof for all sizes shares the parts.

A *claim* is an invariant or a lemma. `found` is always the `Certification` so far, and most functions here return it
with more added. So a limit or Ctrl-C at any point still gives what is known by then.
"""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from tidegauge.checker._base.limits import reason_of
from tidegauge.checker._base.notes import tell_plan
from tidegauge.checker._base.observer import SILENT, Clock, Observer
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._core.evidence.scope import Scope
from tidegauge.checker._core.evidence.verdict import Evidence, Inductive, judged
from tidegauge.checker._core.prove.induction import InductionCertificate, Reason
from tidegauge.checker._core.prove.suggestion import Suggestion
from tidegauge.checker._core.results.certify.diagnosis import counterexample, root_cause, tested
from tidegauge.checker._core.results.certify.result import Certification, Claim, Status
from tidegauge.checker._decide.groups.bounded import BoundedCheck, fits_a_search
from tidegauge.checker._decide.methods import causes
from tidegauge.checker._decide.methods.actions import ActionCoverage
from tidegauge.checker._decide.methods.induction import Proof
from tidegauge.checker._decide.methods.learning import written_down
from tidegauge.checker._decide.outcome.thresholds import out_of_reach
from tidegauge.checker._decide.plans import certify as plans
from tidegauge.checker.options import QUICK, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.guesses import PASTE
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.model.errors import ModelError, SpecError, UsageError
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.protocol import LivenessProperty, Predicate, Protocol

_STATUS = {Reason.INITIAL: Status.FALSE, Reason.NOT_INDUCTIVE: Status.NOT_INDUCTIVE, Reason.UNKNOWN: Status.UNKNOWN}


def want_no_audit(options: Options) -> None:
    """Raise `UsageError` for `--symmetry=audit`."""
    if options.symmetry == "audit":
        raise UsageError("--symmetry=audit compares two searches", instead="Use --no-symmetry to check every step")


def for_proof(spec: Spec, options: Options, clock: Clock) -> BoundedCheck:
    """Stage a check of the invariants that accepts only a proof. Like `quick`, it ends at the first counterexample."""
    with clock.phase("staging"), sized_for_proofs(), prints_aside():
        whole = spec.full_protocol()
        _ = whole.lemmas  # stages them, within this phase
        protocol = replace(whole.selecting(spec.invariants, ()), progress=())
    options = replace(options, method=QUICK)
    return BoundedCheck(protocol, whole, spec, options, clock, spec.never_enabled, needs_proof=True)


def nothing_proved(spec: Spec, clock: Clock) -> Certification:
    """Return the result with which every proof begins."""
    return Certification(spec, tuple(Claim(name, Status.UNKNOWN) for name in spec.invariants), phases=clock.seconds)


def certify_within_bounds(
    spec: Spec, options: Options, observer: Observer = SILENT, diagnose: bool = True
) -> Certification:
    """Try to prove the spec's invariants at its bounds. With `diagnose`, explain a failure and test for vacuity."""
    want_no_audit(options)
    if spec.unbounded:
        what = f"an inductive proof needs a number for {' and '.join(spec.unbounded)}"
        raise UsageError(what, instead="Give one, or use --all-sizes")
    clock = options.clock(observer)
    found = nothing_proved(spec, clock)
    try:
        return certification(found, for_proof(spec, options, clock), diagnose)
    except KeyboardInterrupt as interruption:
        return replace(found, stopped=reason_of(interruption))


def certification(found: Certification, check: BoundedCheck, diagnose: bool) -> Certification:
    """Make a short attempt and then a long one, and add their results to `found`.

    The diagnosis comes between them, since it may show that the long one is useless."""
    tell_plan(check.clock.observer, "… Proof within bounds\n· If it fails: the cause, and a longer attempt")
    check.run_plan(plans.SHORT_ATTEMPT_TO_DIAGNOSE if diagnose else plans.SHORT_ATTEMPT)
    certificate = check.shared(Proof).certificate
    if certificate is None:  # a counterexample or a limit came first
        return with_refutations(found, check)

    def with_evidence() -> Certification:
        """Return `found` with the status of each claim, by the evidence at this moment."""
        return _with_limit(updated(found, check.whole, certificate, check.evidence), check)

    after_short = with_evidence()
    if diagnose and not after_short.is_proved and not _proves_invariants(check):
        tell_plan(check.clock.observer, "✗ Proof within bounds\n… The cause, and a longer attempt")
        after_short = diagnosed(after_short, check, certificate)
    if not is_hopeless(after_short):
        check.run_plan(plans.LONG_ATTEMPT_TO_DIAGNOSE if diagnose else plans.LONG_ATTEMPT)

    if not _proves_invariants(check):
        if not diagnose:
            return with_evidence()
        if check.account.counterexample and not after_short._refutation:  # the long attempt may have a better one
            after_short = replace(after_short, counterexample=check.account.counterexample)
        return with_refutations(after_short, check)

    proved = replace(with_evidence(), _learned=check.account.learned)
    if check.account.guesses:
        proved = replace(proved, suggestion=Suggestion(PASTE, check.account.guesses))
    elif diagnose and proved.spec.code:
        with suppress(KeyboardInterrupt):  # the proof stands without it
            proved = replace(proved, suggestion=written_down(check))
    return with_actions(proved, check) if diagnose else proved


def _proves_invariants(check: BoundedCheck) -> bool:
    """Whether there is an invariant, and induction has proved each."""
    return bool(check.protocol.invariants) and not check.unproved


def diagnosed(found: Certification, check: BoundedCheck, certificate: InductionCertificate) -> Certification:
    """Add the cause of a failed proof, as far as the limits allow."""
    protocol = check.whole
    clock = check.clock
    try:
        if causes.is_machine(check) and not check.refuted:
            return _reviewed(found, check, certificate)
        cause = root_cause(certificate, protocol.lemmas, check.protocol.invariants)
        if cause is None:
            return found
        # This counterexample stays if a limit ends the minimising.
        found = replace(found, cause=cause.name, counterexample=counterexample(protocol, cause, _as_it_is=True))
        if not found.stopped:
            with clock.phase("minimising"):
                found = replace(found, counterexample=counterexample(protocol, cause))
            with clock.phase("small search", to_the_end=True):  # which keeps to the limits by itself
                found = tested(found, check.options, clock.observer)
    except KeyboardInterrupt as interruption:
        return replace(found, stopped=reason_of(interruption))
    return found


def _reviewed(found: Certification, check: BoundedCheck, certificate: InductionCertificate) -> Certification:
    """Add the review of a machine's failed proof, and make it if the plan has not."""
    if not (check.account.is_reviewed or found.stopped):
        causes.note_review(check, certificate)
    return replace(found, counterexample=check.account.counterexample, _review=check.account.to_write)


def is_hopeless(found: Certification) -> bool:
    """Whether a false invariant, a limit or a model error makes any further attempt useless."""
    is_false = any(each.status is Status.FALSE for each in found.invariants)
    return is_false or bool(found.stopped or (found.search and found.search.fault))


def with_refutations(found: Certification, check: BoundedCheck) -> Certification:
    """Add the check's counterexamples, unless the small search of the diagnosis has found one."""
    traces = {each.name: check.trace_to(each) for each in check.refuted}
    is_new = bool(traces) and not any(each.trace for each in found.invariants)
    claims = (
        replace(each, status=Status.FALSE, trace=traces[each.name]) if is_new and each.name in traces else each
        for each in found.invariants
    )
    return _with_limit(replace(found, invariants=tuple(claims), _is_deep=is_new), check)


def with_actions(found: Certification, check: BoundedCheck) -> Certification:
    """Add the thresholds of custom code that are out of reach, and its actions that never run."""
    spec = found.spec
    has_same_bounds = check.is_searchable and not found.any_size
    if not spec.code:
        return found
    with check.clock.phase("staging", to_the_end=True):
        missing = out_of_reach(spec, {*spec.all_bounds()} - {*found.any_size})
        found = replace(found, _thresholds=tuple(f"{name} {each.text}." for name, each in missing.items()))
    if not check.is_searchable and spec.written_source:  # too large to search, so try the file's own bounds
        with suppress(ModelError, SpecError, UsageError):
            check = for_proof(spec._resized(spec.written_source.used_bounds()), check.options, check.clock)
    coverage = check.run_plan(plans.IDLE_ACTIONS).shared(ActionCoverage)
    if has_same_bounds:
        found = replace(found, _idle=coverage.idle, _unseen=coverage.unseen)
    else:  # what is idle at these bounds may run at those of the proof
        found = replace(found, _idle=(), _unseen=coverage.idle + coverage.unseen)
    return _with_limit(found, check)


def _with_limit(found: Certification, check: BoundedCheck) -> Certification:
    """Add the limit that has ended the check's plan, if one has."""
    return replace(found, stopped=reason_of(check.limit)) if check.limit else found


def updated(
    found: Certification, protocol: Protocol, certificate: InductionCertificate, evidence: Sequence[Evidence]
) -> Certification:
    """Set the status of each invariant and lemma from the evidence. The certificate says why one is not proved.

    A claim is proved only for runs without a model error. `Certification.is_proved` asks that there are no others."""
    dropped = {each.name: each for each in certificate.dropped}
    by_name = {each.name: each for each in protocol.properties}
    proofs = [each for each in evidence if isinstance(each, Inductive)]
    scope = Scope.of(protocol, found.spec)

    def claim(predicate: Predicate) -> Claim:
        name = predicate.name
        summary = " ".join(predicate.summary.split())
        if isinstance(predicate, LivenessProperty):
            return Claim(name, Status.LIVENESS, summary)
        holds = judged(scope, predicate, proofs, up_to_errors=True).verdict is Verdict.HOLDS
        if holds or name not in dropped:
            return Claim(name, Status.PROVED if holds else Status.UNKNOWN, summary)
        number = dropped[name].step
        step = "" if number is None else step_text(protocol, protocol.steps[number])
        return Claim(name, _STATUS[dropped[name].reason], summary, step)

    return replace(
        found,
        invariants=tuple(claim(by_name[name]) for name in found.spec.invariants),
        lemmas=tuple(map(claim, protocol.lemmas)),
        in_domains=any(each.in_domains for each in proofs),
        searchable=fits_a_search(protocol),
        steps=len(protocol.steps),
        steps_checked=certificate.steps_checked,
        group=certificate.group.name,
    )
