"""Keeps a search's states in a folder, so that the search can resume after a crash (`--checkpoint` and `--resume`).

The search appends to memory-mapped arrays, called columns. Now and then, at the start of a level, it adds a mark: a
record of its progress that says how much of each file counts, with checksums. The folder has these files:

    identity           what is searched, as a JSON object
    marks              a line for each mark, with a digest in front, so that a torn line is ignored
    parents, steps     for every state, the number of its parent, and the step from there
    states-N           the packed states in shard N of the visited set
    frontier-N         the packed states of the level that begins with state N, in order

A mark is written only after its data has reached the disk, and that data never changes afterwards. So after a crash at
any moment, the files have what the last complete mark says, perhaps followed by more.
"""

from __future__ import annotations

import errno
import fcntl
import hashlib
import json
import os
import shlex
import time
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any, Final

from tidegauge.checker.base.files import write_text
from tidegauge.checker.core.search.explore.core.arrays import Kind
from tidegauge.checker.core.search.explore.disk.columns import Column, Storage
from tidegauge.checker.core.search.explore.disk.integrity import checksums, damage
from tidegauge.checker.core.search.explore.disk.marks import FORMAT, Mark
from tidegauge.checker.core.search.explore.origin.origin import explained, inferred
from tidegauge.model.errors import UsageError

MARK_SECONDS: Final = 10.0
"""The minimum time between two marks."""

MARK_SHARE: Final = 0.1
"""The largest share of the time that is spent on marks."""

_IDENTITY_FILE = "identity"
_MARKS_FILE = "marks"
_FRONTIER_PREFIX = "frontier-"

_SAME_OPTIONS: Final = "Use the spec and options that it was started with"
_SAME_VERSION: Final = "Resume it with the version of tidegauge that wrote it"

#: For each key of the identity: what a difference means, and the remedy.
_MISMATCH_MESSAGES: Final = {
    "version": ("in another checkpoint format", _SAME_VERSION),
    "model": ("of another model, or with other bounds or properties", _SAME_OPTIONS),
    "symmetry": ("with another symmetry group", _SAME_OPTIONS),
    "packing": ("with another state layout", _SAME_VERSION),
    "part": ("for another cluster size", _SAME_OPTIONS),
}

#: Format 1 recorded a hash of the release's sources as its version. Its files and packing are those of format 2.
_FORMAT_1: Final = "a06c3e13fa1e6c716aaca67ee7f2623755634da44647944d6c3fd4a1f4c113bb"


