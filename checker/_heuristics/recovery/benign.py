"""A clause's benign steps on the learner's net: random runs from 256 states at once, and a search from one."""

from __future__ import annotations

from collections.abc import Container, Iterable
from copy import copy
from heapq import heappop, heappush
from typing import Final, NamedTuple

import numpy as np

from tidegauge.checker._core.prove.recovery import Plan
from tidegauge.checker._heuristics.learn.net import WORDS, Array, Cone
from tidegauge.checker._heuristics.learn.system import System, Transition
from tidegauge.checker._heuristics.learn.walks import Walker
from tidegauge.model.language._internal.recovery import Clause
from tidegauge.model.language.expr import Expr

#: A random run has this many rounds, each of which offers every step this many times.
_ROUNDS: Final = 16
_OFFERS: Final = 4
_STATES_PER_WORK_UNIT: Final = 100


class Searched(NamedTuple):
    """Without a plan, `is_closed` says whether all states were seen, and `met_bound` whether a bound stopped a step."""

    plan: Plan | None
    is_closed: bool = False
    met_bound: bool = False

    @property
    def is_stuck(self) -> bool:
        return self.is_closed and not self.met_bound


def column(table: Array, lane: int) -> Array:
    return np.asarray(table[:, lane // 64] >> lane % 64 & 1, bool)


class Benign(Walker):
    def __init__(self, system: System, clause: Clause) -> None:
        self.clause = clause
        self._system = copy(system)
        self.moves = {step.number: self._where(system.transitions[step.number], when) for step, when in clause.benign}
        self._system.transitions = moves = list(self.moves.values())
        self._assemble(set())
        self._guards = Cone(system.net, [each.guard for each in moves])
        self._milestones = self.cone(*(each.expr for each in clause.milestones))
        self.goal, self.qualifies, self.at_bound = map(self.cone, (clause.goal, clause.qualifies, clause.at_bound))
        dice = np.random.default_rng(0)
        offers = np.tile(np.arange(len(moves)), (_ROUNDS * _OFFERS, 1))
        self._orders = dice.permuted(offers, axis=1).reshape(_ROUNDS, _OFFERS * len(moves))
        coins = np.asarray(dice.bit_generator.random_raw((2, *self._orders.shape, WORDS))).view(np.int64)
        self._willing = coins[0] | coins[1]
        self._took = list[Array]()

    def _where(self, move: Transition, condition: Expr) -> Transition:
        net = self._system.net
        move = copy(move)
        move.guard = net.both(move.guard, self._system.now.holds(condition))
        move.test = Cone(net, [move.guard])
        return move

    def cone(self, *conditions: Expr) -> Cone:
        return Cone(self._system.net, [self._system.now.holds(each) for each in conditions])

    def run(self, block: Array, done: Cone) -> tuple[Array, Array]:
        """A row of the lanes that never satisfy a literal of `done`, and the last states."""
        net = self._system.net
        left = ~np.bitwise_or.reduce(done.on(block))
        self._took = []
        self._system.charge(1)
        for order, willing in zip(self._orders, self._willing, strict=True):
            if not left.any():
                break
            net.values[: net.inputs] = block
            self._took.append(willing & left)
            net.call("sweep", *self._program, order, len(order), self._took[-1], willing, block.copy())
            block = net.values[: net.inputs].copy()
            left &= ~np.bitwise_or.reduce(done.on(block))
        return left, block

    def taken_by(self, lane: int) -> list[int]:
        """The steps of a lane in the latest `run`."""
        numbers = list(self.moves)
        rounds = zip(self._orders, self._took, strict=False)
        return [numbers[at] for order, took in rounds for at in order[column(took, lane)]]

    def follow(self, state: Array, plan: Iterable[int]) -> Array:
        for move in map(self.moves.__getitem__, plan):
            state = move.applied(state) if move.test.at(state)[0] else state
        return state

    def search(self, start: Array, target: Cone, most: int, without: Container[str] = ()) -> Searched:
        """Novel states come first: those in which a step has led to a value for the first time. On the way to the goal,
        higher ones come before that."""
        moves = self._system.transitions
        seen = {start.tobytes()}
        values = dict[object, tuple[int, int]]()
        met_bound = False
        queue: list[tuple[int, bool, int, int, Plan, Array]] = [(0, False, 0, 0, (), start)]
        if target.at(start)[0]:
            return Searched(())
        while queue and len(seen) < most:
            *_, plan, state = heappop(queue)
            height = int(self._milestones.at(state).argmin()) if target is self.goal else 0
            met_bound = met_bound or bool(self.at_bound.at(state)[0])
            for move in (moves[at] for at in self._guards.at(state).nonzero()[0]):
                if move.step.action in without:
                    continue
                new = move.applied(state)
                key = new.tobytes()
                if key in seen:
                    continue
                if target.at(new)[0]:
                    return Searched((*plan, move.step.number))
                seen.add(key)
                self._system.charge(len(seen) % _STATES_PER_WORK_UNIT == 0)
                bits = int.from_bytes(key)
                before = values.get((move, height), (0, 0))
                now = values[move, height] = before[0] | bits, before[1] | ~bits
                is_familiar = now == before
                heappush(queue, (-height, is_familiar, len(plan), len(seen), (*plan, move.step.number), new))
        return Searched(None, not queue, met_bound)
