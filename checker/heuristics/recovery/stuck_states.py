"""Looks among sampled reachable states for a stuck state, and for a short trace to it.

A recovery clause says that from each state that `qualifies`, fault-free steps can reach a goal. A state is stuck if
they cannot, and no bound of the model (`at_bound`) is to blame. `engine.py` passes in batches of samples, which go
through three stages:

1. Random fault-free runs, 256 at once, dismiss the samples that recover. Each run has one bit position, or lane.
2. An exhaustive search tests the end of a run that did not recover.
3. The path to a stuck state is shortened, and replayed by the reference evaluator.

The `walker` drew the samples, and can give the path to each. The `explorer` takes only fault-free steps. Its
`run_randomly` returns a bit mask of the runs that met none of the given conditions, and the last states of all runs.
Until its next call, `steps_taken_by(lane)` gives the steps of one of those runs.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from itertools import islice
from typing import Final

from tidegauge.checker.core.search.exhaustive import fault_after
from tidegauge.checker.core.trace import WALK, Trace, replay
from tidegauge.checker.core.trace.stuck import MOST_STATES, FaultFreeRuns
from tidegauge.checker.heuristics.learn.batch_circuit import BLOCK_WORDS, LANES, Array, pack_states, true_lanes
from tidegauge.checker.heuristics.learn.transition_system import TransitionSystem
from tidegauge.checker.heuristics.learn.walks import SampleBatch, Walker
from tidegauge.checker.heuristics.recovery.fault_free import FaultFreeExplorer, extract_lane, group_into_families
from tidegauge.model.errors import ModelFault, UndecidedTraceError
from tidegauge.model.language.expr import negate
from tidegauge.model.language.protocol import State, Step
from tidegauge.model.language.recovery import recovery_of

#: The most states to search from the end of a run. If more are reachable, that end does not count as stuck.
MAX_SEARCH_STATES: Final = 10_000
#: Several paths are shortened, and the shortest is reported.
_MAX_PATHS_SHORTENED: Final = 4
#: If the search fails to confirm the random runs this often, they are useless as a filter, and the testing stops.
_MAX_FALSE_ALARMS: Final = 100
_ALARMS_PER_UNDECIDED_SEARCH: Final = 10
_SEARCHES_PER_BLOCK: Final = 2


def _copy_block(batch: SampleBatch, block: int) -> Array:
    """Return 256 states of a batch. Its table has a row for each bit of the state, and a column for every 64 states."""
    return batch.table[:, BLOCK_WORDS * block : BLOCK_WORDS * (block + 1)].copy()


class StuckStateFinder:
    """Tests samples against one clause. `has_qualifying` says whether the clause has applied to any sample."""

    def __init__(self, system: TransitionSystem, walker: Walker, explorer: FaultFreeExplorer) -> None:
        self._system = system
        self._walker = walker
        self._explorer = explorer
        clause = explorer.clause
        # A batch may have states that do not qualify, and these conditions dismiss those too.
        self._not_stuck = explorer.evaluator_for(clause.goal, clause.at_bound, negate(clause.qualifies))
        self._false_alarms = 0
        # These are for runs from the end of a single path, where `qualifies` is tested separately.
        self._at_goal_or_bound = explorer.evaluator_for(clause.goal, clause.at_bound)
        self.has_qualifying = False
        #: Whether it has left a suspect undecided.
        self.has_doubt = False
        self._families = group_into_families(system.protocol, system.protocol.steps)

    @property
    def has_given_up(self) -> bool:
        return self._false_alarms >= _MAX_FALSE_ALARMS

    def find_in_batch(self, batch: SampleBatch, should_search: bool = True) -> Trace | None:
        """Return a confirmed trace to a stuck state, or None. Shortening may spoil a path, so keep the full one too."""
        self.has_qualifying |= bool(self._explorer.qualifies.evaluate_table(batch.table).any())
        stuck_paths = islice(self._find_stuck_paths(batch), _MAX_PATHS_SHORTENED if should_search else 0)
        versions = [(start, steps, self._shorten_path(start, steps)) for start, steps in stuck_paths]
        paths = [(start, steps) for start, full, short in versions for steps in (full, short)]
        shortest_first = sorted(paths, key=lambda path: len(path[1]))
        trace = next(filter(None, (self._replay_if_stuck(*path) for path in shortest_first)), None)
        self.has_doubt |= bool(paths and not trace)
        return trace

    def confirm_path(self, start: State, steps: Sequence[Step]) -> Trace | None:
        """Return a trace for a path that another search suspects, or None if its end is not stuck."""
        numbers = [step.number for step in steps]
        return self._replay_if_stuck(start, self._shorten_path(start, numbers)) or self._replay_if_stuck(start, numbers)

    def _find_stuck_paths(self, batch: SampleBatch) -> Iterator[tuple[State, list[int]]]:
        """Yield paths to stuck states. Search from the ends of random runs, where few states tend to be left."""
        explorer = self._explorer
        if self.has_given_up:
            return
        for block in range(batch.table.shape[1] // BLOCK_WORDS):
            unrecovered_lanes, end_states = explorer.run_randomly(_copy_block(batch, block), self._not_stuck)
            suspect_lanes = true_lanes(unrecovered_lanes)[:_SEARCHES_PER_BLOCK].tolist()
            self._inspect_dismissed_runs(_copy_block(batch, block), end_states)
            # Read the steps now, because the caller starts other random runs between two yields.
            suspect_runs = [(lane, explorer.steps_taken_by(lane)) for lane in suspect_lanes]
            for lane, fault_free_steps in suspect_runs:
                search_result = explorer.find_plan(extract_lane(end_states, lane), explorer.goal, MAX_SEARCH_STATES)
                if search_result.is_stuck:
                    start, steps = self._walker.path_to(batch.sample(LANES * block + lane))
                    yield start, [*(step.number for step in steps), *fault_free_steps]
                else:
                    # A search that decides nothing counts for more than one that finds a way to recover.
                    self._false_alarms += 1 if search_result.plan else _ALARMS_PER_UNDECIDED_SEARCH
                    self.has_doubt |= search_result.plan is None and not search_result.is_exhaustive

    def _inspect_dismissed_runs(self, start_states: Array, end_states: Array) -> None:
        """A run that ends at a bound needs no second look here, since the proof of recovery covers its start."""

    def _follow_leniently(self, state: Array, steps: Sequence[int]) -> tuple[list[int], Array]:
        """Take the steps where possible. Return the steps that changed something, and the last state.

        Leaving out an election or a write shifts later epochs and offsets, so a disabled step is tried with other
        numbers.
        """
        effective_steps = []
        for number in steps:
            for candidate in (number, *self._families[number]):
                transition = self._system.transitions[candidate]
                if transition.guard_evaluator.evaluate_state(state)[0]:
                    previous_state = state
                    state = transition.apply(state)
                    if previous_state.tobytes() != state.tobytes():
                        effective_steps.append(transition.step.number)
                    break
        return effective_steps, state

    def _no_run_recovers(self, state: Array) -> bool:
        """Return whether 256 different random runs from one state fail to reach the goal or a bound."""
        state_in_every_lane = pack_states([state])
        unrecovered_lanes, _ = self._explorer.run_randomly(state_in_every_lane, self._at_goal_or_bound)
        return len(true_lanes(unrecovered_lanes)) >= self._explorer.least_unrecovered_runs

    def _shorten_path(self, start: State, steps: list[int]) -> list[int]:
        """Remove ever smaller chunks of steps, and then whole actions, as long as the end still looks stuck.

        Bisecting for the first stuck state would not do, since a later fault can free a stuck system.
        """
        explorer = self._explorer
        start_bits = self._system.encode_state(start)
        protocol_steps = self._system.protocol.steps
        shortest, _ = self._follow_leniently(start_bits, steps)

        def keep_if_stuck(candidate: list[int]) -> list[int]:
            effective_steps, end = self._follow_leniently(start_bits, candidate)
            looks_stuck = explorer.qualifies.evaluate_state(end)[0] and self._no_run_recovers(end)
            return effective_steps if looks_stuck else shortest

        chunk_size = max(1, len(shortest) // 2)
        while chunk_size:
            length_before = len(shortest)
            for chunk_end in range(length_before, 0, -chunk_size):
                shortest = keep_if_stuck(shortest[: max(0, chunk_end - chunk_size)] + shortest[chunk_end:])
            if chunk_size == 1:
                for action in sorted({protocol_steps[number].action for number in shortest}):
                    shortest = keep_if_stuck([number for number in shortest if protocol_steps[number].action != action])
            # Single steps are tried again until a pass removes nothing.
            chunk_size = chunk_size // 2 or int(len(shortest) < length_before)
        return shortest

    def _replay_if_stuck(self, start: State, steps: list[int]) -> Trace | None:
        """Replay the path, extended by fault-free steps until all the states after it can be searched."""
        explorer = self._explorer
        protocol = self._system.protocol
        steps, end = self._follow_leniently(self._system.encode_state(start), steps)
        # Take any one random run, here that of lane 0, as the extension.
        explorer.run_randomly(pack_states([end]), self._at_goal_or_bound)
        fault_free_steps, _ = self._follow_leniently(end, explorer.steps_taken_by(lane=0))

        def is_stuck(length: int) -> bool:
            last_state = explorer.follow_plan(end, fault_free_steps[:length])
            return (
                explorer.qualifies.evaluate_state(last_state)[0]
                and explorer.find_plan(last_state, explorer.goal, MAX_SEARCH_STATES).is_stuck
            )

        # Further along the run, fewer states remain reachable. So bisect for the first point at which the search can
        # show that the state is stuck. A length beyond the run's end means that there is no such point.
        length = 0 if is_stuck(0) else bisect_left(range(len(fault_free_steps) + 1), True, lo=1, key=is_stuck)
        run = [protocol.steps[number] for number in (*steps, *fault_free_steps[:length])]
        # The replay checks again that the last state is stuck, and may be unable to tell.
        try:
            return replay(protocol, recovery_of(protocol), start, run) if length <= len(fault_free_steps) else None
        except UndecidedTraceError:
            return None
        except ModelFault as error:
            raise self._find_error_after(replay(protocol, WALK, start, run)) or error from None

    def _find_error_after(self, trace: Trace) -> ModelFault | None:
        """Return the model error that makes the trace's end look stuck, with the whole run that reaches it."""
        runs = FaultFreeRuns(trace.protocol, self._explorer.clause)
        steps_to = {trace.states[-1]: trace.steps}
        for state, _ in islice(runs.explore(trace.states[-1:]), MOST_STATES):
            for step in runs.list_judged_steps(state):
                try:
                    steps_to.setdefault(runs.apply_step(step, state), (*steps_to[state], step))
                except ModelFault:
                    return fault_after(replay(trace.protocol, WALK, trace.states[0], steps_to[state]))
        return None
