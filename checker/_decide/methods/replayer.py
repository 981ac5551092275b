"""Follows runs, given as the texts of their steps, on a protocol that may have other rules or bounds than theirs.

Runs are hints only. What comes of one is a trace that the evaluator has replayed on the protocol itself.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from itertools import chain, combinations_with_replacement, islice, product, zip_longest
from string import ascii_uppercase
from typing import Final, NamedTuple, TypeAlias

from tidegauge.checker._core.search import confirmed
from tidegauge.checker._core.trace import Trace, replay
from tidegauge.checker._core.trace.compact import run_of
from tidegauge.checker._heuristics.simulate.walks import without_idle
from tidegauge.model.errors import ModelFault
from tidegauge.model.language.evaluate import Memo, apply, enabled, evaluate, step_text, successors
from tidegauge.model.language.protocol import Predicate, Protocol, State, Step

Run: TypeAlias = tuple[str, ...]

MOST_PREFIXES: Final = 300
#: Marks a step that `recast` repeats once for each replica.
_REPEATED: Final = "*"
_REPLICA: Final = re.compile(r"(?<=[={])([A-Z])\b")


class Point(NamedTuple):
    """The steps lead from the initial state `start` to `state`."""

    start: State
    steps: tuple[Step, ...]
    state: State


class Replayer:
    def __init__(self, protocol: Protocol) -> None:
        self.protocol = protocol
        self._steps = {step_text(protocol, step): step for step in protocol.steps}
        self._moves: dict[tuple[State, str], State | None] = {}  # runs share their first steps

    def follow(self, run: Iterable[str], begin: Point | None = None, *, skips: bool = False) -> Iterator[Point]:
        """Each point of the run, up to a step that cannot be taken. With `skips`, such steps are left out."""
        yield (point := begin or Point(self.protocol.initial[0], (), self.protocol.initial[0]))
        for text in run:
            if (after := self._after(point.state, text)) is not None:
                yield (point := Point(point.start, (*point.steps, self._steps[text]), after))
            elif not skips:
                return

    def _after(self, state: State, text: str) -> State | None:
        if (step := self._steps.get(text)) and (state, text) not in self._moves:
            memo: Memo = {}
            with suppress(ModelFault):
                after = apply(self.protocol, step, state, memo) if enabled(step, state, memo) else None
                self._moves[state, text] = after
        return self._moves.get((state, text))

    def traces(self, runs: Iterable[Run], goals: Sequence[Predicate], *, skips: bool = False) -> Iterator[Trace]:
        """The shortest trace along the runs to each goal that they meet, the shortest first."""
        levels = zip_longest(*(self.follow(run, skips=skips) for run in runs))
        return self.met(filter(None, chain.from_iterable(levels)), goals)

    def met(self, points: Iterable[Point], goals: Sequence[Predicate]) -> Iterator[Trace]:
        """For each goal, the trace to the first point that violates it, or reaches it if it is a witness."""
        left, seen, witnesses = {each.name: each for each in goals}, set[State](), self.protocol.witness_names
        for point in (each for each in points if each.state not in seen):
            seen.add(point.state)
            memo: Memo = {}
            for name, goal in tuple(left.items()):
                if bool(evaluate(goal.expr, point.state, memo)) is (name in witnesses):
                    yield confirmed(replay(self.protocol, left.pop(name), point.start, point.steps))
            if not left:
                return

    def lifted(self, trace: Trace) -> Trace | None:
        """A counterexample from smaller bounds, after a few steps that put the further replicas out of the way: for
        example, the controller fences the third broker and the leader hears of it."""
        run, shared = run_of(trace), {step_text(trace.protocol, step) for step in trace.protocol.steps}
        if not all(text in self._steps for text in run):
            return None
        further = {step.number for text, step in self._steps.items() if text not in shared}
        followed = (list(self.follow(run, begin)) for begin in islice(self._prefixes(further), MOST_PREFIXES))
        points = chain.from_iterable(each for each in followed if len(each) > len(run))
        goals = [each for each in self.protocol.invariants if each.name == trace.predicate.name]
        return next(self.met(points, goals), None)

    def _prefixes(self, further: set[int]) -> Iterator[Point]:
        """Breadth first. They begin with one of the `further` steps, and consist of fair steps."""
        protocol = self.protocol
        fair = {step.number for step in protocol.steps if protocol.action_named[step.action].fairness}
        waiting, seen = [Point(start, (), start) for start in protocol.initial], set(protocol.initial)
        yield from tuple(waiting)
        for start, prefix, state in waiting:
            with suppress(ModelFault):
                for step, after in successors(protocol, state):
                    if step.number in fair and (prefix or step.number in further) and after not in seen:
                        seen.add(after)
                        waiting.append(Point(start, (*prefix, step), after))
                        yield waiting[-1]


def without_needless_steps(trace: Trace) -> Trace:
    return confirmed(replay(trace.protocol, trace.predicate, trace.states[0], without_idle(trace, trace.steps)))


def recast(run: Run, replicas: int) -> Iterator[Run]:
    """The run for another number of replicas, in every way. A stays A, and each other replica imitates one of the
    run's others. With fewer replicas, some steps are left out."""
    others = ascii_uppercase[1:replicas]
    roles = sorted({name for text in run for name in _REPLICA.findall(text)} - {"A"})
    for chosen in combinations_with_replacement(roles or [""], len(others)):
        actors = {role: [name for name, played in zip(others, chosen, strict=True) if played == role] for role in roles}
        steps: list[str] = []
        for text in run:
            parts = (actors.get(part, [part]) for part in _REPLICA.split(text.lstrip(_REPEATED)))
            steps += list(map("".join, product(*parts))) * (replicas if roles and text.startswith(_REPEATED) else 1)
        yield tuple(steps)
