"""Reviews a failed induction. Nothing here is evidence."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import cache, partial

from tidegauge.checker._core.prove.induction import IN_DOMAINS, Dropped, InductionCertificate
from tidegauge.checker._core.prove.support import Support, unlike_steps
from tidegauge.checker._core.results.certify.diagnosis import counterexample
from tidegauge.checker._core.results.certify.review import Fate, Review, Setback
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.methods.actions import custom_actions
from tidegauge.checker._decide.methods.replayer import without_needless_steps
from tidegauge.checker._heuristics.learn.refutation import refuted
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.model.language.expr import TRUE
from tidegauge.model.language.protocol import Predicate


def _is_own(claim: Predicate) -> bool:
    return bool(claim.place and not claim.place.is_ours)


def review(check: BoundedCheck, given: InductionCertificate) -> Review:
    """Assumes every claim that no run refutes. The user's own lemmas count as needed. Raises `TooWide`."""
    whole, edits = check.whole, traits_of(check.spec.protocol_source).edits() if check.spec else None
    lost = sorted((each for each in whole.lemmas if each.name not in given.names), key=lambda each: not _is_own(each))
    goals = [each for each in check.protocol.invariants if each.name not in given.names]
    with check.clock.phase("looking for false lemmas"):
        false = {run.predicate.name: run for run in refuted(whole, [*lost, *goals], given, check.options.kept())}
    claims, edited = [e for e in lost if e.name not in false], edits.actions() if edits else custom_actions(whole)
    new = edits.new_actions() if edits else edited
    with check.clock.phase("finding what the invariants need"), Support(whole, given, claims) as support:
        for each in filter(_is_own, claims):
            support.need(each)
        unimplied = [each for each in goals if each.name in false or not support.follows(each)]
        for each in (each for each in unimplied if each.name not in false):
            support.need(each)
        support.close(sorted(unlike_steps(whole, given), key=lambda e: (e.action not in new, e.action not in edited)))
        wrong = [each for each in lost if each.name in false]
        missed = {each.name for failure in support.broken for each in support.excusing(failure, wrong)}
    wanted = [each for each in (*goals, *wrong) if each.name in false and (each.name in missed or _is_own(each))]
    wanted += (each for each in goals if each.name in false and each not in wanted)
    setbacks = [_setback(check, each, false.get(each.name), support.broken) for each in (*wanted, *support.needed)]
    if escapes := [each for each in support.broken if each.name == IN_DOMAINS]:
        setbacks.append(_broken(check, Setback(IN_DOMAINS, "", True, Fate.BROKEN), escapes))
    setbacks.sort(key=lambda each: (not each.is_own, [*Fate].index(each.fate), set(edited).isdisjoint(each.actions)))
    unneeded = tuple(each.name for each in lost if all(each.name != one.name for one in setbacks))
    found = Review(not unimplied, tuple(setbacks), unneeded, false)
    return replace(found, history=edits.history) if edits else found


def _setback(check: BoundedCheck, claim: Predicate, run: Trace | None, broken: Sequence[Dropped]) -> Setback:
    found = Setback(claim.name, claim.summary, _is_own(claim), Fate.LOST)
    if run:
        found = replace(found, fate=Fate.FALSE, run=without_needless_steps(run))
    elif failures := [each for each in broken if each.name == claim.name]:
        found = _broken(check, found, failures)
    edits = traits_of(check.spec.protocol_source).edits() if check.spec else None
    is_kafkas = found.fate is not Fate.LOST and not found.is_own
    return replace(found, terms=tuple(edits.terms_in(claim.name))) if edits and is_kafkas else found


def _broken(check: BoundedCheck, found: Setback, failures: Sequence[Dropped]) -> Setback:
    edits = traits_of(check.spec.protocol_source).edits() if check.spec else None
    minimal = partial(counterexample, check.whole, failures[0], _preferring=edits.plain_history() if edits else TRUE)
    actions = tuple(check.whole.steps[each.step or 0].action for each in failures)
    return replace(found, fate=Fate.BROKEN, actions=actions, counterexample=cache(minimal))
