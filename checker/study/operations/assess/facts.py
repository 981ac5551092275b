"""The facts that `assess` collects from a cluster's configuration files and the output of Kafka's tools.

One setting can be given in many places, so the readers only record what they see, all in one `Inputs`. A broker's file
with `min.insync.replicas=2` adds a `Node` to `static`, with a `Setting` that has the name, the text and the line. A
topic's override from kafka-topics goes to `topics`. `groups.py` then works out which value applies to each topic.

Static settings come from files, and dynamic settings were made on the running cluster. A factor is a replication
factor. Strimzi is a Kubernetes operator for Kafka.
"""

from __future__ import annotations

import enum
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from os.path import isfile
from pathlib import Path
from typing import Final

from tidegauge.checker.study.operations.assess.settings import (
    ACKS,
    DEFAULT_REPLICATION,
    ELR,
    FLUSH,
    REPLICATION,
    TOPIC_SETTINGS,
)
from tidegauge.checker.study.operations.configuration import SIZE_LIMIT, Setting, node_names
from tidegauge.model.errors import SourceLocation, UsageError
from tidegauge.model.text_files import read_text

NODE_SETTINGS: Final = (*node_names(*TOPIC_SETTINGS), DEFAULT_REPLICATION)
#: Modelled settings that a broker does not have.
NON_NODE_SETTINGS: Final = (REPLICATION, FLUSH, ELR, ACKS)
TOPIC_NAME: Final = r"[A-Za-z0-9._-]{1,249}"
_MAX_PLACES_SHOWN: Final = 3
#: The key in `Topic.factors` of a replication factor that is still text, and may be a placeholder such as `${RF}`.
_UNPARSED_FACTOR: Final = 0

Values = dict[str, Setting]


class Syntax(enum.Enum):
    """How a file writes a node's settings."""

    PROPERTIES = enum.auto()
    STRIMZI = enum.auto()
    COMPOSE_MAPPING = enum.auto()
    COMPOSE_LIST = enum.auto()
    ENV = enum.auto()


@dataclass(frozen=True, slots=True)
class Origin:
    """Where a node's settings are written. `prefix` starts its environment variables, as `KAFKA_CFG_` does."""

    syntax: Syntax
    where: SourceLocation
    prefix: str = ""


@dataclass(slots=True)
class Scope:
    """The places where the settings of a group of topics can be changed, from which a report words its advice."""

    nodes: Sequence[Origin] = ()
    producers: Sequence[str] = ()
    #: Whether kafka-configs has described the nodes or the cluster.
    has_dynamic: bool = False
    #: The dynamic settings of single brokers, by broker.
    per_broker: Mapping[str, Collection[str]] = field(default_factory=dict)
    #: Zero unless the files list the whole cluster.
    brokers: int = 0
    #: Whether the group has the topics that are created with the defaults.
    defaults: bool = False
    #: Existing topics, which Kafka's tools describe and no Kubernetes operator manages.
    running: list[str] = field(default_factory=list)
    # Topics whose min ISR the controller caps at the number of replicas of partition 0.
    capped: list[str] = field(default_factory=list)
    #: KafkaTopic resources, and `kafka-topics --create` commands.
    resources: list[SourceLocation] = field(default_factory=list)
    commands: list[SourceLocation] = field(default_factory=list)
    #: The notes on input that was not understood, which keep `--require` from passing.
    unclear: Sequence[str] = ()


@dataclass(slots=True)
class Topic:
    """What the inputs say about one topic.

    The examples are for a topic whose partition 0 has three replicas, and whose partition 1 is moving from two to four.
    """

    #: The topic's settings by name, once for each file or output that lists them.
    descriptions: list[Values] = field(default_factory=list)
    #: Each replication factor (3, 2 and 4), with the setting that says where it was first seen.
    factors: dict[int, Setting] = field(default_factory=dict)
    #: By a setting's name: True if the topic sets it, and False if it inherits a broker's value. There is no entry if
    #: only kafka-topics shows the setting, since that tool prints both cases alike.
    is_own: dict[str, bool] = field(default_factory=dict)
    #: The line of the script or resource that creates the topic. None for a topic that Kafka's tools describe.
    declared: SourceLocation | None = None
    #: The factor of partition 0 after any reassignment (3), at which the controller caps min ISR for all partitions.
    first_factor: int | None = None
    #: The factors of the other partitions (2 and 4).
    other_factors: set[int] = field(default_factory=set)
    #: The factors that a reassignment leads from or to (2 and 4).
    moving: set[int] = field(default_factory=set)
    # whether a KafkaTopic resource of Strimzi declares it
    _is_resource: bool = False


