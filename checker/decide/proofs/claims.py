"""Implements `tidegauge certify` at fixed bounds: proves invariants by induction, or tells the user why that fails.

Induction shows that the claims (the invariants, and helper invariants called lemmas) hold initially and survive every
step. Suppose that x starts at 0 and grows by 2. The claim `x != 5` is true, but the step from x = 3 breaks it. That
step is a counterexample to induction (CTI), and the claim is "not inductive" until a lemma says that x is even. The
claim `x != 4` is "false", since a real run breaks it. So after a failure, this file looks both for lemmas and for a
real run.

`certify_within_bounds` is the entry point, and `certification` orders the work. Most other functions take the report so
far, a `Certification`, and return it with more added, so that a timeout or Ctrl-C still gives what is known.
`all_sizes.py` reuses them.

The work is done by a `BoundedCheck`. Its `run_plan` runs a list of searches and proofs, which leave their results in
`check.evidence` and details for the report in `check.notes`. `check.protocol` is the model with the selected
invariants, and `check.full_protocol` has all properties. A `certificate` is the prover's raw result: which claims it
proved, and which it had to give up (`dropped`).
"""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from tidegauge.checker.base.limits import reason_of
from tidegauge.checker.base.notes import tell_plan
from tidegauge.checker.base.observer import SILENT, Clock, Observer
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.checks.bounded import BoundedCheck, has_storable_states
from tidegauge.checker.core.prove.guesses import PASTE_INSTRUCTION
from tidegauge.checker.core.prove.induction import InductionCertificate, Reason
from tidegauge.checker.core.prove.suggestion import Suggestion
from tidegauge.checker.core.result.certify.diagnosis import counterexample, root_cause, tested
from tidegauge.checker.core.result.certify.result import Certification, Claim, Status
from tidegauge.checker.core.result.evidence.scope import Scope
from tidegauge.checker.core.result.evidence.verdict import Evidence, InductiveProof, judged
from tidegauge.checker.decide.plans import certify as plans
from tidegauge.checker.methods import failed_induction
from tidegauge.checker.methods.action_coverage import ActionCoverage
from tidegauge.checker.methods.induction import InductionAttempt
from tidegauge.checker.methods.learning import learned_lemmas_as_python
from tidegauge.checker.options import QUICK, Options
from tidegauge.checker.review.thresholds.comparisons import out_of_reach
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.model.errors import ModelError, SpecError, UsageError
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.protocol import LivenessProperty, Predicate, Protocol

_STATUS_BY_DROP_REASON = {
    Reason.INITIAL: Status.FALSE,
    Reason.NOT_INDUCTIVE: Status.NOT_INDUCTIVE,
    Reason.UNKNOWN: Status.UNKNOWN,
}


def want_no_audit(options: Options) -> None:
    """Raise `UsageError` for `--symmetry=audit`."""
    if options.symmetry == "audit":
        raise UsageError("--symmetry=audit compares two searches", instead="Use --no-symmetry to check every step")


def for_proof(spec: Spec, options: Options, clock: Clock) -> BoundedCheck:
    """Create a check of the invariants that accepts only a proof, and that ends at the first counterexample."""
    # Staging runs the model's Python to get formulas. States may be larger here than a search could store, and whatever
    # the user's code prints goes to standard error.
    with clock.phase("staging"), sized_for_proofs(), prints_aside():
        full_protocol = spec.full_protocol()
        _ = full_protocol.lemmas  # build the lemmas now, within this `with` block
        # Keep the selected invariants, but no conditions to reach and no temporal properties (`progress`).
        protocol = replace(full_protocol.selecting(spec.invariants, ()), progress=())
    options = replace(options, method=QUICK)
    return BoundedCheck(protocol, full_protocol, spec, options, clock, spec.never_enabled, needs_proof=True)


def initial_certification(spec: Spec, clock: Clock) -> Certification:
    """Return a result in which the status of every invariant is unknown."""
    return Certification(spec, tuple(Claim(name, Status.UNKNOWN) for name in spec.invariants), phases=clock.seconds)


def certify_within_bounds(
    spec: Spec, options: Options, observer: Observer = SILENT, diagnose: bool = True
) -> Certification:
    """Try to prove the spec's invariants at its bounds. With `diagnose`, explain a failure and test for vacuity."""
    want_no_audit(options)
    if spec.unbounded:
        message = f"an inductive proof needs a number for {' and '.join(spec.unbounded)}"
        raise UsageError(message, instead="Give one, or use --all-sizes")
    clock = options.clock(observer)
    report = initial_certification(spec, clock)
    try:
        return certification(report, for_proof(spec, options, clock), diagnose)
    except KeyboardInterrupt as interruption:
        return replace(report, stopped=reason_of(interruption))


