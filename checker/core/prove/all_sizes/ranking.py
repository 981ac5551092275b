"""Checks a proof that every reachable state can recover, for all sizes. That verdict relies on this code.

As in `recovery_proof.py`, a state's rank is the number of subgoals that it meets in order, and a plan is a list of
fault-free steps, each skipped where it is disabled. But no fixed plan lets a follower catch up with a log of any
length. So a plan may also keep the rank and reduce a distance, such as that follower's lag. Distances are natural
numbers, so that cannot go on for ever.

A heuristic proposes lemmas and plans to a `RankingProver`, which gives a certificate once every rank is proved. Each
rank is split into cases by the value of one variable, such as who leads, which makes the formulas much smaller.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import ExitStack
from dataclasses import dataclass, replace
from functools import cache, partial
from itertools import chain, product, starmap
from typing import NamedTuple, TypeAlias

from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.attempt import AllSizesCertificate
from tidegauge.checker.core.prove.all_sizes.distant_bounds import state_independence
from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.formulas import Formula
from tidegauge.checker.core.prove.all_sizes.goals import GoalProver, ProofSetup, SharedProofState
from tidegauge.checker.core.prove.all_sizes.recorded import Records
from tidegauge.checker.core.prove.all_sizes.recovery_goals import RecoveryGoalProver
from tidegauge.checker.core.prove.all_sizes.solver import Solver, SolverContext
from tidegauge.checker.core.prove.all_sizes.substitution import StateReader
from tidegauge.checker.core.prove.all_sizes.system import Step
from tidegauge.checker.core.prove.all_sizes.trees import Tree, map_leaves
from tidegauge.checker.core.prove.answers import Proved, RecoveryNotProved
from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.recovery import recovery_of
from tidegauge.model.language.symbolic.terms import MIN_ISR_BOUND, REPLICAS_BOUND

Plan: TypeAlias = tuple[Step, ...]


class Subgoal(NamedTuple):
    summary: str
    holds: Formula
    distance: Formula = f.ZERO
    #: Steps that it asks to be enabled, so that the bounds must leave room for them.
    needs: Plan = ()


class SymbolicClause(NamedTuple):
    """A clause of the property, as formulas about the unknown state. `usable` says where each step is fault-free."""

    qualifies: Formula
    subgoals: Sequence[Subgoal]
    usable: Callable[[Step], Formula]


class RecoveryQuestion(NamedTuple):
    clauses: Sequence[SymbolicClause]
    #: The scalar by whose value each rank is split.
    selector: Formula
    #: Groups of scalars that count towards a bound. A step that changes the first of a group needs room in all.
    counters: Sequence[Sequence[Formula]]
    #: By the name of a bound, the argument for a parameter that ranges up to it.
    arguments: Mapping[str, Formula]


class Position(NamedTuple):
    """The states of one clause that have this rank, and this value of the selector."""

    clause: int
    rank: int
    case: Formula


@dataclass(frozen=True)
class RankingCertificate:
    """Where these `invariants` hold, the symbolic form of the protocol can always recover by these `actions`."""

    protocol: Protocol
    invariants: AllSizesCertificate
    actions: frozenset[str]


def choose_arguments(step: Step, arguments: Mapping[str, Formula]) -> dict[Formula, Formula]:
    """Return a value for each variable of the step. Its guard tests their ranges, so any values are sound."""
    variables = (argument for argument in step.arguments if isinstance(argument, Formula))
    return {variable: arguments.get(variable.value[1], f.ZERO) for variable in variables}


class RankingProver(ExitStack):
    """Use it in a `with` block, which frees its solvers. Its methods may raise `RecoveryNotProved` or `ModelError`.

    `invariants` may be proved for any cluster, with history variables, or without some of these actions.
    """

    def __init__(
        self,
        encodings: EncodingPair,
        question: RecoveryQuestion,
        invariants: AllSizesCertificate,
        context: SolverContext,
        records: Records,
    ) -> None:
        super().__init__()
        self.encodings = encodings
        self.question = question
        self._system = system = encodings.system
        self._invariants = invariants
        self._records = records
        low, high = system.limits[question.selector.value]
        self.cases = [f.constant(code, question.selector.sort) for code in range(low.value, high.value)]
        #: The plans of each position that is proved.
        self.plans: dict[Position, Sequence[Plan]] = {}
        self._states: dict[tuple[int, Formula, Plan], tuple[Tree, StateReader]] = {}
        self._get_changes = cache(system.changes)
        claims = f.and_(*invariants.hypothesis)
        if REPLICAS_BOUND in invariants.symbolic_bounds:
            cluster = {name: encodings.sizes[name] for name in (REPLICAS_BOUND, MIN_ISR_BOUND)}
            claims = StateReader(system.before, cluster)(claims)
        self._claims = f.conjuncts(claims)
        small_model = system.before, encodings.protocol.cells, encodings.sizes
        self._shared = SharedProofState(
            ProofSetup({}, system.type_assumptions(), (), small_model, context.seed), context
        )
        self._bounds = {node.value.name: node for node in f.walk([self._shared.in_domains]) if node.kind is f.BOUND}
        self._assume(filter(self._reads_only_state, self._claims))

    def _reads_only_state(self, claim: Formula) -> bool:
        return not claim.free and all(
            node.value in self._system.limits for node in f.walk([claim]) if node.kind is f.CELL
        )

    def _assume(self, invariants: Iterable[Formula]) -> None:
        self._hypothesis = f.and_(*invariants)
        self._goals = self._make_goal_prover(self._hypothesis)

    def _make_goal_prover(self, hypothesis: Formula) -> GoalProver:
        return self.enter_context(RecoveryGoalProver(self._shared, hypothesis, self._records))

    def _is_implied(self, goal: Formula, name: str) -> bool:
        """Whether the hypothesis is shown to imply the goal. The name only selects hints."""
        proof_cache = self._system.proof_cache
        key = proof_cache.make_key(self._shared.in_domains, self._hypothesis, goal)
        if key not in proof_cache:
            self._shared.context.work_spent = 0
            if not self._goals.prove_claim(goal, name):
                return False
            proof_cache.add(key)
        return True

    def add_lemmas(self, candidates: Iterable[Formula]) -> None:
        """Assume the largest set of the candidates that is inductive."""
        lemmas = [*filter(self._reads_only_state, candidates)]
        unassuming = self._make_goal_prover(f.TRUE)
        for step in _list_cases(self._system.initial_steps):
            after = StateReader(step.after)
            self._shared.context.work_spent = 0
            lemmas = [lemma for lemma in lemmas if unassuming.prove_claim(f.implies(step.guard, after(lemma)), "start")]
        previous_lemmas = None
        while lemmas != previous_lemmas:
            previous_lemmas = lemmas
            for step in _list_cases([*self._system.steps, *self._system.faults]):
                is_preserved = partial(self._is_preserved, step, f.and_(*lemmas))
                if not is_preserved(*lemmas):
                    lemmas = [*filter(is_preserved, lemmas)]
        if lemmas:
            self._assume((self._hypothesis, *lemmas))

    def _is_preserved(self, step: Step, assumed: Formula, *claims: Formula) -> bool:
        goals = (goal for goal in map(StateReader(step.after), claims) if goal not in claims)
        return self._is_implied(f.implies(f.and_(step.guard, assumed), f.and_(*goals)), "lemma")

    def _run_plan(self, clause: int, case: Formula, plan: Plan) -> tuple[Tree, StateReader]:
        """Return the state after a plan. Plans that begin alike share that work."""
        before = self._system.before
        if (clause, case, plan) not in self._states:
            if not plan:
                state = map_leaves(lambda leaf: case if leaf is self.question.selector else leaf, before)
            else:
                state, read = self._run_plan(clause, case, plan[:-1])
                step = self._restrict(clause, plan[-1])
                step = step.with_arguments(choose_arguments(step, self.question.arguments))
                is_taken = read(step.guard)

                def update(current: Formula, old: Formula, new: Formula) -> Formula:
                    return current if new is old else f.if_else(is_taken, read(new), current)

                if is_taken is not f.FALSE:
                    state = map_leaves(update, state, before, step.after)
            self._states[clause, case, plan] = state, StateReader(state)
        return self._states[clause, case, plan]

    def _restrict(self, clause: int, step: Step) -> Step:
        """Return the step as a recovery may take it."""
        return replace(step, guard=f.and_(step.guard, self.question.clauses[clause].usable(step)))

    def _state_room(self, plans: Sequence[Plan]) -> Iterator[Formula]:
        """Yield that each bound is far enough for any of the plans. `distant_bounds.py` justifies any such guess."""
        for counters in self.question.counters:
            path = counters[0].value.path
            if use := max(sum(path in self._get_changes(step) for step in plan) for plan in plans):
                yield from (
                    f.at_most(f.add(counter, f.constant(use)), self._bounds[counter.value.up_to])
                    for counter in counters
                )

    def prove_position(self, position: Position, plans: Sequence[Plan]) -> bool:
        """Try to show that each state of the position has a plan that raises its rank, or reduces its distance."""
        if not {*chain(*plans)} <= {*self._system.steps}:
            return False
        number, rank, case = position
        clause = self.question.clauses[number]
        subgoal = clause.subgoals[rank]
        is_in_case = f.equal(self.question.selector, case)
        earlier_subgoals = [earlier.holds for earlier in clause.subgoals[:rank]]
        _, before = self._run_plan(number, case, ())
        room = self._state_room([plan + subgoal.needs for plan in plans or [()]])
        start = f.and_(is_in_case, before(f.and_(clause.qualifies, *earlier_subgoals, f.negate(subgoal.holds))), *room)
        kept = (holds for index, holds in enumerate(earlier_subgoals) if not self._is_empty_rank(number, index))
        keeps_rank = f.and_(clause.qualifies, *kept)
        successes = []
        for plan in plans:
            _, after = self._run_plan(number, case, plan)
            is_nearer = f.within(after(subgoal.distance), f.ZERO, before(subgoal.distance))
            successes.append(f.and_(after(keeps_rank), f.or_(after(subgoal.holds), is_nearer)))
        if self._is_implied(f.implies(start, f.or_(*successes)), f"{subgoal.summary}, in case {case.value}"):
            self.plans[position] = plans
        return position in self.plans

    def _is_empty_rank(self, clause: int, rank: int) -> bool:
        """Whether no reachable state has this rank. A plan then meets its subgoal by meeting the earlier ones."""
        return not any(self.plans.get(Position(clause, rank, case), True) for case in self.cases)

    def get_subgoal(self, position: Position) -> Subgoal:
        return self.question.clauses[position.clause].subgoals[position.rank]

    def list_positions(self) -> Iterator[Position]:
        for number, clause in enumerate(self.question.clauses):
            yield from starmap(Position, product([number], range(len(clause.subgoals)), self.cases))

    def certify(self) -> RankingCertificate:
        """Check that every position is proved, and all that those proofs have taken for granted."""
        if not self.plans.keys() >= {*self.list_positions()}:
            raise RecoveryNotProved("a rank has no proof")
        system = self._system
        unedited_actions = self._invariants.unedited_actions
        growing_bounds = {counter.value.up_to for counter in chain(*self.question.counters)}
        for step in _list_cases([*system.initial_steps, *system.steps, *system.faults], without=unedited_actions):
            if not self._is_implied(state_independence(step, system.record, growing_bounds), "bounds"):
                raise RecoveryNotProved(f"larger bounds may change what {step.action.name} does")
        self._require_invariants_kept()
        self.encodings.require_same_steps(without=unedited_actions)
        used_steps = {(position.clause, step): None for position, plans in self.plans.items() for step in chain(*plans)}
        self._audit_question(used_steps)
        actions = frozenset(step.action.name for _, step in used_steps)
        return RankingCertificate(self.encodings.protocol, self._invariants, actions)

    def _require_invariants_kept(self) -> None:
        """Show that the steps which the invariants' proof did not have, such as the loss of a message, keep them."""
        solver = Solver(self._shared.context, self._hypothesis, self._shared.in_domains)
        paths_read = {
            claim: {node.value.path for node in f.walk([claim]) if node.kind is f.CELL} for claim in self._claims
        }
        for step in _list_cases(self._system.steps, without=self._invariants.actions):
            after = StateReader(step.after)
            for claim in self._claims:
                if not paths_read[claim].isdisjoint(self._get_changes(step)):
                    self._shared.context.work_spent = 0
                    if not solver.refutes(f.and_(step.guard, claim, f.negate(after(claim))), [], f.TRUE, 5):
                        raise RecoveryNotProved(f"a lemma may not survive {step.action.name}")

    def _audit_question(self, used_steps: Collection[tuple[int, Step]]) -> None:
        """Show by SAT that this proof has asked no less, and allowed no more, than one within bounds would."""
        encode = self.encodings
        protocol = encode.protocol
        holds = encode.state.holds
        bounded_clauses = [clause.for_proofs for clause in recovery_of(protocol).clauses]
        implications = []
        for clause, bounded in zip(self.question.clauses, bounded_clauses, strict=True):
            implications.append((holds(bounded.qualifies), encode(clause.qualifies)))
            implications.append((encode(f.and_(*(subgoal.holds for subgoal in clause.subgoals))), holds(bounded.goal)))
        for number, step in used_steps:
            benign = {(other.action, other.arguments): condition for other, condition in bounded_clauses[number].benign}
            for arguments, instance in encode.enumerate_arguments(self._restrict(number, step)):
                implications.append(
                    (encode(instance.guard), holds(benign.get((step.action.name, arguments), ex.FALSE)))
                )
        with encode.make_solver(self._hypothesis) as solver:
            if any(solver.prove(conclusion, [premise]) != Proved() for premise, conclusion in implications):
                raise RecoveryNotProved("recovery is not shown to mean the same with unknown bounds as with small ones")


def _list_cases(steps: Iterable[Step], without: Collection[str] = ()) -> Iterator[Step]:
    return (case for step in steps if step.action.name not in without for case in step.cases())
