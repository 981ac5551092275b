"""Finds the edited steps of a Kafka state machine that use what no real broker could know.

A model has one global state, so a user can "fix" Kafka by giving a leader the guard `len(state.replicas[follower].log)
> 0`. This module reports that the step reads a value that the leader cannot see, and that finding qualifies the
verdict. `find_non_local_uses` runs five checks:

    check_reads            a step depends only on what its participants can see
    check_writes           it changes only their variables, and sends or receives their messages
    check_broker_is_up     it does not run on a broker that is down
    check_flooding         it does not push all older messages out of a queue
    check_timely_fetches   a leader treats prompt and delayed fetches alike

A step's participants are the broker or controller that takes it, and in a fetch the leader too. Their own cells
(scalars of the state) are private, and all others foreign. Messages have rules of their own, which are imported: a
receiver may see and consume a message, and a sender may add one but not alter it or take it back. A slot is the cells
that hold one message, and a channel is a queue of up to `per_pair` slots from one sender to one receiver.

`pair.copy` is the user's model, and `pair.original` the shipped one. `pair.twin(step)` is the original's step with the
same action and arguments, if any, and a step `is_custom` if it is new or differs from that. The original takes some
shortcuts itself: `propose` requires that the leader's view is current, which no leader knows. An edit may keep those.

A SAT solver decides each check for all states, reachable or not, and what it cannot decide is reported.
`state.holds(condition)` encodes a condition for the solver, and a minus sign negates the result.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache, cached_property, partial
from itertools import groupby, product
from operator import attrgetter
from typing import Final

from tidegauge.checker.core.prove.answers import Proved
from tidegauge.checker.core.prove.circuit import Literal
from tidegauge.checker.core.prove.sat import SatSolver
from tidegauge.checker.core.prove.symbolic import Symbolic, arbitrary
from tidegauge.checker.core.result.finding_kinds import Requirement
from tidegauge.checker.core.trace.stuck import conjuncts
from tidegauge.checker.kafka.machine.assumptions.fault_model import FaultModel
from tidegauge.checker.kafka.machine.comparison.actors import find_participants
from tidegauge.checker.kafka.machine.comparison.cells import (
    assignments_of,
    cells_of,
    cells_read_by_any,
    has_no_error,
    is_any_set,
    reset_value,
    value_after,
)
from tidegauge.checker.kafka.machine.comparison.in_flight import (
    ANNOUNCED_ISR,
    MessageSlot,
    list_slots,
    may_change_slot,
    split_off_forgetting,
    split_off_outdating,
)
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair, declared_name
from tidegauge.checker.kafka.machine.comparison.relevance import find_checked_cells, find_cone_of_influence
from tidegauge.checker.kafka.machine.comparison.simple_invariants import exclude_unsent_messages, select_inductive
from tidegauge.checker.kafka.machine.comparison.source_diff import SourceDiff
from tidegauge.checker.kafka.machine.originals.description import (
    CONTROLLER,
    ActionKind,
)
from tidegauge.checker.review.changed_assumption import ChangedAssumption
from tidegauge.checker.review.knowledge.channels import consumes_message, fills_channel, may_change_channel
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language import expr as ex
from tidegauge.model.language.calls.pauses import list_last_slots
from tidegauge.model.language.calls.roles import CALLS, StepRole
from tidegauge.model.language.messages.messages import RECEIVER
from tidegauge.model.language.protocol import Step
from tidegauge.model.language.staging.step_invariants import substitute_cells

#: Why a receiver cannot see all of these messages.
_ERASED: Final = {
    ANNOUNCED_ISR: "A shortcut in become_leader erases that value, so delete that line",
    "replicas.proposal": "Only the controller sees whether a request stands, and a shortcut erases an outdated one",
}


def find_non_local_uses(
    rules: type[LocalityChecker], pair: MachinePair, source_diff: SourceDiff, has_spare_slot: bool = False
) -> Iterator[ChangedAssumption]:
    """Yield each use that an edited step makes of what its participants cannot know.

    `rules` is the subclass that says which of those uses are a merged request. With `has_spare_slot`, each channel is
    one slot longer than the user wrote, and no step may fill one by itself.
    """
    # Actions that the language adds, such as losing a message, are not checked.
    # Nor are those that only repeat what the steps between an action's awaits do, or run none of its lines.
    actions_in_user_file = {action.name for action in pair.copy.actions if action._is_new and not action._is_repetition}
    steps = [step for step in pair.copy.steps if pair.is_custom(step) and step.action in actions_in_user_file]
    if not steps:
        return
    # A crash may drop the messages that are on their way to its broker. The verdict says so.
    dropped_cells = {
        (step.number, cell.number)
        for step, _, slot in FaultModel(pair).messages_dropped_by_crashes()
        for cell in slot.cells
    }
    # A stop also ends what its broker waits for. No design can name those cells.
    if any(action._origin for action in pair.copy.actions):
        calls = [cell.number for cell in pair.copy.cells if cell.path.names[0] == CALLS]
        dropped_cells.update(product((step.number for step in steps if not pair.get_role(step)), calls))

    def keep_dropped_messages(step: Step) -> Step:
        updates = (update for update in step.updates if (step.number, update.cell) not in dropped_cells)
        return replace(step, updates=tuple(updates))

    state = arbitrary(pair.copy.cells)
    with SatSolver(state) as solver:
        checker = rules(pair, source_diff, state, solver)
        for _, action_steps in groupby(map(keep_dropped_messages, steps), attrgetter("action")):
            yield from checker.check_action([*action_steps], has_spare_slot)
        kinds = ActionKind.DELAY, ActionKind.LATE_FETCH
        for delay, arrival in zip(*map(pair.base.list_actions, kinds), strict=True):
            yield from checker.check_timely_fetches(delay, arrival)


class LocalityChecker:
    """The five checks, on two symbolic states. `number` is always a cell's number."""

    def __init__(self, pair: MachinePair, source_diff: SourceDiff, state: Symbolic, solver: SatSolver) -> None:
        self._pair = pair
        self._source_diff = source_diff
        self._get_participants: Callable[[Step], Mapping[str, str]] = pair.participants
        self._solver = solver
        self._cells = pair.copy.cells
        self._circuit = state.circuit
        self._state = state
        self._other_state = arbitrary(self._cells, state.circuit)
        self._is_possible = state.holds(exclude_unsent_messages(pair))
        solver.assume(self._is_possible)
        self._relevant = find_checked_cells(pair)
        self._influential_cells = find_cone_of_influence(pair.copy.steps, pair.shared_cells)
        #: By a broker's name, its cell `up`.
        self._up_cells = {cell.path.names[1]: cell for cell in cells_of(pair.copy, "replicas.up")}
        #: Each cell is in one of these two: it is part of a message, or it has an owner, which may be None.
        self._message_slots = {cell.number: slot for slot in list_slots(pair) for cell in slot.cells}
        self._last_slots = list_last_slots(pair.copy)
        self._owners = {
            cell.number: self._pair.find_owner(cell) for cell in self._cells if cell.number not in self._message_slots
        }
        #: The original's steps that change a message, apart from stops, as (participants, step).
        self._messaging_steps = [
            (find_participants(pair.original, pair.action_roles, step).keys(), step)
            for step in pair.twins()
            if step.action not in pair.base.stops and assignments_of(step).keys() & self._message_slots.keys()
        ]

    def check_action(self, steps: Sequence[Step], has_spare_slot: bool) -> Iterator[ChangedAssumption]:
        """Check the edited steps of one action."""
        for step in steps:
            yield from self.check_uses(step)
            yield from self.check_broker_is_up(step)
            if has_spare_slot:
                yield from self.check_flooding(step)

    def _private_cells(self, step: Step) -> set[int]:
        """Return the cells that the step may use freely: its participants' own, and for a fault also the budgets."""
        participants = self._get_participants(step)
        private_cells = {number for number, actor in self._owners.items() if actor in participants}
        action = self._pair.copy.action_named.get(step.action)
        if action and action._is_fault:
            # A new variable without an owner may be the budget of a new fault.
            new_cells = (cell.number for cell in self._pair.added_cells)
            private_cells |= {number for number in new_cells if number in self._owners and not self._owners[number]}
            private_cells |= {
                cell.number for cell in self._cells if declared_name(cell) in self._pair.base.fault_limits
            }
        return private_cells

    def _peer_steps(self, step: Step) -> list[Step]:
        """Return the original's steps that this step's participants could take, and that change a message.

        These peers are precedents. A leader's new action may send an ISR request in the way that `propose_shrink` does.
        """
        participants = self._get_participants(step).keys()
        return [peer for actors, peer in self._messaging_steps if actors <= participants]

    def _make_finding(
        self,
        step: Step,
        rule: str,
        name: str,
        description: str,
        lines: Iterable[SourceLocation | None],
        remedy: str = "",
        example_states: ex.Expr = ex.TRUE,
    ) -> ChangedAssumption:
        """Make a finding about the variable `name`, at the edit behind the lines.

        `description` may have the placeholders {name} and {who}. `example_states` is where the step does so.
        """
        actor_names = " and ".join(self._get_participants(step).values()) or "a fault without an actor"
        location = self._source_diff.blame_line(step.action, [*lines])
        text = description.format(name=name, who=actor_names)
        finding = ChangedAssumption(step.action, rule, name, text, location, ex.TRUE, remedy=remedy, step=step)
        return finding._replace(requirement=Requirement.KNOWLEDGE, example_states=example_states)

    def _classify_finding(self, finding: ChangedAssumption, cells: set[int]) -> ChangedAssumption:
        """Note in a finding about these cells whether another party owns one."""
        if any(map(self._owners.get, cells)):
            remedy = "No actor can use another's variables, so send a message instead"
            return finding._replace(is_remote=True, remedy=remedy)
        return finding

    def check_uses(self, step: Step) -> list[ChangedAssumption]:
        return [*self.check_writes(step), *self.check_reads(step)]

    # What it reads

    def check_reads(self, step: Step) -> Iterator[ChangedAssumption]:
        """Yield a finding for each variable that the step depends on, and that its participants cannot see.

        Take two states that look the same to the participants: their variables are equal, and each message that they
        see in the first is in the second too. If the step runs in the first, it must run in the second and do the same.
        A leader's test of a follower's log fails this, since that log may differ. So does a test that no message is on
        its way, since the second state may have more messages.
        """
        private_cells = self._private_cells(step)
        original_step = self._pair.twin(self._pair.as_written(step))
        peer_steps = self._peer_steps(step)
        claims = self._list_read_claims(step, private_cells, original_step, peer_steps)
        # Only an expression that reads a foreign cell needs a proof.
        open_claims = [(source, claim) for source, claim in claims if cells_read_by_any([source]) - private_cells]
        if not open_claims:
            return
        premise = self._circuit.all_of(self._premises(step, private_cells, original_step, peer_steps))
        has_effect = ex.disjunction(
            ex.negate(ex.equal(update.value, self._cells[update.cell].read())) for update in step.updates
        )
        for source, claim in self._list_unproved(open_claims, premise):
            # Name the variables that are to blame, and the lines that read them.
            for name, cells in self._find_needed_variables(
                self._circuit.implies(premise, claim), cells_read_by_any([source]) - private_cells
            ):
                lines = [condition.place for condition in step.guard if cells & cells_read_by_any([condition.expr])]
                lines += (update.place for update in step.updates if cells & cells_read_by_any([update.value]))
                description = "read a value of {name} that {who} cannot see"
                finding = self._make_finding(step, "reads", name, description, lines, _ERASED.get(name, ""), has_effect)
                yield self._classify_finding(finding, cells)

    def _list_read_claims(
        self, step: Step, private_cells: set[int], original_step: Step | None, peer_steps: Sequence[Step]
    ) -> list[tuple[ex.Expr, Literal]]:
        """Return the guard and each edited value, with the claim that it is the same in the other state."""
        original_effect = assignments_of(original_step)
        original_effects = [original_effect, *map(assignments_of, peer_steps)]
        claims = []
        original_guard = original_step.enabled if original_step else ex.FALSE
        keeps_guard = {*conjuncts(original_guard)} <= {*conjuncts(step.enabled)}
        for number, value in assignments_of(step).items():
            if number not in self._relevant or (keeps_guard and value is original_effect.get(number)):
                continue
            is_same = self._circuit.implies(self._allow_erased(step, [number]), self._states_agree_on([value]))
            if number in private_cells:
                claims.append((value, is_same))
            elif number in self._message_slots:
                # A message may also depend on what its slot holds, and on what the original would put there.
                inputs = (
                    *self._queue_contents(number),
                    *(values[number] for values in original_effects if number in values),
                )
                claims.append((value, self._circuit.implies(self._states_agree_on(inputs), is_same)))
        # The claims above let a channel's new contents depend on its old ones. That would allow "consume this message
        # only if no other is behind it", which no receiver can know. So it must consume in both states or neither.
        for slot in dict.fromkeys(
            self._message_slots.get(number) for number in assignments_of(step) if number in self._relevant
        ):
            if slot and slot.channel:
                is_consumed = consumes_message(slot, step, self._get_participants(step))
                claims.append((is_consumed, self._states_agree_on([is_consumed])))
        # Where the original's step runs, the effect may use what that step knows: the values that it gives the
        # participants' variables, and the branches that it takes. Elsewhere, a shortcut may have erased their source.
        results = [value for number, value in original_effect.items() if number in private_cells]
        branches = (node.args[0] for node in ex.walk(results) if node.op is ex.Op.IF)
        known = self._circuit.implies(self._state.holds(original_guard), self._states_agree_on((*results, *branches)))
        runs_too = (
            step.enabled,
            self._circuit.implies(
                self._allow_erased(step, assignments_of(step)), self._other_state.holds(step.enabled)
            ),
        )
        return [runs_too, *((source, self._circuit.implies(known, claim)) for source, claim in claims)]

    def _allow_erased(self, step: Step, targets: Iterable[int]) -> Literal:
        """Return the premise that a receiver sees what a shortcut may erase, unless the cells that it sets matter.

        The erasure takes away runs in which the controller answers an outdated request. That hides nothing if the
        answer cannot affect the original's variables.
        """
        premises = []
        if self._influential_cells.isdisjoint(targets):
            for slot in dict.fromkeys(self._message_slots.values()):
                if slot.is_remembered:
                    receives = ex.conjunction((slot.is_end(RECEIVER, self._get_participants(step)), slot.is_occupied))
                    is_same = self._states_agree_on(cell.read() for cell in slot.cells)
                    premises.append(self._circuit.implies(self._state.holds(receives), is_same))
        return self._circuit.all_of(premises)

    def _queue_contents(self, number: int) -> Iterator[ex.Expr]:
        """Return the values that decide where a message is put, and whether it is there already.

        These are the cells of its slot, or of its whole queue: its channel, or one epoch's part of the metadata log.
        """
        if channel := self._message_slots[number].channel:
            return (cell.read() for cells in channel for cell in cells)
        prefix = self._cells[number].path.names[:2]  # in the metadata log, `unread` and the epoch
        if prefix[0] == "unread" and self._message_slots[number].shipped_cells:
            return (cell.read() for cell in self._cells if cell.path.names[:2] == prefix)
        return (cell.read() for cell in self._message_slots[number].cells)

    def _premises(
        self, step: Step, private_cells: set[int], original_step: Step | None, peer_steps: Sequence[Step]
    ) -> Iterator[Literal]:
        """Yield the premises: the step runs in the first state, and its participants cannot tell the states apart.

        Whatever the states are assumed to agree on, the step is allowed to know.
        """
        holds_in_first = self._state.holds
        holds_in_second = self._other_state.holds
        implies = self._circuit.implies
        values = assignments_of(step)
        yield self._is_possible
        yield holds_in_first(step.enabled)
        yield holds_in_first(has_no_error(step))
        yield holds_in_second(has_no_error(step))

        # The states agree on the participants' variables. A step that takes a fresh record id may know that id.
        id_cells = {number for number in values if declared_name(self._cells[number]) == "next_record"}
        yield self._states_agree_on(self._cells[number].read() for number in private_cells | id_cells)

        # Waiting for room in a queue is the checker's bound, and no use of knowledge.
        yield self._states_agree_on(cell.read() for cell in self._last_slots)

        # They agree on the messages that the participants see in the first state.
        participants = self._get_participants(step)
        read_by_original = cells_read_by_any([original_step.enabled]) if original_step else set()
        for slot in dict.fromkeys(self._message_slots.values()):
            for is_seen, cell in slot.cells_visible_to(participants, read_by_original):
                yield implies(holds_in_first(is_seen), self._states_agree_on([cell.read()]))

        # An edit may keep the original's guard. So an edited `propose_shrink` may still require that the leader's ISR
        # is the controller's, but may not go on to test the follower's log.
        if original_step:
            yield from (
                implies(holds_in_first(condition), holds_in_second(condition))
                for condition in conjuncts(original_step.enabled)
            )

        # A new action that sends an ISR request calls `propose` too, and so gets the same non-local guard. Allow a
        # peer's guard where the step really sends the peer's message. A step that only commits may not borrow it.
        newly_sent_cells = {
            number
            for number in values.keys() & self._message_slots.keys()
            if values[number] is not assignments_of(original_step).get(number)
        }
        for peer in peer_steps:
            cells = [self._cells[number] for number in newly_sent_cells & assignments_of(peer).keys()]
            # Compute the condition under which the step sends: it would set one of these cells even if all were empty.
            # The inner substitution applies the step, and the outer one empties the cells beforehand.
            sends = substitute_cells(
                substitute_cells(is_any_set(cells), values), {cell.number: reset_value(cell) for cell in cells}
            )
            yield from (
                implies(holds_in_first(sends), implies(holds_in_first(condition), holds_in_second(condition)))
                for condition in conjuncts(peer.enabled)
            )

    def _find_needed_variables(self, claim: Literal, foreign_cells: set[int]) -> list[tuple[str, set[int]]]:
        """Return the fewest foreign variables on which the states must agree for the claim, each with its cells.

        If the solver finds no such set, return them all.
        """
        cells_by_name: dict[str, set[int]] = defaultdict(set)
        for number in sorted(foreign_cells):
            cells_by_name[declared_name(self._cells[number])].add(number)
        # Each variable, by the literal that says that the states agree on it.
        variables = {
            self._states_agree_on(self._cells[number].read() for number in sorted(cells)): (name, cells)
            for name, cells in cells_by_name.items()
        }
        return [variables[literal] for literal in self._solver._minimal_premises(claim, [*variables]) or variables]

    # What it changes

    def check_writes(self, step: Step) -> Iterator[ChangedAssumption]:
        """Yield a finding for each foreign cell that the step changes, unless the original's step does the same.

        A message is foreign too, but the step may send or consume one.
        """
        participants = self._get_participants(step)
        original_step = self._pair.twin(self._pair.as_written(step))
        peer_steps = self._peer_steps(step)
        original_effect = assignments_of(original_step)
        foreign_cells = self._relevant - self._private_cells(step)
        # Each case is a condition and a part of the step. A change of a message is allowed if, in some case, the
        # condition holds and that part obeys the rules for messages.
        cases = [(ex.TRUE, step), *(split_off_forgetting(step, self._cells, actor) for actor in participants)]
        if CONTROLLER in participants:  # it may begin a partition epoch, which outdates the requests of all brokers
            cases.append(split_off_outdating(step, [self._cells[number] for number in self._pair.shared_cells]))

        @cache
        def is_allowed(slot: MessageSlot) -> ex.Expr:
            if slot.channel:
                return may_change_channel(slot, step, participants)
            return ex.disjunction(
                ex.conjunction((condition, may_change_slot(slot, part, participants, original_step, peer_steps)))
                for condition, part in cases
            )

        for update in step.updates:
            if update.cell not in foreign_cells or update.value is original_effect.get(update.cell):
                continue
            cell = self._cells[update.cell]
            slot = self._message_slots.get(update.cell)
            is_unchanged = ex.equal(update.value, cell.read())
            is_like_original = ex.equal(update.value, value_after(original_step, cell))
            allowed = ex.disjunction((is_unchanged, is_like_original, is_allowed(slot) if slot else ex.FALSE))
            # In a channel, even an unchanged cell is no excuse. A step that sends only if the channel is empty changes
            # nothing in the other states, but no sender can know when to hold back.
            if slot and slot.channel:
                allowed = is_allowed(slot)
            if not self._is_proved_if_taken(allowed, step):
                description = "change a value of {name} that does not belong to {who}"
                if slot:
                    description = "change the messages in {name} other than by sending or receiving as {who}"
                name = declared_name(cell)
                finding = self._make_finding(
                    step, "writes", name, description, [update.place], example_states=ex.negate(allowed)
                )
                yield self._classify_finding(finding, {update.cell})

    def check_flooding(self, step: Step) -> Iterator[ChangedAssumption]:
        """Yield a finding for each channel that the step can fill, which would push out all earlier messages."""
        description = "send more to one pair in {name} than per_pair allows, and so push out all older messages"
        for update in step.updates:
            slot = self._message_slots.get(update.cell)
            # Ask once for each channel, at the cell that says whether its last slot is taken.
            if not slot or not slot.channel or update.cell != slot.channel[-1][0].number:
                continue
            if not self._is_proved_if_taken(ex.negate(fills_channel(slot, step, self._get_participants(step))), step):
                yield self._make_finding(step, "flooding", declared_name(slot.cells[0]), description, [update.place])

    # Whether a leader treats all fetches alike

    def check_timely_fetches(self, delay: str, arrival: str) -> Iterator[ChangedAssumption]:
        """Yield a finding for each cell of a leader that shows whether a fetch came at once.

        A leader cannot know that, or that its response will arrive. So a fetch must do to the leader what the same
        request does if it is delayed, and then arrives before any other step.
        """
        pair = self._pair
        steps = {(step.action, step.arguments): step for step in pair.copy.steps}
        for step in pair.copy.steps:
            if step.action not in pair.base.list_actions(ActionKind.FETCH) or not pair.twin(step):
                continue
            leader = pair.copy.arguments(step)["leader"]
            # A fetch's first two arguments are its follower and its leader.
            send_step = steps.get((delay, step.arguments[:1]))
            arrival_step = steps.get((arrival, step.arguments[:2]))
            if not send_step or not arrival_step:  # a removed step is reported elsewhere
                continue
            changes_leader = leader in map(self._owners.get, (*assignments_of(step), *assignments_of(pair.twin(step))))
            if changes_leader and any(map(pair.is_custom, (step, send_step, arrival_step))):
                yield from self._compare_with_late_fetch(leader, step, send_step, arrival_step)

    def _compare_with_late_fetch(
        self, leader: str, timely_step: Step, send_step: Step, arrival_step: Step
    ) -> Iterator[ChangedAssumption]:
        """Yield a finding for each cell of the leader in which a timely fetch differs from a send and its arrival."""
        description = "give the leader's {name} another value than late_fetch_arrives gives it for the same request"
        # `once_sent` gives an expression's value after the request is sent, in terms of the state before.
        once_sent = partial(substitute_cells, values=assignments_of(send_step))
        is_served = ex.conjunction((send_step.enabled, once_sent(arrival_step.enabled)))
        for number in sorted(self._relevant):
            if self._owners.get(number) != leader:
                continue
            cell = self._cells[number]
            late_value = ex.choose(is_served, once_sent(value_after(arrival_step, cell)), cell.read())
            if not self._is_proved_if_taken(ex.equal(value_after(timely_step, cell), late_value), timely_step):
                lines = (
                    update.place for update in (*timely_step.updates, *arrival_step.updates) if update.cell == number
                )
                yield self._make_finding(timely_step, "timely fetch", declared_name(cell), description, lines)

    # Whether its broker runs

    def check_broker_is_up(self, step: Step) -> Iterator[ChangedAssumption]:
        """Yield a finding for each participant that may be down when the step runs."""
        # A fault may hit a broker that is down. And a stop ends all that its broker could resume.
        if self._pair.copy.action_named[step.action]._is_fault or self._pair.get_role(step) is StepRole.RESUME:
            return
        original_step = self._pair.twin(self._pair.as_written(step))
        for name, role in self._get_participants(step).items():
            if name not in self._up_cells:
                continue
            is_up = self._up_cells[name].read()
            # A step may restart its broker. And where the original's step runs too, the edit is not to blame.
            may_run = ex.disjunction(
                (
                    is_up,
                    substitute_cells(is_up, assignments_of(step)),
                    original_step.enabled if original_step else ex.FALSE,
                )
            )
            yield from self._check_is_up(step, may_run, role)

    def _check_is_up(self, step: Step, may_run: ex.Expr, role: str) -> Iterator[ChangedAssumption]:
        never_while_down = -self._state.holds(ex.conjunction((step.enabled, ex.negate(may_run))))
        # Try without the lemmas first, since they take time to prove.
        if not self._is_proved(never_while_down) and not self._is_proved(never_while_down, *self._down_broker_lemmas):
            remedy = "Add require(own.up) for that broker"
            description = f"run while {role} is down"
            yield self._make_finding(step, "stopped", "replicas.up", description, [], remedy, ex.negate(may_run))

    @cached_property
    def _down_broker_lemmas(self) -> Collection[Literal]:
        """Invariants of the form "what a crash resets stays so while the broker is down".

        With them, a guard such as `own.leader == leader` shows that its broker is up.
        """
        copy = self._pair.copy
        updates = (update for step in copy.steps if step.action in self._pair.base.crashes for update in step.updates)
        reset_cells = {update.cell for update in updates if update.value is reset_value(self._cells[update.cell])}
        # For each cell that a power loss resets, guess that its broker is up or the cell still has its reset value.
        claims = [
            ex.disjunction((self._up_cells[cell.path.names[1]].read(), ex.negate(is_any_set([cell]))))
            for cell in self._cells
            if cell.number in reset_cells and self._pair.find_owner(cell) in self._up_cells
        ]
        claims += [cell.read() for cell in self._up_cells.values()]  # true if the bounds allow no crash
        return [*map(self._state.holds, select_inductive(copy, claims))]

    # The solver

    def _states_agree_on(self, values: Iterable[ex.Expr]) -> Literal:
        """Return the literal that says that each of these has the same value in both states."""
        return self._circuit.all_of(
            self._circuit.equal(self._state.value(value), self._other_state.value(value)) for value in values
        )

    def _is_proved(self, claim: Literal, *premises: Literal) -> bool:
        """Whether the solver proves that the premises imply the claim."""
        return isinstance(self._solver.prove(claim, premises), Proved)

    def _list_unproved(self, claims: list[tuple[ex.Expr, Literal]], premise: Literal) -> list[tuple[ex.Expr, Literal]]:
        """Return the claims that the premise is not shown to imply, each with the expression that it is about.

        A solver of their own propagates the large premise only once, and is not slowed by the clauses of other steps.
        """
        with SatSolver(self._state) as solver:
            solver.assume(premise)
            return [(source, claim) for source, claim in claims if not isinstance(solver.prove(claim), Proved)]

    def _is_proved_if_taken(self, claim: ex.Expr, step: Step) -> bool:
        """Whether the solver proves the claim for every state in which the step runs without a model error."""
        return self._is_proved(*map(self._state.holds, (claim, step.enabled, has_no_error(step))))