def certification(found: Certification, check: BoundedCheck, diagnose: bool) -> Certification:
    """Make a short attempt at a proof and then a long attempt, and add their results to the blank report `found`.

    The short attempt runs induction with the handwritten lemmas, and if that fails looks briefly for a bug and for
    further lemmas. The long attempt only continues to look, with larger budgets, and does nothing after a proof. The
    diagnosis comes between the two, since it may show that the long attempt is useless.
    """
    # Show the waiting user a checklist of the stages.
    tell_plan(check.clock.observer, "… Proof within bounds\n· If it fails: the cause, and a longer attempt")
    check.run_plan(plans.SHORT_ATTEMPT_TO_DIAGNOSE if diagnose else plans.SHORT_ATTEMPT)
    # This says why claims failed in that induction. It serves to the end, as later proofs are read from the evidence.
    certificate = check.compute_once(InductionAttempt).certificate
    if certificate is None:  # a counterexample or a limit came first
        return add_counterexamples(found, check)

    diagnosis = _add_statuses(found, check, certificate)
    if diagnose and not diagnosis.is_proved and not _proves_invariants(check):
        tell_plan(check.clock.observer, "✗ Proof within bounds\n… The cause, and a longer attempt")
        diagnosis = diagnose_failures(diagnosis, check, certificate)
    if not is_hopeless(diagnosis):
        check.run_plan(plans.LONG_ATTEMPT_TO_DIAGNOSE if diagnose else plans.LONG_ATTEMPT)

    if _proves_invariants(check):  # any diagnosis is now obsolete, so start again from the blank report
        return _report_success(_add_statuses(found, check, certificate), check, diagnose)
    if diagnose:
        return _report_failure(diagnosis, check)
    return _add_statuses(found, check, certificate)


def _add_statuses(report: Certification, check: BoundedCheck, certificate: InductionCertificate) -> Certification:
    """Add the status of each claim, by the evidence at this moment."""
    return _add_stop_reason(update_certification(report, check.full_protocol, certificate, check.evidence), check)


def _proves_invariants(check: BoundedCheck) -> bool:
    """Whether there is an invariant, and induction has proved each.

    Unlike a report's `is_proved`, this ignores any selected temporal property, which induction can never prove.
    """
    return bool(check.protocol.invariants) and not check.unproved_invariants


def _report_success(report: Certification, check: BoundedCheck, diagnose: bool) -> Certification:
    """Offer any lemmas that the checker has guessed or learned as source to paste, and add the warnings."""
    report = replace(report, _learned=check.notes.learned)
    if check.notes.guesses:
        report = replace(report, suggestion=Suggestion(PASTE_INSTRUCTION, check.notes.guesses))
    elif diagnose and report.spec.code:
        with suppress(KeyboardInterrupt):  # the proof stands without the lemmas' source
            report = replace(report, suggestion=learned_lemmas_as_python(check))
    return add_vacuity_warnings(report, check) if diagnose else report


def _report_failure(diagnosis: Certification, check: BoundedCheck) -> Certification:
    """Add the long attempt's CTI and counterexamples to the diagnosis, which has the cause and the false claims."""
    report = add_counterexamples(diagnosis, check)
    latest_cti = check.notes.counterexample
    # A refuting run ends the attempts early, when the notes may still have a CTI from before the diagnosis.
    has_refuting_run = diagnosis._refutation or any(claim.trace for claim in report.invariants)
    if latest_cti and not has_refuting_run:
        return replace(report, counterexample=latest_cti)
    return report


def diagnose_failures(report: Certification, check: BoundedCheck, certificate: InductionCertificate) -> Certification:
    """Add the cause of a failed proof and a minimised CTI, and test the cause by a small search, if limits allow."""
    protocol = check.full_protocol
    clock = check.clock
    try:
        # In a user's edited copy of a built-in model (a machine), many built-in lemmas may fail at once, so report
        # those that matter. Otherwise, find the one claim whose failure made the others fail.
        if failed_induction.is_machine(check) and not check.violated_invariants:
            return _add_review(report, check, certificate)
        cause = root_cause(certificate, protocol.lemmas, check.protocol.invariants)
        if cause is None:
            return report
        # Record the CTI as it is first, in case a limit ends the minimising.
        report = replace(report, cause=cause.name, counterexample=counterexample(protocol, cause, _as_it_is=True))
        if not report.stopped:
            with clock.phase("minimising"):
                report = replace(report, counterexample=counterexample(protocol, cause))
            with clock.phase("small search", to_the_end=True):  # the search keeps to the limits by itself
                # `tested` marks each claim that a reachable state violates as false, not merely as not inductive.
                report = tested(report, check.options, clock.observer)
    except KeyboardInterrupt as interruption:
        return replace(report, stopped=reason_of(interruption))
    return report


def _add_review(report: Certification, check: BoundedCheck, certificate: InductionCertificate) -> Certification:
    """Add the analysis of which lemmas a user's edited machine needs. Run that analysis now if the plan has not."""
    if not (check.notes.review_command or report.stopped):
        failed_induction.record_review(check, certificate)
    advice_on_lemmas = check.notes.to_write
    return replace(report, counterexample=check.notes.counterexample, _review=advice_on_lemmas)


