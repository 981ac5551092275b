"""Runs Kafka's Java consumer in its own JVM, so that `tidegauge lab` can see whether it notices a truncated log.

The process polls when it is sent a newline, and prints a record, its position or an error. It has no consumer group, so
it does nothing between polls.
"""

from __future__ import annotations

import contextlib
from collections.abc import Iterable
from typing import Final

from tidegauge.checker.study.operations.lab.nodes import LabError, Nodes
from tidegauge.checker.study.operations.lab.properties import Consumed
from tidegauge.checker.study.operations.lab.settings import HOST, TOPIC

CLIENT_ID: Final = "lab-consumer"
#: The record that is written after recovery, to see where the consumer resumes.
MARKER: Final = "end"
_SETTINGS: Final = {
    "client.id": CLIENT_ID,
    "max.partition.fetch.bytes": 1,  # one record, as in the model
    "metadata.recovery.strategy": "rebootstrap",  # the default since 4.0
}


class JavaConsumer:
    """Starts at offset 0. `reset` is its auto.offset.reset."""

    def __init__(self, nodes: Nodes, ports: Iterable[int], reset: str) -> None:
        self.consumed = Consumed()
        servers = ",".join(f"{HOST}:{port}" for port in ports)
        settings = {**_SETTINGS, "bootstrap.servers": servers, "auto.offset.reset": reset}
        self._process = nodes._start_consumer([TOPIC, *(f"{name}={value}" for name, value in settings.items())])

    @property
    def has_resumed(self) -> bool:
        return self.consumed.resumed_at is not None

    def poll(self) -> Consumed:
        """Poll once, and return all that was read so far. Like an application, stop polling after an exception."""
        consumed = self.consumed
        process = self._process
        if consumed.error:
            return consumed
        assert process.stdin is not None
        assert process.stdout is not None
        with contextlib.suppress(BrokenPipeError):
            process.stdin.write(b"\n")
        match process.stdout.readline().decode().split():
            case ["record", offset, value]:
                self._rewind(int(offset))
                if value == MARKER:
                    consumed.resumed_at = int(offset)
                else:
                    consumed.records[int(offset)] = value
            case ["position", offset]:
                self._rewind(int(offset))
            case ["error", name]:
                consumed.error = name
            case []:
                raise LabError("the Java consumer exited")
        return consumed

    def _rewind(self, position: int) -> None:
        """Forget the records from `position` on, since a consumer that has moved back reads them again."""
        self.consumed.records = {offset: value for offset, value in self.consumed.records.items() if offset < position}

    def close(self) -> None:
        with self._process as process:
            process.kill()