@dataclass(frozen=True, slots=True)
class Node:
    """A node's file, or its section in the output of kafka-configs. `id` and `roles` are empty if not given."""

    values: Values
    id: str = field(default="", repr=False)
    roles: str = field(default="", repr=False)


@dataclass(slots=True)
class Inputs:
    """All that the readers have found. Each list has an entry for each file, or section of a tool's output."""

    topics: dict[str, Topic] = field(default_factory=dict)
    # the brokers' dynamic settings
    nodes: list[Node] = field(default_factory=list)
    # the dynamic defaults of the cluster
    cluster: list[Values] = field(default_factory=list)
    # the nodes' files
    static: list[Node] = field(default_factory=list)
    producers: list[Values] = field(default_factory=list)
    # files of bare settings, such as only `min.insync.replicas=2`, which apply wherever a node or producer is silent
    fragments: list[Values] = field(default_factory=list)
    # the feature levels that kafka-features prints
    features: list[Values] = field(default_factory=list)
    # the names of settings that were seen, but that the model leaves out
    not_modelled: set[str] = field(default_factory=set)
    #: Topics that a file asks for. The empty name stands for those that are created with the defaults.
    declared: list[tuple[str, Topic]] = field(default_factory=list)
    #: Kafka's versions and metadata versions, such as 4.1 or 4.1.2.
    versions: list[Setting] = field(default_factory=list)
    metadata_versions: list[Setting] = field(default_factory=list)
    #: Zero unless the files list the whole cluster.
    brokers: int = 0
    # whether some storage is ephemeral, and whether the files leave some storage undescribed
    is_ephemeral: bool = False
    lacks_storage: bool = False
    # the places of each note
    remarks: dict[str, dict[SourceLocation, None]] = field(default_factory=dict)
    # Where settings can be changed: nodes' files, producers' files, and single brokers' dynamic settings.
    _origins: list[Origin] = field(default_factory=list)
    _producer_files: list[str] = field(default_factory=list)
    _per_broker: dict[str, set[str]] = field(default_factory=dict)
    # images whose tag has no version
    _without_version: list[SourceLocation] = field(default_factory=list)
    # The name, value and place of applications' settings, to be compared once all nodes are read.
    _of_clients: list[tuple[str, str, SourceLocation]] = field(default_factory=list)
    # the notes that say "not understood"
    _unclear: set[str] = field(default_factory=set)

    def note(self, where: SourceLocation, text: str) -> None:
        self.remarks.setdefault(text, {})[where] = None

    def unclear(self, where: SourceLocation, text: str) -> None:
        """Note something that could change a modelled setting. With such a note, `--require` cannot pass."""
        text = f"not understood: {text}"
        self._unclear.add(text)
        self.note(where, text)

    def _read_implicit_file(self, file: Path) -> str:
        """Return the text of a file that was not given but may apply. It is empty for a missing or unreadable file."""
        try:
            return read_text(file, limit=SIZE_LIMIT, errors="replace") if isfile(file) else ""  # noqa: PTH113  # never raises
        except (UsageError, OSError):
            self.unclear(SourceLocation(str(file), 1), "this file may apply too, and cannot be read")
            return ""

    def notes(self, *, only_unclear: bool = False) -> Iterator[str]:
        """Yield each note once for the report, after the first few places to which it applies."""
        for text, places in self.remarks.items():
            if only_unclear and text not in self._unclear:
                continue
            suffix = f" and {len(places) - _MAX_PLACES_SHOWN:,} more" if len(places) > _MAX_PLACES_SHOWN else ""
            yield f"{', '.join(map(str, list(places)[:_MAX_PLACES_SHOWN]))}{suffix}: {text}."

    def declare(
        self, name: str, factor: Setting | None, values: Values, where: SourceLocation, is_resource: bool = False
    ) -> None:
        """Record a topic that a file asks for. The factor is parsed later, so that --set can replace a placeholder."""
        factors = {_UNPARSED_FACTOR: factor} if factor else {}
        topic = Topic(descriptions=[values], factors=factors, is_own=dict.fromkeys(values, True), declared=where)
        self.declared.append((name, replace(topic, _is_resource=is_resource)))


@dataclass(frozen=True, slots=True)
class Unknown(Setting):
    """A setting whose value the files leave open, for `reason`. That is an error unless --set gives the value."""

    reason: str = ""

    def _invalid(self, _expected: str) -> UsageError:
        """Give the reason in place of the usual error, which `Setting` raises when its text cannot be parsed."""
        return UsageError(self.reason, where=self.where, instead=f"Pass --set {self.name}=VALUE")
