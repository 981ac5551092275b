"""Single checks of a spec at bounds that the checker has chosen. Each result names those bounds."""

from __future__ import annotations

import ast
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Final

from tidegauge.checker._decide.bounded import at_own_bounds
from tidegauge.checker._decide.plans import Command
from tidegauge.checker._decide.replayer import Replayer
from tidegauge.checker.observer import Observer
from tidegauge.checker.options import QUICK, SEARCH, Options
from tidegauge.checker.outcome import InvariantOutcome, Outcome, unfinished
from tidegauge.checker.spec import Spec
from tidegauge.checker.trace import Trace
from tidegauge.checker.verdict import Stopped, Verdict
from tidegauge.model.user_code import parsed, written_in_language

#: Liveness needs every state, without symmetry. A second round of truncation needs 3 records and 5 epochs.
LIVENESS: Final = {"replicas": 2, "min_insync": 1, "log_size": 2, "records": 3, "epochs": 5, "crashes": 0, "losses": 0}
#: Also tried, since a follower may stall only if it has much to drop.
_LONG_LOGS: Final = {"log_size": 6, "records": 6, "epochs": 2}
_BETWEEN: Final = {"log_size": 4, "records": 5, "epochs": 4}


@dataclass(frozen=True)
class Attempts:
    """`phases` adds up the time of all attempts."""

    spec: Spec
    options: Options
    observer: Observer
    command: Command
    phases: dict[str, float] = field(default_factory=dict)

    def at(self, bounds: Mapping[str, int], names: Sequence[str]) -> Spec:
        """What the spec expects must not steer a check at other bounds."""
        used = self.spec.used_bounds()
        resized = self.spec._resized({name: value for name, value in bounds.items() if name in used})
        return replace(resized, invariants=tuple(names), expect={}, counts=None, proof=None)

    def run(self, spec: Spec, options: Options, command: Command | None = None) -> Outcome:
        outcome = at_own_bounds(spec, options, self.observer, command or self.command)
        self.count(outcome.phases)
        return _labelled(outcome, spec)

    def count(self, phases: Mapping[str, float]) -> None:
        for name, seconds in phases.items():
            self.phases[name] = self.phases.get(name, 0.0) + seconds

    def limited(self, method: str, states: int) -> Options:
        return replace(self.options, method=method, max_states=self.options.max_states or states)

    def has_threshold(self) -> bool:
        """Whether the custom code has a number above 2, behind which small bounds can hide a fault."""
        kind = written_in_language("file", "")
        nodes = (node for path in self.spec.code for node in ast.walk(parsed(path, kind)))
        return any(isinstance(node, ast.Constant) and isinstance(node.value, int) and node.value > 2 for node in nodes)

    def liveness(self, names: Sequence[str]) -> Outcome:
        in_memory = replace(self.options, scratch=None, checkpoint=None, resume=None, cluster=None)
        options = replace(in_memory, method=SEARCH, coverage=False, symmetry="off")
        for bounds in (LIVENESS | _LONG_LOGS, *[LIVENESS | _BETWEEN] * self.has_threshold(), LIVENESS):
            outcome = self.run(replace(self.at(bounds, names), reachable=(), queries=()), options)
            if outcome.verdict is not Verdict.HOLDS:
                break
        return replace(outcome, never_enabled=(), never_written=())

    def with_fewest_replicas(self, spec: Spec, states: int) -> Outcome:
        """A breadth-first search that is far cheaper, and counts only if its traces replay with all replicas."""
        bounds = spec.all_bounds()
        fewer = spec._resized({"replicas": min(bounds["replicas"], max(2, bounds.get("min_insync", 0)))})
        options = replace(self.limited(SEARCH, states), reductions=False, _until=frozenset(spec.invariants))
        outcome = self.run(replace(fewer, reachable=()), options)
        nothing = unfinished(spec.invariants, outcome.explored.stopped or Stopped.SOME_SIZES)
        found = {each.name: each for each in nothing.invariants}
        for each in outcome.invariants:
            if each.trace and (trace := Replayer(spec.protocol()).lifted(each.trace)):
                found[each.name] = replace(each, trace=trace, method=QUICK)
        return _labelled(replace(nothing, invariants=tuple(found.values())), spec)


def _labelled(outcome: Outcome, spec: Spec) -> Outcome:
    bounds = tuple(spec.used_bounds().items())

    def placed(trace: Trace) -> Trace:
        return replace(trace, bounds=trace.bounds if spec.unbounded else bounds)

    def labelled(found: InvariantOutcome) -> InvariantOutcome:
        stated = tuple(spec.stated_bounds().items()) if found.verdict is not Verdict.INCONCLUSIVE else ()
        return replace(found, trace=found.trace and placed(found.trace), _bounds=stated)

    invariants, reached = tuple(map(labelled, outcome.invariants)), tuple(map(placed, outcome.reached))
    return replace(outcome, invariants=invariants, reached=reached, _spec=spec)
