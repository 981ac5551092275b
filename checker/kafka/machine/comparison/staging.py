"""Saves time in building a Kafka state machine, by staging only some actions or by taking the steps from a cache.

To stage an action is to run its Python on symbolic values for each choice of arguments, which gives one step with a
guard and updates. A machine's file ends by calling `protocol`, which stages all its actions. While the switch
`UNSTAGED` is set to a function, `protocol` passes its arguments to that function instead.
"""

from __future__ import annotations

import pickle
from collections.abc import Callable, Collection, Mapping
from dataclasses import replace
from functools import partial
from typing import Any, Final, cast

from tidegauge.checker.base.cache import IN_USE, key_of, source_hash
from tidegauge.checker.kafka.machine.comparison.source_diff import MACHINE_FUNCTION
from tidegauge.model.internal.switches import UNSTAGED, switched
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.language.protocol import Action, Protocol, Step
from tidegauge.model.language.staging.functions import protocol

_CACHE_KIND: Final = "originals"


class _StepFilter(frozenset[str]):
    """A set of actions that also contains their steps, as traces name them: with `write`, it has `write(leader=A)`."""

    def __contains__(self, step: object) -> bool:
        return super().__contains__(str(step).partition("(")[0])


def stage_only_actions(run: Callable[[], Any], actions: Collection[str], has_goals: bool = False) -> Protocol:
    """Call `run`, which runs a machine's file. Stage the steps of only these actions, and its goals if asked."""
    with switched(UNSTAGED, partial(_stage_filtered, _StepFilter(actions), has_goals)):
        return cast("Protocol", run())


def _stage_filtered(
    step_filter: _StepFilter,
    has_goals: bool,
    variables: Any,
    start: Any,
    actions: Any,
    predicates: Any,
    domains: Any,
    rules: Any,
) -> Protocol:
    """Stage only some steps. This takes the place of the call of `protocol` with which the file ends."""
    with switched(UNSTAGED, None):  # or this call would come back here
        return protocol(
            MACHINE_FUNCTION,
            variables=variables,
            initial=start,
            actions=actions,
            **(predicates if has_goals else predicates | {"progress": ()}),
            domains=domains,
            mechanisms=rules,
            # `protocol` stages a step only if its name, with its arguments, is in this set.
            _only=step_filter,
        )


def list_action_functions(copy: Protocol) -> dict[str, ActionFunction]:
    """Return the functions from which the copy's actions were staged. Each stager is a `partial` that has one."""
    stagers: Mapping[str, Any] = copy._stagers
    return {name: stagers[name].args[1] for name in copy.action_named if name in stagers}


def stage_further_action(copy: Protocol, function: ActionFunction) -> tuple[Action, list[Step]]:
    """Stage another action on the copy's variables, in the way in which the copy's own were staged."""
    stager: Any = copy._stagers[copy.actions[0].name]
    return cast("tuple[Action, list[Step]]", stager.func(replace(stager.args[0], only=None), function))


def stage_with_cached_steps(run: Callable[[], Any], *identity: object) -> Protocol:
    """Call `run`, which stages a machine, but take the steps from the cache if they are there.

    This is only for a shipped machine, since the key covers tidegauge's sources and `identity`, and no user's file.
    """
    # This is the current check's cache on disk. It has no directory if caching is off.
    cache = IN_USE.get()
    key = key_of(source_hash(), repr(identity)) if cache.directory else ""
    if cached_bytes := cache.load(_CACHE_KIND, key):
        without_steps = stage_only_actions(run, ())  # the rest is staged anew, since functions cannot be stored
        steps, possible_actions = pickle.loads(cached_bytes)  # the cache is trusted
        actions = tuple(replace(action, possible=action.name in possible_actions) for action in without_steps.actions)
        return replace(without_steps, actions=actions, steps=steps)
    machine: Protocol = run()
    if cache.directory:
        # An action's flag `possible` is a result of staging its steps, so it is stored with them.
        possible_actions = [action.name for action in machine.actions if action.possible]
        cache.store(_CACHE_KIND, key, pickle.dumps((machine.steps, possible_actions)))
    return machine
