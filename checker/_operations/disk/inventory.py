"""The given directories matched with the metadata: which replicas are present, empty, stray, offline or not given.

Source: LogManager.isStrayKraftReplica and readBrokerEpochFromCleanShutdownFiles, DirectoryId.isOnline (3.9, read).
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Final, cast

from tidegauge.checker._base.text import listed
from tidegauge.checker._operations.disk import judgements as kinds
from tidegauge.checker._operations.disk import metadata_log, text_files
from tidegauge.checker._operations.disk.batches import Checksum, Tail
from tidegauge.checker._operations.disk.cluster import BrokerRegistration, Cluster, Registration, replayed
from tidegauge.checker._operations.disk.directories import SET_ASIDE, STAGING, LogDirectory, SmallFiles, parsed
from tidegauge.checker._operations.disk.encoding import Malformed
from tidegauge.checker._operations.disk.future_logs import Move, move_of
from tidegauge.checker._operations.disk.judgements import Judgement, inconclusive
from tidegauge.checker._operations.disk.replicas import TOPIC_ID, Cleanup, Replica, absent_replica, read_replica
from tidegauge.model.errors import UsageError

#: The directory ids MIGRATING and UNASSIGNED, which count as online.
_ANY_DIRECTORY: Final = ("AAAAAAAAAAAAAAAAAAAAAA", "AAAAAAAAAAAAAAAAAAAAAQ")


@dataclass(frozen=True, slots=True)
class Broker:
    """A broker's given log directories. `new` ones are not `registered`: they are taken to replace `missing` ones."""

    directories: tuple[LogDirectory, ...]
    registered: frozenset[str]
    missing: frozenset[str]
    new: tuple[LogDirectory, ...]
    is_clean: bool

    @property
    def is_complete(self) -> bool:
        return len(self.new) >= len(self.missing)


@dataclass(slots=True)
class Located:
    """A partition's replicas. `spare` are stray folders that may hold records of the same topic."""

    replicas: list[Replica] = field(default_factory=list)
    judgements: list[Judgement] = field(default_factory=list)
    offline: list[int] = field(default_factory=list)
    not_given: list[int] = field(default_factory=list)
    spare: list[Path] = field(default_factory=list)
    _moves: list[Move] = field(default_factory=list)


