"""Checks that the model can reproduce a recorded run of real Kafka (trace validation), for `against_model`.

An observation has the values of some of the model's variables after an event in Kafka. Suppose that a fetch grows B's
log from 1 record to 3. The model may take any number of steps to match that, but the length may only move towards 3,
and observed values that did not change must stay. Unobserved variables are free, so several states may match.

`Follower.follow` goes through the observations in order. `_try_likely_steps` first tries handwritten guesses of the
steps (moves), and then searches the actions that the table `ACTIONS` lists for the event. If that fails,
`_search_from_earlier` backtracks, and also tries all actions (a free search). Only if a free search from the start of
the run fails is there a gap: Kafka did something that the model cannot.
"""

from __future__ import annotations

import ctypes
import math
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Any, Final, NamedTuple, TypeAlias

from tidegauge.checker.base.cache import user_cache
from tidegauge.checker.core.search.compile.native import NativeProtocol, compile_native
from tidegauge.checker.core.search.compile.packing import WORD_BITS, Packing
from tidegauge.checker.core.search.compile.python_calls import EXPAND
from tidegauge.checker.study.operations.conform.mapping import CONSTANTS, Observation, Values
from tidegauge.checker.study.operations.conform.moves import ACTIONS, Move
from tidegauge.checker.study.operations.conform.run_files import BROKERS, Event
from tidegauge.model.language.domains import INT
from tidegauge.model.language.evaluate import apply
from tidegauge.model.language.protocol import Protocol, Step
from tidegauge.model.study.roles.assumption import CLAUSES

#: A packed state as one number, so that a mask compares many cells (integer variables) at once.
_State: TypeAlias = int

#: How many of the states that a search finds for an observation are carried on to the next.
_MAX_CARRIED_STATES: Final = 6
_MOST_CACHED: Final = 20_000


@dataclass(frozen=True, slots=True)
class Stuck:
    """The model did not reach `observation`. `nearest` has the state that came closest. It is a gap if `is_proved`;
    otherwise the search reached its limit first."""

    observation: Observation
    nearest: Values
    is_proved: bool


class Broken(NamedTuple):
    """The model reached `observation` by a step that breaks this clause of its assumption."""

    observation: Observation
    clause: str


class _CellLayout(NamedTuple):
    """Where a packed state has one cell. The bits under `mask` hold `(value - lowest) << shift`."""

    shift: int
    mask: int
    lowest: int
    is_number: bool


class _Target(NamedTuple):
    """An observation as bit patterns. A state matches if its bits under `mask` equal `value`."""

    observation: Observation
    mask: int
    value: int
    # the mask of the observed cells that must not change on the way
    fixed: int
    # for each changing cell: its mask, its new bits, and whether it is a number
    moving: Sequence[tuple[int, int, bool]]

    def matching(self, states: Iterable[_State]) -> list[_State]:
        return [state for state in states if state & self.mask == self.value]

    def allows(self, state: _State, after: _State) -> bool:
        """Return whether a step keeps the fixed cells, and moves the changing cells only towards the target."""
        if (state ^ after) & self.fixed:
            return False
        for mask, goal, is_number in self.moving:
            old = state & mask
            new = after & mask
            # A number may approach its goal gradually. Any other value must stay, or jump straight to the goal.
            if not (old <= new <= goal or goal <= new <= old if is_number else new in (old, goal)):
                return False
        return True


class _LimitError(Exception):
    pass


