"""Writes reports, traces and cache entries atomically, so that a reader never sees a partly written file.

The `require_` functions let a command refuse an unusable path before it starts a long search.

A command may replace a file that the user names as its output. Where it chooses a file's name itself, or deletes a
file, it first looks for the *signature* of such files: a regular expression that matches their beginning.
"""

from __future__ import annotations

import contextlib
import os
import re
import sys
import tempfile
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Final

from tidegauge.model.errors import OutputError

#: The signature of every trace and result in JSON.
JSON_SIGNATURE: Final = r'\{\s*"schema": "tidegauge/'

_SIGNATURE_CHARACTERS: Final = 2**16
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


def write_folder(path: Path, texts: Mapping[str, str]) -> None:
    """Write a folder of files beside the target, then rename. It can take the place of an empty folder only. Raises
    `OutputError`; on any failure the target is as it was.
    """
    require_folder(path.parent)
    target = Path(os.path.realpath(path))
    try:
        target.parent.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(prefix=f".{target.name}.", dir=target.parent) as workplace:
            new = Path(workplace) / "new"
            new.mkdir()
            for name, text in texts.items():
                (new / name).parent.mkdir(parents=True, exist_ok=True)
                (new / name).write_text(text, encoding="utf-8")
            new.rename(target)
    except OSError as error:
        raise OutputError(f"{path} cannot be written: {error.strerror or error}") from error


def write_together(folder: Path, texts: Mapping[str, str], obsolete_names: Iterable[str] = ()) -> None:
    """Write the texts by file name, delete the obsolete files, and leave the folder's other files alone. No file is
    replaced or deleted until all are written. Raises `OutputError`.
    """
    for name in (name for name in texts if (folder / name).is_dir()):
        raise OutputError(f"{folder / name} is a directory", instead="Remove it, or name another folder")
    try:
        folder.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(prefix=".", dir=folder) as temporary_folder:
            for name, text in texts.items():
                Path(temporary_folder, name).write_text(text, encoding="utf-8")
            for name in obsolete_names:
                (folder / name).unlink(missing_ok=True)
            for name in texts:
                Path(temporary_folder, name).replace(folder / name)
    except OSError as error:
        raise OutputError(f"{folder} cannot be written: {error.strerror or error}") from error


def write_document_file(path: Path, text: str) -> None:
    """As `write_text`, for a JSON document under a name that the user has not chosen."""
    require_replaceable(path, JSON_SIGNATURE)
    write_text(path, text)


def has_signature(path: Path, signature: str) -> bool:
    """A file that cannot be read has none."""
    with contextlib.suppress(OSError):
        if path.is_file() and not is_device(path):
            with path.open(encoding="utf-8", errors="replace") as file:
                return re.match(signature, file.read(_SIGNATURE_CHARACTERS), re.DOTALL) is not None
    return False


def require_replaceable(path: Path, signature: str) -> None:
    """Raise `OutputError` if writing to the path would lose a user's file."""
    # Unlike `Path.is_file`, this test does not raise for a name that is too long. The write reports that.
    if os.path.isfile(path) and path.stat().st_size and not has_signature(path, signature):  # noqa: PTH113
        raise make_foreign_file_error(path)


def make_foreign_file_error(path: Path) -> OutputError:
    return OutputError(f"{path} was not written by this command", instead="Move it, or name another folder")


def discard_file(path: Path, signature: str) -> None:
    """Delete an earlier result, but no other file that an option names by a slip. Raises `OutputError`."""
    try:
        if has_signature(path, signature):
            path.resolve().unlink(missing_ok=True)
    except OSError as error:
        raise OutputError(f"{path} cannot be removed: {error.strerror or error}") from error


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
