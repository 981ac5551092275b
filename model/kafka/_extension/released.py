"""Keeps users' code working that calls Kafka's actions as earlier releases of tidegauge defined them.

Suppose that an old plugin imports `send_fetch` and calls `send_fetch(state, …, positions=mine)`. Today's function would
break that call in two ways:

1. It has no keyword `positions`, since actions now look up their rules (replaceable functions) themselves. The wrapper
   `takes` accepts the keyword, and `with passing({"positions": mine})` makes the lookup find `mine`.
2. It may send several records, if the spec says `response_records="several"`. That feature used to extend only the
   model's copy of the action, while users imported the basic version. So the wrapper `as_imported` makes the action see
   "one". It passes changed features under the key `SELECTED`, where `selected()` finds them.

`tidegauge.compat` serves the plugin's import with `as_imported`, which applies both wrappers. The model gets its own
actions from `with_keywords`, which adds the keywords but leaves the features in force.

Two smaller cases stand apart: `adopt_variables` is for plugins that declare Kafka's variables themselves, and
`excusing_deleted` makes a second version of an invariant, for models with retention or compaction.
"""

from __future__ import annotations

import functools
import inspect
import sys
from collections.abc import Callable, Collection
from dataclasses import replace
from typing import Any, Final

from tidegauge.model.errors import ModelError, nearest
from tidegauge.model.kafka._extension.context import SELECTED, Selected, passing, selected
from tidegauge.model.language._internal.draft import draft_of
from tidegauge.model.language._internal.source_location import in_user_code
from tidegauge.model.language.marks import ActionFunction, Function, PredicateFunction

# Each key lists old keywords, and its value lists the actions that took them.
_ACTIONS_BY_KEYWORDS: Final = {
    "membership": """fence fence_outsider controller_alters_isr controller_expands_isr leader_learns_isr begin_shutdown
        controller_refuses_isr controller_accepts_late_copy remove_offline_follower""",
    "epochs": "repeat_election",
    "epochs membership": "controller_shrinks_isr fence_member controller_shrinks_isr_in_new_epoch",
    "epochs succession": "depose_offline_leader",
    "epochs membership brokers": "elect_from_isr elect_any elect_eligible restart_in_new_epoch",
    "epochs membership succession": """fence_leader fence_leader_and_elect elect_preferred elect_by_hand
        elect_when_possible begin_shutdown_and_elect begin_shutdown_of_last_leader remove_offline_leader""",
    "epochs membership brokers succession": "unfence_and_elect unfence_and_elect_another register_uncleanly_and_elect",
    "brokers": "restart_unnoticed restart_after_fencing restart_uncleanly register register_cleanly delete_log",
    "brokers succession": "unfence",
    "brokers membership succession": "register_uncleanly",
    "brokers epoch_cache positions": "become_leader",
    "records min_insync producer epoch_cache": "write",
    "caught_up commitment min_insync producer": "advance_high_watermark",
    "caught_up membership": "leader_shrinks_isr propose_shrink propose_shrink_of_several",
    "caught_up isr_expansion membership": "leader_expands_isr propose_expansion",
    "membership positions": "leader_replays_partition",
    "truncation truncation_fencing": "become_follower",
    "truncation": "truncate",
    "brokers truncation_policy asks deposed": "follow",
    "truncation_policy truncation_fencing": "ask_and_truncate",
    "caught_up": "replicate",
    "fetch_fencing": "fetch_out_of_range",
    "fetch_fencing positions": "fetch_nothing",
    "fetch_fencing positions epoch_cache": "fetch_record",
    "fetch_fencing truncation_policy": "stall_fetch",
    "fetch_fencing truncation_policy positions": "fetch_nothing_if_matching fetch_unanswered send_fetch",
    "fetch_fencing truncation_policy positions epoch_cache": "fetch_record_if_matching",
    "fetch_fencing truncation_policy diverging": "fetch_diverging send_diverging_fetch",
    "epoch_cache": "receive_record",
    "truncation_policy": "receive_divergence delay_fetch delay_further_fetch late_fetch_arrives further_fetch_arrives",
    "recovery checkpoint": "crash",
    "recovery flushing checkpoint": "lose_power",
    "checkpoint": "stop stop_unannounced fail_directory",
    "epochs membership removed": "remove_replica cancel_reassignment",
    "epochs membership succession removed": "complete_reassignment remove_replica_and_elect",
    "late_deletion brokers membership succession": "assign_replica",
    "epochs late_deletion brokers membership succession": "assign_replica_and_elect",
}
_KEYWORDS: Final = {name: key.split() for key, names in _ACTIONS_BY_KEYWORDS.items() for name in names.split()}


