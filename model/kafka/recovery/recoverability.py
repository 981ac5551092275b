"""Defines the property `Recoverability`: from every reachable state, some run without faults recovers the partition.

Suppose that a user's edit lets no follower back into the ISR. No record is lost, but once B has dropped out, the
partition is stuck, and this property fails with "B never rejoins the ISR". The claim is made twice, in two clauses. In
the first, every broker restarts. In the second, stopped brokers stay down, and the others must recover if they number
min ISR and include an ISR member.

`with_recoverability` only states the property. For that, `_Partition` answers three questions, in this order:

1. What does "recovered" mean? `recovery_goal.py` lists the conditions, such as that B is in the ISR.
2. Which steps may lead there? `counts` admits a fetch or an election, but no crash. In doubtful cases (`abandons`,
   `unclear`), no proof may use the step, and yet the state is not reported as stuck.
3. Has the finite model merely run out of epochs or records? `at_bound` and `room` keep that from looking like a bug.

The answers come from the formulas of each step, such as `write(leader=A)`: its precondition `enabled` and its
`updates`. Formulas are simplified as they are built, so `is not ex.FALSE` reads "may happen". To see what the user has
changed, a step is compared with its twin, which is the same step in unedited Kafka. A custom step differs from its
twin, or has none.

Verdicts rely on this file. It reads only variables and the formulas of steps, and calls none of the rules of the user's
design, so a design cannot excuse its own stall. The exception is a machine's term `assigned`, which has rules of its
own. It serves any protocol that has Kafka's variables.
"""

from __future__ import annotations

from collections import UserDict, defaultdict
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property, partial
from itertools import filterfalse, product
from typing import Any, Final

from tidegauge.model.errors import UsageError
from tidegauge.model.kafka.recovery.goal import NEVER_HOLDS, NO_LEADER, NO_WRITE, RecoveryGoal, has_committed
from tidegauge.model.kafka.recovery.prompt_runs import restrict_to_prompt_runs
from tidegauge.model.kafka.recovery.stopped_brokers import Broker
from tidegauge.model.kafka.state import Replica
from tidegauge.model.language import Truth, all_of, implies, minimum, reachable, where
from tidegauge.model.language import expr as ex
from tidegauge.model.language.calls.pauses import list_last_slots
from tidegauge.model.language.calls.roles import DerivedAction, StepRole
from tidegauge.model.language.domains import Field
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import Action, Course, Predicate, Protocol, Step
from tidegauge.model.language.recovery import RECOVERABILITY, Clause, Recovery
from tidegauge.model.language.staging.functions import adding
from tidegauge.model.language.staging.source_location import definition
from tidegauge.model.language.staging.step_invariants import substitute_cells
from tidegauge.model.language.twins import Twins

_SUMMARY: Final = "Once faults stop, the partition can get a leader, a full ISR with equal logs, and a committed write."
_FINAL_WRITE: Final = "With a broker down, Kafka may need one more write before it commits a record."
_CAVEATS: Final = {
    "advance_high_watermark": _FINAL_WRITE,
    "elect_when_possible": "It assumes that elect_when_possible runs, for which Kafka may need its periodic rebalance.",
}
#: The features that the property does not cover, with the reason. Each is recognised by an action that it adds.
_UNCOVERED: Final = {"produce_succeeds": ("retries", "Its producer may stop writing for reasons of its own")}
#: Kafka's actions in which the controller removes a follower from the ISR, and starts a leader epoch to do so.
_SHRINKING: Final = {"controller_shrinks_isr", "fence_member"}


class _Deferred(UserDict[int, Expr]):
    """A table that is built when it is first read."""

    def __init__(self, build: Callable[[], dict[int, Expr]]) -> None:
        self._build = build

    @cached_property
    def data(self) -> dict[int, Expr]:  # type: ignore[override]  # the base class has a plain attribute
        return self._build()


