"""Finds the actions of a copy that its edit leaves unchanged at any bounds. This code is trusted.

The tests audit the frozen originals. An action needs no audit of its own if it has the original's symbolic form and
largest numbers, the variables have the original's types, and its ordinary staging equals the original's. Such
an action is *unreached* by the edit. Symbolic forms are compared by their *outlines*: a digest of each type and action.
"""

from __future__ import annotations

import json
from collections.abc import Collection
from dataclasses import replace
from typing import Final

from tidegauge.checker._base.cache import IN_USE, key_of, source_hash
from tidegauge.checker._core.prove.all_sizes.outline import Outline
from tidegauge.checker._core.prove.all_sizes.system import System
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.symbolic import symbolic_form

_KIND: Final = "outlines"


def unreached(spec: Spec, system: System, fixed: Collection[str]) -> set[str]:
    """Return the actions that equal the original's at any bounds. `system` is the spec's, with these bounds fixed."""
    edits = traits_of(spec.protocol_source).edits()
    if not edits:
        return set()
    alike = edits.like_the_original()  # the actions whose ordinary staging is the original's
    if not alike:
        return set()
    ours = Outline.of(system)
    theirs = _of_the_original(spec, system, fixed, edits.original_name)
    if not {*theirs.types} <= {*ours.types}:  # the copy may add variables, but not change one
        return set()
    # The first action makes the initial states. It need not be in `alike`, since every audit compares those.
    start = system.actions[0].name
    return {name for name in (start, *alike) if name in ours.actions and ours.actions[name] == theirs.actions.get(name)}


def _of_the_original(spec: Spec, system: System, fixed: Collection[str], machine: str) -> Outline:
    """Stage the original as `system` was staged, and return its outline. That is stored."""
    cache = IN_USE.get()
    names = sorted(each.name for each in system.actions)  # they show whether the machine uses `on_fetch`
    key = key_of(source_hash(), repr((machine, names, system.has_crowd, sorted(fixed), spec.all_bounds())))
    if stored := cache.load(_KIND, key):
        return Outline(*json.loads(stored))
    source = traits_of(spec.protocol_source).without_code(spec.document)
    assert source is not None
    form, _ = symbolic_form(replace(spec, protocol_source=source, user_invariants=None), fixed)
    found = Outline.of(System(form))
    cache.store(_KIND, key, json.dumps(found).encode())
    return found
