"""Simple facts about the shape of every reachable state, of which other lemmas are made."""

from __future__ import annotations

from tidegauge.model.kafka.state import ReplicaState, State
from tidegauge.model.language import Truth, all_of, implies, lemma, none
from tidegauge.model.language.values.sizeless import for_each


def list_replicas(state: State) -> list[ReplicaState]:
    # `for_each` is a list comprehension that also works when the number of replicas is unknown.
    return for_each(state.replicas.__getitem__, state.replicas)


def is_latest_epoch(state: State) -> Truth:
    current_epoch = state.quorum.leader_epoch
    return all_of(
        state.next_epoch == current_epoch + 1,
        (
            implies(current_epoch == epoch, state.requests[epoch].leader == state.quorum.leader)
            for epoch in state.requests
        ),
        (implies(current_epoch < epoch, state.requests[epoch].leader == none) for epoch in state.requests),
    )


@lemma
def views_have_epochs(state: State) -> Truth:
    """A broker knows a leader exactly if it has adopted an epoch."""
    return all_of(broker.leader.is_some == broker.leader_epoch.is_some for broker in list_replicas(state))


@lemma
def views_match_requests(state: State) -> Truth:
    """A broker's leader is the one that the controller named for the broker's epoch."""
    return all_of(
        implies(broker.leader_epoch == epoch, broker.leader == state.requests[epoch].leader)
        for broker in list_replicas(state)
        for epoch in state.requests
    )


@lemma
def records_have_one_offset(state: State) -> Truth:
    """Every record in a log has been written, and all its copies are at the same offset."""
    logs = for_each(lambda own: own.log, list_replicas(state))
    return all_of(
        (implies(log.has(offset), log[offset].id < state.next_record) for log in logs for offset in log.offsets),
        (
            implies(log.has(low) & other.has(high), log[low].id != other[high].id)
            for log in logs
            for other in logs
            for low in log.offsets
            for high in log.offsets[low + 1 :]
        ),
    )
