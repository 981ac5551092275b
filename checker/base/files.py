"""Writes reports, traces and cache entries atomically, so that a reader never sees a partly written file.

The `require_` functions let a command refuse an unusable path before it starts a long search.
"""

from __future__ import annotations

import contextlib
import os
import re
import shutil
import sys
import tempfile
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Final

from tidegauge.model.errors import OutputError

#: This tag in an index.html shows that the folder is an earlier report, which may be replaced.
SIGN: Final = '<meta name="generator" content="tidegauge compare">'

_STREAM: Final = re.compile(r"/dev/(stdout|stderr)|/(?:dev|proc/self)/fd/([0-9]+)")


def readable(text: str) -> str:
    """Replace what UTF-8 cannot encode, such as the undecodable bytes of a file name."""
    return text.encode("utf-8", "replace").decode("utf-8")


def work_tree(folder: Path) -> Path | None:
    """The git work tree that a folder belongs to, or would belong to; none outside of one."""
    real_folder = Path(os.path.realpath(folder))
    return next((ancestor for ancestor in (real_folder, *real_folder.parents) if (ancestor / ".git").exists()), None)


def write_text(path: Path, text: str) -> None:
    """Write beside the target, then rename over it. Raises `OutputError`, and then the target is untouched.

    A symbolic link is followed. A device, a pipe or a stream of this process must not be replaced, so it is written
    directly.
    """
    write_bytes(path, text.encode("utf-8"))


def write_bytes(path: Path, data: bytes | Iterator[bytes]) -> None:
    """As `write_text`, for bytes, which may come in pieces."""
    try:
        if (stream := _parse_descriptor(path)) is not None:
            sys.stdout.flush()  # earlier output comes first
            with os.fdopen(os.dup(stream), "wb") as file:
                file.writelines(_as_chunks(data))
        elif is_device(path):
            with path.open("wb") as device:
                device.writelines(_as_chunks(data))
        else:
            target = Path(os.path.realpath(path))
            target.parent.mkdir(parents=True, exist_ok=True)
            replace_file(target, data)
    except OSError as error:
        raise OutputError(f"{path} cannot be written: {error.strerror or error}") from error


def _as_chunks(data: bytes | Iterator[bytes]) -> Iterable[bytes]:
    return data if isinstance(data, Iterator) else [data]


def is_device(path: Path) -> bool:
    """Whether the path is a device, a pipe, or a stream such as `/dev/stdout`, even if that stream is redirected to
    a file.
    """
    return _parse_descriptor(path) is not None or (path.exists() and not (path.is_file() or path.is_dir()))


def _parse_descriptor(path: Path) -> int | None:
    """The number of the open stream of this process that `/dev/stdout`, `/dev/fd/3` and their like stand for."""
    match = _STREAM.fullmatch(str(path))
    return None if match is None else int(match[2] or {"stdout": 1, "stderr": 2}[match[1]])


def append_text(path: Path, text: str) -> None:
    """Add to a file that others add to as well, in one piece. Raises `OutputError`."""
    try:
        with path.open("ab", buffering=0) as file:
            file.write(text.encode("utf-8"))
    except OSError as error:
        raise OutputError(f"{path} cannot be written: {error.strerror or error}") from error


def replace_file(path: Path, data: bytes | Iterator[bytes], *, private: bool = False) -> None:
    """Write a temporary file and rename it, leaving nothing behind on failure. Only its owner can read a `private`
    file. Raises `OSError`.
    """
    descriptor, name = tempfile.mkstemp(prefix=f".{path.name}.", dir=path.parent)
    temporary_file = Path(name)
    try:
        with os.fdopen(descriptor, "wb") as file:
            file.writelines(_as_chunks(data))
        if not private:  # `mkstemp` has made the file private
            temporary_file.chmod(0o666 & ~_umask())
        temporary_file.replace(path)
    except BaseException:
        with contextlib.suppress(OSError):
            temporary_file.unlink()
        raise


def write_folder(path: Path, texts: Mapping[str, str], sign: str | None = None) -> None:
    """Write a folder of files beside the target, then rename. It takes the place of an empty one, or of an older one
    that has the `sign` as well. Raises `OutputError`; on any failure the target is as it was.
    """
    require_replaceable(path, sign)
    require_folder(path.parent)
    target = Path(os.path.realpath(path))
    try:
        target.parent.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(prefix=f".{target.name}.", dir=target.parent) as workplace:
            new = Path(workplace) / "new"
            old = Path(workplace) / "old"
            new.mkdir()
            for name, text in texts.items():
                (new / name).parent.mkdir(parents=True, exist_ok=True)
                (new / name).write_text(text, encoding="utf-8")
            _put_in_place(new, target, old)
    except OSError as error:
        raise OutputError(f"{path} cannot be written: {error.strerror or error}") from error


def _put_in_place(new: Path, target: Path, old: Path) -> None:
    if not target.exists():
        new.rename(target)
        return
    target.rename(old)
    try:
        new.rename(target)
    except OSError:
        old.rename(target)
        raise


def discard_report(folder: Path) -> None:
    """Empty the folder of an earlier report. Raises `OutputError` if the folder holds anything but a report."""
    require_replaceable(folder, SIGN)
    if not folder.is_dir():
        return
    try:
        # The index goes last, since it marks the folder as a report.
        for path in sorted(folder.iterdir(), key=lambda path: path.name == "index.html"):
            if path.is_dir() and not path.is_symlink():
                shutil.rmtree(path)
            else:
                path.unlink()
    except OSError as error:
        raise OutputError(f"the earlier report in {folder} cannot be removed: {error.strerror or error}") from error


def require_replaceable(path: Path, sign: str | None) -> None:
    """Raise `OutputError` unless nothing would be lost if `path` became a new folder: it is not there, empty, or its
    index.html has the `sign` of what is ours."""
    try:
        if not os.path.lexists(path) or (path.is_dir() and not any(path.iterdir())):
            return
        index = path / "index.html"
        is_ours = sign is not None and index.is_file() and sign in index.read_text(encoding="utf-8", errors="replace")
    except OSError as error:
        raise OutputError(f"{path} cannot be read: {error.strerror or error}") from error
    if not is_ours:
        raise OutputError(
            f"{path} already exists and is not a tidegauge report",
            instead="Name a folder that is new, empty or an older report",
        )


def require_folder(folder: Path) -> None:
    """Raise `OutputError` unless files can be written into a folder, which need not be there yet."""
    existing_ancestor = next((ancestor for ancestor in (folder, *folder.parents) if os.path.lexists(ancestor)), Path())
    if not existing_ancestor.is_dir():
        raise OutputError(f"{existing_ancestor} is not a directory, so nothing can be written into it")
    if not os.access(existing_ancestor, os.W_OK | os.X_OK):
        raise OutputError(f"{existing_ancestor} is not writable")


def _umask() -> int:
    """The process's mask, which can only be read by setting it."""
    mask = os.umask(0o022)
    os.umask(mask)
    return mask
