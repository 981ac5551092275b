"""Works out which replicas a stopped Kafka cluster will have when it restarts, for `tidegauge disk`.

The user passes log directories, but what is on disk is not always what Kafka will use. Suppose that the metadata
assigns `orders-0` to brokers 1, 2 and 3, and the user passes the directories of 1, 2 and 4, of which 1 and 4 have its
folder. Then 1 has a replica, 2 will start empty, 3 is not given, and the folder of 4 is stray: Kafka will not use it.

`Inventory` first replays the metadata log into a `Cluster`, which has the topics' ids and each partition's changes. The
last change has the partition's current `Registration`: its brokers, and the id of the directory on each. `examine.py`
then calls `locate` for each partition. Whatever is doubtful becomes a `Judgement`, a finding for the report.

Folders whose names end in -stray, -delete or -future are `set_aside`, and are normally no replicas. But a -future
folder is the destination of a move between disks, and a starting broker may promote it to be the replica. The rules
were read in Kafka 3.9: LogManager.isStrayKraftReplica, readBrokerEpochFromCleanShutdownFiles and DirectoryId.isOnline.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Final, cast

from tidegauge.checker.base.text import listed
from tidegauge.checker.study.operations.disk import judgements as kinds
from tidegauge.checker.study.operations.disk import metadata_log, text_files
from tidegauge.checker.study.operations.disk.batches import Checksum, Tail
from tidegauge.checker.study.operations.disk.cluster import BrokerRegistration, Cluster, Registration, replayed
from tidegauge.checker.study.operations.disk.directories import (
    SET_ASIDE,
    UNFINISHED_COPY,
    LogDirectory,
    SmallFiles,
    parsed,
)
from tidegauge.checker.study.operations.disk.encoding import Malformed
from tidegauge.checker.study.operations.disk.future_logs import Move, compare_move
from tidegauge.checker.study.operations.disk.judgements import Judgement, inconclusive
from tidegauge.checker.study.operations.disk.replicas import TOPIC_ID, Cleanup, Replica, absent_replica, read_replica
from tidegauge.model.errors import UsageError

#: The directory ids MIGRATING and UNASSIGNED, which count as online.
_ANY_DIRECTORY: Final = ("AAAAAAAAAAAAAAAAAAAAAA", "AAAAAAAAAAAAAAAAAAAAAQ")


@dataclass(frozen=True, slots=True)
class Broker:
    """A broker's given log directories. `registered` has the directory ids that the controller knows, and `missing`
    those that were not given. The `new` directories are not registered, and are taken to replace the missing.
    """

    directories: tuple[LogDirectory, ...]
    registered: frozenset[str]
    missing: frozenset[str]
    new: tuple[LogDirectory, ...]
    # Whether Kafka will count the broker's last shutdown as clean.
    is_clean: bool

    @property
    def is_complete(self) -> bool:
        return len(self.new) >= len(self.missing)


@dataclass(slots=True)
class Located:
    """A partition's replicas. `spare` are stray folders that may hold records of the same topic."""

    replicas: list[Replica] = field(default_factory=list)
    judgements: list[Judgement] = field(default_factory=list)
    # The brokers whose replica is in a failed directory.
    offline: list[int] = field(default_factory=list)
    # The brokers whose replica may be in a directory that the user did not pass.
    not_given: list[int] = field(default_factory=list)
    spare: list[Path] = field(default_factory=list)
    # For each promoted future log, how it compares with the log that it replaces.
    _moves: list[Move] = field(default_factory=list)