class _Partition(RecoveryGoal):
    """Builds the property's formulas at fixed bounds."""

    def __init__(
        self, protocol: Protocol, state: Any, min_insync: int, host: Protocol, added: set[str], twins: Twins | None
    ) -> None:
        self.protocol = protocol
        paths = ([part.name for part in cell.path.parts if isinstance(part, Field)] for cell in host.cells)
        kafka_variables = {".".join(names[:2]) for names in paths} - added
        super().__init__(state, kafka_variables.__contains__, min_insync, protocol._terms.get("assigned"))
        actions = protocol.action_named
        self.kafka_actions = (twins.original if twins else host).action_named
        self.user_actions = tuple(
            action.name
            for action in protocol.actions
            if _is_own(action, self.kafka_actions.get(action.name) if twins else None)
            if action._role is not StepRole.START  # unless it is fair, a recovery takes the prompt step in its place
        )
        self.twin = twins.twin if twins else lambda step: None if step.action in self.user_actions else step
        # the brokers that take part in a step
        self.parties = twins.participants if twins else lambda _: ()
        self.is_time = twins.is_time if twins else lambda _: False
        self.last_pause_slots = list_last_slots(protocol, only_pauses=True)
        self.added = added  # the paths of the user's variables
        self.custom_steps = [step for step in protocol.steps if twins and twins.is_custom(step)]
        # Find the steps by which a client writes, one of which a recovered leader must accept. A fair action is one
        # that must eventually run, even without a client. So a user's fair write is taken only if there is no other.
        writes = [step for step in protocol.steps if self.may_write(step) and not actions[step.action]._is_fault]
        client_writes = [*filter(self.is_clients, writes)]
        self.writes = [
            step for step in client_writes if step.action in self.kafka_actions or not actions[step.action].fairness
        ] or client_writes
        # A fair write means that the design appends records by itself, and may use up the log.
        self.fills_log = any(actions[step.action].fairness for step in writes)
        # These are the user's steps that may spend a leader epoch on removing a member from the ISR.
        self.shrinking = [
            step for step in protocol.steps if self.has_own_epoch(step) and self.shrinks(step) is not ex.FALSE
        ]
        # These are the user's other fair steps that give the same leader a new epoch.
        self.renewals = [
            step
            for step in protocol.steps
            if actions[step.action].fairness and self.has_own_epoch(step) and step not in self.shrinking
            if ex.conjunction((step.enabled, _changes(step, self.quorum.leader))) is ex.FALSE
        ]
        # A recovery must not get rid of a leader's uncommitted records, so decide who counts as the leader for that.
        # If an ISR shrink starts epoch 2 while the leader A is still in epoch 1, `self.leads(A)` is false for a while.
        # A user's step could drop A's records in that gap. So if the design has such a gap, ignore the epochs.
        changes_logs = any(
            self.departs(step, broker.log.length) for step in self.custom_steps for broker in self.replicas.values()
        )
        spans_epochs = self.shrinking or self.renewals or (changes_logs and any(map(self.keeps_leader, protocol.steps)))
        leads = self.is_in_office if spans_epochs else self.leads
        # For each broker: whether it leads, whether it stays up, and its log end. Every step is judged by these.
        self.roles = [(leads(name), self.stays(name), broker.log.length) for name, broker in self.replicas.items()]
        # For each broker: whether it is a working leader, and whether it has records to commit.
        self.serving = [
            (leads(name) & self.stays(name), ~has_committed(broker)) for name, broker in self.replicas.items()
        ]

    def split_catching_up(self) -> Iterator[Callable[..., Truth]]:
        """A proof within bounds has no distances, so it gets a subgoal for each offset."""

        def has_copied(offset: int, _: Replica, follower: Any, leader: Any) -> Truth:
            return implies(leader.log.has(offset), follower.log.has(offset))

        return (partial(has_copied, offset) for offset in next(iter(self.replicas.values())).log.offsets)

    def accepts_write(self) -> Truth:
        """Some client's write can extend the leader's log. The state after it must recover too, which commits it.

        This is waived once the model has no room for a record. But a design that fills the log itself could hide behind
        that, so its write must still be blocked by nothing but the lack of room.
        """
        accepted = (
            ex.conjunction((enabled, self.grows_leader(step)))
            for step in self.writes
            for enabled in (step.enabled, self.at_bound(step, self.twin(step)) if self.fills_log else ex.FALSE)
        )
        fits = _is_below_bound(self.state.next_record) & self.of_leader(lambda leader: ~leader.log.is_full)
        # `Truth(Formula(Shape.STEPS, ...))` only wraps a raw expression as a condition of the model's language.
        return implies(fits | self.fills_log, Truth(Formula(Shape.STEPS, ex.disjunction(accepted))))

    def grows_leader(self, step: Step) -> Expr:
        cases = (
            ((self.quorum.leader == name).expr, _rises(step, broker.log.length))
            for name, broker in self.replicas.items()
        )
        return ex.disjunction(map(ex.conjunction, cases))

    # The steps that a recovery may use

    def counts(self, step: Step, restarts: bool) -> Expr:
        """Return the condition under which the step is benign, which means that a recovery may use it.

        A fair step counts. So does a user's step that is marked neither as fair nor as a fault, unless it acts like a
        fault, an operator or a client. `harms` collects the effects that disqualify a step.
        """
        action = self.protocol.action_named[step.action]
        if action._is_fault or not (action.fairness or action.name in self.user_actions):
            return ex.FALSE
        harms = []
        # In the second clause, no broker may start or stop.
        if not restarts:
            harms = [_changes(step, stays) for _, stays, _ in self.roles]
        for leads, _, length in self.roles:  # dropping a write is no way to have committed the whole log
            harms.append(ex.conjunction((leads.expr, ex.less(_after(step, length), length.expr))))
        if not action.fairness:
            # An unmarked step must not write, crash, depose a running leader, or take a healthy broker out of service.
            budgets = filter(self.has, ("next_record", "crashes_left", "losses_left"))
            harms += [_changes(step, getattr(self.state, name)) for name in budgets]
            harms.append(ex.conjunction((self.is_led.expr, _changes(step, self.state.next_epoch))))
            for replica in self.replicas:
                healthy_conditions = (
                    self.stays(replica),
                    self.is_assigned(replica),
                    self.runs(replica) & ~self.is_in("fenced", replica),
                )
                harms += [_clears(step, condition) for condition in healthy_conditions]
        return ex.conjunction((step.fair_where, ex.negate(ex.disjunction(harms))))

    def abandons(self, step: Step) -> Expr:
        """Return the condition that the step deposes a leader that has records to commit, or gives up a replica.

        Deposing a leader that cannot commit may be just what recovery needs. But a design that does so after every
        write never commits anything. So no proof uses such a step, and no state that allows it is reported as stuck.
        """
        ends = (
            ex.conjunction((is_serving.expr, is_behind.expr, _changes(step, is_serving)))
            for is_serving, is_behind in self.serving
        )
        is_kafkas = self.keeps_leader(step) and not any(
            self.departs(step, is_serving) for is_serving, _ in self.serving
        )
        return ex.disjunction((ex.FALSE if is_kafkas else ex.disjunction(ends), self.gives_up_replica(step)))

    def gives_up_replica(self, step: Step) -> Expr:
        """Return the condition that a design's step unassigns a replica, which may be stuck, and expands no ISR."""
        if not self.assignment:
            return ex.FALSE
        leaves = ex.disjunction(_clears(step, self.is_assigned(replica)) for replica in self.replicas)
        joins = ex.disjunction(_clears(step, ~self.quorum.isr.has(replica)) for replica in self.replicas)
        return ex.conjunction((leaves, ex.negate(joins)))

    def keeps_leader(self, step: Step) -> bool:
        """Whether the step's twin starts an epoch under the same leader, for a reassignment or an ISR shrink."""
        reassigns = step.action == "controller_alters_isr" and self.has("quorum.removed")
        return (reassigns or step.action in _SHRINKING) and self.twin(step) is not None

    def departs(self, step: Step, value: Any) -> bool:
        """Return whether the step updates the value differently from its twin, or at all if it has no twin."""
        twin = self.twin(step)
        expected_value = _after(twin, value) if twin else value.expr
        return _after(step, value) is not expected_value

    def has_own_epoch(self, step: Step) -> bool:
        """Return whether the user has changed how the step uses up leader epochs.

        The elections that the model adds for a custom rule have no twin either, but they do not count.
        """
        return (step.action in self.user_actions or bool(self.twin(step))) and self.departs(step, self.state.next_epoch)

    def shrinks(self, step: Step, *members: Replica) -> Expr:
        """Return the condition that one of `members` (by default, any) leaves the ISR in a new epoch of its leader."""
        isr = (self.quorum.isr.has(replica) for replica in members or self.replicas)
        leaves = ex.disjunction(ex.conjunction((is_member.expr, _changes(step, is_member))) for is_member in isr)
        return ex.conjunction(
            (leaves, _rises(step, self.state.next_epoch), ex.negate(_changes(step, self.quorum.leader)))
        )

    def is_clients(self, step: Step) -> bool:
        """Return whether a step that appends a record does so for a client, and not for the design, as with a marker.

        That is true of `write`, of a step that appends in Kafka too, and of a new action if there is no `write`.
        """
        if step.action == "write" or (twin := self.twin(step)) is None:
            return step.action == "write" or (
                step.action not in self.kafka_actions and "write" not in self.protocol.action_named
            )
        return self.may_write(twin)

    @cached_property
    def brokers(self) -> list[Broker]:
        """For each broker, a helper that tells which steps use it. Without custom steps or outages, none is needed."""
        if not (self.custom_steps and self.has("replicas.up")):
            return []
        return [Broker(self.protocol, str(name), self.added) for name in self.replicas]

    @cached_property
    def taken_by_brokers(self) -> set[int]:
        """The numbers of the custom steps that plainly run on a broker, and not on the controller."""
        return {step.number for step in self.custom_steps if any(broker.takes(step) for broker in self.brokers)}

    def presumed(self) -> Iterator[tuple[str, str]]:
        """Yield a caveat for each action with a new guard that shows no sign of running on a broker.

        Such an action is presumed to be the controller's, so a recovery may use it while brokers are down.
        """
        steps = (
            step
            for step in self.custom_steps
            if self.brokers and not (self.parties(step) or step.number in self.taken_by_brokers)
        )
        changed_steps = []
        for step in steps:
            twin = self.twin(step)
            if not twin or twin.enabled is not step.enabled:
                changed_steps.append(step)
        for name in dict.fromkeys(step.action for step in changed_steps):
            yield name, f"It assumes that {name} is the controller's step, and so runs while a broker is down."

    @cached_property
    def unclear(self) -> _Deferred:
        """Only a proof reads this, so a search for a stuck state does not pay for it."""
        # Kafka's own steps, too, could run on a stopped broker that keeps its role.
        keeps_roles = [
            any(self.departs(step, variable) for step in self.custom_steps for variable in (replica.up, replica.leader))
            for _, replica in zip(self.brokers, self.replicas.values(), strict=False)
        ]
        return _Deferred(partial(self.find_unclear_states, keeps_roles))

    def find_unclear_states(self, keeps_roles: Sequence[bool]) -> dict[int, Expr]:
        """By step number, the states in which no proof may use the step, though they are not reported as stuck.

        There the step may need a broker that is down. Or it fills a log without `fills_log` having noticed, which would
        waive `accepts_write`.
        """
        lengths = [length for *_, length in self.roles]
        doubts = defaultdict[int, list[Expr]](list)
        if not self.fills_log:
            for step, log in product(self.custom_steps, lengths):
                # The step makes this log longer than every log was, so it writes rather than copies.
                writes = ex.conjunction(ex.less(length.expr, _after(step, log)) for length in lengths)
                doubts[step.number].append(writes)
        for broker, keeps_role in zip(self.brokers, keeps_roles, strict=True):
            for step in filterfalse(self.is_time, self.protocol.steps if keeps_role else self.custom_steps):
                is_taken = step.number in self.taken_by_brokers
                doubts[step.number].append(broker.acts_while_down(step, self.twin(step), self.parties(step), is_taken))
        doubt_by_step = {number: ex.disjunction(conditions) for number, conditions in doubts.items()}
        return {number: doubt for number, doubt in doubt_by_step.items() if doubt is not ex.FALSE}

    def may_write(self, step: Step) -> bool:
        return _changes(step, self.state.next_record) is not ex.FALSE

    # Bounds. Reaching one is neither a stall nor a recovery.

    def record_fits(self) -> Truth:
        return _is_below_bound(self.state.next_record) & all_of(
            ~broker.log.is_full for broker in self.replicas.values()
        )

    def at_bound(self, step: Step, twin: Step | None = None) -> Expr:
        """Return the condition that the step is disabled only because the model has run out of epochs or records.

        With `twin`, a condition that the user has added to Kafka's guard must still hold, even if it reads a counter.
        """
        # Map each counter to the condition that it has no room for this step.
        used_up = {self.state.next_epoch.expr: _runs_out(step, self.state.next_epoch)}
        if self.may_write(step):
            sizes = self.state.next_record, *(broker.log.length for broker in self.replicas.values())
            used_up |= {size.expr: _runs_out(step, size) for size in sizes}
        # A resumed action may wait for room at its next pause. A start need not, since the prompt step stands for it.
        # Nor need a call under `try`, since the call before it can time out.
        if self.protocol.action_named[step.action]._role is StepRole.RESUME:
            used_up |= {cell.read(): ex.less(ex.constant(0), cell.read()) for cell in self.last_pause_slots}
        # Relax each conjunct of the guard to "it holds, or a counter that it reads is used up". So `is_candidate and
        # next_epoch < 3` is at its bound where `is_candidate` holds and `next_epoch` is 3. `bounds` has the
        # subexpressions of each conjunct, among which the counters are looked up.
        parts = step.enabled.args if step.enabled.op is ex.Op.AND else (step.enabled,)
        bounds = {part: ex.walk([part]) for part in parts if not twin or part in ex.walk([twin.enabled])}
        relaxed_guard = ex.conjunction(
            ex.disjunction((part, *filter(None, map(used_up.get, bounds.get(part, ()))))) for part in parts
        )
        return ex.FALSE if relaxed_guard is step.enabled else ex.conjunction((relaxed_guard, ex.negate(step.enabled)))

    def room(self, is_settled: Truth | None = None) -> tuple[Truth, dict[str, int]]:
        """Return the condition that enough epochs and records are left for a recovery, and the most that one takes.

        This is an estimate. If it is too low, the proof fails. `is_settled` says that no renewal will be needed.
        """
        actions = self.protocol.action_named
        epoch = self.state.next_epoch
        fair = [step for step in self.protocol.steps if actions[step.action].fairness]
        user_steps = (
            step
            for step in fair
            if step.action in self.user_actions or (self.has_own_epoch(step) and step not in self.shrinking)
        )
        # Allow one further epoch if a fair step of the user's may start one, as when a leader steps down.
        steps_down = any(
            _changes(step, epoch) is not ex.FALSE
            for step in user_steps
            if is_settled is None or step not in self.renewals
        )
        # An election takes one epoch, and deposing a stopped leader before it takes another.
        needed = where(self.is_led, 0, where(self.quorum.leader.is_none, 1, 2)) + int(steps_down)
        if is_settled is not None:
            needed += where(is_settled, 0, 1)
        # Where Kafka's controller shrinks the ISR, each stopped follower in the ISR takes an epoch too.
        if actions.keys() & self.kafka_actions.keys() & _SHRINKING:
            needed += self.quorum.isr.filter(lambda member: ~self.runs(member) & (self.quorum.leader != member)).size
        spare = {"epochs": needed.expr.high}
        # The user's fair shrinks take one epoch for each follower that one of them is ready to remove in this state.
        # A fixed allowance would not do: a shrink would spend an epoch, and the next state would need as many again.
        if due := [
            (step, ex.disjunction((step.enabled, self.at_bound(step)))) for step in fair if step in self.shrinking
        ]:
            leaving = (
                [(step.fair_where, is_due, self.shrinks(step, replica)) for step, is_due in due]
                for replica in self.replicas
            )
            counted = (Truth(Formula(Shape.STEPS, ex.disjunction(map(ex.conjunction, cases)))) for cases in leaving)
            needed += minimum(sum(where(is_leaving, 1, 0) for is_leaving in counted), len(self.roles) - 1)
        # `expr.high` is the largest value that an expression can have, here the bound on epochs.
        has_room = epoch + needed <= epoch.expr.high
        # `shrinks` does not simplify to false for a step that only adds a member, which needs no spare epoch for it.
        if any(_may_clear(step, self.quorum.isr.has(replica)) for step, _ in due for replica in self.replicas):
            spare["epochs"] = needed.expr.high
        if any(map(self.may_write, fair)):
            return has_room & self.record_fits(), spare | {"records": 1, "log_size": 1}
        return has_room, spare

    # The property

    def clause(self, restarts: bool, qualifies: Truth, setting: str, conditions: Sequence[Predicate]) -> Clause:
        """Build the claim for the states in which `qualifies` holds. `setting` begins the sentence of its report."""
        user_subgoals = ((NEVER_HOLDS.format(condition.name), Truth(condition.formula)) for condition in conditions)
        subgoals = (*self.milestones(restarts), *user_subgoals, (NO_WRITE, self.accepts_write()))
        goals = (Predicate(RECOVERABILITY, condition.formula, None, text) for text, condition in subgoals)
        counted = ((step, self.counts(step, restarts)) for step in self.protocol.steps)
        benign = tuple((step, counts) for step, counts in counted if counts is not ex.FALSE)
        # Where a step is blocked only by a bound, or abandons a write, the state is not reported as stuck.
        unknown = [ex.conjunction((counts, self.at_bound(step))) for step, counts in benign]
        unknown += [ex.conjunction((counts, step.enabled, self.abandons(step))) for step, counts in benign]
        benign = tuple((step, ex.conjunction((counts, ex.negate(self.abandons(step))))) for step, counts in benign)
        milestones = tuple(goal for goal in goals if goal.expr is not ex.TRUE)
        # For reports, list the user's steps that might help more if they were marked as fair. To give up a replica
        # is an operator's way out, and no recovery.
        marked = {action.name for action in self.protocol.actions if action.fairness or action._is_fault}
        # Only a fair action can start and then wait for its timeout.
        origins = filter(None, (action._origin for action in self.protocol.actions))
        starts = {DerivedAction(each.action, StepRole.START).name for each in origins if each.role is StepRole.TIMEOUT}
        unmarked_actions = {*self.user_actions, *starts} - marked
        unmarked = tuple(
            step
            for step in self.protocol.steps
            if step.action in unmarked_actions and restarts and self.gives_up_replica(step) is ex.FALSE
        )
        writes = tuple((step, self.grows_leader(step)) for step in self.writes)
        return Clause(
            milestones, benign, qualifies.expr, ex.disjunction(unknown), setting, writes, unmarked, self.unclear
        )

    def recovery(self, conditions: Sequence[Predicate]) -> Recovery:
        # The first clause has restarts and applies to every state, since an empty `all_of` is true.
        with_restarts = self.clause(True, all_of(), "Even if faults stop", conditions)
        degraded = self.clause(False, self.can_do_without_stopped(), "While the stopped brokers stay down", conditions)
        goal = Formula(Shape.STEPS, with_restarts.goal)
        has_room, spare = self.room()
        prompt_clauses = (
            restrict_to_prompt_runs(self.protocol, each, self.is_time, self.at_bound)
            for each in (with_restarts, degraded)
        )
        recovery = Recovery(
            *(RECOVERABILITY, goal, definition(with_recoverability), _SUMMARY, Course.ALWAYS_REACHABLE),
            clauses=(with_restarts, degraded),
            has_room=has_room.expr,
            spare=tuple(spare.items()),
            custom=self.user_actions,
            caveats=(*_CAVEATS.items(), *self.presumed()),
            inherited_caveats=(_FINAL_WRITE,),
            prompt_clauses=tuple(filter(None, prompt_clauses)),
        )
        return replace(recovery, renewing_first=self.put_renewals_first(recovery)) if self.renewals else recovery

    def put_renewals_first(self, recovery: Recovery) -> Recovery:
        """Return a stronger property, in which a leader counts as elected only once no renewal is due.

        A renewal makes every follower start again, so a proof is far shorter if that comes first. But a right design
        may always have a renewal due, so no state counts as stuck under this property.
        """
        due = (condition for step in self.renewals for condition in (step.enabled, self.at_bound(step)))
        is_settled = self.is_led & ~Truth(Formula(Shape.STEPS, ex.disjunction(due)))

        def strengthen(subgoal: Predicate) -> Predicate:
            return replace(subgoal, formula=is_settled.formula) if subgoal.summary == NO_LEADER else subgoal

        clauses = (
            replace(clause, milestones=tuple(map(strengthen, clause.milestones)), at_bound=ex.TRUE)
            for clause in recovery.clauses
        )
        has_room, spare = self.room(is_settled)
        renewals = frozenset(step.action for step in self.renewals)
        return replace(
            recovery, clauses=tuple(clauses), has_room=has_room.expr, spare=tuple(spare.items()), renewals=renewals
        )


