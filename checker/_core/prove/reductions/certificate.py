"""What was proved of a protocol's reductions, and the reduced protocol that follows from it.

A *reduction* makes a search smaller, and changes no verdict. A model declares them, each with a `Kind`:

    late steps   steps that could as well have come earlier, and are skipped (`late_steps.py`)
    normaliser   resets values that nothing will read (`normalisers.py`)
    refund       gives back an unused unit of a bound (`refunds.py`)
    lemma        an invariant that those proofs assume
    renaming     a change of the state that no step can notice, which the proof of late steps may use
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import InitVar, asdict, dataclass, field, replace
from typing import Any, Final, Literal, TypeAlias

from tidegauge.checker._core.prove.certificate import Finding
from tidegauge.checker._core.prove.group import Group
from tidegauge.checker._core.prove.seals import REDUCTION_SEAL
from tidegauge.checker._core.prove.suggestion import Suggestion
from tidegauge.model.errors import InternalError
from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import Condition, Protocol, Step
from tidegauge.model.language.reductions import Declared

Kind: TypeAlias = Literal["lemma", "late steps", "renaming", "normaliser", "refund"]

LATE_STEPS: Final = "late_steps"


@dataclass(frozen=True, slots=True)
class ReductionResult:
    """One declaration, and the result of its proof.

    `about` names the action or property whose obligation failed, and `place` is a line of the user's own code in that
    action.
    """

    name: str
    kind: Kind
    finding: Finding = Finding.PROVED
    about: str = ""
    place: str = field(default="", compare=False)
    suggestion: Suggestion | None = field(default=None, compare=False)

    @property
    def is_used(self) -> bool:
        """Whether it shrinks the search. Lemmas and renamings only serve other proofs."""
        return self.finding is Finding.PROVED and self.kind not in ("lemma", "renaming")

    def to_json(self) -> dict[str, Any]:
        advice = {"place": self.place, "suggestion": self.suggestion and asdict(self.suggestion)}
        found = {"name": self.name, "kind": self.kind, "finding": self.finding.value, "about": self.about}
        return found | {key: value for key, value in advice.items() if value}

    @classmethod
    def from_json(cls, data: Mapping[str, Any]) -> ReductionResult:
        return cls(
            name=data["name"],
            kind=data["kind"],
            finding=Finding(data["finding"]),
            about=data["about"],
            place=data.get("place", ""),
            suggestion=Suggestion(**data["suggestion"]) if "suggestion" in data else None,
        )


@dataclass(frozen=True)
class ReductionCertificate:
    """Permission to search the protocol with this content hash in place of the original, up to `group`."""

    model_hash: str
    group: Group
    results: tuple[ReductionResult, ...]
    issuer: InitVar[object]

    def __post_init__(self, issuer: object) -> None:
        if issuer is not REDUCTION_SEAL:
            raise InternalError("a reduction certificate was made by something other than the prover")

    def require_for(self, protocol: Protocol) -> None:
        """Raise `InternalError` if this certificate is for another protocol."""
        if self.model_hash != protocol.content_hash:
            raise InternalError(f"the reduction certificate was made for another protocol than {protocol.name}")


def timely_steps(protocol: Protocol, declared: Declared) -> tuple[Step, ...]:
    """Return the steps, each disabled where it is late."""
    steps = []
    for step in protocol.steps:
        late = declared.is_late(step)
        if late is not ex.FALSE:
            step = replace(step, guard=(*step.guard, Condition(ex.negate(late), None)))
        steps.append(step)
    return tuple(steps)