class Inventory:
    """One cluster's directories. Without usable metadata, `cluster` is empty; `problems` say what is wrong with it."""

    def __init__(self, directories: Sequence[LogDirectory], checksum: Checksum | None = None) -> None:
        _require_one_cluster(directories)
        self.directories = tuple(directories)
        cluster, self.problems = _metadata(directories, checksum)
        self.has_metadata = cluster is not None
        self.cluster = cluster or Cluster()
        self._is_unconfirmed = bool(self.problems) or self.cluster.last_change >= self.cluster.confirmed
        self.holding: dict[str, list[LogDirectory]] = {}
        self._set_aside: dict[str, list[Path]] = {}
        by_node: dict[int, list[LogDirectory]] = {}
        for directory in directories:
            by_node.setdefault(directory.identity.node, []).append(directory)
            for name in directory.partitions:
                self.holding.setdefault(name, []).append(directory)
            for folder in directory.set_aside:
                self._set_aside.setdefault(folder.name.rpartition(".")[0], []).append(folder)
        now = (changes[-1].registration for changes in self.cluster.history.values())
        assigned = {each for registration in now for each in registration.directories}
        brokers = {node: _broker(given, self.cluster.brokers.get(node), assigned) for node, given in by_node.items()}
        self.brokers = {node: broker for node, broker in sorted(brokers.items()) if broker.directories}
        self._promoted = {at: each for each in directories for at in each.set_aside if self._is_promoted(at, each)}

    def names(self) -> set[str]:
        """Every partition that is on a disk or in the metadata."""
        topics = {topic_id: name for name, topic_id in self.cluster.topics.items()}
        return {*self.holding, *(f"{topics[each]}-{number}" for each, number in self.cluster.history if each in topics)}

    def judgements(self) -> Iterator[Judgement]:
        """The findings that concern the whole cluster."""
        yield from self.problems
        for node, broker in self.brokers.items():
            if not broker.is_complete:
                yield inconclusive(
                    f"A log directory of broker {node} was not given (id {', '.join(sorted(broker.missing))})"
                )
        for directory in self.directories:
            brokers = (directory.identity.node,)
            if brokers[0] in self.cluster.brokers and brokers[0] not in self.brokers:
                yield inconclusive(
                    f"{directory.path} has only metadata. If it is a new log directory of broker {brokers[0]}, that"
                    " broker is empty: pass a folder with only a copy of its meta.properties instead"
                )
            if self._is_stale(directory):
                text = f"{directory.path} was shut down before its broker last ran; it may be an old copy"
                yield Judgement(kinds.REMARK, brokers, (directory.path,), detail=text)
            if (staging := directory.path / STAGING).exists():
                text = f"Kafka does not start with {staging}, which an interrupted copy left"
                yield replace(inconclusive(f"{text}. Delete it, and run disk again"), files=(staging,))
            for each in directory.unreadable:
                yield Judgement(kinds.UNREADABLE, brokers, (each.file,), detail=each.why)
            for folder in directory.set_aside:
                if folder not in self._promoted and not self._may_be_promoted(folder):
                    what = SET_ASIDE[folder.name.rpartition("-")[2]]
                    yield Judgement(kinds.REMARK, brokers, (folder,), detail=f"{folder} {what}, and is not a replica")

    def _is_promoted(self, folder: Path, directory: LogDirectory) -> bool:
        """Whether this is a future log in the directory that the controller has for its replica."""
        topic, number = parsed(folder.name.rpartition(".")[0]) or ("", 0)
        changes = self.cluster.changes(topic, number)
        if not (changes and folder.name.endswith("-future")):
            return False
        now = changes[-1].registration
        files = SmallFiles(folder)
        is_ours = files.parse(TOPIC_ID, text_files.parse_topic_id, None) == self.cluster.topics[topic]
        assigned = dict(zip(now.replicas, now.directories, strict=False))
        is_assigned = assigned.get(directory.identity.node, "") == directory.identity.directory
        return is_assigned and (is_ours or bool(files.unreadable))

    def _may_be_promoted(self, folder: Path) -> bool:
        return self._is_unconfirmed and folder.name.endswith("-future")

    def _is_stale(self, directory: LogDirectory) -> bool:
        """A broker deletes the shutdown marker when it loads its logs, so an old marker means that it has not."""
        stop = directory.clean_stop
        registration = self.cluster.brokers.get(directory.identity.node)
        epoch = stop.broker_epoch if stop else None
        return registration is not None and epoch is not None and 0 <= epoch < registration.active_epoch

    def cleaned(self, name: str) -> int:
        """How far any replica has been compacted. All count, as a follower copies what its leader has compacted."""
        current = self.cluster.topics.get(name.rpartition("-")[0])
        offsets = (
            each.cleaner_offsets[name]
            for each in self.holding.get(name, ())
            if name in each.cleaner_offsets and _topic_id(each.partitions[name]) == current
        )
        return max(offsets, default=0)

    def renamed(self, name: str) -> list[Path]:
        """The partition's -stray, -delete and -future folders, unless they are known to be of an older topic."""
        current = self.cluster.topics.get(name.rpartition("-")[0])
        return [each for each in self._set_aside.get(name, ()) if not current or _topic_id(each) in (None, current)]

    def locate(self, name: str, now: Registration | None, checksum: Checksum | None, cleanup: Cleanup) -> Located:
        """Read the replicas that the brokers will have when they start. Raises `OSError`."""
        found = Located()
        topic_id = self.cluster.topics.get(name.rpartition("-")[0])
        outdated = set()
        for directory in self.holding.get(name, ()):
            replica = read_replica(name, directory, checksum, cleanup)
            is_old = replica.topic_id not in (None, topic_id) if now else replica.topic_id in self.cluster.deleted
            why = "belongs to a deleted topic" if is_old else _why_stray(replica, now)
            if not why:
                found.replicas.append(replace(replica, is_stale=True) if self._is_stale(directory) else replica)
                continue
            found.judgements.append(Judgement(kinds.STRAY, (replica.broker,), (replica.folder,), detail=why))
            if is_old:
                outdated.add(directory.path)
            elif replica.log.epochs:
                found.spare.append(replica.folder)
        for folder in self.renamed(name):
            if self._may_be_promoted(folder):
                text = f"Whether {folder} replaces its broker's log depends on metadata that no majority of the"
                found.judgements.append(replace(inconclusive(f"{text} controllers confirms"), files=(folder,)))
            if home := self._promoted.get(folder):
                future = read_replica(name, replace(home, partitions={name: folder}), checksum, cleanup)
                self._promote(found, replace(future, is_stale=self._is_stale(home)), cleanup)
            else:
                found.spare.append(folder)
        if now:
            assigned = dict(zip(now.replicas, now.directories, strict=False))
            for node in now.replicas:
                self._complete(found, name, node, assigned.get(node, _ANY_DIRECTORY[0]), outdated)
        return found

    def _promote(self, found: Located, future: Replica, cleanup: Cleanup) -> None:
        """Kafka does so whether or not the current log is online."""
        node = future.broker
        if current := next((each for each in found.replicas if each.broker == node), None):
            move = move_of(current, future, cleanup)
            found._moves.append(move)
            found.replicas[found.replicas.index(current)] = move.future
            found.judgements.append(move.judgement)
        else:
            found.replicas.append(future)
            text = f"Broker {node} will start with {future.folder}, a copy of a missing log that may have been longer"
            found.judgements.append(replace(inconclusive(text), files=(future.folder,)))

    def _complete(self, found: Located, name: str, node: int, assigned: str, outdated: set[Path]) -> None:
        """Account for an assigned replica that has no folder, or has it in a failed directory."""
        broker = self.brokers.get(node)
        if broker is None:
            found.not_given.append(node)
            return
        has_failed = bool(broker.registered) and assigned not in broker.registered and assigned not in _ANY_DIRECTORY
        own = [each for each in broker.directories if each.identity.directory == assigned]
        present = next((each for each in found.replicas if each.broker == node), None)
        if present:
            online = (each.path for each in broker.directories if each.identity.directory in broker.registered)
            if has_failed and present.folder in self._promoted:
                text = f"The directory of {present.folder} has failed; broker {node} is assumed to start with it"
                found.judgements.append(inconclusive(text))
            elif has_failed and present.directory not in online:
                found.offline.append(node)
        elif has_failed and not broker.new:
            found.offline.append(node)
        elif own or broker.is_complete:
            listing = [each for each in broker.directories if name in each.high_watermarks]
            directory = (own or listing or broker.new or broker.directories)[0]
            found.replicas.append(absent_replica(name, directory, with_checkpoints=directory.path not in outdated))
        else:
            found.not_given.append(node)