def with_recoverability(
    protocol: Protocol,
    min_insync: int,
    host: Protocol,
    added: set[str],
    twins: Callable[[], Twins] | None = None,
    _conditions: Sequence[Predicate] = (),
) -> Protocol:
    """Return the protocol with the property added. Raises `UsageError` for a feature that it does not cover.

    `host` is the Kafka model whose variables the protocol has, and `added` names the user's further variables. `twins`
    makes the table that pairs each step with Kafka's. `_conditions` are the user's further subgoals.
    """
    for feature, why in (refusal for action, refusal in _UNCOVERED.items() if action in protocol.action_named):
        instead = f'Set {feature} = "none", or leave {RECOVERABILITY} out'
        raise UsageError(f"{RECOVERABILITY} does not cover the feature {feature}", why=why, instead=instead)
    staged = list[Recovery]()
    matched = twins() if twins else None  # this stages a protocol, which cannot be done inside a property

    # `_Partition` needs a symbolic state, which the language gives only to a property. So `adding` runs this dummy
    # property, which passes the result out through the list `staged`. If it runs twice, it reuses the first result.
    @reachable
    def recoverability(state: Any) -> Truth:
        staged.append(
            staged[0] if staged else _Partition(protocol, state, min_insync, host, added, matched).recovery(_conditions)
        )
        return all_of()

    stagers = adding(replace(protocol, steps=(), invariants=(), witnesses=(), progress=()), [recoverability])._stagers
    recovery = staged[0]
    staged.clear()  # `show` stages it again, to list the functions that run
    return replace(protocol, progress=(*protocol.progress, recovery), _stagers=stagers)


