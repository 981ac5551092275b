"""Words the steps of a trace in which a user's edited copy of the Kafka state machine differs from the original.

A report describes each step in a sentence, and users rarely write their own. An edited step that has the original's
effect gets the original's sentence, followed by what the edit does besides. For example: "This sets B's flushed to 1."
Any other step is described by all that it changes, and then by what the original would have left.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Final

from tidegauge.checker.base.text import listed
from tidegauge.checker.kafka.machine.comparison.actors import get_broker_names
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair
from tidegauge.checker.kafka.machine.harsher.undoing import find_written_step
from tidegauge.model.language.calls.roles import StepRole
from tidegauge.model.language.domains import Domain
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.messages.messages import networks
from tidegauge.model.language.protocol import Protocol, State, Step
from tidegauge.model.language.show import Change, differences, show_state

#: This is `Presentation.invariant_parts`. The checker's own definitions of these invariants are not plain Python.
INVARIANT_PARTS: Final = {
    "Durability": (
        "the leader {leader} has {record} at its acknowledged offset",
        "some replica has {record} at its acknowledged offset",
    ),
    "Agreement": ("{one} and {other} have the same record at offset {at}",),
    "LogStartInRange": (
        "replicas[{replica}].log_start <= replicas[{replica}].high_watermark <= len(replicas[{replica}].log)",
    ),
    "FlushedIsInLog": ("replicas[{replica}].flushed <= len(replicas[{replica}].log)",),
    "EnoughReplicasAssigned": ("the ISR member {replica} is assigned", "at least min ISR replicas are assigned"),
}


def describe_edited_step(
    pair: MachinePair, step: Step, before: State, after: State
) -> tuple[str, State | None, str] | None:
    """Describe a step of an edited action, unless it has a sentence in `describe`. This is `Presentation.edited_step`.

    Return three things: its actor, or "" for a fault; the state after the step, or None if the original's sentence
    does not fit; and the sentences on what that sentence leaves out.
    """
    # The pair has both protocols. A state is a tuple of integers (cells), and `shared_cells` are those that both have.
    copy = pair.copy
    action = copy.action_named.get(step.action)
    if not action and pair.declared_actors and (written_step := find_written_step(pair, step)):
        return next(iter(pair.participants(written_step)), ""), after, ""  # it has lost a message, and says so itself
    if not action or action.describe or action.name not in pair.edited_actions:
        return None
    original_after = pair.apply_original_step(step, before, after)  # None if the original has no such step
    if action._role is StepRole.TEAR:  # it is told as `lose_power`, which covers the original's variables
        original_after = after
    actor = "" if action._is_fault else next(iter(pair.participants(step)), "")
    if original_after == after:  # the original's sentence is true, and leaves out only the new variables
        without_additions = tuple(
            value if cell in pair.shared_cells else before[cell] for cell, value in enumerate(after)
        )
        return actor, after, describe_changes(pair, without_additions, after)

    sentences = describe_changes(pair, before, after)
    # The twin is the original's step with the same action and arguments.
    original_step = pair.twin(step)
    if original_after and original_step and evaluate(original_step.enabled, before):
        changes = differences(copy, after, original_after)
        phrases = [f"{_format_possessive(pair, change.path)} at {change.after}" for change in changes]
        sentences += f" The original would leave {listed(phrases)}."
    return actor, None, sentences


def name_participants(pair: MachinePair) -> dict[Domain, list[str]]:
    """Return `Presentation.participant_names`, so that a message's arrow meets the lanes `Consumer A` and `B`."""
    names: dict[Domain, list[str]] = {
        actor.key: actor.list_parties() for actor in pair.declared_actors.values() if actor.key
    }
    return names | {get_broker_names(pair.copy): pair.brokers}


def describe_changes(pair: MachinePair, before: State, after: State) -> str:
    """Return sentences such as " This sets B's flushed to 1.", each with a leading space."""
    copy = pair.copy
    sentences, changes = _describe_election(copy, after, differences(copy, before, after))
    phrases = [
        f"{_format_possessive(pair, change.path)} to {change.after}"
        for change in changes
        if change.path.split(".")[0] not in networks(copy.variables)  # a trace shows messages apart
    ]
    return f"{sentences} This sets {listed(phrases)}." if phrases else sentences


def _describe_election(copy: Protocol, after: State, changes: Sequence[Change]) -> tuple[str, Sequence[Change]]:
    """If the changes announce a leader for the next epoch, return a sentence for that, and the remaining changes.

    An election that differs from the original's in any of these values may be the bug, so it keeps all its changes.
    """
    epoch = next((change.before for change in changes if change.path == "next_epoch"), None)
    values = dict(show_state(copy, after))
    leader = values.get("quorum.leader")
    isr = values.get("quorum.isr")
    if epoch is None or leader == "none":
        return "", changes
    election = {
        "quorum.leader": leader,
        "quorum.isr": isr,
        "quorum.leader_epoch": epoch,
        f"requests[{epoch}].leader": leader,
        f"requests[{epoch}].isr": isr,
        "next_epoch": str(int(epoch) + 1),
    }
    if not election.items() <= values.items():
        return "", changes
    other_changes = [change for change in changes if change.path not in election]
    return f" {leader} is elected for epoch {epoch} with ISR {isr}.", other_changes


def _format_possessive(pair: MachinePair, path: str) -> str:
    """Return the variable of a broker or of a declared actor in words, such as `C's log` or `Consumer's position`."""
    match = re.fullmatch(r"(\w+)(?:\[(.*?)\])?\.(.*)", path)
    if match and (actor := pair.declared_actors.get(match[1])):
        return f"{actor.name_party(match[2])}'s {match[3]}"
    return re.sub(r"^replicas\[(\w+)\]\.", r"\1's ", path)
