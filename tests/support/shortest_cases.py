"""Cases shared by the tests of shortest counterexamples."""

from __future__ import annotations

from typing import Any, TypeAlias

from toy_traces import falling, shortest

from tidegauge.checker.core.trace import Trace
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka
from tidegauge.model.language import Option, Range, Scalarset, Set, action, invariant, none, protocol, require
from tidegauge.model.language.protocol import Protocol

CLIENTS = Scalarset("Client", 3)
Client: TypeAlias = Any  # the name of a domain; for the type checker it is a type


def tickets() -> Protocol:
    """Three clients take tickets in any order; the invariant wants nobody to have taken two while others have none."""

    @action
    def enter(state: Any, who: Client) -> None:
        require(~state.inside.has(who))
        state.inside.add(who)

    @action
    def take(state: Any, who: Client) -> None:
        require(state.inside.has(who), state.last != who)
        require(state.taken < 3)
        state.taken = state.taken + 1
        state.last = who

    @invariant
    def early(state: Any) -> Any:
        return (state.taken < 2) | (state.last == none)

    return protocol(
        "tickets",
        variables={"inside": Set(CLIENTS), "last": Option(CLIENTS), "taken": Range(0, 3)},
        domains={"Client": CLIENTS},
        actions=[enter, take],
        invariants=[early],
    )


def kafka_trace(name: str, invariant: str, bounds: Bounds) -> Trace:
    model = kafka(NAMED_VARIANTS[name], bounds)
    return shortest(model, next(each for each in model.invariants if each.name == invariant))


def traces() -> dict[str, Trace]:
    model = tickets()
    return {
        "tickets": shortest(model, model.invariants[0]),
        "counter": falling(3),
        "one state": falling(0),
        "kafka": kafka_trace("published/truncate-to-high-watermark", "WeakIsr", Bounds(2, 1, 1, 2)),
    }


TRACES = traces()
