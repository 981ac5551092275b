"""One round of writing a proof: induction with the written lemmas, and a review if that fails."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from tidegauge.checker._base.limits import reason_of
from tidegauge.checker._base.observer import Clock, Observer
from tidegauge.checker._core.results.certify.round import Round
from tidegauge.checker._decide.groups.other_bounds import TOO_LARGE
from tidegauge.checker._decide.methods.actions import is_users
from tidegauge.checker._decide.methods.guessing import as_written
from tidegauge.checker._decide.methods.induction import Proof, lost_lemmas
from tidegauge.checker._decide.methods.review import review
from tidegauge.checker._decide.plans import certify as plans
from tidegauge.checker._decide.proofs.claims import for_proof
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.symbolic import kept_counts
from tidegauge.checker.spec.proof import COUNTS, SIZES
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.model.errors import UsageError


def lemma_round(spec: Spec, options: Options, observer: Observer, guesses: bool = False) -> Round:
    """Try to prove the invariants with the written lemmas, and with guessed ones if `guesses` is set.

    Lemmas may be inductive by an accident of small bounds, so a proof is repeated with each bound one larger."""
    safety = tuple(name for name in spec.invariants if name not in spec.vocabulary().progress)
    if not safety or spec.unbounded:
        raise UsageError("lemmas needs an invariant, and a number for each bound", instead="Use tidegauge check")
    spec = replace(spec, invariants=safety)
    clock = options.clock(observer)
    first = _at_its_bounds(spec, options, clock, guesses)
    if not first.is_proved or first.guesses:
        return first
    # A bound of 0 stays, and so do the crashes and losses that the user has stated.
    raised = (name for name in (*SIZES, *COUNTS) if spec.used_bounds().get(name) and name not in kept_counts(spec))
    if larger := {name: spec.all_bounds()[name] + 1 for name in raised}:
        with suppress(*TOO_LARGE), sized_for_proofs():
            return replace(_at_its_bounds(spec._resized(larger), options, clock, guesses=False), first=spec)
    return first


def _at_its_bounds(spec: Spec, options: Options, clock: Clock, guesses: bool) -> Round:
    """Return a counterexample, a proof, or else the review of the failed proof."""
    try:
        check = for_proof(spec, options, clock)
        check.run_plan(plans.LEMMA_ROUND_WITH_GUESSES if guesses else plans.LEMMA_ROUND)
        if check.limit:
            raise check.limit
        certificate = check.shared(Proof).certificate
        if check.refuted or certificate is None:
            return Round(spec, violation=next(map(check.trace_to, check.refuted), None))
        written, certificate = as_written(check, certificate)  # with the lemmas that read the history too
        if not check.unproved:
            if check.account.guesses:
                return Round(spec, is_proved=True, guesses=check.account.guesses)
            lost = lost_lemmas(written, certificate)
            return Round(spec, is_proved=True, unproved=tuple(each.name for each in lost if is_users(each)))
        with prints_aside():
            reviewed = review(written, certificate)
        # The review's search for false claims may have refuted an invariant.
        runs = (each.run for each in reviewed.setbacks if each.run and each.name in spec.invariants)
        return Round(spec, review=reviewed, violation=next(runs, None), has_guessed=guesses)
    except KeyboardInterrupt as interruption:
        return Round(spec, stopped=reason_of(interruption))
