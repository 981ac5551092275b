"""Converts the model's brokers to the form of Kafka's, and compares the two.

The comparison tolerates four harmless differences:

- A follower of the model forgets an epoch that it has led without records when it follows, Kafka's at its next fetch.
- A leader of the model does not ask for another ISR where the controller would refuse, Kafka's does.
- A leader of the model forgets what followers outside the ISR had fetched; Kafka's remembers, and lets them in only by
  what they fetch next.
- A broker of the model does not learn that there is no leader. Kafka's does, and waits for one.
"""

from __future__ import annotations

from typing import Any, Final, TypeAlias

from tidegauge.checker.study.operations.conform.comparison import NAMES, NOBODY
from tidegauge.model.kafka import Bounds
from tidegauge.model.language import Protocol
from tidegauge.model.language.protocol import State

#: One broker as the Java program describes it, and all of them. `fetcher` is what only Kafka has.
Broker: TypeAlias = "dict[str, Any]"
Brokers: TypeAlias = "list[Broker]"

#: What a broker keeps when the leader changes.
_LOG_FIELDS: Final = ("log", "epoch_cache", "high_watermark")


class Likeness:
    """Reads the variables of a model's state by path, and compares them with `real`, the state of Kafka's brokers.

    `brokers.Replication` does so after each command. In a path, `quorum` is the controller.
    """

    def __init__(self, protocol: Protocol, bounds: Bounds) -> None:
        self.protocol = protocol
        self.bounds = bounds
        # A model's state is a flat tuple of integers. This maps a path, such as ("replicas", "A", "leader"), to its
        # index. Kafka numbers its brokers, and `NAMES` has the model's letter for each. `NOBODY` (-1) is any missing
        # value.
        self._cells = {cell.path.names: cell.number for cell in protocol.cells}

    def value(self, state: State, *path: str) -> int:
        """A variable that is a number, a replica or a Boolean."""
        return state[self._cells[path]]

    def members(self, state: State, *path: str) -> list[int]:
        """A variable that is a set of replicas."""
        return [broker for broker in range(self.bounds.replicas) if state[self._cells[*path, NAMES[broker]]]]

    def brokers(self, state: State) -> Brokers:
        """The replicas in the form of Kafka's brokers."""
        return [self._read_broker(state, broker) for broker in range(self.bounds.replicas)]

    def _read_broker(self, state: State, broker: int) -> Broker:
        def value(*path: str) -> int:
            return state[self._cells["replicas", NAMES[broker], *path]]

        offsets = map(str, range(value("log", "length")))
        starts = {epoch: value("epoch_cache", str(epoch)) for epoch in range(self.bounds.epochs)}
        replica = {
            "log": [[value("log", offset, "id"), value("log", offset, "epoch")] for offset in offsets],
            "epoch_cache": [[epoch, start] for epoch, start in starts.items() if start != NOBODY],
            **{name: value(name) for name in ("high_watermark", "leader", "leader_epoch")},
        }
        if value("leader") != broker:
            return replica
        replica_path = ("replicas", NAMES[broker])
        others = [other for other in range(self.bounds.replicas) if other != broker]
        # Only a leader has these: the first offset of its epoch, its ISR, the ISR that it has asked the controller for,
        # and each follower's last fetch offset.
        return replica | {
            "epoch_start": value("epoch_start"),
            "isr": self.members(state, *replica_path, "isr"),
            "proposal": self.members(state, *replica_path, "proposal", "isr"),
            "positions": {str(other): value("positions", NAMES[other]) for other in others},
        }

    def is_like(self, state: State, real: Brokers) -> bool:
        """Whether Kafka's brokers are those of the model."""
        return not any(self.differing(state, real))

    def differing(self, state: State, real: Brokers) -> list[list[str]]:
        """For each broker, the parts in which it differs from the model."""
        return [
            [name for name in model if model[name] != kafka.get(name)]
            for model, kafka in (
                self._drop_tolerated(state, broker, model, real[broker])
                for broker, model in enumerate(self.brokers(state))
            )
        ]

    def _drop_tolerated(self, state: State, number: int, model: Broker, real: Broker) -> tuple[Broker, Broker]:
        """Return both descriptions of broker `number`, without the four differences that the module's docstring
        lists.
        """
        if real["leader"] != number:
            # Kafka's broker does not lead. Drop the epochs that start at its log's end, and so have no records.
            nonempty_epochs = [entry for entry in real["epoch_cache"] if entry[1] < len(real["log"])]
            real = real | {"epoch_cache": nonempty_epochs}
        elif model["leader"] == number:
            # It leads on both sides. Clear the fetch offsets outside the ISR that the model has forgotten.
            forgotten_followers = [other for other, offset in model["positions"].items() if offset == NOBODY]
            cleared_positions = {other: NOBODY for other in forgotten_followers if int(other) not in model["isr"]}
            real = real | {"positions": real["positions"] | cleared_positions}
            # Ignore a request for another ISR that only Kafka has sent, if the controller will refuse it.
            if not model["proposal"] and not self._would_controller_accept(state, number):
                real = real | {"proposal": []}
        # Only Kafka's broker knows that nobody leads. Compare just the log's fields, by dropping the model's others.
        if real["leader"] == NOBODY:
            nonempty_epochs = [entry for entry in model["epoch_cache"] if entry[1] < len(model["log"])]
            model = {name: model[name] for name in _LOG_FIELDS} | {"epoch_cache": nonempty_epochs}
        return model, real

    def _would_controller_accept(self, state: State, leader: int) -> bool:
        """Whether this broker agrees with the controller on the leader, epoch and ISR, so that its request would
        apply.
        """
        quorum = (self.value(state, "quorum", "leader"), self.value(state, "quorum", "leader_epoch"))
        replica_path = ("replicas", NAMES[leader])
        has_current_isr = self.members(state, *replica_path, "isr") == self.members(state, "quorum", "isr")
        return has_current_isr and quorum == (leader, self.value(state, *replica_path, "leader_epoch"))
