"""Records which state-space reductions of a protocol were proved sound.

A reduction makes a search smaller, and changes no verdict. `stage.py` issues the certificate that a reduced search
demands, and reports print its results. A model declares these kinds:

    late steps   partial-order reduction: skips steps that could as well have come earlier
    normaliser   dead-variable reduction: resets values that nothing will read
    lemma        an invariant that the proofs of reductions assume
    renaming     a change of the state that no step can notice, which the proof of late steps may use
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import InitVar, asdict, dataclass, field, replace
from typing import Any, Final, Literal, TypeAlias

from tidegauge.checker.core.prove.certificate import Finding
from tidegauge.checker.core.prove.group import Group
from tidegauge.checker.core.prove.seals import REDUCTION_SEAL
from tidegauge.checker.core.prove.suggestion import Suggestion
from tidegauge.model.errors import InternalError
from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import Condition, Protocol, Step
from tidegauge.model.language.reductions import Declared

Kind: TypeAlias = Literal["lemma", "late steps", "renaming", "normaliser"]

# The name of the one result that covers all late steps.
LATE_STEPS: Final = "late_steps"


@dataclass(frozen=True, slots=True)
class ReductionResult:
    """One declared reduction, and the result of its proof (`finding`): proved, refuted or unknown.

    After a failure, `about` names the action or property whose obligation failed, and `place` is a line of the user's
    own code in that action.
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
        optional_fields = {"place": self.place, "suggestion": self.suggestion and asdict(self.suggestion)}
        fields = {"name": self.name, "kind": self.kind, "finding": self.finding.value, "about": self.about}
        return fields | {key: value for key, value in optional_fields.items() if value}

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
    """Permission to search the reduced protocol with this content hash, under the symmetry `group`.

    `issuer` must be a token that only the prover has.
    """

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
        # This is a condition on the state, which is the constant `FALSE` for a step without a declaration.
        is_late = declared.is_late(step)
        if is_late is not ex.FALSE:
            # The added condition has no source line.
            step = replace(step, guard=(*step.guard, Condition(ex.negate(is_late), None)))
        steps.append(step)
    return tuple(steps)
