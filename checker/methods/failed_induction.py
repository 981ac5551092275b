"""Explains to the user why an inductive proof has failed. Nothing here affects a verdict.

The user gets a CTI, and a sentence like "Induction fails: write(leader=A) is not shown to preserve Durability."

The prover drops each predicate that it cannot prove, and goes on without it, so one failure often causes many more. Its
result, the certificate, has the proved predicates and a `Dropped` for each other, with the step that broke it. The work
here is to find the failure with which the trouble began.

Three functions write the explanation into the notes of the running `check`, from which the report is made:

1. `explain_failed_step` runs soon after the failure. It reads the sentence (`failure`) off the certificate.
2. `record_review` follows if the user has a long wait ahead. It adds a CTI, and advice on lemmas (`to_write`).
3. `record_final_cti` runs once the automatic search for more lemmas (the learner) has failed too, and picks the CTI for
   the report. It is skipped for a machine if the review already shows a CTI.

A function that records a CTI also rewrites `failure` to match it.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from typing import TYPE_CHECKING

from tidegauge.checker.base.notes import report_interim_result
from tidegauge.checker.base.text import listed
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.diagnostics import InductionFailed
from tidegauge.checker.methods.guessing import with_all_user_lemmas
from tidegauge.checker.methods.induction import InductionAttempt, latest_certificate
from tidegauge.checker.methods.learning import LemmaLearning
from tidegauge.checker.methods.undecided import announce_undecided, describe_obstacle
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.checker.spec.wording import checking
from tidegauge.model.language.calls.wording import name_step
from tidegauge.model.language.protocol import Step

if TYPE_CHECKING:
    from tidegauge.checker.core.prove.induction import Dropped, InductionCertificate

_MAX_PROBLEMS_SHOWN = 5


def explain_failed_step(check: BoundedCheck) -> Iterator[InductionFailed]:
    """Record where induction failed. If the rest of the check may take minutes, also show the user a CTI at once."""
    cause = _find_root_cause(check)
    # `compute_once` returns the check's existing attempt, with the certificate in which the cause was just found.
    certificate = check.compute_once(InductionAttempt).certificate
    if cause is None or certificate is None:
        return
    check.update_notes(failure=_describe_failure(check, cause))
    yield InductionFailed()
    # If the model is small and no proof is required, a search will soon decide it, so a CTI is not worth its cost.
    if check.exceeds_short_search or check.needs_proof:
        record_review(check, certificate)


def is_machine(check: BoundedCheck) -> bool:
    """Return whether the user checks an edited copy of a shipped one-file model."""
    return check.edits is not None


def record_review(check: BoundedCheck, certificate: InductionCertificate) -> None:
    """Find out which unproved predicates stand in the way of the proof, and show the user the first of them.

    Each is a `problem` of the review. Either it is false, as its `run` from an initial state shows, or it may be true
    but a step breaks it in a CTI.
    """
    from tidegauge.checker.core.prove.circuit import TooWide
    from tidegauge.checker.core.result.certify.review import FailureKind
    from tidegauge.checker.methods.lemma_review import review_failed_proof

    review_lines: list[str] = []
    # There is no review if a number is `TooWide` for the SAT encoding. Prints in the user's code go to standard error.
    with suppress(TooWide), prints_aside():
        # A user's lemma may read history variables, which exist only in an extended copy of the model. In that case,
        # review the proof of that copy, since this check lacks the lemma. Otherwise both values stay the same.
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
        if check.spec and check.edits and not check.edits.is_policy:
            # The report shows these lines, which include the CTI, and so gets no second CTI.
            check.update_notes(
                to_write=tuple(proof_review.format_lines(max_claims=1)),  # the other problems are only named
                review_command=checking(check.spec, "lemmas"),
                obstacle=describe_obstacle(proof_review),
                next_step=f"{proof_review.suggest_next_step(has_guessed=True)} For a quick round, run:".lstrip(),
            )
            announce_undecided(check)
            return
        review_lines = [*proof_review.format_lines(_MAX_PROBLEMS_SHOWN)]
        # The report gets its CTI from `record_final_cti`, so keep only the lemmas that are false.
        false_claims = tuple(problem for problem in proof_review.unproved_claims if problem.run)
        false_lines = replace(proof_review, unproved_claims=false_claims).format_lines(_MAX_PROBLEMS_SHOWN)
        check.update_notes(to_write=tuple(false_lines))
    for line in (check.notes.failure, *review_lines, "Looking for a bug and for lemmas."):
        report_interim_result(check.clock.observer, line)


def record_final_cti(check: BoundedCheck) -> Iterator[InductionFailed]:
    """Record the CTI that the final report shows.

    Prefer the CTI that the lemma learner has found nearest to a reachable state. Without that, record a minimised CTI.
    """
    if cause := _find_root_cause(check):
        from tidegauge.checker.core.result.certify.diagnosis import counterexample

        # This only fetches the state of the learning so far. Its `learner` may be None.
        learning = check.compute_once(LemmaLearning)
        nearest_failure = learning.learner and learning.learner.most_plausible_cti()
        learning.learner = None  # a search may need its memory
        cause = nearest_failure or cause
        with check.clock.phase("minimising"):
            # The learner's state is kept as it is, since it was chosen for being near a reachable state.
            cti = counterexample(check.full_protocol, cause, _as_it_is=nearest_failure is not None)
        check.update_notes(failure=_describe_failure(check, cause), counterexample=cti)
        yield InductionFailed()


def _find_root_cause(check: BoundedCheck) -> Dropped | None:
    """Return the dropped predicate with which the failure began, from the certificate."""
    if (certificate := latest_certificate(check)) is None:
        return None
    from tidegauge.checker.core.result.certify.diagnosis import root_cause

    return root_cause(certificate, check.full_protocol.lemmas, check.invariants_to_prove)


def _describe_failure(check: BoundedCheck, cause: Dropped) -> str:
    """Say why there is no proof."""
    # If a sampled state has a model error, such as a value out of range, keep what `sampling.py` has written about it.
    if check.has_model_error:
        return check.notes.failure
    if cause.step is None:
        return f"Induction fails: {cause.name} is false initially."
    # Some predicates are named by a clause, such as "elect is never enabled".
    is_a_clause = cause.name[0].islower() and " " in cause.name
    subject = f"that {cause.name}" if is_a_clause else cause.name
    return _describe_failed_step(check, check.full_protocol.steps[cause.step], subject, check.notes.false_lemmas)


def _describe_failed_step(check: BoundedCheck, step: Step, subject: str, false_lemmas: tuple[str, ...]) -> str:
    text = f"Induction fails: {name_step(check.full_protocol, step)} is not shown to preserve {subject}."
    if false_lemmas:
        return f"A run refutes {listed(false_lemmas)}. {text}"
    return text
