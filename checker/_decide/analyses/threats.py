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
from tidegauge.model.language.protocol import Predicate


def with_threats(spec: Spec, outcome: Outcome, options: Options = DEFAULTS, observer: Observer = SILENT) -> Outcome:
    """The outcome of a check with what mutations do to the invariants that hold.

    `options` limit each search. If one of them reaches a limit or is interrupted by Ctrl-C, and a mutant might still
    violate some invariant, the result is inconclusive.
    """
    judged = [found for found in outcome.invariants if not found.is_about_runs]
    holding = [found.name for found in judged if found.verdict is Verdict.HOLDS]
    fallen = tuple(found.name for found in outcome.invariants if found.verdict is Verdict.VIOLATED)
    open_ones = tuple(found.name for found in judged if found.verdict is Verdict.INCONCLUSIVE)
    quest = _VacuitySearch(spec, holding, replace(options, fail_fast=False, coverage=False), observer)
    why = quest.run()
    left = tuple(quest.left)
    unknown = left if why is not None else ()
    threats = VacuityReport(quest.found, left if why is None else (), (*unknown, *open_ones), fallen, quest.tried)
    if why is None or not unknown:
        return replace(outcome, threats=threats)
    text = f"Whether a mutant violates {', '.join(unknown)} is not known: {why.text}."
    return replace(outcome, threats=threats).with_reason(InconclusiveReason(ReasonKind.REQUEST, text, why))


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
        """Why the search stopped before it had decided every invariant; none if it finished."""
        if not self.left:
            return None
        try:
            return self._run()
        except KeyboardInterrupt as interruption:
            return reason_of(interruption)

    def _run(self) -> Stopped | None:
        protocol = self._spec.protocol()
        mutants = mutants_of(protocol)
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
        """The searches of one mutant: each ends at an invariant's first violation, except that the last runs to the
        end."""
        before = None
        while self.left and before != len(self.left):
            before = len(self.left)
            invariants = enumerate(prepared.protocol.invariants)
            stop_mask = sum(1 << bit for bit, invariant in invariants if invariant.name in self.left)
            initial = initial_states_of(prepared.protocol, number)
            yield prepared.search(self._options, self._observer, initial, stop_mask)

    def _take(self, search: Search, mutant: Mutant) -> None:
        for invariant in _broken(search):
            if invariant.name in self.left:
                del self.left[invariant.name]
                self.found[invariant.name] = mutant


def _broken(search: Search) -> list[Predicate]:
    return [invariant for invariant in search.protocol.invariants if search.steps_to(invariant) is not None]


def _limit(search: Search) -> Stopped | None:
    """The limit that ended a search. A step that leaves its domain is none: there the mutant has no meaning."""
    stopped = search.exploration.stopped
    return None if stopped in (Stopped.FAIL_FAST, Stopped.FAULT) else stopped
