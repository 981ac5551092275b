"""Who leads when stopped brokers come back: the judge's controller beside the one of the model, in every order."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import combinations, permutations

import pytest

from tidegauge.checker.brokers.disk.cluster import Registration
from tidegauge.checker.brokers.disk.controller import Rules, start_orders
from tidegauge.checker.brokers.disk.metadata_records import NO_LEADER
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka
from tidegauge.model.language.evaluate import successors
from tidegauge.model.language.protocol import Protocol, State

REPLICAS = (0, 1, 2)
NAMES = "ABC"


#: How brokers come back by how they stopped.
RESTARTS = {False: "leaves-isr-and-elr", True: "leaves-isr"}


def kafka_4(is_clean: bool) -> Protocol:
    """Kafka 4 with brokers that all stop in one way; the order of the assignment decides."""
    variant = replace(NAMED_VARIANTS["kraft/kafka-4"], election_order="assignment", restart=RESTARTS[is_clean])
    return kafka(variant, Bounds(replicas=3, log_size=1, records=1, epochs=4, crashes=3, min_insync=2))


def all_down(model: Protocol, eligible: Sequence[int], last: int) -> State:
    """Nobody is up or in the ISR; `last` led last."""
    cells = {cell.path.names: cell.number for cell in model.cells}
    state = list(model.initial[0])
    state[cells["quorum", "leader"]] = NO_LEADER
    state[cells["quorum", "last_leader"]] = last
    for replica, name in enumerate(NAMES):
        state[cells["quorum", "isr", name]] = 0
        state[cells["quorum", "eligible", name]] = int(replica in eligible)
        state[cells["quorum", "fenced", name]] = 1
        state[cells["replicas", name, "up"]] = 0
    return tuple(state)


def first_leader(model: Protocol, state: State, order: Sequence[int]) -> int:
    """Who is elected first when brokers are started in this order."""
    leader = next(cell.number for cell in model.cells if cell.path.names == ("quorum", "leader"))
    for replica in order:
        for kind in ("register", "unfence"):
            (state,) = {
                after
                for step, after in successors(model, state)
                if step.action.startswith(kind) and step.arguments[0] == replica
            }
            if state[leader] != NO_LEADER:
                return state[leader]
    return NO_LEADER


def judged_leader(is_clean: bool, eligible: Sequence[int], last: int, order: Sequence[int]) -> int:
    """The same as the judge has it."""
    now = Registration(REPLICAS, (), NO_LEADER, 1, elr=tuple(eligible), last_known=(last,))
    starts = start_orders(now, Rules(elr=True, unclean=False, min_isr=2), (), dict.fromkeys(REPLICAS, is_clean))
    for count in range(1, len(order) + 1):
        for start in starts:
            if set(start.brokers) <= set(order[:count]) and start.last in (None, order[count - 1]) and start.elected:
                return start.elected[0].leader
    return NO_LEADER


def situations() -> Iterator[tuple[tuple[int, ...], int]]:
    for size in range(4):
        for eligible in combinations(REPLICAS, size):
            yield from ((eligible, last) for last in REPLICAS)


@pytest.mark.parametrize("is_clean", [False, True])
def test_the_judge_elects_whom_the_model_elects(is_clean: bool) -> None:
    model, elected = kafka_4(is_clean), set()
    for eligible, last in situations():
        state = all_down(model, eligible, last)
        for order in permutations(REPLICAS):
            leader = first_leader(model, state, order)
            assert judged_leader(is_clean, eligible, last, order) == leader, (eligible, last, order)
            elected.add(leader)
    assert elected == {*REPLICAS}
