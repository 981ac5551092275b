"""How a step of a copy differs from the original's, for its sentence and its picture."""

from __future__ import annotations

from tidegauge.checker._base.text import listed
from tidegauge.checker._kafka.machine.original import Pair
from tidegauge.model.language._internal.messages import networks
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.protocol import State, Step
from tidegauge.model.language.show import differences


def edited_step(pair: Pair, step: Step, before: State, after: State) -> tuple[str, State | None, str] | None:
    """As `Protocol._edited_step`."""
    copy, own = pair.copy, pair.copy.action_named.get(step.action)
    if not own or own.describe or own.name not in pair.edited:
        return None
    usual = pair.effect(step, before, after)
    unset = tuple(before[at] if usual is None or at not in pair.shared else value for at, value in enumerate(after))
    news = (each for each in differences(copy, unset, after) if each.path.split(".")[0] not in networks(copy.variables))
    sets = listed([f"{each.path}={each.after}" for each in news])
    leaves = listed([f"{e.path}={e.after} (not {e.before})" for e in differences(copy, usual or after, after)])
    further = (sets and f" It sets {sets}.") + (leaves and f" The edit leaves {leaves}.")
    fits = usual == after or ((twin := pair.twin(step)) and evaluate(twin.enabled, before))
    return "" if own._is_fault else next(iter(pair.parties(step)), ""), usual if fits else None, further
