"""What a copy assumes of the disk and the network, which a design cannot choose. This is trusted code.

A copy makes such assumptions without saying so. A new variable that a crash does not reset behaves as if it were on
disk, and a message that no step can lose always arrives. `World` reads these off the staged steps, so that the verdict
can state them: "assuming that a crash keeps replicas.flushed".

A cell's *path* is the names that lead to it, such as `("replicas", "A", "up")`. A `Place` is the cells of one message,
whose *ends* are its sender and its receiver. A `Pair` is the copy beside its original.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import replace
from typing import Final

from tidegauge.checker._base.text import agreeing, listed
from tidegauge.checker._core.trace.stuck import conjuncts
from tidegauge.checker._kafka.machine.actors import CONTROLLER
from tidegauge.checker._kafka.machine.cells import cells_of, lowest, read_by
from tidegauge.checker._kafka.machine.in_flight import Place, new_kinds
from tidegauge.checker._kafka.machine.original import Pair, declared_as
from tidegauge.checker.spec._internal.meaning import in_flight_text
from tidegauge.model.language import expr as ex
from tidegauge.model.language import protocol
from tidegauge.model.language._internal.messages import RECEIVER, SENDER, Kind, networks
from tidegauge.model.language._internal.step_invariants import substituted
from tidegauge.model.language.protocol import Cell, Protocol, Step

#: Fields of a broker that stand for messages, which a crash of their sender does not end.
_IN_FLIGHT: Final = ("replicas.proposal", "replicas.late_fetch")


class World:
    """The crashes, the disk and the network of a copy.

    A crash is a step of `lose_power`, or one that counts in `crashes_left`.
    """

    def __init__(self, pair: Pair) -> None:
        self._pair = pair
        self._copy = pair.copy
        #: Each crash with its effect, which has the new values by the path of their cell.
        self._crashes: list[tuple[Step, dict[tuple[str, ...], ex.Expr]]] = []
        for step in self._copy.steps:
            effect = {self._copy.cells[each.cell].path.names: each.value for each in step.updates}
            if step.action == "lose_power" or ("crashes_left",) in effect:
                self._crashes.append((step, effect))
        #: The cells that the copy adds to the brokers' own state.
        self._of_brokers = [
            cell for cell in pair.added if cell.path.names[0] == "replicas" and declared_as(cell) not in _IN_FLIGHT
        ]

    def assumptions(self, usual: str) -> str:
        """Return the text that completes "assuming that …". `usual` is the original's assumption on crashes."""
        texts = [self._on_crashes(usual)]
        stored = (cell for cell in self._pair.added if cell.path.names[0] not in networks(self._copy.variables))
        if kept := [*dict.fromkeys(cell.path._variable for cell in stored if self._survives(cell))]:
            texts.append(f"a crash keeps {listed(kept)}")
        if trusted := self._names(self._read_by_crashes()):
            texts.append(f"{listed(trusted)} {agreeing(len(trusted), 'are')} the truth about the disk")
        if kinds := self.lossless():
            texts.append(f"every {listed(kinds)} arrives")
        if kinds := self.dropped_kinds():
            texts.append(f"a crash drops every {listed(kinds)} on its way to that broker")
        if limits := in_flight_text(self.per_pair()):
            texts.append(f"the network has {limits}")
        return ", and that ".join(filter(None, texts))

    def crashes(self) -> set[str]:
        """Return the actions that stop a broker uncleanly."""
        return {step.action for step, _ in self._crashes}

    def elections(self) -> set[str]:
        """Return the actions that begin a leader epoch."""
        epoch = {cell.number for cell in self._copy.cells if cell.path.names == ("next_epoch",)}
        return {step.action for step in self._copy.steps if any(each.cell in epoch for each in step.updates)}

    def has_usual_assumption(self) -> bool:
        """Whether every crash has the original's condition on the recovering brokers, at these bounds."""
        steps = [step for step, _ in self._crashes]
        twins = filter(None, map(self._pair.twin, steps))
        usual = {each for twin in twins for each in self._on_recovering(twin)}
        return all(self._on_recovering(step) & usual for step in steps if self._pair.is_custom(step))

    def _on_recovering(self, step: Step) -> set[ex.Expr]:
        """Return the parts of the step's guard that read `recovering`."""
        recovering = {cell.number for cell in cells_of(self._copy, "recovering")}
        return {each for each in conjuncts(step.enabled) if recovering & read_by([each])}

    def _on_crashes(self, usual: str) -> str:
        """Return the copy's assumption on crashes in words, or "" if it has none."""
        if self.has_usual_assumption():
            return usual
        if limited := [*dict.fromkeys(step.action for step, _ in self._crashes if self._on_recovering(step))]:
            return f"a condition on the recovering brokers limits {listed(limited)}"
        return ""

    # The disk

    def broker_variables(self) -> list[str]:
        """Return the names of the variables that the copy adds to a broker."""
        return self._names(self._of_brokers)

    def on_disk(self) -> list[str]:
        """Return those of them that a crash keeps or reads, and that therefore stand for the disk."""
        return self._names([*filter(self._survives, self._of_brokers), *self._read_by_crashes()])

    def _names(self, cells: Collection[Cell]) -> list[str]:
        """Return the names of the cells' variables, as `durable` lists them.

        A new struct has one name. A new field of the original's `Entry` has its own, such as `replicas.log.flushed`.
        """
        usual = {declared_as(cell) for cell in self._pair.original.cells}
        names = (cell.path._variable if declared_as(cell) in usual else declared_as(cell) for cell in cells)
        return [*dict.fromkeys(names)]

    def _survives(self, cell: Cell) -> bool:
        """Whether a crash may keep something of the cell: unless every crash of its broker sets it to one constant.

        For a cell that belongs to no broker, all crashes count.
        """
        effects = [effect for _, effect in self._crashes]
        its_broker_up = ("replicas", *cell.path.names[1:2], "up")
        of_its_broker = [effect for effect in effects if its_broker_up in effect]
        # The values that those crashes leave in the cell.
        left = {effect.get(cell.path.names, cell.read()) for effect in of_its_broker or effects}
        return len(left) > 1 or not all(each.is_constant for each in left)

    def _read_by_crashes(self) -> list[Cell]:
        """Return the brokers' new cells that decide which crashes there are, or what one leaves of Kafka's cells."""
        roots = [step.enabled for step, _ in self._crashes]
        roots += (each.value for step, _ in self._crashes for each in step.updates if each.cell in self._pair.shared)
        read = read_by(roots)
        return [cell for cell in self._of_brokers if cell.number in read]

    def without_crash(self) -> dict[str, ex.Expr]:
        """Return for each broker the states in which only its new variables rule out every crash that can lose records.

        For example, `require(kept >= own.on_disk)` allows no crash at all if `on_disk` is beyond the log's end.
        """
        brokers = dict.fromkeys(cell.path.names[1] for cell in self._read_by_crashes())
        # To have used up the losses is a limit of the bounds, and not of the design.
        budget = cells_of(self._copy, "losses_left")[0]
        refilled = {budget.number: ex.constant(budget.domain.high)}
        by_broker = {name: substituted(self._without_crash(name), refilled) for name in brokers}
        return {name: states for name, states in by_broker.items() if states is not ex.FALSE}

    def _without_crash(self, broker: str) -> ex.Expr:
        """Return the states in which the broker has no crash that can lose records, only because of its new variables.

        That is, the conditions that do not read them allow such a crash, and so does the original.
        """
        new_cells = {cell.number for cell in self._of_brokers if cell.path.names[1] == broker}
        stops = ((step, effect) for step, effect in self._crashes if ("replicas", broker, "up") in effect)
        lossy = [step for step, effect in stops if step.action == "lose_power" or any("log" in path for path in effect)]
        could_otherwise = ex.disjunction(
            ex.conjunction(each for each in conjuncts(step.enabled) if new_cells.isdisjoint(ex.cells_read(each)))
            for step in lossy
        )
        original_can = ex.disjunction(
            twin.enabled
            for twin in self._pair.twins()
            if twin.action == "lose_power" and self._pair.original.arguments(twin)["replica"] == broker
        )
        return ex.conjunction((could_otherwise, original_can, *(ex.negate(step.enabled) for step in lossy)))

    # The network

    def _kinds(self) -> list[Kind]:
        """Return the kinds of message of all the copy's `Messages` variables."""
        return [kind for each in networks(self._copy.variables).values() for kind in each._kinds.values()]

    def lossless(self) -> list[str]:
        """Return the kinds of message that always arrive."""
        return [*dict.fromkeys(kind.name for kind in self._kinds() if not kind.is_lossy)]

    def drops(self) -> Iterator[tuple[Step, str, Place]]:
        """Yield (crash, broker, place) for each message to a broker that its crash drops.

        A crash closes its broker's connections, so what is on its way there may be lost. The crash must drop all of a
        kind, in every state, or it could choose what to keep. What the broker has sent is beyond its reach.
        """
        kinds = new_kinds(self._pair).values()
        for step, effect in self._crashes:
            for broker in _stopped_by(effect):
                for places in kinds:
                    incoming = [each for each in places if _is_only(each, RECEIVER, broker)]
                    if all(effect.get(cell.path.names) is lowest(cell) for each in incoming for cell in each.cells):
                        yield from ((step, broker, each) for each in incoming)

    def dropped_kinds(self) -> list[str]:
        """Return the kinds of message that a crash drops on their way from another actor to its broker."""
        places = (place for _, broker, place in self.drops() if not _is_only(place, SENDER, broker))
        return [*dict.fromkeys(place.cells[0].path.names[1] for place in places)]

    def message_kinds(self) -> list[str]:
        return [kind.name for kind in self._kinds()]

    def per_pair(self) -> dict[str, int]:
        """Return for each kind that has `per_pair` how many of its messages can be in flight between two actors."""
        return {kind.name: kind.per_pair for kind in self._kinds() if kind.per_pair}


