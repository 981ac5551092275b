"""Best-first width search (Lipovetzky and Geffner, 2017), steered by a protocol's lemmas.

States are partitioned by the set of lemmas that are false in them: on the way to a violation, more and more fail. A
successor is kept only if it is novel: in its partition, its step has never led to this value of some cell. When none is
left, the search starts again, and keeps more. Budgets count states, so a seed always gives the same result.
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
#: After an attempt that expands fewer states, the next splits by twice as many bits, and not just one more.
_SMALL_ATTEMPT: Final = 2_000
#: The states that one search for a simpler trace may expand, and all such searches together.
_RETRY: Final = 25_000
_ALL_RETRIES: Final = 100_000
_STRIDE: Final = 4  # steps between the states from which another ending is sought
_DEFAULT_MAX_DEPTH: Final = 2**22


class Width:
    """`states` counts the evaluated states, `taken` has the actions that were seen to run, and `fault` is the first
    model error that a step has caused, with a run. Symmetry is not used."""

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
        self._numbers = {each.name: number for number, each in enumerate(self._predicates)}
        self._met: dict[int, tuple[State, list[Step]]] = {}
        self._steps = np.zeros(len(protocol.steps) + 1, np.int64)

    @property
    def met_fault(self) -> bool:
        return self.fault is not None

    def advance(self, until: int, targets: Collection[str] = (), actions: Collection[str] = ()) -> Trace | None:
        """Continue until `states` reaches `until` or nothing is left. Returns a trace as soon as one of the `targets`
        is violated or reached, even if that was in an earlier call. Without targets, it ends once the `actions` are
        taken. Raises `LimitReached`."""
        wanted = {self._numbers[name] for name in targets}
        report_at = 0
        with self._clock.phase(SEARCHING):
            while not (met := wanted & self._met.keys()):
                is_done = not wanted and self.taken.issuperset(actions)
                if is_done or self.states >= until or (batch := next(self._batches, None)) is None:
                    return None
                if self.states >= report_at:
                    self._clock.observer.done(self.states, until, "states")
                    report_at = self.states + _REPORT_EVERY
                self._record(*batch)
                self._check_limits()
        with self._clock.phase("replaying", to_the_end=True):
            return confirmed(replay(self._protocol, self._predicates[min(met)], *self._met[min(met)]))

    def release(self) -> bool:
        """Drops its states, if it has any. The next `advance` finds them again."""
        return vars(self).pop("_batches", None) is not None

    def shrunk(self, trace: Trace) -> Trace:
        """A trace to the same target that is no longer, and has fewer kinds of action if possible."""
        best = trace
        with optional_work(), self._clock.phase("shrinking"):  # a limit costs only brevity
            for each in self._simpler(trace):
                best = each
            for each in self._other_endings(best):
                best = each
        return best

    @cached_property
    def _plan(self) -> Plan:
        protocol = self._protocol
        lemmas = []
        with suppress(ModelError):  # a faulty lemma must not hide a counterexample, and the proof reports it
            lemmas = [each.expr for each in protocol.lemmas]
        program = Program(self._prepared.packing, lemmas)
        every = 2 ** len(self._predicates) - 1
        depth = (self._options.depth or _DEFAULT_MAX_DEPTH) - 1
        return Plan(program, protocol.initial, protocol.steps, depth, every, (), self._seed % 2**32)

    def _check_limits(self) -> None:
        if self._clock.observer.interrupted():
            raise LimitReached(Stopped.INTERRUPTED, SEARCHING)
        want_time()

    @cached_property
    def _batches(self) -> Iterator[tuple[Attempt, int]]:
        return islice(_restarting(self._prepared, self._options.kept(), self._plan), self._recorded, None)

    def _record(self, attempt: Attempt, count: int) -> None:
        self.states = self.states + count
        self._recorded = self._recorded + 1
        if self.fault is None and (path := attempt.path_to_fault()):
            self.fault = _fault_after(self._protocol, *path)
            _warn_of_sending(self._protocol, self.fault)
        self._met = attempt.met | self._met
        new_steps = (attempt.taken > self._steps).nonzero()[0]
        self.taken.update(self._protocol.steps[number].action for number in new_steps)
        self._steps |= attempt.taken

    def _simpler(self, trace: Trace) -> Iterator[Trace]:
        """Searches again with only the trace's actions, and then without each of them, the rarest first."""
        trace = self._tightened(trace)
        yield trace
        left = _ALL_RETRIES
        tried = set[str]()
        while left > 0:
            uses = Counter(step.action for step in trace.steps)
            untried = [name for name in ("", *uses) if name not in tried]  # The name "" omits no action.
            if not untried:
                return
            without = min(untried, key=uses.__getitem__)
            tried.add(without)
            steps = [step for step in self._protocol.steps if step.action in uses and step.action != without]
            expanded, found = self._again(trace, replace(self._plan, steps=steps))
            left -= expanded
            if found:
                found = self._tightened(found)
                if _size(found) < _size(trace):
                    trace = found
                    yield trace

    def _other_endings(self, trace: Trace) -> Iterator[Trace]:
        """Searches again from ever earlier states of the trace, with every action, until that gains nothing."""
        left = _ALL_RETRIES
        length = None
        while length != len(trace.steps):
            kept = length = len(trace.steps)
            trace = _without_detours(trace)
            yield trace
            while (kept := min(kept, len(trace.steps)) - _STRIDE) > 0 and left > 0:
                expanded, found = self._again(trace, self._plan, kept)
                left -= expanded
                if found:
                    trace = min(trace, _without_detours(found), key=_size)
                yield trace

    def _tightened(self, trace: Trace) -> Trace:
        """Without idle steps, and then by a breadth-first search among the others."""
        trace = confirmed(replay(trace.protocol, trace.predicate, trace.states[0], without_idle(trace, trace.steps)))
        packing = self._prepared.packing
        plan = replace(self._plan, program=Program(packing, ()), steps=trace.steps, split=_bits(packing))
        return min(trace, self._again(trace, plan)[1] or trace, key=_size)

    def _again(self, trace: Trace, plan: Plan, kept: int = 0) -> tuple[int, Trace | None]:
        """The states expanded, and another trace with the same start, target and first `kept` steps."""
        number = self._numbers[trace.predicate.name]
        plan = replace(plan, initial=[trace.states[kept]], depth=len(trace.steps) - kept, wanted=1 << number)
        attempt = Attempt(self._prepared, kernels(self._options.kept()), plan)
        for _ in attempt.batches():
            self._check_limits()
            if attempt.met or attempt.expanded >= _RETRY:
                break
        path = attempt.met.get(number)
        if not path:
            return attempt.expanded, None
        steps = [*trace.steps[:kept], *path[1]]
        return attempt.expanded, confirmed(replay(trace.protocol, trace.predicate, trace.states[0], steps))


