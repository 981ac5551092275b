"""Says which of a Kafka release's known data-loss bugs `tidegauge assess` can model, and how to switch them on.

`assess` checks a user's configuration under several failure scenarios, such as "elections" or "reassignment". The model
has named switches (features) that select between Kafka's faulty rules and their fixes. For example, with `{"positions":
"kept"}` a re-elected leader keeps stale follower offsets, which is the bug `RE_ELECTION`.

`TRIGGERS` has the scenario and the switches of each modelled bug, from which `settings.py` builds specs. The functions
tell a report which bugs a release has, which of them were not assessed, and which a verdict assumes to be fixed.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final, NamedTuple

from tidegauge.model.study import bugs
from tidegauge.model.study.bugs import KnownBug
from tidegauge.model.study.releases import Release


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
_STAYS_ELIGIBLE: Final = bugs.REPLACED_REPLICA.features
TRIGGERS: Final = {
    **{
        bug: Trigger("elections", bug.features)
        for bug in (bugs.RE_ELECTION, bugs.FORGOTTEN_EXPANSION, bugs.OVERTAKEN_REQUEST)
    },
    bugs.REPLACED_REPLICA: Trigger("reassignment", _STAYS_ELIGIBLE, {"reassignment_cancels": "before-joining"}, 1),
    bugs.CANCELLED_REASSIGNMENT: Trigger("reassignment", _STAYS_ELIGIBLE, {"reassignment_completes": "all-in-sync"}),
    bugs.RAISED_MIN_ISR: Trigger("min-isr-change", {"min_insync_fencing": "none"}),
}
#: Losing a log directory or unflushed data is a failure scenario of its own, so neither is listed as a bug.
_ORDINARY_BEHAVIOUR: Final = (bugs.DROPPED_DIRECTORY, bugs.UNFLUSHED_RESTART)
#: In both bugs, a follower joins the in-sync replicas (ISR), but the leader commits without waiting for it.
EXPANSIONS: Final = (bugs.FORGOTTEN_EXPANSION, bugs.OVERTAKEN_REQUEST)


def bugs_of(release: Release) -> tuple[KnownBug, ...]:
    """Return the release's bugs, the modelled bugs first, and without its ordinary behaviour."""
    modelled_bugs = (bug for bug in TRIGGERS if bug in release.bugs)
    return (*modelled_bugs, *not_assessed(release))


def not_assessed(release: Release) -> tuple[KnownBug, ...]:
    """Return the release's bugs that `assess` does not model, those with the strongest evidence first.

    The shipped specs of the releases do model one of them, but with delayed fetch requests, which `assess` leaves out.
    """
    return bugs.by_evidence(bug for bug in release.bugs if bug not in TRIGGERS and bug not in _ORDINARY_BEHAVIOUR)


def list_assumed_fixes(features: Mapping[str, str], release: Release, has_elr: bool, scenario: str) -> list[str]:
    """Name the bugs that a verdict for this scenario and these features assumes to be fixed.

    `has_elr` says that the cluster uses eligible leader replicas, which some bugs need. The bug of a raised min ISR
    counts even without them, since the proof uses its fix, although no loss is known there.
    """
    # The first filter keeps the bugs that this cluster can have. The second keeps those that belong to the scenario
    # (bugs of elections belong to every scenario) and whose switches are not all set.
    return [
        bug.name
        for bug, trigger in TRIGGERS.items()
        if bug is bugs.RAISED_MIN_ISR or (bug in release.bugs and (has_elr or not bug.needs_elr))
        if trigger.scenario in ("elections", scenario) and not trigger.features.items() <= features.items()
    ]