class Checkpoint(Storage):
    """A folder with a search, which one process at a time may resume."""

    def __init__(self, folder: Path, identity: Mapping[str, Any], *, resume: bool) -> None:
        """Start a checkpoint, or resume the checkpoint that is there.

        `identity` says what is searched: `version`, `model` and `symmetry`, which `part` of a cluster this is, if any,
        and perhaps the `origin`, which describes the spec and the release. Raise `UsageError` if the folder has another
        search, or cannot be used.
        """
        super().__init__(folder)
        self._path = folder
        self._columns: dict[str, Column] = {}
        self._next_mark_time = 0.0
        # Checksums depend on what is searched, so that files copied from another search's checkpoint fail them.
        search_key = {name: identity.get(name, "") for name in ("model", "symmetry", "part")}
        self._checksum_seed = int(_digest_identity(search_key)[:8], 16)  # 32 bits, to start each CRC-32
        # Each process of a distributed search has a subfolder of the folder that the user named.
        named_folder = folder.parent if "part" in identity else folder
        try:
            if resume:
                _require_same_search(folder, identity)
            else:
                _require_unused(folder, named_folder)
            self._file = os.open(folder / _MARKS_FILE, os.O_RDWR | os.O_CREAT | os.O_APPEND, 0o600)
            fcntl.flock(self._file, fcntl.LOCK_EX | fcntl.LOCK_NB)
            if not resume:
                _require_unused(folder, named_folder)  # another process may have been faster
                stored_identity = {**identity, "checksum": _digest_identity(identity)}
                write_text(folder / _IDENTITY_FILE, json.dumps(stored_identity, indent=2) + "\n")
                _sync(folder / _IDENTITY_FILE)
            self._marks = self._load_usable_marks()
        except BlockingIOError as error:
            message = f"another process is using the checkpoint in {folder}"
            raise UsageError(message, instead="Wait until it ends, or name another directory") from error
        except OSError as error:
            message = f"cannot use {folder} for a checkpoint: {error.strerror}"
            raise UsageError(message, instead="Name a writable directory") from error

    def __del__(self) -> None:
        if hasattr(self, "_file"):
            os.close(self._file)

    @property
    def last(self) -> Mark | None:
        """The mark to resume from; none if there is none yet."""
        return self._marks[-1] if self._marks else None

    @property
    def within_reach(self) -> tuple[tuple[int, str], ...]:
        """The marks whose data is all still there, each as its number from 1 and the progress of the whole cluster."""
        return tuple(
            (number, mark.whole) for number, mark in enumerate(self._marks, start=1) if self._has_data_for(mark)
        )

    def go_back(self, number: int) -> Mark | None:
        """Forget all marks after the one with this number, and return that one. With 0, forget them all."""
        # The last mark needs no check, since this process has either verified it or written it.
        if 0 < number < len(self._marks):
            self._verify_files(self._marks[number - 1])
        del self._marks[number:]
        os.truncate(self._file, sum(len(_format_mark_line(mark)) for mark in self._marks))
        self._columns.clear()
        return self.last

    def require(self) -> None:
        """Do nothing, since the constructor has checked that the folder is writable."""

    def column(self, name: str, kind: Kind, width: int = 1, parts: int = 1) -> Column:  # noqa: ARG002  # they are files
        """Open the column in the file of this name, creating it if needed."""
        self._columns[name] = Column(kind, width, os.open(self._path / name, os.O_RDWR | os.O_CREAT, 0o600))
        return self._columns[name]

    def renewed(self, column: Column, name: str) -> Column:
        """Open a new file instead of reusing the column, since a mark may still need its rows."""
        return self.column(name, column.kind, column.width)

    def mark(self, at: Mark) -> None:
        """Save the mark `at` if a mark is due, and delete old frontiers. Raise `OSError` if the system refuses."""
        start_time = time.monotonic()
        if start_time >= self._next_mark_time:
            self.keep(at)
            self._next_mark_time = time.monotonic() + max(MARK_SECONDS, (time.monotonic() - start_time) / MARK_SHARE)
        self.tidy(at)

    def keep(self, at: Mark) -> None:
        """Flush all columns to the disk, and then append the mark. Raise `OSError` if the system refuses."""
        for column in self._columns.values():
            column.sync()
        _sync(self._path)
        at = replace(at, checksums=checksums(self._path, at, self._checksum_seed, self.last))
        line = _format_mark_line(at)
        if os.write(self._file, line) < len(line):  # the disk is full, and nothing may follow half a line
            raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))
        os.fsync(self._file)
        self._marks.append(at)

    def tidy(self, at: Mark) -> None:
        """Drop the frontiers of levels that are over, unless one of the last two marks needs them."""
        # Two marks are kept because a cluster rolls back to a mark that all its processes have, and a crash may come
        # before all have written the latest. `at.start` and `at.end` begin the current and the next level.
        starts = [mark.start for mark in self._marks[-2:]]
        needed_names = {f"{_FRONTIER_PREFIX}{start}" for start in (*starts, at.start, at.end)}
        for path in self._path.glob(f"{_FRONTIER_PREFIX}*"):
            if path.name not in needed_names and path.name.removeprefix(_FRONTIER_PREFIX).isdecimal():
                self._columns.pop(path.name, None)
                path.unlink()

    def _load_usable_marks(self) -> list[Mark]:
        """Read the marks up to the last one whose data is all there, and truncate the file after it."""
        marks = []
        line_ends = [0]
        for line in (self._path / _MARKS_FILE).read_bytes().splitlines(keepends=True):
            digest, _, text = line.removesuffix(b"\n").partition(b" ")
            if digest != _digest(text) or not line.endswith(b"\n"):
                break
            marks.append(Mark.read(text))
            line_ends.append(line_ends[-1] + len(line))
        while marks and not self._has_data_for(marks[-1]):
            marks.pop()
        if marks:
            self._verify_files(marks[-1])
        os.truncate(self._file, line_ends[len(marks)])
        return marks

    def _verify_files(self, mark: Mark) -> None:
        """Raise `UsageError` if the files do not have what the mark says."""
        if problem := damage(self._path, mark, self._checksum_seed):
            raise _make_damage_error(self._path, problem)

    def _has_data_for(self, mark: Mark) -> bool:
        """Return whether the files are as long as a mark says."""
        size_by_path = {self._path / name: size for name, size in mark.sizes.items()}
        return all(path.exists() and path.stat().st_size >= size for path, size in size_by_path.items())