#: The features that an imported action must ignore, as `"actions": (feature, *extending choices, basic choice)`. So if
#: `truncates` is "by-asking" or "on-fetch", an imported `replicate` sees "lazily".
_PATCHED: Final[dict[str, tuple[Any, ...]]] = {
    "controller_alters_isr controller_expands_isr": ("has_isr_responses", True, False),
    "controller_shrinks_isr_in_new_epoch": ("has_isr_responses", True, False),
    "leader_learns_isr leader_replays_partition": ("isr_messages", "separate", "merged"),
    "propose_expansion": ("fetch_requests", "may-be-late", "arrive"),
    "follow": ("empty_epoch", "kept", "dropped"),
    "replicate": ("truncates", "by-asking", "on-fetch", "lazily"),
    "send_fetch receive_record": ("response_records", "several", "one"),
    "remove_replica": ("reassignment_completes", "all-in-sync", "added-in-sync"),
    "delete_log stop": ("checkpoint", "periodic", "exact"),
    "crash flush": ("page_cache", "survives", "lost-or-flushed"),
    "send_fetch send_diverging_fetch fetch_diverging": ("checks_log_start", True, False),
    "late_fetch_arrives further_fetch_arrives": ("checks_log_start", True, False),
    # When imported, these do not check the spec's assumption about faults and operators.
    """assign_replica assign_replica_and_elect remove_replica remove_replica_and_elect cancel_reassignment
    complete_reassignment set_min_insync trim_elr switch_elr elect_by_hand drop_directory keep_offline_leader
    fence_kept_leader""": ("has_clauses", True, False),
}
_PATCHES: Final = [(name, *patch) for names, patch in _PATCHED.items() for name in names.split()]

#: State variables, each with the feature flag that makes Kafka's actions use it.
_FLAGS: Final = {
    "quorum.fenced": "has_fencing",
    "quorum.shutting_down": "has_shutdowns",
    "quorum.removed": "has_removals",
    "quorum.eligible": "has_elr",
    "replicas.up": "has_crashes",
    "replicas.clean": "has_clean_mark",
    "replicas.proposal": "has_proposals",
    "replicas.idle": "has_idle_fetchers",
    "replicas.flushed": "has_flushed_offset",
}


def adopt_variables(features: Selected, custom: Collection[str]) -> None:
    """Turn on the flag of each of Kafka's variables that a user's plugin has declared itself, as listed in `custom`.

    Old actions used such a variable whoever declared it, so a plugin may rely on imported actions to maintain it.
    """
    vars(features).update({flag: True for path, flag in _FLAGS.items() if path in custom})


def _find_plain_choices(name: str, features: Selected) -> dict[str, object]:
    """Return the choices to override so that the action does no more than its imported form."""
    return {
        key: plain
        for action_name, key, *patched, plain in _PATCHES
        if action_name == name and getattr(features, key) in patched
    }


def with_keywords(action: ActionFunction, features: Selected) -> ActionFunction:
    """Return the action with its old keywords. If no feature extends it, this is the object that users import."""
    name = action.function.__name__
    # If no feature extends the action, make the same cached call as `tidegauge.compat`. Old code that compares a part
    # of the model with an imported action then still finds the same object.
    if not _find_plain_choices(name, features):
        return as_imported(action, features.controller if name in ("begin_shutdown", "stop") else "")
    # The model needs the extended behaviour, so only add keywords. Two actions take other keywords when extended.
    takes_positions = name in ("leader_learns_isr", "leader_replays_partition")
    return replace(
        action, function=takes(*(["positions"] if takes_positions else _KEYWORDS.get(name, ())))(action.function)
    )


