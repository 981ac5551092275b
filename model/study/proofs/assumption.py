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

from tidegauge.model.kafka.feature import Feature
from tidegauge.model.kafka.lemmas.crashes import one_candidate_is_intact, stopped_brokers_are_recovering
from tidegauge.model.kafka.properties import describe_crash_limit
from tidegauge.model.kafka.state import Replica, State
from tidegauge.model.language import Enum, Set, Truth, all_of, any_of, lemma
from tidegauge.model.study.extension.assembly import Model
from tidegauge.model.study.extension.context import features
from tidegauge.model.study.extension.features import CRASHING, Features
from tidegauge.model.study.extension.rejoining import end_steps_with
from tidegauge.model.study.roles.assumption import (
    CLAUSES,
    are_few_recovering,
    clauses_text,
    has_enough,
    note_rejoined,
)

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
    return describe_crash_limit(min_insync)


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
    model.variables(recovering=Set(model.replica))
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
