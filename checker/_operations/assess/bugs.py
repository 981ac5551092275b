"""How `assess` treats each loss of the release table: as a bug, as ordinary behaviour, or not at all."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final, NamedTuple

from tidegauge.model.kafka import _bugs, releases
from tidegauge.model.kafka.releases import KnownBug, Release


class Trigger(NamedTuple):
    """The scenario that a bug needs, and the rules that switch it on there. `route` closes the way of another bug with
    the same rules. Its loss takes `more_epochs` than the scenario has."""

    scenario: str
    features: Mapping[str, str]
    route: Mapping[str, str] = {}
    more_epochs: int = 0


_STAYS_ELIGIBLE: Final = releases.REPLACED_REPLICA.features
TRIGGERS: Final = {
    **{
        bug: Trigger("elections", bug.features)
        for bug in (releases.RE_ELECTION, _bugs.FORGOTTEN_EXPANSION, _bugs.OVERTAKEN_REQUEST)
    },
    releases.REPLACED_REPLICA: Trigger("reassignment", _STAYS_ELIGIBLE, {"reassignment_cancels": "before-joining"}, 1),
    _bugs.CANCELLED_REASSIGNMENT: Trigger("reassignment", _STAYS_ELIGIBLE, {"reassignment_completes": "all-in-sync"}),
    _bugs.RAISED_MIN_ISR: Trigger("min-isr-change", {"min_insync_fencing": "none"}),
}
#: These are scenarios of their own, so every verdict counts them.
_ORDINARY: Final = (_bugs.DROPPED_DIRECTORY, _bugs.UNFLUSHED_RESTART)
#: Both let a follower join the ISR that the leader does not wait for.
EXPANSIONS: Final = (_bugs.FORGOTTEN_EXPANSION, _bugs.OVERTAKEN_REQUEST)


def bugs_of(release: Release) -> tuple[KnownBug, ...]:
    """Without its ordinary behaviour; the modelled ones first."""
    modelled = (bug for bug in TRIGGERS if bug in release.bugs)
    return (*modelled, *not_assessed(release))


def not_assessed(release: Release) -> tuple[KnownBug, ...]:
    """The presets delay fetch requests and `assess` does not, so it lacks one of their bugs too."""
    return _bugs.by_evidence(bug for bug in release.bugs if bug not in TRIGGERS and bug not in _ORDINARY)


def assumed_fixes(features: Mapping[str, str], release: Release, has_elr: bool, scenario: str) -> list[str]:
    """The bugs of this scenario that these rules have switched off. Without ELR no loss is known to need the fix for a
    raised min ISR, but the proof uses it."""
    return [
        bug.name
        for bug, trigger in TRIGGERS.items()
        if bug is _bugs.RAISED_MIN_ISR or (bug in release.bugs and (has_elr or not bug.needs_elr))
        if trigger.scenario in ("elections", scenario) and not trigger.features.items() <= features.items()
    ]