class _Actions:
    """The successor function of each action, compiled when it is first needed. Most events need only one or two."""

    def __init__(self, protocol: Protocol, packing: Packing) -> None:
        self._protocol = protocol
        self._packing = packing
        self._size = packing.words * WORD_BITS // 8
        self.steps: dict[str, list[Step]] = {}
        for step in protocol.steps:
            self.steps.setdefault(step.action, []).append(step)
        max_steps = max(map(len, self.steps.values()))
        self._successor_buffer = ctypes.create_string_buffer(self._size * max_steps)
        self._numbers = (ctypes.c_uint16 * max_steps)()
        self._bytes = memoryview(self._successor_buffer)
        self._compiled: dict[str, tuple[Any, NativeProtocol]] = {}

    def enabled(self, action: str, state: _State) -> list[int]:
        """The numbers of its enabled steps. `successor` has their results until the next call."""
        if action not in self._compiled:
            part = replace(self._protocol, steps=tuple(self.steps[action]))
            native = compile_native(part, self._packing, None, user_cache())
            # `EXPAND` makes the machine code callable. Keeping `native` keeps that code in memory.
            self._compiled[action] = EXPAND(native.expand), native
        # The compiled function fills the two buffers with next states and step numbers, and returns how many.
        count = self._compiled[action][0](state.to_bytes(self._size, "little"), self._successor_buffer, self._numbers)
        if count < 0:  # step -count - 1 failed; the evaluator raises its error
            words = [
                state >> word_index * WORD_BITS & (1 << WORD_BITS) - 1 for word_index in range(self._packing.words)
            ]
            apply(self._protocol, self._protocol.steps[-count - 1], self._packing.unpack(words))
        return self._numbers[:count]

    def successor(self, index: int) -> _State:
        return int.from_bytes(self._bytes[index * self._size : (index + 1) * self._size], "little")


