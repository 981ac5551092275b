"""The errors with which `assess` refuses an input. Each shows commands that the user can run instead."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from tidegauge.model.errors import SourceLocation, UsageError

INSTEAD: Final = "Ask the cluster instead, or state the settings"

_STATED: Final = """\
  tidegauge assess --kafka VERSION --set replication.factor=N \\
    --set min.insync.replicas=N --set acks=ACKS"""
_COMMANDS: Final = f"""\
For any running cluster:
  kafka-topics.sh --bootstrap-server HOST:9092 --describe > topics.txt
  kafka-configs.sh --bootstrap-server HOST:9092 --describe --all \\
    --entity-type brokers > brokers.txt
  tidegauge assess --kafka VERSION topics.txt brokers.txt --set acks=ACKS
Without one:
{_STATED}"""


def with_commands(error: UsageError) -> UsageError:
    """Attach the commands as a note, which the command line prints unwrapped, and return the error."""
    error.add_note(_COMMANDS)
    return error


def not_understood(unclear_notes: Sequence[str]) -> UsageError:
    message = "--require passes only if all that could change a modelled setting is understood"
    return with_commands(UsageError(message, why=" ".join(unclear_notes), instead=INSTEAD))


def in_zookeeper_mode(where: SourceLocation | None) -> UsageError:
    message = "this broker runs in ZooKeeper mode, and assess models KRaft"
    error = UsageError(message, where=where, instead="The specs in brokers/ model ZooKeeper mode")
    error.add_note(f"For the same settings after a migration to KRaft:\n{_STATED}")
    return error
