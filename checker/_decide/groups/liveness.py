"""The group of temporal properties beside all sizes. They need every state, so they have small bounds of their own."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Final

from tidegauge.checker._base.cache import key_of, source_hash
from tidegauge.checker._base.limits import LimitReached
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._core.evidence.verdict import Evidence
from tidegauge.checker._core.results.exercise import with_thresholds
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.group import Command, Group
from tidegauge.checker._decide.methods.searches import full_search
from tidegauge.checker._decide.outcome.bounded import outcome_of
from tidegauge.checker._decide.outcome.thresholds import out_of_reach
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker.options import SEARCH, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import SIZES
from tidegauge.model.errors import ModelFault

LIMITS: Final = (Stopped.TIME_LIMIT, Stopped.MEMORY_LIMIT, Stopped.INTERRUPTED, Stopped.DISK_FULL)


def resized(spec: Spec, bounds: Mapping[str, int], names: Sequence[str]) -> Spec:
    """Leaves out what the spec expects, which must not steer a check at other bounds."""
    spec = spec._resized({name: value for name, value in bounds.items() if name in spec.used_bounds()})
    return replace(spec, invariants=tuple(names), expect={}, counts=None, proof=None)


@dataclass
class LivenessCheck(Group):
    """Its result is the `outcome` of the last search, which names its bounds."""

    spec: Spec
    names: Sequence[str]
    options: Options
    clock: Clock
    outcome: Outcome | None = field(default=None, init=False)

    @property
    def holds(self) -> bool:
        return self.outcome is not None and self.outcome.verdict is Verdict.HOLDS

    @property
    def is_refuted(self) -> bool:
        return self.outcome is not None and self.outcome.verdict is Verdict.VIOLATED

    @property
    def is_over(self) -> bool:
        return self.outcome is not None and not self.holds

    def _at(self, bounds: Mapping[str, int]) -> Spec:
        return resized(replace(self.spec, reachable=(), queries=()), bounds, self.names)

    def search(self, bounds: Mapping[str, int]) -> Iterator[Evidence]:
        in_memory = replace(self.options, scratch=None, checkpoint=None, resume=None, cluster=None, workers=1)
        spec, options = self._at(bounds), replace(in_memory, method=SEARCH, coverage=False, symmetry="off")
        check = BoundedCheck.of(spec, options, self.clock, Command(tests_vacuity=False))
        asked = check.with_coverage_goals.content_hash, spec.stated_bounds(), options.max_states, options.depth
        if stored := recall(options.kept(), key := key_of(source_hash(), repr(asked)), Outcome):
            outcome = replace(stored, _spec=spec, phases=self.clock.seconds)
        else:
            try:
                outcome = outcome_of(check.run_plan([full_search(check)]), SEARCH)
            except ModelFault as fault:
                raise spec.rephrase(fault) from fault
            if outcome.verdict is Verdict.HOLDS and outcome._spec is spec:
                remember(options.kept(), key, replace(outcome.without_traces(), _spec=None))
        error = outcome.fault and spec.rephrase(outcome.fault)
        self.outcome = replace(outcome, never_enabled=(), never_written=(), fault=error)
        for stopped in (each.stopped for each in outcome.reasons if each.stopped and each.stopped in LIMITS):
            raise LimitReached(stopped)
        yield from ()

    def thresholds(self, bounds: Mapping[str, int]) -> Iterator[Evidence]:
        """Marks the result as not exercised if even these bounds keep a threshold out of reach."""
        with self.clock.phase("staging"):
            missing = {name: replace(each, bound="") for name, each in out_of_reach(self._at(bounds), SIZES).items()}
        self.outcome = self.outcome and with_thresholds(self.outcome, missing)
        yield from ()