def _stopped_by(effect: Mapping[tuple[str, ...], ex.Expr]) -> Iterator[str]:
    """Yield the brokers whose `up` a crash with this effect sets to False."""
    for path, value in effect.items():
        match path:
            case ("replicas", broker, "up") if value is ex.FALSE:
                yield broker


def _is_only(place: Place, end: str, broker: str) -> bool:
    """Whether the broker is always this end of the place. If a kind names no such end, the controller is it too."""
    return place.ends[end, broker] is ex.TRUE and place.ends[end, CONTROLLER] is ex.FALSE


def with_losses(copy: Protocol, kinds: Collection[str]) -> Protocol:
    """Return the copy with a further action for each of these kinds of message, which loses one."""
    actions = [*copy.actions]
    steps = [*copy.steps]
    for variable, domain in networks(copy.variables).items():
        for kind, declared in domain._kinds.items():
            if kind not in kinds or declared.is_lossy:
                continue
            # The language adds the action to any protocol in which the kind is lossy, so take it from an empty one.
            network = protocol("network", variables={**copy.variables, variable: domain.lossy(kind)}, actions=[])
            name = f"lose {variable}.{kind}"  # with a space, so that no action of the user's has this name
            actions.append(replace(network.action_named[f"lose_{kind}"], name=name))
            steps += (replace(each, action=name) for each in network.steps if each.action == f"lose_{kind}")
    numbered = (replace(step, number=number) for number, step in enumerate(steps))
    return replace(copy, actions=tuple(actions), steps=tuple(numbered))
