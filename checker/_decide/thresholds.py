"""Thresholds out of reach: comparisons in a user's code that the bounds make constant, leaving one side unchecked."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from functools import cache

from tidegauge.checker.outcome import Exercise
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec.protocol_source import sized_for_proofs
from tidegauge.model.errors import ModelError, ModelFault, SourceLocation, SpecError, UsageError
from tidegauge.model.language._margins import ACTIONS, Site


def out_of_reach(spec: Spec, among: Collection[str] | None = None) -> dict[str, Exercise]:
    """The first for each property that has one. A threshold such as 4,000 records cannot be staged, so it is enough
    that a larger bound brings the comparison nearer to its other result."""
    if not spec.code or not any((own := _margins(spec, {}) or {}).values()):
        return {}
    traits, used = traits_of(spec.protocol_source), spec.used_bounds()
    partners = traits.stretched_bounds()
    bounds = [name for name in partners if name not in spec.unbounded and (among is None or name in among)]

    @cache
    def nearer(*names: str) -> Collection[tuple[str, Site]] | None:
        names += tuple(partners[name] for name in names if used.get(partners[name]) == used[name])
        larger = _margins(spec, {name: used[name] + 1 for name in names})
        return None if larger is None else {site for site, margin in own.items() if larger.get(site, margin) < margin}

    # One staging clears most designs. A custom protocol's bounds may include the threshold itself.
    suspects, found = nearer(*bounds) if traits.is_shipped or traits.edits() else None, dict[str, Exercise]()
    for owner, site in own if suspects is None else filter(suspects.__contains__, own):
        # A bound that rises as the partner of another comes first, since it may be enough.
        singly = sorted(bounds, key=lambda name: name not in partners.values())
        bound = next((name for name in singly if (owner, site) in (nearer(name) or ())), "")
        if bound or suspects:
            both = [name for name in bounds if bound and partners[name] == bound and used[name] <= used[bound]]
            place = SourceLocation(*site[1][0][:2]).portable
            text = f"The comparison at {place} has its other result."
            missing = Exercise(False, text, " and ".join((bound, *both)), _threshold=place)
            found = dict.fromkeys(spec.invariants if owner == ACTIONS else [owner], missing) | found
    return found


def _margins(spec: Spec, bounds: Mapping[str, int]) -> dict[tuple[str, Site], int] | None:
    """Of the actions and the selected properties. None if the code does not take these bounds."""
    try:
        with sized_for_proofs():
            sized = spec._resized(bounds) if bounds else spec.window()
            edits = None if spec.user_invariants or spec.queries else traits_of(sized.protocol_source).edits()
            kept = (edits.as_written() if edits else sized.full_protocol())._margins
    except (ModelError, ModelFault, SpecError, UsageError):
        return None
    owners = (ACTIONS, *spec.invariants)
    return {(owner, site): max(pair) for owner in owners for site, pair in kept.get(owner, {}).items()}
