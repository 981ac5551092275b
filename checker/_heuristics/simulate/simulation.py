"""Random walks through a spec: staged and compiled as for a check, walked, and what was found replayed and
shortened."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Final

from tidegauge.checker._base.observer import SILENT, Clock, Observer
from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._core.results.outcome import Explored, InvariantOutcome, Outcome, SymmetryUsed
from tidegauge.checker._core.search import ANYWHERE, by_action, compiled, confirmed, fault_after
from tidegauge.checker._core.trace import Trace, replay
from tidegauge.checker._heuristics.simulate.shorten import shortened
from tidegauge.checker._heuristics.simulate.stops import as_run, with_stops
from tidegauge.checker._heuristics.simulate.walks import ground_of
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.model.errors import ModelFault
from tidegauge.model.language.protocol import Predicate, Protocol

if TYPE_CHECKING:
    from tidegauge.checker._core.explore.core.random_walks import Ground, Walked, Way
    from tidegauge.checker.spec import Spec

WALKS: Final = 100_000
DEPTH: Final = 100
SEED: Final = 1


@dataclass(frozen=True, slots=True)
class Simulation:
    """What random walks found. `outcome` never says `holds` of an invariant, whatever its verdict rests on. Of the
    `walks` that were run, `ended` reached a state in which nothing is enabled; the others have `depth` states."""

    outcome: Outcome
    walks: int
    depth: int
    seed: int
    ended: int
    stopped: Stopped | None


def simulate(
    spec: Spec, walks: int = WALKS, seed: int = SEED, options: Options = DEFAULTS, observer: Observer = SILENT
) -> Simulation:
    """Run the given number of walks, each of at most `options.depth` states; the same for the same seed on every
    machine. Raises `ModelFault` if a step leaves a domain and no invariant was violated before, `LimitReached` if time
    is up before the first walk."""
    clock = options.clock(observer)
    depth = options.depth or DEPTH
    try:
        with clock.phase("staging"):
            whole = spec.protocol()
            protocol = with_stops(whole)
        prepared = compiled(protocol, None, options, clock)
        ground = ground_of(prepared, depth, seed, options)
        with clock.phase("walking", to_the_end=True):
            found = ground.walk(
                walks,
                options.workers,
                stop_mask=(1 << len(protocol.invariants)) - 1 if options.fail_fast else 0,
                deadline=options.deadline,
                progress=lambda done: observer.done(done, walks, "walks"),
                interrupted=observer.interrupted,
            )
        with clock.phase("replaying", to_the_end=True):
            outcome = _Reading(protocol, ground, found, options, whole).outcome(spec.sought, clock)
    except ModelFault as fault:
        raise spec.rephrase(fault) from fault
    return Simulation(outcome, found.walks, depth, seed, found.ended, found.stopped)


@dataclass(slots=True)
class _Reading:
    """The results of the walks, replayed by the evaluator. The `whole` protocol has progress properties; `protocol` has
    invariants in their place."""

    protocol: Protocol
    ground: Ground
    found: Walked
    options: Options
    whole: Protocol
    is_patient: bool = True

    def outcome(self, sought: tuple[str, ...], clock: Clock) -> Outcome:
        """Raises the model error that a walk hit, unless an invariant was violated as well."""
        protocol = self.protocol
        found = self.found
        ways = list(zip((*protocol.invariants, *protocol.witnesses), found.met, strict=True))
        violated = ways[: len(protocol.invariants)]
        witnessed = ways[len(protocol.invariants) :]
        reached = {each.name: self._shortest(each, way) for each, way in witnessed if each.name in sought}
        witnesses = {each.name: None if way is None else way.steps for each, way in witnessed}
        witnesses |= {name: None if trace is None else len(trace.steps) for name, trace in reached.items()}
        return Outcome(
            explored=Explored(
                distinct=0,
                generated=sum(found.steps_taken),
                depth=self.ground.depth + 1,
                stopped=found.stopped or Stopped.SAMPLED,
                seconds=found.seconds,
                steps_taken=by_action(protocol, found.steps_taken),
            ),
            symmetry=SymmetryUsed("trivial", 1, proved=False),
            invariants=(
                *(self._invariant(each, way) for each, way in violated),
                *(self._invariant(each, None) for each in protocol.progress),
            ),
            witnesses=witnesses,
            never_enabled=(),
            phases=clock.seconds,
            fault=None if found.fault is None else fault_after(self._trace(ANYWHERE, found.fault)),
            reached=tuple(trace for trace in reached.values() if trace is not None),
            sought=sought,
        ).or_fault()

    def _invariant(self, predicate: Predicate, way: Way | None) -> InvariantOutcome:
        trace = self._shortest(predicate, way)
        liveness = next((each for each in self.whole.progress if each.name == predicate.name), None)
        if trace and liveness:
            trace = as_run(trace, self.whole, liveness)
        trace = trace and replace(trace, _may_be_long=True)
        verdict = Verdict.VIOLATED if trace else Verdict.INCONCLUSIVE
        return InvariantOutcome(predicate.name, verdict, trace, is_about_runs=liveness is not None)

    def _shortest(self, predicate: Predicate, way: Way | None) -> Trace | None:
        """The trace to the predicate, without unneeded steps; not shortened once the user has pressed Ctrl-C."""
        if way is None:
            return None
        trace = confirmed(self._trace(predicate, way))
        try:
            return shortened(trace, self.options) if self.is_patient else trace
        except KeyboardInterrupt:
            self.is_patient = False
            return trace

    def _trace(self, predicate: Predicate, way: Way) -> Trace:
        start, numbers = self.ground.path(way)
        steps = [self.protocol.steps[number] for number in numbers]
        return replay(self.protocol, predicate, self.protocol.initial[start], steps)
