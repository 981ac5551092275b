"""States `Recoverability` of a machine for all sizes. That verdict relies on this code.

The goal is the very code that a check within bounds stages. The rules on which steps a recovery may use are stated
again here, since within bounds they depend on how each step's formulas simplify. These rules may be stricter, which can
only cost a proof. The prover's audit shows at small bounds that they are no laxer.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator
from functools import cache, partial
from typing import Any

from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.formulas import Formula
from tidegauge.checker.core.prove.all_sizes.lowering import Lowering
from tidegauge.checker.core.prove.all_sizes.ranking import RecoveryQuestion, Subgoal, SymbolicClause, choose_arguments
from tidegauge.checker.core.prove.all_sizes.substitution import StateReader, read_bounded
from tidegauge.checker.core.prove.all_sizes.system import Step
from tidegauge.checker.core.prove.all_sizes.trees import LENGTH
from tidegauge.checker.kafka.machine.comparison.actors import is_time, list_roles
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair, declared_name
from tidegauge.checker.kafka.machine.originals.description import ActionKind
from tidegauge.model.kafka.recovery.goal import NEVER_HOLDS, NO_LEADER, NO_WRITE, RecoveryGoal, has_committed
from tidegauge.model.language import Truth, all_of, any_of, implies, invariant
from tidegauge.model.language.recovery import recovery_of
from tidegauge.model.language.symbolic import Term, term_of


class QuestionBuilder:
    """`encodings` has the machine's symbolic form, and its protocol with the property at the bounds of `pair`."""

    def __init__(self, pair: MachinePair, encodings: EncodingPair) -> None:
        self._pair = pair
        self._protocol = encodings.protocol
        self._system = system = encodings.system
        self._lower = Lowering(system.before)
        self._make_goal = partial(
            RecoveryGoal,
            has={*map(declared_name, pair.original.cells)}.__contains__,
            min_insync=encodings.sizes["min_insync"],
            assignment=system.form.assignment,
        )
        self._leader_end = self._stage(
            lambda goal, _: self._to_formula(goal.measure_leader(lambda own: own.log.length))
        )
        self._arguments = {"epochs": system.before["quorum"]["leader_epoch"], "log_size": self._leader_end}

    def _stage(self, function: Callable[[RecoveryGoal, RecoveryGoal], Any]) -> Any:
        """Call a function with the states before and after a step, which the language gives only to an invariant."""
        results = []

        def recovery(before: Any, after: Any) -> None:
            results.append(function(self._make_goal(before), self._make_goal(after)))

        self._system.form.predicate(invariant(recovery))
        return results[-1]  # staging starts again whenever it must unroll a loop

    def _to_formula(self, value: Any) -> Any:
        return self._lower(term_of(value))

    def build(self, renewals: Collection[str]) -> RecoveryQuestion:
        """A leader counts as elected only once none of the `renewals` is due, which only makes the goal stronger."""
        state = self._system.before
        ends = [broker["log"][LENGTH] for broker in state["replicas"].values()]
        clauses = [self._stage(partial(self._state_clause, restarts, renewals)) for restarts in (True, False)]
        last_subgoals = [*self._state_last_subgoals()]
        return RecoveryQuestion(
            [clause._replace(subgoals=[*clause.subgoals, *last_subgoals]) for clause in clauses],
            selector=state["quorum"]["leader"],
            counters=[[state["next_epoch"]], [state["next_record"], *ends]],
            arguments=self._arguments,
        )

    def _list_steps(self, actions: Collection[str]) -> list[Step]:
        steps = (step for step in self._system.steps if step.action.name in actions)
        return [step.with_arguments(choose_arguments(step, self._arguments)) for step in steps]

    def _state_clause(
        self, restarts: bool, renewals: Collection[str], goal: RecoveryGoal, after: RecoveryGoal
    ) -> SymbolicClause:
        subgoals = []
        for summary, condition in goal.milestones(restarts):
            holds = self._to_formula(condition)
            if summary == NO_LEADER:
                holds = f.and_(holds, *(f.negate(_ignore_bounds(step.guard)) for step in self._list_steps(renewals)))
            subgoals.append(Subgoal(summary, holds, self._to_formula(goal.distances.get(summary, int)())))
        rules = {is_fair: term_of(all_of(*_list_rules(goal, after, restarts, is_fair))) for is_fair in (False, True)}
        qualifies = f.TRUE if restarts else self._to_formula(goal.can_do_without_stopped())
        return SymbolicClause(qualifies, subgoals, cache(partial(self._state_usability, rules)))

    def _state_last_subgoals(self) -> Iterator[Subgoal]:
        """Yield the user's own subgoals, and that the leader accepts a write. Here no full log waives that."""
        form = self._system.form
        for condition in map(form.predicate, form.recovery_conditions):
            holds = f.and_(self._lower(condition.is_defined), self._lower(condition.term))
            yield Subgoal(NEVER_HOLDS.format(condition.name), holds)
        writes = self._list_steps(self._pair.base.list_actions(ActionKind.WRITE))
        end = self._leader_end
        accepted = (f.and_(step.guard, f.less(end, StateReader(step.after)(end))) for step in writes)
        yield Subgoal(NO_WRITE, f.or_(*accepted), needs=tuple(writes[:1]))

    def _state_usability(self, rules_by_fairness: dict[bool, Term], step: Step) -> Formula:
        """Return the condition under which a recovery may take the step."""
        action = self._protocol.action_named[step.action.name]
        if action._is_fault or not (action.fairness or action.name in recovery_of(self._protocol).custom):
            return f.FALSE
        is_harmless = Lowering(self._system.before, step.after)(rules_by_fairness[bool(action.fairness)])
        return f.and_(self._state_fairness(step), is_harmless, *self._require_brokers_up(step))

    def _state_fairness(self, step: Step) -> Formula:
        """Kafka's conditions on fairness read no size, so those at small bounds serve. A user's own are not used."""
        name = step.action.name
        if any(marked.fair_where and marked.function.__name__ == name for marked in self._system.form.action_functions):
            return f.FALSE
        if name not in self._pair.original.action_named:
            return f.TRUE
        for bounded in self._protocol.steps:
            pairs = zip(step.arguments, bounded.arguments, strict=False)
            if bounded.action == name and all(ours == code for ours, code in pairs if isinstance(ours, int)):
                return read_bounded(bounded.fair_where, self._protocol.cells, self._system.before)
        return f.FALSE

    def _require_brokers_up(self, step: Step) -> Iterator[Formula]:
        """Yield that each broker which takes part, or whose own variables the step uses, is up before or after it."""
        pair = self._pair
        if is_time(pair.copy.action_named[step.action.name]):
            return
        roles = list_roles(pair.copy, pair.action_roles, step.action.name)
        arguments = zip(step.action.parameters, step.arguments, strict=True)
        brokers = {argument for parameter, argument in arguments if parameter.name in roles}
        changes = self._system.changes(step)
        paths = [node.value.path for node in f.walk([step.guard, *changes.values()]) if node.kind is f.CELL]
        # A registration clears its broker's position everywhere, which stands for a new broker epoch.
        paths += [path for path, value in changes.items() if (path[2:3], value) != (("positions",), f.MINUS_ONE)]
        for variable, *keys in paths:
            if variable == "replicas" and f"replicas.{keys[1]}" not in ("replicas.up", *pair.base.messages):
                brokers.add(keys[0].code)
        for key, broker in self._system.before["replicas"].items():
            if key.code in brokers:
                yield f.or_(broker["up"], step.after["replicas"][key]["up"])


