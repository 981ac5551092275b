"""Shows how a lost message has cut a step of a counterexample. No verdict depends on this file."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import Final

from tidegauge.checker._kafka.machine.lost_messages import Cut, Loss, LostMessages
from tidegauge.checker._kafka.machine.original import MachinePair
from tidegauge.checker._kafka.machine.source_diff import SourceDiff
from tidegauge.checker._kafka.machine.undoing import find_written_step
from tidegauge.model.language._calls.wording import name_step
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.protocol import State, Step

_CAUSES: Final = {
    Loss.UNANSWERED: "gets no answer",
    Loss.REQUEST: "loses its request",
    Loss.RESPONSE: "loses its response",
    Loss.UNDELIVERED: "takes effect in the controller alone",
}
_ADVICE: Final = (
    "A step has one request, and its lines count in their order. If you meant a second request, move that to an action "
    "of its own, and keep what the two share in a variable of the actor."
)


def quote_cuts(
    pair: MachinePair, source_diff: SourceDiff, steps: Sequence[Step], states: Sequence[State]
) -> dict[int, list[str]]:
    """Return for each cut step a sentence, and its assignments with a mark on those that ran. Advice ends the last."""
    losses = LostMessages(pair)
    quotes = {}
    for number, (taken_step, state) in enumerate(zip(steps, states, strict=False), start=1):
        step = find_written_step(pair, taken_step)
        for loss in (loss for loss in Loss if taken_step.action.endswith(loss)):
            assert step is not None
            opening = f"In step {number}, {name_step(pair.copy, step)} {_CAUSES[loss]}:"
            quotes[number] = [opening, *dict.fromkeys(_mark_lines(losses.get_cuts(step)[loss], source_diff, state))]
    if quotes:
        quotes[max(quotes)].append(_ADVICE)
    return quotes


def _mark_lines(cut: Cut, source_diff: SourceDiff, state: State) -> Iterator[str]:
    reached = ((change.place, kept) for change, kept in cut.assignments if evaluate(change.condition, state))
    for place, changes in groupby(reached, lambda change: change[0]):
        effects = [evaluate(takes_effect, state) for _, takes_effect in changes]
        mark = "ran " if all(effects) else "lost"
        if any(effects) and not all(effects):
            mark = "part"
        if place and not place.is_ours:
            yield f"  {mark} {place.line}: {source_diff.format_statement(place)}"
