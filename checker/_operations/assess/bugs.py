"""Sorts the known ways in which a Kafka release loses data by how `assess` treats them.

A bug in `TRIGGERS` is modelled, and `settings.py` switches it on or off in a spec. Some losses count as ordinary
behaviour, and reports list the rest as not assessed. A feature is a switch of the model that selects a rule of Kafka.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final, NamedTuple

from tidegauge.model.kafka import _bugs, releases
from tidegauge.model.kafka.releases import KnownBug, Release


class Trigger(NamedTuple):
    """The failure scenario that a bug needs, and the features that switch the bug on there.

    `isolating_features` block another bug that the same features allow. The loss takes `more_epochs` leader epochs
    beyond the scenario's bound.
    """

    scenario: str
    features: Mapping[str, str]
    isolating_features: Mapping[str, str] = {}
    more_epochs: int = 0


# The features by which a replica that a reassignment removes stays eligible to lead. Two bugs follow from them.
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
_ORDINARY_BEHAVIOUR: Final = (_bugs.DROPPED_DIRECTORY, _bugs.UNFLUSHED_RESTART)
#: Both let a follower join the ISR that the leader does not wait for.
EXPANSIONS: Final = (_bugs.FORGOTTEN_EXPANSION, _bugs.OVERTAKEN_REQUEST)


def bugs_of(release: Release) -> tuple[KnownBug, ...]:
    """Return the release's bugs, the modelled bugs first, and without its ordinary behaviour."""
    modelled_bugs = (bug for bug in TRIGGERS if bug in release.bugs)
    return (*modelled_bugs, *not_assessed(release))


def not_assessed(release: Release) -> tuple[KnownBug, ...]:
    """Return the bugs that `assess` does not model. One is in the shipped specs of the releases, but needs delayed
    fetch requests, which `assess` leaves out.
    """
    return _bugs.by_evidence(bug for bug in release.bugs if bug not in TRIGGERS and bug not in _ORDINARY_BEHAVIOUR)


def list_assumed_fixes(features: Mapping[str, str], release: Release, has_elr: bool, scenario: str) -> list[str]:
    """Name the bugs of this scenario that these features switch off.

    The bug of a raised min ISR counts even without ELR (eligible leader replicas), since the proof uses its fix,
    although no loss is known there.
    """
    return [
        bug.name
        for bug, trigger in TRIGGERS.items()
        if bug is _bugs.RAISED_MIN_ISR or (bug in release.bugs and (has_elr or not bug.needs_elr))
        if trigger.scenario in ("elections", scenario) and not trigger.features.items() <= features.items()
    ]
