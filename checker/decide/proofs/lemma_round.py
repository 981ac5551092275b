"""Implements `tidegauge lemmas`, which gives quick feedback to a user who is writing an inductive proof by hand.

Suppose that a user adds a message to a model, and the proof fails. The command's review says which helper invariants
(lemmas) are false, and which steps break the others. The user writes a lemma about the message and runs the command
again, round after round, until it gives a proof or a run that violates an invariant.

Unlike `certify`, the command never runs the slow lemma learner. On request it guesses lemmas from templates, and prints
them for the user to paste.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from typing import Final

from tidegauge.checker.base.limits import reason_of
from tidegauge.checker.base.observer import Clock, Observer
from tidegauge.checker.base.verdict import InconclusiveReason, ReasonKind, Stopped, Verdict
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.spec_variants import BOUNDS_ERRORS
from tidegauge.checker.core.result.certify.round import LemmaRound
from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.core.result.findings import Findings, attach_declarations
from tidegauge.checker.core.result.meaning import caveats_of
from tidegauge.checker.core.result.outcome import InvariantOutcome, unfinished
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.decide.plans import certify as plans
from tidegauge.checker.decide.proofs.claims import for_proof
from tidegauge.checker.decide.proofs.harsher import search_harsher_versions
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.methods.action_coverage import is_user_defined
from tidegauge.checker.methods.guessing import with_all_user_lemmas
from tidegauge.checker.methods.induction import InductionAttempt, find_dropped_lemmas
from tidegauge.checker.methods.lemma_review import review_failed_proof
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import COUNTS, SIZES
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.checker.spec.symbolic import fixed_fault_counts
from tidegauge.model.errors import UsageError

_MAX_FAILURES_SHOWN: Final = 4


def run_lemma_round(
    spec: Spec, options: Options, observer: Observer, may_guess: bool = False, needs_examples: bool = False
) -> Result:
    """Try to prove the invariants with the handwritten lemmas and, if `may_guess` is set, with lemmas from templates.

    Handwritten lemmas may be inductive by an accident of small bounds, so their proof is repeated with larger bounds.
    The repeat uses only the lemmas in the user's files, so a proof that needs guesses is not repeated. With
    `needs_examples`, every broken claim gets a counterexample to induction, and not only those that the report shows.
    """
    # `progress` names the temporal properties, which induction cannot prove.
    invariant_names = tuple(name for name in spec.invariants if name not in spec.vocabulary().progress)
    if not invariant_names or spec.unbounded:
        raise UsageError("lemmas needs an invariant, and a number for each bound", instead="Use tidegauge check")
    spec = replace(spec, invariants=invariant_names)
    clock = options.clock(observer)
    base_round = _try_proof(spec, options, clock, may_guess, needs_examples)
    if base_round.verdict is Verdict.HOLDS:
        base_round = _try_harsher_versions(base_round, options, observer)
    if base_round.verdict is not Verdict.HOLDS or base_round.outcome._account.guesses:
        return base_round
    # Raise the bounds on logs, records and epochs (`SIZES`), and on crashes and losses (`COUNTS`). A bound of 0 stays,
    # and so do the crashes and losses that the user has stated.
    bounds_to_raise = (
        name for name in (*SIZES, *COUNTS) if spec.used_bounds().get(name) and name not in fixed_fault_counts(spec)
    )
    if larger_bounds := {name: spec.all_bounds()[name] + 1 for name in bounds_to_raise}:
        # A proof stores no states, so `sized_for_proofs` raises the limit on their size. If the model or the solver
        # still refuses the larger bounds, the first proof stands.
        with suppress(*BOUNDS_ERRORS), sized_for_proofs():
            larger_round = _try_proof(spec._resized(larger_bounds), options, clock, False, needs_examples)
            return replace(
                larger_round, lemma_round=replace(larger_round.lemma_round or LemmaRound(), smaller_spec=spec)
            )
    return base_round


def _try_proof(spec: Spec, options: Options, clock: Clock, may_guess: bool, needs_examples: bool) -> Result:
    """Return a counterexample, a proof, the review of a failed proof, or the limit that has stopped the attempt."""
    try:
        check = for_proof(spec, options, clock)
        # Replay the counterexamples of known bugs and, if none applies, try induction. The results stay in `check`.
        check.run_plan(plans.LEMMA_ROUND_WITH_GUESSES if may_guess else plans.LEMMA_ROUND)
        if check.limit:  # Ctrl-C or a resource limit, which `run_plan` has caught
            raise check.limit
        lemma_round = replace(_review_round(check, needs_examples), has_guessed=may_guess)
        verdicts = {invariant.name: check.verdict(invariant) for invariant in check.protocol.invariants}
        # The review's search for false lemmas may have refuted an invariant.
        for claim in lemma_round.review.unproved_claims if lemma_round.review else ():
            if claim.run and claim.name in verdicts:
                verdicts[claim.name] = InvariantOutcome(claim.name, Verdict.VIOLATED, claim.run)
        outcome = replace(unfinished((), Stopped.SETTLED), invariants=(*verdicts.values(),), _account=check.notes)
    except KeyboardInterrupt as interruption:
        lemma_round = LemmaRound()
        outcome = unfinished(spec.invariants, reason_of(interruption))
    with sized_for_proofs():
        terms = [*get_edits(spec).as_written()._terms] if spec._is_machine else []
        findings = Findings(tuple(caveats_of(spec)))
    return Result(spec, outcome, findings, lemma_round=replace(lemma_round, restated_terms=terms))


def _try_harsher_versions(result: Result, options: Options, observer: Observer) -> Result:
    """The lemmas are about the design as it is written, and `check` may still refute it, as with a lost response."""
    spec = result.spec
    try:
        with sized_for_proofs():
            outcome = search_harsher_versions(spec, spec.invariants, options, observer).build_outcome()
    except KeyboardInterrupt as interruption:
        outcome = unfinished(spec.invariants, reason_of(interruption))
    if problem := attach_declarations(spec, outcome._search_findings).text(FindingKind.OPEN):
        outcome = outcome.with_reason(InconclusiveReason(ReasonKind.REQUEST, problem))
    if outcome.verdict is Verdict.HOLDS:
        return result
    return replace(result, spec=outcome._spec or spec, outcome=outcome, lemma_round=LemmaRound())


def _review_round(check: BoundedCheck, needs_examples: bool) -> LemmaRound:
    # The certificate says which lemmas induction has proved. It is None if a counterexample came before induction.
    certificate = check.compute_once(InductionAttempt).certificate
    if check.violated_invariants or certificate is None:
        return LemmaRound()
    # Lemmas about past epochs are proved in a second check, whose model records the past. That check passes its
    # proof of the invariants back to `check`, but only it knows what became of each lemma.
    lemma_check, certificate = with_all_user_lemmas(check, certificate)
    if not check.unproved_invariants:
        # The proof did without these lemmas, but the user should hear of any of their own that failed.
        dropped_lemmas = () if check.notes.guesses else find_dropped_lemmas(lemma_check, certificate)
        return LemmaRound(unproved=tuple(lemma.name for lemma in dropped_lemmas if is_user_defined(lemma)))
    with prints_aside(), sized_for_proofs():  # keeps whatever the user's code prints out of the report
        review = review_failed_proof(lemma_check, certificate)
        examples = {claim.name: claim.counterexample() for claim in review.unproved_claims if needs_examples}
        return LemmaRound(review=review, review_lines=[*review.format_lines(_MAX_FAILURES_SHOWN)], examples=examples)
