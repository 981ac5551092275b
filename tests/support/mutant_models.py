"""Small protocols for the tests of mutation and coverage."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from tidegauge.checker.core.result.mutants import Change, initial_states_of, mutant_schema
from tidegauge.model.language import (
    Option,
    Protocol,
    Range,
    Scalarset,
    Set,
    action,
    any_of,
    invariant,
    none,
    protocol,
    reachable,
    require,
)
from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import Condition

Client = Scalarset("Client", 2)


@action
def acquire(state: Any, client: Client) -> None:  # type: ignore[valid-type]  # a domain, not a class
    require((state.holder == none) & (state.uses < 2))
    state.holder = client
    state.inside.add(client)
    state.uses = state.uses + 1


@action
def release(state: Any, client: Client) -> None:  # type: ignore[valid-type]
    require(state.holder == client)
    require(state.inside.has(client))
    state.holder = none
    state.inside.remove(client)


@invariant
def one_inside(state: Any) -> Any:
    return state.inside.size <= 1


@reachable
def somebody_inside(state: Any) -> Any:
    return any_of(state.inside.has(client) for client in state.inside.members())


def lock() -> Protocol:
    return protocol(
        "lock",
        variables={"holder": Option(Client), "inside": Set(Client), "uses": Range(0, 2)},
        actions=[acquire, release],
        invariants=[one_inside],
        witnesses=[somebody_inside],
    )


#: Every mutant of the lock: the line, the change, and what becomes of it.
FATES = {
    (
        "acquire",
        "require((state.holder == none) & (state.uses < 2))",
        Change.DROPPED,
        1,
    ): "OneInside is violated in 2 steps",
    ("acquire", "require((state.holder == none) & (state.uses < 2))", Change.DROPPED, 2): (
        "acquire(client=A) assigns 3 to uses, outside its domain"
    ),
    ("acquire", "require((state.holder == none) & (state.uses < 2))", Change.LOOSENED, 2): (
        "acquire(client=A) assigns 3 to uses, outside its domain"
    ),
    ("acquire", "state.holder = client", Change.FORGOTTEN, 1): "OneInside is violated in 2 steps",
    ("acquire", "state.inside.add(client)", Change.FORGOTTEN, 1): "SomebodyInside is not reached",
    ("acquire", "state.uses = state.uses + 1", Change.FORGOTTEN, 1): "",  # other states: it goes on for ever
    ("release", "require(state.holder == client)", Change.DROPPED, 1): "",  # who is inside holds the lock
    ("release", "require(state.inside.has(client))", Change.DROPPED, 1): "",  # who holds the lock is inside
    ("release", "state.holder = none", Change.FORGOTTEN, 1): "",  # other states: nobody gets the lock again
    ("release", "state.inside.remove(client)", Change.FORGOTTEN, 1): "OneInside is violated in 3 steps",
}


def counter() -> Protocol:
    """It stops at 2; with a weaker rule it goes on to 9."""

    @action
    def count(state: Any) -> None:
        require(state.uses < 2)
        state.uses = state.uses + 1

    return protocol("counter", variables={"uses": Range(0, 9)}, actions=[count], invariants=[at_most_nine])


@invariant
def at_most_nine(state: Any) -> Any:
    return state.uses <= 9


def mutated(protocol, mutant):
    """The schema of one mutant, with no step left of the original."""
    schema = mutant_schema(protocol, [mutant])
    chosen = Condition(ex.equal(schema.cells[-1].read(), ex.constant(1)), None)
    steps = tuple(replace(step, guard=(*step.guard, chosen)) for step in schema.steps)
    return replace(schema, steps=steps, initial=initial_states_of(schema, 1))
