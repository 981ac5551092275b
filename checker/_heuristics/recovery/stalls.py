"""Looks for a stuck state among samples, and for a short run to it. The evaluator confirms what is found."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import islice
from typing import Final

from tidegauge.checker._core.trace import Trace, replay
from tidegauge.checker._heuristics.learn.net import LANES, WORDS, Array, lanes, packed
from tidegauge.checker._heuristics.learn.system import System, Transition
from tidegauge.checker._heuristics.learn.walks import Batch, Walker
from tidegauge.checker._heuristics.recovery.benign import Benign, column
from tidegauge.model.errors import UndecidedTraceError
from tidegauge.model.language._internal.recovery import recovery_of
from tidegauge.model.language.domains import INT
from tidegauge.model.language.expr import negate
from tidegauge.model.language.protocol import State, Step

#: The most states to search from the end of a run. If more are reachable, that end does not count as stuck.
_MOST_AFTER: Final = 10_000
#: Runs that are shortened, of which the shortest is reported.
_SHORTENED: Final = 4
#: Searches that may show a suspect to be harmless. If random runs fail that often, they are of no use.
_FALSE_ALARMS: Final = 100
_ALARMS_PER_UNDECIDED_SEARCH: Final = 10
_SEARCHES_PER_BLOCK: Final = 2


class Stalls:
    """`qualifying` says whether the clause has applied to a sample."""

    def __init__(self, system: System, walker: Walker, benign: Benign) -> None:
        self._system = system
        self._walker = walker
        self._benign = benign
        clause = benign.clause
        self._harmless = benign.cone(clause.goal, clause.at_bound, negate(clause.qualifies))
        self._alarms = 0
        self._ended = benign.cone(clause.goal, clause.at_bound)
        self.qualifying = False
        self._alike: dict[object, list[Transition]] = {}
        self._kinds = [self._kind(step) for step in system.protocol.steps]
        for kind, move in zip(self._kinds, system.transitions, strict=True):
            self._alike.setdefault(kind, []).insert(0, move)

    def _kind(self, step: Step) -> object:
        pairs = zip(self._system.protocol.action_named[step.action].parameters, step.arguments, strict=True)
        return step.action, *(code for each, code in pairs if each.domain.sort != INT)

    def among(self, batch: Batch, searches: bool = True) -> Trace | None:
        self.qualifying |= bool(self._benign.qualifies.on(batch.table).any())
        found = islice(self._runs(batch), _SHORTENED if searches else 0)
        runs = [(start, steps, self._shortened(start, steps)) for start, steps in found]
        paths = [(start, steps) for start, full, short in runs for steps in (full, short)]
        tried = sorted(paths, key=lambda run: len(run[1]))
        return next(filter(None, (self._confirmed(*run) for run in tried)), None)

    def at(self, start: State, steps: Sequence[Step]) -> Trace | None:
        """For a run to a state that a search has found no way out of."""
        numbers = [step.number for step in steps]
        return self._confirmed(start, self._shortened(start, numbers)) or self._confirmed(start, numbers)

    def _runs(self, batch: Batch) -> Iterator[tuple[State, list[int]]]:
        """Random benign steps tend to end where few states are left, so the search starts there."""
        benign = self._benign
        if self._alarms >= _FALSE_ALARMS:
            return
        for block in range(batch.table.shape[1] // WORDS):
            left, ends = benign.run(batch.table[:, WORDS * block :][:, :WORDS].copy(), self._harmless)
            suspect_lanes = lanes(left)[:_SEARCHES_PER_BLOCK].tolist()
            # Read the steps now, because the caller starts other random runs between two yields.
            suspect_runs = [(lane, benign.taken_by(lane)) for lane in suspect_lanes]
            for lane, tail in suspect_runs:
                found = benign.search(column(ends, lane), benign.goal, _MOST_AFTER)
                if found.is_stuck:
                    start, steps = self._walker.run_to(batch.sample(LANES * block + lane))
                    yield start, [*(step.number for step in steps), *tail]
                else:
                    self._alarms += 1 if found.plan else _ALARMS_PER_UNDECIDED_SEARCH

    def _followed(self, state: Array, steps: Sequence[int]) -> tuple[list[int], Array]:
        """The steps that change something, and the last state. Leaving out an election or a write shifts later epochs
        and offsets, so a disabled step is tried with other numbers."""
        taken = []
        for number in steps:
            for move in (self._system.transitions[number], *self._alike[self._kinds[number]]):
                if move.test.at(state)[0]:
                    before = state
                    state = move.applied(state)
                    if before.tobytes() != state.tobytes():
                        taken.append(move.step.number)
                    break
        return taken, state

    def _shortened(self, start: State, steps: list[int]) -> list[int]:
        """Leaves steps out while the end looks stuck. Bisection would not do, since a later fault can end a stall."""
        benign = self._benign
        first = self._system.encoded(start)
        named = self._system.protocol.steps
        best = self._followed(first, steps)[0]

        def attempt(fewer: list[int]) -> list[int]:
            taken, end = self._followed(first, fewer)
            looks_stuck = benign.qualifies.at(end)[0] and (benign.run(packed([end]), self._ended)[0] == -1).all()
            return taken if looks_stuck else best

        size = max(1, len(best) // 2)
        while size:
            before = len(best)
            for at in range(before, 0, -size):
                best = attempt(best[: max(0, at - size)] + best[at:])
            if size == 1:
                for action in sorted({named[each].action for each in best}):
                    best = attempt([each for each in best if named[each].action != action])
            # Single steps are tried again until a pass removes nothing.
            size = size // 2 or int(len(best) < before)
        return best

    def _confirmed(self, start: State, steps: list[int]) -> Trace | None:
        """With as many further benign steps as it takes to exhaust what follows."""
        benign = self._benign
        protocol = self._system.protocol
        steps, end = self._followed(self._system.encoded(start), steps)
        benign.run(packed([end]), self._ended)
        tail = self._followed(end, benign.taken_by(0))[0]

        def is_stuck(length: int) -> bool:
            last = benign.follow(end, tail[:length])
            return benign.qualifies.at(last)[0] and benign.search(last, benign.goal, _MOST_AFTER).is_stuck

        length = 0 if is_stuck(0) else bisect_left(range(len(tail) + 1), True, lo=1, key=is_stuck)
        run = [protocol.steps[each] for each in (*steps, *tail[:length])]
        with suppress(UndecidedTraceError):
            return replay(protocol, recovery_of(protocol), start, run) if length <= len(tail) else None
        return None
