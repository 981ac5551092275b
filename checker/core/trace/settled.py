"""Decides whether the fair steps have settled in a state, so that time may pass there in a prompt run.

They have if, wherever they lead from that state, they can also lead back. So they change nothing, or only go round in
circles, as a heartbeat does. They can settle from every state, and so nothing can stop the clocks.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable
from typing import Generic, TypeVar

from tidegauge.model.errors import UndecidedTraceError

_State = TypeVar("_State", bound=Hashable)


class SettledStates(Generic[_State]):
    """The bottom strongly connected components of a graph that is too large to build in advance.

    A test of membership raises `UndecidedTraceError` if it would have to visit more than `most_states`.
    """

    def __init__(self, list_successors: Callable[[_State], Iterable[_State]], most_states: int) -> None:
        self._list_successors = list_successors
        self._most_states = most_states
        self._answers: dict[_State, bool] = {}

    def __contains__(self, state: _State) -> bool:
        if state not in self._answers:
            positions: dict[_State, int] = {}
            first_settled = self._find_bottom_component(state, positions)
            self._answers.update((visited, position >= first_settled) for visited, position in positions.items())
        return self._answers[state]

    def _find_bottom_component(self, start: _State, positions: dict[_State, int]) -> int:
        """Number the states depth first until a component is complete, and return the position at which it begins.

        This is Gabow's algorithm, whose first component is a bottom one. Until then, every visited state can reach the
        current one. So if that leads to a state which an earlier search has answered, none of them is settled.
        """
        positions[start] = 0
        component_starts = [0]
        path = [(0, iter(self._list_successors(start)))]
        while True:
            position, successors = path[-1]
            for successor in successors:
                if successor in self._answers:
                    return len(positions)
                if successor not in positions:
                    break
                while component_starts[-1] > positions[successor]:
                    component_starts.pop()
            else:
                if component_starts[-1] == position:
                    return position
                path.pop()
                continue
            if len(positions) == self._most_states:
                raise UndecidedTraceError(f"fair steps reach more than {self._most_states:,} states before time passes")
            positions[successor] = len(positions)
            component_starts.append(positions[successor])
            path.append((positions[successor], iter(self._list_successors(successor))))
