"""One round of writing a proof: induction with the written lemmas, and a review if that fails."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from tidegauge.checker._base.limits import reason_of
from tidegauge.checker._base.observer import Clock, Observer
from tidegauge.checker._core.results.certify.round import Round
from tidegauge.checker._decide.groups.other_bounds import TOO_LARGE
from tidegauge.checker._decide.methods.induction import Proof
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
    """Lemmas may be inductive by an accident of small bounds, so a proof is repeated with each of them one larger."""
    safety = tuple(name for name in spec.invariants if name not in spec.vocabulary().progress)
    if not safety or spec.unbounded:
        raise UsageError("lemmas needs an invariant, and a number for each bound", instead="Use tidegauge check")
    spec, clock = replace(spec, invariants=safety), options.clock(observer)
    first = _at_its_bounds(spec, options, clock, guesses)
    raised = (name for name in (*SIZES, *COUNTS) if spec.used_bounds().get(name) and name not in kept_counts(spec))
    if first.is_proved and not first.guesses and (larger := {name: spec.all_bounds()[name] + 1 for name in raised}):
        with suppress(*TOO_LARGE), sized_for_proofs():
            return replace(_at_its_bounds(spec._resized(larger), options, clock, False), first=spec)
    return first


def _at_its_bounds(spec: Spec, options: Options, clock: Clock, guesses: bool) -> Round:
    try:
        check = for_proof(spec, options, clock)
        plan = plans.LEMMA_ROUND_WITH_GUESSES if guesses else plans.LEMMA_ROUND
        if limit := check.run_plan(plan).limit:
            raise limit
        given = check.shared(Proof).certificate
        if check.refuted or given is None:
            return Round(spec, violation=next(map(check.trace_to, check.refuted), None))
        if not check.unproved:
            own = (each.name for each in check.whole.lemmas if each.place and not each.place.is_ours)
            unproved = () if check.account.guesses else tuple(name for name in own if name not in given.names)
            return Round(spec, True, unproved=unproved, guesses=check.account.guesses)
        with prints_aside():
            found = review(check, given)
        runs = (each.run for each in found.setbacks if each.run and each.name in spec.invariants)
        return Round(spec, review=found, violation=next(runs, None), has_guessed=guesses)
    except KeyboardInterrupt as interruption:
        return Round(spec, stopped=reason_of(interruption))
