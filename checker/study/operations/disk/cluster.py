"""Rebuilds what the KRaft controller knew of brokers, topics, configurations and partitions from the metadata log.

`inventory.py` calls `replayed`, and `tidegauge disk` predicts elections from the resulting `Cluster`. The records are
applied as in Kafka's PartitionRegistration.merge, ClusterControlManager and ConfigurationControlManager.
"""

from __future__ import annotations

import dataclasses
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any, Final

from tidegauge.checker.study.operations.configuration import CLEANUP_POLICY, Setting
from tidegauge.checker.study.operations.disk.metadata_log import NO_TIME, Entry
from tidegauge.checker.study.operations.disk.metadata_records import LEADER_UNCHANGED, NO_LEADER, Kind

ELR_FEATURE: Final = "eligible.leader.replicas.version"
_METADATA_VERSION_4_0: Final = 25  # MetadataVersion.LATEST_PRODUCTION in 4.0.2
# The resource types of a ConfigRecord.
_TOPIC = 2
_BROKER = 4
# The values of `fenced` in a BrokerRegistrationChangeRecord.
_FENCED = 1
_UNFENCED = -1


@dataclass(frozen=True, slots=True)
class Registration:
    """A partition as the controller has it. `last_known` is the last leader of a partition that has none (KIP-966)."""

    replicas: tuple[int, ...]
    isr: tuple[int, ...]
    leader: int
    leader_epoch: int
    partition_epoch: int = 0
    elr: tuple[int, ...] = ()
    last_known: tuple[int, ...] = ()
    removing: tuple[int, ...] = ()
    adding: tuple[int, ...] = ()
    is_recovering: bool = False
    directories: tuple[str, ...] = ()

    @property
    def is_reassigned(self) -> bool:
        """Whether replicas are being moved."""
        return bool(self.removing or self.adding)


@dataclass(frozen=True, slots=True)
class Change:
    """A partition's registration from some offset of the metadata log on. `timestamp` is in milliseconds."""

    offset: int
    timestamp: int
    registration: Registration

    @property
    def from_snapshot(self) -> bool:
        """If so, the change happened at or before `offset`, at an unknown time."""
        return self.timestamp == NO_TIME


@dataclass(frozen=True, slots=True)
class BrokerChange:
    """A broker was registered, fenced or unfenced: `what` is the word for it."""

    offset: int
    timestamp: int
    broker: int
    what: str


@dataclass(slots=True)
class BrokerRegistration:
    """A broker's last registration, with the ids of its online log directories (none before Kafka 3.7).
    `active_epoch` is the last epoch in which it may have been unfenced."""

    epoch: int
    is_fenced: bool
    directories: tuple[str, ...] = ()
    active_epoch: int = -1


@dataclass(slots=True)
class Cluster:
    """The metadata at the end of the log, with the history of each partition by topic id and number.

    Changes from offset `confirmed` on are not known to be committed. `deleted` has the ids of deleted topics, and
    `once_compacted` the names of topics that have ever been compacted.
    """

    brokers: dict[int, BrokerRegistration] = field(default_factory=dict)
    topics: dict[str, str] = field(default_factory=dict)
    features: dict[str, int] = field(default_factory=dict)
    configs: dict[tuple[int, str], dict[str, str]] = field(default_factory=dict, repr=False)  # may hold passwords
    history: dict[tuple[str, int], list[Change]] = field(default_factory=dict)
    broker_history: list[BrokerChange] = field(default_factory=list)
    confirmed: int = 0
    voters: tuple[int, ...] = ()
    deleted: set[str] = field(default_factory=set)
    last_change: int = -1
    once_compacted: set[str] = field(default_factory=set)

    @property
    def may_be_before_4_1(self) -> bool:
        """Newer servers can run with an old metadata version, but not the reverse."""
        return 0 < self.features.get("metadata.version", 0) <= _METADATA_VERSION_4_0

    def topic_settings(self, topic: str) -> dict[str, Setting]:
        return self._settings(_TOPIC, topic)

    def node_settings(self, node: int | None) -> dict[str, Setting]:
        """Return the dynamic settings of a node, or the cluster's defaults if `node` is None."""
        return self._settings(_BROKER, "" if node is None else str(node))

    def _settings(self, kind: int, resource: str) -> dict[str, Setting]:
        return {name: Setting(name, text) for name, text in self.configs.get((kind, resource), {}).items()}

    def changes(self, topic: str, partition: int) -> tuple[Change, ...]:
        """Return the registrations of a partition, the oldest first."""
        return tuple(self.history.get((self.topics.get(topic, ""), partition), ()))

    def config(self, topic: str, name: str) -> str | None:
        """Return a topic's own setting, or else the cluster's default, or None if the metadata log has neither."""
        resources = (_TOPIC, topic), (_BROKER, "")
        return next(
            (self.configs[resource][name] for resource in resources if name in self.configs.get(resource, {})), None
        )


def replayed(entries: Iterable[Entry]) -> Cluster:
    """Apply the records to an empty cluster and return it. Errors from reading `entries` are passed on."""
    cluster = Cluster()
    for entry in entries:
        _apply_record(cluster, entry, entry.record.fields)
        if entry.record.kind is not Kind.NO_OP:
            cluster.last_change = entry.offset
    return cluster


