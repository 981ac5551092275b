"""Records which permutations of the replicas are proved to be symmetries of a protocol, and the group they generate.

A search may store only one of several symmetric states, but a wrong symmetry could hide a violation. So code that
prunes demands a `SymmetryCertificate`, and only `prover.py` has the token (`seal`) to make one. The certificate holds
an `Attempt` for each permutation tried, with an `Obligation` for each part of the protocol. The group is computed from
those results, so a certificate cannot claim more than was proved.

The same applies to any other scalarset, which is a set of interchangeable members.
"""

from __future__ import annotations

import enum
from collections.abc import Iterable, Mapping
from dataclasses import InitVar, dataclass, field
from functools import cached_property
from typing import Any

from tidegauge.checker.core.prove.group import Group, components
from tidegauge.checker.core.prove.seals import SYMMETRY_SEAL
from tidegauge.model.errors import InternalError
from tidegauge.model.language.domains import Scalarset
from tidegauge.model.language.protocol import Permutation, Protocol, State


class Finding(enum.Enum):
    """The result of a proof obligation. Only `PROVED` justifies a reduction."""

    PROVED = "proved"
    REFUTED = "refuted"
    UNKNOWN = "unknown"


class Kind(enum.Enum):
    """The parts of a protocol that a permutation must preserve. A witness is a condition that some run must reach."""

    INITIAL = "initial states"
    ACTION = "action"
    INVARIANT = "invariant"
    WITNESS = "witness"


@dataclass(frozen=True, slots=True)
class Obligation:
    """The result for one part of the protocol under one permutation.

    `count` is how many initial states or steps the part has. A refuted obligation has the `state` that refutes it and,
    for an action, the number of the `step`. An undecided obligation has a `reason`.
    """

    kind: Kind
    name: str
    count: int
    finding: Finding
    state: State | None = None
    step: int | None = None
    reason: str = ""


@dataclass(frozen=True, slots=True)
class Attempt:
    """One permutation, and the result for each part of the protocol. `seconds` is only for reports."""

    permutation: Permutation
    obligations: tuple[Obligation, ...]
    seconds: float = field(default=0.0, compare=False)

    @property
    def finding(self) -> Finding:
        """The worst result of any part."""
        findings = {obligation.finding for obligation in self.obligations}
        for worst in (Finding.REFUTED, Finding.UNKNOWN):
            if worst in findings:
                return worst
        return Finding.PROVED

    def count(self, kind: Kind, finding: Finding = Finding.PROVED) -> int:
        """Count the initial states, steps, invariants or witnesses that have this result."""
        return sum(
            obligation.count
            for obligation in self.obligations
            if obligation.kind is kind and obligation.finding is finding
        )


@dataclass(frozen=True)
class SymmetryCertificate:
    """The permutations that were tried for the protocol with this content hash.

    `normal_form` says that sequences were shown to keep the lowest value in their unused slots, and that the proofs
    assume this.
    """

    model_hash: str
    scalarsets: tuple[Scalarset, ...]
    normal_form: bool
    attempts: tuple[Attempt, ...]
    seal: InitVar[object]

    def __post_init__(self, seal: object) -> None:
        if seal is not SYMMETRY_SEAL:
            raise InternalError("a symmetry certificate was made by something other than the prover")

    @cached_property
    def group(self) -> Group:
        """What the proved permutations generate, restricted to products of full permutation groups."""
        proved = [attempt.permutation for attempt in self.attempts if attempt.finding is Finding.PROVED]
        # `components` finds the sets of members that are fully interchangeable. If only the swap of B and C is proved,
        # that is {B, C}.
        parts = (part for scalarset in self.scalarsets for part in components(scalarset, proved))
        return Group(tuple(parts), self.scalarsets)

    @property
    def generators(self) -> tuple[Attempt, ...]:
        """The proved permutations."""
        return tuple(attempt for attempt in self.attempts if attempt.finding is Finding.PROVED)

    def require_for(self, protocol: Protocol) -> None:
        """Raise `InternalError` if this certificate is for another protocol."""
        if (self.model_hash, self.scalarsets) != (protocol.content_hash, protocol.scalarsets):
            raise InternalError(f"the symmetry certificate was made for another protocol than {protocol.name}")


# The form in which attempts are cached. Reading raises KeyError, TypeError or ValueError for malformed data.


def attempts_to_json(attempts: Iterable[Attempt]) -> list[dict[str, Any]]:
    return [
        {
            "scalarset": attempt.permutation.scalarset,
            "image": list(attempt.permutation.image),
            "obligations": [_obligation_to_json(obligation) for obligation in attempt.obligations],
            "seconds": round(attempt.seconds, 3),
        }
        for attempt in attempts
    ]


def attempts_from_json(data: Any) -> tuple[Attempt, ...]:
    return tuple(
        Attempt(
            Permutation(str(attempt["scalarset"]), tuple(map(int, attempt["image"]))),
            tuple(map(_obligation_from_json, attempt["obligations"])),
            float(attempt["seconds"]),
        )
        for attempt in data
    )


def _obligation_to_json(obligation: Obligation) -> dict[str, Any]:
    required_fields = {
        "kind": obligation.kind.value,
        "name": obligation.name,
        "count": obligation.count,
        "finding": obligation.finding.value,
    }
    optional_fields = {"state": obligation.state, "step": obligation.step, "reason": obligation.reason or None}
    return required_fields | {key: value for key, value in optional_fields.items() if value is not None}


def _obligation_from_json(data: Mapping[str, Any]) -> Obligation:
    return Obligation(
        Kind(data["kind"]),
        str(data["name"]),
        int(data["count"]),
        Finding(data["finding"]),
        tuple(map(int, data["state"])) if "state" in data else None,
        data.get("step"),
        str(data.get("reason", "")),
    )
