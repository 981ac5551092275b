"""Best-first width search (Lipovetzky and Geffner, 2017), which finds traces too deep for breadth-first search.

`_decide/methods/` uses it to violate invariants, to reach witnesses (conditions that some run should reach), and to see
which actions can run. It discards most states, so finding nothing proves nothing.

States are partitioned by the set of lemmas that are false in them, because more and more lemmas fail on the way to a
violation. A successor is kept only if it is novel: in its partition, its step has never led to this value of some
variable. When no state is left, a new pass starts, which splits the partitions by some random bits of the state and so
keeps more. Budgets count states, so a seed always gives the same result.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cached_property
from itertools import islice
from typing import Final

import numpy as np

from tidegauge.checker._base.cache import Cache
from tidegauge.checker._base.limits import LimitReached, optional_work, want_time
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._core.compile.packing import Packing, individual, named_by
from tidegauge.checker._core.search import Prepared, confirmed, fault_after
from tidegauge.checker._core.trace import Trace, replay
from tidegauge.checker._heuristics.simulate.walks import without_idle
from tidegauge.checker._heuristics.width.attempt import Attempt, Plan, kernels
from tidegauge.checker._heuristics.width.program import Program
from tidegauge.checker.options import Options
from tidegauge.model._internal.seen import Caution, warn
from tidegauge.model.errors import ModelError, ModelFault
from tidegauge.model.language._internal.messages import networks
from tidegauge.model.language.evaluate import apply, enabled, evaluate
from tidegauge.model.language.expr import conjunction
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import Predicate, Protocol, State, Step

SEARCHING: Final = "searching deeper"
_REPORT_EVERY: Final = 50_000
#: After a pass that expands fewer states, the next splits by twice as many bits, and not just one more.
_SMALL_ATTEMPT: Final = 2_000
#: The states that one search for a simpler trace may expand, and all such searches together.
_RETRY: Final = 25_000
_ALL_RETRIES: Final = 100_000
_STRIDE: Final = 4  # steps between the states from which another ending is sought
_DEFAULT_MAX_DEPTH: Final = 2**22


class Width:
    """A search that can be paused and continued. It does not use symmetry reduction.

    `states` counts the evaluated states, and `actions_taken` has the actions that were seen to run. `fault` is the
    first model error, such as a value outside its domain, with the run that causes it.
    """

    def __init__(self, prepared: Prepared, options: Options, clock: Clock, seed: int = 0) -> None:
        self.states = self._recorded = 0
        self.taken: set[str] = set()
        self.fault: ModelFault | None = None
        self._prepared = prepared
        self._options = options
        self._clock = clock
        self._seed = seed
        self._protocol = protocol = prepared.protocol
        self._predicates = (*protocol.invariants, *protocol.witnesses)
        self._numbers = {predicate.name: number for number, predicate in enumerate(self._predicates)}
        self._met: dict[int, tuple[State, list[Step]]] = {}
        self._steps = np.zeros(len(protocol.steps) + 1, np.int64)

    @property
    def met_fault(self) -> bool:
        return self.fault is not None

    def advance(self, until: int, targets: Collection[str] = (), actions: Collection[str] = ()) -> Trace | None:
        """Continue until `states` reaches `until` or nothing is left. Raise `LimitReached` at a limit.

        Return a trace as soon as one of the `targets` is violated or reached, even if that happened in an earlier call.
        Without targets, stop once all the `actions` have run.
        """
        target_numbers = {self._numbers[name] for name in targets}
        next_report = 0
        with self._clock.phase(SEARCHING):
            while not (met_targets := target_numbers & self._met.keys()):
                is_done = not target_numbers and self.taken.issuperset(actions)
                if is_done or self.states >= until or (batch := next(self._batches, None)) is None:
                    return None
                if self.states >= next_report:
                    self._clock.observer.done(self.states, until, "states")
                    next_report = self.states + _REPORT_EVERY
                self._record(*batch)
                self._check_limits()
        with self._clock.phase("replaying", to_the_end=True):
            return confirmed(replay(self._protocol, self._predicates[min(met_targets)], *self._met[min(met_targets)]))

    def release(self) -> bool:
        """Free the stored states, and return whether there were any. The next `advance` repeats the search up to
        here.
        """
        return vars(self).pop("_batches", None) is not None

    def shrunk(self, trace: Trace) -> Trace:
        """Return a trace to the same target that is no longer, and has fewer kinds of action if possible."""
        best_trace = trace
        # If a limit interrupts this, the best trace so far is returned.
        with optional_work(), self._clock.phase("shrinking"):
            for improved_trace in self._simpler(trace):
                best_trace = improved_trace
            for improved_trace in self._other_endings(best_trace):
                best_trace = improved_trace
        return best_trace

    @cached_property
    def _plan(self) -> Plan:
        protocol = self._protocol
        lemmas = []
        # A faulty lemma must not hide a counterexample. The proof reports the error.
        with suppress(ModelError):
            lemmas = [lemma.expr for lemma in protocol.lemmas]
        program = Program(self._prepared.packing, lemmas)
        all_targets = 2 ** len(self._predicates) - 1
        depth = (self._options.depth or _DEFAULT_MAX_DEPTH) - 1
        return Plan(program, protocol.initial, protocol.steps, depth, all_targets, (), self._seed % 2**32)

    def _check_limits(self) -> None:
        if self._clock.observer.interrupted():
            raise LimitReached(Stopped.INTERRUPTED, SEARCHING)
        want_time()

    @cached_property
    def _batches(self) -> Iterator[tuple[Attempt, int]]:
        return islice(_restarting(self._prepared, self._options.kept(), self._plan), self._recorded, None)

    def _record(self, search_pass: Attempt, count: int) -> None:
        self.states = self.states + count
        self._recorded = self._recorded + 1
        if self.fault is None and (path := search_pass.path_to_fault()):
            self.fault = _fault_after(self._protocol, *path)
            _warn_of_sending(self._protocol, self.fault)
        self._met = search_pass.met | self._met
        new_steps = (search_pass.taken > self._steps).nonzero()[0]
        self.taken.update(self._protocol.steps[number].action for number in new_steps)
        self._steps |= search_pass.taken

    def _simpler(self, trace: Trace) -> Iterator[Trace]:
        """Yield ever better traces, by searching with only the trace's actions and then without each, the rarest
        first.
        """
        trace = self._tightened(trace)
        yield trace
        remaining_budget = _ALL_RETRIES
        tried_actions = set[str]()
        while remaining_budget > 0:
            action_counts = Counter(step.action for step in trace.steps)
            untried = [
                name for name in ("", *action_counts) if name not in tried_actions
            ]  # The name "" omits no action.
            if not untried:
                return
            omitted_action = min(untried, key=action_counts.__getitem__)
            tried_actions.add(omitted_action)
            steps = [
                step for step in self._protocol.steps if step.action in action_counts and step.action != omitted_action
            ]
            expanded_count, new_trace = self._again(trace, replace(self._plan, steps=steps))
            remaining_budget -= expanded_count
            if new_trace:
                new_trace = self._tightened(new_trace)
                if _size(new_trace) < _size(trace):
                    trace = new_trace
                    yield trace

    def _other_endings(self, trace: Trace) -> Iterator[Trace]:
        """Yield the best trace so far while searching from ever earlier states of it, until a round gains nothing."""
        remaining_budget = _ALL_RETRIES
        previous_length = None
        while previous_length != len(trace.steps):
            prefix_length = previous_length = len(trace.steps)
            trace = _without_detours(trace)
            yield trace
            while (prefix_length := min(prefix_length, len(trace.steps)) - _STRIDE) > 0 and remaining_budget > 0:
                expanded_count, new_trace = self._again(trace, self._plan, prefix_length)
                remaining_budget -= expanded_count
                if new_trace:
                    trace = min(trace, _without_detours(new_trace), key=_size)
                yield trace

    def _tightened(self, trace: Trace) -> Trace:
        """Remove needless steps, and then search breadth first among the remaining steps."""
        trace = confirmed(replay(trace.protocol, trace.predicate, trace.states[0], without_idle(trace, trace.steps)))
        packing = self._prepared.packing
        # With no lemmas and a split by all bits, every new state is kept and the shallowest is expanded first.
        settings = replace(self._plan, program=Program(packing, ()), steps=trace.steps, split=_bits(packing))
        return min(trace, self._again(trace, settings)[1] or trace, key=_size)

    def _again(self, trace: Trace, plan: Plan, kept: int = 0) -> tuple[int, Trace | None]:
        """Look for another trace with the same prefix and target. Return the number of states expanded, and the
        trace.
        """
        target_number = self._numbers[trace.predicate.name]
        plan = replace(plan, initial=[trace.states[kept]], depth=len(trace.steps) - kept, wanted=1 << target_number)
        search_pass = Attempt(self._prepared, kernels(self._options.kept()), plan)
        for _ in search_pass.batches():
            self._check_limits()
            if search_pass.met or search_pass.expanded >= _RETRY:
                break
        path = search_pass.met.get(target_number)
        if not path:
            return search_pass.expanded, None
        steps = [*trace.steps[:kept], *path[1]]
        return search_pass.expanded, confirmed(replay(trace.protocol, trace.predicate, trace.states[0], steps))


def _fault_after(protocol: Protocol, start: State, steps: Sequence[Step]) -> ModelFault:
    """Return the model error at the end of a path, with a run that has no needless steps."""
    from tidegauge.checker._heuristics.learn.learner import within_domains

    no_failure = Predicate("no step fails", Formula(Shape.STEPS, conjunction(within_domains(protocol))), None, "")
    trace = replay(protocol, no_failure, start, steps)
    return fault_after(replay(protocol, no_failure, start, without_idle(trace, steps)))


def _warn_of_sending(protocol: Protocol, model_error: ModelFault) -> None:
    """Report an error in sending a message at once, since the check goes on until it knows whether a violation
    comes first.
    """
    if model_error.where and model_error.cell and model_error.cell[0] in networks(protocol.variables):
        warn([Caution(model_error.where, model_error.message)])


def _without_detours(trace: Trace) -> Trace:
    """Try to remove each step together with the later steps that it enables, such as fencing a broker and unfencing
    it.
    """
    protocol = trace.protocol
    steps = list(trace.steps)
    for position in reversed(range(len(steps))):
        state = trace.states[position]
        remaining_steps = []
        with suppress(ModelFault):
            for step in steps[position + 1 :]:
                if enabled(step, state):
                    state = apply(protocol, step, state)
                    remaining_steps.append(step)
                    if bool(evaluate(trace.predicate.expr, state)) is trace.is_of_witness:
                        steps[position:] = remaining_steps
                        break
    needed_steps = without_idle(trace, steps)
    direct_trace = confirmed(replay(protocol, trace.predicate, trace.states[0], needed_steps))
    return min(trace, direct_trace, key=_size)


def _restarting(prepared: Prepared, kept: Cache, plan: Plan) -> Iterator[tuple[Attempt, int]]:
    """Yield the batches of successive passes, each split by more random bits, until a pass has seen every state."""
    rng = np.random.RandomState(plan.seed)
    all_initial = plan.initial
    plan = replace(plan, initial=_dissimilar(prepared.protocol, all_initial))
    while True:
        search_pass = Attempt(prepared, kernels(kept), plan)
        yield from ((search_pass, count) for count in search_pass.batches())
        if search_pass.saw_everything and len(plan.initial) == len(all_initial):
            return
        bit_count = len(plan.split) * (2 if search_pass.expanded < _SMALL_ATTEMPT else 1) + 1
        split = rng.permutation(_bits(prepared.packing))[:bit_count].tolist()
        by_count = plan.by_count or search_pass.is_scattered
        plan = replace(plan, initial=all_initial, split=split, seed=rng.randint(2**31), by_count=by_count)


def _bits(packing: Packing) -> list[int]:
    return [64 * position.word + position.shift + bit for position in packing.positions for bit in range(position.bits)]


def _size(trace: Trace) -> tuple[int, int]:
    return len(trace.steps), len({step.action for step in trace.steps})


def _dissimilar(protocol: Protocol, states: Sequence[State]) -> list[State]:
    """Drop each state that looks like an earlier state with the replicas renamed.

    The test is approximate, so only the first pass relies on it. It erases replicas' names from the variables' paths
    and values, keeping only whether a value is none (negative).
    """
    anonymous_cells = [
        (str([part for part in cell.path.parts if not individual(part)]), named_by(cell.domain))
        for cell in protocol.cells
    ]
    state_by_signature: dict[object, State] = {}
    for state in states:
        values = (
            (path, min(value, 0) if holds_replica else value)
            for (path, holds_replica), value in zip(anonymous_cells, state, strict=True)
        )
        state_by_signature.setdefault(tuple(sorted(values)), state)
    return list(state_by_signature.values())