def _require_unused(folder: Path, named_folder: Path) -> None:
    """Create the folder, or raise `UsageError` if it has files. Messages show the `named_folder`."""
    if (folder / _IDENTITY_FILE).exists():
        remedy = f"Resume it with {shlex.join(['--resume', str(named_folder)])}, or name another directory"
        raise UsageError(f"{named_folder} already has a checkpoint", instead=remedy)
    folder.mkdir(parents=True, exist_ok=True)
    # An empty file of marks does not count, since it is created first, as the lock.
    if any(path.name != _MARKS_FILE or path.stat().st_size for path in folder.iterdir()):
        raise UsageError(f"{folder} is not empty", instead="Name a directory that is new or empty")


def _require_same_search(folder: Path, identity: Mapping[str, Any]) -> None:
    """Raise `UsageError` unless the folder has an intact checkpoint of this search."""
    try:
        stored_identity = json.loads((folder / _IDENTITY_FILE).read_bytes())
        is_format_1 = stored_identity["version"] == _FORMAT_1
        if is_format_1 and identity["version"] == FORMAT:
            stored_identity |= {"version": FORMAT, "packing": identity.get("packing")}
    except FileNotFoundError as error:
        message = f"{folder} has no checkpoint to resume: the file {_IDENTITY_FILE} is missing"
        raise UsageError(message, instead="Start one with --checkpoint") from error
    except (ValueError, KeyError, TypeError, RecursionError) as error:
        raise _make_damage_error(folder, f"{_IDENTITY_FILE} cannot be parsed") from error
    checksum = stored_identity.pop("checksum", None)  # early releases wrote none
    if checksum is not None and checksum != _digest_identity(stored_identity):
        raise _make_damage_error(folder, f"{_IDENTITY_FILE} does not match its checksum")
    for name, (mismatch, remedy) in _MISMATCH_MESSAGES.items():
        if stored_identity.get(name) != identity.get(name):
            detailed_error = (
                _explain_model_mismatch(folder, stored_identity, identity, is_format_1) if name == "model" else None
            )
            remedy = f"{remedy}, or start again in a new directory"
            raise detailed_error or UsageError(f"{folder} has a search {mismatch}", instead=remedy)


def _explain_model_mismatch(
    folder: Path, stored_identity: Mapping[str, Any], identity: Mapping[str, Any], is_format_1: bool
) -> UsageError | None:
    """Return an error that says how the checkpoint's model differs, or None if that cannot be worked out."""
    if "origin" not in identity:
        return None
    if "origin" in stored_identity:
        return explained(folder, stored_identity, identity)
    # The first two releases recorded no origin, so the reason has to be guessed.
    return inferred(folder, stored_identity, identity, "0.1.0" if is_format_1 else "0.2.0", _read_step_count(folder))


def _read_step_count(folder: Path) -> int | None:
    """Return how many steps the checkpoint's protocol has, if there is an intact mark to say so."""
    with suppress(OSError), (folder / _MARKS_FILE).open("rb") as file:
        digest, _, text = file.readline().removesuffix(b"\n").partition(b" ")
        if digest == _digest(text):
            return len(Mark.read(text).steps_taken)
    return None


def _make_damage_error(folder: Path, problem: str) -> UsageError:
    remedy = "Restore it from a copy, or start again in a new directory"
    return UsageError(f"the checkpoint in {folder} is damaged: {problem}", instead=remedy)


def _digest_identity(identity: Mapping[str, Any]) -> str:
    return _digest(json.dumps(dict(identity), sort_keys=True).encode()).decode()


def _format_mark_line(mark: Mark) -> bytes:
    """Return a mark as a line of the file, with its digest and then its JSON."""
    return _digest(mark.written) + b" " + mark.written + b"\n"


def _digest(text: bytes) -> bytes:
    return hashlib.sha256(text).hexdigest()[:16].encode()


def _sync(path: Path) -> None:
    """Flush a file to the disk, or a folder with the names of its new files."""
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)
