"""Explores the prompt runs of a clause, in which time passes, and calls time out, only once all else has settled.

The random runs are only nearly prompt. Each round offers the other steps often enough that they have mostly settled,
and then lets time pass once. `find_plan` keeps exactly to the rule.
"""

from __future__ import annotations

from collections.abc import Container, Iterator
from typing import Final

import numpy as np

from tidegauge.checker.core.trace.settled import SettledStates
from tidegauge.checker.heuristics.learn.batch_circuit import LANES, Array, CircuitEvaluator, true_lanes
from tidegauge.checker.heuristics.learn.transition_system import Transition, TransitionSystem
from tidegauge.checker.heuristics.learn.walks import Walker
from tidegauge.checker.heuristics.recovery.fault_free import (
    FaultFreeExplorer,
    PlanSearchResult,
    draw_lanes,
    extract_lane,
    shuffle_offers,
)
from tidegauge.checker.heuristics.recovery.stuck_states import MAX_SEARCH_STATES, StuckStateFinder
from tidegauge.model.errors import UndecidedTraceError
from tidegauge.model.language.calls.roles import DELIVERIES
from tidegauge.model.language.expr import conjunction, negate
from tidegauge.model.language.recovery import Clause, recovery_of

_TICKS: Final = 48
_OFFERS_PER_TICK: Final = 10
#: Without these, a heartbeat is nearly always in flight when time should pass, and the clocks stand still.
_DELIVERIES_PER_TICK: Final = 4
_MAX_UNSETTLED_STATES: Final = 10_000
_MAX_SEARCHES_FROM_START: Final = 20


class PromptExplorer(FaultFreeExplorer):
    least_unrecovered_runs = LANES * 3 // 4  # the others may have let time pass too early

    def __init__(self, system: TransitionSystem, clause: Clause) -> None:
        super().__init__(system, clause)
        self._settled_states = SettledStates(self._take_prompt_steps, _MAX_UNSETTLED_STATES)

    def _draw_offers(self, rng: np.random.Generator) -> tuple[Array, Array]:
        actions = self._system.protocol.action_named
        steps = [step for step, _ in self.clause.benign]
        is_slow = np.array([step.number in self.clause.slow_steps for step in steps])
        is_delivery = np.array([actions[step.action]._role in DELIVERIES for step in steps])
        work = shuffle_offers(rng, np.flatnonzero(~is_slow), _TICKS, _OFFERS_PER_TICK)
        deliveries = shuffle_offers(rng, np.flatnonzero(is_delivery), _TICKS, _DELIVERIES_PER_TICK)
        waits = shuffle_offers(rng, np.flatnonzero(is_slow), _TICKS, 1)
        orders = np.hstack([work, deliveries, waits])
        return orders, draw_lanes(rng, orders)

    def _take_prompt_steps(self, key: bytes) -> Iterator[bytes]:
        state = np.frombuffer(key, bool).copy()
        for transition in super()._list_enabled(state):
            if transition.step.number in self.clause.prompt_steps:
                yield transition.apply(state).tobytes()

    def _list_enabled(self, state: Array) -> list[Transition]:
        return [
            transition
            for transition in super()._list_enabled(state)
            if transition.step.number not in self.clause.slow_steps or state.tobytes() in self._settled_states
        ]

    def find_plan(
        self, start: Array, target: CircuitEvaluator, max_states: int, excluded_actions: Container[str] = ()
    ) -> PlanSearchResult:
        try:
            return super().find_plan(start, target, max_states, excluded_actions)
        except UndecidedTraceError:
            return PlanSearchResult(plan=None)


class PromptStateFinder(StuckStateFinder):
    """Also doubts a state that has room to recover, if its prompt runs only ever get as far as a bound.

    That happens if each timeout starts a new epoch. Such a livelock has no stuck state within any bounds.
    """

    def __init__(self, system: TransitionSystem, walker: Walker, clause: Clause) -> None:
        explorer = PromptExplorer(system, clause)
        super().__init__(system, walker, explorer)
        self._has_room = explorer.evaluator_for(conjunction((clause.qualifies, recovery_of(system.protocol).has_room)))
        self._is_stopped = explorer.evaluator_for(conjunction((clause.qualifies, clause.at_bound, negate(clause.goal))))
        self._rng = np.random.default_rng(0)
        self._searches_left = _MAX_SEARCHES_FROM_START

    def _inspect_dismissed_runs(self, start_states: Array, end_states: Array) -> None:
        lanes = true_lanes(
            self._has_room.evaluate_table(start_states)[0] & self._is_stopped.evaluate_table(end_states)[0]
        )
        if len(lanes) and self._searches_left and not self.has_doubt:
            self._searches_left -= 1
            start = extract_lane(start_states, int(self._rng.choice(lanes)))
            self.has_doubt = self._explorer.find_plan(start, self._explorer.goal, MAX_SEARCH_STATES).plan is None
