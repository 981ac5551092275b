"""A search that dies at any moment is gone on with, and finds what it would have found."""

from __future__ import annotations

import errno
import fcntl
import os
import re
import shutil
import signal
import warnings
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from command_line import elsewhere, tidegauge
from outcomes import timeless
from search_findings import expected, findings
from small_systems import PlainSearch, System, counters

from tidegauge.checker.base.limits import LimitReached
from tidegauge.checker.core.search.explore import breadth_first
from tidegauge.checker.core.search.explore.breadth_first import Limits, Progress, Stopped
from tidegauge.checker.core.search.explore.core.visited import VisitedStore, Yielded
from tidegauge.checker.core.search.explore.disk import checkpoint
from tidegauge.checker.core.search.explore.disk.checkpoint import Checkpoint
from tidegauge.checker.core.search.explore.disk.columns import Column
from tidegauge.checker.core.search.explore.disk.marks import Mark
from tidegauge.checker.core.search.explore.threads import sharded_store
from tidegauge.checker.core.search.explore.threads.sharded_store import ShardedStore
from tidegauge.model.errors import UsageError

SEARCHED = {"version": "1", "model": "counters", "symmetry": "none", "packing": "plain"}
VIOLATES = ("check", "published/truncate-to-high-watermark", "--log-size", "1")


