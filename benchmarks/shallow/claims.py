"""An invariant that the first write violates."""

from typing import Any

from tidegauge.model.language import invariant


@invariant
def nothing_is_written(state: Any) -> Any:
    return state.next_record == 0
