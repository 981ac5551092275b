"""Implements `check --threats`, which uses mutation testing to find invariants that may hold vacuously.

A mutant is the model with one rule weakened (`mutants.py`). It threatens an invariant if it violates that invariant. An
invariant that no mutant threatens may hold under any rules, and so say nothing about the design.

`check.py` calls `with_threats` after the verdicts. The mutants are searched in turn until each invariant has a threat.
That usually takes a few searches. Every mutant is searched only if some invariant holds in all of them.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from tidegauge.checker.base.limits import reason_of
from tidegauge.checker.base.observer import SILENT, Observer
from tidegauge.checker.base.verdict import ReasonKind, Stopped, Verdict, blame_stop
from tidegauge.checker.core.result.coverage import VacuityReport
from tidegauge.checker.core.result.mutants import Mutant, initial_states_of, mutant_schema, mutants_of
from tidegauge.checker.core.result.outcome import Outcome
from tidegauge.checker.core.search.exhaustive import Prepared, Search, prepare
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.spec import Spec


def with_threats(spec: Spec, outcome: Outcome, options: Options = DEFAULTS, observer: Observer = SILENT) -> Outcome:
    """Add to an outcome which of the invariants that hold a mutant can violate.

    `options` limit each search. If one of them reaches a limit or is interrupted by Ctrl-C, and a mutant might still
    violate some invariant, the result is inconclusive.
    """
    # Temporal properties (`is_about_runs`) are left out, since the searches below only test invariants.
    invariants = [invariant for invariant in outcome.invariants if not invariant.is_about_runs]
    holding_names = [invariant.name for invariant in invariants if invariant.verdict is Verdict.HOLDS]
    undecided = tuple(invariant.name for invariant in invariants if invariant.verdict is Verdict.INCONCLUSIVE)
    violated = tuple(invariant.name for invariant in outcome.invariants if invariant.verdict is Verdict.VIOLATED)
    search = _VacuitySearch(spec, holding_names, replace(options, fail_fast=False, coverage=False), observer)
    stop_reason = search.run()
    unthreatened = tuple(search.unthreatened)
    # A report lists the threatened, the safe, the unknown and the already violated invariants, in that order. An
    # invariant without a threat counts as safe only if no search was cut short, and otherwise as unknown.
    if stop_reason is None or not unthreatened:
        return replace(
            outcome,
            threats=VacuityReport(search.threat_by_invariant, unthreatened, undecided, violated, search.mutants_tried),
        )
    threats = VacuityReport(search.threat_by_invariant, (), unthreatened + undecided, violated, search.mutants_tried)
    gap = f"Whether a mutant violates {', '.join(unthreatened)} is not known"
    return replace(outcome, threats=threats).with_reason(blame_stop(ReasonKind.REQUEST, gap, stop_reason))


class _VacuitySearch:
    """The search for one mutant that violates each of the given invariants."""

    def __init__(self, spec: Spec, invariant_names: list[str], options: Options, observer: Observer) -> None:
        self.threat_by_invariant: dict[str, Mutant] = {}
        self.unthreatened = dict.fromkeys(invariant_names)
        self.mutants_tried = 0
        self._spec = spec
        self._options = options
        self._observer = observer

    def run(self) -> Stopped | None:
        """Try each mutant in turn. Return the limit that has left an invariant undecided, if there is one."""
        if not self.unthreatened:
            return None
        try:
            return self._try_mutants()
        except KeyboardInterrupt as interruption:
            return reason_of(interruption)

    def _try_mutants(self) -> Stopped | None:
        protocol = self._spec.protocol()
        mutants = mutants_of(protocol)
        # One compiled protocol has all mutants, and its initial states select one by its number.
        compiled_mutants = prepare(mutant_schema(protocol, mutants), self._options, self._observer)
        limit = None
        for mutant_number, mutant in enumerate(mutants, start=1):
            if not self.unthreatened:
                return None
            self._observer.phase(f"mutant {mutant_number} of {len(mutants)}")
            self.mutants_tried += 1
            for search in self._search_mutant(compiled_mutants, mutant_number):
                self._record_threats(search, mutant)
                limit = limit or _limit_reached_by(search)
                if limit is Stopped.INTERRUPTED:
                    return limit
        return limit if self.unthreatened else None

    def _search_mutant(self, prepared: Prepared, mutant_number: int) -> Iterator[Search]:
        """Search one mutant until it violates an unthreatened invariant, and repeat for as long as that succeeds."""
        # A search ends at its first violation, although the same mutant may violate other invariants at a greater
        # depth. So it is repeated for the remaining invariants.
        previous_count = None
        while self.unthreatened and previous_count != len(self.unthreatened):
            previous_count = len(self.unthreatened)
            # The search stops at a violation of any invariant whose bit is set in the mask.
            invariants = enumerate(prepared.protocol.invariants)
            stop_mask = sum(1 << bit for bit, invariant in invariants if invariant.name in self.unthreatened)
            initial_states = initial_states_of(prepared.protocol, mutant_number)
            yield prepared.search(self._options, self._observer, initial_states, stop_mask)

    def _record_threats(self, search: Search, mutant: Mutant) -> None:
        """Note the mutant for each invariant that it is the first to violate."""
        for invariant in search.protocol.invariants:
            if search.steps_to(invariant) is not None and invariant.name in self.unthreatened:
                del self.unthreatened[invariant.name]
                self.threat_by_invariant[invariant.name] = mutant


def _limit_reached_by(search: Search) -> Stopped | None:
    """Return the limit that ended a search, if any. A model error is no limit: the mutant has no meaning after it."""
    stop_reason = search.exploration.stopped
    return None if stop_reason in (Stopped.FAIL_FAST, Stopped.FAULT) else stop_reason
