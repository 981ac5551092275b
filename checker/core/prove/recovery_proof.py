"""Checks a proof that every reachable state can recover from faults. The soundness of that verdict depends on this
code.

The property is a list of clauses. Each says: from any reachable state that `qualifies`, fault-free (`benign`) steps can
reach a state that meets all the clause's subgoals.

The proof uses a ranking function. A state has rank n if it meets the first n subgoals and not the next. A plan is a
list of fault-free steps, each skipped where it is disabled. If every state of an inductive invariant has a plan that
raises its rank, then every state can reach the goal. `heuristics/recovery/` proposes the plans, and `certify_recovery`
checks them with one SAT question for each rank.

Recovery may need an election when the bound on epochs is already used up. So the proof is about an enlarged protocol
with spare bounds, which must contain every run of the given protocol. A state `has_room` if enough of those bounds is
left to recover in.

`recovery_of(protocol)` returns the property, and a clause's subgoals are its `milestones`. A `Symbolic` state has a
circuit's integer for each cell (scalar state variable), and its `holds` gives the SAT literal of a condition.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import InitVar, dataclass
from typing import Final, TypeAlias

from tidegauge.checker.base.cache import NO_CACHE, Cache, code_hash, key_of, version_of
from tidegauge.checker.core.prove.answers import Proved, RecoveryNotProved
from tidegauge.checker.core.prove.circuit import FALSE, TRUE, Integer, Literal, constant
from tidegauge.checker.core.prove.induction import InductionCertificate
from tidegauge.checker.core.prove.sat import BUDGET, Hypothesis, SatSolver
from tidegauge.checker.core.prove.step_cache import ExprDigests
from tidegauge.checker.core.prove.symbolic import Symbolic, arbitrary
from tidegauge.model.errors import InternalError
from tidegauge.model.language import expr as ex
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import Protocol, Step
from tidegauge.model.language.recovery import Clause, Recovery, recovery_of

#: The numbers of a plan's steps.
Plan: TypeAlias = tuple[int, ...]
#: The plans for each clause number and rank.
Plans: TypeAlias = Mapping[tuple[int, int], Sequence[Plan]]
#: The token without which no certificate can be made.
_ISSUER: Final = object()
#: The kind of the cache entries that say that a rank's plans were checked.
_CACHE_KIND: Final = "rungs"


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


def rank_conditions(recovery: Recovery, clause: Clause, rank: int) -> tuple[Expr, Expr]:
    """Return the condition for having this rank, and the condition under which a plan from there has succeeded.

    A plan must end at a higher rank. Unless that is the goal, the proof must cover the new state, so that the next plan
    applies.
    """
    is_covered = ex.conjunction((recovery.has_room, clause.qualifies))
    subgoals = [subgoal.expr for subgoal in clause.milestones]
    start = ex.conjunction((is_covered, *subgoals[:rank], ex.negate(subgoals[rank])))
    target = ex.conjunction((*subgoals[: rank + 1], ex.disjunction((is_covered, clause.goal))))
    return start, target


class PlanEffects:
    """Computes the symbolic state after each plan of a clause. Plans that begin alike share that work."""

    def __init__(self, state: Symbolic, clause: Clause) -> None:
        self._state_after: dict[Plan, Symbolic] = {(): state}
        # Each step comes with the condition under which it counts as fault-free. `for_proofs` leaves out the states in
        # which that is unclear.
        fault_free_steps = clause.for_proofs.benign
        self._fault_free_steps = {
            step.number: (step, ex.conjunction((step.enabled, is_fault_free)))
            for step, is_fault_free in fault_free_steps
        }

    def after(self, plan: Plan) -> Symbolic:
        """Return the state after the plan. Raises `RecoveryNotProved` if one of its steps is not fault-free."""
        if plan not in self._state_after:
            if plan[-1] not in self._fault_free_steps:
                raise RecoveryNotProved("a plan has a step that is not benign")
            self._state_after[plan] = _take_if_enabled(self.after(plan[:-1]), *self._fault_free_steps[plan[-1]])
        return self._state_after[plan]


def _take_if_enabled(state: Symbolic, step: Step, guard: Expr) -> Symbolic:
    """Return the state after the step where its guard holds and it stays within the domains, and `state` elsewhere."""
    circuit = state.circuit
    conditions = [state.holds(guard)]
    new_values = {}
    for update in step.updates:
        value = state.value(update.value)
        codes = tuple(state.cells[update.cell].domain.codes())
        conditions.append(circuit.within(value, codes[0], codes[-1]))
        # Clamped to the domain, so that numbers do not widen along a plan. A step that is taken is not affected.
        # An `Integer` has its values, and for each the literal "at least that value".
        new_values[update.cell] = Integer(codes, (TRUE, *map(value.at_least, codes[1:])))
    is_taken = circuit.all_of(conditions)
    return state.with_values(
        {cell: circuit.choose(is_taken, new_values[cell], state.values[cell]) for cell in new_values}
    )


def certify_recovery(
    protocol: Protocol, enlarged: Protocol, lemmas: InductionCertificate, plans: Plans, cache: Cache = NO_CACHE
) -> RecoveryCertificate:
    """Check the plans of each rank, unless the cache has that very obligation.

    `lemmas` and `plans` belong to the `enlarged` protocol. Raises `RecoveryNotProved`, or `TooWide` if a number has too
    many values to encode.
    """
    if not lemmas.in_domains:
        raise RecoveryNotProved("a step may assign a value outside its domain")
    if gap := find_coverage_gap(protocol, enlarged, lemmas):
        raise RecoveryNotProved(gap)
    recovery = recovery_of(enlarged)
    state = arbitrary(enlarged.cells)
    invariant = state.holds(lemmas.invariant)
    digest = ExprDigests(enlarged.cells)
    hypothesis = Hypothesis(state.circuit, [invariant])
    used_actions: set[str] = set()
    for clause_number, clause in enumerate(recovery.clauses):
        # The cache key has the content of each step and not its number, so an edit of another action does not change
        # it.
        step_digests = {}
        for step, is_fault_free in clause.for_proofs.benign:
            updates = {update.cell: update.value for update in step.updates}
            step_digests[step.number] = digest.of_step(ex.conjunction((step.enabled, is_fault_free)), updates)
        for rank, subgoal in enumerate(clause.milestones):
            start, target = rank_conditions(recovery, clause, rank)
            rank_plans = plans.get((clause_number, rank), ())
            obligation = (
                digest.of_expr(lemmas.invariant),
                digest.of_expr(start),
                digest.of_expr(target),
                [[*map(step_digests.get, plan)] for plan in rank_plans],
            )
            key = key_of(code_hash(__name__), version_of("python-sat"), repr(obligation))
            if not cache.load(_CACHE_KIND, key):
                # `scratch` discards this rank's gates afterwards.
                with state.scratch():
                    effects = PlanEffects(state, clause)
                    has_rank = state.holds(start)
                    raises_rank = state.circuit.any_of([effects.after(plan).holds(target) for plan in rank_plans])
                    # MiniSat answers easy questions sooner, and CaDiCaL gets the others.
                    if not (
                        hypothesis.confirms(has_rank, [raises_rank], BUDGET)
                        or _is_implied(state, [invariant, has_rank], raises_rank)
                    ):
                        raise RecoveryNotProved(f"the plans do not rule out that {subgoal.summary}")
                cache.store(_CACHE_KIND, key, b"climbs")  # any content that is not empty would do
            used_actions.update(enlarged.steps[step].action for plan in rank_plans for step in plan)
    return RecoveryCertificate(protocol, recovery_of(protocol), frozenset(used_actions), _ISSUER)


def _is_implied(state: Symbolic, premises: Sequence[Literal], claim: Literal) -> bool:
    """Whether CaDiCaL proves that the premises imply the claim."""
    with SatSolver(state) as solver:
        solver.assume(*premises)
        return solver.prove(claim) == Proved()


def find_coverage_gap(protocol: Protocol, enlarged: Protocol, lemmas: InductionCertificate) -> str:
    """Say why a proof about the enlarged protocol may miss states of the protocol. The result is empty if it cannot.

    Each run of the protocol must be a run of the enlarged protocol, in which the extra cells (scalar state variables)
    keep their initial values. Each state must also have room to recover. A user's code that reads a bound could break
    that.
    """
    lemmas.require_for(enlarged)
    cell_numbers = {str(cell.path): cell.number for cell in protocol.cells}
    # For each enlarged cell: its number in the protocol, if it exists there, and the value at which it otherwise stays
    sources = [(cell_numbers.get(str(cell.path)), enlarged.initial[0][cell.number]) for cell in enlarged.cells]
    initial_states = {
        tuple(initial if source is None else state[source] for source, initial in sources) for state in protocol.initial
    }
    if not initial_states <= set(enlarged.initial):
        return "spare epochs change the initial state"

    def embed(state: Symbolic) -> Symbolic:
        """Return the enlarged state that stands for a state of the protocol."""
        values = (constant(initial) if source is None else state.values[source] for source, initial in sources)
        return Symbolic(state.circuit, enlarged.cells, tuple(values))

    base_state = arbitrary(protocol.cells)
    enlarged_state = embed(base_state)
    circuit = base_state.circuit
    # Spare bounds add steps and so change their numbers. Match them by action and arguments.
    enlarged_steps = {step_text(enlarged, step): step for step in enlarged.steps}
    with SatSolver(base_state) as solver:
        # By induction on the run, the enlarged protocol reaches the embedded state, so the lemmas hold in it.
        solver.assume(enlarged_state.holds(lemmas.invariant))
        if solver.prove(enlarged_state.holds(recovery_of(enlarged).has_room)) != Proved():
            return "some states have too few spare epochs to recover in"
        # For each step, the same step of the enlarged protocol must be enabled too, and lead to the same state.
        for step in protocol.steps:
            after = base_state.after(step.updates)
            is_simulated = FALSE
            if enlarged_step := enlarged_steps.get(step_text(protocol, step)):
                is_simulated = circuit.both(
                    enlarged_state.holds(enlarged_step.enabled),
                    enlarged_state.after(enlarged_step.updates).same_state(embed(after)),
                )
            premises = [base_state.holds(step.enabled)]
            if not lemmas.in_domains:
                # The lemmas that keep values in their domains may not be learned yet. `certify_recovery` demands them.
                premises.append(after.in_domains())
            if solver.prove(circuit.both(is_simulated, after.in_domains()), premises) != Proved():
                location = protocol.action_named[step.action].place
                line = f" ({location.portable})" if location and not location.is_ours else ""
                reason = f"spare bounds change what {step.action} does{line}, so a proof would leave states out"
                return f"{reason}. Test a bound with require, and not with if"
    return ""
