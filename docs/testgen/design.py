"""A leader writes to two stores, and commits a record once both have it. A store rejects writes of an old epoch."""

from typing import Annotated

from tidegauge.model.plain import FullDict, Individual, Range, Struct, action, invariant, parameter, protocol, require

records = parameter(3)
epochs = parameter(3)

Offset = Annotated[int, Range(0, records)]
Epoch = Annotated[int, Range(0, epochs - 1)]


class Store(Individual, count=2):
    """The name of a store: A or B."""


class State(Struct):
    """Each store's epoch and log end, and how many records are committed."""

    epoch: FullDict[Store, Epoch]
    log_end: FullDict[Store, Offset]
    committed: Offset


@action
def fence(state: State, store: Store, epoch: Epoch) -> None:
    require(epoch > state.epoch[store])
    state.epoch[store] = epoch


@action
def append(state: State, store: Store, epoch: Epoch) -> None:
    require(epoch == state.epoch[store])
    require(state.log_end[store] < records)
    state.log_end[store] += 1


@action
def commit(state: State) -> None:
    require(all(state.log_end[store] > state.committed for store in Store))
    state.committed += 1


@invariant
def replicated(state: State) -> bool:
    return all(state.log_end[store] >= state.committed for store in Store)


journal = protocol("journal", variables=State, actions=[fence, append, commit], invariants=[replicated])
