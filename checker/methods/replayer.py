"""Replays a run that was found in one protocol on another protocol, which may have other rules or bounds.

A run is a tuple of steps as text, such as "write(leader=A)". `known_runs.py` replays old counterexamples on a user's
edited design, and `sampling.py` replays a counterexample with two replicas on the model with three.

A run is only a hint. Every `Trace` that this module returns has been confirmed by the evaluator on the target protocol.
A goal is either an invariant to violate, or a witness: a condition to reach.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import chain, combinations_with_replacement, islice, zip_longest
from string import ascii_uppercase
from typing import Final, NamedTuple, TypeAlias

from tidegauge.checker.core.search.exhaustive import confirmed
from tidegauge.checker.core.trace import Trace, replay
from tidegauge.checker.core.trace.compact import run_of
from tidegauge.checker.heuristics.width.idle_steps import without_idle
from tidegauge.model.errors import ModelFault
from tidegauge.model.language.evaluate import Memo, apply, enabled, evaluate, step_text, successors
from tidegauge.model.language.protocol import Predicate, Protocol, State, Step

Run: TypeAlias = tuple[str, ...]

#: `Replayer.carry_over` tries a run after each of at most so many prefixes.
MAX_PREFIXES: Final = 300
#: The runs in `assess/losses.txt` put this before a step that `adapt_to_replicas` must repeat once for each replica.
_REPEAT_MARKER: Final = "*"
#: A replica's name in the text of a step: one capital after `=` or `{`, as in `write(leader=A)`.
_REPLICA_NAME: Final = re.compile(r"(?<=[={])([A-Z])\b")


class Point(NamedTuple):
    """A point of a run: the steps lead from the initial state `start` to `state`."""

    start: State
    steps: tuple[Step, ...]
    state: State


class Replayer:
    """Follows runs on one protocol. It remembers each step that it has tried, since runs share their first steps."""

    def __init__(self, protocol: Protocol) -> None:
        self.protocol = protocol
        self._steps_by_name = {step_text(protocol, step): step for step in protocol.steps}
        self._successor_cache: dict[tuple[State, str], State | None] = {}

    def follow_run(
        self, run: Iterable[str], start_point: Point | None = None, *, skip_disabled: bool = False
    ) -> Iterator[Point]:
        """Yield each point of the run. A step that cannot be taken ends the run, or with `skip_disabled` is left
        out.
        """
        initial = self.protocol.initial[0]
        point = start_point or Point(initial, (), initial)
        yield point
        for step_name in run:
            if (successor := self._try_step(point.state, step_name)) is not None:
                point = Point(point.start, (*point.steps, self._steps_by_name[step_name]), successor)
                yield point
            elif not skip_disabled:
                return

    def _try_step(self, state: State, step_name: str) -> State | None:
        """Return the next state. None if the step is unknown, is disabled or meets a model error."""
        move = state, step_name
        step = self._steps_by_name.get(step_name)
        if step and move not in self._successor_cache:
            memo: Memo = {}
            with suppress(ModelFault):
                self._successor_cache[move] = (
                    apply(self.protocol, step, state, memo) if enabled(step, state, memo) else None
                )
        return self._successor_cache.get(move)

    def find_traces(
        self, runs: Iterable[Run], goals: Sequence[Predicate], *, skip_disabled: bool = False
    ) -> Iterator[Trace]:
        """Yield the shortest trace along the runs to each goal that they meet, the shortest first."""
        # Take the first point of every run, then the second of each, and so on. A run that has ended gives None.
        levels = zip_longest(*(self.follow_run(run, skip_disabled=skip_disabled) for run in runs))
        return self.traces_to_goals(filter(None, chain.from_iterable(levels)), goals)

    def traces_to_goals(self, points: Iterable[Point], goals: Sequence[Predicate]) -> Iterator[Trace]:
        """Yield, for each goal, the trace to the first point that violates it, or reaches it if it is a witness."""
        open_goals = {goal.name: goal for goal in goals}
        witnesses = self.protocol.witness_names
        seen_states: set[State] = set()
        for start, steps, state in points:
            if state in seen_states:
                continue
            seen_states.add(state)
            memo: Memo = {}
            for name, goal in tuple(open_goals.items()):
                is_true = bool(evaluate(goal.expr, state, memo))
                if is_true == (name in witnesses):  # a true witness, or a false invariant
                    # `replay` builds the trace from the steps, and `confirmed` raises unless it meets its goal.
                    yield confirmed(replay(self.protocol, open_goals.pop(name), start, steps))
            if not open_goals:
                return

    def carry_over(self, trace: Trace) -> Trace | None:
        """Replay a counterexample from smaller bounds on this protocol. Return None if it violates nothing here.

        The run may need a prefix that puts the extra replicas out of the way. For example, the controller fences the
        third broker, and the leader hears of that.
        """
        run = run_of(trace)
        common_steps = {step_text(trace.protocol, step) for step in trace.protocol.steps}
        if not all(step_name in self._steps_by_name for step_name in run):
            return None
        # The steps that the smaller bounds lack, such as those of the third broker.
        extra_steps = {step.number for step_name, step in self._steps_by_name.items() if step_name not in common_steps}
        prefixes = islice(self._generate_prefixes(extra_steps), MAX_PREFIXES)
        attempts = (list(self.follow_run(run, prefix)) for prefix in prefixes)
        complete_runs = (points for points in attempts if len(points) > len(run))  # every step was taken
        goals = [invariant for invariant in self.protocol.invariants if invariant.name == trace.predicate.name]
        return next(self.traces_to_goals(chain.from_iterable(complete_runs), goals), None)

    def _generate_prefixes(self, extra_steps: set[int]) -> Iterator[Point]:
        """Yield the initial states, and then the runs of fair steps that begin with an extra step, breadth first."""
        protocol = self.protocol
        # Fair steps are those that the system must eventually take by itself, unlike faults such as a crash.
        fair_steps = {step.number for step in protocol.steps if protocol.action_named[step.action].fairness}
        queue = [Point(start, (), start) for start in protocol.initial]
        seen_states = set(protocol.initial)
        yield from tuple(queue)
        for start, prefix, state in queue:  # the queue grows during the loop
            allowed_steps = fair_steps if prefix else fair_steps & extra_steps
            with suppress(ModelFault):
                for step, successor in successors(protocol, state):
                    if step.number in allowed_steps and successor not in seen_states:
                        seen_states.add(successor)
                        queue.append(Point(start, (*prefix, step), successor))
                        yield queue[-1]


def drop_needless_steps(trace: Trace) -> Trace:
    """Shorten a trace by the steps that it does not need, and replay it."""
    # `without_idle` removes chunks of steps, as in delta debugging, while the rest still meets the goal.
    return confirmed(replay(trace.protocol, trace.predicate, trace.states[0], without_idle(trace, trace.steps)))


def adapt_to_replicas(run: Run, replicas: int) -> Iterator[Run]:
    """Yield each way to adapt a run to another number of replicas.

    A stays A. Treat the run's other replicas as roles, and let each new replica but A play one of them. A step is taken
    once for each player of its role, so a role without a player loses its steps. For example, if B and C both play the
    role B, then `elect_preferred(replica=B)` is taken for B, and again for C.
    """
    other_replicas = ascii_uppercase[1:replicas]
    roles = sorted({name for step_name in run for name in _REPLICA_NAME.findall(step_name)} - {"A"})
    if not roles:  # there is nothing to adapt
        yield tuple(step_name.lstrip(_REPEAT_MARKER) for step_name in run)
        return
    # The new replicas are interchangeable, so only the number of players of each role matters.
    for assignment in combinations_with_replacement(roles, len(other_replicas)):
        players: dict[str, list[str]] = {role: [] for role in roles}
        for name, role in zip(other_replicas, assignment, strict=True):
            players[role].append(name)
        steps: list[str] = []
        for step_name in run:
            times = replicas if step_name.startswith(_REPEAT_MARKER) else 1
            steps += _substitute_players(step_name.lstrip(_REPEAT_MARKER), players) * times
        yield tuple(steps)


def _substitute_players(step_name: str, players: Mapping[str, Sequence[str]]) -> list[str]:
    """Return the step once for each choice of players for the roles that it names."""
    steps = [step_name]
    for role in _REPLICA_NAME.finditer(step_name):
        if role[0] != "A":
            index = role.start()  # every name is one letter, so no position moves
            steps = [step[:index] + name + step[index + 1 :] for step in steps for name in players[role[0]]]
    return steps
