"""The cache of machine code, proofs and results between runs. Losing any of it costs only time.

An entry is a file `KIND/KEY` in the user's cache directory: a digest, then the content. Entries are written to a
temporary file and renamed, so that a reader sees a whole one or none. Whatever is wrong with the directory or an entry
(missing, read-only, full, truncated, altered) counts as absent. The directory is trusted: anyone who can write there
can make tidegauge run their code.
"""

from __future__ import annotations

import contextlib
import hashlib
import os
import re
from collections.abc import Mapping
from contextvars import ContextVar
from dataclasses import dataclass
from functools import cache
from io import FileIO
from itertools import chain, starmap
from os.path import isfile
from pathlib import Path

from tidegauge.checker.base.files import replace_file

DIRECTORY_VARIABLE = "TIDEGAUGE_CACHE_DIR"

_MAX_CACHE_BYTES = 2**30
#: The size is measured after about this many written bytes. Keys decide when, so that processes share no counter.
_BYTES_BETWEEN_TRIMS = 2**24
_DISK_BLOCK_BYTES = 4096  # the least that a file takes
_KEY = re.compile(r"[0-9a-f]{64}(-[\w-]+)?")
_DIGEST_BYTES = hashlib.sha256().digest_size
_ROOT = Path(__file__).resolve().parents[2]
_IMPORT = re.compile(r"\n *from (tidegauge[\w.]*) import (\([^)]*\)|.*)")  # `^` would be tried at every character


@dataclass(frozen=True, slots=True)
class Cache:
    """Entries below one directory; without a directory nothing is kept and nothing found."""

    directory: Path | None

    def load(self, kind: str, key: str) -> bytes | None:
        """The content stored under `key`, or none if it is absent or damaged."""
        try:
            path = self._path(kind, key)
            entry = path.read_bytes() if path is not None and path.is_file() else b""
        except OSError:
            return None
        digest = entry[:_DIGEST_BYTES]
        content = entry[_DIGEST_BYTES:]
        return content if hashlib.sha256(content).digest() == digest else None

    def store(self, kind: str, key: str, content: bytes) -> None:
        """Keep `content` under `key` if that is possible."""
        path = self._path(kind, key)
        if path and self.directory:
            with contextlib.suppress(OSError):
                path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
                replace_file(path, hashlib.sha256(content).digest() + content, private=True)
                # The key's hash serves as a random number, so the chance of a trim is proportional to the size.
                if int(key_of(key), 16) % _BYTES_BETWEEN_TRIMS < max(len(content), _DISK_BLOCK_BYTES):
                    self._trim(self.directory)

    def _trim(self, directory: Path) -> None:
        """Delete the least recently used entries beyond the limit. Only what `store` wrote begins with its own digest,
        so downloads and other people's files stay."""
        entries = []
        total = 0
        for path in directory.glob("*/*"):
            with contextlib.suppress(OSError):  # another process may be trimming too
                if _KEY.fullmatch(path.name) and not (path.is_symlink() or path.parent.is_symlink()):
                    status = path.stat()
                    entries.append(
                        (max(status.st_atime, status.st_mtime), max(status.st_size, _DISK_BLOCK_BYTES), path)
                    )
        for _, size, path in sorted(entries, reverse=True):
            if (total := total + size) > _MAX_CACHE_BYTES and self.load(path.parent.name, path.name) is not None:
                path.unlink(missing_ok=True)

    def _path(self, kind: str, key: str) -> Path | None:
        return None if self.directory is None else self.directory / kind / key


#: For `--no-cache`.
NO_CACHE = Cache(None)
#: The cache of the running command, for the code that builds a protocol, which is given no options.
IN_USE: ContextVar[Cache] = ContextVar("in_use", default=NO_CACHE)


def user_cache() -> Cache:
    """The cache below `TIDEGAUGE_CACHE_DIR`, else `XDG_CACHE_HOME`, else `.cache` in the user's home. Its path
    is absolute, because Maven, the JVMs and Ray run in other directories."""
    configured_folder = os.environ.get(DIRECTORY_VARIABLE)
    xdg_folder = os.environ.get("XDG_CACHE_HOME", "")
    # The XDG specification asks for relative paths to be ignored.
    if not configured_folder and Path(xdg_folder).is_absolute():
        return Cache(Path(xdg_folder) / "tidegauge")
    try:
        # CI systems pass ~ on unexpanded.
        return Cache(
            (
                Path(configured_folder).expanduser() if configured_folder else Path.home() / ".cache" / "tidegauge"
            ).absolute()
        )
    except (RuntimeError, OSError):  # a user without a home, or a deleted working directory
        return NO_CACHE


