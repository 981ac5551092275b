"""How a step of a copy differs from the original's, for its sentence and its picture.

A report tells an edited step by the original's sentence for it, and adds what the edit does besides. For example: "This
sets B's flushed to 1."
"""

from __future__ import annotations

import re

from tidegauge.checker._base.text import listed
from tidegauge.checker._kafka.machine.original import Pair
from tidegauge.model.language._internal.messages import networks
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.protocol import State, Step
from tidegauge.model.language.show import differences


def edited_step(pair: Pair, step: Step, before: State, after: State) -> tuple[str, State | None, str] | None:
    """Describe a step of an edited action, unless it has a sentence in `describe`. This is `Protocol._edited_step`.

    Return three things: its actor, or "" for a fault; the state after the original's step, or None if the original's
    sentence does not fit; and the sentences on what the edit does besides.
    """
    copy = pair.copy
    action = copy.action_named.get(step.action)
    if not action or action.describe or action.name not in pair.edited:
        return None
    usual = pair.effect(step, before, after)  # the state after the original's step, or None if there is no such step

    # It "sets" the variables that the original's step does not cover: the new ones, or all if there is no such step.
    # `unset` is the next state with those variables as they were.
    unset = tuple(before[at] if usual is None or at not in pair.shared else value for at, value in enumerate(after))
    sets = [
        f"{_owned(each.path)} to {each.after}"
        for each in differences(copy, unset, after)
        if each.path.split(".")[0] not in networks(copy.variables)  # a trace shows messages apart
    ]
    # It "leaves" another value than the original's step would.
    leaves = [f"{each.path}={each.after} (not {each.before})" for each in differences(copy, usual or after, after)]
    further = ""
    if sets:
        further += f" This sets {listed(sets)}."
    if leaves:
        further += f" But the edit leaves {listed(leaves)}."

    twin = pair.twin(step)
    # The original's sentence fits if its step has the same result, or could be taken here too.
    is_like_original = usual == after or (twin and evaluate(twin.enabled, before))
    actor = "" if action._is_fault else next(iter(pair.parties(step)), "")
    return actor, usual if is_like_original else None, further


def _owned(path: str) -> str:
    """Return a broker's variable in words, such as `C's log`."""
    return re.sub(r"^replicas\[(\w+)\]\.", r"\1's ", path)
