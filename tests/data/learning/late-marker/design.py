"""KIP-1228 and KAFKA-19999: one producer, two transactions, and markers that may be repeated at any time."""

from tidegauge.model.kafka import Feature
from tidegauge.model.kafka.rules import Replica, is_true_leader
from tidegauge.model.language import *

FEATURES = [Feature("marker_check", ["not-older", "newer", "answers-at-once", "appends-again"])]
Txn = Range(0, 1)


def holds(state, own, txn, marker):
    return own.log.any(lambda entry: (state.kind[entry.id].txn == txn) & (state.kind[entry.id].marker == marker))


@invariant
def marker_ends_its_own_transaction(state):
    """No marker of the first transaction follows a record of the second."""

    def kind(own, i):
        return state.kind[own.log[i].id]

    return all_of(
        ~(
            own.log.has(j)
            & (kind(own, i).txn == 1)
            & ~kind(own, i).marker
            & (kind(own, j).txn == 0)
            & kind(own, j).marker
        )
        for own in state.replicas.values()
        for i in own.log.offsets
        for j in own.log.offsets
        if i < j
    )


@invariant
def completed_has_its_marker(state):
    """The leader has the marker of a completed transaction."""
    return all_of(
        implies(state.completed & is_true_leader(state, r), holds(state, state.replicas[r], 0, True))
        for r in state.replicas
    )


def install(model):
    check, write = model.features.marker_check, model.get("write")

    @action
    def write_data(state, leader: Replica, *, records, min_insync, producer):
        require(state.completed | ~state.ending, state.next_record < records)
        state.kind[state.next_record] = record(txn=where(state.completed, 1, 0), marker=False)
        write(state, leader, records=records, min_insync=min_insync, producer=producer)

    @action
    def write_marker(state, leader: Replica, *, records, min_insync, producer):
        own = state.replicas[leader]
        repeated, reopened = holds(state, own, 0, True), holds(state, own, 1, False)
        require(
            state.next_record < records,
            {"not-older": True, "appends-again": ~reopened}.get(check, ~repeated & ~reopened),
        )
        state.ending = True
        state.kind[state.next_record] = record(txn=0, marker=True)
        write(state, leader, records=records, min_insync=min_insync, producer=producer)

    @action
    def complete(state):
        acknowledged = any_of(state.acknowledged[r].is_some & state.kind[r].marker for r in model.record)
        at_once = any_of((own.leader == r) & holds(state, own, 0, True) for r, own in state.replicas.items())
        require(~state.completed, acknowledged | (at_once & (check == "answers-at-once")))
        state.completed = True

    model.variables(kind=Map(model.record, Record(txn=Txn, marker=Bool())), ending=Bool(), completed=Bool())
    model.replace("write", write_data, write_marker)
    model.add(complete, marker_ends_its_own_transaction, completed_has_its_marker)
