"""KIP-207: a new leader answers ListOffsets only once its high watermark has reached its own epoch."""

from tidegauge.model.kafka import Replica
from tidegauge.model.language import Bool, Option, action, invariant, require


@action
def list_offsets(state, leader: Replica):
    own = state.replicas[leader]
    require(own.up, own.leader == leader, own.leader_epoch >= state.client_epoch, ~state.answered)
    require(own.high_watermark >= own.epoch_start)
    state.answer = own.high_watermark
    state.client_epoch = own.leader_epoch
    state.answered = True


@action
def take_answer(state):
    require(state.answered)
    state.previous = state.latest
    state.latest = state.answer
    state.answered = False


@invariant
def offsets_never_fall(state):
    return state.previous <= state.latest


def install(model):
    model.variables(
        answer=model.offset,
        latest=model.offset,
        previous=model.offset,
        answered=Bool(),
        client_epoch=Option(model.epoch),
    )
    model.add(list_offsets, take_answer, offsets_never_fall)
