"""Situations that exercise the invariants: a report says if none of them is reachable.

They read only what reductions preserve: logs, high watermarks, the ledger and the controller's leader.

With one record, for example, logs cannot disagree, so it means little that they never do. `bound` names the bound that
the report suggests raising. An invariant names one of the tuples at the end as its `exercised_by`. Reductions let a
search skip states, and the ledger records commits and acknowledgements.
"""

from __future__ import annotations

from itertools import combinations, permutations
from typing import Final

from tidegauge.model.kafka.conditions import is_down
from tidegauge.model.kafka.state import State
from tidegauge.model.language import Truth, any_of, none, situation


@situation(bound="replicas")
def two_replicas(state: State) -> bool:
    """There is a second replica."""
    return len(list(state.replicas)) > 1


@situation(bound="records")
def two_records(_state: State, *, records: int) -> bool:
    """There are two records for logs to disagree on."""
    return records > 1


@situation(bound="epochs")
def logs_conflict(state: State) -> Truth:
    """Two replicas hold different records at one offset."""
    logs = [state.replicas[replica].log for replica in state.replicas]
    return any_of(
        log.has(offset) & other_log.has(offset) & (log[offset].id != other_log[offset].id)
        for log, other_log in combinations(logs, 2)
        for offset in log.offsets
    )


@situation(bound="replicas")
def acknowledgement(state: State) -> Truth:
    """A record is acknowledged."""
    return any_of(state.acknowledged[record].is_some for record in state.acknowledged)


@situation(bound="epochs")
def leader_changes_after_commit(state: State) -> Truth:
    """The leader changes after a record is committed."""
    leader = state.quorum.leader
    replicas = state.replicas
    is_vacant = (leader == none) & any_of(replicas[replica].high_watermark > 0 for replica in replicas)
    # Followers learn the high watermark from the leader, so only a new leader can be behind another replica.
    return is_vacant | any_of(
        (leader == new) & ~any_of(is_down(state, new)) & (replicas[new].high_watermark < replicas[old].high_watermark)
        for new, old in permutations(replicas, 2)
    )


DIVERGENCE: Final = (two_replicas, two_records, logs_conflict)
FAILOVER: Final = (leader_changes_after_commit,)
LOSS: Final = (acknowledgement, *FAILOVER)
