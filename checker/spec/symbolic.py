"""Prepares a spec for a proof for all sizes, in which bounds such as the log size are unknowns and not numbers.

The bounds on logs, records and epochs (`SIZES`) always become unknowns. A user may fix the counts of crashes and lossy
crashes (`COUNTS`), as in "safe with at most one crash". For a spec with `crashes = 1`, `fixed_fault_counts` returns
{"crashes"}. Callers pass such a set on, as `kept` to `lifted_bounds` and as `fixed` to `symbolic_form`.

The proof also needs the ordinary protocol at concrete bounds, to select its lemmas and to check that the symbolic form
means the same there. `protocol_for_induction` and `induction_protocol_at` build that.

The work depends on the kind of protocol, so it is left to the object that `traits_of` returns. A symbolic `Form` has
the protocol's variables and Python functions, with the invariants and lemmas in `functions`.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace

from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.invariant_files import properties_in
from tidegauge.checker.spec.proof import COUNTS, SIZES
from tidegauge.checker.spec.protocol_source import sized_for_proofs
from tidegauge.checker.spec.spec import Spec
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.symbolic import Form


def fixed_fault_counts(spec: Spec) -> set[str]:
    """Return the fault counts that the user has fixed, under `[bounds]` or in a `[certify]` table."""
    document = spec.document
    # `lines` has every key of the spec, including inherited ones. A count from a shipped spec is not the user's.
    stated_counts = (name for name in COUNTS if ("bounds", name) in document.lines)
    return {*document.fixed_counts, *(name for name in stated_counts if not document._is_shipped("bounds", name))}


def lifted_bounds(spec: Spec, kept: Collection[str]) -> tuple[str, ...]:
    """Return the bounds that become unknowns. A fault count stays a number if it is 0 or is listed in `kept`."""
    used_bounds = spec.used_bounds()
    # An explicit request, such as `--crashes unbounded`, takes precedence over the number in the spec's file.
    symbolic_counts = (
        name for name in COUNTS if name in spec.unbounded or (used_bounds.get(name) and name not in kept)
    )
    return tuple(name for name in (*SIZES, *symbolic_counts) if name in used_bounds)


def protocol_for_induction(spec: Spec, actions: Collection[str] | None = None) -> Protocol:
    """Build the ordinary protocol. To save time, it may have only its invariants, its lemmas and these `actions`."""
    return replace(spec, protocol_source=traits_of(spec.protocol_source).for_induction(actions)).full_protocol()


def induction_protocol_at(
    spec: Spec, bounds: Mapping[str, int], actions: Collection[str]
) -> tuple[Protocol, dict[str, int]]:
    """Return `protocol_for_induction` with some bounds changed, and the values of all its bounds."""
    # A proof stores no states, so it may exceed a search's limit on their size.
    with sized_for_proofs():
        resized_spec = spec._resized(dict(bounds))
        return protocol_for_induction(resized_spec, actions), resized_spec.all_bounds()


def symbolic_form(spec: Spec, fixed: Collection[str] = ()) -> tuple[Form, dict[str, int]]:
    """Return the symbolic protocol, and the least value of each bound that is unknown in it.

    The other bounds, which include `fixed` and the number of replicas, have the spec's values. Raise `UsageError` for a
    spec that has no symbolic form.
    """
    user_properties = []
    if spec.user_invariants is not None:
        # Run the user's file of invariants. The empty tuple says that no names are refused as taken.
        user_properties = properties_in(spec.user_invariants.path, ())
    # Some built-in properties exist only on request. Ask for those that the spec names and the user does not define.
    builtin_names = {*spec._requested_names} - {predicate.name for predicate in user_properties}
    form, minimum_by_bound = traits_of(spec.protocol_source).symbolic_form(fixed, builtin_names, spec.place)
    return replace(form, functions=[*form.functions, *user_properties]), minimum_by_bound
