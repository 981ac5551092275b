"""Reads a spec's `[certify]` table, which asks for an inductive proof of its invariants.

`tidegauge certify` tries this proof by default, and `tidegauge gate` (the CI check) requires it. The proof is either at
fixed bounds, or for all sizes, which leaves bounds such as the log size arbitrary. For example:

    [certify]
    bounds = { log_size = 4 }     # prove every invariant at these bounds,
    all_sizes = ["Durability"]    # and this one for all sizes too,
    fixed = ["crashes"]           # but only for the spec's number of crashes

Without `all_sizes` there is only the bounded proof, and with `all_sizes = true` only the proof for all sizes.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final

from tidegauge.checker.spec.protocol_source import ProtocolSource
from tidegauge.checker.spec.table import Table, shown
from tidegauge.checker.spec.toml_file import CERTIFY, INVARIANTS

_ALL_SIZES_KEY: Final = "all_sizes"
#: With this value of the spec's top-level key `method`, `tidegauge check` also aims at a verdict for all sizes.
ALL_SIZES: Final = "all-sizes"
_FIXED: Final = "fixed"
#: A proof for all sizes always leaves the `SIZES` arbitrary, and the `COUNTS` of faults unless they are 0 or fixed.
SIZES: Final = ("log_size", "records", "epochs")
COUNTS: Final = ("crashes", "losses")
#: Some proofs of `tidegauge check` leave even these bounds arbitrary.
CLUSTER: Final = ("replicas", "min_insync")


@dataclass(frozen=True, slots=True)
class ProofRequest:
    """The proofs that a spec asks for.

    If `is_bounded`, the `invariants` are to be proved at the bounds of `source`. The invariants in `all_sizes` are to
    be proved for all sizes, during which the bounds in `kept` keep their values.
    """

    source: ProtocolSource
    invariants: tuple[str, ...]
    all_sizes: tuple[str, ...] = ()
    kept: tuple[str, ...] = ()
    is_bounded: bool = True


def proof_request(top: Table, source: ProtocolSource, provable: Sequence[str]) -> ProofRequest | None:
    """Read `[certify]` from the spec's top-level table, if it is there. Raise `SpecError` for a mistake.

    `provable` are the spec's invariants that are not expected to be violated.
    """
    table = top.table(CERTIFY)
    if table is None:
        return None
    # `want_only` refuses other keys. `names` reads a list, given the valid names, a noun for errors and any default.
    table.want_only(("bounds", INVARIANTS, _ALL_SIZES_KEY, _FIXED))
    names = table.names(INVARIANTS, provable, "provable invariant") if INVARIANTS in table.values else provable
    if not names:
        raise table.error(f"[{CERTIFY}] has no invariant to prove", instead="Select one that is expected to hold")
    bounds = table.table("bounds")
    request = ProofRequest(source if bounds is None else source.with_bounds_table(bounds), tuple(names))
    all_sizes = table.values.get(_ALL_SIZES_KEY, False)
    kept = table.names(_FIXED, COUNTS, "count", [])
    if kept and not all_sizes:
        raise table.error(
            f"{_FIXED} is for a proof for all sizes", _FIXED, instead=f"Add {_ALL_SIZES_KEY}, or remove it"
        )
    if isinstance(all_sizes, list):
        return replace(request, all_sizes=table.names(_ALL_SIZES_KEY, provable, "provable invariant"), kept=kept)
    if not isinstance(all_sizes, bool):
        raise table.error(
            f"{_ALL_SIZES_KEY} is {shown(all_sizes)}", _ALL_SIZES_KEY, instead="Give true, or a list of invariants"
        )
    if not all_sizes:
        return request
    # Above, `bounds` served the bounded proof. With `all_sizes = true` there is none, so a bound can only mean "keep
    # this value". That is allowed for a count of faults, but not for a size.
    if bounds is not None:
        kept += tuple(bounds.values)
    for name in SIZES:
        if name in kept:
            instead = f"Remove it, or list invariants in {_ALL_SIZES_KEY} to ask for both proofs"
            raise table.error(f"a proof for all sizes takes no number for {name}", "bounds", name, instead=instead)
    return replace(request, all_sizes=request.invariants, kept=kept, is_bounded=False)