class Follower:
    """Follows runs with one protocol."""

    def __init__(self, protocol: Protocol) -> None:
        self.protocol = protocol
        packing = Packing(protocol)
        self._actions = _Actions(protocol, packing)
        self._bits = packing.words * WORD_BITS
        self._cells: dict[tuple[str, ...], _CellLayout] = {}  # by path, such as ("quorum", "leader")
        for cell, position in zip(protocol.cells, packing.positions, strict=True):
            word = position.word * WORD_BITS
            self._cells[cell.path.names] = _CellLayout(
                word + position.shift, position.mask << word, cell.domain.low, is_number=cell.domain.sort == INT
            )
        paths = list(self._cells)
        self._initial = [self._pack_values(dict(zip(paths, state, strict=True)))[1] for state in protocol.initial]
        # A variable that this model lacks gets an empty mask, so only the value that the model assumes can match.
        for path, value in CONSTANTS.items():
            self._cells.setdefault(path, _CellLayout(shift=0, mask=0, lowest=value, is_number=False))
        self._successor_cache: dict[tuple[Event, ...] | None, dict[_State, list[_State]]] = defaultdict(dict)
        self._likely_step_cache: dict[tuple[Event, ...], dict[str, frozenset[int]]] = {}
        # How many more states may be expanded. Only `_backtrack` sets a limit, and only while it runs.
        self._remaining_budget = math.inf

    def follow(self, observations: Iterable[Observation], most_states: int) -> Stuck | Broken | None:
        """None if it follows to the end. Each search that goes back to earlier events visits at most `most_states`."""
        first, *others = observations
        self._successor_cache.clear()
        mask, value = self._pack_values(first.compared)
        # Begin at the initial state that differs from the first observation in the fewest bits.
        start = min(self._initial, key=lambda state: ((state ^ value) & mask).bit_count())
        targets: list[_Target] = []
        start_states = [[start]]  # before each target
        for target in self._build_targets(start, (first, *others)):
            targets.append(target)
            matches = self._try_likely_steps(start_states[-1], target) or self._backtrack(
                targets, start_states, most_states
            )
            if isinstance(matches, Stuck):
                return matches
            matches = self._take_last_moves(matches, target)
            # Go on only from states that keep the assumption. If none does, report the broken clause.
            start_states.append([state for state in matches if not self._read_broken_clause(state)])
            if not start_states[-1]:
                return Broken(target.observation, list(CLAUSES)[self._read_broken_clause(matches[0]) - 1])
        return None

    def _backtrack(
        self, targets: Sequence[_Target], start_states: Sequence[list[_State]], most_states: int
    ) -> list[_State] | Stuck:
        """Search from earlier events, and return the best few states that match the last target, or else `Stuck`."""
        target = targets[-1]
        self._remaining_budget = most_states
        try:
            reached: list[_State] | None = self._search_from_earlier(targets, start_states)
        except _LimitError:
            reached = None
        finally:
            self._remaining_budget = math.inf
        if reached is None:
            return Stuck(target.observation, self._find_nearest_state(start_states[-1], target), is_proved=False)
        # Prefer the matches found last, which have taken the most unobserved steps. A later event may need those: a
        # leader can commit only after it has recorded a fetch, for example.
        if not (matches := target.matching(reached)[::-1]):
            return Stuck(target.observation, self._find_nearest_state(reached, target), is_proved=True)
        # Prefer states that keep the spec's assumption, its conditions on how the cluster is operated.
        return sorted(matches, key=self._read_broken_clause)[:_MAX_CARRIED_STATES]

    def _take_last_moves(self, matches: list[_State], target: _Target) -> list[_State]:
        """Take the guessed steps that change nothing observed, such as delaying a fetch, if the state still matches."""
        for move in target.observation.last_moves:
            moved = [(state, self._apply_move(state, move, target)) for state in matches]
            matches = [after if target.matching([after]) else before for before, after in moved]
        return matches

    def _read_broken_clause(self, state: _State) -> int:
        """Return the number of the clause of the spec's assumption that the state records as broken, or 0."""
        cell = self._cells.get(("broken",))
        return (state & cell.mask) >> cell.shift if cell else 0

    def _try_likely_steps(self, states: Sequence[_State], target: _Target) -> list[_State]:
        """Each state after the observation's moves, and the fewest likely steps that then match the target."""
        matches = []
        for start in states:
            state = start
            for move in target.observation.moves:
                state = self._apply_move(state, move, target)
            if state & target.mask == target.value:
                matches.append(state)
                continue
            # The guessed moves may have led astray, so also search from the state before them.
            for origin in dict.fromkeys((state, start)):
                reached = self._explore_towards([origin], target, is_free=False)
                match = next((candidate for candidate in reached if target.matching([candidate])), None)
                if match is not None:
                    matches.append(match)
                    break
        return matches

    def _apply_move(self, state: _State, move: Move, target: _Target) -> _State:
        """Take the first of the move's alternative steps that is enabled and that the target allows, if any.

        Each step is a pair of an action's name and its arguments.
        """
        for step in move:
            number = self.protocol.step_numbers.get(step)
            if number is not None and number in (enabled := self._actions.enabled(step[0], state)):
                after = self._actions.successor(enabled.index(number))
                if target.allows(state, after):
                    return after
        return state

    def _search_from_earlier(self, targets: Sequence[_Target], start_states: Sequence[list[_State]]) -> list[_State]:
        """Search again from ever earlier events, dropping no state, and return the states reached for the last target.

        A needed step may have been possible only earlier. Searching the likely actions is cheaper, so it goes further
        back.
        """
        lookback = 1
        while True:
            for is_free in (False, True):
                first_index = max(0, len(targets) - (lookback if is_free else 9 * lookback))
                matches = reached = start_states[first_index]
                for target in targets[first_index:]:
                    reached = list(self._explore_towards(matches, target, is_free=is_free))
                    matches = target.matching(reached)
                # Stop on success, or once all actions have been tried from the very start.
                if matches or (is_free and not first_index):
                    return reached
            lookback *= 3

    def _explore_towards(self, states: Sequence[_State], target: _Target, *, is_free: bool) -> Iterator[_State]:
        """All states on the way to the target, nearest first: by its likely steps, or by any if the search is free."""
        reached = list(states)
        seen = set(states)
        yield from states
        for state in reached:
            for after in self._successors(state, None if is_free else target.observation.events):
                if target.allows(state, after) and after not in seen:
                    seen.add(after)
                    reached.append(after)
                    yield after
            self._remaining_budget -= 1
            if self._remaining_budget < 0:
                raise _LimitError

    def _successors(self, state: _State, events: tuple[Event, ...] | None) -> list[_State]:
        """Return the successors by the likely steps for `events`, or by all steps if `events` is None."""
        cached = self._successor_cache[events]
        if (cached_successors := cached.get(state)) is not None:
            return cached_successors
        if len(cached) >= _MOST_CACHED:
            cached.clear()
        actions = self._actions
        likely = None if events is None else self._likely_steps(events)
        successors = cached[state] = [
            actions.successor(index)
            for action in (actions.steps if likely is None else likely)
            for index, number in enumerate(actions.enabled(action, state))
            if likely is None or number in likely[action]
        ]
        return successors

    def _likely_steps(self, events: tuple[Event, ...]) -> dict[str, frozenset[int]]:
        """The steps of the table's actions. Those of a fetch concern only its follower."""
        if events not in self._likely_step_cache:
            broker = BROKERS[events[0].broker]

            def is_likely(step: Step) -> bool:
                return "fetch" not in events[0].event or self.protocol.arguments(step).get("follower", broker) == broker

            steps = self._actions.steps
            names = " ".join(ACTIONS.get(event.event, "") for event in events).split()
            self._likely_step_cache[events] = {
                name: frozenset(step.number for step in steps[name] if is_likely(step))
                for name in names
                if name in steps
            }
        return self._likely_step_cache[events]

    def _build_targets(self, start: _State, observations: Sequence[Observation]) -> Iterator[_Target]:
        """Yield a target for each observation, by comparing it with the one before.

        The values that an observation has `compared` come in several dicts (`parts`), such as one for each log. Only
        changed parts are packed again. What is unchanged is usually the very same object, so `is` is tested first.
        """
        initial_parts = observations[0].parts
        before: Sequence[Values] = [self._unpack_values(start, part) for part in initial_parts]
        packed = list(map(self._pack_values, before))
        mask, value = _merge_packed(packed)
        for observation in observations:
            changing_mask = 0
            moving = []
            changed_parts: list[int] = []
            if observation.parts is not before:
                pairs = enumerate(observation.parts)
                changed_parts = [index for index, part in pairs if part is not before[index] and part != before[index]]
            for index in changed_parts:
                packed[index] = self._pack_values(observation.parts[index])
                _, new_bits = packed[index]
                for path, _ in observation.parts[index].items() - before[index].items():
                    if cell := self._cells.get(path):
                        changing_mask |= cell.mask
                        # A cell that was not observed before may take any value on the way.
                        if path in before[index]:
                            moving.append((cell.mask, new_bits & cell.mask, cell.is_number))
            if changed_parts:
                mask, value = _merge_packed(packed)
            yield _Target(observation, mask, value, fixed=mask & ~changing_mask, moving=moving)
            before = observation.parts

    def _find_nearest_state(self, states: list[_State], target: _Target) -> Values:
        """Return the state that differs from the target in the fewest cells, for the report of a failure.

        If Kafka truncates to offset 2 and the model to 1, the state after that wrong step explains the most. So one
        likely step is allowed to move away from the target.
        """
        masks = [self._cells[path].mask for path in target.observation.compared if path in self._cells]

        def distance(state: _State) -> int:
            return sum(bool((state ^ target.value) & mask) for mask in masks)

        on_the_way = self._explore_towards(states, target, is_free=False)
        by_observed_bits = {state & target.mask: state for state in on_the_way}
        closest = sorted(by_observed_bits.values(), key=distance)[:_MAX_CARRIED_STATES]
        after_wrong_step = [after for state in closest for after in self._successors(state, target.observation.events)]
        candidates = [*closest, *self._explore_towards(after_wrong_step, target, is_free=False)]
        return self._unpack_values(min(candidates, key=distance), self._cells)

    def _pack_values(self, values: Values) -> tuple[int, int]:
        """The mask of the cells, and their values. One outside its cell's range sets bits that no state has."""
        masks = packed = 0
        for path, value in values.items():
            if cell := self._cells.get(path):
                masks |= cell.mask
                code = (value - cell.lowest) << cell.shift
                packed |= 1 << self._bits if code & ~cell.mask else code
        return masks, packed

    def _unpack_values(self, state: _State, paths: Iterable[tuple[str, ...]]) -> Values:
        cells = ((path, self._cells[path]) for path in paths if path in self._cells)
        return {path: low + ((state & mask) >> shift) for path, (shift, mask, low, _) in cells}


def _merge_packed(packed: Iterable[tuple[int, int]]) -> tuple[int, int]:
    masks = values = 0
    for mask, value in packed:
        masks |= mask
        values |= value
    return masks, values
