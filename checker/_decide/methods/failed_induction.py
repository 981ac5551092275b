"""Explains to the user why an inductive proof has failed. Nothing here affects a verdict.

Such a proof shows that if the invariants and lemmas (helper invariants) hold before a step, they hold after it. If it
fails, the user reads a sentence like "Induction fails: write(leader=A) is not shown to preserve Durability." With it
comes a counterexample to induction (CTI): a state, possibly unreachable, from which that step breaks the predicate.

The prover drops each predicate that it cannot prove, and goes on without it, so one failure often causes many more. Its
result, the certificate, has the proved predicates and a `Dropped` for each other, with the step that broke it. The work
here is to find the failure with which the trouble began.

`explain_failed_step` is called soon after the failure, so that the user has something to read while the check goes on.
`record_final_cti` is called once the automatic search for more lemmas has failed too. Both get the running `check`, and
fill its notes for the report: `failure` is the sentence, and `to_write` is advice on which lemmas to fix or write.

The first `failure` is read from the certificate, which is cheap. `record_review` takes longer: it finds out which
lemmas the invariants need, and which are false. A function that records a CTI also rewrites `failure` to match it.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from typing import TYPE_CHECKING

from tidegauge.checker._base.notes import report_interim_result
from tidegauge.checker._base.text import listed
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.methods.guessing import with_all_user_lemmas
from tidegauge.checker._decide.methods.induction import InductionAttempt, latest_certificate
from tidegauge.checker._decide.methods.learning import LemmaLearning
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.checker.spec.wording import checking
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.protocol import Step

if TYPE_CHECKING:
    from tidegauge.checker._core.prove.induction import Dropped, InductionCertificate

_MAX_FALSE_LEMMAS_SHOWN = 5


def explain_failed_step(check: BoundedCheck) -> None:
    """Record where induction failed. If the rest of the check may take minutes, also show the user a CTI at once."""
    cause = _find_root_cause(check)
    # This is the same certificate in which the cause was just found. The check keeps it with its last proof attempt.
    certificate = check.compute_once(InductionAttempt).certificate
    if cause is None or certificate is None:
        return
    check.update_notes(failure=_describe_failure(check, cause))
    # If the model is small and no proof is required, a search will soon decide it, so a CTI is not worth its cost.
    if check.exceeds_short_search or check.needs_proof:
        record_review(check, certificate)


def is_machine(check: BoundedCheck) -> bool:
    """Return whether the user checks an edited copy of a shipped one-file model."""
    return check.edits is not None


def record_review(check: BoundedCheck, certificate: InductionCertificate) -> None:
    """Record and show the start of what `tidegauge lemmas` would print.

    The review has a problem for each needed predicate that is not proved: a run refutes it, or a step breaks it.
    """
    from tidegauge.checker._core.prove.circuit import TooWide
    from tidegauge.checker._core.results.certify.review import FailureKind
    from tidegauge.checker._decide.methods.review import review_failed_proof

    review_lines: list[str] = []
    with suppress(TooWide), prints_aside():  # there is no review if a number has too many values for the SAT encoding
        # A user's lemmas about past epochs are tried on a copy of the model that records those. Review that proof then.
        reviewed_check, reviewed_certificate = with_all_user_lemmas(check, certificate)
        proof_review = review_failed_proof(reviewed_check, reviewed_certificate)
        # Note the lemmas that come with tidegauge, and that a run of the edited model makes false.
        false_shipped_lemmas = tuple(
            problem.name
            for problem in proof_review.unproved_claims
            if problem.failure_kind is FailureKind.FALSE and not problem.is_user_written
        )
        check.update_notes(false_lemmas=false_shipped_lemmas)
        for problem in proof_review.unproved_claims:
            if cti := problem.counterexample():  # use the first problem that has a CTI
                predicate_name = cti.predicate.name if cti.predicate else "that every value is in its domain"
                sentence = _describe_failed_step(check, cti.step, predicate_name, false_shipped_lemmas)
                check.update_notes(failure=sentence, counterexample=cti)
                break
        review_lines = [*proof_review.format_lines(max_claims=1)]  # the other problems are only named
        if check.spec and is_machine(check):
            command = checking(check.spec).replace(" check ", " lemmas ", 1)
            review_lines.append(f"To see every step that breaks the proof: {command}")
            # `is_reviewed` tells the report that these lines already show the CTI, so that it prints no second one.
            check.update_notes(to_write=tuple(review_lines), is_reviewed=True)
        else:
            # The report gets its CTI from `record_final_cti`, so keep only the lemmas that are false.
            false_claims = tuple(problem for problem in proof_review.unproved_claims if problem.run)
            false_lines = replace(proof_review, unproved_claims=false_claims).format_lines(_MAX_FALSE_LEMMAS_SHOWN)
            check.update_notes(to_write=tuple(false_lines))
    for line in (check.notes.failure, *review_lines, "Looking for a bug and for lemmas."):
        report_interim_result(check.clock.observer, line)


def record_final_cti(check: BoundedCheck) -> None:
    """Record the CTI that the final report shows.

    Prefer the CTI that the lemma learner has found nearest to a reachable state. Without that, record a minimised CTI.
    """
    if cause := _find_root_cause(check):
        from tidegauge.checker._core.results.certify.diagnosis import counterexample

        learning = check.compute_once(LemmaLearning)
        nearest_failure = learning.learner and learning.learner.most_plausible_cti()
        learning.learner = None  # a search may need its memory
        cause = nearest_failure or cause
        with check.clock.phase("minimising"):
            # The learner's state is kept as it is, since it was chosen for being near a reachable state.
            cti = counterexample(check.full_protocol, cause, _as_it_is=nearest_failure is not None)
        check.update_notes(failure=_describe_failure(check, cause), counterexample=cti)


def _find_root_cause(check: BoundedCheck) -> Dropped | None:
    """Return the dropped predicate with which the failure began, from the certificate."""
    if (certificate := latest_certificate(check)) is None:
        return None
    from tidegauge.checker._core.results.certify.diagnosis import root_cause

    return root_cause(certificate, check.full_protocol.lemmas, check.invariants_to_prove)


def _describe_failure(check: BoundedCheck, cause: Dropped) -> str:
    """Say why there is no proof. If sampling has met a model error, keep the sentence about that error."""
    if check.has_model_error:
        return check.notes.failure
    if cause.step is None:
        return f"Induction fails: {cause.name} is false initially."
    # Some predicates are named by a clause, such as "elect is never enabled".
    is_a_clause = cause.name[0].islower() and " " in cause.name
    subject = f"that {cause.name}" if is_a_clause else cause.name
    return _describe_failed_step(check, check.full_protocol.steps[cause.step], subject, check.notes.false_lemmas)


def _describe_failed_step(check: BoundedCheck, step: Step, subject: str, false_lemmas: tuple[str, ...]) -> str:
    text = f"Induction fails: {step_text(check.full_protocol, step)} is not shown to preserve {subject}."
    if false_lemmas:
        text += f" A run refutes {listed(false_lemmas)}."
    return text
