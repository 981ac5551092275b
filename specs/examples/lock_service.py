"""Locks with leases, in front of a storage service.

The lock service gives up on a holder that seems dead. If that holder is only slow, it goes on writing. Grants are
numbered. In the protocol `fenced`, the storage refuses a write with an older number, and in `unfenced` it does not.
"""

from typing import Annotated, Any

from tidegauge.model.plain import (
    BoundedList,
    FullDict,
    Individual,
    Range,
    Struct,
    action,
    invariant,
    parameter,
    protocol,
    reachable,
    require,
)

clients = parameter(2)
grants = parameter(2)
writes = parameter(2)

Grant = Annotated[int, Range(0, grants - 1)]


class Client(Individual, count=clients):
    """The name of a client: A, B and so on."""


class State(Struct):
    """The lock service, its clients and the storage."""

    holder: Client | None  # as the lock service believes
    next_grant: Annotated[int, Range(0, grants)]
    lease: FullDict[Client, Grant | None]  # each client's last grant, which may have expired
    newest: Grant  # the grant of the storage's last write
    written: Annotated[BoundedList[Grant], Range(0, writes)]  # the grant of each write, in order


@action(describe=lambda before, after, client: f"{client} is granted the lock, with number {after.lease[client]}.")
def acquire(state: State, client: Client) -> None:
    require(state.holder is None, state.next_grant < grants)
    state.holder = client
    state.lease[client] = state.next_grant
    state.next_grant += 1


@action(describe=lambda before, after: f"The service expires the lease of {before.holder}.")
def expire(state: State) -> None:
    require(state.holder is not None)
    state.holder = None


def make_write(is_fenced: bool) -> Any:
    """Return the action `write`, the only one in which the two protocols differ."""

    @action(describe=lambda before, after, client: f"{client} writes, under its grant {before.lease[client]}.")
    def write(state: State, client: Client) -> None:
        grant = state.lease[client]
        require(grant is not None, not state.written.is_full)
        assert grant is not None  # for type checkers
        if is_fenced:
            require(grant >= state.newest)
        state.written.append(grant)
        state.newest = grant

    return write


@invariant
def grants_in_order(state: State) -> bool:
    """Nothing is written under an older grant once something was written under a newer one."""
    return all(state.written[offset - 1] <= state.written[offset] for offset in range(1, len(state.written)))


@reachable
def second_holder_writes(state: State) -> bool:
    return any(grant > 0 for grant in state.written)


fenced = protocol(
    "lock_service",
    variables=State,
    actions=[acquire, expire, make_write(is_fenced=True)],
    invariants=[grants_in_order],
    witnesses=[second_holder_writes],
)

unfenced = protocol(
    "lock_service",
    variables=State,
    actions=[acquire, expire, make_write(is_fenced=False)],
    invariants=[grants_in_order],
    witnesses=[second_holder_writes],
)
