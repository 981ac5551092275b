"""The trusted check of a proof of recovery.

A state is on *rung* n if it satisfies the first n milestones and not the next. A *plan* is a list of benign steps, each
skipped where it is disabled. If every state of an inductive invariant has a plan that takes it to a higher rung, each
reaches the goal. The proof is about a *roomy* protocol, which has spare epochs, and must contain the spec's own.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import InitVar, dataclass
from typing import Final, TypeAlias

from tidegauge.checker._base.cache import NO_CACHE, Cache, code_hash, key_of, version_of
from tidegauge.checker._core.prove.answers import Proved
from tidegauge.checker._core.prove.circuit import TRUE, Integer, Literal, constant
from tidegauge.checker._core.prove.induction import InductionCertificate
from tidegauge.checker._core.prove.sat import BUDGET, Hypothesis, SatSolver
from tidegauge.checker._core.prove.step_cache import Digests
from tidegauge.checker._core.prove.symbolic import Symbolic, arbitrary
from tidegauge.model.errors import InternalError
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.recovery import Clause, Recovery
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import Protocol

Plan: TypeAlias = tuple[int, ...]
#: By the numbers of the clause and the rung.
Plans: TypeAlias = Mapping[tuple[int, int], Sequence[Plan]]
_ISSUER: Final = object()
_KIND: Final = "rungs"


class Unproved(Exception):
    """Its argument says why, in a clause."""


@dataclass(frozen=True)
class RecoveryCertificate:
    """Every reachable state of the protocol can recover by these `actions`, given the spare bounds."""

    protocol: Protocol
    goal: Recovery
    actions: frozenset[str]
    issuer: InitVar[object]

    def __post_init__(self, issuer: object) -> None:
        if issuer is not _ISSUER:
            raise InternalError("a recovery certificate was made by something other than its checker")


def recovery_of(protocol: Protocol) -> Recovery:
    return next(each for each in protocol.progress if isinstance(each, Recovery))


def rung(recovery: Recovery, clause: Clause, number: int) -> tuple[Expr, Expr]:
    """Its states, and where a plan must end: higher, and still covered by the proof unless that is the goal."""
    covered, done = ex.conjunction((recovery.has_room, clause.qualifies)), [each.expr for each in clause.milestones]
    start = ex.conjunction((covered, *done[:number], ex.negate(done[number])))
    return start, ex.conjunction((*done[: number + 1], ex.disjunction((covered, clause.goal))))


class Effects:
    """The symbolic state after each plan of a clause."""

    def __init__(self, now: Symbolic, clause: Clause) -> None:
        self._known: dict[Plan, Symbolic] = {(): now}
        benign = clause.for_proofs.benign
        self._benign = {step.number: (step, ex.conjunction((step.enabled, counts))) for step, counts in benign}

    def after(self, plan: Plan) -> Symbolic:
        if plan not in self._known:
            if plan[-1] not in self._benign:
                raise Unproved("a plan has a step that is not benign")
            now, (step, guard) = self.after(plan[:-1]), self._benign[plan[-1]]
            circuit, conditions, new = now.circuit, [now.holds(guard)], {}
            for update in step.updates:
                value, codes = now.value(update.value), tuple(now.cells[update.cell].domain.codes())
                conditions.append(circuit.within(value, codes[0], codes[-1]))
                new[update.cell] = Integer(codes, (TRUE, *map(value.at_least, codes[1:])))
            taken = circuit.all_of(conditions)
            self._known[plan] = now.with_values({at: circuit.choose(taken, new[at], now.values[at]) for at in new})
        return self._known[plan]


def certify(
    protocol: Protocol, roomy: Protocol, lemmas: InductionCertificate, plans: Plans, cache: Cache = NO_CACHE
) -> RecoveryCertificate:
    """Checks the plans of each rung, unless the cache has that very obligation. Raises `Unproved` and `TooWide`."""
    if not lemmas.in_domains:
        raise Unproved("a step may assign a value outside its domain")
    if why := uncovered(protocol, roomy, lemmas):
        raise Unproved(why)
    recovery, now, used = recovery_of(roomy), arbitrary(roomy.cells), set[str]()
    invariant, digest = now.holds(lemmas.invariant), Digests(roomy.cells)
    hypothesis = Hypothesis(now.circuit, [invariant])
    for at, clause in enumerate(recovery.clauses):
        moves = {
            step.number: digest.of_step(
                ex.conjunction((step.enabled, counts)), {each.cell: each.value for each in step.updates}
            )
            for step, counts in clause.for_proofs.benign
        }
        for number, milestone in enumerate(clause.milestones):
            (start, target), own = rung(recovery, clause, number), plans.get((at, number), ())
            obligation = (
                digest.of(lemmas.invariant),
                digest.of(start),
                digest.of(target),
                [[*map(moves.get, plan)] for plan in own],
            )
            if not cache.load(_KIND, key := key_of(code_hash(__name__), version_of("python-sat"), repr(obligation))):
                with now.scratch():
                    effects, here = Effects(now, clause), now.holds(start)
                    climbs = now.circuit.any_of([effects.after(plan).holds(target) for plan in own])
                    if not (hypothesis.confirms(here, [climbs], BUDGET) or _follows(now, [invariant, here], climbs)):
                        raise Unproved(f"the plans do not rule out that {milestone.summary}")
                cache.store(_KIND, key, b"climbs")
            used.update(roomy.steps[step].action for plan in own for step in plan)
    return RecoveryCertificate(protocol, recovery_of(protocol), frozenset(used), _ISSUER)


def _follows(now: Symbolic, premises: Sequence[Literal], claim: Literal) -> bool:
    with SatSolver(now) as solver:
        solver.assume(*premises)
        return solver.prove(claim) == Proved()


def uncovered(protocol: Protocol, roomy: Protocol, lemmas: InductionCertificate) -> str:
    """Says why not, unless each run of the protocol is one of the roomy protocol, whose further cells stay as they
    began, and has room there. Custom code that reads a bound could break that."""
    lemmas.require_for(roomy)
    own = {str(cell.path): cell.number for cell in protocol.cells}
    sources = [(own.get(str(cell.path)), roomy.initial[0][cell.number]) for cell in roomy.cells]
    starts = {tuple(idle if at is None else state[at] for at, idle in sources) for state in protocol.initial}
    if not starts <= set(roomy.initial):
        return "spare epochs change the initial state"

    def embedded(state: Symbolic) -> Symbolic:
        values = (constant(idle) if at is None else state.values[at] for at, idle in sources)
        return Symbolic(state.circuit, roomy.cells, tuple(values))

    small, twins = arbitrary(protocol.cells), {step_text(roomy, step): step for step in roomy.steps}
    large, circuit = embedded(small), small.circuit
    with SatSolver(small) as solver:
        solver.assume(large.holds(lemmas.invariant))
        if solver.prove(large.holds(recovery_of(roomy).has_room)) != Proved():
            return "some states have too few spare epochs to recover in"
        for step in protocol.steps:
            same, after = -TRUE, small.after(step.updates)
            if twin := twins.get(step_text(protocol, step)):
                same = circuit.both(large.holds(twin.enabled), large.after(twin.updates).same_state(embedded(after)))
            # Model errors are ruled out by the lemmas of a proof, which may have yet to be learned.
            premises = [small.holds(step.enabled), TRUE if lemmas.in_domains else after.in_domains()]
            if solver.prove(circuit.both(same, after.in_domains()), premises) != Proved():
                place = protocol.action_named[step.action].place
                line = f" ({place.portable})" if place and not place.is_ours else ""
                why = f"spare bounds change what {step.action} does{line}, so a proof would leave states out"
                return f"{why}. Test a bound with require, and not with if"
    return ""
