"""The search of `--method quick` for a counterexample: beam searches of slices, one after the other.

A slice has the spec's rules, perhaps smaller bounds, and only some of the optional actions. The order, seeds and
budgets are fixed, so the result is the same on every run. A counterexample counts only at the spec's own bounds.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import count
from typing import Final

from tidegauge.checker._decide.replayer import Replayer
from tidegauge.checker._internal.notes import warn_cannot_hold
from tidegauge.checker._internal.sliced import Sliced, only_smaller_text
from tidegauge.checker.explore._kernels.beam import Beam
from tidegauge.checker.limits import LimitReached
from tidegauge.checker.observer import Clock
from tidegauge.checker.options import Options
from tidegauge.checker.search import ANYWHERE, Prepared, compiled, confirmed
from tidegauge.checker.simulate._internal.walks import ground_of
from tidegauge.checker.simulate.shorten import shortened
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.traits import Traits
from tidegauge.checker.trace import Trace, replay
from tidegauge.checker.verdict import Stopped
from tidegauge.model.errors import ModelError, ModelFault, UsageError
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.protocol import Protocol

DEPTH: Final = 32
MOST_SLICES: Final = 300
WALKS: Final = 10_000
WALK_STEPS: Final = 100
_SHRINKING_SEEDS: Final = 3


@dataclass(frozen=True)
class _Size:
    """The protocol at some bounds. `bounds` are those that are smaller than the spec's."""

    bounds: Mapping[str, int]
    prepared: Prepared
    options: Options

    @cached_property
    def _beam(self) -> Beam:
        protocol, pack = self.prepared.protocol, self.prepared.packing.pack
        initial = [pack(state) for state in protocol.initial]
        return Beam(self.prepared.functions, initial, len(protocol.invariants), self.options.kept())

    def search(self, left_out: Collection[str], depth: int, seed: int) -> tuple[int, Trace | None]:
        """The number of states expanded, and a counterexample without these actions."""
        protocol = self.prepared.protocol
        found = self._beam.search([step.action not in left_out for step in protocol.steps], depth, seed)
        return found.states, self.counterexample(found.start, found.steps) if found.steps else None

    def run(self, start: int, numbers: Collection[int]) -> Trace:
        protocol = self.prepared.protocol
        return replay(protocol, ANYWHERE, protocol.initial[start], [protocol.steps[number] for number in numbers])

    def counterexample(self, start: int, numbers: Collection[int]) -> Trace:
        """Raises `InternalError` if the evaluator finds no invariant violated."""
        run = self.run(start, numbers)
        false = (each for each in run.protocol.invariants if not evaluate(each.expr, run.states[-1]))
        return confirmed(replace(run, predicate=next(false, run.protocol.invariants[0])))

    def shrunk(self, trace: Trace) -> Trace:
        """First among the trace's own steps, then among all steps of its actions."""
        trace = shortened(trace, self.options)
        for seed in range(_SHRINKING_SEEDS):
            unused = {*trace.protocol.action_named} - {step.action for step in trace.steps}
            _, shorter = self.search(unused, len(trace.steps) - 1, seed)
            if shorter and len(shorter.steps) < len(trace.steps):
                trace = shortened(shorter, self.options)
        return trace


