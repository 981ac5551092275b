"""Shows how a lost message has cut a step of a counterexample. No verdict depends on this file."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import Final

from tidegauge.checker.kafka.machine.comparison.pair import MachinePair
from tidegauge.checker.kafka.machine.comparison.source_diff import SourceDiff
from tidegauge.checker.kafka.machine.harsher.lost_messages import Cut, Loss, analyse_losses
from tidegauge.checker.kafka.machine.harsher.undoing import find_written_step
from tidegauge.checker.kafka.machine.loading.sentences import describe_changes
from tidegauge.checker.kafka.machine.originals.description import CONTROLLER
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.calls.roles import get_written_name
from tidegauge.model.language.calls.wording import name_step
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.messages.network import CutStep, Dropped
from tidegauge.model.language.protocol import State, Step
from tidegauge.model.language.sequence_diagram import Message, Note

_CAUSES: Final = {
    Loss.UNANSWERED: "gets no answer",
    Loss.REQUEST: "loses its request",
    Loss.RESPONSE: "loses its response",
    Loss.UNDELIVERED: "takes effect in the controller alone",
}
_SENTENCES: Final = {
    Loss.UNANSWERED: "{caller} asks {partner} in {action}, but gets no answer.",
    Loss.REQUEST: "{caller} asks {partner} in {action}, but the request is lost.",
    Loss.RESPONSE: "{partner} handles {caller}'s {action}, but the response is lost.",
    Loss.UNDELIVERED: "{action} takes effect in the controller alone, since a message is lost.",
}
_ADVICE: Final = (
    "A step has one request, and its lines count in their order. If you meant a second request, move that to an action "
    "of its own, and keep what the two share in a variable of the actor."
)


def describe_cut(pair: MachinePair, taken_step: Step, before: State, after: State) -> CutStep | None:
    """Return the sentence and the arrows of a step that has lost a message. This is `Presentation.cut_step`."""
    if not (loss := _find_loss(taken_step)) or not (step := find_written_step(pair, taken_step)):
        return None
    losses = analyse_losses(pair)
    ends = losses.parties.find_ends(step)
    assert ends is not None
    caller, partner = ends
    action = get_written_name(step.action)
    names = {CONTROLLER: "the controller"}
    sentence = _SENTENCES[loss].format(
        caller=names.get(caller, caller), partner=names.get(partner, partner), action=action
    )
    sentence = re.sub("^the ", "The ", sentence)
    effects = describe_changes(pair, before, after)

    request = Message(caller, partner, action)
    drawing: list[Message | Note]
    if loss is Loss.RESPONSE or (loss is Loss.UNDELIVERED and partner == CONTROLLER):
        response = Message(partner, caller, f"response to {action}", is_answer=True)
        drawing = [request, Note((partner,), effects.strip()), Dropped((partner,), "the response is lost", response)]
    else:
        drawing = [Note((caller,), effects.strip()), Dropped((caller,), f"{action}: the message is lost", request)]
    lost_places = (place for mark, place in _mark_lines(losses.get_cuts(step)[loss], before) if mark != "ran")
    return CutStep(sentence + effects, tuple(part for part in drawing if part.text), next(lost_places, None))


def quote_cuts(
    pair: MachinePair, source_diff: SourceDiff, steps: Sequence[Step], states: Sequence[State]
) -> dict[int, list[str]]:
    """Return for each cut step a sentence, and its assignments with a mark on those that ran. Advice ends the last."""
    losses = analyse_losses(pair)
    quotes: dict[int, list[str]] = {}
    for number, (taken_step, state) in enumerate(zip(steps, states, strict=False), start=1):
        if (loss := _find_loss(taken_step)) and (step := find_written_step(pair, taken_step)):
            opening = f"In step {number}, {name_step(pair.copy, step)} {_CAUSES[loss]}"
            marks = dict.fromkeys(_mark_lines(losses.get_cuts(step)[loss], state))
            lines = [f"  {mark:4} {place.line}: {source_diff.format_statement(place)}" for mark, place in marks]
            is_repeated = any(quote[1:] == lines for quote in quotes.values())
            quotes[number] = [f"{opening} in the same way."] if is_repeated else [f"{opening}:", *lines]
    if quotes:
        quotes[max(quotes)].append(_ADVICE)
    return quotes


def _find_loss(step: Step) -> Loss | None:
    return next((loss for loss in Loss if step.action.endswith(loss)), None)


def _mark_lines(cut: Cut, state: State) -> Iterator[tuple[str, SourceLocation]]:
    reached = ((change.place, kept) for change, kept in cut.assignments if evaluate(change.condition, state))
    for place, changes in groupby(reached, lambda change: change[0]):
        effects = [evaluate(takes_effect, state) for _, takes_effect in changes]
        mark = "ran" if all(effects) else "lost"
        if any(effects) and not all(effects):
            mark = "part"
        if place and not place.is_ours:
            yield mark, place
