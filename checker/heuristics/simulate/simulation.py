"""Runs random walks through a spec that is too large to search, for the command `tidegauge simulate`.

The protocol is built and compiled to machine code as for a check. Native code then runs the walks, and notes where an
invariant is violated or a witness (a condition that some run should reach) is true. Those walks are replayed by the
reference evaluator and shortened. An invariant that no walk violates is inconclusive, since sampling proves nothing.
"""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, Final

from tidegauge.checker.base.observer import SILENT, Clock, Observer
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.core.result.outcome import Explored, InvariantOutcome, Outcome, SymmetryUsed
from tidegauge.checker.core.search.exhaustive import ANYWHERE, by_action, compiled, confirmed, fault_after
from tidegauge.checker.core.trace import Trace, replay
from tidegauge.checker.heuristics.simulate.shorten import shortened
from tidegauge.checker.heuristics.simulate.stops import as_run, with_stops
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.model.errors import ModelFault
from tidegauge.model.language.calls.wording import name_action
from tidegauge.model.language.protocol import Predicate, Protocol

if TYPE_CHECKING:
    from tidegauge.checker.heuristics.width.plain_walks import WalkResults
    from tidegauge.checker.heuristics.width.search_pass import Path
    from tidegauge.checker.spec import Spec

WALKS: Final = 100_000
DEPTH: Final = 100
SEED: Final = 1


@dataclass(frozen=True, slots=True)
class Simulation:
    """The result of the walks. Its `outcome` never says that an invariant holds.

    Of the `walks` that were run, `ended` reached a state in which no step is enabled, and the others have `depth`
    states. `stopped` is the reason if the simulation ended early.
    """

    outcome: Outcome
    walks: int
    depth: int
    seed: int
    ended: int
    stopped: Stopped | None
    #: For each action, the one that the user has written, of whose calls it may be a part.
    _written_names: dict[str, str] = field(default_factory=dict, kw_only=True)


def simulate(
    spec: Spec, walks: int = WALKS, seed: int = SEED, options: Options = DEFAULTS, observer: Observer = SILENT
) -> Simulation:
    """Run walks of at most `options.depth` states each. A seed gives the same walks on every computer.

    Raise `ModelFault` if a step takes a value out of its domain and no invariant was violated, and `LimitReached` if
    time is up before the first walk.
    """
    from tidegauge.checker.heuristics.width.plain_walks import run_plain_walks  # it loads numpy and LLVM

    clock = options.clock(observer)
    depth = options.depth or DEPTH
    try:
        with clock.phase("staging"):
            # Staging runs the protocol's Python on symbolic values, which gives its steps and properties as formulas.
            full_protocol = spec.protocol()
            # A finite walk can test a liveness property only where the system may stop, which is an invariant.
            protocol = with_stops(full_protocol)
        # None stands for no proof of symmetry: walks store no states, and so need no reduction.
        compiled_protocol = compiled(protocol, None, options, clock)
        with clock.phase("walking", to_the_end=True):
            walk_results = run_plain_walks(compiled_protocol, walks, depth, seed, options, observer)
        with clock.phase("replaying", to_the_end=True):
            outcome = _OutcomeBuilder(protocol, depth, walk_results, options, full_protocol).build(spec.sought, clock)
    except ModelFault as fault:
        # Reword the error in the terms of the user's own code.
        raise spec.rephrase(fault) from fault
    names = {action.name: name_action(action) for action in protocol.actions}
    return Simulation(
        outcome, walk_results.walks, depth, seed, walk_results.deadlocks, walk_results.stopped, _written_names=names
    )


@dataclass(slots=True)
class _OutcomeBuilder:
    """Turns the raw results of the walks into an outcome with traces.

    `full_protocol` has the liveness properties (`progress`), for which `protocol` has invariants. A hit is the shortest
    path on which a walk met a predicate.
    """

    protocol: Protocol
    depth: int
    walk_results: WalkResults
    options: Options
    full_protocol: Protocol
    should_shorten: bool = True

    def build(self, sought: tuple[str, ...], clock: Clock) -> Outcome:
        """Build the outcome, with traces for the witnesses that are named in `sought`.

        Raise the model error that a walk met, unless an invariant was violated as well.
        """
        protocol = self.protocol
        walk_results = self.walk_results
        error_path = walk_results.error_path
        predicates = (*protocol.invariants, *protocol.witnesses)
        hits = [(predicate, walk_results.target_paths.get(number)) for number, predicate in enumerate(predicates)]
        steps_taken = walk_results.steps_taken[: len(protocol.steps)].tolist()
        invariant_hits = hits[: len(protocol.invariants)]
        witness_hits = hits[len(protocol.invariants) :]
        witness_traces = {
            predicate.name: self._short_trace(predicate, hit)
            for predicate, hit in witness_hits
            if predicate.name in sought
        }
        witness_depths = {predicate.name: None if hit is None else len(hit[1]) for predicate, hit in witness_hits}
        # Where a trace was shortened, report its new length.
        witness_depths |= {name: None if trace is None else len(trace.steps) for name, trace in witness_traces.items()}
        return Outcome(
            # Walks do not count distinct states.
            explored=Explored(
                distinct=0,
                generated=sum(steps_taken),
                depth=self.depth,
                stopped=walk_results.stopped or Stopped.SAMPLED,
                seconds=walk_results.seconds,
                steps_taken=by_action(protocol, steps_taken),
            ),
            # No symmetry was used, which is the group with one permutation.
            symmetry=SymmetryUsed("trivial", 1, proved=False),
            invariants=(
                *(self._judge_invariant(predicate, hit) for predicate, hit in invariant_hits),
                # These properties did not fit the limit on predicates, so they were not tested.
                *(self._judge_invariant(predicate, None) for predicate in protocol.progress),
            ),
            witnesses=witness_depths,
            never_enabled=(),
            phases=clock.seconds,
            # Replay the walk up to the model error, and let `fault_after` find the failing step. That trace is about no
            # property, so it gets the placeholder `ANYWHERE`.
            fault=None if error_path is None else fault_after(replay(protocol, ANYWHERE, *error_path)),
            reached=tuple(trace for trace in witness_traces.values() if trace is not None),
            sought=sought,
        ).or_fault()

    def _judge_invariant(self, predicate: Predicate, hit: Path | None) -> InvariantOutcome:
        """Return the verdict on an invariant, or on the liveness property for which it stands."""
        trace = self._short_trace(predicate, hit)
        liveness = next(
            (candidate for candidate in self.full_protocol.progress if candidate.name == predicate.name), None
        )
        if trace and liveness:
            # Restate the trace as a violation of the liveness property: a run that stays in its last state.
            trace = as_run(trace, self.full_protocol, liveness)
        # Mark the trace, so that reports do not call it the shortest. `is_about_runs` marks a liveness verdict.
        trace = trace and replace(trace, _may_be_long=True)
        verdict = Verdict.VIOLATED if trace else Verdict.INCONCLUSIVE
        return InvariantOutcome(predicate.name, verdict, trace, is_about_runs=liveness is not None)

    def _short_trace(self, predicate: Predicate, hit: Path | None) -> Trace | None:
        """Return the trace of a hit, shortened unless the user has pressed Ctrl-C."""
        if hit is None:
            return None
        # `confirmed` raises an internal error unless the reference evaluator agrees with the native code.
        trace = confirmed(replay(self.protocol, predicate, *hit))
        try:
            return shortened(trace, self.options) if self.should_shorten else trace
        except KeyboardInterrupt:
            self.should_shorten = False
            return trace
