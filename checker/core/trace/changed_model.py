"""Replays a stored trace on a model whose variables or initial states have changed since.

`trace_file.py` calls this when the stored first state is no longer an initial state. For example, a user adds a
variable to fix a bug, and replays the old counterexample to see whether it still applies.
"""

from __future__ import annotations

from collections.abc import Callable

from tidegauge.checker.core.trace.trace import Trace
from tidegauge.model.errors import StaleTraceError, UndecidedTraceError
from tidegauge.model.language.protocol import Protocol, State
from tidegauge.model.language.show import to_json


def replay_changed(protocol: Protocol, start: object, follow: Callable[[State], Trace], is_lasso: bool) -> Trace:
    """Return the trace that `follow` gives from some initial state. `start` is the stored initial state, as JSON.

    Any trace that is found is real. A failure refutes the stored trace only if some initial state equals the stored one
    apart from new fields. Otherwise it is an `UndecidedTraceError`. For a *lasso*, a trace that ends in a cycle, a
    failure is always undecided, since a new variable may merely have made the cycle longer.
    """
    matching_states = [state for state in protocol.initial if _is_extension_of(to_json(protocol, state), start)]
    failures = []
    # `follow` replays the stored steps, and raises `StaleTraceError` if they no longer apply or reach their goal.
    for state in matching_states or protocol.initial:
        try:
            return follow(state)
        except StaleTraceError as error:
            failures.append(error)
    if matching_states and not is_lasso:
        raise failures[0]
    raise UndecidedTraceError(f"the model's variables or initial states have changed, and {failures[0].what}")


def _is_extension_of(current: object, stored: object) -> bool:
    """Whether the two are equal, apart from fields that only `current` has."""
    if isinstance(current, dict) and isinstance(stored, dict):
        return all(key in current and _is_extension_of(current[key], value) for key, value in stored.items())
    if isinstance(current, list) and isinstance(stored, list):
        return len(current) == len(stored) and all(map(_is_extension_of, current, stored))
    return current == stored
