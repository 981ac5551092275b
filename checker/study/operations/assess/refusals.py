"""The errors with which `assess` refuses an input. Each shows commands that the user can run instead."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from tidegauge.model.errors import SourceLocation, UsageError

ASK_CLUSTER: Final = "Ask the cluster instead, or state the settings"

_SET_FLAGS_EXAMPLE: Final = """\
  tidegauge assess --kafka VERSION --set replication.factor=N \\
    --set min.insync.replicas=N --set acks=ACKS"""
_COMMANDS: Final = f"""\
For any running cluster:
  kafka-topics.sh --bootstrap-server HOST:9092 --describe > topics.txt
  kafka-configs.sh --bootstrap-server HOST:9092 --describe --all \\
    --entity-type brokers > brokers.txt
  tidegauge assess --kafka VERSION topics.txt brokers.txt --set acks=ACKS
Without one:
{_SET_FLAGS_EXAMPLE}"""


def add_example_commands(error: UsageError) -> UsageError:
    """Attach the commands as a note, which the command line prints unwrapped, and return the error."""
    error.add_note(_COMMANDS)
    return error


def unclear_input_error(unclear_notes: Sequence[str]) -> UsageError:
    message = "--require passes only if all that could change a modelled setting is understood"
    return add_example_commands(UsageError(message, why=" ".join(unclear_notes), instead=ASK_CLUSTER))


def zookeeper_mode_error(where: SourceLocation | None) -> UsageError:
    message = "this broker runs in ZooKeeper mode, and assess models KRaft"
    error = UsageError(message, where=where, instead="The specs in brokers/ model ZooKeeper mode")
    error.add_note(f"For the same settings after a migration to KRaft:\n{_SET_FLAGS_EXAMPLE}")
    return error
