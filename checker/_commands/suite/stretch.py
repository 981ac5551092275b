"""`check --stretch`: the properties that hold, checked again with each bound one larger."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Final

from tidegauge.checker._base.limits import reason_of
from tidegauge.checker._base.observer import Observer
from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._core.results.outcome import PROOF, InvariantOutcome, Outcome
from tidegauge.checker._decide.check import decided
from tidegauge.checker._decide.command import STRETCH
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec.sweep import point_name
from tidegauge.model.errors import ModelError, ModelFault, SpecError, UsageError

#: Stored states of each search, unless `--max-states` is given.
MOST_STATES: Final = 10_000_000

CHANGED: Final = "changed"
PROVED: Final = "proved"
SEARCHED: Final = "searched"
UNKNOWN: Final = "unknown"

_ENDS_ALL: Final = (Stopped.INTERRUPTED, Stopped.TIME_LIMIT)


@dataclass(frozen=True, slots=True)
class Stretch:
    """One larger bound. `changes` has its value, and that of a bound raised with it. `states` were stored in all;
    `reasons` say why something is unknown."""

    bound: str
    changes: Mapping[str, int]
    spec: Spec
    found: Mapping[str, InvariantOutcome] = field(default_factory=dict)
    states: int = 0
    reasons: tuple[str, ...] = ()

    def result(self, name: str) -> str:
        """What became of a property that held."""
        found = self.found[name]
        if found.verdict is Verdict.HOLDS:
            return PROVED if found.method == PROOF else SEARCHED
        return CHANGED if found.verdict is Verdict.VIOLATED else UNKNOWN


def stretch(spec: Spec, outcome: Outcome, options: Options, observer: Observer) -> tuple[Stretch, ...]:
    """Each stretch of a spec whose check had this outcome; none if nothing holds. After Ctrl-C or the time limit, the
    rest is unknown."""
    holding = [each for each in outcome.invariants if each.verdict is Verdict.HOLDS]
    stretcher = _Stretcher(spec, holding, options, observer)
    stretcher.note(outcome)
    if not holding:
        return ()
    return tuple(stretcher.stretched(bound, changes) for bound, changes in raised(spec))


def worst_verdict(outcome: Outcome, stretches: Sequence[Stretch]) -> Verdict:
    """At the spec's bounds or any larger one."""
    verdicts = {outcome.verdict, *(found.verdict for each in stretches for found in each.found.values())}
    return next(each for each in (Verdict.VIOLATED, Verdict.INCONCLUSIVE, Verdict.HOLDS) if each in verdicts)


def stretchable(spec: Spec) -> list[str]:
    """The bounds that are raised: all those of a custom protocol."""
    return [name for name in traits_of(spec.protocol_source).stretched_bounds() if name not in spec.unbounded]


def raised(spec: Spec) -> Iterator[tuple[str, dict[str, int]]]:
    """Each bound that is raised, with the changes of `Stretch`."""
    used = spec.used_bounds()
    partners = traits_of(spec.protocol_source).stretched_bounds()
    for bound in stretchable(spec):
        names = (bound, partners[bound])
        yield bound, {name: used[bound] + 1 for name in names if used.get(name) == used[bound]}


class _Stretcher:
    def __init__(self, spec: Spec, holding: Sequence[InvariantOutcome], options: Options, observer: Observer) -> None:
        # The check at the spec's own bounds has looked for the witnesses and situations.
        self._spec = replace(spec, reachable=(), queries=tuple(q for q in spec.queries if q.name not in spec.sought))
        self._options = replace(options, max_states=options.max_states or MOST_STATES)
        self._holding = holding
        self._observer = observer
        self._stopped: Stopped | None = None

    def note(self, outcome: Outcome) -> None:
        if self._stopped is None:
            self._stopped = next((each.stopped for each in outcome.reasons if each.stopped in _ENDS_ALL), None)

    def stretched(self, bound: str, changes: Mapping[str, int]) -> Stretch:
        """Liveness is checked apart, since it would cost the invariants their reductions."""
        unknown = {each.name: InvariantOutcome(each.name, Verdict.INCONCLUSIVE) for each in self._holding}
        spec = replace(self._spec, name=f"{self._spec.name}/{point_name(changes)}")
        found = Stretch(bound, changes, spec, unknown)
        self._observer.spec(spec.name)
        for is_liveness in (False, True):
            if names := [each.name for each in self._holding if each.is_about_runs is is_liveness]:
                found = self._with(found, names)
        return replace(found, reasons=tuple(dict.fromkeys(found.reasons)))

    def _with(self, found: Stretch, names: Sequence[str]) -> Stretch:
        if self._stopped is not None:
            return replace(found, reasons=(*found.reasons, f"Not checked: {self._stopped.text}."))
        try:
            with self._options.clock(self._observer).phase("staging"):
                found = replace(found, spec=found.spec.changed(found.changes, invariants=names))
            if found.spec.changed_features != self._spec.changed_features:  # its messages no longer fit
                return replace(found, reasons=(*found.reasons, "Not checked: these bounds would need other rules."))
            outcome = decided(found.spec, self._options, self._observer, STRETCH)
        except KeyboardInterrupt as interruption:
            stopped = reason_of(interruption)
            self._stopped = stopped if stopped in _ENDS_ALL else None
            return replace(found, reasons=(*found.reasons, f"Not checked: {stopped.text}."))
        except (ModelError, ModelFault, SpecError, UsageError) as error:  # the model does not reach that far
            return replace(found, reasons=(*found.reasons, f"Not checked: {error.what}."))
        self.note(outcome)
        is_open = any(each.verdict is Verdict.INCONCLUSIVE for each in outcome.invariants)
        return replace(
            found,
            found={**found.found, **{each.name: each for each in outcome.invariants}},
            states=found.states + outcome.explored.distinct,
            reasons=(*found.reasons, *(each.text for each in outcome.reasons if is_open)),
        )
