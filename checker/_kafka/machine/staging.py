"""Two ways to stage less of a machine: only some actions of a copy, and an original's steps from the cache."""

from __future__ import annotations

import pickle
from collections.abc import Callable, Collection
from dataclasses import replace
from functools import partial
from typing import Any, Final, cast

from tidegauge.checker._base.cache import IN_USE, key_of, source_hash
from tidegauge.checker._kafka.machine.lines import FUNCTION
from tidegauge.model._internal.switches import UNSTAGED, switched
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.staging import protocol

_KIND: Final = "originals"


class _StepsOf(frozenset[str]):
    """Has the steps of some actions, as traces name them."""

    def __contains__(self, step: object) -> bool:
        return super().__contains__(str(step).partition("(")[0])


def in_part(run: Callable[[], Any], actions: Collection[str]) -> Protocol:
    """What `run` makes of a machine's file, with the steps of only these actions, and without liveness."""
    with switched(UNSTAGED, partial(_staged, _StepsOf(actions))):
        return cast("Protocol", run())


def _staged(
    only: _StepsOf, variables: Any, start: Any, actions: Any, claims: Any, domains: Any, rules: Any
) -> Protocol:
    """Takes the place of `protocol`."""
    with switched(UNSTAGED, None):
        return protocol(
            FUNCTION,
            variables=variables,
            initial=start,
            actions=actions,
            **claims,
            domains=domains,
            mechanisms=rules,
            _only=only,
        )


def with_kept_steps(run: Callable[[], Any], *identity: object) -> Protocol:
    """Only for a file of ours, since the key has our sources and no more of the file than its `identity`."""
    cache = IN_USE.get()
    key = key_of(source_hash(), repr(identity)) if cache.directory else ""
    if kept := cache.load(_KIND, key):
        bare, (steps, possible) = in_part(run, ()), pickle.loads(kept)  # the cache is trusted
        actions = tuple(replace(each, possible=each.name in possible) for each in bare.actions)
        return replace(bare, actions=actions, steps=steps)
    whole: Protocol = run()
    if cache.directory:
        cache.store(_KIND, key, pickle.dumps((whole.steps, [each.name for each in whole.actions if each.possible])))
    return whole
