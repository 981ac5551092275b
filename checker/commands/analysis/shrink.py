"""Finds the smallest bounds and the fewest unsafe rules with which a spec is still violated, for `tidegauge shrink`.

The search is greedy. It either restores one rule to that of the nearest safe variant of the protocol, or lowers one
bound. It checks each candidate exhaustively, and accepts it if all the invariants are still violated. The result is a
local minimum: no single change is possible, but two changes at once might be.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace

from tidegauge.checker.base.observer import SILENT, Observer
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.decide.check import decide_exactly
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.protocol_source import ProtocolSource
from tidegauge.model.errors import ExitCode, ModelError, ModelFault, UsageError
from tidegauge.model.internal.seen import snapshot


@dataclass(frozen=True, slots=True)
class Change:
    """One rule or bound, before and after."""

    name: str
    before: str | int
    after: str | int


@dataclass(frozen=True, slots=True)
class Shrunk:
    """The result of shrinking `start` to `spec`. `violated` has the length of each counterexample, and `checked`
    counts the candidates. `undecided` has the changes whose check hit a limit; with any, `spec` may be no minimum.
    """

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
class _Shrinker:
    spec: Spec
    violated: dict[str, int]
    options: Options
    observer: Observer
    restored: list[Change] = field(default_factory=list)
    checked: int = 0
    undecided: dict[Change, None] = field(default_factory=dict)
    rejected_sources: set[ProtocolSource] = field(default_factory=set)

    def run(self) -> None:
        """Start again after each accepted change, since it may make a rejected change possible."""
        while any(self._try_candidate(change, spec) for change, spec in self._generate_candidates()):
            pass

    def _generate_candidates(self) -> Iterator[tuple[Change, Spec]]:
        """Rules first: with safer ones there is less to explore."""
        for name, rule in self.spec.features.items():
            yield from self._apply_change(Change(name, rule, self.spec.safe_features()[name]))
        for name, value in self.spec.used_bounds().items():
            for lower in range(value):
                yield from self._apply_change(Change(name, value, lower))

    def _apply_change(self, change: Change) -> Iterator[tuple[Change, Spec]]:
        """The spec with one change, unless that is impossible."""
        try:
            if isinstance(change.after, str):
                yield change, self.spec.changed(features={change.name: change.after})
            else:
                yield change, self.spec.changed(bounds={change.name: change.after})
        except (UsageError, ModelError):  # rules that do not go together, a bound of 0
            return

    def _try_candidate(self, change: Change, candidate: Spec) -> bool:
        key = candidate.protocol_source
        if key in self.rejected_sources:
            return False
        self.observer.spec(f"{change.name} = {change.after}")
        self.checked += 1
        violated, conclusive = _check_candidate(candidate, tuple(self.violated), self.options, self.observer)
        if violated is None:
            self.rejected_sources.add(key)
            if not conclusive:
                self.undecided[change] = None
            return False
        self.spec = candidate
        self.violated = violated
        if isinstance(change.after, str):
            self.restored.append(change)
        return True


# Users' files are read once, so that an edit meanwhile does not affect later candidates.
@snapshot()
def shrink(
    spec: Spec, invariants: Sequence[str] = (), options: Options = DEFAULTS, observer: Observer = SILENT
) -> Shrunk:
    """Shrink a spec while each of the invariants is violated; without any, while those are that it violates now.

    Raises `UsageError` if an invariant is not violated, so that there is nothing to shrink, or if a limit was hit
    before that was known; `KeyboardInterrupt` when interrupted.
    """
    # Restate the spec as changes to the safe variant, so that its `features` are the rules that could be restored.
    start = replace(spec.changed(invariants=tuple(invariants) or None).relative_to_safe(), reachable=(), sweep={})
    start = replace(start, expect={})  # a listed run need not be a shortest one
    observer.spec(spec.name)
    violated = _find_initial_violations(start, invariants, options, observer)
    start = start.changed(invariants=tuple(violated))
    shrinker = _Shrinker(start, violated, options, observer)
    shrinker.run()
    old_bounds = start.used_bounds()
    new_bounds = shrinker.spec.used_bounds()
    lowered = tuple(
        Change(name, old_bounds[name], new_bounds[name])
        for name in new_bounds
        if name in old_bounds and old_bounds[name] != new_bounds[name]
    )
    # An undecided change matters only if it starts from a value that the final spec still has.
    undecided = tuple(
        change for change in shrinker.undecided if change.before in _get_current_values(shrinker.spec, change.name)
    )
    return Shrunk(
        spec, shrinker.spec, shrinker.violated, tuple(shrinker.restored), lowered, shrinker.checked, undecided
    )


def _get_current_values(spec: Spec, name: str) -> tuple[str | int | None, ...]:
    return spec.all_features().get(name), spec.used_bounds().get(name)


def _find_initial_violations(
    spec: Spec, requested_names: Sequence[str], options: Options, observer: Observer
) -> dict[str, int]:
    """What the spec violates to begin with, and in how many steps."""
    outcome = decide_exactly(spec, options, observer)
    if outcome.was_interrupted:
        raise KeyboardInterrupt
    violated = {invariant.name: invariant.steps for invariant in outcome.invariants if invariant.steps is not None}
    unviolated_names = [name for name in (requested_names or spec.invariants) if name not in violated]
    if not violated or (requested_names and unviolated_names):
        holding = [invariant.name for invariant in outcome.invariants if invariant.verdict is Verdict.HOLDS]
        if holding and (requested_names or len(holding) == len(unviolated_names)):
            raise UsageError(f"{holding[0]} is not violated in {spec.name}, so there is nothing to shrink")
        why = " ".join(reason.text for reason in outcome.reasons).rstrip(".")
        raise _Undecided(
            f"a shortest counterexample to {' or '.join(unviolated_names)} in {spec.name} is not known", why=why
        )
    return violated


def _check_candidate(
    spec: Spec, invariants: tuple[str, ...], options: Options, observer: Observer
) -> tuple[dict[str, int] | None, bool]:
    """Return the counterexamples' lengths, or None unless all invariants are violated, and whether that is certain."""
    try:
        outcome = decide_exactly(spec, replace(options, fail_fast=len(invariants) == 1), observer)
    except (UsageError, ModelError, ModelFault):  # the model is too large, or invalid at these bounds
        return None, True
    if outcome.was_interrupted:
        raise KeyboardInterrupt
    steps = {invariant.name: invariant.steps for invariant in outcome.invariants if invariant.steps is not None}
    if set(steps) == set(invariants):
        return steps, True
    return None, all(invariant.verdict is not Verdict.INCONCLUSIVE for invariant in outcome.invariants)
