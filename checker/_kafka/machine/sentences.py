"""Words the steps of a trace in which a user's edited copy of the Kafka state machine differs from the original.

A report describes each step in a sentence, and users rarely write their own. So an edited step gets the shipped
original's sentence, followed by what the edit does besides. For example: "This sets B's flushed to 1."
"""

from __future__ import annotations

import re

from tidegauge.checker._base.text import listed
from tidegauge.checker._kafka.machine.original import MachinePair
from tidegauge.model.language._internal.messages import networks
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.protocol import State, Step
from tidegauge.model.language.show import differences


def describe_edited_step(
    pair: MachinePair, step: Step, before: State, after: State
) -> tuple[str, State | None, str] | None:
    """Describe a step of an edited action, unless it has a sentence in `describe`. This is `Protocol._edited_step`.

    Return three things: its actor, or "" for a fault; the state after the original's step, or None if the original's
    sentence does not fit; and the sentences on what the edit does besides.
    """
    # The pair has both protocols. A state is a tuple of integers (cells), and `shared_cells` are those that both have.
    copy = pair.copy
    action = copy.action_named.get(step.action)
    if not action or action.describe or action.name not in pair.edited_actions:
        return None
    original_after = pair.apply_original_step(step, before, after)  # None if the original has no such step

    # The edit "sets" the variables that the original's step does not cover: the new ones, or all if there is no such
    # step. `without_additions` is the next state with those variables as they were.
    without_additions = tuple(
        before[cell] if original_after is None or cell not in pair.shared_cells else value
        for cell, value in enumerate(after)
    )
    set_phrases = [
        f"{_format_possessive(change.path)} to {change.after}"
        for change in differences(copy, without_additions, after)
        if change.path.split(".")[0] not in networks(copy.variables)  # a trace shows messages apart
    ]
    # It "leaves" another value than the original's step would.
    leave_phrases = [
        f"{change.path}={change.after} (not {change.before})"
        for change in differences(copy, original_after or after, after)
    ]
    extra_sentences = ""
    if set_phrases:
        extra_sentences += f" This sets {listed(set_phrases)}."
    if leave_phrases:
        extra_sentences += f" But the edit leaves {listed(leave_phrases)}."

    # The twin is the original's step with the same action and arguments.
    original_step = pair.twin(step)
    # The original's sentence fits if its step has the same result, or could be taken here too.
    is_like_original = original_after == after or (original_step and evaluate(original_step.enabled, before))
    actor = "" if action._is_fault else next(iter(pair.participants(step)), "")
    return actor, original_after if is_like_original else None, extra_sentences


def _format_possessive(path: str) -> str:
    """Return a broker's variable in words, such as `C's log`."""
    return re.sub(r"^replicas\[(\w+)\]\.", r"\1's ", path)
