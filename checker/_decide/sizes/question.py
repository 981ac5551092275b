"""A question about all sizes, with the evidence of its inquiries at chosen bounds."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any, Final

from tidegauge.checker._decide.inquiry import Inquiry, Method
from tidegauge.checker._decide.plans import Command
from tidegauge.checker._decide.replayer import Replayer
from tidegauge.checker._evidence.scope import Scope
from tidegauge.checker._evidence.verdict import Evidence, judged
from tidegauge.checker.limits import LimitReached
from tidegauge.checker.observer import Clock
from tidegauge.checker.options import QUICK, Options
from tidegauge.checker.outcome import InvariantOutcome, Outcome
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.meaning import scope_text
from tidegauge.checker.spec._internal.symbolic import kept_counts, lifted_bounds, symbolic_form
from tidegauge.checker.spec.proof import SIZES
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.checker.text import agreeing, listed
from tidegauge.checker.verdict import Stopped, Verdict
from tidegauge.model.errors import ModelError

MOST_RECORDS: Final = 9
LIMITS: Final = (Stopped.TIME_LIMIT, Stopped.MEMORY_LIMIT, Stopped.INTERRUPTED, Stopped.DISK_FULL)


def resized(spec: Spec, bounds: Mapping[str, int], names: Sequence[str]) -> Spec:
    """What the spec expects must not steer a check at other bounds."""
    spec = spec._resized({name: value for name, value in bounds.items() if name in spec.used_bounds()})
    return replace(spec, invariants=tuple(names), expect={}, counts=None, proof=None)


def with_fewest_replicas(spec: Spec) -> Spec:
    bounds = spec.all_bounds()
    return spec._resized({"replicas": min(bounds["replicas"], max(2, bounds.get("min_insync", 0)))})


@dataclass
class Question:
    """It is about the invariants in `safety`. Those in `progress` have bounds of their own, and the outcome `live`."""

    spec: Spec
    safety: Sequence[str]
    progress: Sequence[str]
    options: Options
    clock: Clock
    command: Command

    evidence: list[Evidence] = field(default_factory=list, init=False)
    live: Outcome | None = field(default=None, init=False)
    #: The latest inquiry, and the one with which the proof begins.
    last: Inquiry | None = field(default=None, init=False)
    small: Inquiry | None = field(default=None, init=False)
    grown: set[int] = field(default_factory=set, init=False)  # numbers of replicas with which the bounds were raised
    obstacle: str = field(default="No counterexample was found, and the induction for all sizes fails.", init=False)
    limit: KeyboardInterrupt | None = field(default=None, init=False)

    def pursue(self, plan: Iterable[Callable[[Question], Iterable[Evidence]]]) -> Question:
        """Run the methods in turn, up to the first inquiry that finds a counterexample."""
        try:
            for method in plan:
                if self.is_refuted or (self.live and self.live.verdict is Verdict.VIOLATED):
                    break
                for each in method(self):
                    self.evidence.append(each)
        except KeyboardInterrupt as interruption:
            self.limit = interruption
        return self

    @cached_property
    def lifted(self) -> tuple[str, ...]:
        return lifted_bounds(self.spec, kept_counts(self.spec))

    @cached_property
    def largest_number(self) -> int:
        """Of those that meet an offset or an epoch in an action. Code without a symbolic form may have any."""
        with suppress(ModelError), self.clock.phase("staging"), prints_aside():
            form, _ = symbolic_form(with_fewest_replicas(self.spec), {*self.spec.all_bounds()} - {*SIZES})
            return max(each.largest[0] for each in form.actions())
        return MOST_RECORDS

    @property
    def has_threshold(self) -> bool:
        return self.largest_number > 2

    @property
    def verdicts(self) -> list[InvariantOutcome]:
        if self.last is None:
            return [InvariantOutcome(name, Verdict.INCONCLUSIVE) for name in self.safety]
        scope = Scope.of_any(self.lifted, self.spec)
        return [judged(scope, each, self.evidence) for each in self.last.protocol.invariants]

    @property
    def is_refuted(self) -> bool:
        return any(each.trace for each in self.verdicts)

    @property
    def is_open(self) -> bool:
        return not self.is_refuted and any(each.verdict is Verdict.INCONCLUSIVE for each in self.verdicts)

    def covered(self) -> str:
        """What is known within bounds."""
        names: dict[str, list[str]] = {}
        for each in (each for each in self.verdicts if each._bounds):
            names.setdefault(scope_text(each._bounds), []).append(each.name)
        how = ", by learned lemmas" * bool(self.last and self.last.account.learned)
        return " ".join(f"{listed(some)} {agreeing(len(some), 'are')} proved {at}{how}." for at, some in names.items())

    # For methods

    def at(self, bounds: Mapping[str, int]) -> Spec:
        return resized(self.spec, {name: bounds[name] for name in self.lifted}, self.safety)

    def inquiry(self, spec: Spec, method: str = QUICK, **options: Any) -> Inquiry:
        inquiry = Inquiry.of(spec, replace(self.options, method=method, **options), self.clock)
        inquiry.judges_idle, inquiry.tests_vacuity = self.command.judges_idle, self.command.tests_vacuity
        inquiry.allowed_idle = () if self.command.judges_idle else spec.never_enabled
        inquiry.limiting = {*spec.all_bounds()} - {*self.lifted}
        return inquiry

    def pursued(self, inquiry: Inquiry, plan: Iterable[Method]) -> Iterator[Evidence]:
        self.last = inquiry.pursue(plan)
        yield from inquiry.evidence
        self._pass_on_end(inquiry)

    def from_fewest_replicas(self, spec: Spec, plan: Iterable[Method], method: str = QUICK) -> Iterator[Evidence]:
        """A search that is far cheaper, and counts only if its traces replay with all replicas."""
        few = self.inquiry(replace(with_fewest_replicas(spec), reachable=()), method, reductions=False).pursue(plan)
        if traces := list(filter(None, map(few.trace_to, few.refuted))):
            whole = self.inquiry(spec)
            lifted = filter(None, map(Replayer(whole.protocol).lifted, traces))
            whole.account = few.account
            yield from self.pursued(whole, [lambda _: [whole.reached(each, QUICK) for each in lifted]])
        self._pass_on_end(few)

    def _pass_on_end(self, inquiry: Inquiry) -> None:
        """Raise the limit or the model error that has ended it."""
        if inquiry.limit:
            raise inquiry.limit
        if (counts := inquiry.searched) and counts.fault and not inquiry.refuted:
            raise self.spec.rephrase(counts.fault)
        if counts and counts.explored.stopped and counts.explored.stopped in LIMITS:
            raise LimitReached(counts.explored.stopped)
        if inquiry.has_fault and not inquiry.refuted:
            self.obstacle = f"A reachable step leaves its domain {scope_text(inquiry.scope.bounds)}."
            raise LimitReached(Stopped.SOME_SIZES)
