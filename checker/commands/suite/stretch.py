"""Runs `check --stretch`: checks the properties that hold again, with one bound at a time raised by one.

This shows whether a `holds` depends on small bounds. There is one `Stretch` for each bound, which says for each
property whether it is now violated, still holds by proof or by search, or is unknown.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Final

from tidegauge.checker.base.limits import reason_of
from tidegauge.checker.base.observer import Observer
from tidegauge.checker.base.verdict import Stopped, Verdict, find_worst
from tidegauge.checker.checks.command import STRETCH
from tidegauge.checker.core.result.outcome import PROOF, InvariantOutcome, Outcome
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.decide.check import decided
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.sweep import point_name
from tidegauge.model.errors import ExitCode, ModelError, ModelFault, SpecError, UsageError

#: Stored states of each search, unless `--max-states` is given.
DEFAULT_MAX_STATES: Final = 10_000_000

CHANGED: Final = "changed"
PROVED: Final = "proved"
SEARCHED: Final = "searched"
UNKNOWN: Final = "unknown"

_FINAL_STOP_REASONS: Final = (Stopped.INTERRUPTED, Stopped.TIME_LIMIT)


@dataclass(frozen=True, slots=True)
class Stretch:
    """One larger bound. `changes` has its value, and that of a bound raised with it. `states` were stored in all;
    `reasons` say why something is unknown."""

    bound: str
    changes: Mapping[str, int]
    spec: Spec
    # by property
    found: Mapping[str, InvariantOutcome] = field(default_factory=dict)
    states: int = 0
    reasons: tuple[str, ...] = ()

    def classify(self, name: str) -> str:
        """What became of a property that held."""
        invariant = self.found[name]
        if invariant.verdict is Verdict.HOLDS:
            return PROVED if invariant.method == PROOF else SEARCHED
        return CHANGED if invariant.verdict is Verdict.VIOLATED else UNKNOWN


@dataclass(frozen=True, slots=True)
class StretchedResult:
    """The result at the spec's bounds, and what became of it at each larger bound."""

    result: Result
    stretches: Sequence[Stretch]

    @property
    def verdict(self) -> Verdict:
        """The worst verdict at any of these bounds."""
        verdicts = (invariant.verdict for stretch in self.stretches for invariant in stretch.found.values())
        return find_worst((self.result.verdict, *verdicts))

    @property
    def exit_code(self) -> ExitCode:
        return self.result.exit_code if self.verdict is self.result.verdict else self.verdict.exit_code


def stretch_bounds(spec: Spec, outcome: Outcome, options: Options, observer: Observer) -> tuple[Stretch, ...]:
    """Each stretch of a spec whose check had this outcome; none if nothing holds. After Ctrl-C or the time limit, the
    rest is unknown."""
    holding = [invariant for invariant in outcome.invariants if invariant.verdict is Verdict.HOLDS]
    stretcher = _Stretcher(spec, holding, options, observer)
    stretcher.record_stop_reason(outcome)
    if not holding:
        return ()
    return tuple(stretcher.check_larger_bound(bound, changes) for bound, changes in list_raised_bounds(spec))


def list_stretchable_bounds(spec: Spec) -> list[str]:
    """Return the bounds that the model offers to raise, except those that the spec already leaves unlimited."""
    return [name for name in traits_of(spec.protocol_source).stretched_bounds() if name not in spec.unbounded]


def list_raised_bounds(spec: Spec) -> Iterator[tuple[str, dict[str, int]]]:
    """Yield each bound with the new values. A bound may have a partner, which is raised too if the two are equal.

    For example, with `records = 2` and `log_size = 2`, a third record would fit no log, so both become 3.
    """
    bounds = spec.used_bounds()
    partners = traits_of(spec.protocol_source).stretched_bounds()
    for bound in list_stretchable_bounds(spec):
        names = (bound, partners[bound])
        yield bound, {name: bounds[bound] + 1 for name in names if bounds.get(name) == bounds[bound]}


class _Stretcher:
    def __init__(self, spec: Spec, holding: Sequence[InvariantOutcome], options: Options, observer: Observer) -> None:
        # The check at the spec's own bounds has already answered what is reachable.
        self._spec = replace(
            spec, reachable=(), queries=tuple(query for query in spec.queries if query.name not in spec.sought)
        )
        self._options = replace(options, max_states=options.max_states or DEFAULT_MAX_STATES)
        self._holding = holding
        self._observer = observer
        self._stopped: Stopped | None = None

    def record_stop_reason(self, outcome: Outcome) -> None:
        if self._stopped is None:
            self._stopped = next(
                (reason.stopped for reason in outcome.reasons if reason.stopped in _FINAL_STOP_REASONS), None
            )

    def check_larger_bound(self, bound: str, changes: Mapping[str, int]) -> Stretch:
        """Check the invariants at the raised bound, and then the liveness properties.

        A search for invariants alone may skip many states (reductions), which it could not do together with liveness.
        """
        unknown = {
            invariant.name: InvariantOutcome(invariant.name, Verdict.INCONCLUSIVE) for invariant in self._holding
        }
        spec = replace(self._spec, name=f"{self._spec.name}/{point_name(changes)}")
        larger_check = Stretch(bound, changes, spec, unknown)
        self._observer.spec(spec.name)
        for is_liveness in (False, True):
            if names := [invariant.name for invariant in self._holding if invariant.is_about_runs is is_liveness]:
                larger_check = self._check_properties(larger_check, names)
        return replace(larger_check, reasons=tuple(dict.fromkeys(larger_check.reasons)))

    def _check_properties(self, larger_check: Stretch, names: Sequence[str]) -> Stretch:
        if self._stopped is not None:
            return replace(larger_check, reasons=(*larger_check.reasons, f"Not checked: {self._stopped.text}."))
        try:
            with self._options.clock(self._observer).phase("staging"):
                larger_check = replace(
                    larger_check, spec=larger_check.spec.changed(larger_check.changes, invariants=names)
                )
            # If Kafka's delayed messages do not fit the larger bounds, `changed` switches them to atomic steps. A
            # verdict would then be about another protocol.
            if larger_check.spec.changed_features != self._spec.changed_features:
                return replace(
                    larger_check, reasons=(*larger_check.reasons, "Not checked: these bounds would need other rules.")
                )
            outcome = decided(larger_check.spec, self._options, self._observer, STRETCH)
        except KeyboardInterrupt as interruption:
            # Limits are raised as this exception too. Ctrl-C and the time limit end all checks, but after the limit on
            # memory, the next bound may still fit.
            stopped = reason_of(interruption)
            self._stopped = stopped if stopped in _FINAL_STOP_REASONS else None
            return replace(larger_check, reasons=(*larger_check.reasons, f"Not checked: {stopped.text}."))
        except (ModelError, ModelFault, SpecError, UsageError) as error:  # the model does not reach that far
            return replace(larger_check, reasons=(*larger_check.reasons, f"Not checked: {error.what}."))
        self.record_stop_reason(outcome)
        is_undecided = any(invariant.verdict is Verdict.INCONCLUSIVE for invariant in outcome.invariants)
        return replace(
            larger_check,
            found={**larger_check.found, **{invariant.name: invariant for invariant in outcome.invariants}},
            states=larger_check.states + outcome.explored.distinct,
            reasons=(*larger_check.reasons, *(reason.text for reason in outcome.reasons if is_undecided)),
        )
