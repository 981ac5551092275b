"""Builds the shipped Kafka state machine (the original) beside a user's edited copy, so that they can be compared.

The result is a `MachinePair`, which the other modules of this package use to find out what an edit changes. Both
machines are staged: their Python has been run on symbolic values, to get steps over cells (the scalars of a state).
Both have the original's variables, but may number the cells differently.

`base` is the description of a shipped machine, and `MachinePair.original` is its staged protocol. If the machine has
the parameter `on_fetch`, that makes followers find divergence by a fetch (KIP-595), and not by OffsetsForLeaderEpoch.
"""

from __future__ import annotations

import ast
from collections.abc import Mapping
from dataclasses import replace
from functools import lru_cache, partial
from typing import Any

from tidegauge.checker.kafka.machine.comparison.actors import (
    TIME,
    find_declared_actor,
    find_participants,
    get_broker_names,
    is_time,
    name_declared_party,
    require_actors,
)
from tidegauge.checker.kafka.machine.comparison.cells import (
    assignments_of,
    cells_of,
)
from tidegauge.checker.kafka.machine.comparison.declared_actors import find_declared_actors, require_distinct_names
from tidegauge.checker.kafka.machine.comparison.source_diff import MACHINE_FUNCTION
from tidegauge.checker.kafka.machine.comparison.staging import stage_only_actions, stage_with_cached_steps
from tidegauge.checker.kafka.machine.originals.description import (
    CONTROLLER,
    MACHINE_POLICY,
    ActionKind,
    Original,
    Role,
)
from tidegauge.checker.kafka.machine.originals.small import truncates_on_fetch
from tidegauge.checker.kafka.machine.originals.stamps import STAMPED
from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.kafka.truncation.loading import load_policy
from tidegauge.model.language import expr as ex
from tidegauge.model.language.calls.roles import StepRole, get_written_name
from tidegauge.model.language.domains import Scalar
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.protocol import Cell, Protocol, State, Step
from tidegauge.model.language.staging.step_invariants import substitute_cells
from tidegauge.model.language.twins import Twins
from tidegauge.model.user_code import run, written_in_language


@lru_cache(maxsize=3)
def load_original_function(base: Original) -> Any:
    """Return the function that stages the machine. The file is ours and frozen, so it needs no inspection."""
    # `run` executes the file as modelling code and returns its globals. They include a function that takes the bounds.
    return run(base.path, written_in_language("machine", ""), ast.parse(base.path.read_bytes()))[MACHINE_FUNCTION]


def run_original(base: Original, on_fetch: bool, bounds: Mapping[str, Any]) -> Any:
    """Call the machine's function with these bounds, which are symbols in a proof for all sizes."""
    switches = {"on_fetch": on_fetch} if base.has_on_fetch else {}
    return load_original_function(base)(policy=load_policy(MACHINE_POLICY), **switches, **bounds)


@lru_cache(maxsize=4)
def _stage_original(base: Original, on_fetch: bool, **bounds: int) -> Protocol:
    """Stage the machine. A cache on disk saves time, and does not change the result."""
    stage = partial(run_original, base, on_fetch, bounds)
    return stage_with_cached_steps(stage, base, on_fetch, bounds)


def prestage_original(text: str, bounds: Mapping[str, int]) -> None:
    """Stage the original that a copy's text names, as in `__original__ = "small 1"`, so that it is cached.

    A wrong guess costs only time.
    """
    for stamp, base in STAMPED.items():
        if f'"{stamp}"' in text:
            on_fetch = False  # guess that the copy keeps the default
            _stage_original(base, on_fetch, **bounds)


def declared_name(cell: Cell) -> str:
    """Return the name of a cell's variable as a spec declares it: `replicas.log`, for any part of any log."""
    return ".".join(cell.path._variable.split(".")[:2])


