"""Finds the cells by which a step waits for room in a queue, so that no check takes that for a part of the design."""

from __future__ import annotations

from tidegauge.model.language.calls.roles import PAUSE
from tidegauge.model.language.messages.messages import COPIES, networks
from tidegauge.model.language.protocol import Cell, Protocol


def list_last_slots(protocol: Protocol, only_pauses: bool = False) -> list[Cell]:
    """Return, for each queue of pauses or of calls under `try`, the cell that is 1 if the queue is full."""
    kinds = [kind for network in networks(protocol.variables).values() for kind in network._kinds.values()]
    kinds = [kind for kind in kinds if kind.is_derived and not kind.is_lossy]
    kinds = [kind for kind in kinds if kind.noun == PAUSE or not only_pauses]
    endings = {(kind.name, str(kind.per_pair - 1), COPIES) for kind in kinds}
    return [cell for cell in protocol.cells if (*cell.path.names[1:2], *cell.path.names[-2:]) in endings]
