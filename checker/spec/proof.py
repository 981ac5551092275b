"""The `[certify]` table of a spec: the inductive proof that `certify` tries by default and `gate` requires."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from tidegauge.checker.spec.protocol_source import ProtocolSource
from tidegauge.checker.spec.table import Table
from tidegauge.checker.spec.toml_file import CERTIFY, INVARIANTS


@dataclass(frozen=True, slots=True)
class ProofRequest:
    """The protocol at the proof's bounds, and the invariants to prove there."""

    source: ProtocolSource
    invariants: tuple[str, ...]


def proof_request(top: Table, source: ProtocolSource, provable: Sequence[str]) -> ProofRequest | None:
    """`provable` are the spec's invariants, but for those expected to be violated. Raises `SpecError`."""
    table = top.table(CERTIFY)
    if table is None:
        return None
    table.want_only(("bounds", INVARIANTS))
    names = table.names(INVARIANTS, provable, "provable invariant") if INVARIANTS in table.values else provable
    if not names:
        raise table.error(f"[{CERTIFY}] has no invariant to prove", instead="Select one that is expected to hold")
    bounds = table.table("bounds")
    return ProofRequest(source if bounds is None else source.with_bounds_table(bounds), tuple(names))