def _apply_record(cluster: Cluster, entry: Entry, fields: Mapping[str, Any]) -> None:
    match entry.record.kind:
        case Kind.TOPIC:
            cluster.topics[fields["name"]] = fields["topic_id"]
        case Kind.REMOVE_TOPIC:
            cluster.deleted.add(fields["topic_id"])
            for name in [name for name, topic in cluster.topics.items() if topic == fields["topic_id"]]:
                del cluster.topics[name]
                cluster.configs.pop((_TOPIC, name), None)
                cluster.once_compacted.discard(name)
        case Kind.PARTITION:
            _append_change(cluster, entry, _parse_registration(fields))
        case Kind.PARTITION_CHANGE:
            if changes := cluster.history.get((fields["topic_id"], fields["partition_id"])):
                _append_change(cluster, entry, merged(changes[-1].registration, fields))
        case Kind.CONFIG:
            _configure(cluster.configs.setdefault((fields["resource_type"], fields["resource_name"]), {}), fields)
            is_policy = (fields["resource_type"], fields["name"]) == (_TOPIC, CLEANUP_POLICY)
            if is_policy and "compact" in (fields["value"] or ""):
                cluster.once_compacted.add(fields["resource_name"])
        case Kind.FEATURE_LEVEL:
            cluster.features[fields["name"]] = fields["feature_level"]
        case Kind.CLEAR_ELR:
            _clear_elr(cluster, entry, fields["topic_name"])
        case _:
            _apply_to_broker(cluster, entry, fields)


def _append_change(cluster: Cluster, entry: Entry, registration: Registration) -> None:
    key = entry.record.fields["topic_id"], entry.record.fields["partition_id"]
    cluster.history.setdefault(key, []).append(Change(entry.offset, entry.timestamp, registration))


def _parse_registration(fields: Mapping[str, Any]) -> Registration:
    return Registration(
        replicas=fields["replicas"] or (),
        isr=fields["isr"] or (),
        leader=fields["leader"],
        leader_epoch=fields["leader_epoch"],
        partition_epoch=fields["partition_epoch"],
        elr=fields.get("eligible_leader_replicas") or (),
        last_known=fields.get("last_known_elr") or (),
        removing=fields["removing_replicas"] or (),
        adding=fields["adding_replicas"] or (),
        is_recovering=bool(fields.get("leader_recovery_state")),
        directories=fields.get("directories") or (),
    )


_ATTRIBUTE_BY_FIELD: Final = {
    "isr": "isr",
    "directories": "directories",
    "replicas": "replicas",
    "removing_replicas": "removing",
    "adding_replicas": "adding",
    "eligible_leader_replicas": "elr",
    "last_known_elr": "last_known",
}


def merged(old: Registration, fields: Mapping[str, Any]) -> Registration:
    """Apply a PartitionChange record. A record that names a leader begins an epoch, even if the leader stays."""
    new_values = {
        attribute: fields[name] for name, attribute in _ATTRIBUTE_BY_FIELD.items() if fields.get(name) is not None
    }
    leader = fields.get("leader", LEADER_UNCHANGED)
    recovery = fields.get("leader_recovery_state", -1)
    names_leader = leader != LEADER_UNCHANGED
    return dataclasses.replace(
        old,
        **new_values,
        leader=leader if names_leader else old.leader,
        leader_epoch=old.leader_epoch + names_leader,
        partition_epoch=old.partition_epoch + 1,
        is_recovering=old.is_recovering if recovery == -1 else bool(recovery),
    )


def _configure(settings: dict[str, str], fields: Mapping[str, Any]) -> None:
    if fields["value"] is None:
        settings.pop(fields["name"], None)
    else:
        settings[fields["name"]] = fields["value"]


def _clear_elr(cluster: Cluster, entry: Entry, topic: str) -> None:
    """Clear the eligible leader replicas of one topic, or of all topics if `topic` is empty."""
    ids = {cluster.topics.get(topic)} if topic else set(cluster.topics.values())
    for (topic_id, _), changes in cluster.history.items():
        registration = changes[-1].registration
        if topic_id in ids and (registration.elr or registration.last_known):
            cleared = dataclasses.replace(
                registration, elr=(), last_known=(), partition_epoch=registration.partition_epoch + 1
            )
            changes.append(Change(entry.offset, entry.timestamp, cleared))


def _apply_to_broker(cluster: Cluster, entry: Entry, fields: Mapping[str, Any]) -> None:
    broker = fields.get("broker_id", NO_LEADER)
    epoch = fields.get("broker_epoch", -1)
    registration = cluster.brokers.get(broker)
    match entry.record.kind:
        case Kind.REGISTER_BROKER:
            # A broker that registers again as fenced has not yet served in its new epoch.
            active_epoch = registration.active_epoch if registration and fields["fenced"] else epoch
            cluster.brokers[broker] = BrokerRegistration(
                epoch, fields["fenced"], fields.get("log_dirs") or (), active_epoch
            )
            event = "registered"
        case Kind.UNREGISTER_BROKER:
            cluster.brokers.pop(broker, None)
            event = "unregistered"
        case Kind.FENCE_BROKER | Kind.UNFENCE_BROKER | Kind.BROKER_REGISTRATION_CHANGE if registration:
            registration.directories = fields.get("log_dirs") or registration.directories
            fenced = {Kind.FENCE_BROKER: _FENCED, Kind.UNFENCE_BROKER: _UNFENCED}.get(entry.record.kind)
            change = fields.get("fenced", 0) if fenced is None else fenced
            if change not in (_FENCED, _UNFENCED):
                return
            registration.is_fenced = change == _FENCED
            registration.active_epoch = registration.active_epoch if registration.is_fenced else registration.epoch
            event = "fenced" if registration.is_fenced else "unfenced"
        case _:
            return
    # A record from a snapshot has no time, and describes a state rather than an event.
    if entry.timestamp != NO_TIME:
        cluster.broker_history.append(BrokerChange(entry.offset, entry.timestamp, broker, event))
