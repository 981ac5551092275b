"""KIP-1228 and KAFKA-19999: a producer runs two transactions, and the marker of the first may be sent again."""

from itertools import combinations

from tidegauge.model.kafka import Feature, write_record
from tidegauge.model.kafka.rules import Replica, is_true_leader
from tidegauge.model.language import Enum, Map, action, all_of, any_of, implies, invariant, lemma, require, where

FEATURES = [Feature("late_marker", ["appended", "refused"])]

Kind = Enum("Kind", ("first", "marker", "second"))
Phase = Enum("Phase", ("open", "ending", "completed"))


def has(state, replica, kind):
    return state.replicas[replica].log.any(lambda entry: state.kind[entry.id] == kind)


@action(describe=lambda _before, _after, leader: f"{leader} appends a record of the open transaction.")
def write_data(state, leader: Replica):
    require(state.phase != "ending")
    written = write_record(state, leader)
    state.kind[written] = where(state.phase == "open", Kind["first"], "second")


@action(describe=lambda _before, _after, leader: f"{leader} appends the marker of the first transaction.")
def write_marker(state, leader: Replica, *, refuses):
    if refuses:
        require(~has(state, leader, "second"))
    written = write_record(state, leader)
    state.kind[written] = "marker"
    state.phase = where(state.phase == "open", "ending", state.phase)


def marker_is_acknowledged(state):
    return any_of(state.acknowledged[each].is_some & (state.kind[each] == "marker") for each in state.kind)


@action(describe=lambda _before, _after: "The coordinator completes the first transaction.")
def complete(state):
    require(state.phase == "ending", marker_is_acknowledged(state))
    state.phase = "completed"


@invariant
def marker_ends_its_own_transaction(state):
    """No marker of the first transaction follows a record of the second."""
    return all_of(
        implies(
            own.log.has(later) & (state.kind[own.log[later].id] == "marker"), state.kind[own.log[at].id] != "second"
        )
        for own in state.replicas.values()
        for at, later in combinations(own.log.offsets, 2)
    )


@invariant
def completed_has_its_marker(state):
    """Once the first transaction is completed, the leader has its marker."""
    return all_of(
        implies((state.phase == "completed") & is_true_leader(state, replica), has(state, replica, "marker"))
        for replica in state.replicas
    )


@lemma
def completed_is_acknowledged(state):
    """A completed transaction has an acknowledged marker."""
    return implies(state.phase == "completed", marker_is_acknowledged(state))


@lemma
def unwritten_records_have_no_kind(state):
    return all_of(implies(each >= state.next_record, state.kind[each] == "first") for each in state.kind)


def install(model):
    model.variables(kind=(Map(model.record, Kind), "What each record is."), phase=(Phase, "The first transaction."))
    model.provide(refuses=model.features.late_marker == "refused")
    model.replace("write", write_data, write_marker)
    model.add(complete, marker_ends_its_own_transaction, completed_has_its_marker)
    model.add(completed_is_acknowledged, unwritten_records_have_no_kind)
