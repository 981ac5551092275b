"""A cluster without an engine: its members are objects here, and what they hand each other is copied as if it
travelled.

It does what `Cluster` asks for and no more, so what a search on it finds would be found on any engine.
"""

from __future__ import annotations

import pickle
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

from small_systems import System

from tidegauge.checker.base.cache import user_cache
from tidegauge.checker.core.search.explore.cluster.coordinator import MemberLostError
from tidegauge.checker.core.search.explore.cluster.member import Member, Task
from tidegauge.checker.core.search.explore.disk.checkpoint import Checkpoint

LOST = object()
SEARCHED = {"version": "1", "model": "a system", "symmetry": "none"}


class LocalCluster:
    """Members with folders of their own below one. `struck` is asked before everything that a member does: whether it
    dies of it."""

    def __init__(
        self,
        system: System,
        folder: Path,
        members: int,
        threads: int = 1,
        struck: Callable[[], bool] = lambda: False,
    ) -> None:
        self.members, self.threads = members, threads
        self.mended = 0
        self._task = Task(members, threads, system.functions, system.predicates)
        self._folder, self._struck = folder, struck
        self._each: list[Member | None] = [None] * members
        self.mend()

    def mend(self) -> None:
        for number, member in enumerate(self._each):
            if member is None:
                self.mended += 1
                folder = self._folder / str(number)
                storage = Checkpoint(folder, SEARCHED, resume=(folder / "identity").exists())
                self._each[number] = Member(number, self._task, storage, user_cache())

    def ask(self, part: str, *given: object, parcels: Any = None) -> list[Any]:
        columns = [()] * self.members if parcels is None else list(zip(*parcels, strict=True))
        return [self._done(number, part, *given, *column) for number, column in enumerate(columns)]

    def exchange(self, part: str, *given: object, parcels: Any = None) -> list[Sequence[Any]]:
        said = self.ask(part, *given, parcels=parcels)
        return [[LOST] * self.members if each is LOST else each for each in said]

    def _done(self, number: int, part: str, *given: Any) -> Any:
        """What a member says, if it lives, and if all that it needs has come."""
        if self._struck():
            self._each[number] = None
        member = self._each[number]
        if member is None or any(each is LOST for each in given):
            return LOST
        said = getattr(member, part)(*pickle.loads(pickle.dumps(given)))
        return pickle.loads(pickle.dumps(said))

    def barrier(self, results: list[Any], seconds: float | None = None) -> list[Any]:
        del seconds  # it is done already
        if None in self._each:
            raise MemberLostError
        return results