def key_of(*parts: str) -> str:
    """A key that depends on every part and on nothing else."""
    digest = hashlib.sha256()
    for part in parts:
        encoded = part.encode(errors="surrogatepass")  # a path need not be valid UTF-8
        digest.update(len(encoded).to_bytes(8, "little") + encoded)
    return digest.hexdigest()


def digest_file(path: Path) -> str:
    """The digest by which a checkpoint identifies a file of code."""
    return key_of(path.read_bytes().hex())


@cache
def version_of(package: str) -> str:
    """Return the installed version. `importlib.metadata` is imported late, since `--help` does not need it."""
    from importlib import metadata

    return metadata.version(package)


@cache
def source_hash() -> str:
    """A digest of tidegauge's own sources: an entry made by another version of them is not used."""
    return _key_of_files(_hash_all_sources())


def has_source_changed() -> bool:
    """Whether the sources on disk differ from those of `source_hash`. A process may then have loaded some of each."""
    try:
        return _hash_all_sources() != _hash_all_sources.__wrapped__()
    except OSError:  # an upgrade is deleting them
        return True


@cache
def engine_hash() -> str:
    """Return `source_hash` without Kafka's model, for entries whose key already has a hash of the protocol's
    content.
    """
    return _key_of_files(
        {
            name: digest
            for name, digest in _hash_all_sources().items()
            if not name.startswith(("model/kafka/", "model/study/"))
        }
    )


@cache
def code_hash(module: str) -> str:
    """A digest of one of tidegauge's modules and of all those it imports, directly or not: for entries that this
    module makes, which edits elsewhere cannot change."""
    return _key_of_files(imported_sources(module))


def imported_sources(module: str) -> dict[str, str]:
    """The text of a module and of its imports within tidegauge. They are scanned, since parsing would slow every
    start; a test compares the result with the syntax trees."""
    sources: dict[str, str] = {}
    pending_modules = [module]
    while pending_modules:
        name = pending_modules.pop()
        # The study only builds protocols, and a key that depends on one has its content.
        if name not in sources and ".study." not in f"{name}.":
            sources[name] = _read(_locate_module(name)).decode()
            pending_modules += chain.from_iterable(starmap(_resolve_import, _IMPORT.findall(f"\n{sources[name]}")))
    return sources


@cache
def _resolve_import(origin: str, names: str) -> list[str]:
    """The modules that one `from` statement loads."""
    if not _locate_module(origin).endswith("__init__.py"):
        return [origin]
    submodules = [
        f"{origin}.{imported_name.split()[0]}"
        for imported_name in names.strip("()").split(",")
        if imported_name.strip()
    ]
    return [part if isfile(_locate_module(part)) else origin for part in submodules]  # noqa: PTH113


@cache
def _locate_module(module: str) -> str:
    path = "/".join((str(_ROOT), *module.split(".")[1:]))
    return f"{path}/__init__.py" if isfile(f"{path}/__init__.py") else f"{path}.py"  # noqa: PTH113


def _read(file: str) -> bytes:
    """Without `Path` and a buffer, which cost more than reading: every check hashes hundreds of files."""
    with FileIO(file) as stream:
        return stream.readall()


def _key_of_files(digests: Mapping[str, str]) -> str:
    return key_of(*(part for name in sorted(digests) for part in (name, digests[name])))


@cache
def _hash_all_sources() -> Mapping[str, str]:
    """Every module, with a digest of its text."""
    root = _ROOT
    digests = {}
    for folder, _, names in chain.from_iterable(os.walk(root / top) for top in ("model", "checker")):
        relative_folder = Path(folder).relative_to(root).as_posix()
        for name in names:
            if name.endswith(".py"):
                digests[f"{relative_folder}/{name}"] = hashlib.sha256(_read(f"{folder}/{name}")).hexdigest()
    return digests