class MachinePair(Twins):
    """A staged copy beside its staged original, at the same bounds.

    The base class matches each step with its twin, the original's step with the same action and arguments. Raises
    `ModelError` unless the copy has every variable of the original, with its domain, and names its actors.
    """

    def __init__(
        self,
        copy: Protocol,
        base: Original,
        bounds: dict[str, int],
        location: SourceLocation | None,
        unedited_actions: frozenset[str] = frozenset(),
    ) -> None:
        on_fetch = truncates_on_fetch(copy.action_named)
        self.copy = copy
        self.base = base
        self.bounds = bounds
        # This sets `original`. A step `is_custom` if it has no twin or differs from it. Twins use the copy's cell
        # numbers.
        if unedited_actions:
            run_machine = partial(run_original, base, on_fetch, bounds)
            original = stage_only_actions(run_machine, base.actions.keys() - unedited_actions)
        else:
            original = _stage_original(base, on_fetch, **bounds)
        super().__init__(copy, original, unedited_actions)
        #: The copy's number for each cell of the original.
        self.shared_cells = _map_shared_cells(self.original, copy, location)
        _require_same_parameters(self.original, copy)
        #: The roles of the actions that the original has with these parameters. No new action gains one by its name.
        self.action_roles = {name: base.actions[name] for name in self.original.action_named}
        #: The actions with a step that the original lacks or defines differently.
        self.edited_actions = {step.action for step in copy.steps if self.is_custom(step)}
        #: The cells that the original lacks.
        self.added_cells = [cell for cell in copy.cells if cell.number not in self.shared_cells]
        #: The design's own actors, by their field of `State`.
        self.declared_actors = find_declared_actors(copy.variables, location)
        names = get_broker_names(copy)
        self.brokers = [*map(names.show, names.codes())]
        self.parties = [*self.brokers, CONTROLLER]
        self.parties += (party for actor in self.declared_actors.values() for party in actor.list_parties())
        self._require_actors(location)

    def _require_actors(self, location: SourceLocation | None) -> None:
        require_actors(self.copy, self.original, self.declared_actors)
        require_distinct_names(self.declared_actors, [*self.brokers, CONTROLLER, TIME], location)
        self._require_time_in_new_cells()

    def _require_time_in_new_cells(self) -> None:
        for step in filter(self.is_time, self.copy.steps):
            for update in (update for update in step.updates if update.cell in self.shared_cells):
                raise ModelError(
                    f"{step.action} is by=Time, but assigns {declared_name(self.copy.cells[update.cell])}",
                    where=update.place,
                    why="Time changes no variable of the original",
                    instead="Let it count down a new variable, and let a step of the owner react to that",
                )

    def is_time(self, step: Step) -> bool:
        action = self.copy.action_named.get(step.action)
        return action is not None and is_time(action)

    def get_role(self, step: Step) -> StepRole | None:
        """Return what the step stands for, if it stems from an action with `await`."""
        action = self.copy.action_named.get(step.action)
        return action._role if action else None

    def as_written(self, step: Step) -> Step:
        """Return a step between two awaits under the name of its action, whose twin is then its precedent."""
        role = self.get_role(step)
        return replace(step, action=get_written_name(step.action)) if role and role.runs_action else step

    def find_owner(self, cell: Cell) -> str | None:
        """Return the party that stores a cell, if any. It does not own a message that it stores."""
        names = cell.path.names
        if actor := self.declared_actors.get(names[0]):
            return actor.name_party(names[1])
        return self.base.find_owner(cell)

    def list_parties_named(self, domain: Scalar, text: str) -> list[str]:
        """Return the parties for which this value of a parameter or of a message's field stands."""
        actors = (actor for actor in self.declared_actors.values() if actor.key == domain.without_none)
        parties = [actor.name_party(text) for actor in actors]
        return [text, *parties] if domain.without_none == get_broker_names(self.copy) or not parties else parties

    def list_named_parties(self, step: Step) -> list[str]:
        """Return the parties that a step can ask: those that its arguments name, and those that need no name."""
        parties = [CONTROLLER, *(actor.name_party("") for actor in self.declared_actors.values() if not actor.key)]
        keys = [get_broker_names(self.copy), *(actor.key for actor in self.declared_actors.values())]
        for parameter, code in zip(self.copy.action_named[step.action].parameters, step.arguments, strict=True):
            if parameter.domain.without_none in keys:
                parties += self.list_parties_named(parameter.domain, parameter.domain.show(code))
        return parties

    def participants(self, step: Step) -> dict[str, str]:
        """Return who takes a step, such as `{"B": "follower", "A": "leader"}`. The copy may have removed its action."""
        machine = self.copy if step.action in self.copy.action_named else self.original
        if step.action not in machine.action_named:  # `undoing.py` adds faults
            return {}
        if self.is_time(step):
            return {TIME: TIME}
        if actor := find_declared_actor(machine.action_named[step.action], self.declared_actors):
            party = name_declared_party(machine, actor, step)
            return {party: actor.record._class_name}
        return find_participants(machine, self.action_roles, step)

    def as_registration(self, step: Step) -> Step:
        """If a new action restarts its broker, return the step under the name of the original's registration.

        It then has that action's partner and shortcuts. Any other step is returned as it is.
        """
        actors = [*self.participants(step)]
        if step.action not in self.action_roles and actors:
            for broker, up in enumerate(cells_of(self.copy, "replicas.up")):
                is_restart = assignments_of(step).get(up.number) is ex.TRUE and actors == [up.path.names[1]]
                if is_restart and substitute_cells(step.enabled, {up.number: ex.TRUE}) is ex.FALSE:
                    name = self.base.list_actions(ActionKind.REGISTRATION)[0]
                    # The copy may have given that action further parameters.
                    action = self.copy.action_named.get(name) or self.original.action_named[name]
                    rest = (parameter.domain.low for parameter in action.parameters[1:])
                    return replace(step, action=name, arguments=(broker, *rest))
        return step

    def list_cells(self, *roles: Role) -> list[Cell]:
        """Return the copy's cells of the original's variables with these roles."""
        return [cell for name in self.base.list_variables(*roles) for cell in cells_of(self.copy, name)]

    def list_edited_cells(self, step: Step) -> list[Cell]:
        """Return the cells for which the step and its twin have different formulas."""
        effect = assignments_of(step)
        original_effect = assignments_of(self.twin(step))
        return [cell for cell in self.copy.cells if effect.get(cell.number) is not original_effect.get(cell.number)]

    def find_blocking_states(self, twin: Step, needs_effect: bool) -> ex.Expr:
        """Return the states in which the original can take this step of its own, and the copy cannot.

        With `needs_effect`, the copy's step counts only if it changes an original variable wherever its twin does.
        """
        must_act = self._changes_shared_cell(twin) if needs_effect else ex.FALSE
        failures = []
        for step in (step for step in self.copy.steps if self.twin(step) is twin):
            has_lost_effect = ex.conjunction((must_act, ex.negate(self._changes_shared_cell(step))))
            failures.append(ex.disjunction((ex.negate(step.enabled), has_lost_effect)))
        return ex.conjunction((twin.enabled, *failures))

    def _changes_shared_cell(self, step: Step) -> ex.Expr:
        return ex.disjunction(
            ex.negate(ex.equal(update.value, self.copy.cells[update.cell].read()))
            for update in step.updates
            if update.cell in self.shared_cells
        )

    def apply_original_step(self, step: Step, before: State, after: State) -> State | None:
        """Return the state to which the step's twin would lead from `before`, even if it is not enabled there.

        The copy's new variables have their values from `after`. Return None if there is no twin, or if it would leave
        a domain.
        """
        if (original_step := self.twin(step)) is None:
            return None
        values = {cell: before[cell] for cell in self.shared_cells}
        values |= {update.cell: int(evaluate(update.value, before)) for update in original_step.updates}
        if not all(value in self.copy.cells[cell].domain.codes() for cell, value in values.items()):
            return None
        return tuple(values.get(cell, value) for cell, value in enumerate(after))


