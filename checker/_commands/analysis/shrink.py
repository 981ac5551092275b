"""The smallest bounds and the fewest unsafe rules with which a spec is still violated.

Greedy, one change at a time: a rule goes back to that of the nearest variant which satisfies every property, or a bound
goes down to the least value that still does. Every candidate is checked exhaustively, and it counts if each of the
invariants is still violated. What is left is a local minimum: no single rule can be restored, and no single bound
lowered. Two changes at once might still be possible.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace

from tidegauge.checker._base.observer import SILENT, Observer
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.run import check
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.protocol_source import ProtocolSource
from tidegauge.model._internal.seen import snapshot
from tidegauge.model.errors import ExitCode, ModelError, ModelFault, UsageError


@dataclass(frozen=True, slots=True)
class Change:
    """One rule or bound, before and after."""

    name: str
    before: str | int
    after: str | int


@dataclass(frozen=True, slots=True)
class Shrunk:
    """The spec that is left, and the steps in which it violates each invariant. `undecided` are the changes of which a
    limit left open whether they would have done; with any, what is left may be no minimum."""

    start: Spec
    spec: Spec
    violated: dict[str, int]
    restored: tuple[Change, ...]
    lowered: tuple[Change, ...]
    checked: int
    undecided: tuple[Change, ...] = ()


class _Undecided(UsageError):
    exit_code = ExitCode.INCONCLUSIVE


@dataclass(slots=True)
class _Shrinking:
    """The work in progress."""

    spec: Spec
    violated: dict[str, int]
    options: Options
    observer: Observer
    restored: list[Change] = field(default_factory=list)
    checked: int = 0
    undecided: dict[Change, None] = field(default_factory=dict)
    refuted: set[ProtocolSource] = field(default_factory=set)

    def run(self) -> None:
        """Until nothing can be changed any more. What has become possible by a later change is tried again."""
        while any(self._accepts(change, spec) for change, spec in self._candidates()):
            pass

    def _candidates(self) -> Iterator[tuple[Change, Spec]]:
        """Rules first: with safer ones there is less to explore."""
        for name, rule in self.spec.features.items():
            yield from self._changed(Change(name, rule, self.spec.safe_features()[name]))
        for name, value in self.spec.used_bounds().items():
            for lower in range(value):
                yield from self._changed(Change(name, value, lower))

    def _changed(self, change: Change) -> Iterator[tuple[Change, Spec]]:
        """The spec with one change, unless that is impossible."""
        try:
            if isinstance(change.after, str):
                yield change, self.spec.changed(features={change.name: change.after})
            else:
                yield change, self.spec.changed(bounds={change.name: change.after})
        except (UsageError, ModelError):  # rules that do not go together, a bound of 0
            return

    def _accepts(self, change: Change, candidate: Spec) -> bool:
        key = candidate.protocol_source
        if key in self.refuted:
            return False
        self.observer.spec(f"{change.name} = {change.after}")
        self.checked += 1
        violated, conclusive = _violated(candidate, tuple(self.violated), self.options, self.observer)
        if violated is None:
            self.refuted.add(key)
            if not conclusive:
                self.undecided[change] = None
            return False
        self.spec = candidate
        self.violated = violated
        if isinstance(change.after, str):
            self.restored.append(change)
        return True


@snapshot()
def shrink(
    spec: Spec, invariants: Sequence[str] = (), options: Options = DEFAULTS, observer: Observer = SILENT
) -> Shrunk:
    """Shrink a spec while each of the invariants is violated; without any, while those are that it violates now.

    Raises `UsageError` if an invariant is not violated, so that there is nothing to shrink, or if a limit was hit
    before that was known; `KeyboardInterrupt` when interrupted.
    """
    start = replace(spec.changed(invariants=tuple(invariants) or None).relative_to_safe(), reachable=(), sweep={})
    start = replace(start, expect={})  # a listed run need not be a shortest one
    observer.spec(spec.name)
    violated = _first(start, invariants, options, observer)
    start = start.changed(invariants=tuple(violated))
    shrinking = _Shrinking(start, violated, options, observer)
    shrinking.run()
    before = start.used_bounds()
    after = shrinking.spec.used_bounds()
    lowered = tuple(Change(n, before[n], after[n]) for n in after if n in before and before[n] != after[n])
    undecided = tuple(change for change in shrinking.undecided if change.before in _now(shrinking.spec, change.name))
    return Shrunk(
        spec, shrinking.spec, shrinking.violated, tuple(shrinking.restored), lowered, shrinking.checked, undecided
    )


def _now(spec: Spec, name: str) -> tuple[str | int | None, ...]:
    return spec.all_features().get(name), spec.used_bounds().get(name)


def _first(spec: Spec, wanted: Sequence[str], options: Options, observer: Observer) -> dict[str, int]:
    """What the spec violates to begin with, and in how many steps."""
    outcome = check(spec, options, observer)
    if outcome.was_interrupted:
        raise KeyboardInterrupt
    violated = {found.name: found.steps for found in outcome.invariants if found.steps is not None}
    held = [name for name in (wanted or spec.invariants) if name not in violated]
    if not violated or (wanted and held):
        holding = [found.name for found in outcome.invariants if found.verdict is Verdict.HOLDS]
        if holding and (wanted or len(holding) == len(held)):
            raise UsageError(f"{holding[0]} is not violated in {spec.name}, so there is nothing to shrink")
        why = " ".join(reason.text for reason in outcome.reasons).rstrip(".")
        raise _Undecided(f"a shortest counterexample to {' or '.join(held)} in {spec.name} is not known", why=why)
    return violated


def _violated(
    spec: Spec, invariants: tuple[str, ...], options: Options, observer: Observer
) -> tuple[dict[str, int] | None, bool]:
    """The steps of each invariant if all of them are violated, else none; and whether that is for sure."""
    try:
        outcome = check(spec, replace(options, fail_fast=len(invariants) == 1), observer)
    except (UsageError, ModelError, ModelFault):  # too large, or a model that is none at these bounds
        return None, True
    if outcome.was_interrupted:
        raise KeyboardInterrupt
    steps = {found.name: found.steps for found in outcome.invariants if found.steps is not None}
    if set(steps) == set(invariants):
        return steps, True
    return None, all(found.verdict is not Verdict.INCONCLUSIVE for found in outcome.invariants)
