"""Unpacks tar archives of log directories into a private temporary folder, so that `diagnose` can read them.

An archive is not trusted. Only folders and regular files are created, only below that folder, and never with the
archive's permissions.
"""

from __future__ import annotations

import bz2
import dataclasses
import gzip
import lzma
import shutil
import tarfile
import zlib
from collections.abc import Callable, Mapping
from pathlib import Path, PurePosixPath
from typing import IO, Any, Final, cast

from tidegauge.checker.study.operations.disk.directories import DirectoryError

DEFAULT_LIMIT: Final = 16 * 2**30
MAX_MEMBERS: Final = 2_000_000
_MAX_DEPTH: Final = 32
_CHUNK: Final = 2**20
_SKIPPED_SUFFIXES: Final = (".index", ".timeindex", ".txnindex", ".snapshot", ".deleted")
_CODECS: Final[Mapping[bytes, Callable[..., Any]]] = {b"\x1f\x8b": gzip.open, b"BZh": bz2.open, b"\xfd7zXZ": lzma.open}


class _GuardedReader:
    """Works around two faults of tarfile: it reads an extended header of any size into memory, and it takes a
    damaged header for the end of the archive.
    """

    def __init__(self, file: IO[bytes]) -> None:
        self._file = file
        self.seek = file.seek
        self.tell = file.tell
        self.at_end_marker = False

    def read(self, size: int) -> bytes:
        if not 0 <= size <= _CHUNK:
            raise tarfile.ReadError("a header is larger than 1 MiB")
        data = self._file.read(size)
        self.at_end_marker = data == bytes(tarfile.BLOCKSIZE)
        return data


def unpack(archive: Path, folder: Path, limit: int = DEFAULT_LIMIT) -> None:
    """Raises `DirectoryError` if the archive is damaged, unsafe, or has more than `limit` bytes."""
    try:
        with archive.open("rb") as file:
            magic = file.read(8)
        opener = next((codec for start, codec in _CODECS.items() if magic.startswith(start)), open)
        with opener(archive, "rb") as file:
            source = _GuardedReader(file)
            with tarfile.TarFile(fileobj=cast(IO[bytes], source)) as tar:
                _extract(tar, archive, folder, limit)
            if not source.at_end_marker:
                raise tarfile.ReadError("it is truncated or damaged")
            if any(file.read(_CHUNK)):  # reading to the end also checks the codec's checksum
                raise tarfile.ReadError("data follows its end")
    except (tarfile.TarError, OSError, EOFError, ValueError, RecursionError, zlib.error, lzma.LZMAError) as error:
        raise DirectoryError(
            f"{archive} cannot be unpacked: {getattr(error, 'strerror', None) or error}",
            instead="Pass a directory, or a tar archive (plain, gzip, bzip2 or xz) that fits in TMPDIR",
        ) from error


def _extract(tar: tarfile.TarFile, archive: Path, folder: Path, limit: int) -> None:
    bytes_written = 0
    last_folder = folder
    for count, member in enumerate(iter(tar.next, None), start=1):
        cast(Any, tar).members.clear()  # tarfile would keep every header
        name = PurePosixPath(member.name)
        is_used = member.isreg() and not member.name.endswith(_SKIPPED_SUFFIXES)
        bytes_written += member.size if is_used else 0
        if max(bytes_written, tar.offset) > limit or count > MAX_MEMBERS or len(name.parts) > _MAX_DEPTH:
            raise DirectoryError(
                f"{archive} exceeds the limit of {limit / 2**30:g} GiB, {MAX_MEMBERS:,} files or {_MAX_DEPTH} levels",
                instead="Unpack it yourself and pass the folder",
            )
        if name.is_absolute() or ".." in name.parts or member.size < 0 or not (member.isreg() or member.isdir()):
            raise DirectoryError(
                f"{archive} contains {member.name[:200]!r}, which is a link, a device or a path outside the archive",
                instead="Create the archive from relative paths, with tar --dereference --hard-dereference",
            )
        target = folder / name
        parent = target if member.isdir() else target.parent
        if parent != last_folder:
            last_folder = parent
            parent.mkdir(parents=True, exist_ok=True)
        if is_used:
            with cast(IO[bytes], tar.extractfile(member)) as source, target.open("wb") as copy:
                shutil.copyfileobj(source, copy, _CHUNK // 2)


def relocated(value: Any, archives: Mapping[str, str]) -> Any:
    """Return a copy of a result whose paths start with the archive, since the temporary folder will be gone."""
    if not archives or isinstance(value, int | None):
        return value
    if isinstance(value, str | Path):
        text = str(value)
        for folder, archive in archives.items():
            text = text.replace(folder, archive)
        return type(value)(text)
    if type(value) is tuple:
        return tuple(relocated(element, archives) for element in value)
    if type(value) is dict:
        return {key: relocated(element, archives) for key, element in value.items()}
    if dataclasses.is_dataclass(value) and not isinstance(value, type):
        old_fields = {field.name: getattr(value, field.name) for field in dataclasses.fields(value)}
        new_fields = relocated(old_fields, archives)
        return value if new_fields == old_fields else dataclasses.replace(value, **new_fields)
    return value
