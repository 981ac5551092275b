"""Recognises counterexamples to induction that are plainly unreachable.

A SAT solver may return any state, such as one in which a broker has a message from itself. That tells the user nothing
about the lemma that is missing, so `methods/lemma_review.py` prefers counterexamples that pass these tests.
"""

from __future__ import annotations

from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import Scalarset
from tidegauge.model.language.messages.messages import COPIES, RECEIVER, SENDER, networks
from tidegauge.model.language.protocol import Cell, Protocol, Step


def build_plausibility_condition(protocol: Protocol) -> ex.Expr:
    """Return the condition that no actor has a message from itself, and that unassigned cells are as initially.

    A cell is one of the small integers that encode a state.
    """
    assigned_cells = {update.cell for step in protocol.steps for update in step.updates}
    initial_state = protocol.initial[0]
    conditions = []
    for cell in protocol.cells:
        is_fixed = cell.number not in assigned_cells or _counts_messages_to_self(protocol, cell)
        # A cell that differs between initial states has no one value to require.
        if is_fixed and all(state[cell.number] == initial_state[cell.number] for state in protocol.initial):
            conditions.append(ex.equal(cell.read(), ex.constant(initial_state[cell.number], cell.domain.sort)))
    return ex.conjunction(conditions)


def has_repeated_argument(protocol: Protocol, step: Step) -> bool:
    """Whether two arguments of the step are the same individual, as when it receives a message from itself."""
    parameters = protocol.action_named[step.action].parameters
    # Individuals are the members of a scalarset, such as brokers. Two equal numbers would be nothing unusual.
    individuals = [
        binding for binding in zip(parameters, step.arguments, strict=True) if isinstance(binding[0].domain, Scalarset)
    ]
    return len({(parameter.domain, code) for parameter, code in individuals}) < len(individuals)


def _counts_messages_to_self(protocol: Protocol, cell: Cell) -> bool:
    """Whether the cell has the number of copies of a message whose sender is its receiver."""
    # A network is a variable that holds messages in flight. The path of a count in it has the variable, the kind of
    # message, a value for each of that kind's `keys` (such as sender and receiver), and then `COPIES`.
    variable, *names = cell.path.names
    network = networks(protocol.variables).get(variable)
    if network is None or names[-1] != COPIES:
        return False
    keys = dict(zip(network._kinds[names[0]].keys, names[1:], strict=False))
    return SENDER in keys and keys[SENDER] == keys.get(RECEIVER)