def _topic_id(folder: Path) -> str | None:
    return cast("str | None", SmallFiles(folder).parse(TOPIC_ID, text_files.parse_topic_id, None))


def _why_stray(replica: Replica, now: Registration | None) -> str:
    if now and replica.broker not in now.replicas:
        return "is not assigned to that broker"
    if now and replica.topic_id is None and not any(each.file.name == TOPIC_ID for each in replica.unreadable):
        return f"has no {TOPIC_ID}"
    return ""


def _has_metadata(directory: LogDirectory) -> bool:
    """Formatting for a dynamic quorum leaves an empty metadata log."""
    return directory.metadata is not None and directory.metadata.end > 0


def _broker(given: Sequence[LogDirectory], registration: BrokerRegistration | None, assigned: set[str]) -> Broker:
    registered = frozenset(registration.directories if registration else ())
    # A separate metadata.log.dir is not a log directory, and never has a shutdown marker.
    directories = tuple(
        each
        for each in given
        if each.identity.directory in registered or each.partitions or each.high_watermarks or not _has_metadata(each)
    )
    ids = {each.identity.directory for each in directories}
    missing = frozenset(each for each in registered if each not in ids)
    # Folders that were copied to a new disk have no checkpoints.
    unused = (each for each in directories if not (each.partitions and (each.high_watermarks or each.recovery_points)))
    new = tuple(each for each in unused if each.identity.directory not in registered | assigned)
    epochs = {each.clean_stop.broker_epoch if each.clean_stop else None for each in directories}
    is_clean = registration is not None and epochs == {registration.epoch} and not missing
    return Broker(directories, registered, missing, new, is_clean)


