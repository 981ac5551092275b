"""What comes before a proof: a short breadth-first search and, under `quick`, slices."""

from __future__ import annotations

import json
from collections.abc import Collection
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property
from typing import TYPE_CHECKING, Final

from tidegauge.checker.cache import code_hash, key_of
from tidegauge.checker.limits import LimitReached
from tidegauge.checker.observer import Clock
from tidegauge.checker.options import QUICK, SEARCH, Options
from tidegauge.checker.outcome import InvariantOutcome, Outcome, SymmetryUsed, unfinished
from tidegauge.checker.reduced.probe import interruption_of
from tidegauge.checker.search import Prepared, Search, by_action, compiled, symmetry_report
from tidegauge.checker.spec import Spec
from tidegauge.checker.trace import Trace
from tidegauge.checker.verdict import Stopped, Verdict
from tidegauge.model.language.protocol import Protocol

if TYPE_CHECKING:
    from tidegauge.checker._auto.slices import Slices
    from tidegauge.checker.prove.certificate import SymmetryCertificate

SHORT: Final = 50_000
#: After a failed proof, a search that ends within this many states is cheaper than more slices.
SECOND_SEARCH: Final = 1_000_000
#: The states that slices may expand in all, and that the search after a failed proof may store.
SLICED: Final = 10_000_000
LAST_SEARCH: Final = 5_000_000
#: Before the proof, slices expand (steps * cells)² / this many states, so that they take less time than it would.
_PROOF_SCALE: Final = 2_500
_MOST_BEFORE_PROOF: Final = 2_000_000
_CACHE_KIND: Final = "short-searches"


@dataclass
class Opening:
    """The cheap attempts on the invariants of `protocol`. Whatever runs one raises `LimitReached`."""

    protocol: Protocol
    spec: Spec | None
    options: Options
    clock: Clock

    @cached_property
    def _small(self) -> Options:
        most = min(SHORT, self.options.max_states or SHORT)
        return replace(self.options, max_states=most, workers=1, scratch=None)

    @cached_property
    def _symmetry(self) -> SymmetryCertificate | None:
        report = symmetry_report(replace(self.protocol, progress=()), self.options, self.clock)
        return report.certificate if report else None

    @cached_property
    def _prepared(self) -> Prepared:
        return compiled(replace(self.protocol, progress=()), self._symmetry, self.options, self.clock)

    @cached_property
    def _short(self) -> Search:
        return self._search(self._small)

    def _search(self, options: Options) -> Search:
        prepared, every = self._prepared, (1 << len(self.protocol.invariants)) - 1
        with self.clock.phase("searching", minds_memory=True):
            stop_mask = every if self.options.method == QUICK else 0
            search = prepared.search(options, self.clock.observer, stop_mask=stop_mask, enough=every)
        if stopped := interruption_of(search):
            raise LimitReached(stopped, "searching")
        return search

    @cached_property
    def _traces(self) -> dict[str, Trace]:
        """A shortest counterexample of each invariant that the short search refutes."""
        search = self._short
        with self.clock.phase("replaying", to_the_end=True):
            traces = {each.name: search.trace_to(each) for each in self.protocol.invariants}
        return {name: trace for name, trace in traces.items() if trace}

    def refuted_and_seen(self) -> tuple[set[str], set[str]]:
        """The invariants that the short search refutes, and the actions that it takes. If it refutes none, the
        actions are kept, so that a cached proof needs no compiler."""
        small = self._small
        limits = str((small.max_states, small.depth, small.symmetry, small.method))
        key = key_of(code_hash(__name__), self.protocol.content_hash, limits)
        with suppress(TypeError, ValueError):
            return set(), set(json.loads(small.kept().load(_CACHE_KIND, key) or b""))
        taken = by_action(self.protocol, self._short.exploration.steps_taken)
        refuted, seen = set(self._traces), {name for name, count in taken.items() if count}
        if not refuted and self._short.exploration.stopped in (None, Stopped.MAX_STATES):
            small.kept().store(_CACHE_KIND, key, json.dumps(sorted(seen)).encode())
        return refuted, seen

    def with_found(self, outcome: Outcome) -> Outcome:
        """An outcome that a limit cut short, with what the short search had found by then."""
        return _with_traces(outcome, vars(self).get("_traces", {}).values(), SEARCH)

    def before_proof(self) -> Outcome | None:
        """The outcome of `quick`, if there is a cheap counterexample."""
        if traces := self._traces:
            return self._stopped_at(traces.values(), SEARCH)
        size = len(self.protocol.steps) * len(self.protocol.cells)
        trace = self._slices and self._slices.counterexample(min(_MOST_BEFORE_PROOF, size**2 // _PROOF_SCALE))
        return self._stopped_at([trace], QUICK) if trace else None

    def after_proof(self, proved: Collection[str]) -> Outcome | None:
        """The same with the rest of the budget, if an invariant is left."""
        if all(name in proved for name in self.protocol.invariant_names) or self._slices is None:
            return None
        most = min(SECOND_SEARCH, self.options.max_states or SECOND_SEARCH)
        if self._search(replace(self._small, max_states=most)).exploration.stopped is not Stopped.MAX_STATES:
            return None
        trace = self._slices.walked_to() or self._slices.counterexample(SLICED)
        return self._stopped_at([trace], QUICK) if trace else None

    def added_to(self, outcome: Outcome) -> Outcome:
        slices = vars(self).get("_slices")
        return replace(outcome, method=QUICK, _sliced=slices and slices.so_far)

    @cached_property
    def _slices(self) -> Slices | None:
        """None if the short search ended for another reason than its size, such as a limit of the user's."""
        if self._short.exploration.stopped is not Stopped.MAX_STATES or self._small.max_states != SHORT:
            return None
        from tidegauge.checker._auto.slices import Slices

        return Slices(self._prepared, self.spec, replace(self._small, max_states=None), self.clock)

    def _stopped_at(self, traces: Collection[Trace], method: str) -> Outcome:
        search, names = self._short.exploration, [each.name for each in self.protocol.invariants]
        outcome = unfinished([*names, *(each.name for each in self.protocol.progress)], Stopped.FIRST_FOUND)
        invariants = (replace(each, is_about_runs=each.name not in names) for each in outcome.invariants)
        counts = {name: getattr(search, name) for name in ("distinct", "generated", "depth", "seconds")}
        outcome = replace(outcome, invariants=tuple(invariants), explored=replace(outcome.explored, **counts))
        outcome = _with_traces(outcome, traces, method)
        if self._symmetry and not (group := self._symmetry.group).is_trivial:
            return replace(outcome, symmetry=SymmetryUsed(group.name, group.order, proved=True))
        return outcome


def _with_traces(outcome: Outcome, traces: Collection[Trace], method: str) -> Outcome:
    found = {
        each.predicate.name: InvariantOutcome(each.predicate.name, Verdict.VIOLATED, each, method=method)
        for each in traces
    }
    return replace(outcome, invariants=tuple(found.get(each.name, each) for each in outcome.invariants))
