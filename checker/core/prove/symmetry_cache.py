"""Caches which actions and invariants were proved to be symmetric, so that an edit repeats only part of that proof.

`induction.py` asks here for the symmetry group by which it skips steps, so its soundness depends on the cache keys.

An entry says: in any state within the domains, every permutation of every scalarset (a set of interchangeable members,
such as the replicas) preserves this one action or invariant. That question mentions no other action, and only the cells
(scalar state variables) that this one uses and their images. So an entry stays true after an edit elsewhere, or a new
variable. The initial states are never stored, and are checked in every run.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from math import factorial, prod
from typing import Final

from tidegauge.checker.base.cache import Cache, code_hash, key_of, version_of
from tidegauge.checker.core.prove.group import Group
from tidegauge.checker.core.prove.prover import symmetry_by_sat
from tidegauge.checker.core.prove.step_cache import ExprDigests
from tidegauge.checker.core.prove.symbolic import Symbolic
from tidegauge.model.language.protocol import Action, Protocol

_CACHE_KIND: Final = "symmetric"


def is_full_group(protocol: Protocol, group: Group) -> bool:
    """Whether the group has every permutation of the protocol's scalarsets."""
    return group.order == prod(factorial(scalarset.count) for scalarset in protocol.scalarsets)


def prove_symmetry_group(protocol: Protocol, budget: int, any_state: Symbolic, cache: Cache) -> Group:
    """Return the group that `symmetry_by_sat` proves, asking it only about what has no cache entry.

    The proof reuses the circuit of `any_state`.
    """
    # Caching is off, so the keys would be wasted.
    if not cache.directory:
        return symmetry_by_sat(protocol, budget, any_state).group
    # A cell's path says where a permutation moves it, and its domain says how its value is renamed.
    digest = ExprDigests(protocol.cells, lambda cell: repr((cell.path, cell.domain)))
    common_key = key_of(code_hash(__name__), version_of("python-sat"), str(budget), repr(protocol.scalarsets))
    action_keys = {
        action.name: key_of(common_key, *_action_key_parts(protocol, action, digest)) for action in protocol.actions
    }
    claim_keys = {claim.expr: key_of(common_key, digest.of_expr(claim.expr)) for claim in protocol.invariants}
    uncached_keys = {
        key for key in (*action_keys.values(), *claim_keys.values()) if cache.load(_CACHE_KIND, key) is None
    }

    # The cached parts allow every permutation, so the group of the rest is the group of the whole. The steps are
    # renumbered because a step's number is its index.
    steps = (step for step in protocol.steps if action_keys[step.action] in uncached_keys)
    uncached_protocol = replace(
        protocol,
        steps=tuple(replace(step, number=number) for number, step in enumerate(steps)),
        invariants=tuple(claim for claim in protocol.invariants if claim_keys[claim.expr] in uncached_keys),
    )
    group = symmetry_by_sat(uncached_protocol, budget, any_state).group
    if is_full_group(protocol, group):  # an entry is about every permutation, so a smaller group stores nothing
        for key in uncached_keys:
            cache.store(_CACHE_KIND, key, b"")  # only the entry's presence matters
    return group


def _action_key_parts(protocol: Protocol, action: Action, digest: ExprDigests) -> Iterable[str]:
    """Yield all that an action's symmetry depends on. Its parameters' domains say how a permutation maps its steps."""
    yield repr([parameter.domain for parameter in action.parameters])
    for step in protocol.steps:
        if step.action == action.name:
            updates = {update.cell: update.value for update in step.updates}
            yield repr((step.arguments, digest.of_step(step.enabled, updates)))
