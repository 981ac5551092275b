"""Decides whether a state is stuck: whether no fault-free (benign) run from it recovers.

`Recoverability` is the property that the partition can recover once faults stop. Heuristics suggest states that violate
it, and replay calls `stall_at` to confirm each by trying every fault-free run. Only this check is trusted.

Recovery is a list of subgoals (milestones), such as "there is a leader". A state's rank is the number of subgoals that
it meets in order, and a state that meets them all has recovered.

The property has two clauses: in one every broker restarts, and in the other stopped brokers stay down. A `Clause` lists
its subgoals, and its fault-free steps with the condition under which each counts. It demands recovery only from a state
that `qualifies`, such as one with enough running brokers. Where `at_bound` holds, a bound alone may disable a step.
If time passes or a call can time out, each clause has a second version that allows only prompt runs.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Container, Iterable, Iterator
from contextlib import suppress
from functools import cache, lru_cache
from heapq import heappop, heappush
from operator import itemgetter
from typing import Final, NamedTuple

from tidegauge.checker.base.limits import want_time
from tidegauge.checker.core.trace.settled import SettledStates
from tidegauge.model.errors import ModelFault, UndecidedTraceError
from tidegauge.model.language.evaluate import apply, evaluate
from tidegauge.model.language.expr import TRUE, Expr, Op, cells_read
from tidegauge.model.language.protocol import Protocol, State, Step
from tidegauge.model.language.recovery import Clause, Recovery

#: The most states that are examined to confirm that one is stuck. With more, the trace is undecided.
MOST_STATES: Final = 30_000
#: The same for a search that could only give a plainer report.
_MOST_OPTIONAL_STATES: Final = 1_000


def conjuncts(condition: Expr) -> tuple[Expr, ...]:
    """The parts of a conjunction. `TRUE` has none, and any other condition is its own only part."""
    if condition.op is Op.AND:
        return condition.args
    if condition is TRUE:
        return ()
    return (condition,)


def _make_cached_evaluator(expr: Expr) -> Callable[[State], int]:
    """Return a function that evaluates the expression in a state, once for each combination of the values it reads."""
    read_inputs = itemgetter(*cells_read(expr) or (0,))  # `itemgetter` needs at least one index
    value_cache = dict[object, int]()

    def evaluate_cached(state: State) -> int:
        key = read_inputs(state)
        expr_value = value_cache.get(key)
        if expr_value is None:
            expr_value = value_cache[key] = evaluate(expr, state)
        return expr_value

    return evaluate_cached


class FaultFreeRuns:
    """Explores the fault-free runs under one clause of `Recoverability`."""

    def __init__(self, protocol: Protocol, clause: Clause) -> None:
        self.protocol = protocol
        self.clause = clause
        #: `evaluator_for(expr)(state)` evaluates an expression, and caches the result.
        self.evaluator_for = cache(_make_cached_evaluator)
        #: Each fault-free step, the test of whether it counts, and each condition of its guard with its test.
        self._guards = [
            (
                step,
                self.evaluator_for(is_fault_free),
                [(part, self.evaluator_for(part)) for part in conjuncts(step.enabled)],
            )
            for step, is_fault_free in clause.benign
        ]
        self._settled_states = SettledStates(self._take_prompt_steps, MOST_STATES)

    def rank(self, state: State) -> int:
        """Return how many subgoals hold before the first that does not."""
        subgoals = self.clause.milestones
        return next(
            (index for index, subgoal in enumerate(subgoals) if not self.evaluator_for(subgoal.expr)(state)),
            len(subgoals),
        )

    def enabled_steps(self, state: State, waived: Container[Expr] = ()) -> Iterator[Step]:
        """Yield the fault-free steps that are enabled, ignoring the `waived` conditions of their guards."""
        for step in self._list_unblocked_steps(state, waived):
            if step.number not in self.clause.slow_steps or state in self._settled_states:
                yield step

    def list_judged_steps(self, state: State) -> Iterator[Step]:
        """Yield the enabled steps whose effects the clause reads: the writes, and the steps that may be fault-free."""
        for step, _ in (*self.clause.benign, *self.clause.writes):
            if all(self.evaluator_for(part)(state) for part in conjuncts(step.enabled)):
                yield step

    def _take_prompt_steps(self, state: State) -> Iterator[State]:
        want_time()
        steps = (step for step in self._list_unblocked_steps(state) if step.number in self.clause.prompt_steps)
        return (self.apply_step(step, state) for step in steps)

    def _list_unblocked_steps(self, state: State, waived: Container[Expr] = ()) -> Iterator[Step]:
        for step, is_fault_free, parts in self._guards:
            for part, holds in parts:
                if not holds(state) and part not in waived:
                    break
            else:
                if is_fault_free(state):
                    yield step

    def apply_step(self, step: Step, state: State) -> State:
        """The state after a step, whether or not it is enabled. Like `apply`, but with remembered values."""
        after = list(state)
        for update in step.updates:
            after[update.cell] = value = self.evaluator_for(update.value)(state)
            if value != state[update.cell] and value not in self.protocol.cells[update.cell].domain.codes():
                return apply(self.protocol, step, state)  # which raises the model error
        return tuple(after)

    def explore(
        self, starts: Iterable[State], excluded: Collection[State] = (), waived: Container[Expr] = ()
    ) -> Iterator[tuple[State, int]]:
        """Yield each reachable state that is not `excluded`, with its rank.

        States of higher rank are expanded first, so that a recovery is found early.
        """
        # A heap, ordered by falling rank and then by the order in which states were found.
        queue = sorted((-self.rank(start), 0, start) for start in starts if start not in excluded)
        seen = {*excluded, *(start for *_, start in queue)}
        while queue:
            # raises `LimitReached` if the check has to stop, as at its time limit
            want_time()
            negated_rank, _, state = heappop(queue)
            yield state, -negated_rank
            for step in self.enabled_steps(state, waived):
                successor = self.apply_step(step, state)
                if successor not in seen:
                    seen.add(successor)
                    heappush(queue, (-self.rank(successor), len(seen), successor))

    def find_stuck_states(
        self, start: State, known_stuck: Collection[State] = (), most_states: int = 0
    ) -> dict[State, int] | None:
        """Return the ranks of all states that fault-free runs reach from `start`, or None if one has recovered.

        The states in `known_stuck` are left out. Raises `UndecidedTraceError` if there are too many other states, or if
        a bound may be what prevents recovery. Raises `ModelFault` if a model error may be what prevents it.
        """
        most_states = most_states or MOST_STATES
        ranks: dict[State, int] = {}
        for state, rank in self.explore([start], known_stuck):
            if rank == len(self.clause.milestones):
                return None
            ranks[state] = rank
            if len(ranks) > most_states:
                raise UndecidedTraceError(f"more than {most_states:,} states follow the trace, so it may not be stuck")
        # Test this last, since a recovery that is found is real even if other runs meet a bound.
        if any(map(self.evaluator_for(self.clause.at_bound), ranks)):
            raise UndecidedTraceError("a bound stops the recovery after the trace, so it may not be stuck")
        self._raise_model_error(ranks)
        return ranks

    def _raise_model_error(self, states: Iterable[State]) -> None:
        """Raise the error of a step that has one, since the clause would misjudge that step.

        A failed `assert` shows as a value out of range, such as a log of length -1. A write would then seem to append
        nothing, and a fault-free step could seem to be a fault.
        """
        for state in states:
            want_time()
            for step in self.list_judged_steps(state):
                self.apply_step(step, state)


class Stall(NamedTuple):
    """Stuck states, each with its rank. Fault-free steps cannot leave this set, and no state in it has recovered."""

    runs: FaultFreeRuns
    states: dict[State, int]


@lru_cache(maxsize=4)
def _stall_cache(_: Clause) -> dict[State, Stall | None]:
    """The cache of `stall_at` for one clause. A report asks about the same state many times."""
    return {}


def stall_at(protocol: Protocol, recovery: Recovery, state: State) -> Stall | None:
    """The stall that begins in this state, under the first clause that it violates. None if the state is not stuck.

    Raises `UndecidedTraceError` and `ModelFault`.
    """
    undecided_error = None
    clauses = *recovery.clauses, *recovery.prompt_clauses
    # A state from which no run recovers is stuck in prompt runs too. Those are far fewer, so they can decide alone.
    has_prompt_twins = len(recovery.prompt_clauses) == len(recovery.clauses)
    for clause in (clause for clause in clauses if evaluate(clause.qualifies, state)):
        is_optional = has_prompt_twins and not clause.slow_steps
        stall_by_state = _stall_cache(clause)
        if state not in stall_by_state:
            try:
                runs = FaultFreeRuns(protocol, clause)
                stuck_states = runs.find_stuck_states(state, most_states=_MOST_OPTIONAL_STATES if is_optional else 0)
                stall_by_state[state] = Stall(runs, stuck_states) if stuck_states else None
            except UndecidedTraceError as error:
                if is_optional:
                    stall_by_state[state] = None
                else:  # another clause may still show that the state is stuck
                    undecided_error = error
        if stall := stall_by_state.get(state):
            return stall
    if undecided_error:
        raise undecided_error
    return None


def widen_to_all_runs(stall: Stall, recovery: Recovery, state: State) -> Stall:
    """Return the stall without its restriction to prompt runs, if a search shows that slower runs get no further.

    `stall_at` gives up that search early, since replays call it for many states. A report needs it only for the last.
    """
    runs = stall.runs
    clause = next((clause for clause in recovery.clauses if clause.milestones is runs.clause.milestones), None)
    if not (clause and runs.clause.slow_steps):
        return stall
    wider_stall = _search_all_runs(runs, clause, state)
    return wider_stall if wider_stall and max(wider_stall.states.values()) == max(stall.states.values()) else stall


@lru_cache(maxsize=4)
def _search_all_runs(prompt_runs: FaultFreeRuns, clause: Clause, state: State) -> Stall | None:
    runs = FaultFreeRuns(prompt_runs.protocol, clause)
    with suppress(ModelFault, UndecidedTraceError):
        if stuck_states := runs.find_stuck_states(state):
            return Stall(runs, stuck_states)
    return None
