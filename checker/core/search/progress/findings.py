"""Checks liveness properties on the state graph of a complete search. `methods/searches.py` calls this.

There are two kinds of property. The first does not depend on fairness, and asks that its goal stays reachable from
every state. Its counterexample leads into a trap, a set of states that cannot be left and lacks the goal. The second
kind asks about all fair runs. Its counterexample is a lasso, a path followed by a cycle that repeats forever.

Each check gives evidence, which `judged` turns into a verdict. `Exhausted` says that the whole graph has no
counterexample, and `Reached` carries a counterexample that the Python evaluator has replayed.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from functools import cached_property
from typing import TypeAlias

from tidegauge.checker.base.cache import Cache
from tidegauge.checker.base.limits import reason_of
from tidegauge.checker.base.observer import Clock
from tidegauge.checker.base.verdict import InconclusiveReason, ReasonKind, blame_stop
from tidegauge.checker.core.result.evidence.scope import Scope
from tidegauge.checker.core.result.evidence.verdict import Evidence, Exhausted, Reached, judged
from tidegauge.checker.core.result.outcome import InvariantOutcome
from tidegauge.checker.core.search.exhaustive import Search
from tidegauge.checker.core.search.progress.lasso import find_lasso
from tidegauge.checker.core.search.progress.reaching import lost_states, trap_size
from tidegauge.checker.core.search.progress.region import FairSteps, Region, region_of
from tidegauge.checker.core.search.progress.stored import StoredGraph
from tidegauge.checker.core.trace import Trace, replay
from tidegauge.model.errors import InternalError, StaleTraceError
from tidegauge.model.language.protocol import LivenessProperty
from tidegauge.model.language.recovery import Recovery

#: For a property that is violated, a counterexample with the size of its trap. For one that holds, a remark for the
#: report, which is usually empty.
_CheckResult: TypeAlias = tuple[Trace, int] | str


@dataclass(frozen=True)
class Findings:
    """Checks one liveness property after another on a complete search, and shares the graph among them."""

    search: Search
    cache: Cache = field(repr=False)

    def outcome(self, liveness: LivenessProperty) -> InvariantOutcome:
        """Return the outcome of one property. Raise `InternalError` if the evaluator rejects its counterexample."""
        scope = Scope.of(self.search.protocol)
        return judged(scope, liveness, [self._check_property(liveness, scope)])

    def _check_all(self, scope: Scope, clock: Clock) -> tuple[list[Evidence], InconclusiveReason | None]:
        """Return the evidence on each property, and the reason for any interruption. An incomplete search gives
        none.
        """
        evidence: list[Evidence] = []
        if self.search.exploration.complete and self.search.protocol.progress:
            try:
                with clock.phase("looking for progress"):
                    evidence.extend(self._check_property(liveness, scope) for liveness in self.search.protocol.progress)
            except KeyboardInterrupt as interruption:  # a limit on time or memory is raised as a subclass of this
                stop_reason = reason_of(interruption)
                gap = "The liveness check is not complete"
                return evidence, blame_stop(ReasonKind.REQUEST, gap, stop_reason)
        return evidence, None

    def _check_property(self, liveness: LivenessProperty, scope: Scope) -> Evidence:
        # Recovery asks about runs without further failures and with spare epochs, so this graph cannot decide it.
        if isinstance(liveness, Recovery):
            return Exhausted(scope, ())  # evidence that settles no property
        try:
            result = self._check_conjuncts(liveness) if liveness.wants_fairness else self._check_reachability(liveness)
        except StaleTraceError as error:
            message = f"the search says that {liveness.name} is violated, and the evaluator does not agree: {error}"
            raise InternalError(message) from error
        if isinstance(result, str):
            return Exhausted(scope, (liveness,), remark=result)
        trace, trap_states = result
        return Reached(scope, (liveness,), trace, trap=trap_states)

    @cached_property
    def _graph(self) -> StoredGraph:
        return StoredGraph(self.search.packing, self.search.exploration, self.cache)

    @cached_property
    def _fairness(self) -> FairSteps:
        return FairSteps.of(self.search.protocol, self._graph)

    def _check_reachability(self, liveness: LivenessProperty) -> _CheckResult:
        """Check that the goal is reachable from every state. A counterexample leads to the nearest state where it
        is not.
        """
        # `marks` gives a Boolean for each stored state, and `lost_states` lists the states with no path to the goal.
        (is_goal,) = self._graph.marks([liveness.expr])
        stuck_states = lost_states(self._graph, is_goal)
        if not len(stuck_states):
            return ""
        # States are numbered in the order of the breadth-first search, so the first is nearest to the start.
        nearest_state = int(stuck_states[0])
        return self.search.trace_to_state(liveness, nearest_state), trap_size(self._graph, stuck_states, nearest_state)

    def _check_conjuncts(self, liveness: LivenessProperty) -> _CheckResult:
        """Check each conjunct, up to the first violation. A remark is kept only if it is true of all of them."""
        remarks = set()
        for result in map(self._check_fair_runs, liveness.conjuncts):
            if not isinstance(result, str):
                return result
            remarks.add(result)
        return remarks.pop() if len(remarks) == 1 else ""

    def _check_fair_runs(self, liveness: LivenessProperty) -> _CheckResult:
        """Check that every fair run satisfies the property. A counterexample is a lasso."""
        # The region has the states in which a run can put the goal off. `goes_on` forbids stopping while a step is
        # enabled.
        region = region_of(self._graph, liveness, self._fairness, self.search.protocol.goes_on)
        lasso = find_lasso(self._graph, region)
        if lasso is None:
            return self._choose_remark(liveness, region)
        protocol = self.search.protocol
        steps = [protocol.steps[number] for number in lasso.steps]
        initial = self.search.packing.unpack(lasso.initial)
        # `loop` is the index of the cycle's first step, and `size` counts the states of the cycle's component.
        return replay(protocol, liveness, initial, steps, lasso.loop), lasso.size

    def _choose_remark(self, liveness: LivenessProperty, region: Region) -> str:
        """Return a remark on a property that holds, if it holds vacuously or needs less fairness than is declared."""
        # The premise is the P of `leads_to(P, Q)`. The region has only states without Q, so if none of them has P, the
        # other states must be tested too.
        if liveness.premise is not None and not region.premised.any():
            (has_premise,) = self._graph.marks([liveness.premise.expr])
            if not has_premise.any():
                return "vacuous: its premise is true in no reachable state"
        is_too_strong = self._fairness.is_strong.any() and find_lasso(self._graph, region.with_weak_fairness) is None
        return "weak fairness is sufficient" if is_too_strong else ""
