"""Searches at growing bounds, and a proof for all sizes. An invariant holds only by that proof."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Final

from tidegauge.checker._decide.account import Account
from tidegauge.checker._decide.bounded import needing_search
from tidegauge.checker._decide.plans import PROOF_FIRST, STRETCH, VERDICT_ONLY
from tidegauge.checker._decide.sizes.attempts import Attempts
from tidegauge.checker._decide.sizes.proof import SMALL, certify_all_sizes
from tidegauge.checker._internal.notes import tell_so_far
from tidegauge.checker.limits import reason_of
from tidegauge.checker.options import AUTO, QUICK
from tidegauge.checker.outcome import PROOF, InvariantOutcome, Outcome, unfinished
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.meaning import scope_text
from tidegauge.checker.spec._internal.symbolic import lifted_bounds
from tidegauge.checker.spec.proof import COUNTS, SIZELESS, SIZES
from tidegauge.checker.text import agreeing, listed
from tidegauge.checker.verdict import Stopped, Verdict
from tidegauge.model.errors import ModelError

#: Log size, records and epochs. Nearly every wrong policy fails at the first, within this many states.
_FIRST: Final = (3, 4, 5)
_FIRST_STATES: Final = 1_500_000
#: If there is no proof: what a search can finish, and then long logs and many epochs.
_COMPLETE: Final = ((1, 2, 4), (2, 2, 4))
_LARGER: Final = ((8, 9, 3), (5, 6, 4), (3, 5, 7))
_STATES: Final = 10_000_000
_LIMITS: Final = (Stopped.TIME_LIMIT, Stopped.MEMORY_LIMIT, Stopped.INTERRUPTED, Stopped.DISK_FULL)


def at_chosen_bounds(attempts: Attempts) -> Outcome:
    """Given bounds, a query or another method ask for a bounded verdict. Liveness has small bounds of its own,
    unless it is all that is asked of given ones."""
    spec, options = attempts.spec, attempts.options
    progress = spec.vocabulary().progress
    liveness = [name for name in spec.invariants if name in progress]
    safety = [name for name in spec.invariants if name not in liveness]
    if not (safety or spec.queries):
        return attempts.liveness(liveness) if spec.method == SIZELESS else attempts.run(spec, options)
    if spec.method != SIZELESS or spec.queries or options.method or needing_search(options):
        return _bounded(attempts, safety, liveness)
    growth = _Growth(attempts, safety, liveness)
    try:
        last = growth.run()
    except KeyboardInterrupt as interruption:
        last = unfinished((), reason_of(interruption))
    return growth.ended_by(last)


def _bounded(attempts: Attempts, safety: Sequence[str], liveness: Sequence[str]) -> Outcome:
    spec, options = replace(attempts.spec, invariants=tuple(safety), method=QUICK), attempts.options
    is_plain = not (options.method or needing_search(options) or spec.queries or spec.unbounded)
    may_stop = is_plain and attempts.command.may_stop_early
    outcome = attempts.with_fewest_replicas(spec, _FIRST_STATES) if may_stop else None
    if outcome and outcome.verdict is Verdict.VIOLATED:
        outcome = replace(outcome, explored=replace(outcome.explored, stopped=Stopped.FIRST_FOUND), method=QUICK)
    elif not (outcome and outcome.explored.stopped in _LIMITS):
        outcome = attempts.run(spec, options)
    if not liveness:
        return outcome
    stopped = outcome.explored.stopped
    live = unfinished(liveness, stopped) if stopped and stopped in _LIMITS else attempts.liveness(liveness)
    reasons = (*outcome.reservations, *(each for each in live.reasons if each not in outcome.reasons))
    shown = live if live.verdict is Verdict.VIOLATED and outcome.verdict is not Verdict.VIOLATED else outcome
    invariants = (*outcome.invariants, *live.invariants)
    return replace(outcome, invariants=invariants, reservations=reasons, phases=attempts.phases, _spec=shown._spec)


class _Growth:
    """Keeps the best result for each property. An inconclusive one has the bounds at which it is known to hold."""

    def __init__(self, attempts: Attempts, safety: Sequence[str], liveness: Sequence[str]) -> None:
        self._attempts, self._safety, self._liveness, spec = attempts, safety, liveness, attempts.spec
        document = spec.document
        stated = (name for name in COUNTS if ("bounds", name) in document.lines)
        self._kept = {*document.fixed_counts, *(name for name in stated if not document._is_shipped("bounds", name))}
        self._lifted = lifted_bounds(spec, self._kept)
        self._found = {
            name: InvariantOutcome(name, Verdict.INCONCLUSIVE, is_about_runs=name in liveness)
            for name in (*safety, *liveness)
        }
        self._account = Account()
        self._obstacle = "Beyond that, no counterexample was found, and the induction fails."

    def run(self) -> Outcome:
        """The attempt that ends the check: by a counterexample, a limit or the proof."""
        for outcome in self._outcomes():
            self._record(outcome)
            is_settled = all(each.verdict is Verdict.HOLDS for each in self._found.values())
            if is_settled or outcome.verdict is Verdict.VIOLATED or outcome.explored.stopped in _LIMITS:
                return outcome
        return unfinished((), Stopped.SOME_SIZES)

    def _outcomes(self) -> Iterator[Outcome]:
        attempts = self._attempts
        yield attempts.with_fewest_replicas(self._sized(_FIRST), _FIRST_STATES)
        if self._liveness:
            yield attempts.liveness(self._liveness)
        options = replace(attempts.limited(AUTO, _FIRST_STATES), reductions=False)
        yield (small := attempts.run(self._at(SMALL), options, replace(attempts.command, auto=PROOF_FIRST)))
        larger = (attempts.with_fewest_replicas(self._sized(size), _STATES) for size in _LARGER)
        if is_inductive := all(each.method == PROOF for each in small.invariants):
            tell_so_far(attempts.observer, " ".join((*self._covered(), "Trying all sizes.")))
            if attempts.has_threshold():  # a proof takes far longer to fail than these searches
                yield from larger
            yield self._for_all_sizes(small)
        if all(self._found[name].verdict is Verdict.HOLDS for name in self._safety):
            return
        for size in () if is_inductive else _COMPLETE:
            yield attempts.run(self._sized(size), attempts.limited(AUTO, _STATES), VERDICT_ONLY)
        yield from larger
        if not is_inductive:  # with learned lemmas
            yield attempts.run(self._at(SMALL), options, STRETCH)

    def _sized(self, size: Sequence[int]) -> Spec:
        return replace(self._at(dict(zip(SIZES, size, strict=True)) | dict.fromkeys(COUNTS, 1)), reachable=())

    def _at(self, bounds: Mapping[str, int]) -> Spec:
        return self._attempts.at({name: bounds[name] for name in self._lifted}, self._safety)

    def _for_all_sizes(self, small: Outcome) -> Outcome:
        """`small` has the witnesses, and knows which actions run."""
        attempts, spec = self._attempts, self._at(SMALL)
        verdicts: dict[str, InvariantOutcome] = {}
        try:
            proof = certify_all_sizes(spec, attempts.options, attempts.observer, False, self._kept, verdicts=verdicts)
        except ModelError as error:  # the code needs the value of a bound, which a search can give it
            self._obstacle = f"There is no proof for all sizes: {error}"
            return small
        attempts.count(proof.phases)
        if not proof.is_proved:
            return unfinished((), proof.stopped) if proof.stopped else small
        spec = replace(spec, unbounded=proof.any_size)
        self._obstacle = f"A limit stopped the check of {listed(self._liveness)}."  # all that can still be open
        for each in small.invariants:
            self._found[each.name] = replace(verdicts[each.name], exercise=each.exercise)
        return replace(small, invariants=(), _spec=spec)

    def _record(self, outcome: Outcome) -> None:
        self._account = outcome._account
        for each in outcome.invariants:
            if each.verdict is Verdict.VIOLATED or each.name in self._liveness:
                self._found[each.name] = each
            elif each.verdict is Verdict.HOLDS and (self._found[each.name].method != PROOF or self._account.learned):
                self._found[each.name] = replace(each, verdict=Verdict.INCONCLUSIVE, exercise=None)

    def _covered(self) -> Iterator[str]:
        names: dict[str, list[str]] = {}
        for each in (self._found[name] for name in self._safety if self._found[name]._bounds):
            names.setdefault(scope_text(each._bounds), []).append(each.name)
        how = ", by learned lemmas" * bool(self._account.learned)
        return (f"{listed(some)} {agreeing(len(some), 'are')} proved {scope}{how}." for scope, some in names.items())

    def ended_by(self, last: Outcome) -> Outcome:
        spec, found, stopped = self._attempts.spec, tuple(self._found.values()), last.explored.stopped
        verdicts, advice = {each.verdict for each in found}, ""
        if verdicts != {Verdict.HOLDS} and stopped not in _LIMITS:
            early = Stopped.REFUTED if Verdict.VIOLATED in verdicts else Stopped.SOME_SIZES
            stopped = early if Verdict.INCONCLUSIVE in verdicts else Stopped.SETTLED
        if Verdict.INCONCLUSIVE in verdicts and Verdict.VIOLATED not in verdicts:
            advice = " ".join((*self._covered(), *(() if stopped in _LIMITS else (self._obstacle,))))
        shown = last._spec if last._spec and Verdict.VIOLATED in verdicts else replace(spec, unbounded=self._lifted)
        return replace(
            last,
            explored=replace(last.explored, stopped=stopped),
            invariants=found,
            phases=self._attempts.phases,
            method=SIZELESS,
            _spec=replace(shown, invariants=spec.invariants, expect=spec.expect),
            _advice=advice,
            _account=self._account,
        )
