"""Finds comparisons in a user's code that the bounds are too small to trigger, so that one branch goes unchecked.

A guard such as `offset > 4000` is always false in logs of two records, so `holds` says nothing about the code that it
guards. `out_of_reach` is called when a property holds. For that guard it returns an `Exercise`, which tells the report
that the threshold at this line was never crossed, and which bounds to raise.

But many comparisons, such as `offset >= 0`, are constant at any bounds. To tell them apart, `_measure_margins` builds
the protocol and measures how far each comparison is from giving the other result. That is its margin, which is 0 if
both results are in reach. It measures again at slightly larger bounds. Longer logs bring `offset > 4000` closer, so
that is a threshold, while the margin of `offset >= 0` stays the same.

Some bounds limit each other, so `partners` is a dict such as {"records": "log_size", "epochs": ""}. With 2 records in
logs of 9, the unused room would make `offset > 5` look in reach, so the log size is first lowered to 2. A third record
then fits into no log, so raising the records raises the log size too.

The user's code may refuse bounds by raising an error, as when it needs an odd number of nodes. There is then no
measurement at those bounds.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from functools import cache
from typing import Final, TypeAlias

from tidegauge.checker.base.text import listed
from tidegauge.checker.core.result.outcome import Exercise
from tidegauge.checker.kafka.copies import find_edits
from tidegauge.checker.review.thresholds.sign_tests import is_sign_test
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.protocol_source import sized_for_proofs
from tidegauge.model.errors import ModelError, ModelFault, SourceLocation, SpecError, UsageError
from tidegauge.model.internal.switches import IS_QUIET, switched
from tidegauge.model.language.domains import INT, Option
from tidegauge.model.language.margins import ACTIONS, Site, measure_margin
from tidegauge.model.language.symbolic.terms import REPLICAS_BOUND

#: The most by which a bound is raised so that a quotient changes. `offset // 3` needs a rise of 3.
_MAX_INCREMENT: Final = 4
#: The most work that a verdict waits for, in steps times cells at the spec's bounds. A step may visit every cell.
_WORK_BUDGET: Final = 10_000
#: A comparison, as its owner and its place in the code. The owner is the name of a property, or else `ACTIONS`.
_Comparison: TypeAlias = tuple[str, Site]


def out_of_reach(
    spec: Spec, among: Collection[str] | None = None, announce: Callable[[], None] = lambda: None
) -> dict[str, Exercise]:
    """Return, for each property, the first threshold that the bounds keep out of reach. `among` selects the bounds.

    If the test may take long, `announce` is called first, to show the verdicts so far. The test cannot be skipped,
    since a design with a threshold out of reach must not pass.
    """
    if not spec.code:  # the user has written no Python
        return {}
    traits = traits_of(spec.protocol_source)
    used_bounds = spec.used_bounds()
    partners = traits.stretched_bounds()
    is_kafka = traits.is_shipped or traits.is_machine  # the shipped model or an edited copy; all else is custom
    bound_names = _select_bounds(spec, partners, among, is_kafka)
    lowered_bounds = _lower_partners(bound_names, partners, used_bounds)
    baseline = used_bounds | lowered_bounds

    # First find the comparisons that always give the same result. Measure at the baseline or, if that is refused, at
    # the spec's own bounds. `increment` is how far to raise a bound: usually 1, but 3 if the code has `offset // 3`.
    margins, increment = _measure_margins(spec, lowered_bounds) or _measure_margins(spec, {}) or ({}, 1)
    nonzero_margins = {comparison: distance for comparison, distance in margins.items() if distance}
    # Each further measurement rebuilds the protocol. If that is slow, show the verdicts first. A large custom protocol
    # is not rebuilt at all if it has only comparisons like `term >= 0`.
    if nonzero_margins and bound_names and (is_kafka or _is_past_budget(spec)):
        if not is_kafka and _has_only_sign_tests(spec, nonzero_margins):
            return {}
        announce()

    @cache
    def shrinking_comparisons(*names: str, at: Site | None = None) -> Collection[_Comparison] | None:
        """Return the comparisons whose margins shrink if these bounds rise. None if the code refuses that."""
        # A partner of the same size must rise too.
        names += tuple(partners[name] for name in names if baseline.get(partners[name]) == baseline[name])
        for rise in (increment, increment + 1):  # a bound may have to stay odd
            # Kafka gets only one more replica, whatever the rise of the other bounds.
            raised = {name: baseline[name] + (1 if is_kafka and name == REPLICAS_BOUND else rise) for name in names}
            if measurement := _measure_margins(spec, lowered_bounds | raised, only_site=at):
                raised_margins, _ = measurement
                return _find_shrunk_margins(nonzero_margins, after=raised_margins)
        return None

    # Then report those comparisons that larger bounds bring closer to the other result.
    thresholds: dict[str, Exercise] = {}
    for comparison in nonzero_margins:
        is_threshold, bound = _classify_comparison(comparison, shrinking_comparisons, bound_names, partners, is_kafka)
        if is_threshold:
            owner, site = comparison
            to_raise = _add_limiting_bounds(bound, bound_names, partners, used_bounds) if bound else bound_names
            # A threshold in an action concerns every invariant. Each property keeps the first threshold found.
            affected_properties = spec.invariants if owner == ACTIONS else [owner]
            thresholds = dict.fromkeys(affected_properties, _describe_threshold(site, to_raise)) | thresholds
    return thresholds


def _classify_comparison(
    comparison: _Comparison,
    shrinking_comparisons: Callable[..., Collection[_Comparison] | None],
    bound_names: list[str],
    partners: Mapping[str, str],
    is_kafka: bool,
) -> tuple[bool, str]:
    """Return whether a constant comparison is a threshold, and the single bound that brings it closer, or else ""."""
    shrunk_by_all = shrinking_comparisons(*bound_names)
    was_refused = shrunk_by_all is None
    is_threshold = comparison in (shrunk_by_all or ())
    # In a custom protocol every bound rises, including the `limit` of `count > limit`. That margin stays the same, so
    # each bound must also be tried alone. For Kafka only sizes and fault counts rise, and never min ISR, so a margin
    # that has not shrunk is taken as final.
    if is_kafka and not was_refused and not is_threshold:
        return False, ""
    # For a known threshold only the advice is open, so it is enough to rebuild the action that has the comparison.
    _owner, site = comparison
    only_site = site if is_threshold else None
    # Raising `records` raises `log_size` too, so try `log_size` first, or its effect would be credited to `records`.
    for name in sorted(bound_names, key=lambda name: name not in partners.values()):
        if comparison in (shrinking_comparisons(name, at=only_site) or ()):
            return True, name
    return is_threshold, ""


def _find_shrunk_margins(before: Mapping[_Comparison, float], after: Mapping[_Comparison, float]) -> set[_Comparison]:
    return {comparison for comparison, distance in before.items() if after.get(comparison, distance) < distance}


def _add_limiting_bounds(
    bound: str, names: Collection[str], partners: Mapping[str, str], sizes: Mapping[str, int]
) -> list[str]:
    """Return `bound`, followed by the bounds that must rise with it.

    A larger `log_size` alone shrinks the margin of `offset > 4000`, since margins come from the ranges of types. But a
    real run also needs enough `records` to fill that log.
    """
    return [bound, *(name for name in names if partners[name] == bound and sizes[name] <= sizes[bound])]


def _select_bounds(spec: Spec, names: Collection[str], among: Collection[str] | None, is_kafka: bool) -> list[str]:
    """Return the bounds to raise. A custom protocol's bound of 0 switches something off, and so stays."""
    bounds = [name for name in names if name not in spec.unbounded and (is_kafka or spec.used_bounds()[name])]
    return [name for name in bounds if among is None or name in among]


