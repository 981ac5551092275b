"""The plans of a spec that leaves its bounds to the checker, and their `Outcome`."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from tidegauge.checker._decide.bounded import at_own_bounds, needing_search
from tidegauge.checker._decide.checklist import Stages, announced
from tidegauge.checker._decide.outcomes import outcome_of
from tidegauge.checker._decide.plans import FIRST_LOOK, Command
from tidegauge.checker._decide.sizes.growth import (
    all_sizes_induction,
    first_search,
    larger_bounds,
    past_thresholds,
    small_induction,
    small_learning,
    with_few_replicas,
)
from tidegauge.checker._decide.sizes.liveness import liveness
from tidegauge.checker._decide.sizes.question import LIMITS, Question
from tidegauge.checker._decide.with_recovery import meanwhile, rehearse
from tidegauge.checker.limits import reason_of
from tidegauge.checker.observer import Clock
from tidegauge.checker.options import AUTO, QUICK, SEARCH, Options
from tidegauge.checker.outcome import InvariantOutcome, Outcome, unfinished
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import SIZELESS
from tidegauge.checker.text import listed
from tidegauge.checker.verdict import Stopped, Verdict

ALL_SIZES: Final = (
    first_search,
    past_thresholds,
    liveness,
    small_induction,
    all_sizes_induction,
    larger_bounds,
    small_learning,
)
#: Before a bounded verdict for which the user has limited no log.
LONGER_LOGS: Final = (first_search, with_few_replicas)


def at_chosen_bounds(spec: Spec, options: Options, clock: Clock, command: Command) -> Outcome:
    """Given bounds, a query or another method ask for a bounded verdict. Liveness has small bounds of its own,
    unless it is all that is asked of given ones."""
    progress = [name for name in spec.invariants if name in spec.vocabulary().progress]
    safety = [name for name in spec.invariants if name not in progress]
    question = Question(spec, safety, progress, options, clock, command)
    if not (safety or spec.queries):
        is_free = spec.method == SIZELESS or spec._is_unsized
        return _live(question.pursue([liveness])) if is_free else at_own_bounds(spec, options, clock, command)
    is_plain = not (spec.queries or options.method or needing_search(options))
    if is_plain and spec.method == SIZELESS:
        helps = options.cache and options.workers > 1 + len(command.later)  # a later stage has a worker already
        with meanwhile(rehearse, replace(spec, invariants=tuple(safety)), options, helps):
            return _outcome(question.pursue(announced(ALL_SIZES, clock.observer, _stages(question), command.later)))
    if is_plain and spec._is_unsized and (question.pursue(LONGER_LOGS).is_refuted or question.limit):
        return _outcome(question)
    return _bounded(question, is_plain and command.may_stop_early and not (spec.unbounded or spec._is_unsized))


def _stages(question: Question) -> Stages:
    live = f"{listed(question.progress)} at small bounds", lambda: _live(question).verdict is Verdict.HOLDS
    return {
        first_search: ("No short counterexample", lambda: not question.is_refuted),
        **({liveness: live} if question.progress else {}),
        small_induction: ("Proof at small bounds", lambda: question.small and not question.small.unproved),
        all_sizes_induction: ("Proof for all sizes, or a deep counterexample", lambda: not question.is_open),
    }


def _live(question: Question) -> Outcome:
    nothing = (InvariantOutcome(name, Verdict.INCONCLUSIVE, is_about_runs=True) for name in question.progress)
    stopped = reason_of(question.limit) if question.limit else Stopped.REFUTED
    return question.live or replace(unfinished((), stopped), invariants=tuple(nothing))


def _bounded(question: Question, looks_first: bool) -> Outcome:
    spec, look = replace(question.spec, invariants=tuple(question.safety), method=QUICK), replace(question)
    look.pursue([lambda _: look.from_fewest_replicas(spec, FIRST_LOOK, SEARCH)] * looks_first)
    if look.last and look.is_refuted:
        outcome = outcome_of(look.last, QUICK)
    elif look.limit:
        outcome = unfinished(spec.invariants, reason_of(look.limit))
    else:
        outcome = at_own_bounds(spec, question.options, question.clock, question.command)
    if not question.progress:
        return outcome
    stopped = outcome.explored.stopped
    live = (
        unfinished(question.progress, stopped) if stopped and stopped in LIMITS else _live(question.pursue([liveness]))
    )
    reasons = (*outcome.reservations, *(each for each in live.reasons if each not in outcome.reasons))
    shown = live if live.verdict is Verdict.VIOLATED and outcome.verdict is not Verdict.VIOLATED else outcome
    return replace(outcome, invariants=(*outcome.invariants, *live.invariants), reservations=reasons, _spec=shown._spec)


def _outcome(question: Question) -> Outcome:
    """The verdicts are the question's. The counts, witnesses and idle actions are those of one inquiry."""
    spec, live, safety = question.spec, _live(question), question.verdicts
    verdicts = {each.verdict for each in (*safety, *live.invariants)}
    inquiry = question.last if question.is_refuted or question.is_open else question.small
    extent = live if live.verdict is Verdict.VIOLATED or not inquiry else outcome_of(inquiry, AUTO)
    exercises = {each.name: each.exercise for each in extent.invariants if not question.is_open}
    stopped, advice = extent.explored.stopped, ""
    if verdicts != {Verdict.HOLDS}:
        early = Stopped.REFUTED if Verdict.VIOLATED in verdicts else Stopped.SOME_SIZES
        stopped = early if Verdict.INCONCLUSIVE in verdicts else Stopped.SETTLED
    if stopped is Stopped.SOME_SIZES:
        why = question.obstacle if question.is_open else f"A limit stopped the check of {listed(question.progress)}."
        advice = f"{question.covered()} {'' if question.limit and reason_of(question.limit) in LIMITS else why}".strip()
        extent = replace(unfinished((), stopped), _account=extent._account)
    shown = extent._spec if extent._spec and Verdict.VIOLATED in verdicts else replace(spec, unbounded=question.lifted)
    return replace(
        extent,
        explored=replace(extent.explored, stopped=reason_of(question.limit) if question.limit else stopped),
        invariants=(*(replace(each, exercise=exercises.get(each.name)) for each in safety), *live.invariants),
        phases=question.clock.seconds,
        method=SIZELESS,
        _spec=replace(shown, invariants=spec.invariants, expect=spec.expect),
        _advice=advice,
    )