@dataclass
class Slices:
    """`prepared` is the protocol at the spec's own bounds."""

    prepared: Prepared
    spec: Spec | None
    options: Options
    clock: Clock
    so_far: Sliced = field(default_factory=Sliced)
    _sizes: dict[str, _Size | None] = field(default_factory=dict)
    #: Slices at smaller bounds that would only repeat a counterexample that does not carry over.
    _spoiled: set[tuple[str, frozenset[str]]] = field(default_factory=set)
    _turns: int = 0

    def counterexample(self, states: int) -> Trace | None:
        """Continue until this many states have been expanded in all. Raises `LimitReached`."""
        while self.so_far.states < states and self._turns < MOST_SLICES:
            self._turns += 1
            size, left_out = next(self._schedule)
            if (str(size.bounds), left_out) in self._spoiled:
                continue
            before = self.so_far
            with self.clock.phase("searching slices"):
                self.clock.observer.done(before.states, states, "states")
                expanded, trace = size.search(left_out, self._depth(DEPTH), seed=before.slices)
            self.so_far = replace(before, slices=before.slices + 1, states=before.states + expanded)
            if trace and (found := self._at_own_bounds(size, trace)):
                return found
            if self.clock.observer.interrupted():
                raise LimitReached(Stopped.INTERRUPTED, "searching slices")
            if trace:
                self._spoiled.add((str(size.bounds), left_out))
        return None

    def walked_to(self) -> Trace | None:
        """A counterexample from random walks, which go deeper than the beams."""
        with self.clock.phase("walking"):
            ground = ground_of(self.prepared, self._depth(WALK_STEPS) + 1, 1, self.options)
            invariants = len(self.prepared.protocol.invariants)
            walked = ground.walk(WALKS, stop_mask=(1 << invariants) - 1, interrupted=self.clock.observer.interrupted)
        if way := next(filter(None, walked.met[:invariants]), None):
            self.so_far = replace(self.so_far, by_walk=True)
            return self._at_own_bounds(self._own, self._own.counterexample(*ground.path(way)))
        if walked.stopped in (Stopped.INTERRUPTED, Stopped.TIME_LIMIT, Stopped.MEMORY_LIMIT):
            raise LimitReached(walked.stopped, "walking")
        if walked.fault:  # no error yet: the complete search might meet a counterexample first
            warn_cannot_hold(self.clock.observer, "A random walk met a model error, which `tidegauge simulate` shows.")
        return None

    def _depth(self, steps: int) -> int:
        return min(steps, self.options.depth - 1) if self.options.depth else steps

    def _at_own_bounds(self, size: _Size, trace: Trace) -> Trace | None:
        own = Replayer(self.prepared.protocol).lifted(trace) if size.bounds else trace
        if own is None:  # its idle steps may be what is in the way
            with self.clock.phase("shrinking"):
                own = Replayer(self.prepared.protocol).lifted(size.shrunk(trace))
        if own is not None:
            with suppress(KeyboardInterrupt), self.clock.phase("shrinking"):  # a limit costs only brevity
                own = self._own.shrunk(own)
            if len(own.steps) <= max(len(trace.steps), self._depth(len(own.steps))):
                self.so_far = replace(self.so_far, found_at=dict(size.bounds))
                return own
        if own is None and (name := trace.predicate.name) not in self.so_far.only_smaller:
            self.so_far.only_smaller[name] = dict(size.bounds)
            warn_cannot_hold(self.clock.observer, only_smaller_text(name, dict(size.bounds)))
        return None

    @cached_property
    def _own(self) -> _Size:
        return _Size({}, self.prepared, self.options)

    @cached_property
    def _schedule(self) -> Iterator[tuple[_Size, frozenset[str]]]:
        """Rounds of slices, each with the actions that it leaves out. Each size is staged on first use."""
        traits = traits_of(self.spec.protocol_source) if self.spec else None
        sizes = traits.smaller_bounds() if traits else []
        subsets = _subsets(traits, self.prepared.protocol) if traits else [frozenset[str]()]
        for round_number in count():
            # At the spec's own bounds a slice is widest, so where there are smaller ones a round has only two.
            own = [subsets[-1], subsets[round_number % len(subsets)]] if sizes else subsets
            for bounds in (*sizes[:1], {}, *sizes[1:]):
                for left_out in subsets if bounds else dict.fromkeys(own):
                    if size := self._size(bounds):
                        yield size, left_out

    def _size(self, bounds: Mapping[str, int]) -> _Size | None:
        """None if the rules do not work at these bounds: a query may name the third replica."""
        if not bounds or self.spec is None:
            return self._own
        if (key := str(bounds)) not in self._sizes:
            self._sizes[key] = None
            with suppress(UsageError, ModelError, ModelFault):
                with self.clock.phase("staging"):
                    protocol = self.spec._resized(bounds).full_protocol()
                    protocol = protocol.selecting(self.prepared.protocol.invariant_names, ())
                prepared = compiled(protocol, None, self.options, self.clock)
                self._sizes[key] = _Size(bounds, prepared, self.options)
        return self._sizes[key]


def _subsets(traits: Traits, protocol: Protocol) -> list[frozenset[str]]:
    """What each slice leaves out of the optional actions: all but one group, and at last nothing."""
    present = {step.action for step in protocol.steps}
    groups = [present.intersection(each) for each in traits.optional_actions()]
    optional = frozenset[str]().union(*groups)
    return list(dict.fromkeys((*(optional - group for group in groups if group), frozenset[str]())))
