"""A spec at other bounds than its own, or with the aids of a proof."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Final

from tidegauge.checker._core.prove.circuit import TooWide
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.bounds_table import BoundsTable
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.guesses import Aids
from tidegauge.model.errors import ModelError, SpecError, UsageError

#: The errors with which the user's code, a search or the solver refuses bounds.
TOO_LARGE: Final = (ModelError, SpecError, UsageError, TooWide)


def table_of(spec: Spec) -> BoundsTable:
    """Return the table of bounds to try. The spec must be of a shipped protocol, or of a copy of one."""
    table = traits_of(spec.protocol_source).bounds_table()
    assert table is not None
    return table


def resized(spec: Spec, bounds: Mapping[str, int], names: Sequence[str]) -> Spec:
    """Give the spec with these bounds and properties. It expects nothing, since that must not steer a check there."""
    spec = spec._resized({name: value for name, value in bounds.items() if name in spec.used_bounds()})
    return replace(spec, invariants=tuple(names), expect={}, counts=None, proof=None)


def with_aids(spec: Spec, aids: Aids) -> Spec:
    """Give a machine's spec with these aids of a proof added: guessed lemmas, and the history of epochs."""
    edits = traits_of(spec.protocol_source).edits()
    assert edits is not None
    return replace(spec, protocol_source=edits.with_aids(aids))


def with_fewest_replicas(spec: Spec) -> Spec:
    return spec._resized(table_of(spec).fewest_replicas(spec.all_bounds()))


def without_report(spec: Spec) -> Spec:
    """Return the spec for a search whose trace is not shown.

    It has no witnesses. A machine is staged without its original, which only a report needs."""
    return replace(spec, protocol_source=traits_of(spec.protocol_source).for_induction(None), reachable=())
