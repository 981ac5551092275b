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
    """The settings of a search by `members` members, with `threads` threads each.

    name       unique to this search; it names the temporary folder
    cached     whether members use their host's cache of machine code
    folder     where each member keeps its files, on its own host; by default a temporary folder
    kept       whether the files stay after the search
    identity   what is searched, as in `Checkpoint`
    release    the source hash of the coordinator's tidegauge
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
        """Create member `number`, on a host that has `sharing` members.

        If it is `replacing` a lost one, it takes over that one's files if they are here. Raises `UsageError` as
        `Checkpoint` does, and if this host has another version of tidegauge.
        """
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
        """Open the member's checkpoint. A replacement waits for its predecessor to release the lock."""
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
                is_locked = isinstance(error.__cause__, BlockingIOError)
                may_wait = replacing and time.monotonic() < patient_until
                if not (is_locked and may_wait):
                    raise
                time.sleep(0.1)

    @property
    def _folder(self) -> Path:
        if self.kept:
            assert self.folder is not None, "only a checkpoint is kept, and it has a folder"
            return self.folder
        return (self.folder or Path(tempfile.gettempdir())) / self.name

    def tidy(self) -> None:
        """Remove the files, unless they are to be kept."""
        if not self.kept:
            shutil.rmtree(self._folder, ignore_errors=True)