def _fault_after(protocol: Protocol, start: State, steps: Sequence[Step]) -> ModelFault:
    """Give the model error at the end of a path, with a run that has no idle steps."""
    from tidegauge.checker._heuristics.learn.learner import within_domains

    no_failure = Predicate("no step fails", Formula(Shape.STEPS, conjunction(within_domains(protocol))), None, "")
    trace = replay(protocol, no_failure, start, steps)
    return fault_after(replay(protocol, no_failure, start, without_idle(trace, steps)))


def _warn_of_sending(protocol: Protocol, fault: ModelFault) -> None:
    """Name an error of sending at once, since a check goes on until it knows what comes first."""
    if fault.where and fault.cell and fault.cell[0] in networks(protocol.variables):
        warn([Caution(fault.where, fault.message)])


def _without_detours(trace: Trace) -> Trace:
    """Leaves out each step together with the later ones that it enables, such as a fencing and its end."""
    protocol = trace.protocol
    steps = list(trace.steps)
    for at in reversed(range(len(steps))):
        state = trace.states[at]
        rest = []
        with suppress(ModelFault):
            for step in steps[at + 1 :]:
                if enabled(step, state):
                    state = apply(protocol, step, state)
                    rest.append(step)
                    if bool(evaluate(trace.predicate.expr, state)) is trace.is_of_witness:
                        steps[at:] = rest
                        break
    needed_steps = without_idle(trace, steps)
    direct_trace = confirmed(replay(protocol, trace.predicate, trace.states[0], needed_steps))
    return min(trace, direct_trace, key=_size)


def _restarting(prepared: Prepared, kept: Cache, plan: Plan) -> Iterator[tuple[Attempt, int]]:
    """The batches of attempts, each split by more random bits than the one before, until one has seen everything."""
    random = np.random.RandomState(plan.seed)
    every = plan.initial
    plan = replace(plan, initial=_dissimilar(prepared.protocol, every))
    while True:
        attempt = Attempt(prepared, kernels(kept), plan)
        yield from ((attempt, count) for count in attempt.batches())
        if attempt.saw_everything and len(plan.initial) == len(every):
            return
        bits = len(plan.split) * (2 if attempt.expanded < _SMALL_ATTEMPT else 1) + 1
        split = random.permutation(_bits(prepared.packing))[:bits].tolist()
        by_count = plan.by_count or attempt.is_scattered
        plan = replace(plan, initial=every, split=split, seed=random.randint(2**31), by_count=by_count)


def _bits(packing: Packing) -> list[int]:
    return [64 * at.word + at.shift + bit for at in packing.positions for bit in range(at.bits)]


def _size(trace: Trace) -> tuple[int, int]:
    return len(trace.steps), len({step.action for step in trace.steps})


def _dissimilar(protocol: Protocol, states: Sequence[State]) -> list[State]:
    """Without those that look like an earlier one with the replicas renamed. Only the first attempt relies on this."""
    kinds = [
        (str([each for each in cell.path.parts if not individual(each)]), named_by(cell.domain))
        for cell in protocol.cells
    ]
    found: dict[object, State] = {}
    for state in states:
        values = ((kind, min(value, 0) if named else value) for (kind, named), value in zip(kinds, state, strict=True))
        found.setdefault(tuple(sorted(values)), state)
    return list(found.values())
