"""Checks a proof of recovery. This code is trusted.

The goal is a list of *milestones*. A state is on *rung* n if it satisfies the first n milestones and not the next. A
*plan* is a list of benign steps, each skipped where it is disabled. If every state of an inductive invariant has a plan
that takes it to a higher rung, then each reaches the goal.

`Recoverability` is a list of *clauses*. Each says: from any reachable state that meets the condition `qualifies`, the
clause's benign steps can reach all its milestones. Each benign step comes with the condition under which it is one.

The plans come from a heuristic, and `certify` checks them with one SAT question for each rung: does every state on it
reach a higher rung by one of the plans?

Recovery may need further epochs, so the proof is about a *roomy* protocol: the spec's own with spare bounds. It must
contain every run of the spec's own protocol. A state `has_room` if enough of those bounds is left to recover in.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import InitVar, dataclass
from typing import Final, TypeAlias

from tidegauge.checker._base.cache import NO_CACHE, Cache, code_hash, key_of, version_of
from tidegauge.checker._core.prove.answers import Proved, Unproved
from tidegauge.checker._core.prove.circuit import FALSE, TRUE, Integer, Literal, constant
from tidegauge.checker._core.prove.induction import InductionCertificate
from tidegauge.checker._core.prove.sat import BUDGET, Hypothesis, SatSolver
from tidegauge.checker._core.prove.step_cache import Digests
from tidegauge.checker._core.prove.symbolic import Symbolic, arbitrary
from tidegauge.model.errors import InternalError
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.recovery import Clause, Recovery, recovery_of
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import Protocol, Step

#: The numbers of a plan's steps.
Plan: TypeAlias = tuple[int, ...]
#: The plans of each rung, by the numbers of the clause and the rung.
Plans: TypeAlias = Mapping[tuple[int, int], Sequence[Plan]]
#: The token without which no certificate can be made.
_ISSUER: Final = object()
#: The kind of the cache entries that say that a rung's plans were checked.
_KIND: Final = "rungs"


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


def rung(recovery: Recovery, clause: Clause, number: int) -> tuple[Expr, Expr]:
    """Return the condition for being on a rung, and the condition under which a plan from there has succeeded.

    A plan must end on a higher rung. Unless that is the goal, the proof must cover its state, so that the next plan
    applies.
    """
    covered = ex.conjunction((recovery.has_room, clause.qualifies))
    done = [each.expr for each in clause.milestones]
    start = ex.conjunction((covered, *done[:number], ex.negate(done[number])))
    target = ex.conjunction((*done[: number + 1], ex.disjunction((covered, clause.goal))))
    return start, target


class Effects:
    """Computes the symbolic state after each plan of a clause. Plans that begin alike share that work."""

    def __init__(self, now: Symbolic, clause: Clause) -> None:
        self._known: dict[Plan, Symbolic] = {(): now}
        benign = clause.for_proofs.benign
        self._benign = {step.number: (step, ex.conjunction((step.enabled, is_benign))) for step, is_benign in benign}

    def after(self, plan: Plan) -> Symbolic:
        """Return the state after the plan. Raises `Unproved` if one of its steps is not benign."""
        if plan not in self._known:
            if plan[-1] not in self._benign:
                raise Unproved("a plan has a step that is not benign")
            self._known[plan] = _taken_if_possible(self.after(plan[:-1]), *self._benign[plan[-1]])
        return self._known[plan]


def _taken_if_possible(now: Symbolic, step: Step, guard: Expr) -> Symbolic:
    """Return the state after the step where its guard holds and it stays within the domains, and `now` elsewhere."""
    circuit = now.circuit
    conditions = [now.holds(guard)]
    new = {}
    for update in step.updates:
        value = now.value(update.value)
        codes = tuple(now.cells[update.cell].domain.codes())
        conditions.append(circuit.within(value, codes[0], codes[-1]))
        # Clamped to the domain, so that numbers do not widen along a plan. A step that is taken is not affected.
        new[update.cell] = Integer(codes, (TRUE, *map(value.at_least, codes[1:])))
    taken = circuit.all_of(conditions)
    return now.with_values({cell: circuit.choose(taken, new[cell], now.values[cell]) for cell in new})


def certify(
    protocol: Protocol, roomy: Protocol, lemmas: InductionCertificate, plans: Plans, cache: Cache = NO_CACHE
) -> RecoveryCertificate:
    """Check the plans of each rung, unless the cache has that very obligation. Raises `Unproved` and `TooWide`.

    `lemmas` and `plans` are those of the `roomy` protocol.
    """
    if not lemmas.in_domains:
        raise Unproved("a step may assign a value outside its domain")
    if why := uncovered(protocol, roomy, lemmas):
        raise Unproved(why)
    recovery = recovery_of(roomy)
    now = arbitrary(roomy.cells)
    invariant = now.holds(lemmas.invariant)
    digest = Digests(roomy.cells)
    hypothesis = Hypothesis(now.circuit, [invariant])
    used: set[str] = set()
    for clause_number, clause in enumerate(recovery.clauses):
        step_digests = {}
        for step, is_benign in clause.for_proofs.benign:
            updates = {each.cell: each.value for each in step.updates}
            step_digests[step.number] = digest.of_step(ex.conjunction((step.enabled, is_benign)), updates)
        for number, milestone in enumerate(clause.milestones):
            start, target = rung(recovery, clause, number)
            rung_plans = plans.get((clause_number, number), ())
            obligation = (
                digest.of(lemmas.invariant),
                digest.of(start),
                digest.of(target),
                [[*map(step_digests.get, plan)] for plan in rung_plans],
            )
            key = key_of(code_hash(__name__), version_of("python-sat"), repr(obligation))
            if not cache.load(_KIND, key):
                with now.scratch():
                    effects = Effects(now, clause)
                    here = now.holds(start)
                    climbs = now.circuit.any_of([effects.after(plan).holds(target) for plan in rung_plans])
                    # MiniSat answers easy questions sooner, and CaDiCaL gets the others.
                    if not (hypothesis.confirms(here, [climbs], BUDGET) or _follows(now, [invariant, here], climbs)):
                        raise Unproved(f"the plans do not rule out that {milestone.summary}")
                cache.store(_KIND, key, b"climbs")
            used.update(roomy.steps[step].action for plan in rung_plans for step in plan)
    return RecoveryCertificate(protocol, recovery_of(protocol), frozenset(used), _ISSUER)


def _follows(now: Symbolic, premises: Sequence[Literal], claim: Literal) -> bool:
    """Whether CaDiCaL proves that the premises imply the claim."""
    with SatSolver(now) as solver:
        solver.assume(*premises)
        return solver.prove(claim) == Proved()


def uncovered(protocol: Protocol, roomy: Protocol, lemmas: InductionCertificate) -> str:
    """Say why a proof about the roomy protocol may miss states of the protocol. The result is empty if it cannot.

    Each run of the protocol must be a run of the roomy one, in which the further cells keep their initial values. Each
    of its states must also have room to recover. Custom code that reads a bound could break that.
    """
    lemmas.require_for(roomy)
    cell_numbers = {str(cell.path): cell.number for cell in protocol.cells}
    # For each roomy cell, its number in the protocol if it has one, and else the value at which it stays
    sources = [(cell_numbers.get(str(cell.path)), roomy.initial[0][cell.number]) for cell in roomy.cells]
    starts = {tuple(initial if at is None else state[at] for at, initial in sources) for state in protocol.initial}
    if not starts <= set(roomy.initial):
        return "spare epochs change the initial state"

    def embedded(state: Symbolic) -> Symbolic:
        """Return the roomy state that stands for a state of the protocol."""
        values = (constant(initial) if at is None else state.values[at] for at, initial in sources)
        return Symbolic(state.circuit, roomy.cells, tuple(values))

    small = arbitrary(protocol.cells)
    large = embedded(small)
    circuit = small.circuit
    twins = {step_text(roomy, step): step for step in roomy.steps}
    with SatSolver(small) as solver:
        # By induction on the run, the embedded state is reachable in the roomy protocol, so the lemmas hold in it.
        solver.assume(large.holds(lemmas.invariant))
        if solver.prove(large.holds(recovery_of(roomy).has_room)) != Proved():
            return "some states have too few spare epochs to recover in"
        # Each step must have a twin in the roomy protocol that is enabled too, and leads to the same state.
        for step in protocol.steps:
            after = small.after(step.updates)
            same = FALSE
            if twin := twins.get(step_text(protocol, step)):
                same = circuit.both(large.holds(twin.enabled), large.after(twin.updates).same_state(embedded(after)))
            premises = [small.holds(step.enabled)]
            if not lemmas.in_domains:
                # The lemmas that rule out model errors may have yet to be learned. `certify` demands them.
                premises.append(after.in_domains())
            if solver.prove(circuit.both(same, after.in_domains()), premises) != Proved():
                place = protocol.action_named[step.action].place
                line = f" ({place.portable})" if place and not place.is_ours else ""
                why = f"spare bounds change what {step.action} does{line}, so a proof would leave states out"
                return f"{why}. Test a bound with require, and not with if"
    return ""
