"""Finds the actions that a user's edit of a shipped machine leaves unchanged at any bounds. This code is trusted.

A proof for all sizes translates each action twice, with fixed and with symbolic bounds, and must check that the two
translations agree. The project's tests have made that costly check for the shipped original. So `proof_setup.py` skips
the check for each action that this module returns.

An action counts as unedited if both its translations and its largest constants equal the original's, and the original's
variables keep their types. Symbolic translations are compared by their `SystemDigests`, which has a digest of each type
and each action.
"""

from __future__ import annotations

import json
from collections.abc import Collection
from dataclasses import replace
from typing import Final

from tidegauge.checker.base.cache import IN_USE, key_of, source_hash
from tidegauge.checker.core.prove.all_sizes.outline import SystemDigests
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.kafka.copies import find_edits
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.symbolic import symbolic_form

_CACHE_KIND: Final = "outlines"


def find_unedited_actions(spec: Spec, system: System, fixed_bounds: Collection[str]) -> set[str]:
    """Return the actions that equal the original's at any bounds. `system` is the spec's symbolic translation."""
    # Only an edited copy of a shipped state machine has `_edits`, and so an original to compare with.
    edits = find_edits(spec)
    if not edits:
        return set()
    same_at_fixed_bounds = edits.unchanged_actions()
    if not same_at_fixed_bounds:
        return set()
    edited = SystemDigests.from_system(system)
    original = _outline_original(spec, system, fixed_bounds, edits.original_name)
    if not {*original.types} <= {*edited.types}:  # the edit may add variables, but not change one
        return set()
    # The first action makes the initial states. Its digest is enough, since the initial states of the two translations
    # are always compared.
    init_action = system.actions[0].name
    return {
        name
        for name in (init_action, *same_at_fixed_bounds)
        if name in edited.actions and edited.actions[name] == original.actions.get(name)
    }


def _outline_original(spec: Spec, system: System, fixed_bounds: Collection[str], machine_id: str) -> SystemDigests:
    """Translate the original in the same way as `system`, and return its digests, which are cached on disk."""
    cache = IN_USE.get()
    # The names belong in the key because they show whether the machine uses the hook `on_fetch`.
    action_names = sorted(action.name for action in system.actions)
    key = key_of(
        source_hash(),
        repr((machine_id, action_names, system.is_parameterized, sorted(fixed_bounds), spec.all_bounds())),
    )
    if cached_json := cache.load(_CACHE_KIND, key):
        return SystemDigests(*json.loads(cached_json))
    # This is the shipped machine without the user's edits.
    source = traits_of(spec.protocol_source).without_code(spec.document)
    assert source is not None
    form, _ = symbolic_form(replace(spec, protocol_source=source, user_invariants=None), fixed_bounds)
    outline = SystemDigests.from_system(System(form))
    cache.store(_CACHE_KIND, key, json.dumps(outline).encode())
    return outline
