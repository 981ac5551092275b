"""This file exists only for earlier releases, whose actions took their rules and bounds as keywords.

Custom code that calls or wraps an action still passes them, and may read or exchange them on the way.
"""

from __future__ import annotations

import functools
import inspect
from collections.abc import Callable
from dataclasses import replace
from typing import Any, Final

from tidegauge.model.kafka._extension.context import passing
from tidegauge.model.language.marks import ActionFunction, Function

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


def with_keywords(action: ActionFunction, separate: bool = False) -> ActionFunction:
    """The action as it was released. With `separate` ISR messages, two had other keywords."""
    name = action.function.__name__
    is_other = separate and name in ("leader_learns_isr", "leader_replays_partition")
    return replace(action, function=takes(*(["positions"] if is_other else _KEYWORDS.get(name, ())))(action.function))


def takes(*keywords: str) -> Callable[[Function], Function]:
    """The marked function requests these rules too. It accepts any rule, and uses it in place of the model's."""

    def mark(function: Function) -> Function:
        own = inspect.signature(function).parameters

        def passes(*arguments: Any, **rules: Any) -> Any:
            with passing({name: rule for name, rule in rules.items() if name not in own}):
                return function(*arguments, **{name: rule for name, rule in rules.items() if name in own})

        return requesting(function, passes, *keywords)

    return mark


def requesting(function: Function, wrapper: Function, *rules: str) -> Function:
    """Make `wrapper` stand for `function`, and request these rules too."""
    signature = inspect.signature(function)
    more = {name: inspect.Parameter(name, inspect.Parameter.KEYWORD_ONLY) for name in rules}
    parameters = {**signature.parameters, **more, **signature.parameters}
    vars(wrapper)["__signature__"] = signature.replace(parameters=list(parameters.values()))
    return functools.update_wrapper(wrapper, function, updated=())