def _is_own(action: Action, kafkas: Action | None) -> bool:
    """Return whether the action is the user's, so that it may help a recovery even if it is not marked as fair.

    Shipped actions and edited copies keep Kafka's marks. So does a replacement of Kafka's action `kafkas` if neither is
    fair, as with a crash.
    """
    is_shipped = action.place and action.place.portable.startswith(("model/kafka/", "model/study/", "model/language/"))
    return not (is_shipped or action._is_copied or (kafkas and not (kafkas.fairness or action.fairness)))


def _is_below_bound(number: Any) -> Truth:
    return all_of(number < number.expr.high)


def _after(step: Step, value: Any) -> Expr:
    """Return the value after the step, as an expression over the state before it."""
    return substitute_cells(value.expr, {update.cell: update.value for update in step.updates})


def _changes(step: Step, value: Any) -> Expr:
    return ex.negate(ex.equal(value.expr, _after(step, value)))


def _clears(step: Step, flag: Truth) -> Expr:
    return ex.conjunction((flag.expr, _changes(step, flag)))


def _may_clear(step: Step, flag: Truth) -> bool:
    """Return False if the step plainly keeps this cell true."""
    return substitute_cells(_after(step, flag), {flag.expr.value: ex.TRUE}) is not ex.TRUE


def _rises(step: Step, number: Any) -> Expr:
    return ex.less(number.expr, _after(step, number))


def _runs_out(step: Step, number: Any) -> Expr:
    overflows = ex.less(ex.constant(number.expr.high), _after(step, number))
    return ex.disjunction((ex.negate(_is_below_bound(number).expr), overflows))
