"""Prepares a spec for a proof for all sizes, in which bounds such as the log size are unknowns and not numbers.

`_decide` asks here which bounds may become unknown, and for the protocol in that symbolic form, which the TLA+ export
reads too. The bounds in `SIZES` limit logs, records and epochs. The bounds in `COUNTS` limit crashes and lossy crashes,
and a user may fix them on purpose, as in "safe with at most one crash".

The work depends on the kind of protocol, so it is left to the object that `traits_of` returns. A symbolic `Form` has
the protocol's variables and Python functions, with the invariants and lemmas in `functions`.
"""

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


def fixed_fault_counts(spec: Spec) -> set[str]:
    """Return the fault counts that keep their values, because the user states them or a `[certify]` table fixes
    them.
    """
    document = spec.document
    # `lines` has every key of the spec, including inherited ones. A count from a shipped spec is not the user's.
    stated_counts = (name for name in COUNTS if ("bounds", name) in document.lines)
    return {*document.fixed_counts, *(name for name in stated_counts if not document._is_shipped("bounds", name))}


def lifted_bounds(spec: Spec, kept: Collection[str]) -> tuple[str, ...]:
    """Return the bounds that become unknowns. A fault count stays a number if it is 0 or is listed in `kept`."""
    used_bounds = spec.used_bounds()
    symbolic_counts = (
        name for name in COUNTS if name in spec.unbounded or (used_bounds.get(name) and name not in kept)
    )
    return tuple(name for name in (*SIZES, *symbolic_counts) if name in used_bounds)


def protocol_for_induction(spec: Spec, actions: Collection[str] | None = None) -> Protocol:
    """Build the protocol with what induction needs. To save time, it may have the steps of only these `actions`."""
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
