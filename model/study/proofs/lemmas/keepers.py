"""Lemmas that prove `Durability` (some replica has each committed record) for variants whose crashes lose no records.

The main proof shows that every electable replica has the commits, but here the controller may be left without one.
`state.visible[offset]` is the record first committed at an offset, and `keepers_of` says who cannot lose it.
"""

from __future__ import annotations

from tidegauge.model.kafka.state import State
from tidegauge.model.language import Truth, lemma


@lemma
def leader_or_last_leader(state: State) -> Truth:
    """A leaderless partition has a last known leader."""
    return state.quorum.leader.is_some | state.quorum.last_leader.is_some
