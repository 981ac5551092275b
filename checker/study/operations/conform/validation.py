"""Compares how a consumer validates its position (KIP-320) in the model and in Kafka's SubscriptionState.

`tidegauge conform` tries every position, event and response within bounds, and gets Kafka's answers through `ask`. The
model's functions are wrapped in a tiny protocol with one action for each event, so that a question takes one step.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from itertools import product
from typing import Any, Final

from tidegauge.checker.study.operations.conform.comparison import Ask, Comparison, Question, differing
from tidegauge.model.kafka.epoch_cache import EpochEnd
from tidegauge.model.language import Option, Protocol, Range, Record, action, apply, protocol
from tidegauge.model.language.show import snapshot
from tidegauge.model.study.optional.clients import consumers

PROGRAM: Final = "Consumers"
EPOCHS: Final = 4
LOG_SIZE: Final = 4

_FIELDS: Final = ("offset", "epoch", "leader_epoch", "end_epoch", "end_offset")


# The actions call the model's own rules. A position is validated only if it and the leader both have an epoch.
@action
def assignment(state: Any) -> None:
    consumers.await_validation(state, consumers.with_both_epochs, is_assigned=True)


@action
def new_leader(state: Any) -> None:
    consumers.await_validation(state, consumers.with_both_epochs, is_assigned=False)


@action
def new_leader_during_reset(state: Any) -> None:
    state.phase = "resetting"
    new_leader.function(state)


@action
def response(state: Any, *, policy: str) -> None:
    consumers.complete_validation(state, EpochEnd(state.end_epoch, state.end_offset), consumers.is_defined, policy)


@action
def stale_response(state: Any) -> None:
    """The model has no responses in flight, so one that a leader change overtakes must have no effect."""
    state.phase = "validating"
    new_leader.function(state)


def compare(ask: Ask) -> Comparison:
    all_questions = list(questions())
    kafka_answers = zip(all_questions, ask(all_questions), strict=True)
    differences = tuple(
        difference for question, kafka in kafka_answers for difference in differing(question, kafka, [answer(question)])
    )
    positions = {(question["offset"], question["epoch"], question["leader_epoch"]) for question in all_questions}
    bounds = f"{EPOCHS} epochs, offsets 0 to {LOG_SIZE}"
    return Comparison("consumer", bounds, len(positions), "positions", len(all_questions), differences)


def questions() -> Iterator[Question]:
    """-1 is undefined. Only a position that awaits validation gets a response."""
    epochs = range(-1, EPOCHS)
    offsets = range(-1, LOG_SIZE + 1)
    for reset, offset, epoch, leader_epoch in product(("earliest", "latest", "none"), offsets[1:], epochs, epochs):
        position = {"program": PROGRAM, "reset": reset, "offset": offset, "epoch": epoch, "leader_epoch": leader_epoch}
        yield from ({**position, "event": event} for event in ("assignment", "new_leader", "new_leader_during_reset"))
        if min(epoch, leader_epoch) >= 0:
            for event, end_epoch, end_offset in product(("response", "stale_response"), epochs, offsets):
                yield {**position, "event": event, "end_epoch": end_epoch, "end_offset": end_offset}


def answer(question: Question) -> dict[str, Any]:
    """The model's phase and position after the event."""
    model = _build_protocol(question["reset"])
    step = next(step for step in model.steps if step.action == question["event"])
    # A state lists the protocol's variables in order. The two zeros are the initial phase and error.
    after = snapshot(model, apply(model, step, (*(question.get(name, -1) for name in _FIELDS), 0, 0)))
    if after.phase == "resetting":
        return {"phase": after.phase}
    epoch = after.position.epoch
    return {"phase": after.phase, "offset": after.position.offset, "epoch": -1 if epoch is None else epoch}


@cache
def _build_protocol(policy: str) -> Protocol:
    epoch = Option(Range(0, EPOCHS - 1))
    offset = Range(-1, LOG_SIZE)
    return protocol(
        "validation",
        variables={
            "position": Record(offset=offset, epoch=epoch),
            "leader_epoch": epoch,
            "end_epoch": Range(-1, EPOCHS - 1),
            "end_offset": offset,
            "phase": consumers.PHASE,
            "error": consumers.ERROR,
        },
        actions=[assignment, new_leader, new_leader_during_reset, response, stale_response],
        mechanisms={"policy": policy},
    )
