"""Works out what a user's edited copy of the Kafka state machine assumes of crashes, the disk and the network.

Suppose that a user gives each broker a variable `flushed`, and does not reset it in a crash. It then behaves as if it
were on disk, so the verdict must say "assuming that a crash keeps replicas.flushed". Likewise, a message that no step
can lose always arrives. `describe_assumptions` builds that text from the sections on the disk and the network below.
The original itself assumes that a broker crashes only while fewer than min ISR brokers are `recovering` from a crash.

`FaultModel` has two more uses. `crash_blocking_states` helps to find a design that passes only because a broker can no
longer crash. `election_actions` and `find_disturbances` tell random walks which actions to limit.

All of this is read off the steps' formulas, without a search. They are about cells, the integers of the state, each
with a path such as `("replicas", "A", "up")`. `pair` compares the copy with the shipped original: a step's `twin` is
the original's version of it, and a step `is_custom` if it is new or edited.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import replace
from functools import cached_property

from tidegauge.checker.base.text import agreeing, listed
from tidegauge.checker.core.result.meaning import in_flight_text
from tidegauge.checker.core.trace.stuck import conjuncts
from tidegauge.checker.kafka.machine.comparison.actors import is_time
from tidegauge.checker.kafka.machine.comparison.cells import (
    cells_of,
    cells_read_by_any,
    list_assigning_updates,
    reset_value,
    value_after,
)
from tidegauge.checker.kafka.machine.comparison.in_flight import MessageSlot, new_slots_by_kind
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair, declared_name
from tidegauge.checker.kafka.machine.comparison.relevance import find_checked_cells
from tidegauge.checker.kafka.machine.comparison.simple_invariants import is_possible
from tidegauge.checker.kafka.machine.originals.description import (
    CONTROLLER,
    ActionKind,
    Role,
)
from tidegauge.model.kafka.lemmas.restated import ASSIGNED
from tidegauge.model.language import expr as ex
from tidegauge.model.language import protocol
from tidegauge.model.language.calls.roles import StepRole
from tidegauge.model.language.domains import Domain
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.language.messages.message_values import network_actions
from tidegauge.model.language.messages.messages import RECEIVER, SENDER, Kind, networks
from tidegauge.model.language.protocol import Cell, Protocol, Step
from tidegauge.model.language.recovery import RECOVERABILITY, recovery_of
from tidegauge.model.language.staging.step_invariants import substitute_cells


class FaultModel:
    """The crashes, the disk and the network of a copy.

    A crash is a step of `lose_power`, or one that counts in `crashes_left`.
    """

    def __init__(self, pair: MachinePair) -> None:
        self._pair = pair
        self._copy = pair.copy
        #: Each crash with its effect, which has the new values by the path of their cell.
        self._crashes: list[tuple[Step, dict[tuple[str, ...], ex.Expr]]] = []
        #: The effects of the steps that stop a broker cleanly, if the original has such steps.
        self._stops: list[dict[tuple[str, ...], ex.Expr]] = []
        has_clean_stops = bool(pair.base.list_actions(ActionKind.STOP))
        # At `await disk()`, the crash is one of these, and the rest of the step is none.
        for step in (step for step in self._copy.steps if pair.get_role(step) is not StepRole.TEAR):
            updates = list_assigning_updates(self._copy, step)
            effect = {self._copy.cells[update.cell].path.names: update.value for update in updates}
            if step.action in pair.base.crashes or ("crashes_left",) in effect:
                self._crashes.append((step, effect))
            elif has_clean_stops and any(_brokers_stopped_by(effect)):
                self._stops.append(effect)
        #: The cells that the copy adds to the brokers' own state.
        self._new_broker_cells = [
            cell for cell in pair.added_cells if cell.path.names[0] == "replicas" and not self._is_only_in_flight(cell)
        ]

    def _is_only_in_flight(self, cell: Cell) -> bool:
        """Whether a new cell is a field of a broker's message, and that broker never reads it back.

        A field that its sender reads is the sender's memory. If a crash keeps such a field, it stands for the disk.
        """
        if declared_name(cell) not in self._pair.base.messages:
            return False
        sender = cell.path.names[1]
        steps = [step for step in self._copy.steps if sender in self._pair.participants(step)]
        # A conditional assignment reads the cell's old value only to keep it.
        values = [update.value for step in steps for update in step.updates if update.cell != cell.number]
        return cell.number not in cells_read_by_any([*values, *(step.enabled for step in steps)])

    def describe_assumptions(self, original_text: str) -> str:
        """Return the text that completes "assuming that …". `original_text` is the original's assumption on crashes."""
        texts = [self._describe_crash_assumption(original_text), *self._describe_parties()]
        checked_cells = find_checked_cells(self._pair)  # history is not stored anywhere
        stored_cells = (
            cell
            for cell in self._pair.added_cells
            if cell.number in checked_cells
            and cell.path.names[0] not in (*networks(self._copy.variables), *self._pair.declared_actors)
            and not self._is_only_in_flight(cell)
        )
        if surviving_names := [
            *dict.fromkeys(cell.path._variable for cell in stored_cells if self._survives_crash(cell))
        ]:
            texts.append(f"a crash keeps {listed(surviving_names)}")
        # If a crash consults a new variable, as to decide what survives, the verdict relies on that variable being
        # right.
        if trusted_names := self._variable_names(self._cells_read_by_crashes()):
            texts.append(f"{listed(trusted_names)} {agreeing(len(trusted_names), 'are')} the truth about the disk")
        if kinds := self.lossless_kinds():
            texts.append(f"every {listed(kinds)} arrives")
        if kinds := self.dropped_kinds():
            texts.append(f"a crash drops every {listed(kinds)} on its way to that broker")
        if limits := self.describe_queues():
            texts.append(f"the network has {limits}")
        if term := self._copy._terms.get(ASSIGNED):
            texts.append(f"only the replicas of {term.__name__} must recover")
        return ", and that ".join(filter(None, texts))

    def _describe_parties(self) -> Iterator[str]:
        has_disk = any(action._role is StepRole.TEAR for action in self._copy.actions)
        yield "no crash comes within a step" + " except at await disk()" * has_disk
        faults = [action for action in self._copy.actions if action._is_fault and action._role is not StepRole.ASSERT]
        records = (actor.record for actor in self._pair.declared_actors.values())
        if names := [record._class_name for record in records if all(fault._by is not record for fault in faults)]:
            yield f"no {' or '.join(names)} crashes"
        if names := [action.name for action in filter(is_time, self._copy.actions)]:
            yield f"clocks advance only as {listed(names)} {'says' if len(names) == 1 else 'say'}"

    def crash_actions(self) -> set[str]:
        """Return the actions that stop a broker uncleanly."""
        return {step.action for step, _ in self._crashes}

    def election_actions(self) -> set[str]:
        """Return the actions that begin a leader epoch."""
        epoch_cells = {cell.number for cell in self._copy.cells if cell.path.names == ("next_epoch",)}
        return {step.action for step in self._copy.steps if any(update.cell in epoch_cells for update in step.updates)}

    def find_disturbances(self, variant: Protocol) -> set[str]:
        """Return the actions that upset a healthy partition, such as crashes, which random walks weight separately.

        `variant` is the copy with Kafka's properties. Each step is judged by what it would do in the initial state.
        """
        healthy = variant.initial[0]
        # Begin with the actions that the check of recovery counts as free of faults (`benign`). Its first scenario is
        # the one in which stopped brokers may restart.
        with_restarts = recovery_of(variant._including([RECOVERABILITY])).clauses[0]
        ordinary = {step.action for step, is_benign in with_restarts.benign if evaluate(is_benign, healthy)}
        for step in variant.steps:
            effect = [(variant.cells[update.cell].path._variable, update.value) for update in step.updates]
            # A requested ISR has a Boolean for each broker. If both values occur, the step asks to leave a broker out,
            # which disturbs. A step that advances `next_record` is a client's write, which does not.
            memberships = {evaluate(value, healthy) for name, value in effect if name == "replicas.proposal.isr"}
            # A flush hides what a later crash would show, so some walks must do without it.
            only_flushes = effect and {*dict(effect)} == {*self._pair.base.list_variables(Role.FLUSHED)}
            if len(memberships) > 1 or only_flushes:
                ordinary.discard(step.action)
            elif "next_record" in dict(effect):
                ordinary.add(step.action)
        # An action that can run only without a leader, such as `unfence_and_elect`, upsets no healthy partition.
        leader = cells_of(variant, "quorum.leader")[0]
        is_led = {leader.number: ex.constant(healthy[leader.number], leader.domain.sort)}
        possible_while_led = {
            step.action for step in variant.steps if substitute_cells(step.enabled, is_led) is not ex.FALSE
        }
        return possible_while_led - ordinary

    def has_original_assumption(self) -> bool:
        """Whether every crash has the original's condition on the recovering brokers, at these bounds."""
        steps = [step for step, _ in self._crashes]
        original_steps = filter(None, map(self._pair.twin, steps))
        original_conditions = {
            condition for original_step in original_steps for condition in self._conditions_on_recovering(original_step)
        }
        return all(
            self._conditions_on_recovering(step) & original_conditions for step in steps if self._pair.is_custom(step)
        )

    def _conditions_on_recovering(self, step: Step) -> set[ex.Expr]:
        """Return the parts of the step's guard that read `recovering`."""
        recovering = {cell.number for cell in cells_of(self._copy, "recovering")}
        return {condition for condition in conjuncts(step.enabled) if recovering & cells_read_by_any([condition])}

    def _describe_crash_assumption(self, original_text: str) -> str:
        """Return the copy's assumption on crashes in words, or "" if it has none."""
        if self.has_original_assumption():
            return original_text
        if limited_actions := [
            *dict.fromkeys(step.action for step, _ in self._crashes if self._conditions_on_recovering(step))
        ]:
            return f"a condition on the recovering brokers limits {listed(limited_actions)}"
        return ""

    # The disk

    def broker_variables(self) -> list[str]:
        """Return the names of the variables that the copy adds to a broker, and of the original's offsets on disk."""
        return self._variable_names([*self._new_broker_cells, *self._pair.list_cells(Role.FLUSHED, Role.CHECKPOINT)])

    def durable_variables(self) -> list[str]:
        """Return the brokers' new variables that a crash keeps or reads, and that therefore stand for the disk."""
        return self._variable_names(
            [*filter(self._survives_crash, self._new_broker_cells), *self._cells_read_by_crashes()]
        )

    def _variable_names(self, cells: Collection[Cell]) -> list[str]:
        """Return the names of the cells' variables, as a spec lists them under `durable`.

        A new struct has one name. A new field of the original's `Entry` has its own, such as `replicas.log.flushed`.
        """
        # `_variable` is a cell's path without keys and indices, and `declared_name` is its first two parts.
        original_names = {declared_name(cell) for cell in self._pair.original.cells}
        names = (
            cell.path._variable if declared_name(cell) in original_names else declared_name(cell) for cell in cells
        )
        return [*dict.fromkeys(names)]

    def _survives_crash(self, cell: Cell) -> bool:
        """Whether a crash may keep something of the cell: unless every crash of its broker sets it to one constant.

        For a cell that belongs to no broker, all crashes count. For a broker's cell, clean stops count too.
        """
        effects = [effect for _, effect in self._crashes]
        # A crash is this broker's if it assigns the broker's `up`.
        up_path = ("replicas", *cell.path.names[1:2], "up")
        broker_effects = [effect for effect in (*effects, *self._stops) if up_path in effect]
        # The values that those crashes leave in the cell.
        values_after = {effect.get(cell.path.names, cell.read()) for effect in broker_effects or effects}
        return len(values_after) > 1 or not all(value.is_constant for value in values_after)

    def _cells_read_by_crashes(self) -> list[Cell]:
        """Return the brokers' new cells that decide which crashes there are, or what one leaves of Kafka's cells."""
        roots = [step.enabled for step, _ in self._crashes]
        roots += (
            update.value
            for step, _ in self._crashes
            for update in step.updates
            if update.cell in self._pair.shared_cells
        )
        read_cells = cells_read_by_any(roots)
        return [cell for cell in (*self._new_broker_cells, *self._raised_disk_cells) if cell.number in read_cells]

    @cached_property
    def _raised_disk_cells(self) -> list[Cell]:
        """The original's offsets on disk that an edited step may raise, and further than the original's step does."""
        pair = self._pair
        # A crash at `await disk()` runs the first lines of a step and then `lose_power`, which are both examined here.
        # It only adds runs, so the verdict assumes no more of the disk than it would without that line.
        steps = [step for step in self._copy.steps if pair.is_custom(step) and pair.get_role(step) is not StepRole.TEAR]

        def may_be_higher(cell: Cell) -> bool:
            is_higher = ex.disjunction(
                ex.conjunction(
                    (
                        step.enabled,
                        *(
                            ex.less(value_after(other, cell), value_after(step, cell))
                            for other in (None, pair.twin(step))
                        ),
                    )
                )
                for step in steps
            )
            return is_higher is not ex.FALSE and is_possible(self._copy, is_higher)

        return [*filter(may_be_higher, pair.list_cells(Role.FLUSHED, Role.CHECKPOINT))]

    def crash_blocking_states(self) -> dict[str, ex.Expr]:
        """Return for each broker the states in which its new variables rule out every crash that can lose records.

        Suppose that a crash keeps `kept` records, and the user adds `require(kept >= own.on_disk)`. If a bug leaves
        `on_disk` beyond the log's end, the broker cannot crash, which hides any loss. The caller looks for such a run.
        """
        brokers = dict.fromkeys(cell.path.names[1] for cell in self._cells_read_by_crashes())
        # Pretend that the allowance of lossy crashes is full, since using it up is due to the bounds and not the
        # design.
        budget = cells_of(self._copy, "losses_left")[0]
        refilled = {budget.number: ex.constant(budget.domain.high)}
        by_broker = {name: substitute_cells(self._states_without_crash(name), refilled) for name in brokers}
        return {name: states for name, states in by_broker.items() if states is not ex.FALSE}

    def _states_without_crash(self, broker: str) -> ex.Expr:
        """Return the states in which the original allows a lossy crash, and only the broker's new variables do not."""
        disk_cells = [*self._new_broker_cells, *self._pair.list_cells(Role.FLUSHED, Role.LOG_START)]
        new_cells = {cell.number for cell in disk_cells if cell.path.names[1] == broker}
        broker_crashes = ((step, effect) for step, effect in self._crashes if ("replicas", broker, "up") in effect)
        lossy_steps = [
            step
            for step, effect in broker_crashes
            if step.action in self._pair.base.crashes or any("log" in path for path in effect)
            if step.action not in self._pair.base.list_actions(ActionKind.PROCESS_CRASH)
        ]
        # Some such crash would be enabled if its conditions on the new variables were ignored.
        could_otherwise = ex.disjunction(
            ex.conjunction(
                condition for condition in conjuncts(step.enabled) if new_cells.isdisjoint(ex.cells_read(condition))
            )
            for step in lossy_steps
        )
        original_can = ex.disjunction(
            original_step.enabled
            for original_step in self._pair.twins()
            if original_step.action in self._pair.base.crashes
            and self._pair.original.arguments(original_step)["replica"] == broker
        )
        return ex.conjunction((could_otherwise, original_can, *(ex.negate(step.enabled) for step in lossy_steps)))

    # The network

    def _declared_kinds(self) -> list[Kind]:
        """Return the kinds of message of all the copy's `Messages` variables."""
        return [kind for kind in self._list_kinds() if not kind.is_derived]

    def _list_kinds(self) -> list[Kind]:
        return [kind for network in networks(self._copy.variables).values() for kind in network._kinds.values()]

    def lossless_kinds(self) -> list[str]:
        """Return the kinds of message that always arrive."""
        return [*dict.fromkeys(kind.name for kind in self._declared_kinds() if not kind.is_lossy)]

    def messages_dropped_by_crashes(self) -> Iterator[tuple[Step, str, MessageSlot]]:
        """Yield (crash, broker, message slot) for each message to a broker that its crash drops.

        A crash closes its broker's connections, so what is on its way there may be lost. The crash must drop all of a
        kind, in every state, or it could choose what to keep. What the broker has sent is beyond its reach.
        """
        kinds = new_slots_by_kind(self._pair).values()
        for step, effect in self._crashes:
            for broker in _brokers_stopped_by(effect):
                for slots in kinds:
                    incoming = [slot for slot in slots if _is_fixed_end(slot, RECEIVER, broker)]
                    # The crash empties every slot of this kind that is addressed to the broker, unconditionally.
                    if all(
                        effect.get(cell.path.names) is reset_value(cell) for slot in incoming for cell in slot.cells
                    ):
                        yield from ((step, broker, slot) for slot in incoming)

    def dropped_kinds(self) -> list[str]:
        """Return the kinds of message that a crash drops on their way from another actor to its broker."""
        slots = (
            slot for _, broker, slot in self.messages_dropped_by_crashes() if not _is_fixed_end(slot, SENDER, broker)
        )
        # The path of a message's cell begins with its variable and its kind.
        names = dict.fromkeys(slot.cells[0].path.names[1] for slot in slots)
        return [name for name in names if name not in {kind.name for kind in self._list_kinds() if kind.is_derived}]

    def message_kinds(self) -> list[str]:
        return [kind.name for kind in self._declared_kinds()]

    def per_pair(self) -> dict[str, int]:
        """Return for each kind that has `per_pair` how many of its messages can be in flight between two actors."""
        return {kind.name: kind.per_pair for kind in self._list_kinds() if kind.per_pair}

    def count_waiting_calls(self) -> int:
        """Return how many calls can wait in one queue, or 0 if the design has no await."""
        return max((kind.per_pair for kind in self._list_kinds() if kind.is_derived), default=0)

    def describe_queues(self) -> str:
        """Say how many messages and calls can be in flight between two actors, or return "" if there is no limit."""
        limits = {"waiting call" if kind.is_derived else kind.name: kind.per_pair for kind in self._list_kinds()}
        return in_flight_text({name: limit for name, limit in limits.items() if limit})