def _require_one_cluster(directories: Sequence[LogDirectory]) -> None:
    first = directories[0]
    seen = dict[tuple[int, str], Path]()
    for other in directories:
        identity = other.identity
        if identity.cluster != first.identity.cluster:
            raise UsageError(
                f"{first.path} and {other.path} belong to different clusters, {first.identity.cluster} and"
                f" {identity.cluster}",
                instead="Pass the directories of one cluster",
            )
        if identity.directory and seen.setdefault((identity.node, identity.directory), other.path) != other.path:
            twin = seen[identity.node, identity.directory]
            raise UsageError(f"{twin} and {other.path} are copies of one directory", instead="Pass only one of them")


def _metadata(directories: Sequence[LogDirectory], checksum: Checksum | None) -> tuple[Cluster | None, list[Judgement]]:
    """The metadata from the newest copy on a controller or, failing that, on a broker."""
    logs = [directory.metadata for directory in directories if directory.metadata]
    voters = metadata_log.voters_of(logs)
    missing = metadata_log.missing_voters(logs)
    usable = [log for log in logs if log.is_whole and log.end]
    log = metadata_log.longest([log for log in usable if log.node in voters and not missing] or usable)
    if log is None:
        return None, [inconclusive("No directory has a complete metadata log, so elections cannot be predicted")]
    tails: list[Tail] = []
    newest = max(logs, key=lambda each: (each.last_epoch, each.end))
    try:
        cluster = replayed(metadata_log.entries(log, tails))
        used = [each for each in logs if each is log or each.node in voters]
        damaged = {file for each in used for file in metadata_log.damaged_files(each, checksum)}
        is_behind = newest is not log and metadata_log.has_changes_from(newest, metadata_log.common_end(log, newest))
    except (OSError, Malformed) as error:
        return None, [inconclusive(f"The metadata log in {log.folder} cannot be read: {error}")]
    cluster.confirmed = metadata_log.confirmed_end(log, logs)
    cluster.voters = voters
    damaged.update(tail.file for tail in tails if tail.file not in log.segments[-1:])
    problems = [
        replace(inconclusive(f"The metadata file {file} is damaged"), files=(file,)) for file in sorted(damaged)
    ]
    if is_behind:
        problems.append(
            inconclusive(f"Node {newest.node} has metadata changes that node {log.node} lacks; they were ignored")
        )
    given_nodes = {directory.identity.node for directory in directories}
    empty = given_nodes.intersection(voters) - {each.node for each in usable}
    if empty and not missing and cluster.last_change >= cluster.confirmed:
        which = listed([f"controller {node}" for node in sorted(empty)])
        advice = f"Back up {log.folder}, and start {which} only once the others have elected a leader"
        problems.append(inconclusive(f"Controllers that lack the latest metadata can form a majority. {advice}"))
    if missing or not voters:
        which = listed([f"controller {node}" for node in missing]) or "the controllers"
        problems.append(
            inconclusive(f"The latest metadata may be missing: no complete metadata log of {which} was given")
        )
    return cluster, problems
