"""Lets a spec assume that fewer than min ISR brokers have crashed and not yet rejoined the ISR.

No protocol keeps a record whose every copy is destroyed. With min ISR 2, a record may be only on A and B. So once A has
crashed, the assumption forbids B to crash until A is back in the ISR. Meanwhile A is in `state.recovering`. Every
verdict that depends on this says so. A spec has three ways to switch it on:

    unclean_stops=below-min-isr    Only crashes are limited. The first lemma applies, and with an ELR the second.
    assumption=careful-operation   Operators are limited too: they force no unclean election, for example, and leave
                                   enough replicas when they reassign or change min ISR. The last two lemmas apply.
    assumption=watched             Nothing is limited, but `state.broken` names the first of those `CLAUSES` to fail.

The actions in `roles/` enforce the limits. This file adds the settings, the variables and the helper invariants
(lemmas). Each pair of lemmas shows that the ISR or the eligible leader replicas (ELR) include a broker that is not
recovering. The second pair uses the current min ISR, and leaves out replicas that a reassignment has removed.
"""

from __future__ import annotations

import functools
from typing import Final

from tidegauge.model.kafka.core.state import Replica, State
from tidegauge.model.kafka.extension.assembly import Model
from tidegauge.model.kafka.extension.context import features
from tidegauge.model.kafka.extension.features import CRASHING, Feature, Features
from tidegauge.model.kafka.extension.rejoining import end_steps_with
from tidegauge.model.kafka.roles.assumption import (
    CLAUSES,
    are_few_recovering,
    clauses_text,
    has_enough,
    note_rejoined,
)
from tidegauge.model.kafka.roles.checks import electable
from tidegauge.model.language import Enum, Set, Truth, all_of, any_of, lemma, minimum
from tidegauge.model.language.internal.sizeless import key_count

#: The features that switch it on.
ASSUMED: Final = {"unclean_stops": "below-min-isr"}

# Each has a name, its choices with the default first, a description, and the settings that the other choices need.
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
        return clauses_text(features)
    if features.unclean_stops == "any":
        return ""
    # In a proof for all sizes, the bound is symbolic and the comparison is no bool.
    if (min_insync == 1) is True:
        return "no broker stops uncleanly (min.insync.replicas is 1)"
    return "fewer than min.insync.replicas brokers have stopped uncleanly and not yet rejoined the ISR"


@lemma
def stopped_brokers_are_recovering(state: State, *, min_insync: int) -> Truth:
    """Every broker that is down after an unclean stop is recovering, and fewer than min.insync.replicas are."""

    def is_counted(replica: Replica) -> Truth:
        own = state.replicas[replica]
        # Only with `restart=as-stopped` does a broker have the flag `clean`, for being down after a clean shutdown.
        return any_of(own.up, state.recovering.has(replica), own.clean if features.restart == "as-stopped" else False)

    return all_of(state.recovering.size < min_insync, all_of(is_counted(replica) for replica in state.replicas))


@lemma
def one_candidate_is_intact(state: State, *, min_insync: int) -> Truth:
    """The ISR, the ELR and the recovering brokers together have min.insync.replicas members, so the ISR or the ELR has
    one that is not recovering."""
    return electable(state).union(state.recovering).size >= minimum(min_insync, key_count(state.replicas))


@lemma
def few_brokers_are_recovering(state: State) -> Truth:
    """Every broker that is down after an unclean stop is recovering, and fewer than min ISR assigned ones are."""

    def is_counted(replica: Replica) -> Truth:
        own = state.replicas[replica]
        # This is the same test as above, except that it also uses a flag `clean` that a user's extension has added.
        return any_of(own.up, state.recovering.has(replica), own.clean if features.has_clean_mark else False)

    return all_of(are_few_recovering(state), all_of(is_counted(replica) for replica in state.replicas))


@lemma
def one_assigned_candidate_is_intact(state: State) -> Truth:
    """The ISR, the ELR and the recovering brokers together have min ISR assigned members, so the ISR or the ELR has one
    that is not recovering."""
    return has_enough(state)


def install(model: Model) -> None:
    if model.features.unclean_stops == "any" and model.features.assumption == "none":
        return
    model._assumes = assumption(model.features, model.bounds.min_insync)
    meaning = "History: the brokers that have stopped uncleanly and not yet rejoined the ISR."
    model.variables(recovering=(Set(model.replica), meaning))
    if model.features.assumption == "watched":
        # Nothing is enforced in this case, so the lemmas would be false.
        model.variables(broken=(Enum("Clause", ("none", *CLAUSES)), "History: the first clause that was broken."))
    elif model.features.assumption == "careful-operation":
        model.add(few_brokers_are_recovering, one_assigned_candidate_is_intact)
    else:
        model.add(stopped_brokers_are_recovering)
        if model.features.has_eligible_replicas:
            model.add(one_candidate_is_intact)
    # Any step may end a broker's recovery. So once all actions are added, each is extended to update `recovering`.
    model.deferred.append(functools.partial(end_steps_with, model, note_rejoined))
