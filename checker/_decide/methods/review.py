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


def review(check: BoundedCheck, certificate: InductionCertificate) -> Review:
    """Find the lemmas that the invariants need, and say what has become of each. Raises `TooWide`.

    It assumes every claim that no run refutes. The user's own lemmas always count as needed."""
    protocol = check.whole
    edits = check.edits
    lost = sorted(lost_lemmas(check, certificate), key=lambda each: not is_users(each))
    goals = [each for each in check.protocol.invariants if each.name not in certificate.names]
    with check.clock.phase("looking for false lemmas"):
        refutations = {run.predicate.name: run for run in refuted(protocol, [*lost, *goals], certificate, check.cache)}
    assumed = [each for each in lost if each.name not in refutations]
    false_lemmas = [each for each in lost if each.name in refutations]
    false_goals = [each for each in goals if each.name in refutations]
    edited = edits.actions() if edits else custom_actions(protocol)
    new = edits.new_actions() if edits else edited

    # `support.need` adds a claim to those that must be proved, and `follows` asks if a goal follows from the lemmas.
    # `close` then adds what those need in turn, and collects in `broken` the steps that break one even so.
    with check.clock.phase("finding what the invariants need"), Support(protocol, certificate, assumed) as support:
        for each in filter(is_users, assumed):
            support.need(each)
        unimplied = [each for each in goals if each.name in refutations or not support.follows(each)]
        for each in unimplied:
            if each.name not in refutations:
                support.need(each)
        # Each action is reported by its first step that fails, up to symmetry. An odd step, such as a broker's fetch
        # from itself, therefore comes last. New actions go first, and then edited ones.
        steps = sorted(unlike_steps(protocol, certificate), key=lambda step: names_twice(protocol, step))
        support.close(sorted(steps, key=lambda step: (step.action not in new, step.action not in edited)))
        # A false lemma matters only if it would have ruled out a failure.
        helpful = {each.name for failure in support.broken for each in support.excusing(failure, false_lemmas)}

    # Of the false claims, show those that matter, the user's own, and every invariant.
    shown = [each for each in (*false_goals, *false_lemmas) if each.name in helpful or is_users(each)]
    shown += (each for each in false_goals if each not in shown)
    setbacks = [_setback(check, each, refutations.get(each.name), support.broken) for each in (*shown, *support.needed)]
    if model_errors := [each for each in support.broken if each.name == IN_DOMAINS]:
        setbacks.append(_broken(check, Setback(IN_DOMAINS, "", is_own=True, fate=Fate.BROKEN), model_errors))

    def urgency(setback: Setback) -> tuple[bool, int, bool]:
        """The user's own claims come first. Within each fate, those that an edited action breaks do."""
        return not setback.is_own, [*Fate].index(setback.fate), set(edited).isdisjoint(setback.actions)

    setbacks.sort(key=urgency)
    named = {each.name for each in setbacks}
    unneeded = tuple(each.name for each in lost if each.name not in named)
    result = Review(not unimplied, tuple(setbacks), unneeded, refutations)
    return replace(result, history=edits.history, edits=edits) if edits else result


def _setback(check: BoundedCheck, claim: Predicate, run: Trace | None, broken: Sequence[Dropped]) -> Setback:
    """Say whether a claim is refuted by the run, broken by a step, or only lost with the lemmas that it needs."""
    setback = Setback(claim.name, claim.summary, is_users(claim), Fate.LOST)
    if run:
        setback = replace(setback, fate=Fate.FALSE, run=without_needless_steps(run))
    elif failures := [each for each in broken if each.name == claim.name]:
        setback = _broken(check, setback, failures)
    else:
        return setback
    if check.edits and not setback.is_own:  # the user may restate the terms of a shipped lemma
        return replace(setback, terms=tuple(check.edits.terms_in(claim.name)))
    return setback


def _broken(check: BoundedCheck, setback: Setback, failures: Sequence[Dropped]) -> Setback:
    """Add the actions that break the claim, and a counterexample to induction that is made only if it is shown."""
    minimal = partial(_least_trivial, check, failures)
    # Each of these failures has a step, so `or 0` is only for the type checker.
    actions = tuple(check.whole.steps[each.step or 0].action for each in failures)
    return replace(setback, fate=Fate.BROKEN, actions=actions, counterexample=cache(minimal))


def _least_trivial(check: BoundedCheck, failures: Sequence[Dropped]) -> InductionCounterexample | None:
    """Minimise the first failure that needs no trivial state, or else the first of all.

    A state is *trivial* if it is plainly unreachable, as when a broker has a message from itself."""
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