class Inventory:
    """One cluster's directories. Without usable metadata, `cluster` is empty; `problems` say what is wrong with it."""

    def __init__(self, directories: Sequence[LogDirectory], checksum: Checksum | None = None) -> None:
        _require_one_cluster(directories)
        self.directories = tuple(directories)
        cluster, self.problems = _load_metadata(directories, checksum)
        self.has_metadata = cluster is not None
        self.cluster = cluster or Cluster()
        # Whether the metadata is faulty, or no majority of the controllers is known to have its last change.
        self._is_unconfirmed = bool(self.problems) or self.cluster.last_change >= self.cluster.confirmed
        # the directories that have each partition
        self.holding: dict[str, list[LogDirectory]] = {}
        self._set_aside: dict[str, list[Path]] = {}
        by_node: dict[int, list[LogDirectory]] = {}
        for directory in directories:
            by_node.setdefault(directory.identity.node, []).append(directory)
            for name in directory.partitions:
                self.holding.setdefault(name, []).append(directory)
            for folder in directory.set_aside:
                # Such a folder is called TOPIC-NUMBER.ID-SUFFIX, so the part before the last dot names the partition.
                self._set_aside.setdefault(folder.name.rpartition(".")[0], []).append(folder)
        registrations = (changes[-1].registration for changes in self.cluster.history.values())
        assigned_ids = {directory_id for registration in registrations for directory_id in registration.directories}
        brokers = {
            node: _build_broker(node_directories, self.cluster.brokers.get(node), assigned_ids)
            for node, node_directories in by_node.items()
        }
        self.brokers = {node: broker for node, broker in sorted(brokers.items()) if broker.directories}
        self._promoted = {
            folder: directory
            for directory in directories
            for folder in directory.set_aside
            if self._is_promoted(folder, directory)
        }

    def names(self) -> set[str]:
        """Return the name of every partition that is on a disk or in the metadata."""
        topics = {topic_id: name for name, topic_id in self.cluster.topics.items()}
        return {
            *self.holding,
            *(f"{topics[topic_id]}-{number}" for topic_id, number in self.cluster.history if topic_id in topics),
        }

    def judgements(self) -> Iterator[Judgement]:
        """Yield the findings that concern the whole cluster."""
        yield from self.problems
        for node, broker in self.brokers.items():
            if not broker.is_complete:
                yield inconclusive(
                    f"A log directory of broker {node} was not given (id {', '.join(sorted(broker.missing))})"
                )
        for directory in self.directories:
            brokers = (directory.identity.node,)
            # The node is a registered broker, but none of its given directories counts as a log directory.
            if brokers[0] in self.cluster.brokers and brokers[0] not in self.brokers:
                yield inconclusive(
                    f"{directory.path} has only metadata. If it is a new log directory of broker {brokers[0]}, that"
                    " broker is empty: pass a folder with only a copy of its meta.properties instead"
                )
            if self._is_stale(directory):
                text = f"{directory.path} was shut down before its broker last ran; it may be an old copy"
                yield Judgement(kinds.REMARK, brokers, (directory.path,), detail=text)
            if (partial_copy := directory.path / UNFINISHED_COPY).exists():
                text = f"Kafka does not start with {partial_copy}, which an interrupted copy left"
                yield replace(inconclusive(f"{text}. Delete it, and run disk again"), files=(partial_copy,))
            for unreadable in directory.unreadable:
                yield Judgement(kinds.UNREADABLE, brokers, (unreadable.file,), detail=unreadable.why)
            for folder in directory.set_aside:
                if folder not in self._promoted and not self._may_be_promoted(folder):
                    status = SET_ASIDE[folder.name.rpartition("-")[2]]
                    yield Judgement(kinds.REMARK, brokers, (folder,), detail=f"{folder} {status}, and is not a replica")

    def _is_promoted(self, folder: Path, directory: LogDirectory) -> bool:
        """Whether this is a future log in the directory that the controller has for its replica."""
        topic, number = parsed(folder.name.rpartition(".")[0]) or ("", 0)
        changes = self.cluster.changes(topic, number)
        if not (changes and folder.name.endswith("-future")):
            return False
        registration = changes[-1].registration
        files = SmallFiles(folder)
        has_topic_id = files.parse(TOPIC_ID, text_files.parse_topic_id, None) == self.cluster.topics[topic]
        directory_ids = dict(zip(registration.replicas, registration.directories, strict=False))
        is_assigned = directory_ids.get(directory.identity.node, "") == directory.identity.directory
        # The folder must be of the current topic of that name. If its topic id is unreadable, assume so.
        return is_assigned and (has_topic_id or bool(files.unreadable))

    def _may_be_promoted(self, folder: Path) -> bool:
        """Whether this is a future log whose fate is open, because the metadata that decides it may not be final."""
        return self._is_unconfirmed and folder.name.endswith("-future")

    def _is_stale(self, directory: LogDirectory) -> bool:
        """Whether the directory is an old copy: its broker has run since, yet has not deleted the shutdown marker."""
        marker = directory.clean_stop
        registration = self.cluster.brokers.get(directory.identity.node)
        epoch = marker.broker_epoch if marker else None
        return registration is not None and epoch is not None and 0 <= epoch < registration.active_epoch

    def cleaned(self, name: str) -> int:
        """Return how far any replica is compacted. All count, since a follower copies what its leader has compacted."""
        topic_id = self.cluster.topics.get(name.rpartition("-")[0])
        offsets = (
            directory.cleaner_offsets[name]
            for directory in self.holding.get(name, ())
            if name in directory.cleaner_offsets and _read_topic_id(directory.partitions[name]) == topic_id
        )
        return max(offsets, default=0)

    def renamed(self, name: str) -> list[Path]:
        """Return the partition's -stray, -delete and -future folders, except those known to be of an older topic."""
        topic_id = self.cluster.topics.get(name.rpartition("-")[0])
        return [
            folder
            for folder in self._set_aside.get(name, ())
            if not topic_id or _read_topic_id(folder) in (None, topic_id)
        ]

    def locate(self, name: str, now: Registration | None, checksum: Checksum | None, cleanup: Cleanup) -> Located:
        """Read the replicas that the brokers will start with. `now` is the latest registration. Raises `OSError`."""
        located = Located()
        topic_id = self.cluster.topics.get(name.rpartition("-")[0])
        old_topic_dirs = set()
        for directory in self.holding.get(name, ()):
            replica = read_replica(name, directory, checksum, cleanup)
            # A deleted topic's name may be in use again, so only the id tells whether the folder is left over.
            is_old = replica.topic_id not in (None, topic_id) if now else replica.topic_id in self.cluster.deleted
            stray_reason = "belongs to a deleted topic" if is_old else _why_stray(replica, now)
            if not stray_reason:
                located.replicas.append(replace(replica, is_stale=True) if self._is_stale(directory) else replica)
                continue
            located.judgements.append(Judgement(kinds.STRAY, (replica.broker,), (replica.folder,), detail=stray_reason))
            # A deleted topic's checkpoints must not be used below. Any other stray log may have records worth saving.
            if is_old:
                old_topic_dirs.add(directory.path)
            elif replica.log.epochs:
                located.spare.append(replica.folder)
        # Next, let promoted future logs replace their brokers' replicas.
        for folder in self.renamed(name):
            if self._may_be_promoted(folder):
                text = f"Whether {folder} replaces its broker's log depends on metadata that no majority of the"
                located.judgements.append(replace(inconclusive(f"{text} controllers confirms"), files=(folder,)))
            if future_directory := self._promoted.get(folder):
                future = read_replica(name, replace(future_directory, partitions={name: folder}), checksum, cleanup)
                self._promote(located, replace(future, is_stale=self._is_stale(future_directory)), cleanup)
            else:
                located.spare.append(folder)
        # Last, account for each broker that should have a replica.
        if now:
            directory_ids = dict(zip(now.replicas, now.directories, strict=False))
            for node in now.replicas:
                self._account_for_replica(
                    located, name, node, directory_ids.get(node, _ANY_DIRECTORY[0]), old_topic_dirs
                )
        return located

    def _promote(self, located: Located, future: Replica, cleanup: Cleanup) -> None:
        """Replace the broker's replica with its future log, as Kafka does even if the current log is offline."""
        node = future.broker
        if current := next((replica for replica in located.replicas if replica.broker == node), None):
            move = compare_move(current, future, cleanup)
            located._moves.append(move)
            located.replicas[located.replicas.index(current)] = move.future
            located.judgements.append(move.judgement)
        else:
            located.replicas.append(future)
            text = f"Broker {node} will start with {future.folder}, a copy of a missing log that may have been longer"
            located.judgements.append(replace(inconclusive(text), files=(future.folder,)))

    def _account_for_replica(
        self, located: Located, name: str, node: int, directory_id: str, old_topic_dirs: set[Path]
    ) -> None:
        """Account for an assigned replica that has no folder, or has it in a failed directory."""
        broker = self.brokers.get(node)
        if broker is None:
            located.not_given.append(node)
            return
        # The controller drops a failed directory from the broker's registration, while the partition still names it.
        has_failed = (
            bool(broker.registered) and directory_id not in broker.registered and directory_id not in _ANY_DIRECTORY
        )
        assigned_dirs = [log_dir for log_dir in broker.directories if log_dir.identity.directory == directory_id]
        existing_replica = next((replica for replica in located.replicas if replica.broker == node), None)
        if existing_replica:
            online = (log_dir.path for log_dir in broker.directories if log_dir.identity.directory in broker.registered)
            if has_failed and existing_replica.folder in self._promoted:
                text = (
                    f"The directory of {existing_replica.folder} has failed; broker {node} is assumed to start with it"
                )
                located.judgements.append(inconclusive(text))
            elif has_failed and existing_replica.directory not in online:
                located.offline.append(node)
        elif has_failed and not broker.new:
            # The folder was in the failed directory, and no new directory replaces that.
            located.offline.append(node)
        elif assigned_dirs or broker.is_complete:
            # The folder is really gone, so Kafka will create an empty replica. Choose its likeliest directory.
            checkpointed_dirs = [log_dir for log_dir in broker.directories if name in log_dir.high_watermarks]
            directory = (assigned_dirs or checkpointed_dirs or broker.new or broker.directories)[0]
            located.replicas.append(
                absent_replica(name, directory, with_checkpoints=directory.path not in old_topic_dirs)
            )
        else:
            located.not_given.append(node)


