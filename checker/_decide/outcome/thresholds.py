"""Thresholds out of reach: comparisons in a user's code that the bounds make constant, leaving one side unchecked."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from functools import cache
from typing import Final

from tidegauge.checker._base.text import listed
from tidegauge.checker._core.results.outcome import Exercise
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec.protocol_source import sized_for_proofs
from tidegauge.model.errors import ModelError, ModelFault, SourceLocation, SpecError, UsageError
from tidegauge.model.language._margins import ACTIONS, Site, margin
from tidegauge.model.language._symbolic.terms import CROWD
from tidegauge.model.language.domains import INT, Option

_LONGEST_STEP: Final = 4


def out_of_reach(spec: Spec, among: Collection[str] | None = None) -> dict[str, Exercise]:
    """The first for each property that has one. A threshold such as 4,000 records cannot be staged, so it is enough
    that a larger bound brings the comparison nearer to its other result."""
    if not spec.code:
        return {}
    traits, used = traits_of(spec.protocol_source), spec.used_bounds()
    partners, is_kafka = traits.stretched_bounds(), traits.is_shipped or bool(traits.edits())
    # A custom protocol's bound of 0 switches something off.
    bounds = [name for name in partners if name not in spec.unbounded and (is_kafka or used[name])]
    bounds = [name for name in bounds if among is None or name in among]
    # A log does not get longer than the records allow.
    lower = {partners[name]: used[name] for name in bounds if 0 < used[name] < used.get(partners[name], 0)}
    own, step = _margins(spec, lower) or _margins(spec, {}) or ({}, 1)
    own, sizes = {site: distance for site, distance in own.items() if distance}, used | lower

    @cache
    def nearer(*names: str, at: Site | None = None) -> Collection[tuple[str, Site]] | None:
        names += tuple(partners[name] for name in names if sizes.get(partners[name]) == sizes[name])
        for more in (step, step + 1):  # a bound may have to stay odd
            raised = {name: sizes[name] + (1 if is_kafka and name == CROWD else more) for name in names}
            if larger := _margins(spec, lower | raised, at):
                return {site for site, distance in own.items() if larger[0].get(site, distance) < distance}
        return None

    found: dict[str, Exercise] = {}
    for owner, site in own:
        # One staging clears most designs. A custom protocol's bounds may include the threshold itself.
        if (together := nearer(*bounds)) is not None and is_kafka and (owner, site) not in together:
            continue
        singly = sorted(bounds, key=lambda name: name not in partners.values())  # a partner alone may be enough
        at = site if (owner, site) in (together or ()) else None  # then only the advice depends on what is staged
        bound = next((name for name in singly if (owner, site) in (nearer(name, at=at) or ())), "")
        if bound or (owner, site) in (together or ()):
            names = [bound, *(name for name in bounds if partners[name] == bound and used[name] <= used.get(bound, 0))]
            place = SourceLocation(*site[1][0][:2]).portable
            text = f"The threshold at {place} is crossed."
            missing = Exercise(False, text, listed(names if bound else bounds), _threshold=place)
            found = dict.fromkeys(spec.invariants if owner == ACTIONS else [owner], missing) | found
    return found


def _margins(
    spec: Spec, bounds: Mapping[str, int], at: Site | None = None
) -> tuple[dict[tuple[str, Site], float], int] | None:
    """Of the actions and the selected properties, and how far a bound must rise to move every quotient. None if the
    code does not take these bounds. With a site, a machine's other actions are left out."""
    try:
        with sized_for_proofs():
            sized = spec._resized(bounds) if bounds else spec.window()
            edits = None if spec.user_invariants or spec.queries else traits_of(sized.protocol_source).edits()
            if edits and at:
                protocol = edits.with_action_at(SourceLocation(*at[1][-1][:2]))
            else:
                protocol = edits.as_written() if edits else sized.full_protocol()
    except (ModelError, ModelFault, SpecError, UsageError):
        return None
    owners, optional = (ACTIONS, *spec.invariants), (each for each in protocol.cells if isinstance(each.domain, Option))
    numbers = {each.read(): (each.domain.low + 1, each.domain.high) for each in optional if each.domain.sort == INT}
    sites = {(owner, site): uses for owner in owners for site, uses in protocol._margins.get(owner, {}).items()}
    divisors = (by.value for uses in sites.values() for of, how, by, _ in uses if how == "//" and by.value <= of.high)
    return {site: margin(uses, numbers) for site, uses in sites.items()}, min(max(divisors, default=1), _LONGEST_STEP)
