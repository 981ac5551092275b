"""Thresholds out of reach: comparisons in a user's code that the bounds make constant, leaving one side unchecked.

A guard such as `offset > 4000` is always false in short logs, so `holds` says nothing about what it guards. But many
comparisons are constant for good reasons, at any bounds. To tell them apart, the code is staged again at slightly
larger bounds. A comparison's *margin* is how far it is from its other result, and it is a *threshold* if a larger bound
makes the margin smaller.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from functools import cache
from typing import Final, TypeAlias

from tidegauge.checker._base.text import listed
from tidegauge.checker._core.results.outcome import Exercise
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec.protocol_source import sized_for_proofs
from tidegauge.model._internal.switches import IS_QUIET, switched
from tidegauge.model.errors import ModelError, ModelFault, SourceLocation, SpecError, UsageError
from tidegauge.model.language._margins import ACTIONS, Site, margin
from tidegauge.model.language._symbolic.terms import CROWD
from tidegauge.model.language.domains import INT, Option

#: The most by which a bound is raised so that a quotient changes. `offset // 3` needs a rise of 3.
_LONGEST_STEP: Final = 4
#: The most work that a verdict waits for, in steps times cells at the spec's bounds. A step may visit every cell.
_WORK_BUDGET: Final = 10_000
#: A comparison, as its owner and its place in the code. The owner is the name of a property, or else `ACTIONS`.
_Comparison: TypeAlias = tuple[str, Site]


def out_of_reach(
    spec: Spec, among: Collection[str] | None = None, announce: Callable[[], None] = lambda: None
) -> dict[str, Exercise]:
    """Return, for each property, the first threshold that the bounds keep out of reach. `among` selects the bounds.

    All bounds are raised together to find the thresholds, and then one at a time to find which to name in the advice.
    If that may take long, `announce` is called first. The test still finishes, since a threshold fails a strict gate.
    """
    if not spec.code:
        return {}
    traits = traits_of(spec.protocol_source)
    used = spec.used_bounds()
    # A bound's *partner* is one that it limits: a log does not get longer than the records allow.
    partners = traits.stretched_bounds()
    is_kafka = traits.is_shipped or bool(traits.edits())
    bounds = _select_bounds(spec, partners, among, is_kafka)
    lowered = _lower_partners(bounds, partners, used)
    sizes = used | lowered
    # If the code refuses the lowered bounds, take the spec's own. `step` is how far to raise a bound.
    margins, step = _margins(spec, lowered) or _margins(spec, {}) or ({}, 1)
    # A margin of 0 means that both results are in reach.
    constant = {comparison: distance for comparison, distance in margins.items() if distance}
    if constant and bounds and (is_kafka or _is_past_budget(spec)):
        announce()

    @cache
    def nearer(*names: str, at: Site | None = None) -> Collection[_Comparison] | None:
        """Return the comparisons whose margins shrink if these bounds rise. None if the code refuses that."""
        # A partner that is at the same value must rise too, or the bound would have no effect.
        names += tuple(partners[name] for name in names if sizes.get(partners[name]) == sizes[name])
        for more in (step, step + 1):  # a bound may have to stay odd
            # Kafka's replicas only rise by one.
            raised = {name: sizes[name] + (1 if is_kafka and name == CROWD else more) for name in names}
            if larger := _margins(spec, lowered | raised, at):
                after, _ = larger
                return {each for each, distance in constant.items() if after.get(each, distance) < distance}
        return None

    found: dict[str, Exercise] = {}
    for comparison in constant:
        owner, site = comparison
        together = nearer(*bounds)
        is_threshold = comparison in (together or ())
        # One staging clears most designs. A custom protocol's bounds may include the threshold itself.
        if is_kafka and together is not None and not is_threshold:
            continue
        at = site if is_threshold else None  # then only the advice depends on what is staged
        singly = sorted(bounds, key=lambda name: name not in partners.values())  # a partner alone may be enough
        bound = next((name for name in singly if comparison in (nearer(name, at=at) or ())), "")
        if bound:  # advise this bound, and those that would then limit it
            to_raise = [bound, *(name for name in bounds if partners[name] == bound and used[name] <= used[bound])]
        elif is_threshold:
            to_raise = bounds
        else:
            continue
        affected = spec.invariants if owner == ACTIONS else [owner]
        found = dict.fromkeys(affected, _describe_threshold(site, to_raise)) | found  # an earlier threshold stays
    return found


def _select_bounds(spec: Spec, names: Collection[str], among: Collection[str] | None, is_kafka: bool) -> list[str]:
    """Return the bounds to raise. A custom protocol's bound of 0 switches something off, and so stays."""
    bounds = [name for name in names if name not in spec.unbounded and (is_kafka or spec.used_bounds()[name])]
    return [name for name in bounds if among is None or name in among]


def _lower_partners(bounds: list[str], partners: Mapping[str, str], used: Mapping[str, int]) -> dict[str, int]:
    """Lower each partner that is above its limit to that limit, since the excess is never used."""
    return {partners[name]: used[name] for name in bounds if 0 < used[name] < used.get(partners[name], 0)}


@sized_for_proofs()
def _is_past_budget(spec: Spec) -> bool:
    protocol = spec.window().full_protocol()
    return len(protocol.steps) * len(protocol.cells) > _WORK_BUDGET


def _describe_threshold(site: Site, to_raise: list[str]) -> Exercise:
    place = _location(site, 0).portable
    return Exercise(False, f"The threshold at {place} is crossed.", listed(to_raise), _threshold=place)


def _location(site: Site, frame: int) -> SourceLocation:
    """Return a line of a site. Frame 0 has the comparison, and the last has the outermost call."""
    _operand, frames = site
    file, line, _instruction = frames[frame]
    return SourceLocation(file, line)


def _margins(
    spec: Spec, bounds: Mapping[str, int], at: Site | None = None
) -> tuple[dict[_Comparison, float], int] | None:
    """Return the margins at these bounds, and how far a bound must rise to move every quotient.

    They are those of the actions and the selected properties. With a site, a machine's other actions are left out.
    None if the code does not take these bounds."""
    try:
        with sized_for_proofs(), switched(IS_QUIET, bool(bounds)):
            sized = spec._resized(bounds) if bounds else spec.window()
            edits = None if spec.user_invariants or spec.queries else traits_of(sized.protocol_source).edits()
            if edits is None:
                protocol = sized.full_protocol()
            elif at:
                protocol = edits.with_action_at(_location(at, -1))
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
    for owner in (ACTIONS, *spec.invariants):
        for site, uses in protocol._margins.get(owner, {}).items():
            margins[owner, site] = margin(uses, ranges)
            divisors += [right.value for left, how, right, _ in uses if how == "//" and right.value <= left.high]
    return margins, min(max(divisors, default=1), _LONGEST_STEP)
