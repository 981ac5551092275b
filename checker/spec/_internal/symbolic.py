"""A spec's protocol in symbolic form."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace

from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.invariant_files import properties_in
from tidegauge.checker.spec.proof import COUNTS, SIZES
from tidegauge.checker.spec.protocol_source import sized_for_proofs
from tidegauge.checker.spec.spec import Spec
from tidegauge.model.language._symbolic import Form
from tidegauge.model.language.protocol import Protocol


def kept_counts(spec: Spec) -> set[str]:
    """The crashes and losses that the method `all-sizes` leaves as they are: the user's and those of a base's proof."""
    document = spec.document
    stated = (name for name in COUNTS if ("bounds", name) in document.lines)
    return {*document.fixed_counts, *(name for name in stated if not document._is_shipped("bounds", name))}


def lifted_bounds(spec: Spec, kept: Collection[str]) -> tuple[str, ...]:
    """Those that a proof for all sizes lifts: the spec's crashes and losses stay if they are 0 or `kept`."""
    used = spec.used_bounds()
    counts = (name for name in COUNTS if name in spec.unbounded or (used.get(name) and name not in kept))
    return tuple(name for name in (*SIZES, *counts) if name in used)


def for_induction(spec: Spec, actions: Collection[str] | None = None) -> Protocol:
    """It may lack the steps of all but the given `actions`."""
    return replace(spec, protocol_source=traits_of(spec.protocol_source).for_induction(actions)).full_protocol()


def staged_at(spec: Spec, bounds: Mapping[str, int], actions: Collection[str]) -> tuple[Protocol, dict[str, int]]:
    """`for_induction` with other bounds, and all its bounds."""
    with sized_for_proofs():
        other = spec._resized(dict(bounds))
        return for_induction(other, actions), other.all_bounds()


def symbolic_form(spec: Spec, fixed: Collection[str] = ()) -> tuple[Form, dict[str, int]]:
    """The form, and the least value of each bound that is unknown in it. The others, which include `fixed` and the
    number of replicas, have the spec's values. Raises `UsageError` for a spec that has no such form."""
    own = []
    if spec.user_invariants is not None:
        own = properties_in(spec.user_invariants.path, ())
    requested = {*spec._requested} - {each.name for each in own}
    form, unknown = traits_of(spec.protocol_source).symbolic_form(fixed, requested, spec.place)
    return replace(form, functions=[*form.functions, *own]), unknown
