"""The assumption on unclean stops. No protocol keeps a record whose every copy is destroyed, so `Durability` needs one.

It is a guard in `failures.limit_unclean_stops`, and so allows less than Kafka does. Every verdict that depends on it
names it.
"""

from __future__ import annotations

import functools
from dataclasses import replace
from typing import Any, Final

from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._extension.context import features
from tidegauge.model.kafka._extension.features import CRASHING, Feature, Features
from tidegauge.model.kafka._proofs import careful
from tidegauge.model.kafka._protocol.checks import electable
from tidegauge.model.kafka.core.state import Replica, State
from tidegauge.model.language import Set, SetValue, Truth, all_of, any_of, copy_of, lemma, minimum
from tidegauge.model.language._internal.sizeless import key_count
from tidegauge.model.language.marks import ActionFunction

#: The features that switch it on.
ASSUMED: Final = {"unclean_stops": "below-min-isr"}

FEATURES: Final = (
    Feature(
        "unclean_stops",
        ("any", *ASSUMED.values()),
        "whether to assume that fewer than min ISR brokers have stopped uncleanly and not yet rejoined the ISR",
        CRASHING,
    ),
    Feature(
        "assumption",
        ("none", "careful-operation", "watched"),
        "whether to assume careful operation, or only to record in `broken` the first clause that a run breaks",
        ("unclean_stops=any with election=last-known with crash=power with isr_messages=separate",),
    ),
)


def assumption(features: Features, min_insync: int) -> str:
    """Completes "assuming that …"; empty if nothing is assumed."""
    if features.assumption == "careful-operation":
        return careful.text(features)
    if features.unclean_stops == "any":
        return ""
    if (min_insync == 1) is True:
        return "no broker stops uncleanly (min.insync.replicas is 1)"
    return "fewer than min.insync.replicas brokers have stopped uncleanly and not yet rejoined the ISR"


def _settled(state: State) -> SetValue:
    """Under careful operation, a broker that is no longer assigned need not rejoin."""
    quorum = state.quorum
    return quorum.isr.union(quorum.removed) if features.assumption != "none" and features.has_removals else quorum.isr


def _noting_rejoined(action: ActionFunction) -> ActionFunction:
    """Every action is watched, since a missed return would forbid more crashes than the assumption says."""

    @functools.wraps(action.function)
    def note_rejoined(state: State, *parameters: Any, **rules: Any) -> Any:
        """A broker has rejoined once it is up and in the controller's ISR, even in the step in which it stopped."""
        was_in, was_recovering = copy_of(_settled(state)), copy_of(state.recovering)
        was_down = state.recovering.filter(lambda each: ~state.replicas[each].up)
        result = action.function(state, *parameters, **rules)
        running = _settled(state).filter(lambda each: state.replicas[each].up)
        # Stated as changes, so that a step that makes none of them does not touch the variable.
        bounced = running.intersection(state.recovering.minus(was_recovering))
        still = state.recovering.minus(running.minus(was_in)).minus(running.intersection(was_down))
        state.recovering = still.minus(bounced)
        return result

    return replace(action, function=note_rejoined)


@lemma
def stopped_brokers_are_recovering(state: State, *, min_insync: int) -> Truth:
    """Every broker that is down after an unclean stop is recovering, and fewer than min.insync.replicas are."""

    def is_counted(replica: Replica) -> Truth:
        own = state.replicas[replica]
        return any_of(own.up, state.recovering.has(replica), own.clean if features.restart == "as-stopped" else False)

    return all_of(state.recovering.size < min_insync, all_of(is_counted(replica) for replica in state.replicas))


@lemma
def one_candidate_is_intact(state: State, *, min_insync: int) -> Truth:
    """The ISR, the ELR and the recovering brokers together have min.insync.replicas members, so the ISR or the ELR has
    one that is not recovering."""
    return electable(state).union(state.recovering).size >= minimum(min_insync, key_count(state.replicas))


def install(model: Model) -> None:
    if model.features.unclean_stops == "any" and model.features.assumption == "none":
        return
    model._assumes = assumption(model.features, model.bounds.min_insync)
    meaning = "History: the brokers that have stopped uncleanly and not yet rejoined the ISR."
    model.variables(recovering=(Set(model.replica), meaning))
    if model.features.assumption != "none":
        careful.install(model)
    else:
        model.add(stopped_brokers_are_recovering, *[one_candidate_is_intact] * model.features.has_eligible_replicas)

    def watch_every_step() -> None:
        model.parts[:] = (_noting_rejoined(each) if isinstance(each, ActionFunction) else each for each in model.parts)

    model.deferred.append(watch_every_step)
