"""Reads and validates `lab run --classes`: compiled classes that some or all nodes load in place of Kafka's own.

Users test a fix this way. Classes that do not fit the release are refused, since the run would say nothing about the
fix.
"""

from __future__ import annotations

import hashlib
import re
import zipfile
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Final

from tidegauge.checker.study.operations.conform.overrides import PACKAGES, REBUILD, read_fix_names
from tidegauge.model.errors import UsageError, nearest

#: A top-level class of Kafka in a constant pool: a constant of its own, or part of a descriptor.
_REFERENCE: Final = re.compile(rb"(?:\x01..|L)((?:org/apache/)?kafka/[a-z0-9/]*[A-Z]\w*)", re.DOTALL)
_LINKAGE_ERROR: Final = re.compile(
    r"java\.lang\.(NoSuchMethod|NoSuchField|AbstractMethod|IllegalAccess|IncompatibleClassChange|ClassFormat|Verify"
    r"|UnsupportedClassVersion)Error.*"
)


@dataclass(frozen=True, slots=True)
class Patch:
    """`nodes` has the ids of the patched nodes by name, and `files` the class files by their path in `folder`. Only
    the output of `conform fixes` names its `fixes`."""

    folder: Path
    nodes: Mapping[str, int]
    files: Mapping[str, bytes] = field(repr=False)
    fixes: Sequence[str] = ()

    @property
    def classes(self) -> list[str]:
        """The qualified names of the top-level classes."""
        return sorted({name.removesuffix(".class").partition("$")[0].replace("/", ".") for name in self.files})

    @property
    def digest(self) -> str:
        checksums = (f"{hashlib.sha256(data).hexdigest()}  {name}\n" for name, data in sorted(self.files.items()))
        return hashlib.sha256("".join(checksums).encode(errors="surrogateescape")).hexdigest()

    def install(self, jars: Path, target: Path) -> None:
        """Copy the classes to `target`, where a rebuild cannot change them. Raise `UsageError` if they do not fit."""
        released_files: set[str] = set()
        for jar in jars.glob("kafka*.jar"):
            with zipfile.ZipFile(jar) as archive:
                released_files.update(archive.namelist())
        referenced_files = {
            f"{name.decode()}.class" for data in self.files.values() for name in _REFERENCE.findall(data)
        }
        if missing := referenced_files - released_files - self.files.keys():
            why = f"They use {min(missing).removesuffix('.class').replace('/', '.')}, which it does not have"
            raise UsageError(f"the classes in {self.folder} are not for Kafka {jars.name}", why=why, instead=REBUILD)
        if released_files.isdisjoint(self.files):
            raise UsageError(f"no class in {self.folder} replaces one of Kafka {jars.name}", instead=REBUILD)
        for name, data in self.files.items():
            (target / name).parent.mkdir(parents=True, exist_ok=True)
            (target / name).write_bytes(data)

    def require_linked(self, log: str) -> None:
        """Java resolves methods on first use, and Kafka may only log that one is missing."""
        if error := _LINKAGE_ERROR.search(log):
            raise UsageError(f"the classes in {self.folder} cannot be run", why=error[0][:300], instead=REBUILD)


def read_patch(user_path: Path, patched_options: Sequence[str], nodes: Mapping[str, int], version: str) -> Patch:
    """Read the classes for the nodes that `--patched` names, or else for all `nodes`. Raise `UsageError` for bad
    input.
    """
    names = [name.strip() for option in patched_options for name in option.split(",")] or list(nodes)
    for name in names:
        if name not in nodes:
            raise UsageError(f"--patched: this cluster has no node {name!r}", instead=nearest(name, nodes))
    try:
        for folder in (user_path / "classes", user_path):
            if any(any((folder / package).rglob("*.class")) for package in PACKAGES):
                files = {path.relative_to(folder).as_posix(): path.read_bytes() for path in folder.rglob("*.class")}
                patched = {name: node for name, node in nodes.items() if name in names}
                return Patch(folder, patched, files, read_fix_names(folder, version))
    except OSError as error:
        raise UsageError(f"cannot read {error.filename}", why=error.strerror or "") from error
    what = f"{user_path} has no compiled classes of Kafka" if user_path.is_dir() else f"{user_path} is not a directory"
    instead = "Give --classes the output of conform fixes, or a directory that contains kafka/ or org/apache/kafka/"
    raise UsageError(what, instead=instead)