def _brokers_stopped_by(effect: Mapping[tuple[str, ...], ex.Expr]) -> Iterator[str]:
    """Yield the brokers whose `up` a crash with this effect sets to False."""
    for path, value in effect.items():
        match path:
            case ("replicas", broker, "up") if value is ex.FALSE:
                yield broker


def _is_fixed_end(slot: MessageSlot, end: str, broker: str) -> bool:
    """Whether the broker is always the slot's `end`, its sender or receiver.

    A slot is the cells for one message, and `slot.ends[RECEIVER, "A"]` is the condition that this message is for A. If
    its kind names no receiver, that is TRUE for everyone, even the controller, so the second test excludes that case.
    """
    return slot.ends[end, broker] is ex.TRUE and slot.ends[end, CONTROLLER] is ex.FALSE


def list_loss_actions(variables: Mapping[str, Domain], kinds: Collection[str]) -> Iterator[ActionFunction]:
    """Yield an action that loses a message, for each of these kinds that the network does not lose already."""
    for variable, domain in networks(variables).items():
        for kind, declaration in domain._kinds.items():
            if kind in kinds and not declaration.is_lossy:
                actions = network_actions({variable: domain.lossy(kind)})
                (action,) = (action for action in actions if action.function.__name__ == f"lose_{kind}")
                action.function.__name__ = f"lose {variable}.{kind}"  # no action of the user's has a space
                action.function.__annotations__ = {"m": declaration}
                yield action


def add_message_losses(copy: Protocol, kinds: Collection[str]) -> Protocol:
    """Return the copy with a further action for each of these kinds of message, which loses one."""
    actions = [*copy.actions]
    steps = [*copy.steps]
    for variable, domain in networks(copy.variables).items():
        for kind, declaration in domain._kinds.items():
            if kind not in kinds or declaration.is_lossy:
                continue
            # The language adds the action to any protocol in which the kind is lossy, so take it from an empty one.
            network = protocol("network", variables={**copy.variables, variable: domain.lossy(kind)}, actions=[])
            name = f"lose {variable}.{kind}"  # with a space, so that no action of the user's has this name
            actions.append(replace(network.action_named[f"lose_{kind}"], name=name))
            steps += (replace(step, action=name) for step in network.steps if step.action == f"lose_{kind}")
    numbered_steps = (replace(step, number=number) for number, step in enumerate(steps))
    return replace(copy, actions=tuple(actions), steps=tuple(numbered_steps))