def _lower_partners(bounds: list[str], partners: Mapping[str, str], used: Mapping[str, int]) -> dict[str, int]:
    """Return the partners that have unused room, with their lower values: {"log_size": 2} for 2 records."""
    return {partners[name]: used[name] for name in bounds if 0 < used[name] < used.get(partners[name], 0)}


@sized_for_proofs()
def _is_past_budget(spec: Spec) -> bool:
    """Return whether the protocol is so large that building it again would keep the user waiting.

    `sized_for_proofs` raises the limit on a state's size, and `window` gives each unbounded bound a number.
    """
    protocol = spec.window().full_protocol()
    return len(protocol.steps) * len(protocol.cells) > _WORK_BUDGET


@sized_for_proofs()
def _has_only_sign_tests(spec: Spec, comparisons: Collection[_Comparison]) -> bool:
    """Return whether all these comparisons are like `term >= 0`, which no bound can change."""
    uses = spec.window().full_protocol()._margins
    return all(is_sign_test(site, uses[owner][site], spec.code) for owner, site in comparisons)


def _describe_threshold(site: Site, to_raise: list[str]) -> Exercise:
    place = _source_location(site, frame=0).portable
    return Exercise(
        reached=False, situation=f"The threshold at {place} is crossed.", bound=listed(to_raise), _threshold=place
    )


def _source_location(site: Site, frame: int) -> SourceLocation:
    """Return one line of a comparison's call stack. Frame 0 has the comparison, and the last has the outermost call."""
    _operand, frames = site
    file, line, _instruction = frames[frame]
    return SourceLocation(file, line)


def _measure_margins(
    spec: Spec, bounds: Mapping[str, int], only_site: Site | None = None
) -> tuple[dict[_Comparison, float], int] | None:
    """Return the margins at these bounds, and how far a bound must rise to change every quotient.

    The margins are those in the actions and the selected properties. With `only_site`, the other actions of an edited
    state machine are left out. Return None if the code refuses these bounds.
    """
    try:
        # `IS_QUIET` silences warnings about bounds that the user has not asked for.
        with sized_for_proofs(), switched(IS_QUIET, bool(bounds)):
            # Without new bounds, take the spec's own. `window` puts a number in place of any that is unbounded.
            resized_spec = spec._resized(bounds) if bounds else spec.window()
            # An edited copy of a shipped machine is quicker to build without Kafka's properties and lemmas. That will
            # not do if the user has added properties or queries, whose comparisons count too.
            edits = None if spec.user_invariants or spec.queries else find_edits(resized_spec)
            if edits is None:
                protocol = resized_spec.full_protocol()
            elif only_site:
                protocol = edits.with_action_at(_source_location(only_site, frame=-1))
            else:
                protocol = edits.as_written()
    except (ModelError, ModelFault, SpecError, UsageError):
        return None
    # An optional number keeps None in its lowest value, which is no part of its range.
    ranges = {
        cell.read(): (cell.domain.low + 1, cell.domain.high)
        for cell in protocol.cells
        if isinstance(cell.domain, Option) and cell.domain.sort == INT
    }
    margins = {}
    divisors = []
    # While a protocol is built, `_margins` records the operands of each comparison every time that it is made.
    for owner in (ACTIONS, *spec.invariants):
        for site, uses in protocol._margins.get(owner, {}).items():
            margins[owner, site] = measure_margin(uses, ranges)
            # Divisions are recorded too. The largest divisor that its dividend can reach sets the rise.
            divisors += [
                divisor.value
                for dividend, operator, divisor, _ in uses
                if operator == "//" and divisor.value <= dividend.high
            ]
    return margins, min(max(divisors, default=1), _MAX_INCREMENT)
