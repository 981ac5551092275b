"""Reviews a failed induction. Nothing here is evidence.

A failed induction drops many lemmas, the *lost* ones, and most of them only because others were dropped. So a review:

1. searches for runs that refute a lost lemma or an invariant, which is then *false*;
2. assumes all the others, and finds those that the invariants need (`prove/support.py`);
3. reports each needed claim that a step breaks even so, which calls for a further lemma.

Each claim that it reports is a `Setback`.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import cache, partial

from tidegauge.checker._core.prove.induction import IN_DOMAINS, Dropped, InductionCertificate
from tidegauge.checker._core.prove.support import Support, unlike_steps
from tidegauge.checker._core.results.certify.diagnosis import counterexample
from tidegauge.checker._core.results.certify.result import InductionCounterexample
from tidegauge.checker._core.results.certify.review import Fate, Review, Setback
from tidegauge.checker._core.results.certify.trivial import names_twice, not_trivial
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.methods.actions import custom_actions, is_users
from tidegauge.checker._decide.methods.induction import lost_lemmas
from tidegauge.checker._decide.methods.replayer import without_needless_steps
from tidegauge.checker._heuristics.learn.refutation import refuted
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.protocol import Predicate


def review(check: BoundedCheck, given: InductionCertificate) -> Review:
    """Find the lemmas that the invariants need, and say what has become of each. Raises `TooWide`.

    It assumes every claim that no run refutes. The user's own lemmas always count as needed."""
    whole = check.whole
    edits = check.edits
    lost = sorted(lost_lemmas(check, given), key=lambda each: not is_users(each))
    goals = [each for each in check.protocol.invariants if each.name not in given.names]
    with check.clock.phase("looking for false lemmas"):
        false = {run.predicate.name: run for run in refuted(whole, [*lost, *goals], given, check.cache)}
    assumed = [each for each in lost if each.name not in false]
    false_lemmas = [each for each in lost if each.name in false]
    false_goals = [each for each in goals if each.name in false]
    edited = edits.actions() if edits else custom_actions(whole)
    new = edits.new_actions() if edits else edited

    with check.clock.phase("finding what the invariants need"), Support(whole, given, assumed) as support:
        for each in filter(is_users, assumed):
            support.need(each)
        unimplied = [each for each in goals if each.name in false or not support.follows(each)]
        for each in unimplied:
            if each.name not in false:
                support.need(each)
        # Each action is reported by its first step that fails, so one that names an actor twice comes last.
        steps = sorted(unlike_steps(whole, given), key=lambda step: names_twice(whole, step))
        support.close(sorted(steps, key=lambda step: (step.action not in new, step.action not in edited)))
        # A false lemma matters only if it would have ruled out a failure.
        missed = {each.name for failure in support.broken for each in support.excusing(failure, false_lemmas)}

    shown = [each for each in (*false_goals, *false_lemmas) if each.name in missed or is_users(each)]
    shown += (each for each in false_goals if each not in shown)
    setbacks = [_setback(check, each, false.get(each.name), support.broken) for each in (*shown, *support.needed)]
    if model_errors := [each for each in support.broken if each.name == IN_DOMAINS]:
        setbacks.append(_broken(check, Setback(IN_DOMAINS, "", True, Fate.BROKEN), model_errors))

    def urgency(setback: Setback) -> tuple[bool, int, bool]:
        """The user's own claims come first. Within each fate, those that an edited action breaks do."""
        return not setback.is_own, [*Fate].index(setback.fate), set(edited).isdisjoint(setback.actions)

    setbacks.sort(key=urgency)
    named = {each.name for each in setbacks}
    unneeded = tuple(each.name for each in lost if each.name not in named)
    found = Review(not unimplied, tuple(setbacks), unneeded, false)
    return replace(found, history=edits.history, edits=edits) if edits else found


def _setback(check: BoundedCheck, claim: Predicate, run: Trace | None, broken: Sequence[Dropped]) -> Setback:
    """Say whether a claim is refuted by the run, broken by a step, or only lost with the lemmas that it needs."""
    found = Setback(claim.name, claim.summary, is_users(claim), Fate.LOST)
    if run:
        found = replace(found, fate=Fate.FALSE, run=without_needless_steps(run))
    elif failures := [each for each in broken if each.name == claim.name]:
        found = _broken(check, found, failures)
    else:
        return found
    if check.edits and not found.is_own:  # the user may restate the terms of a shipped lemma
        return replace(found, terms=tuple(check.edits.terms_in(claim.name)))
    return found


def _broken(check: BoundedCheck, found: Setback, failures: Sequence[Dropped]) -> Setback:
    """Add the actions that break the claim, and a counterexample to induction that is made only if it is shown."""
    minimal = partial(_least_trivial, check, failures)
    actions = tuple(check.whole.steps[each.step or 0].action for each in failures)
    return replace(found, fate=Fate.BROKEN, actions=actions, counterexample=cache(minimal))


def _least_trivial(check: BoundedCheck, failures: Sequence[Dropped]) -> InductionCounterexample | None:
    """Minimise the first failure that needs no trivial state, or else the first of all."""
    preferred = [not_trivial(check.whole)]
    if check.edits:
        preferred.append(check.edits.plain_history())
    first = None
    for each in failures:
        found = counterexample(check.whole, each, _preferring=preferred)
        if found and evaluate(preferred[0], found.before):
            return found
        first = first or found
    return first