@pytest.fixture(autouse=True)
def _a_mark_for_every_level(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(breadth_first, "WORTH_SHARING", 0)
    monkeypatch.setattr(sharded_store, "ROUND", 200)
    monkeypatch.setattr(sharded_store, "SHARDS_IN_FILES", 3)
    monkeypatch.setattr(checkpoint, "MARK_SECONDS", 0)
    monkeypatch.setattr(checkpoint, "MARK_SHARE", float("inf"))


@pytest.fixture(name="system", scope="module")
def _system() -> System:
    return counters(3, 12)


def begun(folder: Path) -> Checkpoint:
    return Checkpoint(folder, SEARCHED, resume=False)


def gone_on_with(folder: Path) -> Checkpoint:
    return Checkpoint(folder, SEARCHED, resume=True)


def struck(times: int, method: Callable[..., Any]) -> Callable[..., Any]:
    """The method of a process that is killed when it is called for the last of so many times."""
    calls = 0

    def called(*arguments: Any) -> Any:
        nonlocal calls
        calls += 1
        if calls == times:
            os.kill(os.getpid(), signal.SIGKILL)
        return method(*arguments)

    return called


def in_a_child(work: Callable[[], object]) -> int:
    """The signal that ended a process of its own, 0 if none did."""
    with warnings.catch_warnings():
        warnings.simplefilter("ignore", DeprecationWarning)  # of forking with threads: the child has none of them
        child = os.fork()
    if not child:
        try:
            work()
        finally:
            os._exit(0)
    return os.waitpid(child, 0)[1] & 0x7F


@pytest.mark.slow("ShardedStore-advance-1", "ShardedStore-advance-2", "os-fsync-102", "Path-unlink-1", "Path-unlink-9")
@pytest.mark.parametrize(
    ("place", "method", "times"),
    [
        *((ShardedStore, "advance", times) for times in (1, 2, 30)),
        *((Column, "sync", times) for times in (1, 7, 100)),
        *((os, "fsync", times) for times in (8, 50, 101, 102, 103)),
        *((Path, "unlink", times) for times in (1, 9)),
    ],
)
def test_killed_at_any_moment(
    place: Any, method: str, times: int, system: System, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with monkeypatch.context() as patch:
        patch.setattr(place, method, struck(times, getattr(place, method)))
        work = lambda: system.explored(workers=2, storage=begun(tmp_path / "search"))  # noqa: E731
        assert in_a_child(work) == signal.SIGKILL
    found = system.explored(workers=3, storage=gone_on_with(tmp_path / "search"))
    assert findings(found) == expected(PlainSearch(system))
    assert found.path(found.distinct - 1)[-1][0] == (12, 12, 12)


def test_all_that_a_mark_needs_has_reached_the_disk(
    system: System, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Whoever cuts the power leaves what was synchronized, and of the rest nothing is certain."""
    really, synchronized = os.fsync, set()

    def noted(file: int) -> None:
        really(file)
        synchronized.add(os.fstat(file).st_ino)

    monkeypatch.setattr(os, "fsync", noted)
    system.explored(storage=begun(tmp_path), limits=Limits(max_states=1_500))
    assert gone_on_with(tmp_path).last is not None
    assert [path.name for path in (tmp_path, *tmp_path.iterdir()) if path.stat().st_ino not in synchronized] == []


def test_once_over_it_is_over_again_at_once(system: System, tmp_path: Path) -> None:
    first = findings(system.explored(storage=begun(tmp_path)))
    assert findings(system.explored(storage=gone_on_with(tmp_path))) == first


def test_limits_may_be_others_the_next_time(system: System, tmp_path: Path) -> None:
    found = system.explored(storage=begun(tmp_path), limits=Limits(max_states=1_000))
    assert (found.distinct, found.stopped) == (1_000, Stopped.MAX_STATES)
    del found
    assert findings(system.explored(storage=gone_on_with(tmp_path))) == expected(PlainSearch(system))


def test_fewer_states_than_there_are_end_it_at_once(system: System, tmp_path: Path) -> None:
    system.explored(storage=begun(tmp_path), limits=Limits(max_states=1_500))
    ended = system.explored(storage=gone_on_with(tmp_path), limits=Limits(max_states=700))
    assert (ended.stopped, 700 < ended.distinct <= 1_500) == (Stopped.MAX_STATES, True)


def test_what_was_found_before_was_not_found_now(
    system: System, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The speed of a search that is gone on with is that of now."""
    monkeypatch.setattr(breadth_first, "PROGRESS_SECONDS", 0)
    system.explored(storage=begun(tmp_path), limits=Limits(max_states=1_500))
    storage, heard = gone_on_with(tmp_path), list[Progress]()
    assert storage.last is not None
    kept = storage.last.states
    found = system.explored(storage=storage, progress=heard.append)
    assert found.kept == kept
    assert heard[0].rate * heard[0].elapsed == pytest.approx(heard[0].distinct - found.kept)


def test_so_may_the_depth(system: System, tmp_path: Path) -> None:
    """What was looked at beyond it is forgotten; a smaller one than has been reached changes nothing."""
    for depth in (9, 5):
        found = system.explored(
            storage=gone_on_with(tmp_path) if depth == 5 else begun(tmp_path), limits=Limits(depth=depth)
        )
        assert (found.depth, found.stopped, found.distinct) == (9, Stopped.DEPTH, 165)
        del found
    assert findings(system.explored(storage=gone_on_with(tmp_path))) == expected(PlainSearch(system))


@pytest.fixture(name="ended_early")
def _ended_early(system: System, tmp_path: Path) -> Path:
    """The folder of a search that has two thirds behind it."""
    system.explored(storage=begun(tmp_path / "whole"), limits=Limits(max_states=1_500))
    return tmp_path / "whole"


@pytest.mark.slow
def test_memory_is_asked_for_before_tables_are_made_anew(system: System, ended_early: Path) -> None:
    """Else a search that takes turns would have all of them at once when it is gone on with."""
    nothing = VisitedStore(system.functions, 0)
    store = ShardedStore(system.functions, nothing, [0], 2**20, threads=1, storage=gone_on_with(ended_early))
    assert (store.advance(2**20), store.growth > 0) == (Yielded.CROWDED, True)


@pytest.mark.slow
def test_marks_torn_at_every_byte_of_the_last_kilobyte(ended_early: Path, tmp_path: Path) -> None:
    """The last mark of which everything is there is the one that counts."""
    marks, torn = (ended_early / "marks").read_bytes(), tmp_path / "torn"
    shutil.copytree(ended_early, torn)
    for length in range(len(marks), len(marks) - 1_024, -1):
        (torn / "marks").write_bytes(marks[:length])
        last, whole = gone_on_with(torn).last, marks[:length].count(b"\n")
        # There are only the frontiers of the last two.
        assert (last and len(last.levels)) == (whole if whole >= marks.count(b"\n") - 1 else None)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["states-1", "parents", "steps", "frontier"])
def test_other_files_torn_at_every_byte_of_the_last_kilobyte(name: str, ended_early: Path) -> None:
    """There is a mark to go on from, and all that it counts is there."""
    *_, last = sorted(ended_early.glob(f"{name}*"), key=lambda path: (len(path.name), path.name))
    whole, marks = last.read_bytes(), (ended_early / "marks").read_bytes()
    for length in range(len(whole), max(0, len(whole) - 1_024), -1):
        (ended_early / "marks").write_bytes(marks)
        os.truncate(last, length)
        found = gone_on_with(ended_early).last
        assert found is not None
        assert last.stat().st_size >= _size(found, name) or name == "frontier"
    last.write_bytes(whole)


def _size(mark: Mark, name: str) -> int:
    """What a mark needs of a file, in bytes."""
    return {"parents": 4 * mark.states, "steps": 2 * mark.states, "states-1": 8 * mark.words * mark.kept[1]}.get(
        name, 0
    )


@pytest.mark.parametrize("lost", [1, 400, 10_000])
@pytest.mark.parametrize("name", ["marks", "parents", "states-1", "frontier"])
def test_a_torn_file_costs_levels_and_no_more(name: str, lost: int, ended_early: Path, system: System) -> None:
    *_, last = sorted(ended_early.glob(f"{name}*"), key=lambda path: (len(path.name), path.name))
    os.truncate(last, max(0, last.stat().st_size - lost))
    assert findings(system.explored(storage=gone_on_with(ended_early))) == expected(PlainSearch(system))


def test_what_has_no_mark_begins_anew(system: System, tmp_path: Path) -> None:
    begun(tmp_path)
    assert gone_on_with(tmp_path).last is None
    assert findings(system.explored(storage=gone_on_with(tmp_path))) == expected(PlainSearch(system))


# What is refused


@pytest.mark.parametrize("changed", SEARCHED)
def test_another_search_is_not_gone_on_with(changed: str, tmp_path: Path) -> None:
    begun(tmp_path)
    with pytest.raises(UsageError, match=r" has a search .*another"):
        Checkpoint(tmp_path, {**SEARCHED, changed: "another"}, resume=True)


def test_a_search_is_not_written_over(tmp_path: Path) -> None:
    begun(tmp_path)
    with pytest.raises(UsageError, match="already has a checkpoint"):
        begun(tmp_path)


def test_of_a_part_the_whole_is_named(tmp_path: Path) -> None:
    part = {**SEARCHED, "part": "1 of 2"}
    Checkpoint(tmp_path / "member-0", part, resume=False)
    with pytest.raises(UsageError, match=re.escape(f"--resume {tmp_path},")):
        Checkpoint(tmp_path / "member-0", part, resume=False)


def test_files_of_somebody_else_are_left_alone(tmp_path: Path) -> None:
    for name in ("marks", "parents", "notes.txt"):
        folder = tmp_path / name
        folder.mkdir()
        (folder / name).write_text("mine")
        with pytest.raises(UsageError, match="is not empty"):
            begun(folder)
        assert [(path.name, path.read_text()) for path in folder.iterdir()] == [(name, "mine")]


def test_of_two_that_begin_at_once_one_does(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The other has looked already, and seen an empty folder."""
    really, first = fcntl.flock, []

    def late(file: int, how: int) -> None:
        monkeypatch.setattr(fcntl, "flock", really)
        first.append(begun(tmp_path))
        really(file, how)

    monkeypatch.setattr(fcntl, "flock", late)
    with pytest.raises(UsageError, match="another process is using"):
        Checkpoint(tmp_path, {**SEARCHED, "model": "another"}, resume=False)
    first.clear()
    assert gone_on_with(tmp_path).last is None


def test_two_do_not_go_on_with_one(tmp_path: Path) -> None:
    first = begun(tmp_path)
    with pytest.raises(UsageError, match="another process is using"):
        gone_on_with(tmp_path)
    assert first.last is None


@pytest.mark.parametrize("content", ["", "[]", "{}", "nonsense"])
def test_a_folder_with_something_else_has_none(content: str, tmp_path: Path) -> None:
    (tmp_path / "identity").write_text(content)
    with pytest.raises(UsageError, match="damaged: identity"):
        gone_on_with(tmp_path)


# The command


@pytest.fixture(name="at_home")
def _at_home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    elsewhere(tmp_path, tmp_path / "cache", monkeypatch)


@pytest.mark.slow
@pytest.mark.usefixtures("at_home")
def test_the_command_says_how_to_go_on_and_then_says_the_same() -> None:
    whole = tidegauge(*VIOLATES, "--json", "-")
    ended = tidegauge(*VIOLATES, "--checkpoint", "kept", "--max-states", "300")
    assert ended.unwrapped.endswith("--resume kept in place of --checkpoint and a larger --max-states.")
    fewer = tidegauge(*VIOLATES, "--resume", "kept", "--max-states", "10")
    assert (fewer.code, "the limit on stored states was reached" in fewer.unwrapped) == (3, True), fewer.err
    found = tidegauge(*VIOLATES, "--resume", "kept", "--json", "-")
    assert (found.code, timeless(found.out)) == (1, timeless(whole.out))


@pytest.mark.slow
@pytest.mark.usefixtures("at_home")
def test_what_would_end_it_again_is_named() -> None:
    """And a folder's name can be copied into a shell."""
    begins = "--resume 'my search'"
    for options, change in (
        (("--checkpoint", "my search", "--depth", "3"), " in place of --checkpoint and a larger --depth."),
        (("--resume", "my search", "--fail-fast"), " and without --fail-fast."),
    ):
        ended = tidegauge(*VIOLATES, *options)
        assert ended.unwrapped.endswith(begins + change), ended
    assert "--resume" not in tidegauge(*VIOLATES, "--resume", "my search").out


@pytest.mark.slow
@pytest.mark.usefixtures("at_home")
def test_without_a_disk_the_end_of_memory_names_one(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(breadth_first, "MEMORY_OF_A_SLICE", 2**50)
    advice = "Use --scratch DIR to continue on disk when memory is full."
    assert tidegauge(*VIOLATES, "--memory-limit", "1000GiB").unwrapped.endswith(advice)
    assert advice not in tidegauge("check", "kafka-10706-broken", "--memory-limit", "1000GiB").unwrapped


@pytest.mark.usefixtures("at_home")
def test_what_ends_before_the_search_leaves_nothing_to_go_on_with(monkeypatch: pytest.MonkeyPatch) -> None:
    def interrupted(*_: object) -> None:
        raise LimitReached(Stopped.INTERRUPTED, "proving symmetry")

    monkeypatch.setattr("tidegauge.checker.methods.searches.symmetry_report", interrupted)
    ended = tidegauge(*VIOLATES, "--checkpoint", "kept")
    assert (ended.code, "--resume" in ended.out, Path("kept").exists()) == (3, False, False)


@pytest.mark.slow("options0-kept has no checkpoint", "options3-Not a directory")
@pytest.mark.usefixtures("at_home")
@pytest.mark.parametrize(
    ("options", "sentence"),
    [
        (("--resume", "kept"), "kept has no checkpoint"),
        (("--checkpoint", "a", "--scratch", "b"), "--scratch and --checkpoint cannot be combined"),
        (("--scratch", "file"), "file: Not a directory"),
        (("--checkpoint", "file/kept"), "Not a directory"),
    ],
)
def test_mistakes_get_a_sentence(options: tuple[str, ...], sentence: str, tmp_path: Path) -> None:
    (tmp_path / "file").touch()
    ended = tidegauge(*VIOLATES, *options)
    assert (ended.code, sentence in " ".join(ended.err.split())) == (2, True), ended.err


@pytest.mark.slow
@pytest.mark.usefixtures("at_home")
def test_a_full_disk_is_inconclusive_and_the_last_mark_is_good(monkeypatch: pytest.MonkeyPatch) -> None:
    """The system refuses to let files grow, as it does when the disk is full."""
    really, left = os.posix_fallocate, 10

    def limited(file: int, start: int, size: int) -> None:
        nonlocal left
        left -= 1
        if left < 0:
            raise OSError(errno.ENOSPC, "No space left on device")
        really(file, start, size)

    monkeypatch.setattr(os, "posix_fallocate", limited)
    ended = tidegauge(*VIOLATES, "--checkpoint", "kept")
    assert (ended.code, "the disk is full" in ended.unwrapped) == (3, True)
    left = 10**6
    assert tidegauge(*VIOLATES, "--resume", "kept").code == 1