def _read_topic_id(folder: Path) -> str | None:
    return cast("str | None", SmallFiles(folder).parse(TOPIC_ID, text_files.parse_topic_id, None))


def _why_stray(replica: Replica, registration: Registration | None) -> str:
    """Return why Kafka will not use this folder, or "" if it will. An unreadable topic id does not count as missing."""
    if registration and replica.broker not in registration.replicas:
        return "is not assigned to that broker"
    if (
        registration
        and replica.topic_id is None
        and not any(unreadable.file.name == TOPIC_ID for unreadable in replica.unreadable)
    ):
        return f"has no {TOPIC_ID}"
    return ""


def _has_metadata(directory: LogDirectory) -> bool:
    """Formatting for a dynamic quorum leaves an empty metadata log."""
    return directory.metadata is not None and directory.metadata.end > 0


def _build_broker(
    node_directories: Sequence[LogDirectory], registration: BrokerRegistration | None, assigned_ids: set[str]
) -> Broker:
    """Compare a node's directories with its registration. `assigned_ids` are the directories that any partition
    names.
    """
    registered: frozenset[str] = frozenset()
    if registration:
        registered = frozenset(registration.directories)
    # A separate metadata.log.dir is not a log directory, and never has a shutdown marker.
    directories = tuple(
        directory
        for directory in node_directories
        if directory.identity.directory in registered
        or directory.partitions
        or directory.high_watermarks
        or not _has_metadata(directory)
    )
    ids = {directory.identity.directory for directory in directories}
    missing = frozenset(directory_id for directory_id in registered if directory_id not in ids)
    # A directory is new if the metadata does not know it and it looks unused. Partition folders alone show no use,
    # since they may have been copied to a new disk, which then has no checkpoints.
    unused = (
        directory
        for directory in directories
        if not (directory.partitions and (directory.high_watermarks or directory.recovery_points))
    )
    new_dirs = tuple(directory for directory in unused if directory.identity.directory not in registered | assigned_ids)
    # A shutdown counts as clean only if every directory has a marker with the broker's registered epoch.
    epochs = {directory.clean_stop.broker_epoch if directory.clean_stop else None for directory in directories}
    is_clean = registration is not None and epochs == {registration.epoch} and not missing
    return Broker(directories, registered, missing, new_dirs, is_clean)


