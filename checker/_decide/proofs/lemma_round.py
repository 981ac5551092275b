"""Implements `tidegauge lemmas`, which gives quick feedback to a user who is writing an inductive proof by hand.

The user edits the lemmas and runs the command, round after round. Each `LemmaRound` has a counterexample, a proof, or a
review that says which lemmas are false and which steps break the others. Unlike `certify`, the command never runs the
slow lemma learner.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from tidegauge.checker._base.limits import reason_of
from tidegauge.checker._base.observer import Clock, Observer
from tidegauge.checker._core.results.certify.round import LemmaRound
from tidegauge.checker._decide.groups.spec_variants import BOUNDS_ERRORS
from tidegauge.checker._decide.methods.action_coverage import is_user_defined
from tidegauge.checker._decide.methods.guessing import with_all_user_lemmas
from tidegauge.checker._decide.methods.induction import InductionAttempt, find_dropped_lemmas
from tidegauge.checker._decide.methods.review import review_failed_proof
from tidegauge.checker._decide.plans import certify as plans
from tidegauge.checker._decide.proofs.claims import for_proof
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.symbolic import fixed_fault_counts
from tidegauge.checker.spec.proof import COUNTS, SIZES
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.model.errors import UsageError


def run_lemma_round(spec: Spec, options: Options, observer: Observer, may_guess: bool = False) -> LemmaRound:
    """Try to prove the invariants with the handwritten lemmas and, if `may_guess` is set, with lemmas from templates.

    Handwritten lemmas may be inductive by an accident of small bounds, so their proof is repeated with larger bounds.
    """
    # `progress` names the temporal properties, which induction cannot prove.
    invariant_names = tuple(name for name in spec.invariants if name not in spec.vocabulary().progress)
    if not invariant_names or spec.unbounded:
        raise UsageError("lemmas needs an invariant, and a number for each bound", instead="Use tidegauge check")
    spec = replace(spec, invariants=invariant_names)
    clock = options.clock(observer)
    base_round = _try_proof(spec, options, clock, may_guess)
    if not base_round.is_proved or base_round.guesses:
        return base_round
    # Raise the bounds on logs, records and epochs (`SIZES`), and on crashes and losses (`COUNTS`). A bound of 0 stays,
    # and so do the crashes and losses that the user has stated.
    bounds_to_raise = (
        name for name in (*SIZES, *COUNTS) if spec.used_bounds().get(name) and name not in fixed_fault_counts(spec)
    )
    if larger_bounds := {name: spec.all_bounds()[name] + 1 for name in bounds_to_raise}:
        # If the model or the solver refuses the larger bounds, the first proof stands.
        with suppress(*BOUNDS_ERRORS), sized_for_proofs():
            return replace(_try_proof(spec._resized(larger_bounds), options, clock, may_guess=False), smaller_spec=spec)
    return base_round


def _try_proof(spec: Spec, options: Options, clock: Clock, may_guess: bool) -> LemmaRound:
    """Return a counterexample, a proof, or else the review of the failed proof."""
    try:
        check = for_proof(spec, options, clock)
        check.run_plan(plans.LEMMA_ROUND_WITH_GUESSES if may_guess else plans.LEMMA_ROUND)
        # A plan catches Ctrl-C or a resource limit, and saves it in `limit`.
        if check.limit:
            raise check.limit
        # The certificate of the plan's attempt at induction says which lemmas were proved, and which were dropped.
        certificate = check.compute_once(InductionAttempt).certificate
        if check.violated_invariants or certificate is None:
            return LemmaRound(spec, violation=next(map(check.trace_to, check.violated_invariants), None))
        # Lemmas that use history variables are proved in a separate check, and the feedback must include them.
        full_check, certificate = with_all_user_lemmas(check, certificate)
        if not check.unproved_invariants:
            if check.notes.guesses:
                return LemmaRound(spec, is_proved=True, guesses=check.notes.guesses)
            # The proof did without these lemmas, but the user should hear of any of their own that failed.
            dropped_lemmas = find_dropped_lemmas(full_check, certificate)
            return LemmaRound(
                spec, is_proved=True, unproved=tuple(lemma.name for lemma in dropped_lemmas if is_user_defined(lemma))
            )
        with prints_aside():
            proof_review = review_failed_proof(full_check, certificate)
        # The review's search for false lemmas may have refuted an invariant.
        violations = (
            problem.run for problem in proof_review.unproved_claims if problem.run and problem.name in spec.invariants
        )
        return LemmaRound(spec, review=proof_review, violation=next(violations, None), has_guessed=may_guess)
    except KeyboardInterrupt as interruption:
        return LemmaRound(spec, stopped=reason_of(interruption))
