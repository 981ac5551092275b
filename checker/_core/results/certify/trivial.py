"""States that are plainly unreachable. A counterexample to induction is worth a lemma only if it avoids them."""

from __future__ import annotations

from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.messages import COPIES, RECEIVER, SENDER, networks
from tidegauge.model.language.domains import Scalarset
from tidegauge.model.language.protocol import Cell, Protocol, Step


def not_trivial(protocol: Protocol) -> ex.Expr:
    """Return the condition that no actor has a message from itself, and that what no step assigns is as initially."""
    assigned = {each.cell for step in protocol.steps for each in step.updates}
    start = protocol.initial[0]
    parts = []
    for cell in protocol.cells:
        is_fixed = cell.number not in assigned or _counts_messages_to_self(protocol, cell)
        if is_fixed and all(each[cell.number] == start[cell.number] for each in protocol.initial):
            parts.append(ex.equal(cell.read(), ex.constant(start[cell.number], cell.domain.sort)))
    return ex.conjunction(parts)


def names_twice(protocol: Protocol, step: Step) -> bool:
    """Whether two arguments of the step are the same individual, as when it receives a message from itself."""
    parameters = protocol.action_named[step.action].parameters
    named = [each for each in zip(parameters, step.arguments, strict=True) if isinstance(each[0].domain, Scalarset)]
    return len({(parameter.domain, code) for parameter, code in named}) < len(named)


def _counts_messages_to_self(protocol: Protocol, cell: Cell) -> bool:
    """Whether the cell has the number of copies of a message whose sender is its receiver."""
    variable, *names = cell.path.names
    network = networks(protocol.variables).get(variable)
    if network is None or names[-1] != COPIES:
        return False
    keys = dict(zip(network._kinds[names[0]].keys, names[1:], strict=False))
    return SENDER in keys and keys[SENDER] == keys.get(RECEIVER)
