"""The configuration of a member of a search: plain data that can be sent to any machine."""

from __future__ import annotations

import shutil
import tempfile
import time
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Final

from tidegauge.checker._base.cache import NO_CACHE, source_hash, user_cache
from tidegauge.checker._base.limits import most_memory
from tidegauge.checker._core.compile.native import PortableProtocol
from tidegauge.checker._core.explore.cluster.member import Member, Task
from tidegauge.checker._core.explore.core.visited import NativeFunctions
from tidegauge.checker._core.explore.disk.checkpoint import Checkpoint
from tidegauge.model.errors import UsageError

PATIENCE_SECONDS: Final = 20.0
"""How long to wait for a predecessor to release its files."""


@dataclass(frozen=True, slots=True)
class MemberConfig:
    """`members` members with `threads` threads each, to search for `predicates` predicates.

    They keep their files below `folder`, a path on each one's own machine, or in a temporary folder if there is none.
    What is to stay when the search is over is `kept`. `identity` says what is searched, as `Checkpoint` has it, and
    `release` is the source hash of the coordinator's tidegauge.
    """

    protocol: PortableProtocol
    predicates: int
    members: int
    threads: int
    name: str
    folder: Path | None
    kept: bool
    resumed: bool
    identity: Mapping[str, Any]
    cached: bool
    release: str
    memory_limit: int | None = None

    def member(self, number: int, sharing: int, *, replacing: bool) -> Member:
        """Make one of them, on a machine that `sharing` members share; if it is `replacing` another, it takes the files
        that this one has left, if they are here. Raises `UsageError` as `Checkpoint` does, and if tidegauge differs
        here."""
        if self.release != source_hash():
            what = "a node of the cluster has another version of tidegauge"
            raise UsageError(what, instead="Install the same one everywhere")
        cache = user_cache() if self.cached else NO_CACHE
        native = self.protocol.compile(cache)
        functions = NativeFunctions(
            words=native.words,
            max_successors=native.max_successors,
            steps=self.protocol.max_successors,
            expand=native.expand,
            violated=native.violated,
            violated_by_any=native.violated_by_any,
            canonical=native.canonical,
            code=native.loaded,
        )
        limit = self.memory_limit or most_memory(sharing)
        task = Task(self.members, self.threads, functions, self.predicates, limit)
        return Member(number, task, self._storage(number, replacing), cache)

    def _storage(self, number: int, replacing: bool) -> Checkpoint:
        folder = self._folder / f"member-{number}"
        identity = {**self.identity, "part": f"{number + 1} of {self.members}, with {self.threads} threads"}
        resumed = self.resumed
        patient_until = time.monotonic() + PATIENCE_SECONDS
        if replacing:
            resumed = (folder / "identity").exists()
        while True:
            try:
                return Checkpoint(folder, identity, resume=resumed)
            except UsageError as error:
                if not (
                    replacing and isinstance(error.__cause__, BlockingIOError) and time.monotonic() < patient_until
                ):
                    raise
                time.sleep(0.1)

    @property
    def _folder(self) -> Path:
        if self.kept:
            assert self.folder is not None, "who wants to keep something says where"
            return self.folder
        return (self.folder or Path(tempfile.gettempdir())) / self.name

    def tidy(self) -> None:
        """Remove what is not to stay."""
        if not self.kept:
            shutil.rmtree(self._folder, ignore_errors=True)