def _ignore_bounds(guard: Formula) -> Formula:
    return f.and_(*(part for part in f.conjuncts(guard) if all(node.kind is not f.BOUND for node in f.walk([part]))))


def _list_rules(before: RecoveryGoal, after: RecoveryGoal, restarts: bool, is_fair: bool) -> Iterator[Truth]:
    """Yield what a step must meet to be neither a fault nor a way to abandon a write or a replica."""
    expands_isr = any_of(after.quorum.isr.has(name) & ~before.quorum.isr.has(name) for name in before.replicas)
    for name, broker in before.replicas.items():
        is_leader = before.is_in_office(name)
        yield implies(is_leader, after.replicas[name].log.length >= broker.log.length)
        is_serving = is_leader & before.stays(name)
        yield implies(is_serving & ~has_committed(broker), after.is_in_office(name) & after.stays(name))
        yield implies(before.is_assigned(name), after.is_assigned(name) | (expands_isr & is_fair))
        if not restarts:
            yield all_of(before.stays(name) == after.stays(name))
        if not is_fair:
            yield implies(before.stays(name), after.stays(name))
            yield implies(*(goal.runs(name) & ~goal.is_in("fenced", name) for goal in (before, after)))
    if not is_fair:
        for counter in ("next_record", "crashes_left", "losses_left"):
            yield getattr(before.state, counter) == getattr(after.state, counter)
        yield implies(before.is_led, before.state.next_epoch == after.state.next_epoch)
