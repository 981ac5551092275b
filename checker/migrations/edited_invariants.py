"""Lets a search resume that began below `strictness = 4`, where a machine's edited invariant was not checked."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from tidegauge.checker.base.text import listed
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import traits_of


def drop_added_invariants(spec: Spec, begun_names: Sequence[str]) -> Spec:
    """Drop an invariant such as `EditedDurability` if the checkpoint's properties have only its standard form."""
    todays_names = traits_of(spec.protocol_source).with_edited_forms(begun_names)
    added_names = [name for name in spec.invariants if name in todays_names and name not in begun_names]
    if not added_names:
        return spec
    names = tuple(name for name in spec.invariants if name not in added_names)
    note = f"This began with an earlier tidegauge, and so does not check {listed(added_names)}."
    return replace(spec, invariants=names, notes=note)