def _map_shared_cells(original: Protocol, copy: Protocol, location: SourceLocation | None) -> list[int]:
    """Return the copy's number for each cell of the original. Raises `ModelError` if the copy lacks one."""
    numbers = {(cell.path, cell.domain): cell.number for cell in copy.cells}
    for cell in original.cells:
        if (cell.path, cell.domain) not in numbers:
            name = cell.path._variable
            problem = "changes the domain of" if cells_of(copy, name) else "lacks"
            raise ModelError(
                f"the machine {problem} the variable {name}",
                where=location,
                why="Kafka's properties and lemmas read the original's variables",
                instead="Declare it as the original does, even if it is unused. You may add others",
            )
    return [numbers[cell.path, cell.domain] for cell in original.cells]


def _require_same_parameters(original: Protocol, copy: Protocol) -> None:
    """Raise `ModelError` unless Kafka's actions begin with the original's parameters, by which steps are matched."""
    for action in copy.actions:
        if action.name not in original.action_named:
            continue
        original_names = [parameter.name for parameter in original.action_named[action.name].parameters]
        if [parameter.name for parameter in action.parameters[: len(original_names)]] != original_names:
            raise ModelError(
                f"{action.name} lacks the original's parameters",
                where=action.place,
                instead=f"Start them with state, {', '.join(original_names)}, or give the action another name",
            )