def is_hopeless(report: Certification) -> bool:
    """Whether a false invariant, a limit or a model error makes any further attempt useless."""
    is_false = any(claim.status is Status.FALSE for claim in report.invariants)
    return is_false or bool(report.stopped or (report.search and report.search.fault))


def add_counterexamples(report: Certification, check: BoundedCheck) -> Certification:
    """Add the check's counterexamples, unless the small search of the diagnosis has found one."""
    traces = {invariant.name: check.trace_to(invariant) for invariant in check.violated_invariants}
    is_new = bool(traces) and not any(claim.trace for claim in report.invariants)
    claims = (
        replace(claim, status=Status.FALSE, trace=traces[claim.name]) if is_new and claim.name in traces else claim
        for claim in report.invariants
    )
    # `_is_deep` tells the report that the violation lies beyond the small search.
    return _add_stop_reason(replace(report, invariants=tuple(claims), _is_deep=is_new), check)


def add_vacuity_warnings(report: Certification, check: BoundedCheck) -> Certification:
    """Warn if the proof may have succeeded only because part of the user's code never takes effect.

    The signs are actions that never run, and comparisons such as `offset > 5` that the bounds cannot trigger.
    """
    spec = report.spec
    # The search for unused actions can use the proof's bounds only if states are small enough to store, and the proof
    # left no bound open (`any_size`).
    has_same_bounds = check.is_searchable and not report.any_size
    # Without Python files of the user's, there is nothing to warn of.
    if not spec.code:
        return report
    with check.clock.phase("staging", to_the_end=True):
        # Only the bounds that the proof keeps fixed can put a comparison out of reach.
        thresholds = out_of_reach(spec, {*spec.all_bounds()} - {*report.any_size})
        report = replace(
            report, _thresholds=tuple(f"{name} {threshold.text}." for name, threshold in thresholds.items())
        )
    if not check.is_searchable and spec.written_source:  # too large to search, so try the file's own bounds
        with suppress(ModelError, SpecError, UsageError):
            check = for_proof(spec._resized(spec.written_source.used_bounds()), check.options, check.clock)
    coverage = check.run_plan(plans.FIND_DEAD_ACTIONS).compute_once(ActionCoverage)
    # `_idle` has the actions that provably never run, and `_unseen` those that were only not seen to run.
    if has_same_bounds:
        report = replace(report, _idle=coverage.dead, _unseen=coverage.uncovered)
    else:  # an action that is dead at these bounds may run at the bounds of the proof
        report = replace(report, _idle=(), _unseen=coverage.dead + coverage.uncovered)
    return _add_stop_reason(report, check)


def _add_stop_reason(report: Certification, check: BoundedCheck) -> Certification:
    """Add the limit that has ended the check's plan, if one has."""
    return replace(report, stopped=reason_of(check.limit)) if check.limit else report


def update_certification(
    report: Certification, protocol: Protocol, certificate: InductionCertificate, evidence: Sequence[Evidence]
) -> Certification:
    """Set the status of each invariant and lemma from the evidence. The certificate says why a claim is not proved.

    A claim is proved only for runs without a model error, such as a value out of range. `Certification.is_proved` also
    requires `in_domains`, the proof that no run has such an error.
    """
    dropped = {failure.name: failure for failure in certificate.dropped}
    properties = {prop.name: prop for prop in protocol.properties}
    proofs = [proof for proof in evidence if isinstance(proof, InductiveProof)]
    scope = Scope.of(protocol, report.spec)
    weaker_lemmas = (protocol._further_lemmas.weaker().get(name) for name in dropped)
    substitutes = [lemma for lemma in weaker_lemmas if lemma and lemma.name in certificate.names]

    def make_claim(predicate: Predicate) -> Claim:
        name = predicate.name
        summary = " ".join(predicate.summary.split())
        if isinstance(predicate, LivenessProperty):
            return Claim(name, Status.LIVENESS, summary)
        verdict = judged(scope, predicate, proofs, up_to_errors=True)
        holds = verdict.verdict is Verdict.HOLDS
        if holds or name not in dropped:
            return Claim(name, Status.PROVED if holds else Status.UNKNOWN, summary, verdict=verdict)
        # Name the step that broke the claim, if the prover recorded one.
        step_number = dropped[name].step
        step = "" if step_number is None else step_text(protocol, protocol.steps[step_number])
        return Claim(name, _STATUS_BY_DROP_REASON[dropped[name].reason], summary, step)

    return replace(
        report,
        invariants=tuple(make_claim(properties[name]) for name in report.spec.invariants),
        lemmas=tuple(map(make_claim, (*protocol.lemmas, *substitutes))),
        in_domains=any(proof.in_domains for proof in proofs),
        searchable=has_storable_states(protocol),
        steps=len(protocol.steps),
        steps_checked=certificate.steps_checked,
        group=certificate.group.name,
    )
