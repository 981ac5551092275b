"""Which actions and claims were proved to be symmetric, kept between runs. This code is trusted.

A *part* is an action or a claim, and a *scalarset* is a set of interchangeable members, such as the replicas.

An entry says: in any state within the domains, every permutation of every scalarset preserves this one part. The
question about a part names no other part, and no cell but those that the part uses and their images. So an entry stays
true after an edit elsewhere, or a new variable. The initial states are never stored, and are checked in every run.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from math import factorial, prod
from typing import Final

from tidegauge.checker._base.cache import Cache, code_hash, key_of, version_of
from tidegauge.checker._core.prove.group import Group
from tidegauge.checker._core.prove.prover import symmetry_by_sat
from tidegauge.checker._core.prove.step_cache import Digests
from tidegauge.checker._core.prove.symbolic import Symbolic
from tidegauge.model.language.protocol import Action, Protocol

_KIND: Final = "symmetric"


def is_whole(protocol: Protocol, group: Group) -> bool:
    """Whether the group has every permutation of the protocol's scalarsets."""
    return group.order == prod(factorial(each.count) for each in protocol.scalarsets)


def symmetry_of(protocol: Protocol, budget: int, now: Symbolic, cache: Cache) -> Group:
    """Return the group that `symmetry_by_sat` proves. It is asked only about the parts that have no entry.

    `now` is an arbitrary state, whose circuit the proof uses."""
    if not cache.directory:
        return symmetry_by_sat(protocol, budget, now).group
    # A cell's path says where a permutation moves it, and its domain says how its value is renamed.
    digest = Digests(protocol.cells, lambda cell: repr((cell.path, cell.domain)))
    common = key_of(code_hash(__name__), version_of("python-sat"), str(budget), repr(protocol.scalarsets))
    action_keys = {each.name: key_of(common, *_texts(protocol, each, digest)) for each in protocol.actions}
    claim_keys = {each.expr: key_of(common, digest.of(each.expr)) for each in protocol.invariants}
    unproved = {key for key in (*action_keys.values(), *claim_keys.values()) if cache.load(_KIND, key) is None}

    steps = (each for each in protocol.steps if action_keys[each.action] in unproved)
    remainder = replace(
        protocol,
        steps=tuple(replace(each, number=number) for number, each in enumerate(steps)),
        invariants=tuple(each for each in protocol.invariants if claim_keys[each.expr] in unproved),
    )
    group = symmetry_by_sat(remainder, budget, now).group
    if is_whole(protocol, group):  # an entry is about every permutation, so a smaller group stores nothing
        for key in unproved:
            cache.store(_KIND, key, b"")
    return group


def _texts(protocol: Protocol, action: Action, digest: Digests) -> Iterable[str]:
    """Yield all that the symmetry of an action depends on. Its parameters' domains say which steps are twins."""
    yield repr([each.domain for each in action.parameters])
    for step in protocol.steps:
        if step.action == action.name:
            updates = {each.cell: each.value for each in step.updates}
            yield repr((step.arguments, digest.of_step(step.enabled, updates)))
