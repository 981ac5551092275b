"""The group of invariants for all sizes, with the evidence of its checks at chosen bounds."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property
from pathlib import Path
from typing import Any, Final, TypeAlias

from tidegauge.checker._base.limits import LimitReached
from tidegauge.checker._base.notes import tell_decided, tell_so_far
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.text import agreeing, listed
from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._core.evidence.scope import Scope
from tidegauge.checker._core.evidence.verdict import Evidence, judged
from tidegauge.checker._core.results.outcome import InvariantOutcome, unfinished
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.group import Command, Group, Plan
from tidegauge.checker._decide.groups.liveness import LIMITS, LivenessCheck, resized
from tidegauge.checker._decide.methods.replayer import Replayer
from tidegauge.checker.options import AUTO, QUICK, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.meaning import scope_text
from tidegauge.checker.spec._internal.symbolic import kept_counts, lifted_bounds, symbolic_form
from tidegauge.checker.spec.proof import SIZES
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model._internal.switches import OPAQUE, switched
from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language._symbolic import Refused

BoundedPlan: TypeAlias = Callable[[BoundedCheck], Plan]
MOST_RECORDS: Final = 9
#: Where the two stagings are compared, and lemmas and premises selected. Too small a size costs a proof, no more.
SMALL: Final = {"log_size": 3, "records": 3, "epochs": 4, "crashes": 2, "losses": 2}


def with_fewest_replicas(spec: Spec) -> Spec:
    bounds = spec.all_bounds()
    return spec._resized({"replicas": min(bounds["replicas"], max(2, bounds.get("min_insync", 0)))})


@dataclass
class AllSizesCheck(Group):
    """It is about the invariants in `safety`. The spec's other properties are the group `live`."""

    spec: Spec
    safety: Sequence[str]
    options: Options
    clock: Clock
    command: Command
    checks: list[BoundedCheck] = field(default_factory=list, init=False)  # those whose evidence it has
    grown: set[int] = field(default_factory=set, init=False)  # numbers of replicas with which the bounds were raised
    has_failed_step: bool = field(default=False, init=False)  # in the induction for all sizes
    obstacle: str = field(default="No counterexample was found, and the induction for all sizes fails.", init=False)

    @cached_property
    def live(self) -> LivenessCheck:
        names = [name for name in self.spec.invariants if name not in self.safety]
        return LivenessCheck(self.spec, names, self.options, self.clock)

    @property
    def last(self) -> BoundedCheck | None:
        return self.checks[-1] if self.checks else None

    @property
    def small(self) -> BoundedCheck | None:
        """The check with which the proof begins."""
        return next((each for each in self.checks if each.options.method == AUTO), None)

    @cached_property
    def lifted(self) -> tuple[str, ...]:
        return lifted_bounds(self.spec, kept_counts(self.spec))

    @cached_property
    def constant(self) -> tuple[int, SourceLocation | None] | None:
        """The largest that meets an offset or an epoch in an action. None for code without a symbolic form."""
        with suppress(ModelError), self.clock.phase("staging"), prints_aside():
            form, _ = symbolic_form(with_fewest_replicas(self.spec), {*self.spec.all_bounds()} - {*SIZES})
            return max((each.largest for each in form.actions()), key=lambda each: each[0])
        return None

    @cached_property
    def opaque_line(self) -> SourceLocation | None:
        """Where an action does more with a bound, an offset or an epoch than add and compare, which hides numbers."""
        with switched(OPAQUE, []) as found, self.clock.phase("staging"), prints_aside():
            try:
                form, _ = symbolic_form(self.spec, {*self.spec.all_bounds()} - {*self.lifted})
                for each in form.action_functions:
                    with suppress(Refused):  # one refusal must not hide the other actions
                        replace(form, action_functions=[each]).actions()
            except ModelError as error:  # then no action was inspected
                is_users = error.where and Path(error.where.file).resolve() in map(Path.resolve, self.spec.code)
                found.append(error.where if is_users else SourceLocation(str(self.spec.code[0]), 0))
        return next(filter(None, found), None)

    @property
    def largest_number(self) -> int:
        return self.constant[0] if self.constant else MOST_RECORDS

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
        how = ", by learned lemmas" if self.last and self.last.account.learned else ""
        return " ".join(f"{listed(some)} {agreeing(len(some), 'are')} proved {at}{how}." for at, some in names.items())

    def announce(self, what: str = "all sizes") -> None:
        tell_so_far(self.clock.observer, f"{self.covered()} Trying {what}.")
        so_far = replace(unfinished((), Stopped.INTERRUPTED), invariants=tuple(self.verdicts), _advice=self.covered())
        tell_decided(self.clock.observer, so_far)

    # For methods

    def at(self, bounds: Mapping[str, int]) -> Spec:
        return resized(self.spec, {name: bounds[name] for name in self.lifted}, self.safety)

    def bounded(self, spec: Spec, method: str = QUICK, **options: Any) -> BoundedCheck:
        command = replace(self.command, compares_lengths=False, has_searched=False)
        check = BoundedCheck.of(spec, replace(self.options, method=method, **options), self.clock, command)
        return replace(check, limiting={*spec.all_bounds()} - {*self.lifted})

    def small_check(self, states: int, tests_vacuity: bool = True) -> BoundedCheck:
        check = self.bounded(self.at(SMALL), AUTO, max_states=self.options.max_states or states, reductions=False)
        return check if tests_vacuity else replace(check, command=replace(check.command, tests_vacuity=False))

    def run_bounded(self, check: BoundedCheck, plan: BoundedPlan) -> Iterator[Evidence]:
        check.run_plan(plan(check))
        if not self.is_refuted:  # meanwhile, at other bounds
            self.checks.append(check)
            yield from check.evidence
            self._pass_on_end(check)

    def from_fewest_replicas(self, spec: Spec, plan: BoundedPlan, method: str = QUICK) -> Iterator[Evidence]:
        """Runs a search that is far cheaper, and counts only if its traces replay with all replicas."""
        few = self.bounded(replace(with_fewest_replicas(spec), reachable=()), method, reductions=False)
        if traces := list(filter(None, map(few.trace_to, few.run_plan(plan(few)).refuted))):
            whole = self.bounded(spec)
            lifted = filter(None, map(Replayer(whole.protocol).lifted, traces))
            whole.account = few.account
            for each in lifted:  # outside a plan, since Ctrl-C may have ended the shortening
                whole.add(whole.reached(each, QUICK))
            yield from self.run_bounded(whole, lambda _: ())
        self._pass_on_end(few)

    def _pass_on_end(self, check: BoundedCheck) -> None:
        """Raise the limit or the model error that has ended it."""
        if check.limit:
            raise check.limit
        if (counts := check.searched) and counts.fault and not check.refuted:
            raise self.spec.rephrase(counts.fault)
        if counts and counts.explored.stopped and counts.explored.stopped in LIMITS:
            raise LimitReached(counts.explored.stopped)
        if check.has_fault and not check.refuted:
            self.obstacle = f"A reachable step leaves its domain {scope_text(check.scope.bounds)}."
            raise LimitReached(Stopped.SOME_SIZES)
