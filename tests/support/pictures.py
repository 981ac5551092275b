"""Timelines to draw: short and long ones, and one whose every name looks like markup."""

from __future__ import annotations

from typing import Any

from toy_traces import shortest

from tidegauge.checker.core.trace import Trace
from tidegauge.checker.explain.frames import Timeline, timeline_of
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka
from tidegauge.model.language import Range, action, invariant, protocol
from tidegauge.model.language.drawing import Badge, CellText, Fact, Lane, Mark, Role

HOSTILE = "</script><script>alert(\"1\")</script> & 'é' ]]> <!-- 数"


def truncated() -> Trace:
    """The oldest rule loses a committed record, in eight steps."""
    model = kafka(NAMED_VARIANTS["published/truncate-to-high-watermark"], Bounds(2, 1, 1, 2))
    return shortest(model, next(each for each in model.invariants if each.name == "WeakIsr"))


def climbing(steps: int, draws: Any = None, describe: Any = None) -> Trace:
    """Exactly so many steps of a counter."""

    @action(describe=describe)
    def climb(state: Any) -> None:
        state.height = state.height + 1

    @invariant
    def low(state: Any) -> Any:
        """The height stays low."""
        return state.height < steps

    model = protocol(
        "climbing", variables={"height": Range(0, 63)}, actions=[climb], invariants=[low], draws_state=draws
    )
    return shortest(model, model.invariants[0])


def hostile_lanes(state: Any) -> tuple[Lane, ...]:
    cell = CellText(HOSTILE, state.height, HOSTILE, HOSTILE, HOSTILE)
    mark = Mark(state.height, HOSTILE, HOSTILE)
    return (
        Lane(HOSTILE, (cell,) * state.height, (mark, mark), (Badge(HOSTILE, Role.STALE),), (Fact(HOSTILE, HOSTILE),)),
    )


def hostile() -> Timeline:
    """Two steps in which everything that a protocol or a spec can name is markup."""
    return timeline_of(climbing(2, draws=hostile_lanes, describe=lambda *_: HOSTILE), HOSTILE)
