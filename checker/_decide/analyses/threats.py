"""Vacuity: which invariants a mutant can violate. One that none violates may hold under any rules, or say nothing.

Each rule of the model is weakened alone (`mutants.py`), and the mutant is searched until it violates an
invariant that no mutant has violated yet. The analysis ends once some mutant has violated each invariant. So it usually
takes a few searches, and one for each mutant only if an invariant holds in all of them.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from tidegauge.checker._base.limits import reason_of
from tidegauge.checker._base.observer import SILENT, Observer
from tidegauge.checker._base.verdict import InconclusiveReason, ReasonKind, Stopped, Verdict
from tidegauge.checker._core.results.coverage import VacuityReport
from tidegauge.checker._core.results.mutants import Mutant, initial_states_of, mutant_schema, mutants_of
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.checker._core.search import Prepared, Search, prepare
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.spec import Spec


def with_threats(spec: Spec, outcome: Outcome, options: Options = DEFAULTS, observer: Observer = SILENT) -> Outcome:
    """Add to an outcome which of the invariants that hold a mutant can violate.

    `options` limit each search. If one of them reaches a limit or is interrupted by Ctrl-C, and a mutant might still
    violate some invariant, the result is inconclusive.
    """
    safety = [each for each in outcome.invariants if not each.is_about_runs]
    holding = [each.name for each in safety if each.verdict is Verdict.HOLDS]
    undecided = tuple(each.name for each in safety if each.verdict is Verdict.INCONCLUSIVE)
    violated = tuple(each.name for each in outcome.invariants if each.verdict is Verdict.VIOLATED)
    search = _VacuitySearch(spec, holding, replace(options, fail_fast=False, coverage=False), observer)
    stopped = search.run()
    left = tuple(search.left)
    if stopped is None or not left:
        return replace(outcome, threats=VacuityReport(search.found, left, undecided, violated, search.tried))
    threats = VacuityReport(search.found, (), left + undecided, violated, search.tried)
    text = f"Whether a mutant violates {', '.join(left)} is not known: {stopped.text}."
    return replace(outcome, threats=threats).with_reason(InconclusiveReason(ReasonKind.REQUEST, text, stopped))


class _VacuitySearch:
    """The search for mutants that violate invariants. `left` are the invariants that none has violated so far."""

    def __init__(self, spec: Spec, holding: list[str], options: Options, observer: Observer) -> None:
        self.found: dict[str, Mutant] = {}
        self.left = dict.fromkeys(holding)
        self.tried = 0
        self._spec = spec
        self._options = options
        self._observer = observer

    def run(self) -> Stopped | None:
        """Try each mutant in turn. Return the limit that has left an invariant undecided, if there is one."""
        if not self.left:
            return None
        try:
            return self._run()
        except KeyboardInterrupt as interruption:
            return reason_of(interruption)

    def _run(self) -> Stopped | None:
        protocol = self._spec.protocol()
        mutants = mutants_of(protocol)
        # One compiled protocol has all mutants, and its initial states select one by its number.
        prepared = prepare(mutant_schema(protocol, mutants), self._options, self._observer)
        limit = None
        for number, mutant in enumerate(mutants, start=1):
            if not self.left:
                return None
            self._observer.phase(f"mutant {number} of {len(mutants)}")
            self.tried += 1
            for search in self._searches(prepared, number):
                self._take(search, mutant)
                limit = limit or _limit(search)
                if limit is Stopped.INTERRUPTED:
                    return limit
        return limit if self.left else None

    def _searches(self, prepared: Prepared, number: int) -> Iterator[Search]:
        """Search one mutant until it violates an invariant that is left, and again for as long as that succeeds."""
        before = None
        while self.left and before != len(self.left):
            before = len(self.left)
            invariants = enumerate(prepared.protocol.invariants)
            stop_mask = sum(1 << bit for bit, invariant in invariants if invariant.name in self.left)  # a bit for each
            initial = initial_states_of(prepared.protocol, number)
            yield prepared.search(self._options, self._observer, initial, stop_mask)

    def _take(self, search: Search, mutant: Mutant) -> None:
        """Note the mutant for each invariant that it is the first to violate."""
        for invariant in search.protocol.invariants:
            if search.steps_to(invariant) is not None and invariant.name in self.left:
                del self.left[invariant.name]
                self.found[invariant.name] = mutant


def _limit(search: Search) -> Stopped | None:
    """Return the limit that ended a search. A model error is none, since the mutant has no meaning from there on."""
    stopped = search.exploration.stopped
    return None if stopped in (Stopped.FAIL_FAST, Stopped.FAULT) else stopped
