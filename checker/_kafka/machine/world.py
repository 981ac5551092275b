"""What a copy assumes of the disk and the network, which a design cannot choose. This is trusted code."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import replace
from typing import Final

from tidegauge.checker._base.text import agreeing, listed
from tidegauge.checker._core.trace.stuck import conjuncts
from tidegauge.checker._kafka.machine.original import Pair, declared_as
from tidegauge.model.language import expr as ex
from tidegauge.model.language import protocol
from tidegauge.model.language._internal.messages import networks
from tidegauge.model.language._internal.step_invariants import substituted
from tidegauge.model.language.protocol import Cell, Protocol, Step

#: Fields of a broker that stand for messages, which a crash of their sender does not end.
_IN_FLIGHT: Final = ("replicas.proposal", "replicas.late_fetch")


class World:
    """A crash is a step of `lose_power`, or one that counts in `crashes_left`."""

    def __init__(self, pair: Pair) -> None:
        self._pair, self._copy, cells = pair, pair.copy, pair.copy.cells
        effects = (
            (step, {cells[each.cell].path.names: each.value for each in step.updates}) for step in pair.copy.steps
        )
        self._crashes = [(step, e) for step, e in effects if step.action == "lose_power" or ("crashes_left",) in e]
        of_brokers = (cell for cell in pair.added if cell.path.names[0] == "replicas")
        self._of_brokers = [cell for cell in of_brokers if declared_as(cell) not in _IN_FLIGHT]

    def assumptions(self, usual: str) -> str:
        """Completes "assuming that …". `usual` is the original's assumption on crashes."""
        stored = (cell for cell in self._pair.added if cell.path.names[0] not in networks(self._copy.variables))
        kept = listed([*dict.fromkeys(cell.path._variable for cell in stored if self._survives(cell))])
        texts = [self._on_crashes(usual), kept and f"a crash keeps {kept}"]
        if trusted := self._names(self._read_by_crashes()):
            texts.append(f"{listed(trusted)} {agreeing(len(trusted), 'are')} the truth about the disk")
        if kinds := self.lossless():
            texts.append(f"every {listed(kinds)} arrives")
        return ", and that ".join(filter(None, texts))

    def crashes(self) -> set[str]:
        return {step.action for step, _ in self._crashes}

    def elections(self) -> set[str]:
        epoch = {cell.number for cell in self._copy.cells if cell.path.names == ("next_epoch",)}
        return {step.action for step in self._copy.steps if any(each.cell in epoch for each in step.updates)}

    def has_usual_assumption(self) -> bool:
        """Whether every crash has the original's condition on the recovering brokers, at these bounds."""
        steps = [step for step, _ in self._crashes]
        twins = filter(None, map(self._pair.twin, steps))
        kafkas = {each for twin in twins for each in self._on_recovering(twin)}
        return all(self._on_recovering(step) & kafkas for step in steps if self._pair.is_custom(step))

    def _on_recovering(self, step: Step) -> set[ex.Expr]:
        recovering = {cell.number for cell in self._copy.cells if cell.path._variable == "recovering"}
        return {each for each in conjuncts(step.enabled) if not recovering.isdisjoint(ex.cells_read(each))}

    def _on_crashes(self, usual: str) -> str:
        if self.has_usual_assumption():
            return usual
        limited = listed([*dict.fromkeys(step.action for step, _ in self._crashes if self._on_recovering(step))])
        return limited and f"a condition on the recovering brokers limits {limited}"

    # The disk

    def broker_variables(self) -> list[str]:
        return self._names(self._of_brokers)

    def on_disk(self) -> list[str]:
        return self._names([*filter(self._survives, self._of_brokers), *self._read_by_crashes()])

    def _names(self, cells: Collection[Cell]) -> list[str]:
        """A new struct has one name. A new field of the original's `Entry` has its own."""
        usual = {declared_as(cell) for cell in self._pair.original.cells}
        return [*dict.fromkeys(e.path._variable if declared_as(e) in usual else declared_as(e) for e in cells)]

    def _survives(self, cell: Cell) -> bool:
        """Unless every crash of its broker, or of any if it has none, sets it to one constant."""
        own = [effect for _, effect in self._crashes if ("replicas", *cell.path.names[1:2], "up") in effect]
        left = {effect.get(cell.path.names, cell.read()) for effect in own or (each for _, each in self._crashes)}
        return len(left) > 1 or not all(each.is_constant for each in left)

    def _read_by_crashes(self) -> list[Cell]:
        """Those that decide which crashes there are, or what one leaves of the original's variables."""
        roots = [step.enabled for step, _ in self._crashes]
        roots += (each.value for step, _ in self._crashes for each in step.updates if each.cell in self._pair.shared)
        read = {node.value for node in ex.walk(roots) if node.op is ex.Op.READ}
        return [cell for cell in self._of_brokers if cell.number in read]

    def without_crash(self) -> dict[str, ex.Expr]:
        """By broker, the states in which only its own new variables keep it from every crash that can lose records."""
        brokers = dict.fromkeys(cell.path.names[1] for cell in self._read_by_crashes())
        # To have used up the losses is a limit of the bounds, and not of the design.
        budget = next(cell for cell in self._copy.cells if cell.path._variable == "losses_left")
        refilled = {budget.number: ex.constant(budget.domain.high)}
        found = {name: substituted(ex.conjunction(self._without_crash(name)), refilled) for name in brokers}
        return {name: states for name, states in found.items() if states is not ex.FALSE}

    def _without_crash(self, broker: str) -> Iterator[ex.Expr]:
        own = {cell.number for cell in self._of_brokers if cell.path.names[1] == broker}
        stops = ((step, effect) for step, effect in self._crashes if ("replicas", broker, "up") in effect)
        steps = [step for step, effect in stops if step.action == "lose_power" or any("log" in at for at in effect)]
        others = ((e for e in conjuncts(step.enabled) if own.isdisjoint(ex.cells_read(e))) for step in steps)
        yield ex.disjunction(map(ex.conjunction, others))
        usual = (each for each in self._pair.twins() if each.action == "lose_power")
        yield ex.disjunction(each.enabled for each in usual if self._pair.original.arguments(each)["replica"] == broker)
        yield from (ex.negate(step.enabled) for step in steps)

    # The network

    def lossless(self) -> list[str]:
        kinds = (kind for each in networks(self._copy.variables).values() for kind in each._kinds.values())
        return [*dict.fromkeys(kind.name for kind in kinds if not kind.is_lossy)]

    def message_kinds(self) -> list[str]:
        return [name for each in networks(self._copy.variables).values() for name in each._kinds]

    def per_pair(self) -> dict[str, int]:
        kinds = (kind for each in networks(self._copy.variables).values() for kind in each._kinds.values())
        return {kind.name: kind.per_pair for kind in kinds if kind.per_pair}


def with_losses(copy: Protocol, kinds: Collection[str]) -> Protocol:
    """The copy with an action that loses messages of each of these kinds. Its name has a space, unlike any other's."""
    actions, steps = [*copy.actions], [*copy.steps]
    for variable, domain in networks(copy.variables).items():
        for kind in (name for name, each in domain._kinds.items() if name in kinds and not each.is_lossy):
            variables = {**copy.variables, variable: domain.lossy(kind)}
            network, name = protocol("network", variables=variables, actions=[]), f"lose {variable}.{kind}"
            actions.append(replace(network.action_named[f"lose_{kind}"], name=name))
            steps += (replace(each, action=name) for each in network.steps if each.action == f"lose_{kind}")
    numbered = (replace(step, number=number) for number, step in enumerate(steps))
    return replace(copy, actions=tuple(actions), steps=tuple(numbered))