@functools.cache
def as_imported(action: ActionFunction, controller: str) -> ActionFunction:
    """Return the basic version of the action, with its old keywords. The cache gives all callers the same object.

    Each kind of controller used to have its own shutdown actions. So a `controller` such as "kraft" pins that feature
    during the call, and "" leaves it as the spec has it.
    """
    name = action.function.__name__

    @functools.wraps(action.function)
    def imported(*arguments: Any, **parameters: Any) -> Any:
        features = selected()
        overrides = _find_plain_choices(name, features) | (
            {} if controller in ("", features.controller) else {"controller": controller}
        )
        with passing({SELECTED: features.changed(overrides)} if overrides else {}):
            return action.function(*arguments, **parameters)

    # Skip the wrapper if it could never have anything to override.
    function = imported if controller or any(patch[0] == name for patch in _PATCHES) else action.function
    return replace(action, function=takes(*_KEYWORDS.get(name, ()))(function))


def takes(*keywords: str) -> Callable[[Function], Function]:
    """Return a decorator that adds these keywords to a function's signature.

    A caller may pass them, or any other rule of the model, to override that rule during the call.
    """

    def mark(function: Function) -> Function:
        parameters = inspect.signature(function).parameters

        def passes(*arguments: Any, **rules: Any) -> Any:
            # Refuse a keyword that names neither a parameter nor a rule of the model (`draft.mechanisms`).
            draft = draft_of(function.__name__)
            for name in rules.keys() - {*parameters, *keywords} - draft.mechanisms.keys():
                what = f"{function.__name__} takes no rule {name!r}"
                where = in_user_code(sys._getframe(1))
                raise ModelError(what, where=where, instead=nearest(name, keywords))
            # An assignment that is overwritten before anything reads it is normally reported. Allow that across both
            # ends of the call, so that the action and its caller may overwrite each other's values.
            draft.allow_overwriting()
            with passing({name: rule for name, rule in rules.items() if name not in parameters}):
                result = function(*arguments, **{name: rule for name, rule in rules.items() if name in parameters})
            draft.allow_overwriting()
            return result

        return requesting(function, passes, *keywords)

    return mark


def excusing_deleted(stated: PredicateFunction, formula: Function, may_lack: Function) -> PredicateFunction:
    """Return a version of the invariant `stated` in which records that were deleted on purpose do not count as lost.

    `stated` gives the name and the description. `formula` is the function to run, which is normally the invariant
    itself. With `excuses_deleted` on, its tests of a log consult two rules: `is_stored` says whether an offset has
    its record, and `_may_lack` whether the replica is excused for missing one. `may_lack` is the default of the latter.
    """

    # The model passes in both rules, because `requesting` adds them to the signature. `formula` differs from `stated`
    # where a saved search needs an older, equivalent form of the invariant in order to resume.
    def restated(state: Any, *, is_stored: Function, _may_lack: Function = may_lack, **rules: Any) -> Any:
        features = selected().changed({"excuses_deleted": True})
        with passing({SELECTED: features, "is_stored": is_stored, "_may_lack": _may_lack}):
            return formula(state, **rules)

    function = requesting(stated.function, restated, "is_stored", "_may_lack")
    function.__doc__ = f"{inspect.getdoc(stated.function)} A record that was deleted on purpose is not missing."
    return replace(stated, function=function)


def requesting(function: Function, wrapper: Function, *rules: str) -> Function:
    """Give `wrapper` the name and signature of `function`, plus a keyword-only parameter for each of the `rules`.

    The model reads that signature to decide which rules to pass.
    """
    signature = inspect.signature(function)
    rule_parameters = {name: inspect.Parameter(name, inspect.Parameter.KEYWORD_ONLY) for name in rules}
    # The function's own parameters keep both their positions and their definitions.
    parameters = {**signature.parameters, **rule_parameters, **signature.parameters}
    vars(wrapper)["__signature__"] = signature.replace(parameters=list(parameters.values()))
    # `updated=()` keeps any `__signature__` of the function from overwriting the new one.
    return functools.update_wrapper(wrapper, function, updated=())
