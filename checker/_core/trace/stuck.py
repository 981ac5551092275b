"""Whether a state is stuck: the evaluator exhausts its benign runs. This is trusted, and whatever finds one is not."""

from __future__ import annotations

from collections.abc import Callable, Collection, Container, Iterable, Iterator
from functools import cache, lru_cache
from heapq import heappop, heappush
from operator import itemgetter
from typing import Final, NamedTuple

from tidegauge.checker._base.limits import want_time
from tidegauge.model.errors import UndecidedTraceError
from tidegauge.model.language._internal.recovery import Clause, Recovery
from tidegauge.model.language.evaluate import apply, evaluate
from tidegauge.model.language.expr import TRUE, Expr, Op, cells_read
from tidegauge.model.language.protocol import Protocol, State, Step

MOST_STATES: Final = 30_000


def conjuncts(condition: Expr) -> tuple[Expr, ...]:
    return condition.args if condition.op is Op.AND else () if condition is TRUE else (condition,)


def _remembering(expr: Expr) -> Callable[[State], int]:
    """Evaluates once for each combination of the values that it reads."""
    read = itemgetter(*cells_read(expr) or (0,))
    known = dict[object, int]()

    def value(state: State) -> int:
        if (found := known.get(key := read(state))) is None:
            found = known[key] = evaluate(expr, state)
        return found

    return value


class Runs:
    """The benign runs of a clause."""

    def __init__(self, protocol: Protocol, clause: Clause) -> None:
        self.protocol = protocol
        self.clause = clause
        self.value = cache(_remembering)
        self._guards = [
            (step, self.value(counts), [(part, self.value(part)) for part in conjuncts(step.enabled)])
            for step, counts in clause.benign
        ]

    def height(self, state: State) -> int:
        """How many milestones hold before the first that does not."""
        milestones = self.clause.milestones
        return next((at for at, each in enumerate(milestones) if not self.value(each.expr)(state)), len(milestones))

    def enabled(self, state: State, waived: Container[Expr] = ()) -> Iterator[Step]:
        for step, counts, parts in self._guards:
            for part, holds in parts:
                if not holds(state) and part not in waived:
                    break
            else:
                if counts(state):
                    yield step

    def after(self, step: Step, state: State) -> State:
        after = list(state)
        for update in step.updates:
            after[update.cell] = value = self.value(update.value)(state)
            if value != state[update.cell] and value not in self.protocol.cells[update.cell].domain.codes():
                return apply(self.protocol, step, state)  # which raises the model error
        return tuple(after)

    def reach(
        self, starts: Iterable[State], known: Collection[State] = (), waived: Container[Expr] = ()
    ) -> Iterator[tuple[State, int]]:
        """Each state beyond the `known` ones with its height, the highest first."""
        queue = sorted((-self.height(each), 0, each) for each in starts if each not in known)
        seen = {*known, *(each for *_, each in queue)}
        while queue:
            want_time()
            depth, _, state = heappop(queue)
            yield state, -depth
            for step in self.enabled(state, waived):
                if (new := self.after(step, state)) not in seen:
                    seen.add(new)
                    heappush(queue, (-self.height(new), len(seen), new))

    def trap(self, start: State, known: Collection[State] = ()) -> dict[State, int] | None:
        """All states that follow, or None if one has recovered. Raises `UndecidedTraceError` if neither is known."""
        found: dict[State, int] = {}
        for state, height in self.reach([start], known):
            if height == len(self.clause.milestones):
                return None
            found[state] = height
            if len(found) > MOST_STATES:
                raise UndecidedTraceError(f"more than {MOST_STATES:,} states follow the trace, so it may not be stuck")
        if any(map(self.value(self.clause.at_bound), found)):
            raise UndecidedTraceError("a bound stops the recovery after the trace, so it may not be stuck")
        return found


class Stall(NamedTuple):
    """`states` are all that benign steps can reach, each with its height."""

    runs: Runs
    states: dict[State, int]


@lru_cache(maxsize=4)
def _known(_: Clause) -> dict[State, Stall | None]:
    """A report asks about the same state many times."""
    return {}


def stall_at(protocol: Protocol, recovery: Recovery, state: State) -> Stall | None:
    """Under the first clause that the state violates. Raises `UndecidedTraceError` and `ModelFault`."""
    undecided = None
    for clause in (each for each in recovery.clauses if evaluate(each.qualifies, state)):
        if state not in (known := _known(clause)):
            try:
                trap = (runs := Runs(protocol, clause)).trap(state)
                known[state] = Stall(runs, trap) if trap else None
            except UndecidedTraceError as error:
                undecided = error
        if stall := known.get(state):
            return stall
    if undecided:
        raise undecided
    return None
