"""The `[certify]` table of a spec: the inductive proof that `certify` tries by default and `gate` requires."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final

from tidegauge.checker.spec.protocol_source import ProtocolSource
from tidegauge.checker.spec.table import Table, shown
from tidegauge.checker.spec.toml_file import CERTIFY, INVARIANTS

ALL_SIZES: Final = "all_sizes"
#: The method of a spec that leaves its bounds to the checker.
SIZELESS: Final = "all-sizes"
_FIXED: Final = "fixed"
#: The bounds that a proof for all sizes always lifts, and those that it lifts unless they are 0 or given.
SIZES: Final = ("log_size", "records", "epochs")
COUNTS: Final = ("crashes", "losses")
#: Those that a proof for any cluster lifts too.
CLUSTER: Final = ("replicas", "min_insync")


@dataclass(frozen=True, slots=True)
class ProofRequest:
    """The protocol at the proof's bounds, and the invariants to prove there. `all_sizes` are those to prove for all
    sizes, where the `kept` bounds stay as they are; unless it `is_bounded`, that is the only proof."""

    source: ProtocolSource
    invariants: tuple[str, ...]
    all_sizes: tuple[str, ...] = ()
    kept: tuple[str, ...] = ()
    is_bounded: bool = True


def proof_request(top: Table, source: ProtocolSource, provable: Sequence[str]) -> ProofRequest | None:
    """`provable` are the spec's invariants, but for those expected to be violated. Raises `SpecError`."""
    table = top.table(CERTIFY)
    if table is None:
        return None
    table.want_only(("bounds", INVARIANTS, ALL_SIZES, _FIXED))
    names = table.names(INVARIANTS, provable, "provable invariant") if INVARIANTS in table.values else provable
    if not names:
        raise table.error(f"[{CERTIFY}] has no invariant to prove", instead="Select one that is expected to hold")
    bounds = table.table("bounds")
    request = ProofRequest(source if bounds is None else source.with_bounds_table(bounds), tuple(names))
    wanted = table.values.get(ALL_SIZES, False)
    kept = table.names(_FIXED, COUNTS, "count", [])
    if kept and not wanted:
        raise table.error(f"{_FIXED} is for a proof for all sizes", _FIXED, instead=f"Add {ALL_SIZES}, or remove it")
    if isinstance(wanted, list):
        return replace(request, all_sizes=table.names(ALL_SIZES, provable, "provable invariant"), kept=kept)
    if not isinstance(wanted, bool):
        raise table.error(f"{ALL_SIZES} is {shown(wanted)}", ALL_SIZES, instead="Give true, or a list of invariants")
    if bounds is not None:
        kept += tuple(bounds.values)
    for name in (name for name in SIZES if wanted and name in kept):
        instead = f"Remove it, or list invariants in {ALL_SIZES} to ask for both proofs"
        raise table.error(f"a proof for all sizes takes no number for {name}", "bounds", name, instead=instead)
    return replace(request, all_sizes=request.invariants, kept=kept, is_bounded=False) if wanted else request
