"""The settings from which a host of a Ray cluster creates its `Member`, the process that does its share of a search.

`exhaustive.py` builds a `MemberConfig`, and Ray sends it to every host. So it is plain data, with the protocol as
LLVM IR that each host compiles for its own processor.
"""

from __future__ import annotations

import shutil
import tempfile
import time
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Final

from tidegauge.checker.base.cache import NO_CACHE, source_hash, user_cache
from tidegauge.checker.base.limits import most_memory
from tidegauge.checker.core.search.compile.native import PortableProtocol
from tidegauge.checker.core.search.explore.cluster.member import Member, Task
from tidegauge.checker.core.search.explore.core.visited import NativeFunctions
from tidegauge.checker.core.search.explore.disk.checkpoint import Checkpoint
from tidegauge.model.errors import UsageError

PATIENCE_SECONDS: Final = 20.0
"""How long to wait for a predecessor to release its files."""


@dataclass(frozen=True, slots=True)
class MemberConfig:
    """The settings of a search by `members` processes, with `threads` threads each.

    predicates   the number of invariants and conditions to reach
    name         unique to this search; it names the temporary folder
    folder       where each member keeps its files, on its own host; by default a temporary folder
    kept         whether the files are a checkpoint, which stays after the search
    resumed      whether to continue from that checkpoint
    identity     what is searched, so that a checkpoint of another search is refused
    cached       whether members use their host's cache of machine code
    release      the hash of tidegauge's source on the user's host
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
        """Create member `number`, on a host whose memory is divided among `sharing` members.

        If it is `replacing` a lost member, it takes over that member's files if they are on this host. Raise
        `UsageError` if the checkpoint cannot be used, or if this host has another version of tidegauge.
        """
        if self.release != source_hash():
            message = "a node of the cluster has another version of tidegauge"
            raise UsageError(message, instead="Install the same one everywhere")
        cache = user_cache() if self.cached else NO_CACHE
        native = self.protocol.compile(cache)
        # This bundles the addresses of the compiled functions. `code` keeps their machine code alive, and since each
        # step gives at most one successor, `max_successors` is also the number of steps.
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
        memory_limit = self.memory_limit or most_memory(sharing)
        settings = Task(self.members, self.threads, functions, self.predicates, memory_limit)
        return Member(number, settings, self._open_checkpoint(number, replacing), cache)

    def _open_checkpoint(self, number: int, replacing: bool) -> Checkpoint:
        """Open the member's checkpoint. A replacement waits for its predecessor to release the lock."""
        folder = self._folder / f"member-{number}"
        # Which states a member owns depends on the cluster's size, so a checkpoint fits only the same size.
        identity = {**self.identity, "part": f"{number + 1} of {self.members}, with {self.threads} threads"}
        should_resume = self.resumed
        deadline = time.monotonic() + PATIENCE_SECONDS
        if replacing:
            # Every checkpoint has this file. It is missing if the lost member ran on another host.
            should_resume = (folder / "identity").exists()
        while True:
            try:
                return Checkpoint(folder, identity, resume=should_resume)
            except UsageError as error:
                is_locked = isinstance(error.__cause__, BlockingIOError)
                may_wait = replacing and time.monotonic() < deadline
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
