"""Finds a broker's log directories, and reads their owner, shutdown marker, checkpoints and partition folders.

`diagnose` opens every directory before it reads any partition's log. A damaged checkpoint is recorded and not raised,
since the rest is still useful. The layout follows Kafka's LogManager and LocalLog.parseTopicPartitionName.
"""

from __future__ import annotations

import os
import re
import sys
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Final, TypeVar

from tidegauge.checker.study.operations.disk import metadata_log
from tidegauge.checker.study.operations.disk.encoding import Malformed
from tidegauge.checker.study.operations.disk.text_files import (
    Identity,
    broker_epoch_of_clean_stop,
    content_of,
    identity,
    offsets_by_partition,
)
from tidegauge.model.errors import TidegaugeError

HIGH_WATERMARKS: Final = "replication-offset-checkpoint"
RECOVERY_POINTS: Final = "recovery-point-offset-checkpoint"
LOG_STARTS: Final = "log-start-offset-checkpoint"
CLEANER_OFFSETS: Final = "cleaner-offset-checkpoint"
#: The folder in which the repair commands of the report prepare the copy of a partition.
UNFINISHED_COPY: Final = "unfinished-copy"
_MAX_DEPTH: Final = 8
_IDENTITY: Final = "meta.properties"
_CLEAN_STOP: Final = ".kafka_cleanshutdown"

_PARTITION: Final = re.compile(r"(?P<topic>.+)-(?P<partition>[0-9]{1,9})")
#: Folders that are no replicas: how their names end, and what they are.
SET_ASIDE: Final = {
    "delete": "is being deleted",
    "future": "is being moved between disks",
    "stray": "is no longer assigned to the broker",
}

Value = TypeVar("Value")


class DirectoryError(TidegaugeError):
    """A directory that is no broker's, or cannot be read."""


@dataclass(frozen=True, slots=True)
class Unreadable:
    """A file that exists but cannot be used. `why` is the reason, as a clause for the report."""

    file: Path
    why: str


@dataclass(frozen=True, slots=True)
class CleanStop:
    """The marker of a clean shutdown, with the epoch of the broker's registration (None before Kafka 3.9)."""

    broker_epoch: int | None


@dataclass(frozen=True, slots=True)
class LogDirectory:
    """What is known of a directory before any log is read. Offsets are by `topic-partition`."""

    path: Path
    identity: Identity
    clean_stop: CleanStop | None
    high_watermarks: Mapping[str, int]
    recovery_points: Mapping[str, int]
    log_starts: Mapping[str, int]
    partitions: Mapping[str, Path]
    set_aside: tuple[Path, ...]
    metadata: metadata_log.MetadataLog | None
    unreadable: tuple[Unreadable, ...]
    cleaner_offsets: Mapping[str, int] = field(default_factory=dict)


@dataclass(frozen=True)
class _Folders(Mapping[str, Path]):
    """Partition folders by name. Paths are made on demand: on a large cluster they would dominate memory."""

    parent: Path
    names: frozenset[str]

    def __getitem__(self, name: str) -> Path:
        if name not in self.names:
            raise KeyError(name)
        return self.parent / name

    def __iter__(self) -> Iterator[str]:
        return iter(sorted(self.names))

    def __len__(self) -> int:
        return len(self.names)


def all_directories(paths: Iterable[Path]) -> Iterator[Path]:
    """Yield each log directory at or below the paths once. A path without any is yielded too, to be refused later."""
    by_real_path: dict[str, Path] = {}
    for path in paths:
        for directory in list(_find_log_directories(path, _MAX_DEPTH, set())) or [path]:
            by_real_path.setdefault(os.path.realpath(directory), directory)
    return iter(by_real_path.values())


def _find_log_directories(path: Path, depth: int, visited_paths: set[str]) -> Iterator[Path]:
    if os.path.realpath(path) in visited_paths:
        return
    visited_paths.add(os.path.realpath(path))
    try:
        if (path / _IDENTITY).exists() or (path / HIGH_WATERMARKS).exists():
            yield path
        elif depth:
            for name in _folder_names(path):
                yield from _find_log_directories(path / name, depth - 1, visited_paths)
    except OSError:
        if path.name != "lost+found":
            yield path


def _folder_names(path: Path) -> list[str]:
    with os.scandir(path) as entries:
        return sorted(sys.intern(entry.name) for entry in entries if entry.is_dir())


def open_directory(path: Path) -> LogDirectory:
    """Read the small files of a directory. Raises `DirectoryError` if it is not a log directory."""
    try:
        if not path.exists():
            raise DirectoryError(f"there is no directory {str(path)!r}")
        node = identity(path / _IDENTITY)
        folders = _folder_names(path)
    except (OSError, Malformed) as error:
        raise DirectoryError(
            f"{path} is not a readable log directory: {_IDENTITY}: {_describe_error(error)}",
            instead="Pass the directories in log.dirs, a folder above them, or a tar archive",
        ) from error
    files = SmallFiles(path)
    partitions = _Folders(path, frozenset(filter(parsed, folders)) - {metadata_log.FOLDER})
    cleaner_offsets = files.read(CLEANER_OFFSETS, offsets_by_partition, {})
    return LogDirectory(
        path,
        node,
        files.read(_CLEAN_STOP, lambda file: CleanStop(broker_epoch_of_clean_stop(file)), None),
        files.read(HIGH_WATERMARKS, offsets_by_partition, {}),
        files.read(RECOVERY_POINTS, offsets_by_partition, {}),
        files.read(LOG_STARTS, offsets_by_partition, {}),
        partitions,
        tuple(path / name for name in folders if name.rpartition("-")[2] in SET_ASIDE),
        files.read(metadata_log.FOLDER, lambda folder: metadata_log.open_log(folder, node.node), None),
        tuple(files.unreadable),
        cleaner_offsets,
    )


def parsed(name: str) -> tuple[str, int] | None:
    """Split a folder name such as `orders-0` into topic and partition. Return None for any other name."""
    match = _PARTITION.fullmatch(name)
    return (match["topic"], int(match["partition"])) if match else None


class SmallFiles:
    """Reads files that may be missing or unreadable, and remembers the latter."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self.unreadable: list[Unreadable] = []

    def read(self, name: str, reader: Callable[[Path], Value], otherwise: Any) -> Any:
        """Return what the reader makes of the file, or `otherwise` if the file is missing or unreadable."""
        return self._attempt(name, lambda: reader(self._folder / name), otherwise)

    def parse(self, name: str, parser: Callable[[bytes], Value], otherwise: Any) -> Any:
        """As `read`, for the files of each replica, where making a `Path` costs as much as reading."""
        return self._attempt(name, lambda: parser(content_of(f"{self._folder}/{name}")), otherwise)

    def _attempt(self, name: str, read: Callable[[], Value], otherwise: Any) -> Any:
        try:
            return read()
        except FileNotFoundError:
            return otherwise
        except (OSError, Malformed) as error:
            self.unreadable.append(Unreadable(self._folder / name, _describe_error(error)))
            return otherwise


def _describe_error(error: OSError | Malformed) -> str:
    return (error.strerror or str(error)) if isinstance(error, OSError) else str(error)
