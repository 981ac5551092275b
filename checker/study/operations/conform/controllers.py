"""Compares every partition state of Kafka's ReplicationControlManager with the model.

Brokers register, send heartbeats or time out, leaders propose ISRs, and operators request elections. The events are
those of `elections`, which calls the deciding classes directly. Here the controller itself runs, with brokers, sessions
and a clock.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import combinations, product
from typing import Any, ClassVar, Final

from tidegauge.checker.study.operations.conform.comparison import NOBODY, Ask, Comparison
from tidegauge.checker.study.operations.conform.elections import (
    REPLICAS,
    Elections,
    Event,
    Partition,
    combined,
    subsets,
)

#: The election rules of released controllers, each with its rule for a restarted broker.
RULES: Final = {"clean": "leaves-isr", "unclean": "leaves-isr", "last-known": "as-stopped"}


def compare(ask: Ask) -> Comparison:
    """Compare under every election rule and min.insync.replicas. `ask` sends questions to the Java program."""
    settings = product(RULES, range(1, len(REPLICAS) + 1))
    bounds = f"{len(REPLICAS)} brokers, min.insync.replicas 1 to {len(REPLICAS)}, {len(RULES)} rules"
    return combined("controller", bounds, [Controller(rule, min_insync).explore(ask) for rule, min_insync in settings])


class Controller(Elections):
    """Explores the real controller under one election rule and one min.insync.replicas.

    The inherited `explore` gives Kafka each of the `events`, a kind with its brokers, in every partition state reached,
    and compares the result with `answers`. `program` names the Java program.
    """

    program: ClassVar[str] = "Controllers"

    def __init__(self, rule: str, min_insync: int) -> None:
        super().__init__(rule, min_insync, restart=RULES[rule], election_by_hand="unclean")

    def events(self, partition: Partition) -> Iterator[Event]:
        """The possible next events. Brokers may register while their last session is active. Leaders may propose an ISR
        from stale metadata, or with members that are fenced or have a newer broker epoch."""
        active = [broker for broker in REPLICAS if broker not in partition.fenced]
        for size in range(1, len(active) + 1):
            yield from (("fence", timed_out_brokers) for timed_out_brokers in combinations(active, size))
        for broker in REPLICAS:
            yield from ((event, (broker,)) for event in ("unfence", "register", "register-cleanly"))
        yield from (("prefer", ()), ("elect-by-hand", ()))
        if partition.leader != NOBODY:
            proposed_isrs = [isr for isr in subsets(REPLICAS) if partition.leader in isr and isr != partition.isr]
            yield from product(("alter", "alter-outdated"), proposed_isrs)
            yield from (("alter-with-earlier-life", isr) for isr in proposed_isrs if len(isr) > 1)

    def answers(self, partition: Partition, event: Event) -> list[Any]:
        """The model's possible next states of the partition and the brokers."""
        return self._model.answers(partition, event, with_fenced=True)
