"""Says which parties an action may involve, whatever its arguments are. Verdicts rely on this file.

`parties.py` answers for one step, such as "B asks A". With an unknown cluster there are no such names, so here a party
is given by its role: the broker in the parameter `leader`, say, or the controller.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final, NamedTuple

from tidegauge.checker.kafka.machine.comparison.actors import find_acting_parameter, get_broker_names, list_roles
from tidegauge.checker.kafka.machine.comparison.cells import assignments_of
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair
from tidegauge.checker.kafka.machine.comparison.parties import Parties
from tidegauge.checker.kafka.machine.originals.description import CONTROLLER
from tidegauge.model.language.protocol import Step

_BROKERS: Final = "replicas"


class PartyRole(NamedTuple):
    """A party of an action."""

    variable: str  # the field of `State` that has its variables
    parameter: str = ""  # the action's parameter with its key, if that field has several parties


CONTROLLER_ROLE: Final = PartyRole("quorum")


class PartyRoles(Parties):
    """The parties of a copy's actions."""

    def __init__(self, pair: MachinePair) -> None:
        super().__init__(pair)
        #: The fields of `State` that hold parties, each with the type of their keys if there are several.
        self.key_types = {CONTROLLER_ROLE.variable: None, _BROKERS: get_broker_names(pair.copy)}
        self.key_types |= {field: actor.key for field, actor in pair.declared_actors.items()}

    def find_actor(self, name: str) -> PartyRole:
        action = self.pair.copy.action_named[name]
        for field, actor in self.pair.declared_actors.items():
            if actor.record is action._by:
                return PartyRole(field, (actor.key and find_acting_parameter(action, actor.key)) or "")
        return self._list_shipped_roles(name)[0]

    def find_declared_partner(self, name: str) -> PartyRole | None:
        """Return the partner that the original's description gives this action. A new restart asks the controller."""
        if any(self.pair.as_registration(step) is not step for step in self.list_steps(name)):
            return CONTROLLER_ROLE
        return next(iter(self._list_shipped_roles(name)[1:]), None)

    def _list_shipped_roles(self, name: str) -> list[PartyRole]:
        roles = list_roles(self.pair.copy, self.pair.action_roles, name)
        return [CONTROLLER_ROLE if role == CONTROLLER else PartyRole(_BROKERS, role) for role in roles]

    def list_named_roles(self, name: str) -> list[PartyRole]:
        """Return the parties that the action can ask: those that its parameters name, and those that need no name."""
        roles = [PartyRole(field) for field, key_type in self.key_types.items() if not key_type]
        for parameter in self.pair.copy.action_named[name].parameters:
            fields = (field for field, key_type in self.key_types.items() if key_type == parameter.domain.without_none)
            roles += (PartyRole(field, parameter.name) for field in fields)
        return [role for role in roles if role != self.find_actor(name)]

    def list_variables(self, role: PartyRole) -> set[str]:
        """Return the names of the party's own variables, such as `replicas.log.id`. A message is nobody's."""
        cells = (cell for cell in self.pair.copy.cells if self._owners.get(cell.number))
        if role == CONTROLLER_ROLE:
            return {cell.path._variable for cell in cells if self._owners[cell.number] == CONTROLLER}
        return {cell.path._variable for cell in cells if cell.path.names[0] == role.variable}

    def list_bookkeeping(self) -> set[str]:
        """Return the fields of `State` that are history or budgets, and so neither a party's nor messages."""
        cells = (cell for cell in self.pair.copy.cells if self._owners.get(cell.number, True))
        return self.pair.copy.variables.keys() - {cell.path.names[0] for cell in cells}

    def compare_authors(
        self, name: str, ends: Sequence[PartyRole], author: PartyRole, variable: str, holder: PartyRole | None
    ) -> set[bool]:
        """Return whether `author` is the party that changes a variable in this action, with both answers if it varies.

        Of a variable that each broker has, only the `holder`'s counts. None stands for a broker that takes no part.
        The action must have a step, since the answer is read from its steps.
        """
        cells = [cell for cell in self.pair.copy.cells if f"{cell.path._variable}.".startswith(f"{variable}.")]
        answers: dict[bool, set[bool]] = {True: set(), False: set()}  # by whether the step assigns the cell
        for step in self.list_steps(name):
            caller, partner = (self._name_party(role, step) for role in ends)
            if caller == partner:
                continue
            for cell in cells:
                owner = self.pair.find_owner(cell)
                is_held = owner == self._name_party(holder, step) if holder else owner not in (caller, partner)
                if is_held or not self.key_types.get(cell.path.names[0]):
                    party = self.find_author(step, (caller, partner), cell.number)
                    answers[cell.number in assignments_of(step)].add(party == self._name_party(author, step))
        return answers[True] or answers[False]

    def list_steps(self, name: str) -> list[Step]:
        return [step for step in self.pair.copy.steps if step.action == name]

    def _name_party(self, role: PartyRole, step: Step) -> str:
        key_text = self.pair.copy.arguments(step).get(role.parameter, "")
        if actor := self.pair.declared_actors.get(role.variable):
            return actor.name_party(key_text)
        return key_text or CONTROLLER