def _require_one_cluster(directories: Sequence[LogDirectory]) -> None:
    reference = directories[0]
    paths_by_id = dict[tuple[int, str], Path]()
    for directory in directories:
        identity = directory.identity
        if identity.cluster != reference.identity.cluster:
            raise UsageError(
                f"{reference.path} and {directory.path} belong to different clusters, {reference.identity.cluster} and"
                f" {identity.cluster}",
                instead="Pass the directories of one cluster",
            )
        if (
            identity.directory
            and paths_by_id.setdefault((identity.node, identity.directory), directory.path) != directory.path
        ):
            duplicate = paths_by_id[identity.node, identity.directory]
            raise UsageError(
                f"{duplicate} and {directory.path} are copies of one directory", instead="Pass only one of them"
            )


def _load_metadata(
    directories: Sequence[LogDirectory], checksum: Checksum | None
) -> tuple[Cluster | None, list[Judgement]]:
    """Replay the newest metadata log of a controller or, failing that, of a broker. Also return its problems."""
    logs = [directory.metadata for directory in directories if directory.metadata]
    # The voters are the controllers. Those without a usable log count as missing only if they are a majority, which
    # could have committed changes that no given log has.
    voters = metadata_log.voters_of(logs)
    missing_voters = metadata_log.missing_voters(logs)
    usable_logs = [log for log in logs if log.is_whole and log.end]
    log = metadata_log.longest([log for log in usable_logs if log.node in voters and not missing_voters] or usable_logs)
    if log is None:
        return None, [inconclusive("No directory has a complete metadata log, so elections cannot be predicted")]
    tails: list[Tail] = []
    newest = max(logs, key=lambda copy: (copy.last_epoch, copy.end))
    try:
        cluster = replayed(metadata_log.entries(log, tails))
        used_logs = [copy for copy in logs if copy is log or copy.node in voters]
        damaged = {file for copy in used_logs for file in metadata_log.damaged_files(copy, checksum)}
        # Test whether a newer copy has real changes beyond the part that it shares with the chosen log.
        is_behind = newest is not log and metadata_log.has_changes_from(newest, metadata_log.common_end(log, newest))
    except (OSError, Malformed) as error:
        return None, [inconclusive(f"The metadata log in {log.folder} cannot be read: {error}")]
    cluster.confirmed = metadata_log.confirmed_end(log, logs)
    cluster.voters = voters
    # A tail is the invalid rest of a file. In the last segment, that is normal after a crash.
    damaged.update(tail.file for tail in tails if tail.file not in log.segments[-1:])
    problems = [
        replace(inconclusive(f"The metadata file {file} is damaged"), files=(file,)) for file in sorted(damaged)
    ]
    if is_behind:
        problems.append(
            inconclusive(f"Node {newest.node} has metadata changes that node {log.node} lacks; they were ignored")
        )
    given_nodes = {directory.identity.node for directory in directories}
    empty_voters = given_nodes.intersection(voters) - {copy.node for copy in usable_logs}
    # No majority is known to have the last change, so controllers that start empty could help to elect a leader that
    # lacks it.
    if empty_voters and not missing_voters and cluster.last_change >= cluster.confirmed:
        controllers = listed([f"controller {node}" for node in sorted(empty_voters)])
        advice = f"Back up {log.folder}, and start {controllers} only once the others have elected a leader"
        problems.append(inconclusive(f"Controllers that lack the latest metadata can form a majority. {advice}"))
    if missing_voters or not voters:
        controllers = listed([f"controller {node}" for node in missing_voters]) or "the controllers"
        problems.append(
            inconclusive(f"The latest metadata may be missing: no complete metadata log of {controllers} was given")
        )
    return cluster, problems
