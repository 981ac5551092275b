"""The consumer's validation: every position and response within bounds, in the model and in SubscriptionState."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from itertools import product
from typing import Any, Final

from tidegauge.checker._operations.conform.comparison import Ask, Comparison, Question, differing
from tidegauge.model.kafka._optional.clients import consumers
from tidegauge.model.kafka.epoch_cache import EpochEnd
from tidegauge.model.language import Option, Protocol, Range, Record, action, apply, protocol
from tidegauge.model.language.show import snapshot

PROGRAM: Final = "Consumers"
EPOCHS: Final = 4
LOG_SIZE: Final = 4

_FIELDS: Final = ("offset", "epoch", "leader_epoch", "end_epoch", "end_offset")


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
    asked = list(questions())
    answered = zip(asked, ask(asked), strict=True)
    differences = tuple(each for question, kafka in answered for each in differing(question, kafka, [answer(question)]))
    positions = {(each["offset"], each["epoch"], each["leader_epoch"]) for each in asked}
    bounds = f"{EPOCHS} epochs, offsets 0 to {LOG_SIZE}"
    return Comparison("consumer", bounds, len(positions), "positions", len(asked), differences)


def questions() -> Iterator[Question]:
    """-1 is undefined. Only a position that awaits validation gets a response."""
    epochs = range(-1, EPOCHS)
    offsets = range(-1, LOG_SIZE + 1)
    for reset, offset, epoch, known in product(("earliest", "latest", "none"), offsets[1:], epochs, epochs):
        given = {"program": PROGRAM, "reset": reset, "offset": offset, "epoch": epoch, "leader_epoch": known}
        yield from ({**given, "event": event} for event in ("assignment", "new_leader", "new_leader_during_reset"))
        if min(epoch, known) >= 0:
            for event, end_epoch, end_offset in product(("response", "stale_response"), epochs, offsets):
                yield {**given, "event": event, "end_epoch": end_epoch, "end_offset": end_offset}


def answer(question: Question) -> dict[str, Any]:
    """The model's phase and position after the event."""
    staged = _protocol(question["reset"])
    step = next(step for step in staged.steps if step.action == question["event"])
    after = snapshot(staged, apply(staged, step, (*(question.get(name, -1) for name in _FIELDS), 0, 0)))
    if after.phase == "resetting":
        return {"phase": after.phase}
    epoch = after.position.epoch
    return {"phase": after.phase, "offset": after.position.offset, "epoch": -1 if epoch is None else epoch}


@cache
def _protocol(policy: str) -> Protocol:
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
