"""The induction checker: the largest inductive subset of some candidate predicates (the Houdini algorithm).

Candidates that are false initially are dropped. Then any that a step can break, from a state in which all remaining
candidates hold, are dropped, until no step breaks any. What is left holds in every reachable state. A step that assigns
a value outside its domain is a model error and has no successor; whether that can happen is proved separately.
"""

from __future__ import annotations

import enum
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import InitVar, dataclass
from typing import Final

from tidegauge.checker.prove.answers import Proved, Refuted, Unknown
from tidegauge.checker.prove.normal_form import normal_form
from tidegauge.checker.prove.sat import BUDGET, SatSolver
from tidegauge.checker.prove.symbolic import Symbolic, arbitrary
from tidegauge.model.errors import InternalError
from tidegauge.model.language.evaluate import Memo, apply, enabled, evaluate
from tidegauge.model.language.expr import Expr, conjunction
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import Predicate, Protocol, State, Step

NORMAL_FORM: Final = "normal form of sequences"
_ISSUER: Final = object()


class Reason(enum.Enum):
    """Why a candidate is not proved."""

    INITIAL = "false initially"
    NOT_INDUCTIVE = "not inductive"
    UNKNOWN = "unknown"


@dataclass(frozen=True, slots=True)
class Dropped:
    """A candidate that is false in the initial `state`, or after the `step` from `state`, which may be unreachable."""

    name: str
    reason: Reason
    state: State | None = None
    step: int | None = None


@dataclass(frozen=True)
class InductionCertificate:
    """The candidates that hold in every reachable state of the protocol with this content hash. `invariant` is their
    conjunction, with the normal form of sequences if that is proved too. Only `prove_inductive` makes one."""

    model_hash: str
    proved: tuple[Predicate, ...]
    dropped: tuple[Dropped, ...]
    invariant: Expr
    normal_form: bool
    in_domains: bool
    issuer: InitVar[object]

    def __post_init__(self, issuer: object) -> None:
        if issuer is not _ISSUER:
            raise InternalError("an induction certificate was made by something other than the induction checker")

    @property
    def names(self) -> tuple[str, ...]:
        return tuple(each.name for each in self.proved)

    def require_for(self, protocol: Protocol) -> None:
        """Raise `InternalError` if this certificate speaks of another protocol."""
        if self.model_hash != protocol.content_hash:
            raise InternalError(f"the induction certificate was made for another protocol than {protocol.name}")


def prove_inductive(protocol: Protocol, candidates: Iterable[Predicate], budget: int = BUDGET) -> InductionCertificate:
    """The largest inductive subset. `budget` is in conflicts for each question. Raises `TooWide`."""
    normal = Predicate(NORMAL_FORM, Formula(Shape.ATOM, normal_form(protocol.cells)), None, "")
    kept, dropped = [], []
    for each in (normal, *candidates):
        start = next((state for state in protocol.initial if not evaluate(each.expr, state)), None)
        if start is None:
            kept.append(each)
        else:
            dropped.append(Dropped(each.name, Reason.INITIAL, start))
    now, steps = arbitrary(protocol.cells), protocol.steps
    at, clean, in_domains = 0, 0, True
    while clean < len(steps):
        step = steps[at % len(steps)]
        with SatSolver(now, budget) as solver:
            after = now.after(step.updates)
            solver.assume(now.holds(step.enabled), *(now.holds(each.expr) for each in kept))
            in_domains = in_domains and isinstance(solver.prove_each(after.in_domains()), Proved)
            solver.assume(after.in_domains())
            broken = list(_broken(protocol, step, kept, solver, after))
        dropped += broken
        kept = [each for each in kept if all(each.name != other.name for other in broken)]
        at, clean = at + 1, 0 if broken else clean + 1
    proved = tuple(each for each in kept if each is not normal)
    failed = tuple(each for each in dropped if each.name != NORMAL_FORM)
    whole = conjunction(each.expr for each in kept)
    return InductionCertificate(protocol.content_hash, proved, failed, whole, normal in kept, in_domains, _ISSUER)


def _broken(
    protocol: Protocol, step: Step, kept: Sequence[Predicate], solver: SatSolver, after: Symbolic
) -> Iterator[Dropped]:
    for each in kept:
        match solver.prove_each(after.holds(each.expr)):
            case Unknown():
                yield Dropped(each.name, Reason.UNKNOWN, None, step.number)
            case Refuted(state):
                memo: Memo = {}
                admitted = enabled(step, state, memo) and all(evaluate(other.expr, state, memo) for other in kept)
                if not admitted or evaluate(each.expr, apply(protocol, step, state, memo)):
                    raise InternalError(f"the SAT solver refutes {each.name} in {state}, and the evaluator disagrees")
                yield Dropped(each.name, Reason.NOT_INDUCTIVE, state, step.number)
